// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/recorder/RecorderMachine.h"

#include "base/ProgramVersion.h"
#include "cluster/ExtraSettings.h"
#include "cluster/FieldForms.h"
#include "health/model/ClusterState.h"
#include "host/AccessLogCommands.h"
#include "net/Ssh.h"
#include "trust/HostAgreement.h"

#include <QHostAddress>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

// Q_INIT_RESOURCE does not work inside a namespace.
static QByteArray recorderResource(const QString &name)
{
    Q_INIT_RESOURCE(recorder);
    QFile file(u":/recorder/"_s + name);
    return file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
}

namespace rollcall {

using namespace std::chrono_literals;

QString RecorderMachine::serviceName(QString name)
{
    static const QRegularExpression unsafe(u"^[.-]+|[^A-Za-z0-9_.-]+"_s);
    return name.replace(unsafe, u"_"_s).left(100);
}

void RecorderMachine::run(const QByteArray &commands, std::chrono::seconds limit, const Done<Answers> &done)
{
    QString values =
        u"name=%1 page=%2 own= program=rollcall\n"_s.arg(shellLine({m_place.name}), shellLine({m_place.page}));
    if (m_place.isLocal()) {
        values += u"own=%1 program=%2 XDG_CONFIG_HOME=%3 XDG_DATA_HOME=%4\n"_s.arg(
            shellLine({QFileInfo(m_path).absoluteFilePath()}),
            shellLine({m_means.ownProgram.isEmpty() ? QCoreApplication::applicationFilePath() : m_means.ownProgram}),
            shellLine({QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation)}),
            shellLine({QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation)}));
    }
    // The empty line proves the login. A subshell runs nothing until all has arrived, and finishes its change even if
    // the call is ended.
    const Secret input("echo\n(\n" + values.toUtf8() + recorderResource(u"recorder.sh"_s) + commands +
                       "\nfinish\n) </dev/null\n");
    const auto take = [this, done](const SshEnd &end, const QByteArray &output) {
        Answers answers;
        for (const QString &line : QString::fromUtf8(output).split(u'\n')) {
            if (line.startsWith(u'@'))
                answers.insert(line.section(u' ', 0, 0).mid(1), line.section(u' ', 1));
        }
        if (answers.contains(u"end"_s)) {
            m_lingers = answers.contains(u"lingers"_s);
            return done(answers);
        }
        const QString said = end.cause == SshEnd::Cause::Exited
                                 ? QString::fromUtf8(end.errors).trimmed().section(u'\n', -2).simplified()
                                 : end.reason();
        done(Error{u"failed"_s, said.isEmpty() ? tr("The recorder did not answer.")
                                               : tr("It failed on the recorder: %1").arg(said)});
    };
    SshProcess::Options options{.program = u"sh"_s, .firstDeadline = limit};
    if (!m_place.isLocal()) {
        options.route = {.login = m_place.login, .isUrgent = true};
        options.program = m_means.sshProgram;
    }
    m_call = std::make_unique<SshCall>(m_means.clock, options, input.reveal(), take);
}

QString RecorderMachine::obstacleIn(const Answers &answers, const QVersionNumber &version) const
{
    const QString here = QString::fromLatin1(QSysInfo::bootUniqueId()) + u' ' + QSysInfo::machineHostName();
    if (m_place.name != serviceName(m_place.name))
        return tr("A service cannot have this name. Try “%1”.").arg(serviceName(m_place.name));
    if (version.isNull())
        return tr("Rollcall is not installed there, or does not start.");
    // An older release would refuse what this one writes into a cluster file. Patches add nothing to it.
    if (version < QVersionNumber(QVersionNumber::fromString(programVersion()).segments().first(2)))
        return tr("Rollcall %1 is too old for this. Upgrade it there first.").arg(version.toString());
    if (!answers.contains(u"systemd"_s))
        return tr("systemd runs no services for %1 there.").arg(answers.value(u"user"_s));
    if (!m_place.isLocal() && answers.value(u"machine"_s) == here &&
        QFileInfo(answers.value(u"file"_s)) == QFileInfo(m_path))
        return tr("That login leads to your own cluster file. Choose “Record on this computer”.");
    if (answers.contains(u"unwritable"_s))
        return tr("The status page needs a folder that %1 may write to.").arg(answers.value(u"user"_s));
    return {};
}

