// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/LoginTest.h"

#include "base/PlainText.h"
#include "cluster/ExtraSettings.h"
#include "watch/RecorderQuestion.h"

namespace rollcall {

LoginTest::LoginTest(const SetupMeans &means, const std::vector<HostMachine> &machines)
    : m_clock(means.clock),
      m_program(means.sshProgram),
      m_input("echo logged' 'in\n"),
      m_faultOf([](const SshEnd &, const QByteArray &output) {
          return output.contains("logged in\n") ? QString() : tr("the login gives no shell");
      })
{
    for (const HostMachine &machine : machines)
        m_attempts.push_back({machine});
    start();
}

LoginTest::LoginTest(const SetupMeans &means, const ClusterFile &file)
    : m_clock(means.clock), m_program(means.sshProgram)
{
    const RecorderQuestion question(file, means.clock.utc().toMSecsSinceEpoch());
    m_input = question.input();
    m_faultOf = [question, &clock = means.clock](const SshEnd &end, const QByteArray &output) {
        return end.status == 0 ? question.faultOfOutput(output, clock.utc().toMSecsSinceEpoch())
                               : RecorderQuestion::faultOfEnd(end, output);
    };
    m_attempts.push_back({{.node = file.extras->recorder->ssh, .login = file.extras->recorder->ssh}});
    start();
}

void LoginTest::start()
{
    for (Attempt &attempt : m_attempts) {
        const SshRoute route{.login = attempt.machine.login, .jumpHost = attempt.machine.jumpHost, .group = this};
        attempt.call = std::make_unique<SshCall>(m_clock, SshProcess::Options{.route = route, .program = m_program},
                                                 m_input, std::bind_front(&LoginTest::take, this, std::ref(attempt)));
    }
}

void LoginTest::take(Attempt &attempt, const SshEnd &end, const QByteArray &output)
{
    using Kind = SshFailure::Kind;
    const SshFailure failure = readSshFailure(end.errors);
    if (end.status != SshEnd::Failed) {
        attempt.fault = m_faultOf(end, output);
    } else if (failure.kind == Kind::HostKeyUnknown) {
        attempt.fault = tr("the host key is not known yet");
        attempt.advice = tr("Log in once by hand, and check the key. It may also be that of a jump host.");
        attempt.key = std::make_unique<HostKey>(m_clock, m_program, attempt.machine.login, attempt.machine.jumpHost,
                                                [this] { countEnd(); });
        return;
    } else if (failure.kind == Kind::HostKeyChanged) {
        attempt.fault = tr("the host key has changed");
        attempt.advice =
            tr("Someone may be intercepting the connection. Ask the host's administrator before you remove "
               "the old key from known_hosts.");
    } else if (failure.kind == Kind::KeyRefused) {
        attempt.fault = tr("none of your keys is accepted");
        attempt.advice =
            tr("Check that ssh logs in to this host without a prompt. A key with a passphrase needs ssh-add.");
    } else {
        attempt.fault = end.reason().isEmpty() ? tr("no connection") : end.reason();
    }
    countEnd();
}

void LoginTest::countEnd()
{
    if (++m_ended < m_attempts.size())
        return;
    sumUp();
    Q_EMIT finished();
}

void LoginTest::sumUp()
{
    std::map<QString, QStringList> names; // by fault, so those without one come first
    QStringList advice;
    for (const Attempt &attempt : m_attempts) {
        const QString name = plainText(attempt.machine.node, 100);
        names[attempt.fault] << name;
        if (attempt.key && attempt.key->isFetched()) {
            m_report.details.emplace_back(name, attempt.key->type() + u' ' + attempt.key->fingerprint());
            m_report.remedy = ConnectionReport::Remedy::AcceptHostKey;
            advice << attempt.key->advice();
        } else if (!attempt.advice.isEmpty()) {
            advice << attempt.advice;
        }
    }
    for (const auto &[fault, hosts] : names)
        m_report.add(ConnectionReport::Step::Ssh,
                     tr("%1: %2").arg(hosts.join(u", "), fault.isEmpty() ? tr("the login works") : fault),
                     fault.isEmpty() ? ConnectionReport::Mark::Passed : ConnectionReport::Mark::Failed);
    advice.removeDuplicates();
    m_report.advice = advice.join(u'\n');
}

Result<void> LoginTest::acceptHostKeys() const
{
    for (const Attempt &attempt : m_attempts) {
        if (!attempt.key || !attempt.key->isFetched())
            continue;
        if (Result<void> kept = attempt.key->accept(); !kept)
            return kept;
    }
    return {};
}

} // namespace rollcall
