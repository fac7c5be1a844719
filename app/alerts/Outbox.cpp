// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/Outbox.h"
#include "alerts/Receivers.h"
#include "cluster/ClusterDigest.h"
#include "cluster/ExtraSettings.h"
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

Severity leastSeverityOf(const AlertChannel &channel)
{
    return severityFromName(channel.minSeverity).value_or(Severity::Warning);
}

} // namespace

Outbox::Outbox(const AlertMeans &means, const ChannelAccess &access, const QString &folder, const QString &trail)
    : m_means(means), m_place{{}, trail}, m_queue(means.clock, {})
{
    moveTo(access, folder);
}

Outbox::~Outbox()
{
    if (m_ledger && (m_isUnsaved || isWaitingForDisk() || !m_storeTrouble.isEmpty()))
        m_thread.post([file = m_file, place = m_place, content = stored()] { file->visit(place, content, false); });
}

void Outbox::moveTo(const ChannelAccess &access, const QString &folder)
{
    if (std::exchange(m_access, access) != access)
        m_queue.retryNow();
    // By its destination, because the window and a service may keep the same URL in different places.
    const AlertChannel &channel = m_access.channel;
    const QStringList destination{channel.kind,
                                  QString::fromUtf8(access.url.reveal()) + QString::fromUtf8(access.key.reveal()),
                                  channel.server.toString(), severityName(leastSeverityOf(channel))};
    const QString path = u"%1/%2.json"_s.arg(folder, nameDigest(destination + channel.to));
    if (std::exchange(m_place.path, path) != path)
        m_mustVisit = true;
}

QString Outbox::name() const
{
    return QFileInfo(m_place.path).baseName();
}

bool Outbox::hasAlertOfGuide() const
{
    return m_ledger ? m_ledger->hasAlertOfGuide() : m_hasOtherAlertOfGuide;
}

QJsonObject Outbox::stored() const
{
    QJsonObject content = m_ledger->stored();
    m_queue.storeIn(content);
    content.insert(u"receiver"_s, m_receiver);
    return content;
}

void Outbox::load(const QJsonObject &content)
{
    m_queue = AlertQueue(m_means.clock, content);
    m_ledger.emplace(leastSeverityOf(m_access.channel), content);
    m_receiver = name();
    if (content["receiver"_L1].toString(m_receiver) != m_receiver)
        m_ledger->introduce(content["queue"_L1].toArray());
}

void Outbox::turn(const ClusterStatePtr &state, IncidentTracker &incidents, const AlertSilences &silences,
                  const QJsonObject &step, const OtherSender &recorder,
                  const std::vector<AbandonedProcedure> &abandoned)
{
    constexpr std::chrono::seconds LongestWait(10);
    const TimePoint now = m_means.clock.now();
    if (now - std::exchange(m_turnedAt, now) > LongestWait) {
        m_mustVisit = true;
        m_visitedAt = now;
    }
    m_isPaused = state->isPaused;
    m_maySend = true;
    if (std::exchange(m_wasOffline, state->isOffline) && !state->isOffline && m_access.channel.kind == "apprise"_L1)
        m_queue.retryNow();
    const bool isDiskStuck = isWaitingForDisk() && now - m_visitedAt > LongestWait;
    if (isDiskStuck) {
        m_storeTrouble = u"%1 does not respond, so a restart may lose messages"_s.arg(m_place.path);
        if (!m_ledger)
            load({});
    }
    if (m_ledger && (!m_mustVisit || isDiskStuck)) {
        if (m_queue.isEmpty()) // or an opening could arrive after the recorder's ending
            m_ledger->handBack(recorder);
        const std::vector<Alert> alerts = m_ledger->take(state, incidents, silences, step, now, recorder);
        for (const Alert &alert : alerts) {
            if (const QJsonObject json = toJson(alert, abandoned); isMeantFor(m_access, json))
                m_queue.add(json);
        }
        m_isUnsaved = m_ledger->takeChange() || m_isUnsaved || !alerts.empty();
    }
    if (m_isUnsaved || m_mustVisit || now - m_visitedAt >= QueueFile::VisitInterval)
        visit();
    if (!isWaitingForDisk() || isDiskStuck)
        send();
}

void Outbox::visit()
{
    if (isWaitingForDisk())
        return;
    m_visitedAt = m_means.clock.now();
    m_mustVisit = false;
    const auto content = std::exchange(m_isUnsaved, false) && m_ledger ? std::optional(stored()) : std::nullopt;
    m_visit = m_thread.ask<QueueFile::Visit>(
        [file = m_file, place = m_place, content, wantsToSend = !m_isPaused || isSending()] {
            return file->visit(place, content, wantsToSend);
        },
        [this](QueueFile::Visit &&result) { takeVisit(result); });
}

void Outbox::takeVisit(const QueueFile::Visit &result)
{
    m_storeTrouble = result.trouble;
    if (!result.isSender) {
        m_call.reset();
        m_ledger.reset();
        if (result.content) {
            m_queue = AlertQueue(m_means.clock, *result.content);
            m_hasOtherAlertOfGuide = AlertLedger(leastSeverityOf(m_access.channel), *result.content).hasAlertOfGuide();
        }
        return;
    }
    if (result.content) {
        m_isUnsaved = m_ledger.has_value();
        load(m_ledger ? mergedQueues(stored(), *result.content) : *result.content);
    }
    if (m_isUnsaved || m_mustVisit)
        visit();
    else
        send();
}

void Outbox::send()
{
    if (!m_ledger || m_isPaused || isSending() || !std::exchange(m_maySend, false))
        return;
    const QJsonObject alert = m_queue.next();
    if (alert.isEmpty())
        return;
    m_call = std::make_unique<AlertCall>(m_means, m_access, alert, [this, alert](const AlertReceipt &receipt) {
        m_queue.settle(alert, receipt);
        m_isUnsaved = true;
        visit();
    });
}

} // namespace rollcall
