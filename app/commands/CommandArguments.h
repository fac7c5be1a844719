// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/CommandLine.h"

#include <QCommandLineParser>

namespace rollcall {

struct OptionRow
{
    QLatin1StringView name;
    QLatin1StringView value; ///< empty: a switch without a value
    QLatin1StringView text;
};
using OptionRows = QList<OptionRow>;

/// `--demo` and what goes with it.
OptionRows builtInOptions();
/// The options of a command that takes a cluster file or `--demo`, given its own.
OptionRows clusterOptions(const OptionRows &own);

/// The message must not repeat a value, because that could be a misplaced secret.
Error usageError(const QString &message);
/// `50000000`, `50M`, `1.5G`: decimal multiples, as disks count them. Absent if it is no size.
std::optional<qint64> parseSize(const QString &text);

/// Whether an argument may name a saved cluster, and what of the same name comes first.
enum class SavedNames { No, AfterFiles, AfterFolders };
QStringList savedClusterNames();
QString savedClusterFile(const QString &name);

/// The arguments of one command. What several commands share is read into the invocation.
class CommandArguments
{
public:
    CommandArguments(const QCommandLineParser &parser, Invocation &invocation)
        : m_parser(parser), m_invocation(invocation)
    {}

    bool isSet(const QString &option) const { return m_parser.optionNames().contains(option); }
    QString value(const QString &option) const { return m_parser.value(option); }
    QStringList values(const QString &option) const { return m_parser.values(option); }
    /// What is no option.
    QStringList words() const { return m_parser.positionalArguments(); }
    /// The same as names of files.
    QStringList paths() const;
    const Invocation &invocation() const { return m_invocation; }

    /// Reads `--product`, `--gossip`, `--release` and `--fault`, which are refused unless the cluster is the built-in
    /// one.
    Result<void> readBuiltIn(bool isBuiltIn);
    /// Reads `--demo` and what goes with it, or else takes the one cluster file in `files`.
    Result<void> readCluster(const QStringList &files);
    /// Takes all paths as the invocation's files.
    void takeFiles(SavedNames names = SavedNames::AfterFolders);
    /// The same; false unless there is exactly one.
    bool takeOneFile(SavedNames names = SavedNames::AfterFiles);
    /// Replaces the name of a saved cluster by its file.
    QStringList resolved(QStringList paths, SavedNames names);
    /// didYouMean() if the only source does not exist, and resembles a saved name.
    const QString &savedNameHint() const { return m_savedNameHint; }

private:
    const QCommandLineParser &m_parser;
    Invocation &m_invocation;
    QString m_savedNameHint;
};

} // namespace rollcall
