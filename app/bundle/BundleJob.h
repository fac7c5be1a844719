// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/BundleFile.h"
#include "bundle/findings/FileProblems.h"

#include <QObject>
#include <QStringList>
#include <chrono>

namespace rollcall {

struct LogIndex;

/// What to put into a bundle.
struct BundleOptions
{
    QDateTime from; ///< of logs, trends, incidents and recordings; invalid: two weeks before `to`
    QDateTime to;   ///< invalid: now
    qint64 mostBytes = qint64{50} * 1000 * 1000; ///< of all files before compression, shared fairly among the nodes
    RedactionMode mode = RedactionMode::People;
    bool hasLogs = true;
    bool asksHosts = true; ///< run the fixed commands over ssh where the cluster file allows it
    QString encryptTo;     ///< an OpenPGP key; empty: not encrypted

    bool operator==(const BundleOptions &) const = default;
};

/// One thing that is collected, with its progress.
struct BundleItem
{
    enum class State { Waiting, Running, Done, Failed, Cancelled };
    QString node; ///< as in BundleFile
    QString name; ///< English and short: `log`, `metrics`, `goroutines`
    State state = State::Waiting;
    qint64 bytes = 0;
    qint64 expectedBytes = 0; ///< estimated before it is collected; 0: unknown
    QString reason;           ///< English; why it failed
};

/// What became of a bundle.
struct BundleResult
{
    QString output; ///< path of the archive; empty if none was written
    bool isComplete = false;
    qint64 size = 0;   ///< of the archive, in bytes
    qint64 hidden = 0; ///< places that were redacted
    std::vector<BundleFile> files;
    std::vector<FileProblem> problems; ///< worst first
    Error error;                       ///< if nothing was written
};

/// Makes one bundle: collect(), then write() once what will be hidden has been seen. Used by the page and the command.
class BundleJob : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    enum class Phase { Idle, Collecting, Collected, Writing, Finished };
    virtual Phase phase() const = 0;
    /// What would be collected, with estimated sizes, before it begins.
    virtual const std::vector<BundleItem> &items() const = 0;
    virtual void collect() = 0;
    /// Ends collecting early: what is done stays, the rest is marked. While writing: removes what was written.
    virtual void cancel() = 0;
    /// From Phase::Collected on: every file, with what was hidden in it.
    virtual const std::vector<BundleFile> &files() const = 0;
    /// From Phase::Collected on: what the files say; worst first.
    virtual const std::vector<FileProblem> &problems() const = 0;
    /// English; text that may be a secret but was not hidden, one line for each file. Never blocks.
    virtual const QStringList &warnings() const = 0;
    /// The collected files and their logs; null before they are there, and the files also while they are written.
    virtual const BundleContent *content() const { return nullptr; }
    virtual std::shared_ptr<const LogIndex> logs() const { return nullptr; }
    /// Writes the archive, searches it for secrets and puts it in place. Only in Phase::Collected.
    virtual void write(const QString &path) = 0;
    /// In Phase::Finished.
    virtual const BundleResult &result() const = 0;

Q_SIGNALS:
    /// Progress, or another phase; at most ten times a second.
    void changed();
};

} // namespace rollcall
