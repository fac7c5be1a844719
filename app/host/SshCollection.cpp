// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "host/SshCollection.h"

#include "base/PlainText.h"
#include "cluster/FieldForms.h"

#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype MostErrors = 8192;
constexpr qsizetype LongestReason = 200;
constexpr int MostConnections = 4;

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

/// Tries the password once, and fails if it is wrong. Otherwise each later sudo is unlocked first, as in remote-run.sh.
/// The shell reads this from the connection, and printf is built in, so the password is on no command line.
QString sudoWith(QString password)
{
    return u"rollcall_password='"_s + password.replace(u'\'', u"'\\''"_s) + uR"('
rollcall_sudo=$(command -v sudo)
rollcall_unlock() { printf '%s\n' "$rollcall_password" | "$rollcall_sudo" -S -p '' -v; }
rollcall_unlock && sudo() { rollcall_unlock || return; "$rollcall_sudo" "$@"; return; })"_s;
}

} // namespace

SshCollection::SshCollection(Clock &clock, SshProcess::Options ssh, bool isAskedFor, SshAccess::IsAgreed isAgreed,
                             HostMachine machine, std::vector<HostCommand> commands)
    : m_ssh(clock, std::move(ssh)),
      m_isAskedFor(isAskedFor),
      m_isAgreed(std::move(isAgreed)),
      m_machine(std::move(machine)),
      m_commands(std::move(commands))
{
    connect(&m_ssh, &SshProcess::started, this, &SshCollection::greet);
    connect(&m_ssh, &SshProcess::received, this, &SshCollection::read);
    connect(&m_ssh, &SshProcess::ended, this, &SshCollection::processEnded);
}

void SshCollection::start()
{
    if (m_state != State::Idle)
        return;
    m_state = State::Starting;
    QTimer::singleShot(0, this, [this] {
        if (m_state != State::Starting)
            return;
        if (m_commands.empty())
            finishAll(Status::Ok, {});
        else if (!isJumpHost(m_machine.login) || (!m_machine.jumpHost.isEmpty() && !isJumpHost(m_machine.jumpHost)))
            finishAll(Status::Missing, u"the cluster file does not allow ssh to this node"_s);
        else if (!skipToAgreed())
            finishAll(Status::Ok, {});
        else if (m_ssh.isRunning())
            run(false);
        else
            logIn();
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

/// The beginning of a message about the connection.
QString SshCollection::place() const
{
    const QString way = m_machine.jumpHost.isEmpty() ? QString() : u" through "_s + m_machine.jumpHost;
    return u"ssh "_s + m_machine.login + way + u": "_s;
}

void SshCollection::logIn()
{
    m_state = State::LoggingIn;
    m_ssh.start(m_isAskedFor);
}

void SshCollection::greet()
{
    QRandomGenerator *random = QRandomGenerator::system();
    m_mark = QByteArray::number(random->generate64(), 16) + QByteArray::number(random->generate64(), 16);
    m_out = FramedOutput(m_mark);
    m_err = FramedOutput(m_mark);
    beginPart();
    send(m_password.isEmpty() ? hostPreamble() : QString(hostPreamble() + u'\n' + sudoWith(m_password)));
}

/// Runs a line. The mark and the status follow on both streams, because ssh does not keep their order.
void SshCollection::send(const QString &line)
{
    const QByteArray end = "printf '\\n" + m_mark + " %s\\n' $s";
    m_ssh.write(line.toUtf8() + "\ns=$?; " + end + "; " + end + " >&2\n");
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
    QString line = asRoot ? command.asRoot : command.shell;
    if (!m_password.isEmpty()) // xargs cannot call the shell's function
        line.replace("xargs -I@ sudo -n "_L1, "sudo -n xargs -I@ "_L1);
    send(u"( "_s + line + u" ) </dev/null"_s);
    m_ssh.setIdle(false);
    m_ssh.forgetAttempts();
    m_ssh.setDeadline(command.timeout);
}

void SshCollection::read(const QByteArray &newErrors)
{
    m_err.add(newErrors);
    const FramedOutput::Part errors = m_err.take();
    m_errors += errors.content;
    m_errors = m_errors.right(MostErrors);
    m_hasErrorsEnded = m_hasErrorsEnded || errors.exitStatus;
    m_out.add(std::exchange(m_ssh.output(), {}));
    const FramedOutput::Part output = m_out.take();
    if (!passOn(output.content))
        return;
    if (output.exitStatus)
        m_exitStatus = output.exitStatus;
    if (!m_exitStatus || !m_hasErrorsEnded)
        return;
    if (m_state == State::LoggingIn && *m_exitStatus != 0)
        m_password.clear(); // trying it again on the next connection could lock the account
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
        if (!command.asRoot.contains(u'\n')) // a script is too long for a message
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

void SshCollection::processEnded(const SshEnd &ending)
{
    if (m_state != State::LoggingIn && m_state != State::Running) // the next commands log in again
        return;
    if (m_state == State::Running && !passOn(m_out.rest()))
        return;
    if (ending.cause == SshEnd::Cause::Displaced && m_bytes == 0) // it only reads, so it can run again
        return logIn();
    if (m_state == State::LoggingIn)
        return finishAll(Status::Missing, loginFailure(ending));
    if (ending.cause == SshEnd::Cause::TimedOut)
        return lost(u"no end within %1 s"_s.arg(ending.seconds()));
    const QString reason =
        ending.cause == SshEnd::Cause::Exited ? readSshFailure(m_errors + m_err.rest()).text : ending.reason();
    lost(reason.isEmpty() ? u"the connection ended"_s : u"the connection ended: "_s + reason);
}

QString SshCollection::loginFailure(const SshEnd &ending) const
{
    const QString reason = ending.reason();
    if (ending.cause == SshEnd::Cause::NotStarted)
        return ending.reason();
    if (ending.cause == SshEnd::Cause::TimedOut)
        return place() + u"no login within %1 s"_s.arg(ending.seconds());
    if (ending.status == SshEnd::Failed)
        return place() + (reason.isEmpty() ? u"no connection"_s : reason);
    return place() + u"the login gives no shell"_s + (reason.isEmpty() ? QString() : u" ("_s + reason + u')');
}

/// Ends the current command with its connection. The others get a new one.
void SshCollection::lost(const QString &why)
{
    m_ssh.stop();
    end({.status = m_bytes > 0 ? Status::Partial : Status::Missing, .reason = why});
    if (!skipToAgreed() || ++m_lostConnections >= MostConnections) {
        finishAll(Status::Missing, why);
        return;
    }
    logIn();
}

/// Ends the next commands that nobody agreed to. Returns whether one is left to run.
bool SshCollection::skipToAgreed()
{
    while (m_current < m_commands.size() && !m_isAgreed(m_machine, m_commands[m_current]))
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
    if (m_stays && status == Status::Ok) {
        m_ssh.clearDeadline();
        m_ssh.setIdle(true);
    } else {
        m_ssh.stop();
    }
    while (m_current < m_commands.size())
        end({.status = m_bytes > 0 ? Status::Partial : status, .reason = why});
    m_state = State::Finished;
    Q_EMIT finished();
}

} // namespace rollcall
