// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/RequestCollector.h"

#include "base/Url.h"
#include "bundle/collect/PacketAnswer.h"
#include "bundle/collect/SharedLog.h"
#include "bundle/collect/SizeShares.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

using Status = BundleFile::Status;

/// Of a cluster with many nodes, so that this computer's connection is not overrun.
constexpr int MostAtOnce = 64;
constexpr int EstimatesAtOnce = 4;
constexpr Milliseconds MeasuringTime{5s};
/// A longer log would not arrive in time.
constexpr qint64 LongestSearched = qint64{500} * 1000 * 1000;
/// Of each file but the logs.
constexpr qint64 LargestFile = qint64{16} * 1024 * 1024;

/// The length of the whole file, of which only a part was asked for; 0 if the server does not say.
qint64 lengthIn(const HttpResult &result)
{
    if (result.status == 206)
        return result.header("Content-Range").split('/').value(1).toLongLong();
    if (result.status != 200)
        return 0;
    const QByteArray plain = result.header("X-Uncompressed-Content-Length");
    if (!plain.isEmpty() || !result.header("Content-Encoding").isEmpty())
        return plain.toLongLong();
    return result.header("Content-Length").toLongLong();
}

} // namespace

struct RequestCollector::Task
{
    std::vector<std::size_t> offers;      ///< any of them will do
    std::size_t current = 0;              ///< index into `offers`
    std::optional<std::size_t> sharedLog; ///< the offer with the logs of all nodes, if this is the log of one
    bool isShared = false;                ///< that is being asked now
    BundleItem item;
    qint64 length = 0;         ///< of the log; 0: unknown
    qint64 share = 0;          ///< how much of it fits
    bool isOwnLogOpen = false; ///< the node may still give its own log
    std::unique_ptr<BundleSource::Exchange> exchange;
    std::unique_ptr<AnswerReceiver> receiver;

    std::size_t offer() const { return isShared ? *sharedLog : offers[current]; }
    bool isOpen() const { return item.state == BundleItem::State::Waiting || item.state == BundleItem::State::Running; }
};

RequestCollector::RequestCollector(BundleSource &source, Clock &clock, Options options, QObject *parent)
    : Collector(parent), m_source(source), m_clock(clock), m_options(std::move(options))
{}

RequestCollector::~RequestCollector() = default;

const CollectOffer &RequestCollector::offerOf(const Task &task) const
{
    return m_source.offers()[task.offer()];
}

void RequestCollector::prepare()
{
    const std::vector<CollectOffer> &offers = m_source.offers();
    for (std::size_t i = 0; i < offers.size(); ++i)
        addTask(i);
    for (std::size_t i = 0; i < m_tasks.size(); ++i) {
        if (m_options.hasLogs && offers[m_tasks[i]->offers.front()].isLog())
            measure(i);
    }
    if (isMeasured())
        estimate();
}

void RequestCollector::addTask(std::size_t index)
{
    const std::vector<CollectOffer> &offers = m_source.offers();
    const CollectOffer &offer = offers[index];
    const auto isSame = [&](const auto &task) {
        const CollectOffer &other = offers[task->offers.front()];
        return offer.scope == CollectOffer::Scope::Cluster
                   ? other.scope == CollectOffer::Scope::Cluster && other.name == offer.name
                   : other.isLog() && other.target == offer.target;
    };
    const auto same =
        offer.scope == CollectOffer::Scope::Node ? m_tasks.end() : std::find_if(m_tasks.begin(), m_tasks.end(), isSame);
    if (offer.scope == CollectOffer::Scope::MissingLogs) {
        if (same != m_tasks.end())
            (*same)->sharedLog = index;
        return;
    }
    if (offer.scope == CollectOffer::Scope::Cluster && same != m_tasks.end()) {
        (*same)->offers.push_back(index);
        return;
    }
    auto task = std::make_unique<Task>();
    task->offers = {index};
    task->item.name = offer.name;
    if (offer.scope == CollectOffer::Scope::Node)
        task->item.node = m_source.state()->target(offer.target).settings.name;
    m_tasks.push_back(std::move(task));
}

