// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/AuditCommand.h"

#include "base/TypedText.h"
#include "commands/OutputFile.h"
#include "health/wording/Wording.h"
#include "trust/HostAgreement.h"

#include <QJsonDocument>
#include <QRegularExpression>
#include <algorithm>
#include <array>
#include <cerrno>

namespace rollcall {

using namespace Qt::StringLiterals;

OptionRows AuditCommand::options()
{
    return clusterOptions({
        {"host-script"_L1, "FILE"_L1, "save the read-only commands for the hosts as one script"_L1},
        {"host-output"_L1, "FILE"_L1, "read the output of the host commands (repeatable; - is standard input)"_L1},
        {"nginx"_L1, "FILE"_L1, "read the proxy's configuration: one file, or the output of nginx -T"_L1},
    });
}

Result<CommandMaker> AuditCommand::readArguments(CommandArguments &arguments)
{
    Wish wish;
    wish.hostOutputs = arguments.values(u"host-output"_s);
    wish.nginx = arguments.value(u"nginx"_s);
    wish.hostScript = expandHome(arguments.value(u"host-script"_s));
    if (arguments.isSet(u"host-script"_s) && wish.hostScript.isEmpty())
        return usageError(u"--host-script takes the name of a file"_s);
    if (wish.hostOutputs.contains(QString()) || (arguments.isSet(u"nginx"_s) && wish.nginx.isEmpty()))
        return usageError(u"--host-output and --nginx take the name of a file"_s);
    if (const Result<void> cluster = arguments.readCluster(arguments.paths()); !cluster)
        return cluster.error();
    return MakerOf<AuditCommand>::with(std::move(wish));
}

AuditCommand::AuditCommand(Invocation invocation, Wish wish, Terminal terminal)
    : m_invocation(std::move(invocation)), m_wish(std::move(wish)), m_terminal(terminal)
{}

Result<void> AuditCommand::start()
{
    if (!m_wish.hostScript.isEmpty()) {
        if (Result<void> allowed = checkOutputFile(m_wish.hostScript, OutputKind::HostScript); !allowed)
            return allowed;
    }
    Result<std::unique_ptr<CommandWatch>> engine = CommandWatch::makeRound(m_invocation, {.alsoAsked = {u"config"_s}});
    if (!engine.ok())
        return engine.error();
    m_engine = std::move(engine).value();
    if (Result<void> read = readNginx(); !read.ok())
        return read;
    connect(&m_engine->watch(), &Watch::finished, this, &AuditCommand::fetchFromHosts);
    m_outputs = std::make_unique<HostOutputs>(m_engine->watch().file(), m_answers, m_terminal.errors);
    return m_outputs->read(m_wish.hostOutputs, [this] { ask(); });
}

Result<void> AuditCommand::readNginx()
{
    if (!m_wish.nginx.isEmpty()) {
        const Result<QByteArray> content = readPasted(m_wish.nginx);
        if (!content.ok())
            return content.error();
        const QString text = typedFileText(content.value());
        HostAnswers::Taken taken;
        if (text.contains("<VirtualHost"_L1))
            taken.proxyFault = u"it is Apache's"_s;
        else
            taken = m_answers.addProxy(text);
        static const QRegularExpression ofNginx(uR"(\b(?:server|http|upstream\s+\S+)\s*\{)"_s);
        if (!taken.hasProxy && text.contains(ofNginx))
            return Error{u"nginx"_s, Wording::plain(m_wish.nginx, 400) + u": "_s + taken.proxyFault};
        if (!taken.hasProxy)
            complain(m_terminal.errors,
                     u"%1 is not an nginx configuration (%2); auditing the rest. Name the proxy with proxy.kind"_s.arg(
                         Wording::plain(m_wish.nginx, 400), taken.proxyFault));
    }
    return {};
}

void AuditCommand::ask()
{
    std::vector<Agreement> awaited = m_engine->awaited();
    for (Agreement &agreement : awaitedHostAgreements(m_engine->watch().file(), m_engine->agreements()))
        awaited.push_back(std::move(agreement));
    m_question =
        TrustQuestion::ask(awaited, m_engine->agreements(), m_invocation, m_terminal, [this](bool) { begin(); });
    if (!m_question)
        begin();
}

void AuditCommand::begin()
{
    m_engine->startRound([this] { fetchFromHosts(); });
}

void AuditCommand::interrupt()
{
    if (std::exchange(m_isFinished, true))
        return;
    complain(m_terminal.errors, u"interrupted before the round was complete"_s);
    Q_EMIT finished(ExitUnknown);
}

void AuditCommand::fetchFromHosts()
{
    if (m_fetch || m_isFinished)
        return;
    m_engine->limit().stop();
    m_fetch = std::make_unique<HostFetch>(m_engine->watch().hosts(), *m_engine->watch().state(), m_answers);
    connect(m_fetch.get(), &HostFetch::finished, this, &AuditCommand::finish);
    m_fetch->start();
}

void AuditCommand::finish()
{
    if (std::exchange(m_isFinished, true))
        return;
    const ClusterStatePtr state = m_engine->watch().state();
    const std::vector<Check> checks = auditCluster(*state, m_answers);
    if (!m_invocation.isQuiet) {
        for (const QString &problem : m_engine->problems())
            complain(m_terminal.errors, problem);
        for (const QString &problem : m_fetch->problems())
            complain(m_terminal.errors, problem);
    }
    if (!m_wish.hostScript.isEmpty()) {
        if (const auto saved = saveOutputFile(m_wish.hostScript, OutputKind::HostScript,
                                              hostScript(openQuestions(*state, checks)).toUtf8());
            !saved) {
            complain(m_terminal.errors, saved.error().message);
            Q_EMIT finished(ExitUnknown);
            return;
        }
    }
    if (m_invocation.isJson)
        m_terminal.out.write(QJsonDocument(auditReport(*state, checks)).toJson(QJsonDocument::Indented));
    else if (!m_invocation.isQuiet)
        m_terminal.out.write(plainAudit(*state, checks, m_terminal.out, m_wish.hostScript));
    Q_EMIT finished(exitStatus(checks));
}

int exitStatus(const std::vector<Check> &checks)
{
    Check::Result worst = Check::Result::Pass;
    for (const Check &check : checks)
        worst = std::max(worst, check.result);
    switch (worst) {
    case Check::Result::Pass:
        return 0;
    case Check::Result::Unknown:
    case Check::Result::Warn:
        return 1;
    case Check::Result::Fail:
        return 2;
    }
    return ExitUnknown;
}

} // namespace rollcall
