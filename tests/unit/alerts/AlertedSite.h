// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/AlertText.h"
#include "alerts/desktop/DesktopChannel.h"
#include "incidents/IncidentTracker.h"
#include "support/FakeClock.h"
#include "unit/health/Bench.h"

namespace rollcall::test {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// A desktop on paper.
struct NoticeList final : NoticeSink
{
    void show(const Notice &notice) override { shown.push_back(notice); }
    void withdraw(const QString &group) override { withdrawn << group; }

    std::vector<Notice> shown;
    QStringList withdrawn;
};

/// From answers through the real rules to the messages of a webhook and the desktop, at the default intervals.
class AlertedSite
{
public:
    explicit AlertedSite(int nodes, Severity least = Severity::Warning) : file(Bench(nodes).file), m_least(least)
    {
        restart();
    }

    ClusterFile file;
    std::set<int> down;
    int odd = 0;              ///< the node whose configuration differs
    bool isPortTaken = false; ///< on those that are down
    bool isTokenRevoked = false;
    PlannedWork work;
    QList<QJsonObject> got;
    NoticeList notices;

    DesktopChannel &desktop() { return *m_desktop; }
    IncidentTracker &incidents() { return m_incidents; }
    FakeClock &clock() { return m_clock; }

    void restart()
    {
        m_ledger = AlertLedger(m_least, m_ledger.stored());
        m_incidents = {};
        m_desktop = std::make_unique<DesktopChannel>(ClusterKey{0}, m_incidents, m_clock, notices, NoticeOptions());
        m_bench = std::make_unique<Bench>(0);
        m_bench->file = file;
    }
    void sleep(Milliseconds length) { m_clock.sleep(length); }
    /// In rounds of 15 seconds.
    void run(std::chrono::seconds length)
    {
        for (; length > 0s; length -= 15s) {
            m_bench->elapsed = std::chrono::duration_cast<Milliseconds>(m_clock.now() - FakeClock().now());
            m_bench->clockSet = m_clock.suspended();
            m_bench->evaluator().expect(work);
            for (int node = 1; node <= std::ssize(file.nodes); ++node)
                ask(node);
            m_bench->told();
            m_incidents.take(*m_bench->lastTold);
            m_desktop->take(m_bench->lastTold);
            for (int turn = 0; turn < 2; ++turn, m_clock.advance(7500ms)) {
                for (const Alert &alert : m_ledger.take(m_bench->lastTold, m_incidents, {}, {}, m_clock.now()))
                    got << toJson(alert);
            }
        }
    }
    std::string events() const
    {
        QStringList names;
        for (const QJsonObject &alert : got)
            names << (alert["unverified"_L1].toBool() ? u"unverified"_s : alert["event"_L1].toString());
        return names.join(u' ').toStdString();
    }
    std::string transcript() const
    {
        QString text;
        for (const QJsonObject &alert : got)
            text += alert["at"_L1].toString() + u' ' + alert["problem"_L1]["id"_L1].toString() + u' ' +
                    textOfAlert(alert).title + u' ' + alert["detail"_L1].toString() + u'\n';
        return text.toStdString();
    }

private:
    void ask(int node)
    {
        if (down.contains(node) && isPortTaken)
            return m_bench->observe(node, u"ping"_s, m_bench->outcome(Outcome::Kind::Unexpected, 404));
        if (down.contains(node)) {
            m_bench->fail(node, NetFailure::Refused);
            return m_bench->fail(node, NetFailure::Refused, u"cluster.status"_s);
        }
        m_bench->ping(node);
        if (isTokenRevoked)
            return m_bench->observe(node, u"cluster.status"_s, m_bench->outcome(Outcome::Kind::Rejected, 401));
        std::vector<Member> members;
        for (int other = 1; other <= std::ssize(file.nodes); ++other) {
            if (!down.contains(other))
                members.push_back(m_bench->member(other, other == odd ? u"h1"_s : u"h0"_s));
        }
        m_bench->list(node, members);
    }

    Severity m_least;
    FakeClock m_clock;
    IncidentTracker m_incidents;
    std::unique_ptr<Bench> m_bench;
    AlertLedger m_ledger{Severity::Warning, {}};
    std::unique_ptr<DesktopChannel> m_desktop;
};

} // namespace rollcall::test
