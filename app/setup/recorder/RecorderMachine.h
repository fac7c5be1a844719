// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "setup/ConnectionReport.h"
#include "setup/SshCall.h"
#include "setup/recorder/RecorderCopy.h"
#include "setup/recorder/RecorderNote.h"

namespace rollcall {

struct ClusterState;

/// What a machine has, before anything is changed there.
struct RecorderSurvey
{
    QString obstacle; ///< why it cannot be prepared; empty: it can
    QVersionNumber version;
    QString user;
    QString file;
    QString secrets;       ///< their folder
    QString page;          ///< the status page that Setup has set there
    QString preparedFor;   ///< the name of the cluster; empty if Setup has not prepared it
    QStringList replaced;  ///< files in the way that Setup did not write
    QStringList recorded;  ///< the names of all enabled services
    QStringList addresses; ///< its host name too
    QString stamp;         ///< changes with the files
    bool hasFile = false;
    bool isEdited = false; ///< since Setup wrote the file
    bool isActive = false;
    bool lingers = false;
};

/// Prepares the recording service on one machine, through recorder.sh. Each call ends the one before it.
class RecorderMachine
{
    Q_DECLARE_TR_FUNCTIONS(RecorderMachine)

public:
    struct Line
    {
        ConnectionReport::Mark mark;
        QString text;
        QString command = {}; ///< for the user to run there
    };
    template <class T>
    using Done = std::function<void(const Result<T> &)>;

    /// `path`: of the cluster file on this computer.
    RecorderMachine(const SetupMeans &means, RecorderPlace place, QString path)
        : m_means(means), m_place(std::move(place)), m_path(std::move(path))
    {}

    static QString serviceName(QString name);

    /// Changes nothing.
    void look(const Done<RecorderSurvey> &done);
    /// Copies, agrees and starts, if the files are still as surveyed. After the error `untouched`, nothing has changed.
    void prepare(const RecorderSurvey &survey, const RecorderCopy &copy, const Done<void> &done);
    /// Checks the cluster, the logins, the service and its page from there, and sends a test alert.
    void verify(const ClusterFile &file, const Done<std::vector<Line>> &done);
    /// Puts back what the first prepare() found. The history stays. True if an earlier service runs again.
    void undo(const Done<bool> &done);
    /// As of the last call that ended.
    bool lingers() const { return m_lingers; }
    /// The hosts to which it could not log in, as of the last verify().
    const QStringList &unreached() const { return m_unreached; }
    /// The node that runs on this machine, if no heartbeat would tell that both have failed.
    QString nodeBeside(const RecorderSurvey &survey, const ClusterState &state) const;

private:
    using Answers = QMultiMap<QString, QString>;

    void run(const QByteArray &commands, std::chrono::seconds limit, const Done<Answers> &done);
    QString obstacleIn(const Answers &answers, const QVersionNumber &version) const;
    void addService(std::vector<Line> &lines, const Answers &answers) const;
    static void addSight(std::vector<Line> &lines, const Answers &answers);
    static void addAlerts(std::vector<Line> &lines, const Answers &answers);

    const SetupMeans &m_means;
    RecorderPlace m_place;
    QString m_path;
    std::unique_ptr<SshCall> m_call;
    bool m_lingers = false;
    QStringList m_unreached;
};

} // namespace rollcall