/// Asks for the last byte, because the answer tells how many there are.
void RequestCollector::measure(std::size_t index)
{
    Task &task = *m_tasks[index];
    ++m_measuring;
    BundleSource::Wish wish;
    wish.offer = task.offer();
    wish.lastBytes = 1;
    wish.timeout = MeasuringTime;
    wish.isFirstWayOnly = true;
    wish.sink = [](std::size_t, QByteArrayView) { return false; };
    wish.finished = [this, index](std::size_t, HttpResult &&result) {
        Task &measured = *m_tasks[index];
        const std::unique_ptr<BundleSource::Exchange> done = std::move(measured.exchange);
        measured.length = measured.item.expectedBytes = std::max<qint64>(lengthIn(result), 0);
        if (--m_measuring == 0)
            shareLogs();
        Q_EMIT progressed();
        advance();
    };
    task.exchange = m_source.ask(std::move(wish));
    if (!task.exchange)
        --m_measuring;
}

void RequestCollector::shareLogs()
{
    std::vector<Task *> logs;
    std::vector<qint64> lengths;
    for (const auto &task : m_tasks) {
        if (!m_source.offers()[task->offers.front()].isLog())
            continue;
        logs.push_back(task.get());
        lengths.push_back(task->length);
    }
    const std::vector<qint64> shares = fairShares(lengths, m_options.mostLogBytes);
    // A log grows while it is read and when secrets are replaced, so each may use what the others leave. The whole
    // bundle is fitted into its limit at the end.
    qint64 largest = 0;
    qint64 spare = m_options.mostLogBytes;
    for (std::size_t i = 0; i < logs.size(); ++i) {
        largest = std::max(largest, shares[i]);
        spare -= lengths[i] > 0 ? shares[i] : 0;
    }
    const bool areKnown = !std::ranges::contains(lengths, 0);
    for (Task *log : logs)
        log->share = std::min(largest + (areKnown ? spare : std::min(spare, 3 * largest)), m_options.mostLogBytes);
    if (!m_staging)
        estimate();
}

/// Only while a person looks at the plan; collecting ends it.
void RequestCollector::estimate()
{
    for (const auto &task : m_tasks) {
        if (!m_options.hasLogs && offerOf(*task).isLog())
            continue;
        m_estimates.push_back(std::make_unique<SizeEstimate>(
            m_source, task->offer(), SizeEstimate::Log{task->length, m_options.from, m_options.to},
            [this, item = &task->item](qint64 bytes) {
                item->expectedBytes = bytes;
                startEstimate();
                Q_EMIT progressed();
            }));
    }
    for (int i = 0; i < EstimatesAtOnce; ++i)
        startEstimate();
}

void RequestCollector::startEstimate()
{
    if (m_startedEstimates < m_estimates.size())
        m_estimates[m_startedEstimates++]->start();
}

void RequestCollector::collect(const std::shared_ptr<Staging> &staging)
{
    m_staging = staging;
    m_estimates.clear();
    m_open = static_cast<int>(m_tasks.size());
    if (isMeasured())
        shareLogs();
    for (const auto &task : m_tasks)
        m_openLogs += (task->isOwnLogOpen = offerOf(*task).isLog()) ? 1 : 0;
    for (std::size_t i = 0; i < m_tasks.size(); ++i) {
        const bool isUnwanted = !m_options.hasLogs && offerOf(*m_tasks[i]).isLog();
        if (isUnwanted)
            close(i, {.status = Status::Skipped, .reason = u"logs were not wanted"_s, .isAbsent = true});
        else
            enqueue(i);
    }
    advance();
}

/// Puts the task where it waits for its turn, on the first node that answers.
void RequestCollector::enqueue(std::size_t index)
{
    Task &task = *m_tasks[index];
    while (true) {
        Lane &lane = m_lanes[offerOf(task).origin];
        if (!lane.silence) {
            lane.waiting.push_back(index);
            return;
        }
        if (task.isShared) {
            endShared(index, {}, *lane.silence);
            return;
        }
        if (task.current + 1 >= task.offers.size()) {
            close(index, *lane.silence);
            return;
        }
        ++task.current;
    }
}

/// Starts what may start now.
void RequestCollector::advance()
{
    if (!m_staging)
        return;
    const auto mayStart =
        [this](
            std::size_t index) { // The packet profiles every node, and a process can take only one profile at a time.
            if (offerOf(*m_tasks[index]).ways.front().form == CollectOffer::Form::Zip)
                return std::ranges::none_of(m_tasks, [this](const auto &task) {
                    return task->isOpen() && offerOf(*task).path == "cpu.pprof"_L1;
                });
            return isMeasured() || !offerOf(*m_tasks[index]).isLog();
        };
    for (auto &[origin, lane] : m_lanes) {
        if (lane.isBusy || m_running >= MostAtOnce)
            continue;
        const auto next = std::find_if(lane.waiting.begin(), lane.waiting.end(), mayStart);
        if (next == lane.waiting.end())
            continue;
        const std::size_t index = *next;
        lane.waiting.erase(next);
        lane.isBusy = true;
        start(index);
    }
    Q_EMIT progressed();
}

