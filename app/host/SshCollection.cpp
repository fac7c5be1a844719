// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "host/SshCollection.h"

#include "base/PlainText.h"
#include "cluster/FieldForms.h"
#include "net/Ssh.h"

#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype MostErrors = 8192;
constexpr qsizetype LongestReason = 200;
constexpr int MostConnections = 4;
constexpr int SshFailed = 255; ///< other exit statuses are the remote shell's

/// The first line with a reason, without the shell's own address in it.
QString reasonIn(const QByteArray &errors)
{
    static const QRegularExpression place(u"^(?:/bin/)?(?:ba|da|k|z)?sh: (?:(?:line )?[0-9]+: )?"_s);
    for (const QByteArray &line : errors.split('\n')) {
        QString text = plainText(QString::fromUtf8(line).trimmed().remove(place), LongestReason);
        if (!text.isEmpty() && !text.startsWith("sudo: unable to resolve host"_L1))
            return text;
    }
    return {};
}

/// Whether root might get more. An empty answer may mean that, too: the journal hides what the user may not see.
bool mayNeedRoot(const QByteArray &errors)
{
    const QByteArray text = errors.trimmed().toLower();
    return text.isEmpty() || text.contains("permission") || text.contains("access denied");
}

bool isSudoRefusal(const QString &reason)
{
    return reason.startsWith("sudo: "_L1) || reason.startsWith("Sorry, user "_L1) || reason.contains("sudoers"_L1);
}

} // namespace

SshCollection::SshCollection(SshAccess &access, HostMachine machine, std::vector<HostCommand> commands)
    : m_access(access),
      m_machine(std::move(machine)),
      m_commands(std::move(commands)),
      m_timer(access.m_clock.makeTimer([this] { timedOut(); }))
{}

SshCollection::~SshCollection()
{
    m_timer.reset();
    disconnectHost();
    for (QProcess *process : findChildren<QProcess *>()) {
        process->disconnect();
        process->close(); // it was killed, so this returns quickly
    }
}

void SshCollection::start()
{
    if (m_state != State::Idle)
        return;
    m_state = State::Waiting;
    QTimer::singleShot(0, this, [this] {
        if (m_state != State::Waiting)
            return;
        if (m_commands.empty())
            finishAll(Status::Ok, {});
        else if (!isJumpHost(m_machine.login) || (!m_machine.jumpHost.isEmpty() && !isJumpHost(m_machine.jumpHost)))
            finishAll(Status::Missing, u"the cluster file does not allow ssh to this node"_s);
        else if (!skipToAgreed())
            finishAll(Status::Ok, {});
        else if (m_process)
            run(false);
        else
            m_access.enter(this);
    });
}

void SshCollection::runAndStay(std::vector<HostCommand> commands)
{
    m_commands = std::move(commands);
    m_stays = true;
    m_current = 0;
    m_lostConnections = 0;
    m_state = State::Idle;
    start();
}

void SshCollection::cancel()
{
    QTimer::singleShot(0, this, [this] {
        if (m_state != State::Finished)
            finishAll(Status::Cancelled, u"cancelled"_s);
    });
}

QStringList SshCollection::arguments() const
{
    return remoteShellArguments(m_access.m_options.program, m_machine.login, m_machine.jumpHost,
                                m_access.m_options.extraArguments);
}

/// The beginning of a message about the connection.
QString SshCollection::place() const
{
    const QString way = m_machine.jumpHost.isEmpty() ? QString() : u" through "_s + m_machine.jumpHost;
    return u"ssh "_s + m_machine.login + way + u": "_s;
}

void SshCollection::launch()
{
    QRandomGenerator *random = QRandomGenerator::system();
    m_mark = QByteArray::number(random->generate64(), 16) + QByteArray::number(random->generate64(), 16);
    m_out = FramedOutput(m_mark);
    m_err = FramedOutput(m_mark);
    beginPart();
    m_state = State::LoggingIn;
    m_process = std::make_unique<QProcess>();
    QProcess *process = m_process.get();
    prepareSsh(*process, m_access.m_options.program);
    process->setArguments(arguments());
    connect(process, &QProcess::readyReadStandardOutput, this, &SshCollection::read);
    connect(process, &QProcess::readyReadStandardError, this, &SshCollection::read);
    connect(process, &QProcess::finished, this, &SshCollection::processEnded);
    connect(
        process, &QProcess::errorOccurred, this,
        [this, process](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart && process == m_process.get())
                finishAll(Status::Missing, u"the program %1 cannot be started: is an ssh client installed?"_s.arg(
                                               m_access.m_options.program));
        },
        Qt::QueuedConnection);
    process->start();
    send(hostPreamble());
    m_timer->startAt(m_access.m_clock.now() + m_access.m_options.loginWithin);
}

/// Runs a line. The mark and the status follow on both streams, because ssh does not keep their order.
void SshCollection::send(const QString &line)
{
    const QByteArray end = "printf '\\n" + m_mark + " %s\\n' $s";
    m_process->write(line.toUtf8() + "\ns=$?; " + end + "; " + end + " >&2\n");
}

void SshCollection::beginPart()
{
    m_bytes = 0;
    m_errors.clear();
    m_exitStatus.reset();
    m_hasErrorsEnded = false;
}

void SshCollection::run(bool asRoot)
{
    const HostCommand &command = m_commands[m_current];
    m_state = State::Running;
    m_isAsRoot = asRoot;
    beginPart();
    send(u"( "_s + (asRoot ? command.asRoot : command.shell) + u" ) </dev/null"_s);
    m_timer->startAt(m_access.m_clock.now() + command.timeout);
}

