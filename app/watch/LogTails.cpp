// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/LogTails.h"

#include "cluster/RuleSettings.h"
#include "diagnosis/UserImpact.h"
#include "health/parts/PartSubject.h"
#include "platform/BackgroundTask.h"
#include "platform/NamedFile.h"
#include "trust/HostAgreement.h"
#include "watch/TailFacts.h"

#include <QDir>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr Milliseconds HostPause = 10s;
constexpr qsizetype MostHostsAtOnce = 24;
constexpr qsizetype MostKeptBytes = 32'000'000;
constexpr std::size_t MostKeptTails = 400;

/// Only one node's API is asked, and witnesses cannot fetch the log of a node that is cut off.
QStringList witnessesLast(QStringList nodes, const ClusterState &state)
{
    QSet<QString> witnesses;
    for (const TargetStatePtr &target : state.targets) {
        if (target->state == State::Ok)
            witnesses.insert(target->settings.name);
    }
    std::stable_partition(nodes.begin(), nodes.end(),
                          [&witnesses](const QString &node) { return !witnesses.contains(node); });
    return nodes;
}

/// A health check logs at once that a part fails, but often only a user's request logs why.
bool isConclusive(const QJsonObject &logged)
{
    const std::optional<Code> code = codeFromName(logged[u"code"].toString());
    const PartKind *part = code ? PartSubject::of(*code, logged).type : nullptr;
    return logged.contains(u"role") && (!part || part->settings.isEmpty() || !partReasonIn(logged).isEmpty());
}

bool doRequestsFail(const ClusterState &state)
{
    return std::ranges::any_of(stableOf(state).findings, [](const Finding &each) {
        return each.severity >= Severity::Warning && isOfFailedRequests(each.code);
    });
}

/// The offer by which the node's API gives its log, if it answers.
std::optional<std::size_t> apiOfferFor(const TargetState &node, BundleSource &source)
{
    if (!node.facts.reachability.isLive())
        return std::nullopt;
    const std::vector<CollectOffer> &offers = source.offers();
    const auto offer = std::ranges::find_if(offers, [&node](const CollectOffer &each) {
        return each.target == node.id && each.scope == CollectOffer::Scope::MissingLogs;
    });
    return offer == offers.end() ? std::nullopt : std::optional(std::size_t(offer - offers.begin()));
}

} // namespace

LogTails::LogTails(Watch &watch, Clock &clock, Watch::Options options, Tell tell)
    : Inspector(&watch),
      m_watch(watch),
      m_clock(clock),
      m_options(std::move(options)),
      m_tell(std::move(tell)),
      m_timer(clock.makeTimer([this] { fetch(); }))
{
    connect(&watch, &Watch::stateChanged, this, &LogTails::noticeTrouble);
}

void LogTails::readAll()
{
    QStringList all;
    for (const Node &node : m_watch.file().nodes)
        all.append(node.name);
    m_wasAskedForAll = true;
    want(all);
}

bool LogTails::lookOnce()
{
    if (m_watch.file().rules->investigate)
        want(witnessesLast(logFocusOf(*m_watch.state()).sick, *m_watch.state()).mid(0, MostHostsAtOnce));
    m_wantsProxy = m_wasAskedForAll || doRequestsFail(*m_watch.state());
    return !m_wanted.isEmpty();
}

void LogTails::setFollowing(bool isFollowing)
{
    if (std::exchange(m_isFollowing, isFollowing) != isFollowing && isFollowing)
        readAll();
}

void LogTails::want(const QStringList &nodes)
{
    m_wanted += nodes;
    m_wanted.removeDuplicates();
    if (!m_wanted.isEmpty())
        m_timer->startAt(std::max(m_clock.now(), m_hostsAt));
}

