// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/ApiRequest.h"
#include "guide/rollout/OutputFilter.h"
#include "guide/rollout/Rollout.h"

#include <deque>

namespace rollcall {

class RemoteRun;

/// By login. They are only ever in memory, for one procedure and its way back.
using SudoPasswords = QHash<QString, QString>;

/// What a person consents to: the commands of the current step that have not succeeded yet, or else all of them again.
struct StepOffer
{
    struct Command
    {
        std::size_t index = 0; ///< in the step
        QString host;          ///< as the step names it
        RemoteCommand remote;
        bool operator==(const Command &) const = default;
    };
    QString step = {};
    std::vector<Command> commands = {};        ///< empty: nothing can be run now
    std::vector<ProcedureCommand> byHand = {}; ///< for hosts without `ssh`, and for this computer
    bool isInteractive = false;                ///< opens an editor, so it needs a terminal
    bool isRest = false;                       ///< the step's earlier commands have succeeded
    bool isRepeat = false;                     ///< all of them have succeeded before
    std::size_t earlierRuns = 0;               ///< so that one consent cannot be used twice

    bool needsSsh() const;
    /// Whether any of the commands is a request to a node's API, which no terminal can run.
    bool needsApi() const;
    bool operator==(const StepOffer &) const = default;
};

/// As opposed to on this computer, or through a node's API.
bool runsOverSsh(const RemoteCommand &command);
/// All commands of a step, with the logins that the cluster file has for their hosts.
StepOffer wholeOfferOf(const ProcedureStep &step, const ClusterFile &file);
/// Whether ssh, sudo or psql printed that it needs one.
bool asksForPassword(const QString &output);

/// Runs the commands of one step, in order, up to the first that does not succeed. Each is in the journal
/// before it is sent. It never runs anything of another step, and a consent does not outlive this object.
class StepRunner final : public QObject
{
    Q_OBJECT

public:
    /// `rollout`, `clock` and `passwords` must outlive this object.
    StepRunner(Rollout &rollout, Clock &clock, api::Post post = {}, SudoPasswords *passwords = nullptr);

    /// Call with each state of the watch. Picks up a command that an earlier process left running.
    void observe(const ClusterState &cluster);

    /// `isWhole`: also the commands that have succeeded.
    StepOffer offer(bool isWhole = false) const;
    /// `rollout.changed` if offer() is no longer what the person saw. Besides: the errors of the journal.
    /// If a command needs a password, the user's terminal opens with the rest, unless nobody attends.
    Result<void> run(const StepOffer &consented, bool isAttended = true);
    /// Hands the commands to the user's terminal instead; see openInTerminal(). `rollout.no_terminal`.
    Result<void> runInTerminal(const StepOffer &consented) const;
    /// Stops the running command, and drops those after it.
    void cancel();
    bool isCancelling() const;
    /// Lets the running command finish, and drops those after it.
    void dropQueued() { m_queue.clear(); }
    /// Ends a command at once if it still waits for its login, and so cannot have run.
    void dropUnsent();
    /// Whether it is connected to the running command, or trying to.
    bool isFollowing() const { return m_remote != nullptr || m_request.isRunning(); }
    /// Gives up on a command whose host does not come back.
    void abandon();

    /// Why the running command's host cannot be reached, in English; empty: it can.
    QString trouble() const;
    /// The latest output of the running command that is not in the journal.
    const QString &unsavedOutput() const { return m_unsaved; }

Q_SIGNALS:
    void changed();
    /// No more commands run.
    void stopped();

private:
    Result<void> check(const StepOffer &consented) const;
    Result<void> startNext();
    void attach(const RemoteCommand &command);
    void send(const RemoteCommand &request);
    void takeOutput(const QString &lines);
    void end(RunStatus status, int exitStatus);

    Rollout &m_rollout;
    Clock &m_clock;
    api::Post m_post;
    SudoPasswords *m_passwords;
    std::shared_ptr<const ClusterFile> m_file;
    std::deque<StepOffer::Command> m_queue; ///< consented and not done; the first is running
    bool m_isAttended = true;
    RemoteRun *m_remote = nullptr;
    Job m_request;
    std::optional<OutputFilter> m_filter;
    QString m_unsaved;
};

} // namespace rollcall
