// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/LogTails.h"

#include "cluster/RuleSettings.h"
#include "diagnosis/UserImpact.h"
#include "health/model/Entry.h"
#include "health/model/PartSubject.h"
#include "platform/BackgroundTask.h"
#include "watch/TailFacts.h"

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr Milliseconds LeastPause = 10s;       ///< between two fetches of one log
constexpr Milliseconds AlarmsLookBack = 15min; ///< the time that a single round is taken to have watched
constexpr qsizetype MostHostsAtOnce = 24;
constexpr std::size_t MostNodesInRounds = 200; ///< the API asks every node, however many there are
constexpr int FewLines = 100, ManyLines = 500;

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
bool isConclusive(const LogFact &log)
{
    if (log.findings.empty() || log.findings.front().role == LoggedFinding::Role::None)
        return false;
    const LoggedFinding &first = log.findings.front();
    const PartKind *part = PartSubject::of(first.code, *first.evidence).type;
    return !part || part->settings.isEmpty() || !partReasonIn(*first.evidence).isEmpty();
}

bool doRequestsFail(const ClusterState &state)
{
    return std::ranges::any_of(state.confirmedFindings(), [](const Finding &each) {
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

/// Counts the failures in a row; the pause of the rounds grows with them.
Milliseconds pauseAfter(LogFact::Status status, int &failures, Milliseconds first)
{
    failures = status == LogFact::Status::Read ? 0 : std::min(failures + 1, 4);
    return first * ((1 << failures) - 1);
}

QString proxyNameOf(const ClusterFile &file)
{
    return file.hasProxy() ? file.targetName(file.proxyId()) : QString();
}

} // namespace

struct LogTails::Judged
{
    LogIndexPtr index;
    bool hasFacts = false;
    std::map<QString, LogFact> facts = {};
    QHash<QString, QJsonObject> errors = {};
    ProxyErrors proxyErrors = {};
    std::optional<LogAlarms> alarms = {};
};

LogTails::LogTails(ReaderRunner &runner, const Watch::Options &options, Tell tell)
    : WatchReader(runner),
      m_readsByItself(options.readsLogs && runner.repeats()),
      m_isBuiltIn(options.isBuiltIn),
      m_tell(std::move(tell))
{
    connect(&m_watch, &Watch::stateChanged, this, &LogTails::follow);
}

QStringList LogTails::allNodes() const
{
    QStringList all;
    for (const Node &node : m_watch.file().nodes)
        all.append(node.name);
    return all;
}

void LogTails::readAll()
{
    m_wasAskedForAll = true;
    m_isJudgedAnew |= lacksIndex();
    want(allNodes());
}

void LogTails::readOnce(Scope scope)
{
    const ClusterStatePtr state = m_watch.state();
    m_once = scope;
    if (scope == Scope::AllErrors) {
        readAll();
    } else if (scope == Scope::Alarms) {
        m_excuses.take(*state, {});
        want(witnessesLast(allNodes(), *state));
    } else if (state->file->rules->investigate) {
        want(witnessesLast(logFocusOf(*state).sick, *state).mid(0, MostHostsAtOnce));
    }
}

void LogTails::addProxyToRound()
{
    if (!m_wanted.isEmpty() && (m_wasAskedForAll || doRequestsFail(*m_watch.state())))
        readProxy({});
}

/// What was read for a problem can be shown at once, while the API has its pause.
bool LogTails::lacksIndex() const
{
    return m_wasAskedForAll && !m_index && m_readAt.isValid() && !m_once;
}

void LogTails::readSoon()
{
    m_isInDoubt = true;
    m_runner.wake(*this);
}

void LogTails::readProxy(Milliseconds age)
{
    const QString proxy = proxyNameOf(m_watch.file());
    if (!awaitsProxy() && m_runner.isAgreed() && hasProxyLog(*m_watch.state(), m_runner.isAgreed()) &&
        m_nodes[proxy].askedAt <= m_clock.now() - std::max(age, LeastPause))
        want({proxy});
}

bool LogTails::awaitsProxy() const
{
    const QString proxy = proxyNameOf(m_watch.file());
    return m_wanted.contains(proxy) || (m_reading && m_reading->byHost.contains(proxy));
}

void LogTails::setFollowing(bool isFollowing)
{
    if (std::exchange(m_isFollowing, isFollowing) != isFollowing && isFollowing)
        readAll();
}

bool LogTails::hasRounds() const
{
    const ClusterFile &file = m_watch.file();
    return m_readsByItself && file.rules->investigate && file.rules->logInterval > 0s &&
           file.nodes.size() <= MostNodesInRounds;
}

bool LogTails::isFresh(const QString &node) const
{
    const auto log = m_nodes.find(node);
    return log != m_nodes.end() && m_results.contains(node) && m_results.at(node) == LogFact::Status::Read &&
           m_clock.now() < log->second.askedAt + LeastPause;
}

TimePoint LogTails::roundAt() const
{
    const Milliseconds pause =
        std::min<Milliseconds>(m_watch.file().rules->logInterval, m_isInDoubt || m_alarms.isUrgent() ? 30s : 24h);
    return !hasRounds() ? TimePoint::max() : m_lastRound ? *m_lastRound + pause : TimePoint::min();
}

void LogTails::want(const QStringList &nodes)
{
    m_wanted += nodes;
    m_wanted.removeDuplicates();
    m_runner.wake(*this);
}

std::vector<WatchReader::Request> LogTails::wanted(const ClusterState &state)
{
    TimePoint at = m_isJudgedAnew ? TimePoint::min() : roundAt();
    for (const QString &name : std::as_const(m_wanted)) {
        const NodeLog &log = m_nodes[name];
        at = std::min(at, std::max(log.askedAt + LeastPause, log.awaitsApi ? m_apiAt : TimePoint::min()));
    }
    return {
        {.askedFor = m_reading ? TimePoint::max() : at, .timeout = std::max<Milliseconds>(state.file->timeout, 20s)}};
}

void LogTails::follow()
{
    const ClusterStatePtr state = m_watch.state();
    if (!hasRounds() && std::exchange(m_lastRound, std::nullopt)) {
        m_alarms = {};
        tell({});
    } else if (hasRounds() && !state->isFirstSweep && !state->isPaused && !state->isOffline) {
        m_excuses.take(*state, m_alarms.criticalTopics());
        if (m_alarms.drop(m_excuses))
            tell({});
    }
    // The proxy or the database shows the trouble, but only the nodes say what it does to users.
    const bool isFelt = std::ranges::any_of(state->confirmedFindings(), [](const Finding &each) {
        return each.severity == Severity::Critical &&
               (each.code == Code::ProxyError || familyOf(each.code) == Family::Database);
    });
    m_isInDoubt |= !std::exchange(m_wasFelt, isFelt) && isFelt;
    noticeTrouble(*state);
}

void LogTails::noticeTrouble(const ClusterState &state)
{
    const bool isDue = m_clock.now() >= m_repeatAt;
    if (isDue)
        m_repeatAt = TimePoint::max();
    // Without pods nothing was fetched, so no repeat is planned.
    const bool isIdle = !m_reading && m_wanted.isEmpty() && m_repeatAt == TimePoint::max();
    if (m_isFollowing && (isDue || isIdle))
        readAll();
    if (!m_readsByItself || !state.file->rules->investigate || state.isFirstSweep)
        return;
    const LogFocus trouble = logFocusOf(state);
    // Pods that come and go by themselves are no reason to read logs.
    const bool isWork = state.file->kubernetes ? state.plannedWork.isUpgrade : !state.plannedWork.isEmpty();
    QString work = isWork ? u"work"_s : QString();
    for (const PlannedWork::Work &each : state.plannedWork.works)
        work += isWork ? each.node : QString();
    const bool isOther = trouble.sick != m_trouble.sick || trouble.since > m_trouble.since;
    const bool isOtherWork = std::exchange(m_work, work) != work;
    // The cause of what is over must not be taken for that of the next incident.
    std::vector<std::pair<QString, Fact>> forgotten;
    for (const TargetStatePtr &target : isOther || isOtherWork ? state.targets : std::vector<TargetStatePtr>()) {
        const QString &name = target->settings.name;
        if (work.isEmpty() && target->facts.logReadAt.isValid() &&
            (trouble.sick.isEmpty() || (!trouble.sick.contains(name) && !isFresh(name))))
            forgotten.emplace_back(name, LogFact());
    }
    // Nor must the trouble that made the API fail keep it from telling of the next.
    if (isOther && trouble.sick.isEmpty()) {
        m_apiFailures = 0;
        m_apiRoundAt = TimePoint::min();
        m_apiAt = std::min(m_apiAt, m_clock.now() + LeastPause);
    }
    m_trouble = trouble;
    if (isOther || (isDue && std::exchange(m_mayRepeat, false))) {
        want(witnessesLast(trouble.sick, state));
        if (!trouble.sick.isEmpty() && doRequestsFail(state))
            readProxy({});
    }
    m_mayRepeat = m_mayRepeat || isOther;
    m_isJudgedAnew |= isOther && std::ranges::any_of(trouble.sick, std::bind_front(&LogTails::isFresh, this));
    if (!work.isEmpty() && (isOtherWork || isDue))
        readAll();
    m_tell(forgotten);
}

void LogTails::ask(const TargetState &node, bool isWanted)
{
    const TimePoint now = m_clock.now();
    const TargetSettings &settings = node.settings;
    Reading &reading = *m_reading;
    NodeLog &log = m_nodes[settings.name];
    const HostMachine machine = machineOf(settings, m_watch.file().jumpHost);
    const bool hasHost =
        settings.isPod() || (m_runner.isAgreed() && !machine.login.isEmpty() &&
                             std::ranges::any_of(tailCommands(machine), std::bind_front(m_runner.isAgreed(), machine)));
    const std::optional<std::size_t> offer = apiOfferFor(node, *reading.visit.source);
    const bool mayAskApi =
        offer && (!reading.byApi.isEmpty() || (isWanted && now >= m_apiAt) || (reading.isRound && now >= m_apiRoundAt));
    log.awaitsApi = false;
    if (!isWanted && !node.facts.reachability.isLive()) {
        if (m_results.contains(settings.name))
            m_results[settings.name] = LogFact::Status::Failed;
    } else if (hasHost &&
               (isWanted || (!m_runner.isRefused(*this, settings.name) && (!mayAskApi || now >= log.apiUntil)))) {
        // Where many nodes fail at once, the first ones tell why.
        if (reading.byHost.size() >= MostHostsAtOnce && !m_once) {
            if (isWanted && m_isFollowing && settings.isPod()) // they take turns
                m_wanted.append(settings.name);
            log.askedAt = isWanted ? now : log.askedAt;
            return;
        }
        log.askedAt = now;
        reading.byHost.append(settings.name);
        settings.isPod() ? reading.fetch.askPod(node) : reading.fetch.askHost(m_watch.hosts(), machine);
    } else if (mayAskApi) {
        if (reading.byApi.isEmpty()) {
            const int most = std::max(FewLines / 2, 10'000 / int(m_watch.file().nodes.size()));
            reading.lines = isWanted ? ManyLines : std::min(m_isBusy ? ManyLines : FewLines, most);
            m_apiAt = isWanted ? now + ApiPause : m_apiAt;
            reading.fetch.askApi(*offer, reading.lines);
        }
        reading.byApi.append(settings.name);
    } else if (isWanted && offer) {
        log.awaitsApi = true;
        m_wanted.append(settings.name);
    } else if (isWanted) {
        log.askedAt = now;
        reading.fetch.results[settings.name] = LogFact::Status::NoAccess;
        if (m_isBuiltIn && settings.token)
            reading.fetch.takeBuiltInJournal(settings);
    }
}

void LogTails::read(const QString &, Visit &visit)
{
    const TimePoint now = m_clock.now();
    visit.source = m_watch.bundleSource();
    const ClusterStatePtr state = visit.source->state();
    const ClusterFile &file = *state->file;
    Reading &reading = m_reading.emplace(Reading{visit, {m_clock, visit}, now, now >= roundAt()});
    const QString proxy = proxyNameOf(file);
    const auto isGone = [&](const auto &each) {
        return each.first != proxy && std::ranges::count(file.nodes, each.first, &Node::name) == 0;
    };
    std::erase_if(m_nodes, isGone);
    std::erase_if(m_results, isGone);
    const auto isDue = [&](const QString &name) { return now >= m_nodes[name].askedAt + LeastPause; };
    for (const QString &name : std::exchange(m_wanted, {}))
        (isDue(name) ? reading.wanted : m_wanted).append(name);
    // What was read a moment ago may already tell the cause.
    for (const auto &[name, log] : m_nodes) {
        if (m_isJudgedAnew && isFresh(name))
            reading.fetch.results[name] = LogFact::Status::Read;
    }
    m_isJudgedAnew = false;
    if (file.hasProxy() && isDue(proxy) && m_runner.isAgreed() &&
        (reading.wanted.contains(proxy) || (reading.isRound && !m_runner.isRefused(*this, proxy))) &&
        reading.fetch.askProxy(m_watch.hosts(), *state, m_runner.isAgreed())) {
        reading.byHost.append(proxy);
        m_nodes[proxy].askedAt = now;
    }
    for (const QString &name : std::as_const(reading.wanted)) {
        if (const auto node = std::ranges::find(file.nodes, name, &Node::name); node != file.nodes.end())
            ask(*state->targets[std::size_t(node - file.nodes.begin())], true);
    }
    if (reading.isRound) {
        m_lastRound = now;
        m_isInDoubt = false;
        for (std::size_t i = 0; i < file.nodes.size(); ++i) {
            const TargetState &node = *state->targets[(m_turn + i) % file.nodes.size()];
            if (!reading.wanted.contains(node.settings.name) && isDue(node.settings.name))
                ask(node, false);
        }
        m_turn += std::ssize(file.nodes) < MostHostsAtOnce ? 1 : MostHostsAtOnce - 1;
    } else if (reading.fetch.results.empty() && !lacksIndex()) {
        return m_reading.reset();
    }
    visit.then([this] { judge(); });
}

bool LogTails::askApiInstead()
{
    Reading &reading = *m_reading;
    if (!(m_wasAskedForAll || m_once == Scope::Alarms) || !reading.byApi.isEmpty() || m_clock.now() < m_apiAt)
        return false;
    for (const ClusterStatePtr state = reading.visit.source->state(); const TargetStatePtr &node : state->targets) {
        const QString &name = node->settings.name;
        if (!reading.wanted.contains(name) || !reading.fetch.sshFaults.contains(name) ||
            reading.fetch.results[name] != LogFact::Status::Failed)
            continue;
        if (const std::optional<std::size_t> offer = apiOfferFor(*node, *reading.visit.source)) {
            m_apiAt = m_clock.now() + ApiPause;
            reading.byApi.append(name);
            reading.fetch.askApi(*offer, reading.lines = ManyLines);
            return true;
        }
    }
    return false;
}

/// The judge gets the same lines again, so that it sees a fault whole.
void LogTails::keep(const LogTail &tail, bool wasBusy)
{
    const qsizetype room = std::min<qsizetype>(512'000, 4'000'000 / std::ssize(m_watch.file().nodes));
    NodeLog &log = m_nodes[tail.node];
    log.askedAt = m_reading->at;
    LogTail joined = log.kept[tail.name];
    const std::optional<qsizetype> added = joined.join(tail, m_isFollowing ? 8 * room : room);
    const bool isOfApi = tail.name == u"api";
    const qsizetype lines = tail.text.count('\n');
    m_isBusy |= isOfApi && !log.kept[tail.name].text.isEmpty() && added.value_or(lines) > FewLines / 2;
    // A log that is shorter than what was asked for has been rotated.
    if (!added && (lines >= (isOfApi ? m_reading->lines : ManyLines) || tail.text.size() >= 200'000)) {
        if (isOfApi && !wasBusy && lines == FewLines) { // asks for more at once
            m_lastRound.reset();
            m_reading->isRound = false;
            log.askedAt = TimePoint::min();
            return;
        }
        log.hasMissed = true;
    }
    log.kept[tail.name] = std::move(joined);
}

/// Hundreds of pods take turns, and one reading of each may be large.
void LogTails::dropOldest()
{
    std::multimap<TimePoint, NodeLog *, std::greater<>> newest;
    for (auto &[name, log] : m_nodes)
        newest.emplace(log.askedAt, &log);
    qsizetype size = 0;
    for (const auto &[at, log] : newest) {
        if (size > 32'000'000)
            log->kept.clear();
        for (const auto &[name, tail] : log->kept)
            size += tail.text.size();
    }
}

void LogTails::judge()
{
    Reading &reading = *m_reading;
    if (askApiInstead())
        return reading.visit.then([this] { judge(); });
    std::map<QString, LogFact::Status> &results = reading.fetch.results;
    const ClusterFile &file = m_watch.file();
    for (const auto &[name, output] : reading.fetch.figures.asKeyValueRange()) {
        if (const std::optional<MachineFact> fact = m_nodes[name].machine.take(output, m_clock.utc()))
            m_runner.tell(name, *fact);
    }
    for (const QString &name : std::as_const(reading.byHost)) {
        if (file.kubernetes || reading.fetch.reached.contains(name))
            m_runner.noteRefusal(*this, name,
                                 pauseAfter(results[name], m_nodes[name].failures,
                                            std::max<Milliseconds>(file.rules->logInterval, 5min)));
        else
            m_nodes[name].apiUntil = m_clock.now() + std::max<Milliseconds>(2 * file.rules->logInterval, 5min);
    }
    if (!reading.byApi.isEmpty()) {
        const LogFact::Status status = results[reading.byApi.front()];
        m_apiRoundAt = m_clock.now() + pauseAfter(status, m_apiFailures, file.rules->logInterval);
        if (m_apiFailures > 0 && reading.wanted.contains(reading.byApi.front()))
            m_apiAt = m_clock.now() + ApiPause * (1 << m_apiFailures);
        for (const QString &name : std::as_const(reading.byApi)) {
            if (m_apiFailures > 0)
                results.try_emplace(name, status);
            // A node that is cut off from the others, or too old, has to be asked itself.
            if (!results.contains(name) && reading.wanted.contains(name))
                m_wanted.append(name);
        }
    }
    const bool wasBusy = reading.byApi.isEmpty() ? m_isBusy : std::exchange(m_isBusy, false);
    for (const LogTail &tail : std::exchange(reading.fetch.tails, {})) {
        if (tail.name == u"api" && m_nodes[tail.node].awaitsApi)
            m_wanted.removeAll(tail.node);
        keep(tail, wasBusy);
    }
    for (const auto &[name, status] : results)
        m_results[name] = status;
    std::vector<LogTail> tails;
    QStringList whole;
    dropOldest();
    for (const auto &[name, log] : m_nodes) {
        std::ranges::transform(log.kept, std::back_inserter(tails), [](const auto &each) { return each.second; });
        const auto result = m_results.find(name);
        if (result != m_results.end() && result->second == LogFact::Status::Read && !log.hasMissed &&
            (results.contains(name) || log.askedAt > m_clock.now() - 3 * LeastPause))
            whole.append(name);
    }
    const bool isForAlarms = m_once == Scope::Alarms;
    reading.visit.hold();
    m_judging = runInBackground<Judged>(
        [tails, whole, needsFacts = needsFacts(), redaction = reading.visit.source->redaction(), excuses = m_excuses,
         alarms = reading.isRound || isForAlarms ? std::optional(m_alarms) : std::nullopt, state = m_watch.state(),
         lookBack = isForAlarms ? AlarmsLookBack : 0ms, now = m_clock.utc().toMSecsSinceEpoch()] {
            Judged judged{.index = indexOfTails(tails, redaction), .hasFacts = needsFacts, .alarms = alarms};
            const LogIndex index = onOurClock(*judged.index, tails, *state);
            judged.errors = countedErrors(index, now);
            judged.proxyErrors = proxyErrorsIn(index, proxyNameOf(*state->file));
            if (needsFacts)
                judged.facts = tailFacts(index, *state);
            if (judged.alarms)
                judged.alarms->take(index, whole, excuses, *state, now, lookBack);
            return judged;
        },
        [this](Judged &&judged) { take(std::move(judged)); });
}

void LogTails::take(Judged &&judged)
{
    Reading reading = *std::move(m_reading);
    m_reading.reset();
    std::map<QString, LogFact::Status> &results = reading.fetch.results;
    for (const QString &node : m_once ? std::exchange(m_wanted, {}) : QStringList())
        m_results[node] = results.try_emplace(node, LogFact::Status::Failed).first->second;
    std::map<QString, LogFact> told;
    for (const auto &[node, status] : results) {
        m_refused.remove(node);
        m_sshFaults.remove(node);
        // A round that fails takes away nothing that was found before.
        if (!needsFacts() || !judged.hasFacts || (!reading.wanted.contains(node) && status != LogFact::Status::Read))
            continue;
        LogFact &fact = told[node] = status == LogFact::Status::Read ? judged.facts[node] : LogFact();
        fact.status = status;
        fact.isReported = m_once == Scope::AllErrors;
    }
    m_refused.insert(reading.fetch.refused);
    m_sshFaults.insert(reading.fetch.sshFaults);
    if (const auto proxy = results.find(proxyNameOf(m_watch.file())); proxy != results.end())
        m_proxyErrors = proxy->second == LogFact::Status::Read ? std::optional(judged.proxyErrors) : std::nullopt;
    if (reading.wanted.size() > reading.wanted.count(proxyNameOf(m_watch.file()))) {
        m_mayRepeat = m_mayRepeat && std::ranges::any_of(m_trouble.sick, [&judged](const QString &node) {
                          return !isConclusive(judged.facts[node]);
                      });
        m_repeatAt = m_clock.now() + (m_isFollowing ? LeastPause : ApiPause);
    }
    if (judged.alarms && hasAlarms()) {
        m_alarms = std::move(*judged.alarms);
        m_alarms.drop(m_excuses);
    }
    for (auto &[name, log] : m_nodes)
        log.hadMissed = reading.isRound ? std::exchange(log.hasMissed, false) : log.hadMissed;
    m_errors = judged.errors;
    m_index = m_wasAskedForAll ? std::move(judged.index) : nullptr;
    m_readAt = results.empty() && m_readAt.isValid() ? m_readAt : m_clock.utc();
    reading.visit.release();
    tell(told);
    Q_EMIT changed();
}

/// Also what has not changed, because a replay may begin anywhere.
void LogTails::tell(const std::map<QString, LogFact> &facts)
{
    std::vector<std::pair<QString, Fact>> told;
    for (const auto &[name, status] : m_results) {
        LogSurveyFact survey = hasAlarms() ? m_alarms.of(name) : LogSurveyFact();
        survey.errors = m_errors.value(name);
        if (hasRounds() && status != LogFact::Status::NoAccess) {
            survey.status = status;
            survey.hasMissed = m_nodes[name].hadMissed;
            for (const auto &[file, tail] : m_nodes[name].kept)
                survey.files.append(file);
        }
        told.emplace_back(name, std::move(survey));
    }
    told.insert(told.end(), facts.begin(), facts.end());
    m_tell(told);
}

} // namespace rollcall