void LogTails::noticeTrouble()
{
    const ClusterStatePtr state = m_watch.state();
    if (!m_timer->isActive())
        want({});
    const bool isDue = m_clock.now() >= m_repeatAt;
    if (isDue)
        m_repeatAt = TimePoint::max();
    // Without pods nothing was fetched, so no repeat is planned.
    const bool isIdle = !m_fetch && m_wanted.isEmpty() && m_repeatAt == TimePoint::max();
    if (m_isFollowing && (isDue || isIdle))
        readAll();
    if (!m_options.readsLogs || !state->file->rules->investigate || state->isFirstSweep)
        return;
    const LogFocus trouble = logFocusOf(*state);
    // Pods that come and go by themselves are no reason to read logs.
    const bool isWork = state->file->kubernetes ? state->plannedWork.isUpgrade : !state->plannedWork.isEmpty();
    QString work = isWork ? u"work"_s : QString();
    for (const PlannedWork::Work &each : state->plannedWork.works)
        work += isWork ? each.node : QString();
    const bool isOther = trouble.sick != m_trouble.sick || trouble.since > m_trouble.since;
    const bool isOtherWork = std::exchange(m_work, work) != work;
    // The cause of what is over must not be taken for that of the next incident.
    std::map<QString, LogFact> forgotten;
    for (const TargetStatePtr &target : isOther || isOtherWork ? state->targets : std::vector<TargetStatePtr>()) {
        if (work.isEmpty() && target->facts.log != LogFact() && !trouble.sick.contains(target->settings.name))
            forgotten[target->settings.name] = {};
    }
    m_trouble = trouble;
    if (isOther || (isDue && std::exchange(m_mayRepeat, false))) {
        m_wantsProxy = doRequestsFail(*state);
        want(witnessesLast(trouble.sick, *state));
    }
    m_mayRepeat = m_mayRepeat || isOther;
    if (!work.isEmpty() && (isOtherWork || isDue))
        readAll();
    m_tell(forgotten, {});
}

bool LogTails::fetchOwn(const TargetState &node, bool hasApi)
{
    const TargetSettings &settings = node.settings;
    if (settings.isPod()) {
        m_fetch->askPod(*m_source, node);
        m_hostsAt = m_clock.now() + HostPause;
        return true;
    }
    const HostMachine machine = machineOf(settings, m_watch.file().jumpHost);
    if (m_options.agreements && !machine.login.isEmpty() &&
        std::ranges::any_of(tailCommands(machine), std::bind_front(agreedCommands(*m_options.agreements), machine))) {
        m_fetch->askHost(m_watch.hosts(), machine);
        m_hostsAt = m_clock.now() + HostPause;
        return true;
    }
    if (hasApi)
        return false;
    m_fetch->results[settings.name] = LogFact::Status::NoAccess;
    if (m_options.isBuiltIn && settings.token) { // it has no ssh, and keeps its journals beside its token
        if (const auto text = NamedFile::readPatiently(
                QFileInfo(settings.token->name).dir().filePath(settings.name + u"-journal.txt"_s), 1'000'000)) {
            m_fetch->tails.push_back({settings.name, u"journal"_s, text.value()});
            m_fetch->results[settings.name] = LogFact::Status::Read;
        }
    }
    return true;
}

void LogTails::fetch()
{
    const ClusterStatePtr state = m_watch.state();
    if (m_fetch || (!m_options.isOneRound && (state->isFirstSweep || state->isPaused || state->isOffline)))
        return; // the next state asks again
    const Milliseconds timeout =
        m_options.isOneRound ? state->file->timeout : std::max<Milliseconds>(state->file->timeout, 20s);
    m_source = m_watch.bundleSource();
    m_fetch = std::make_unique<TailFetch>(m_clock, timeout, [this] { judge(); });
    // Where many nodes fail at once, the first ones tell why.
    const QStringList all = std::exchange(m_wanted, {});
    const QStringList wanted = all.mid(0, m_options.isOneRound ? -1 : MostHostsAtOnce);
    for (const QString &name : wanted) {
        const auto node =
            std::ranges::find(state->targets, name, [](const TargetStatePtr &each) { return each->settings.name; });
        if (node == state->targets.end())
            continue;
        const std::optional<std::size_t> offer = apiOfferFor(**node, *m_source);
        if (fetchOwn(**node, offer.has_value()))
            continue;
        if (m_clock.now() < m_apiAt) {
            m_wanted.append(name);
            continue;
        }
        m_apiAt = m_clock.now() + ApiPause;
        m_fetch->askApi(*m_source, *offer);
    }
    if (std::exchange(m_wantsProxy, false) && m_options.agreements && state->file->hasProxy())
        m_fetch->askProxy(m_watch.hosts(), *state, agreedCommands(*m_options.agreements));
    if (!m_wanted.isEmpty())
        m_timer->startAt(m_apiAt);
    if (m_isFollowing && state->file->kubernetes) // they take turns
        m_wanted += all.mid(wanted.size());
    if (m_fetch->results.empty())
        m_fetch.reset();
}

