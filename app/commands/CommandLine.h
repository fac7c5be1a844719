// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "base/Result.h"

#include <QString>
#include <QStringList>
#include <functional>
#include <memory>
#include <optional>

namespace rollcall {

class Command;
class ClusterFile;
class HttpClient;
struct Invocation;
struct Terminal;

/// Holds what a command has read of its own arguments, until there is an event loop to run it on.
using CommandMaker = std::function<std::unique_ptr<Command>(const Invocation &, Terminal)>;

/// The validated content of the command line.
struct Invocation
{
    enum class Kind { Window, Help, Version, Command };
    Kind kind = Kind::Window;
    QString command; ///< its name; with Help the one to describe, or empty for general help
    CommandMaker make;
    // Common options.
    bool isJson = false;
    bool isQuiet = false;
    bool retries = true;
    bool trusts = false; ///< agree for this run to everything that the file needs
    std::optional<Milliseconds> timeout;
    QString logLevel = QStringLiteral("warning");
    // What to watch.
    QString file;                                   ///< empty with `isDemo`
    std::shared_ptr<const ClusterFile> discovered;  ///< from an address; used instead of `file`
    QStringList files;                              ///< for the window, `logs` and `bundle --open`
    bool isDemo = false;                            ///< use the built-in cluster
    QString product = QStringLiteral("mattermost"); ///< for the built-in cluster: one of DemoCluster::products()
    QString gossip = QStringLiteral("compressed");  ///< for the built-in cluster: one of DemoCluster::gossipModes()
    QStringList faults;                             ///< for the built-in cluster: `NAME` or `NAME:NODE`
    QString release; ///< for the built-in cluster: its version of Mattermost; empty: the usual one
    // What the watch and the built-in cluster use; null: the real ones.
    Clock *clock = nullptr;
    HttpClient *http = nullptr;
};

/// Parses the arguments (without the program's name). The error is one line for people. It does not repeat any value,
/// because that could be a misplaced secret. Needs no application object.
Result<Invocation> readCommandLine(const QStringList &arguments);

/// The output of `--help`; `topic` is a command, a page of the manual, or empty for general help.
QString helpText(const QString &topic);

/// The output of `--version`.
QString versionText();

} // namespace rollcall