/// A time range that ended earlier may lie anywhere in the log.
bool RequestCollector::asksForEnd(const Task &task) const
{
    return offerOf(task).isLog() && task.length > task.share &&
           (!m_options.to.isValid() || task.length > LongestSearched);
}

std::unique_ptr<AnswerReceiver> RequestCollector::receiverFor(const Task &task)
{
    const CollectOffer &offer = offerOf(task);
    if (offer.ways.front().form == CollectOffer::Form::Zip)
        return std::make_unique<PacketAnswer>(*m_staging, describe(task));
    const bool isLog = task.isShared || offer.isLog();
    const AnswerFile::Limits limits{m_options.from, m_options.to, isLog ? task.share : LargestFile, asksForEnd(task)};
    if (!task.isShared)
        return std::make_unique<AnswerFile>(*m_staging, offer, describe(task), limits);
    std::set<QString> wanted;
    for (const std::size_t other : m_withoutLog)
        wanted.insert(m_tasks[other]->item.node);
    return std::make_unique<SharedLog>(*m_staging, describe(task), limits, std::move(wanted),
                                       [this](const QString &host) { return nodeOf(host); });
}

void RequestCollector::start(std::size_t index)
{
    Task &task = *m_tasks[index];
    const bool isCutOff = asksForEnd(task);
    task.receiver = receiverFor(task);
    BundleSource::Wish wish;
    wish.offer = task.offer();
    wish.lastBytes = isCutOff ? task.share : 0;
    // A file may grow meanwhile, but one that goes on for ever is not what it seems.
    const qint64 longest = std::max({2 * task.length, 8 * task.share, 4 * LargestFile});
    wish.sink = [&task, longest](std::size_t way, QByteArrayView piece) {
        const bool isWanted = task.receiver->take(way, piece);
        task.item.bytes = task.receiver->taken();
        return isWanted && task.item.bytes <= longest;
    };
    wish.finished = [this, index, isCutOff](std::size_t way, HttpResult &&result) {
        ended(index, way, result, isCutOff);
    };
    task.item.state = BundleItem::State::Running;
    ++m_running;
    task.exchange = m_source.ask(std::move(wish));
    if (task.exchange)
        return;
    QMetaObject::invokeMethod(
        this,
        [this, index] {
            HttpResult gone;
            gone.failure = NetFailure::Cancelled;
            gone.detail = u"the cluster is no longer watched"_s;
            if (m_tasks[index]->receiver)
                ended(index, 0, gone, false);
        },
        Qt::QueuedConnection);
}

void RequestCollector::ended(std::size_t index, std::size_t way, const HttpResult &result, bool isCutOff)
{
    Task &task = *m_tasks[index];
    // Destroyed on return, because its callback is still running.
    const std::unique_ptr<BundleSource::Exchange> done = std::move(task.exchange);
    const std::unique_ptr<AnswerReceiver> receiver = std::move(task.receiver);
    const CollectOffer &offer = offerOf(task);
    Lane &lane = m_lanes[offer.origin];
    lane.isBusy = false;
    --m_running;

    CollectOutcome outcome = receiver->finish(way, result, isCutOff);
    outcome.isAbsent = outcome.isAbsent || isSwitchedOff(offer, result);
    const bool isLate = outcome.isSilent && result.failure == NetFailure::Timeout;
    lane.lateAnswers = isLate ? lane.lateAnswers + 1 : 0;
    if (outcome.isSilent && (!isLate || lane.lateAnswers > 1))
        silence(lane, outcome);

    if (task.isShared) {
        endShared(index, static_cast<const SharedLog &>(*receiver).covered(), outcome);
    } else if (outcome.isAbsent && task.sharedLog) {
        m_withoutLog.push_back(index);
        m_openLogs -= std::exchange(task.isOwnLogOpen, false) ? 1 : 0;
    } else if (outcome.isSilent && task.current + 1 < task.offers.size()) {
        ++task.current;
        enqueue(index);
    } else {
        close(index, outcome);
    }
    askForMissingLogs();
    advance();
}