void SshCollection::read()
{
    if (!m_process)
        return;
    m_err.add(m_process->readAllStandardError());
    const FramedOutput::Part errors = m_err.take();
    m_errors += errors.content;
    m_errors = m_errors.right(MostErrors);
    m_hasErrorsEnded = m_hasErrorsEnded || errors.exitStatus;
    m_out.add(m_process->readAllStandardOutput());
    const FramedOutput::Part output = m_out.take();
    if (!passOn(output.content))
        return;
    if (output.exitStatus)
        m_exitStatus = output.exitStatus;
    if (!m_exitStatus || !m_hasErrorsEnded)
        return;
    if (m_state == State::LoggingIn)
        run(false);
    else if (m_state == State::Running)
        commandEnded();
}

/// Returns false if that was too much, and the command is over.
bool SshCollection::passOn(const QByteArray &content)
{
    if (m_state != State::Running || content.isEmpty())
        return true; // a greeting is nobody's output
    const HostCommand &command = m_commands[m_current];
    const qint64 room = command.mostBytes - m_bytes;
    m_bytes += std::min<qint64>(room, content.size());
    if (room > 0)
        Q_EMIT output(command, content.first(std::min<qsizetype>(room, content.size())));
    if (content.size() <= room)
        return true;
    lost(u"cut off after %1 bytes"_s.arg(command.mostBytes));
    return false;
}

void SshCollection::commandEnded()
{
    const HostCommand &command = m_commands[m_current];
    const QString said = reasonIn(m_errors);
    HostOutcome outcome{.exitStatus = m_exitStatus};
    if (m_bytes > 0) {
        outcome.status = *m_exitStatus == 0 ? Status::Ok : Status::Partial;
        if (*m_exitStatus != 0)
            outcome.reason = said.isEmpty() ? u"it ended with status %1"_s.arg(*m_exitStatus) : said;
    } else if (!m_isAsRoot && !command.asRoot.isEmpty() && mayNeedRoot(m_errors)) {
        m_userError = said;
        run(true);
        return;
    } else if (m_isAsRoot && said.startsWith("sudo: "_L1) && said.endsWith("not found"_L1)) {
        outcome.reason = m_userError.isEmpty() ? u"it printed nothing"_s : m_userError;
    } else if (m_isAsRoot && isSudoRefusal(said)) {
        outcome.status = Status::Refused;
        outcome.reason = u"it needs root ("_s + said + u')';
        outcome.byHand = QString(command.asRoot).replace("sudo -n "_L1, "sudo "_L1);
    } else {
        outcome.reason = said.isEmpty() ? u"it printed nothing"_s : said;
    }
    end(outcome);
    if (skipToAgreed())
        run(false);
    else
        finishAll(Status::Ok, {});
}

void SshCollection::processEnded(int status)
{
    read();
    if (!m_process) // the last command had ended, or sent too much
        return;
    if (m_state == State::Finished || m_state == State::Waiting) // the next commands log in again
        return disconnectHost();
    m_errors += m_err.rest();
    if (m_state == State::Running && !passOn(m_out.rest()))
        return;
    const QString reason = readSshFailure(m_errors).text;
    if (m_state == State::Running)
        lost(reason.isEmpty() ? u"the connection ended"_s : u"the connection ended: "_s + reason);
    else if (status == SshFailed)
        finishAll(Status::Missing, place() + (reason.isEmpty() ? u"no connection"_s : reason));
    else
        finishAll(Status::Missing,
                  place() + u"the login gives no shell"_s + (reason.isEmpty() ? QString() : u" ("_s + reason + u')'));
}

void SshCollection::timedOut()
{
    const auto seconds = [](Milliseconds time) { return QString::number(static_cast<double>(time.count()) / 1000); };
    if (m_state == State::LoggingIn)
        finishAll(Status::Missing, place() + u"no login within %1 s"_s.arg(seconds(m_access.m_options.loginWithin)));
    else if (m_state == State::Running && passOn(m_out.rest()))
        lost(u"no end within %1 s"_s.arg(seconds(m_commands[m_current].timeout)));
}

/// Ends the current command with its connection. The others get a new one.
void SshCollection::lost(const QString &why)
{
    disconnectHost();
    end({.status = m_bytes > 0 ? Status::Partial : Status::Missing, .reason = why});
    if (!skipToAgreed() || ++m_lostConnections >= MostConnections) {
        finishAll(Status::Missing, why);
        return;
    }
    m_state = State::Waiting;
    m_access.enter(this);
}

/// Ends the next commands that nobody agreed to. Returns whether one is left to run.
bool SshCollection::skipToAgreed()
{
    while (m_current < m_commands.size() && !m_access.m_isAgreed(m_machine, m_commands[m_current]))
        end({.reason = u"nobody has agreed yet to run these commands there; see rollcall trust"_s});
    return m_current < m_commands.size();
}

void SshCollection::end(const HostOutcome &outcome)
{
    m_bytes = 0;
    const HostCommand &command = m_commands[m_current++];
    Q_EMIT ended(command, outcome);
}

/// Ends what has not ended yet.
void SshCollection::finishAll(Status status, const QString &why)
{
    m_timer->stop();
    if (!m_stays || status != Status::Ok)
        disconnectHost();
    while (m_current < m_commands.size())
        end({.status = m_bytes > 0 ? Status::Partial : status, .reason = why});
    m_state = State::Finished;
    Q_EMIT finished();
}

void SshCollection::disconnectHost()
{
    if (m_timer)
        m_timer->stop();
    if (m_process) {
        m_process->disconnect();
        QProcess *process = m_process.release(); // this may run inside one of its signals
        process->setParent(this);
        connect(process, &QProcess::finished, process, &QObject::deleteLater);
        process->kill();
        if (process->state() == QProcess::NotRunning)
            process->deleteLater();
    }
    m_access.leave(this);
}

} // namespace rollcall
