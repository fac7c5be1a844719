// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AlertQueue.h"
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall {

using namespace std::chrono_literals;

namespace {

/// Between the attempts at a message that may have arrived. The last one only applies while its problem lasts.
constexpr std::array<Milliseconds, 4> UnconfirmedPauses{1min, 4min, 15min, 60min};
/// Failed logins lock accounts.
constexpr Milliseconds RefusedLoginPause = 30min;

/// Short for the first ten minutes or so, because the message is urgent.
Milliseconds backoffAfter(int failures)
{
    return std::chrono::seconds(failures > 20 ? 300 : std::min(30, 2 << failures));
}

/// Which message to try. If the service keeps refusing the content of the first, the others get their turn.
qsizetype placeToSend(qsizetype queued, int failures, const QString &answer)
{
    constexpr int Patience = 8; // about three minutes
    static const QRegularExpression OfContent(uR"(^HTTP 4(00|13|22)|\b55[024]\b)"_s);
    return failures >= Patience && failures % 2 == 0 && queued > 1 && answer.contains(OfContent)
               ? 1 + (failures - Patience) / 2 % (queued - 1)
               : 0;
}

bool isOfSameProblem(const QJsonValue &one, const QJsonValue &other)
{
    return one["problem"_L1]["id"_L1] == other["problem"_L1]["id"_L1];
}

/// The oldest message that a later one outdates, and with an opening also its end, last first. So the receiver still
/// learns what is open, and the end of what it knows. The very first may be on its way, and goes only as a last resort.
QList<qsizetype> placesToDrop(const QJsonArray &waiting)
{
    for (qsizetype place = 1; place < waiting.size(); ++place) {
        const QJsonValue alert = waiting[place];
        if (alert["event"_L1] == "resolved"_L1)
            continue;
        QList<qsizetype> course{place};
        for (qsizetype later = place + 1; later < waiting.size(); ++later) {
            if (!isOfSameProblem(alert, waiting[later]))
                continue;
            if (alert["event"_L1] == "changed"_L1)
                return {place};
            course.prepend(later);
            if (waiting[later]["event"_L1] == "resolved"_L1)
                return course;
        }
    }
    return {0};
}

} // namespace

bool AlertQueue::Unconfirmed::isResting() const
{
    return attempts >= UnconfirmedPauses.size() && alert["event"_L1] == "resolved"_L1;
}

AlertQueue::AlertQueue(const Clock &clock, const QJsonObject &stored)
    : m_clock(&clock),
      m_waiting(stored["queue"_L1].toArray()),
      m_givenUp(stored["givenUp"_L1].toInt()),
      m_failures(std::clamp(stored["failures"_L1].toInt(), 0, 2)),
      m_answer(stored["answer"_L1].toString()),
      m_notBefore(QDateTime::fromString(stored["notBefore"_L1].toString(), Qt::ISODateWithMs)),
      m_retryAt(clock.now() + std::min<Milliseconds>(Milliseconds(clock.utc().msecsTo(m_notBefore)), 1h))
{
    for (const QJsonValue alert : stored["unconfirmed"_L1].toArray()) {
        Unconfirmed &each = m_unconfirmed.emplace_back(Unconfirmed{alert.toObject()});
        each.attempts = std::max(1, each.alert.take("attempts"_L1).toInt());
    }
}

void AlertQueue::storeIn(QJsonObject &stored) const
{
    QJsonArray unconfirmed;
    for (Unconfirmed each : m_unconfirmed) {
        each.alert.insert("attempts"_L1, int(each.attempts));
        unconfirmed.append(each.alert);
    }
    stored.insert(u"queue"_s, m_waiting);
    stored.insert(u"unconfirmed"_s, unconfirmed);
    stored.insert(u"givenUp"_s, m_givenUp);
    stored.insert(u"failures"_s, m_failures);
    stored.insert(u"answer"_s, m_answer);
    stored.insert(u"notBefore"_s, m_notBefore.toString(Qt::ISODateWithMs));
}

void AlertQueue::add(const QJsonObject &alert)
{
    m_waiting.append(alert);
    while (m_waiting.size() > MostQueued) {
        for (const qsizetype place : placesToDrop(m_waiting))
            m_givenUp += m_waiting.takeAt(place)["dropped"_L1].toInt() + 1;
    }
}

QJsonObject AlertQueue::next() const
{
    const TimePoint now = m_clock->now();
    if (now < m_retryAt)
        return {};
    if (m_waiting.isEmpty()) {
        const auto first = std::ranges::find_if(
            m_unconfirmed, [now](const Unconfirmed &each) { return each.dueAt <= now && !each.isResting(); });
        return first != m_unconfirmed.end() ? first->alert : QJsonObject();
    }
    const qsizetype place = placeToSend(m_waiting.size(), m_failures, m_answer);
    QJsonObject alert = m_waiting.at(place).toObject();
    if (const qsizetype dropped = m_givenUp + m_waiting.first()["dropped"_L1].toInt() + place; dropped > 0)
        alert.insert(u"dropped"_s, dropped);
    // Only the last word on its problem counts, because the same fault may be back.
    bool isOver = false;
    for (qsizetype i = place + 1; i < m_waiting.size() && alert.value("event"_L1) != "resolved"_L1; ++i) {
        if (const QJsonValue later = m_waiting.at(i); isOfSameProblem(later, alert))
            isOver = later["event"_L1] == "resolved"_L1 && !later["unverified"_L1].toBool();
    }
    if (isOver)
        alert.insert(u"over"_s, true);
    return alert;
}

void AlertQueue::settle(const QJsonObject &alert, const AlertReceipt &receipt)
{
    using Failure = AlertReceipt::Failure;
    const TimePoint now = m_clock->now();
    m_answer = receipt.answer;
    m_lacksRecipients = receipt.lacksRecipients;
    // What is not retried soon is a trouble at once.
    m_failures = receipt.isAccepted ? 0 : std::max(m_failures + 1, receipt.failure == Failure::NotTaken ? 1 : 2);
    if (!receipt.isAccepted && receipt.failure != Failure::Unconfirmed) {
        m_retryAt =
            now + std::max(receipt.failure == Failure::LoginRefused ? RefusedLoginPause : backoffAfter(m_failures),
                           receipt.retryAfter);
        m_notBefore = m_clock->utc().addMSecs(receipt.retryAfter.count());
        return;
    }
    const auto isIt = [&alert](const QJsonValue &each) { return each["id"_L1] == alert["id"_L1]; };
    while (std::any_of(m_waiting.cbegin(), m_waiting.cend(), isIt)) {
        m_waiting.removeFirst();
        m_givenUp = receipt.isAccepted ? 0 : m_givenUp;
    }
    const auto earlier = std::ranges::find_if(m_unconfirmed, isIt, &Unconfirmed::alert);
    const std::size_t attempts =
        earlier == m_unconfirmed.end() ? 1 : std::min(earlier->attempts + 1, UnconfirmedPauses.size());
    std::erase_if(m_unconfirmed, [&alert](const Unconfirmed &each) { return isOfSameProblem(each.alert, alert); });
    if (receipt.isAccepted) {
        for (Unconfirmed &each : m_unconfirmed) {
            if (each.isResting())
                each = {each.alert, UnconfirmedPauses.size() - 1};
        }
        return;
    }
    m_unconfirmed.push_back({alert, attempts, now + UnconfirmedPauses.at(attempts - 1)});
    if (std::ssize(m_unconfirmed) > MostQueued) {
        m_unconfirmed.erase(m_unconfirmed.begin());
        ++m_givenUp;
    }
}

void AlertQueue::retryNow()
{
    m_retryAt = {};
    m_notBefore = {};
    m_failures = 0;
    for (Unconfirmed &each : m_unconfirmed)
        each.dueAt = {};
}

} // namespace rollcall