/// Whether nothing listens on a port other than that of the node's URL, although the node is up: metrics and profiles
/// are an option.
bool RequestCollector::isSwitchedOff(const CollectOffer &offer, const HttpResult &result) const
{
    const TargetState &target = m_source.state()->target(offer.target);
    const QUrl &url = target.settings.url;
    const int port = httpPortOf(url);
    return result.failure == NetFailure::Refused && offer.origin.section(u':', -1).toInt() != port &&
           target.facts.reachability.isLive();
}

/// Nothing else is asked on a port that does not answer.
void RequestCollector::silence(Lane &lane, const CollectOutcome &outcome)
{
    lane.silence = outcome;
    for (const std::size_t index : std::exchange(lane.waiting, {}))
        enqueue(index);
}

/// Once every node that can has given its own log: the others' come together, from one of them.
void RequestCollector::askForMissingLogs()
{
    const auto isAsked = [this](std::size_t index) { return m_tasks[index]->isShared; };
    while (m_openLogs == 0 && !m_withoutLog.empty() &&
           std::none_of(m_withoutLog.begin(), m_withoutLog.end(), isAsked)) {
        const std::size_t index = m_withoutLog.front();
        m_tasks[index]->isShared = true;
        enqueue(index);
    }
}

void RequestCollector::endShared(std::size_t index, const std::map<QString, qint64> &covered,
                                 const CollectOutcome &outcome)
{
    for (const std::size_t each : std::exchange(m_withoutLog, {})) {
        Task &task = *m_tasks[each];
        const auto log = covered.find(task.item.node);
        if (log != covered.end()) {
            task.item.bytes = log->second;
            close(each, outcome);
        } else if (each == index) {
            const bool isEmpty = outcome.status == Status::Ok || outcome.status == Status::Partial;
            close(each, isEmpty
                            ? CollectOutcome{.status = Status::Missing, .reason = u"the server writes no log file"_s}
                            : outcome);
        } else {
            m_withoutLog.push_back(each);
        }
    }
}

void RequestCollector::close(std::size_t index, const CollectOutcome &outcome)
{
    Task &task = *m_tasks[index];
    m_openLogs -= std::exchange(task.isOwnLogOpen, false) ? 1 : 0;
    const bool isThere = outcome.status == Status::Ok || outcome.status == Status::Partial;
    if (!isThere) {
        BundleFile file = describe(task);
        file.status = outcome.status;
        file.reason = outcome.reason;
        m_staging->addMissing(std::move(file));
    }
    task.item.state = isThere || outcome.isAbsent ? BundleItem::State::Done : BundleItem::State::Failed;
    task.item.reason = outcome.reason;
    --m_open;
    if (outcome.status != Status::Ok && !outcome.isAbsent && !offerOf(task).isExtra)
        m_gaps.push_back({task.item.node, task.item.name % u": "_s % outcome.reason});
}

void RequestCollector::cancel(const QString &reason)
{
    const CollectOutcome cancelled{.status = Status::Skipped, .reason = reason};
    m_withoutLog.clear();
    m_measuring = 0;
    for (auto &[origin, lane] : m_lanes)
        lane.waiting.clear();
    for (std::size_t i = 0; i < m_tasks.size(); ++i) {
        Task &task = *m_tasks[i];
        task.exchange.reset();
        if (!m_staging || !task.isOpen())
            continue;
        const std::unique_ptr<AnswerReceiver> receiver = std::move(task.receiver);
        close(i, receiver ? receiver->giveUp(reason) : cancelled);
        task.item.state = BundleItem::State::Cancelled;
    }
    m_running = 0;
    Q_EMIT progressed();
}

std::vector<BundleItem> RequestCollector::items() const
{
    std::vector<BundleItem> items;
    items.reserve(m_tasks.size());
    for (const auto &task : m_tasks)
        items.push_back(task->item);
    return items;
}

/// Nodes are known by the host names that they report of themselves or of each other.
QString RequestCollector::nodeOf(const QString &host) const
{
    for (const TargetStatePtr &target : m_source.state()->targets) {
        if (target->settings.isNode() && (target->hostname == host || target->settings.name == host))
            return target->settings.name;
    }
    return {};
}

BundleFile RequestCollector::describe(const Task &task) const
{
    const CollectOffer &own = m_source.offers()[task.offers[task.current]];
    BundleFile file;
    file.node = task.item.node;
    file.path = own.scope == CollectOffer::Scope::Node ? QString(u"nodes/"_s % file.node % u'/' % own.path) : own.path;
    file.source = offerOf(task).ways.front().source;
    file.collectedAt = m_clock.utc();
    return file;
}

} // namespace rollcall
