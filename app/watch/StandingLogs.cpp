// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/StandingLogs.h"

#include "cluster/RuleSettings.h"
#include "platform/BackgroundTask.h"
#include "trust/HostAgreement.h"

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr std::size_t MostStandingNodes = 200; ///< the API asks every node, however many there are
constexpr std::size_t HostsInATurn = 23;
constexpr int FewLogLines = 100;

/// Leaves the lines after the time `end`, which moves to the last line. False if the text does not reach back to it.
bool keepNewLines(QByteArray &text, qint64 &end)
{
    const qint64 known = std::exchange(end, 0);
    for (qsizetype to = text.size(); to > 1;) {
        const qsizetype from = text.lastIndexOf('\n', to - 2) + 1;
        const qint64 at = LogLine::timeOf(QByteArrayView(text).sliced(from, to - from));
        end = end == 0 ? at : end;
        if (at != 0 && at <= known) {
            text.remove(0, to);
            return true;
        }
        to = from;
    }
    return known == 0;
}

} // namespace

StandingLogs::StandingLogs(Watch &watch, Clock &clock, const Watch::Options &options, HostInspector::Tell tell)
    : QObject(&watch),
      m_watch(watch),
      m_clock(clock),
      m_tell(std::move(tell)),
      m_timer(clock.makeTimer([this] { fetch(); }))
{
    if (options.agreements)
        m_isAgreed = agreedCommands(*options.agreements);
    connect(&watch, &Watch::stateChanged, this, &StandingLogs::follow);
}

void StandingLogs::follow()
{
    const ClusterStatePtr state = m_watch.state();
    const Rules &rules = *state->file->rules;
    m_timer->stop();
    if (!rules.investigate || rules.logInterval == 0s || state->file->nodes.size() > MostStandingNodes) {
        m_alarms = {};
        for (const auto &[name, log] : std::exchange(m_nodes, {}))
            m_tell(name, {u"logs"_s});
    } else if (!state->isFirstSweep && !state->isPaused && !state->isOffline) {
        m_excuses.take(*state, m_alarms.criticalTopics());
        if (m_alarms.drop(m_excuses))
            tell();
        const Milliseconds pause =
            std::min<Milliseconds>(rules.logInterval, m_isWanted || m_alarms.isUrgent() ? 30s : 24h);
        if (!m_fetch)
            m_timer->startAt(m_fetchedAt ? std::max(m_clock.now(), *m_fetchedAt + pause) : m_clock.now());
    }
}