void RecorderMachine::look(const Done<RecorderSurvey> &done)
{
    run("look", 60s, [this, done](const Result<Answers> &result) {
        if (!result)
            return done(result.error());
        const Answers &answers = result.value();
        const QVersionNumber version = QVersionNumber::fromString(answers.value(u"version"_s).section(u' ', 1, 1));
        done(RecorderSurvey{.obstacle = obstacleIn(answers, version),
                            .version = version,
                            .user = answers.value(u"user"_s),
                            .file = answers.value(u"file"_s),
                            .secrets = answers.value(u"secrets"_s),
                            .page = answers.value(u"page"_s),
                            .preparedFor = answers.value(u"prepared"_s),
                            .replaced = answers.values(u"replaces"_s),
                            .recorded = answers.values(u"records"_s),
                            .addresses = answers.value(u"addresses"_s).split(u' ', Qt::SkipEmptyParts),
                            .stamp = answers.value(u"stamp"_s),
                            .hasFile = answers.contains(u"present"_s),
                            .isEdited = answers.contains(u"edited"_s),
                            .isActive = answers.contains(u"active"_s),
                            .lingers = m_lingers});
    });
}

QString RecorderMachine::nodeBeside(const RecorderSurvey &survey, const ClusterState &state) const
{
    const auto hostOf = [](const QString &login) {
        const auto read = readJumpHost(login);
        return read ? read->destination.section(u'@', -1) : QString();
    };
    const auto isOwn = [&](const QString &host) {
        return !host.isEmpty() && (host == hostOf(m_place.login) || survey.addresses.contains(host));
    };
    for (const TargetStatePtr &node : state.targets) {
        const TargetSettings &settings = node->settings;
        const QString &address = node->facts.peerAddress;
        const QString host = dialledUrl(settings.url, settings.connectTo).host();
        const bool isHere = m_place.isLocal() && state.file->jumpHost.isEmpty() && !state.file->kubernetes &&
                            (host == u"localhost" || QHostAddress(host).isLoopback());
        if (settings.isNode() && !state.file->extras->heartbeat &&
            (isHere || isOwn(host) || isOwn(address) || isOwn(hostOf(settings.ssh))))
            return settings.name;
    }
    return {};
}

void RecorderMachine::prepare(const RecorderSurvey &survey, const RecorderCopy &copy, const Done<void> &done)
{
    const ClusterFile file = copy.adaptedTo(survey.secrets).file;
    QByteArray commands = "unpack() {\n";
    const auto put = [&commands](const QString &name, const QByteArray &content) {
        commands += "put " + name.toUtf8() + ' ' + content.toBase64() + '\n';
    };
    put(u"unit"_s, recorderResource(u"unit"_s));
    put(u"cluster.json"_s, file.toJson());
    for (const auto &[name, item] : copy.items())
        put(u"secrets/"_s + name, item.content.reveal());
    commands += "}\nprepare " + shellLine({survey.stamp, file.name}).toUtf8();
    run(Secret(std::move(commands)).reveal(), 3min, [done](const Result<Answers> &result) {
        if (!result)
            return done(result.error());
        if (result.value().contains(u"changed"_s))
            return done(
                Error{u"untouched"_s, tr("Nothing was copied, because the files there have changed meanwhile.")});
        if (result.value().contains(u"refused"_s))
            return done(
                Error{u"untouched"_s,
                      tr("Nothing was changed, because the recorder refuses this file and may need an upgrade: %1")
                          .arg(result.value().value(u"refused"_s))});
        done({});
    });
}

void RecorderMachine::verify(const ClusterFile &file, const Done<std::vector<Line>> &done)
{
    constexpr int AtOnce = 4; // as in LoginTest
    QByteArray commands;
    std::set<QString> logins;
    std::vector<HostMachine> machines = machinesWithSsh(file);
    machines.push_back(accessLogMachineOf(file));
    for (const HostMachine &machine : machines) {
        if (!machine.login.isEmpty() && logins.insert(machine.login).second)
            commands +=
                "try_login " +
                shellLine(QStringList{machine.node} + remoteShellArguments(u"ssh"_s, machine.login, machine.jumpHost))
                    .toUtf8() +
                (logins.size() % AtOnce == 0 ? " & wait\n" : " &\n");
    }
    commands += file.extras->notify.empty() ? "wait; verify" : "wait; verify; send_test";
    run(commands, 5min, [this, done](const Result<Answers> &result) {
        if (!result)
            return done(result.error());
        m_unreached.clear();
        for (const QString &failure : result.value().values(u"login"_s))
            m_unreached << failure.section(u": "_s, 0, 0);
        m_unreached.sort();
        std::vector<Line> lines;
        addService(lines, result.value());
        addSight(lines, result.value());
        addAlerts(lines, result.value());
        done(lines);
    });
}

