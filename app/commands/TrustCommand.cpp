// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/TrustCommand.h"

#include "base/ScriptLines.h"
#include "cluster/ExtraSettings.h"
#include "commands/CommandWatch.h"
#include "health/wording/Wording.h"
#include "kube/Contexts.h"
#include "probe/RefusedPasswords.h"
#include "trust/HostAgreement.h"
#include "trust/SentSecrets.h"
#include "trust/TrustPlan.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int ExitNotAgreed = 1;

QJsonArray destinations(const AgreementGroup &group)
{
    QJsonArray all;
    for (const WantedDestination &wanted : group.to)
        all.append(toJson(wanted.to));
    return all;
}

QJsonArray sends(const std::vector<AgreementGroup> &groups)
{
    QJsonArray rows;
    for (const AgreementGroup &group : groups) {
        for (const Agreement &thing : group.things) {
            if (thing.kind != Agreement::Kind::Commands)
                rows.append(QJsonObject{
                    {u"kind"_s, kindName(thing.kind)}, {u"name"_s, thing.name}, {u"to"_s, destinations(group)}});
        }
    }
    return rows;
}

QJsonArray runs(const std::vector<AgreementGroup> &groups)
{
    QJsonArray rows;
    for (const AgreementGroup &group : groups) {
        for (const Agreement &thing : group.things) {
            if (thing.kind != Agreement::Kind::Commands)
                continue;
            QJsonArray commands;
            for (const QString &line : thing.name.split(u'\n'))
                commands.append(asReadableLines(line));
            rows.append(QJsonObject{{u"commands"_s, commands}, {u"on"_s, destinations(group)}});
        }
    }
    return rows;
}

QString agreedText(const QString &cluster, const std::vector<AgreementGroup> &groups)
{
    const QString sent = trustText(groups);
    const QString run = commandsText(groups);
    if (sent.isEmpty() && run.isEmpty())
        return cluster + u" sends no secret and changes nothing.\n"_s;
    return (sent.isEmpty() ? QString() : QString(u"Agreed: "_s + cluster + u" may send\n"_s + sent)) +
           (run.isEmpty() ? QString()
                          : QString(u"Agreed: for "_s + cluster + u", rollcall may read over ssh\n"_s + run));
}

} // namespace

Result<CommandMaker> TrustCommand::readArguments(CommandArguments &arguments)
{
    if (!arguments.takeOneFile())
        return usageError(u"trust takes one cluster file"_s);
    return CommandMaker([](const Invocation &invocation, Terminal terminal) {
        return std::make_unique<TrustCommand>(invocation, terminal);
    });
}

TrustCommand::TrustCommand(Invocation invocation, Terminal terminal)
    : m_invocation(std::move(invocation)), m_terminal(terminal)
{}

Result<void> TrustCommand::start()
{
    const Result<ClusterFile> file = loadCluster(m_invocation.file);
    if (!file)
        return file.error();
    if (!m_invocation.isQuiet) {
        for (const QString &warning : file.value().warnings())
            complain(m_terminal.errors, warning);
    }
    if (const auto &pods = file.value().kubernetes) {
        if (const Result<kube::Context> context = kube::contextNamed(pods->context); !context)
            complain(m_terminal.errors, u"nothing is agreed for the pods: "_s + context.error().message);
    }
    m_file = file.value();
    m_wanted = agreementsFor(file.value());
    const std::vector<Agreement> commands = hostAgreementsFor(file.value());
    m_wanted.insert(m_wanted.end(), commands.begin(), commands.end());
    if (const auto &recorder = file.value().extras->recorder)
        m_wanted.push_back(agreementOn(*recorder));
    std::vector<Agreement> awaited = m_wanted;
    std::erase_if(awaited, [this](const Agreement &agreement) { return m_agreements.covers(agreement); });
    m_question = TrustQuestion::ask(awaited, m_agreements, m_invocation, m_terminal, [this](bool isAgreed) {
        if (isAgreed && !m_question->isStored())
            Q_EMIT finished(ExitUnknown);
        else if (isAgreed)
            checkSecrets();
        else
            finish(false);
    });
    if (m_question)
        return {};
    if (!awaited.empty()) {
        const Result<void> kept = m_agreements.agree(awaited);
        if (!kept)
            return kept.error();
    }
    QTimer::singleShot(0, this, &TrustCommand::checkSecrets);
    return {};
}

void TrustCommand::checkSecrets()
{
    RefusedPasswords refused;
    refused.setFolder(RefusedPasswords::folderFor(m_file, m_agreements.path()));
    if (refused.forget() && !m_invocation.isQuiet)
        complain(m_terminal.errors, u"a password that was refused will be tried once more"_s);
    if (m_invocation.isQuiet)
        return finish(true);
    const std::map<SecretReference, QString> names = sentSecretsOf(m_file);
    const auto warn = [this, names] {
        if (!m_secrets->isComplete())
            return;
        for (const auto &[secret, name] : names) {
            if (const std::optional<Error> error = m_secrets->error(secret))
                complain(m_terminal.errors, u"agreed, but cannot be read here: "_s + error->message);
        }
        finish(true);
    };
    m_secrets = std::make_unique<SecretReader>(m_file, names, m_stores.all(), warn);
    m_secrets->start();
    warn();
}

void TrustCommand::interrupt()
{
    if (m_secrets) // the agreement is stored already
        return finish(true);
    if (m_question)
        m_terminal.errors.write(u"\n"_s);
    m_question.reset();
    Q_EMIT finished(ExitNotAgreed);
}

void TrustCommand::finish(bool isAgreed)
{
    if (std::exchange(m_isFinished, true))
        return;
    const std::vector<AgreementGroup> groups = m_agreements.grouped(m_wanted);
    if (m_invocation.isJson) {
        const QJsonObject answer{{u"cluster"_s, m_file.name},
                                 {u"agreed"_s, isAgreed},
                                 {u"sends"_s, sends(groups)},
                                 {u"runs"_s, runs(groups)}};
        m_terminal.out.write(QJsonDocument(answer).toJson(QJsonDocument::Indented));
    } else if (!m_invocation.isQuiet) {
        m_terminal.out.write(isAgreed ? agreedText(Wording::plain(m_file.name, 60), groups)
                                      : QString(u"Nothing was agreed.\n"_s));
    }
    Q_EMIT finished(isAgreed ? 0 : ExitNotAgreed);
}

} // namespace rollcall
