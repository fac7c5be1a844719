// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/NotifyCommand.h"
#include "alerts/ClusterAlerts.h"
#include "cluster/ExtraSettings.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace rollcall {

OptionRows NotifyCommand::options()
{
    return {{"test"_L1, {}, "send a test message through each channel"_L1},
            {"critical"_L1, {}, "for PagerDuty: make the test critical, and leave its incident open"_L1}};
}

Result<CommandMaker> NotifyCommand::readArguments(CommandArguments &arguments)
{
    if (!arguments.takeOneFile() || !arguments.isSet(u"test"_s))
        return usageError(u"notify takes one cluster file and --test"_s);
    return CommandMaker([pages = arguments.isSet(u"critical"_s)](const Invocation &invocation, Terminal terminal) {
        return std::make_unique<NotifyCommand>(invocation, pages, terminal);
    });
}

Result<void> NotifyCommand::start()
{
    Result<std::unique_ptr<CommandWatch>> engine = CommandWatch::make(m_invocation, {});
    if (!engine)
        return engine.error();
    m_engine = std::move(engine).value();
    m_channels = m_engine->watch().file().extras->notify;
    if (m_channels.empty())
        return Error{u"notify.none"_s, u"%1 has no channel; add one under \"notify\""_s.arg(m_invocation.file)};
    m_question = TrustQuestion::ask(m_engine->awaited(), m_engine->agreements(), m_invocation, m_terminal,
                                    [this](bool) { send(); });
    if (!m_question)
        send();
    return {};
}

void NotifyCommand::send()
{
    for (std::size_t i = 0; i < m_channels.size(); ++i) {
        const auto done = [this, i](const AlertReceipt &receipt) {
            m_receipts[i] = receipt;
            if (m_receipts.size() == m_channels.size())
                print();
        };
        m_tests.push_back(std::make_unique<ChannelTest>(m_engine->alertMeans(), m_engine->watch().file(), m_channels[i],
                                                        done, m_pages));
    }
}

void NotifyCommand::print()
{
    QJsonArray rows;
    QString text;
    bool isAllAccepted = true;
    for (const auto &[i, receipt] : m_receipts) {
        const QString name = channelLabel(m_channels[i]);
        isAllAccepted = isAllAccepted && receipt.isAccepted;
        rows.append(QJsonObject{{u"kind"_s, m_channels[i].kind},
                                {u"name"_s, name},
                                {u"accepted"_s, receipt.isAccepted},
                                {u"answer"_s, receipt.answer}});
        if (!receipt.isAccepted || !m_invocation.isQuiet)
            text += u"%1  %2: %3\n"_s.arg(receipt.isAccepted ? u"accepted"_s : u"FAILED  "_s, name, receipt.answer);
        if (receipt.isAccepted && m_channels[i].isPager() && !m_invocation.isQuiet)
            text += m_pages ? u"          The incident stays open until you resolve it in PagerDuty.\n"_s
                            : u"          This test may page nobody. To see that a phone rings, add --critical.\n"_s;
        if (m_tests[i]->isOnCluster())
            complain(m_terminal.errors, u"%1: %2"_s.arg(name, ClusterAlerts::ownClusterWarning()));
    }
    m_terminal.out.write(m_invocation.isJson
                             ? QJsonDocument(QJsonObject{{u"schema"_s, 1}, {u"channels"_s, rows}}).toJson()
                             : text.toUtf8());
    Q_EMIT finished(isAllAccepted ? 0 : 2);
}

void NotifyCommand::interrupt()
{
    m_tests.clear();
    Q_EMIT finished(ExitUnknown);
}

} // namespace rollcall
