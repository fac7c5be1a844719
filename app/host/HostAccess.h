// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "host/HostCommand.h"

#include <QByteArray>
#include <QObject>
#include <QStringList>
#include <memory>
#include <optional>

namespace rollcall {

/// What became of one command.
struct HostOutcome
{
    enum class Status {
        Ok,
        Partial, ///< output came, but not all of it: too much, too slow, or the connection ended
        Refused, ///< the user may not read it, and sudo wants a password; see `byHand`
        Missing, ///< nothing to be had: no connection, no such tool or file, or nobody agreed
        Cancelled,
    };
    Status status = Status::Missing;
    QString reason = {};                ///< English, plain and of limited length; empty for Ok
    QString byHand = {};                ///< a command for a person to run on that machine, if that would help
    std::optional<int> exitStatus = {}; ///< absent: it did not run to its end
};

/// Runs commands of the fixed list on one machine and passes on their output while it arrives. Signals come from the
/// event loop, never from within start() or cancel().
class HostCollection : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    virtual const HostMachine &machine() const = 0;
    /// What runs, in this order.
    virtual const std::vector<HostCommand> &commands() const = 0;
    /// Before start(): lets the commands' `sudo -n` work with this password. A wrong one is tried only once.
    virtual void usePassword(const QString &) {}
    virtual void start() = 0;
    /// Ends the connection. Commands without an outcome get Cancelled, or Partial if there was output.
    virtual void cancel() = 0;

Q_SIGNALS:
    /// A part of a command's standard output: raw bytes, at most `mostBytes` in total. Only one command at a time.
    void output(const rollcall::HostCommand &command, const QByteArray &chunk);
    /// Exactly once for each command. Output that was passed on before stays valid.
    void ended(const rollcall::HostCommand &command, const rollcall::HostOutcome &outcome);
    /// Once, after the last `ended`.
    void finished();
};

/// Gives access to machines. Shared by everything that runs commands, so that the number of connections is limited.
/// Must outlive its collections.
class HostAccess
{
public:
    virtual ~HostAccess() = default;
    /// Prepares some of hostCommands() for a machine; `names` empty: all of them. Without a person's agreement nothing
    /// runs, and each outcome says so.
    virtual std::unique_ptr<HostCollection> collect(const HostMachine &machine, const QStringList &names = {}) = 0;
    /// The same for commands that a plan has filled in. Null if only the fixed list can be run.
    virtual std::unique_ptr<HostCollection> collectFilled(const HostMachine &, const std::vector<HostCommand> &)
    {
        return {};
    }
};

} // namespace rollcall