bool LogTails::askApiInstead()
{
    if (!m_wasAskedForAll || m_fetch->wasApiAsked || m_clock.now() < m_apiAt)
        return false;
    for (const ClusterStatePtr state = m_source->state(); const TargetStatePtr &node : state->targets) {
        const QString &name = node->settings.name;
        if (!m_fetch->sshFaults.contains(name) || m_fetch->results[name] != LogFact::Status::Failed)
            continue;
        if (const std::optional<std::size_t> offer = apiOfferFor(*node, *m_source)) {
            m_apiAt = m_clock.now() + ApiPause;
            m_fetch->askApi(*m_source, *offer);
            return true;
        }
    }
    return false;
}

void LogTails::judge()
{
    if (askApiInstead())
        return;
    if (m_fetch->hasApiFailed) {
        m_apiPause = std::min(2 * m_apiPause, 16 * ApiPause);
        m_apiAt = m_clock.now() + m_apiPause;
    }
    for (const LogTail &tail : m_fetch->tails) {
        if (tail.name == "api"_L1 && !m_fetch->hasApiFailed)
            m_apiPause = ApiPause;
        m_wanted.removeAll(tail.node);
        std::erase_if(m_tails,
                      [&tail](const LogTail &old) { return old.node == tail.node && tail.text.startsWith(old.text); });
        m_tails.push_back(tail);
    }
    qsizetype size = 0;
    for (const LogTail &tail : m_tails)
        size += tail.text.size();
    for (; size > MostKeptBytes || m_tails.size() > MostKeptTails; m_tails.pop_front())
        size -= m_tails.front().text.size();
    using Judged = std::tuple<LogIndexPtr, std::map<QString, LogFact>, QHash<QString, QJsonObject>>;
    m_judging = runInBackground<Judged>(
        [tails = m_tails, redaction = m_source->redaction(), state = m_watch.state()] {
            const LogIndexPtr index = indexOfTails({tails.begin(), tails.end()}, redaction);
            return Judged{index, tailFacts(*index, *state), countedErrors(*index, state->utc.toMSecsSinceEpoch())};
        },
        [this](Judged &&judged) { std::apply(std::bind_front(&LogTails::take, this), std::move(judged)); });
}

void LogTails::take(LogIndexPtr index, std::map<QString, LogFact> facts, const QHash<QString, QJsonObject> &errors)
{
    for (const QString &node : m_options.isOneRound ? std::exchange(m_wanted, {}) : QStringList())
        m_fetch->results.try_emplace(node, LogFact::Status::Failed);
    std::map<QString, LogFact> told;
    for (const auto &[node, status] : m_fetch->results) {
        LogFact &fact = told[node] = status == LogFact::Status::Read ? facts[node] : LogFact();
        fact.status = m_results[node] = status;
        fact.isReported = m_options.isOneRound && m_wasAskedForAll;
    }
    if (const ClusterFile &file = m_watch.file(); file.kubernetes)
        std::erase_if(m_results, [&file](const auto &each) {
            return std::ranges::count(file.nodes, each.first, &Node::name) == 0;
        });
    m_mayRepeat = m_mayRepeat && std::ranges::any_of(m_trouble.sick, [&facts](const QString &node) {
                      return !isConclusive(facts[node].findings.at(0).toObject());
                  });
    m_refused = m_fetch->refused;
    m_sshFaults = m_fetch->sshFaults;
    m_fetch.reset();
    m_source.reset();
    m_index = std::move(index);
    m_readAt = m_clock.utc();
    m_repeatAt = m_clock.now() + (m_isFollowing ? HostPause : ApiPause);
    if (m_options.isOneRound || !m_trouble.sick.isEmpty() || !m_work.isEmpty())
        m_tell(told, errors);
    Q_EMIT looked();
    Q_EMIT changed();
}

} // namespace rollcall