void StandingLogs::fetch()
{
    const TimePoint now = m_fetchedAt.emplace(m_clock.now());
    m_isWanted = false;
    m_source = m_watch.bundleSource();
    const std::vector<CollectOffer> &offers = m_source->offers();
    const ClusterStatePtr state = m_source->state();
    const ClusterFile &file = *state->file;
    m_fetch = std::make_unique<TailFetch>(m_clock, std::max<Milliseconds>(file.timeout, 20s), [this] { judge(); });
    m_byHost.clear();
    m_byApi.clear();
    const QString proxy = file.hasProxy() ? file.targetName(file.proxyId()) : QString();
    std::erase_if(m_nodes, [&](const auto &each) {
        return each.first != proxy && std::ranges::count(file.nodes, each.first, &Node::name) == 0;
    });
    if (m_isAgreed && file.hasProxy() && now >= m_nodes[proxy].host.until &&
        m_fetch->askProxy(m_watch.hosts(), *state, m_isAgreed))
        m_byHost.append(proxy);
    for (std::size_t i = 0; i < file.nodes.size(); ++i) {
        const TargetState &node = *state->targets[(m_turn + i) % file.nodes.size()];
        const QString &name = node.settings.name;
        const HostMachine machine = machineOf(node.settings, file.jumpHost);
        const bool hasHost =
            node.settings.isPod() || (m_isAgreed && !machine.login.isEmpty() &&
                                      std::ranges::any_of(tailCommands(machine), std::bind_front(m_isAgreed, machine)));
        const auto offer = std::ranges::find_if(offers, [&node](const CollectOffer &each) {
            return each.target == node.id && each.scope == CollectOffer::Scope::MissingLogs;
        });
        const bool hasApi = offer != offers.end() && now >= m_api.until;
        if (!node.facts.reachability.isLive()) {
            if (m_nodes[name].status)
                m_nodes[name].status = LogFact::Status::Failed;
        } else if (hasHost && now >= m_nodes[name].host.until && (!hasApi || now >= m_nodes[name].apiUntil)) {
            if (i >= HostsInATurn)
                continue;
            m_byHost.append(name);
            node.settings.isPod() ? m_fetch->askPod(*m_source, node) : m_fetch->askHost(m_watch.hosts(), machine);
        } else if (hasApi) {
            m_byApi.append(name);
            m_lines = std::min(m_isBusy ? 500 : FewLogLines, 10'000 / int(file.nodes.size()));
            if (m_byApi.size() == 1)
                m_fetch->askApi(*m_source, std::size_t(offer - offers.begin()), m_lines);
        }
    }
    m_turn += file.nodes.size() > HostsInATurn ? HostsInATurn : 1;
}

void StandingLogs::pace(Backoff &backoff, LogFact::Status status) const
{
    backoff.failures = status == LogFact::Status::Read ? 0 : std::min(backoff.failures + 1, 4);
    // sudo may mail each refusal to root.
    const Milliseconds pause =
        std::max<Milliseconds>(m_watch.file().rules->logInterval, &backoff == &m_api ? 0s : 5min);
    backoff.until = m_clock.now() + pause * ((1 << backoff.failures) - 1);
}

/// The judge gets the same lines again, so that it sees a fault whole.
void StandingLogs::keep(const LogTail &tail)
{
    constexpr qsizetype MostOfOneLog = 512'000;
    constexpr qsizetype MostOfAll = 4'000'000;
    LogTail &kept = m_nodes[tail.node].kept[tail.name];
    const QByteArray text = kept.text + tail.text;
    const qsizetype excess =
        text.size() - std::max(tail.text.size() + 1, std::min(MostOfOneLog, MostOfAll / qsizetype(m_nodes.size())));
    kept = tail;
    kept.text = excess > 0 ? text.mid(text.indexOf('\n', excess) + 1) : text;
}

void StandingLogs::judge()
{
    std::map<QString, LogFact::Status> &results = m_fetch->results;
    const ClusterFile &file = m_watch.file();
    for (const QString &name : std::as_const(m_byHost)) {
        if (file.kubernetes || m_fetch->reached.contains(name))
            pace(m_nodes[name].host, results[name]);
        else
            m_nodes[name].apiUntil = m_clock.now() + std::max<Milliseconds>(2 * file.rules->logInterval, 5min);
    }
    if (!m_byApi.isEmpty())
        pace(m_api, results[m_byApi.front()]);
    for (const QString &name : m_api.failures > 0 ? m_byApi : QStringList())
        results.try_emplace(name, results[m_byApi.front()]);
    QStringList whole;
    for (const auto &[name, status] : results) {
        m_nodes[name].status = status;
        m_nodes[name].hasMissed = false;
        if (status == LogFact::Status::Read)
            whole.append(name);
    }
    const bool wasBusy = std::exchange(m_isBusy, false);
    for (LogTail &tail : m_fetch->tails) {
        NodeLog &log = m_nodes[tail.node];
        const qint64 known = log.ends[tail.name];
        const bool isJoined = keepNewLines(tail.text, log.ends[tail.name]);
        const bool isOfApi = tail.name == u"api";
        const qsizetype lines = tail.text.count('\n');
        m_isBusy |= isOfApi && known != 0 && lines > FewLogLines / 2;
        // A log that is shorter than what was asked for has been rotated.
        if (isJoined || (lines < (isOfApi ? m_lines : 500) && tail.text.size() < 200'000))
            continue;
        whole.removeAll(tail.node);
        if (isOfApi && !wasBusy && lines == FewLogLines) { // asks for more at once
            log.ends[tail.name] = known;
            tail.text.clear();
            m_fetchedAt.reset();
        } else {
            log.hasMissed = true;
        }
    }
    for (const LogTail &tail : std::exchange(m_fetch->tails, {}))
        keep(tail);
    std::vector<LogTail> tails;
    for (const auto &[name, log] : m_nodes)
        std::ranges::transform(log.kept, std::back_inserter(tails), [](const auto &each) { return each.second; });
    const auto take = [this](LogAlarms &&alarms) {
        m_alarms = std::move(alarms);
        m_alarms.drop(m_excuses);
        m_fetch.reset();
        m_source.reset();
        tell();
        follow();
    };
    m_judging = runInBackground<LogAlarms>(
        [tails, whole, redaction = m_source->redaction(), before = m_alarms, excuses = m_excuses,
         state = m_watch.state(), now = m_clock.utc().toMSecsSinceEpoch()] {
            LogAlarms alarms = before;
            alarms.take(*indexOfTails(tails, redaction), whole, excuses, *state, now);
            return alarms;
        },
        take);
}

/// Also what has not changed, because a replay may begin anywhere.
void StandingLogs::tell()
{
    for (const auto &[name, log] : m_nodes) {
        if (!log.status)
            continue;
        QJsonObject told = m_alarms.of(name);
        told.insert(u"status", int(*log.status));
        told.insert(u"missed", log.hasMissed);
        told.insert(u"files", QJsonArray::fromStringList(log.ends.keys()));
        m_tell(name, {u"logs"_s, told});
    }
}

} // namespace rollcall