void RecorderMachine::addService(std::vector<Line> &lines, const Answers &answers) const
{
    using Mark = ConnectionReport::Mark;
    const QString journal = u"journalctl --user-unit rollcall-record@"_s + m_place.name;
    if (answers.contains(u"stopped"_s))
        lines.push_back(
            {Mark::Failed, tr("The service is not running.") + u' ' + answers.value(u"stopped"_s), journal});
    else
        lines.push_back({Mark::Passed, tr("The service is running.")});
    if (const QString user = answers.value(u"user"_s); !m_lingers)
        lines.push_back(
            {Mark::Failed,
             tr("It stops whenever %1 is logged out, and Rollcall may not change that. Run this there:").arg(user),
             u"sudo loginctl enable-linger "_s + shellLine({user})});
    if (answers.contains(u"closed"_s))
        lines.push_back(
            {Mark::Warning,
             tr("The status page is written, but %1 is closed to other users. Check that your web server can read it.")
                 .arg(answers.value(u"closed"_s))});
    else if (answers.contains(u"page"_s))
        lines.push_back({Mark::Passed, tr("The status page is written to %1.").arg(answers.value(u"page"_s))});
    else if (!m_place.page.isEmpty())
        lines.push_back({Mark::Failed, tr("The status page has not been written."), journal});
}

void RecorderMachine::addSight(std::vector<Line> &lines, const Answers &answers)
{
    using Mark = ConnectionReport::Mark;
    const QJsonDocument report = QJsonDocument::fromJson(answers.value(u"check"_s).toUtf8());
    if (const QString verdict = report[u"verdict"].toString(); verdict.isEmpty())
        lines.push_back({Mark::Failed, tr("The cluster could not be checked from there.")});
    else
        lines.push_back(
            {report[u"state"] == "ok"_L1 ? Mark::Passed : Mark::Warning, tr("Seen from there: %1").arg(verdict)});
    QStringList gaps;
    for (const QJsonValue each : report[u"coverage"].toArray()) {
        if (!each[u"checked"].toBool())
            gaps << u"%1 (%2)"_s.arg(each[u"aspect"].toString(), each[u"reason"].toString());
    }
    if (!gaps.isEmpty())
        lines.push_back({Mark::Skipped, tr("Not checked from there: %1").arg(gaps.join(u", "))});
    for (const QString &failure : answers.values(u"login"_s))
        lines.push_back({Mark::Warning, tr("The recorder cannot log in to %1").arg(failure.trimmed())});
    if (answers.contains(u"login"_s))
        lines.push_back({Mark::Skipped, tr("It needs its own ssh key and the host keys to read the access log, and to "
                                           "find out why a node is down.")});
}

void RecorderMachine::addAlerts(std::vector<Line> &lines, const Answers &answers)
{
    using Mark = ConnectionReport::Mark;
    const QJsonArray channels = QJsonDocument::fromJson(answers.value(u"notify"_s).toUtf8())[u"channels"].toArray();
    if (!answers.contains(u"notify"_s))
        lines.push_back(
            {Mark::Warning, tr("It alerts nobody yet. Add a channel under Alerts, then update the recorder.")});
    else if (channels.isEmpty())
        lines.push_back({Mark::Failed, tr("No test alert could be sent from there.")});
    for (const QJsonValue each : channels) {
        const bool isAccepted = each[u"accepted"].toBool();
        const QString text =
            isAccepted ? tr("Its test alert was accepted (%1): %2") : tr("Its test alert failed (%1): %2");
        lines.push_back(
            {isAccepted ? Mark::Passed : Mark::Failed, text.arg(each[u"kind"].toString(), each[u"answer"].toString())});
    }
}

void RecorderMachine::undo(const Done<bool> &done)
{
    run("undo", 3min, [done](const Result<Answers> &result) {
        done(result ? Result<bool>(result.value().contains(u"restored"_s)) : result.error());
    });
}

} // namespace rollcall
