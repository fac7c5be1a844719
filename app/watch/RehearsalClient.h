// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "watch/RehearsalPlace.h"

#include <QLocalSocket>
#include <QObject>
#include <QStringList>
#include <functional>
#include <queue>
#include <vector>

class QJsonObject;

namespace rollcall {

/// Takes part in the rehearsal: a demonstration in a process of its own, which goes on for a while when everybody has
/// gone. It is found where one runs and started where none does. What the other side says is checked and bounded.
class RehearsalClient : public QObject
{
    Q_OBJECT

public:
    /// How long the process waits for somebody to come back.
    static constexpr Milliseconds Linger{600000};
    /// How long one that was started may take until it answers, and how long one that runs.
    static constexpr Milliseconds StartPatience{30000};
    static constexpr Milliseconds AnswerPatience{10000};
    /// The longest line that is read.
    static constexpr qsizetype LongestLine = qsizetype{1024} * 1024;

    struct Node
    {
        QString name;
        QString process; ///< `running`, `starting`, `migrating`, `failing`, `stopped`
        bool isDrained = false;
        QString installed;           ///< version of the program on its disk
        QString running;             ///< version that serves; empty: none does
        bool hasPendingFile = false; ///< its changed configuration file waits for a reload
        bool operator==(const Node &) const = default;
    };
    struct Options
    {
        RehearsalPlace place = RehearsalPlace::usual();
        QString program = {}; ///< that serves `demo`; empty: this one
        /// The version of Mattermost that open() asks for; empty: any. A rehearsal that began with another one is
        /// replaced, unless somebody else takes part in it (`rehearsal.other_release`).
        QString release = {};
        QString product = {}; ///< likewise; join() finds none if it is of another product
    };
    /// The answer to one line; the error is what the demonstration refused (`rehearsal.refused`), or that it is gone.
    using Done = std::function<void(const Result<QString> &)>;

    RehearsalClient(Clock &clock, Options options, QObject *parent = nullptr);
    ~RehearsalClient() override;

    /// Finds the running one, or starts one. Ends in opened() or failed(), never from inside.
    void open();
    /// Finds the running one only. `rehearsal.none`: there is none.
    void join();
    bool isOpen() const { return m_isOpen; }
    /// Replaces the open one with a new one, unless somebody else takes part in it. Ends like open().
    void renew();

    /// Valid while it is open.
    const QString &clusterFile() const { return m_clusterFile; }
    const std::vector<Node> &nodes() const { return m_nodes; }
    /// The version of Mattermost that it began with. Its nodes may have been upgraded since.
    const QString &release() const { return m_release; }
    /// Whether anything has been done to it since it began.
    bool isChanged() const { return m_isChanged; }
    /// `fault:node` for each in force.
    const QStringList &faults() const { return m_faults; }

    /// One line, as `rollcall demo --help` lists them. Answers come in the order of the lines; `done` is called once,
    /// never from inside.
    void send(const QString &line, Done done = {});
    /// Closes the connection. The demonstration ends at once if nobody else takes part, instead of lingering.
    void leave();

Q_SIGNALS:
    void opened();
    /// Nodes or faults are not what they were; also when somebody else changed them.
    void changed();
    /// It could not be opened, or the connection is lost: then open() finds it again, or starts another.
    void failed(const rollcall::Error &error);

private:
    /// What is still to be tried where none runs.
    enum class Absence { IsStarted, IsAwaited, IsAnError };

    void begin(Absence absence);
    void attempt();
    void meetAbsence();
    void startProgram();
    void read();
    void replaceOther(const QString &what);
    /// False: nothing that a rehearsal says.
    bool take(const QJsonObject &object);
    void fail(const Error &error);

    Clock &m_clock;
    Options m_options;
    QLocalSocket m_socket;
    std::unique_ptr<Timer> m_timer;
    TimePoint m_deadline; ///< of one that was started
    Absence m_absence = Absence::IsAnError;
    bool m_isSought = false;
    bool m_isOpen = false;
    bool m_isChanged = false;
    bool m_isRenewing = false;
    int m_attemptsLeft = 0; ///< to get past a rehearsal that is ending, or should end
    QString m_clusterFile;
    QString m_release;
    std::vector<Node> m_nodes;
    QStringList m_faults;
    std::queue<Done> m_waiting;
};

} // namespace rollcall
