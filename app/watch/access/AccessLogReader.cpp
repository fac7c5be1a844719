// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/access/AccessLogReader.h"

#include "base/PlainText.h"
#include "cluster/ExtraSettings.h"
#include "cluster/RuleSettings.h"
#include "host/AccessLogCommands.h"
#include "host/SshCollection.h"
#include "logs/access/AccessTally.h"
#include "platform/BackgroundTask.h"
#include "products/Product.h"
#include "trust/HostAgreement.h"

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr qint64 CountedInPlace = 262'144;
constexpr qint64 LeastOutputLines = 5000;
constexpr auto LongestLogSilence = 5min;

QByteArrayList probesThroughProxy(const ClusterFile &file)
{
    QByteArrayList probes;
    const auto add = [&](const QByteArray &method, const QUrl &url) {
        if (url.authority() == file.publicUrl.authority())
            probes << method + ' ' + (url.path().isEmpty() ? QByteArray("/") : url.path(QUrl::FullyEncoded).toUtf8());
    };
    for (const TargetId id : {TargetId{0}, file.proxyId()}) { // a single server may be asked at its public address
        const Product *product = productNamed(file.settings(id).product);
        for (const ProbeSpecPtr &spec : product ? product->probes(file, id, {}) : std::vector<ProbeSpecPtr>()) {
            if (spec->isHttp())
                add(spec->http().method, spec->http().url);
            else if (spec->isWebSocket())
                add("GET", spec->webSocket().request->url);
            for (const auto &fallback : spec->fallbacks)
                add(fallback->method, fallback->url);
        }
    }
    return probes;
}

AccessFact::Status accessStatusOf(const HostOutcome &outcome)
{
    if (outcome.status == HostOutcome::Status::Refused || outcome.reason.contains(u"permission", Qt::CaseInsensitive))
        return AccessFact::Status::NoAccess;
    return outcome.exitStatus ? AccessFact::Status::NotFound : AccessFact::Status::Failed;
}

auto accessLogIdentity(const ClusterFile &file)
{
    return std::tuple(file.extras->accessLog, file.publicUrl, file.product, file.jumpHost,
                      accessLogMachineOf(file).login);
}

bool isAccessLogRead(const ClusterFile &file)
{
    const AccessLogSettings &log = file.extras->accessLog;
    return file.hasProxy() && log.enabled && (log.isNamed() || file.rules->investigate) &&
           (!log.file.isEmpty() || !accessLogMachineOf(file).login.isEmpty());
}

} // namespace

AccessLogReader::AccessLogReader(ReaderRunner &runner) : WatchReader(runner) {}

AccessLogReader::~AccessLogReader() = default;

void AccessLogReader::readAt(TimePoint at)
{
    m_askedFor = at;
    m_runner.wake(*this);
}

std::vector<WatchReader::Request> AccessLogReader::wanted(const ClusterState &)
{
    const ClusterFile &file = m_watch.file();
    if (!isAccessLogRead(file))
        return {};
    return {{file.targetName(file.proxyId()), file.interval, m_askedFor}};
}

void AccessLogReader::forget(const QString &target)
{
    rest();
    m_job = {};
    m_file.reset();
    m_runner.tell(target, AccessFact());
}

bool AccessLogReader::keepsRefusals() const
{
    return m_file && accessLogIdentity(*m_file) == accessLogIdentity(m_watch.file());
}

void AccessLogReader::rest()
{
    m_collection.reset();
}

void AccessLogReader::read(const QString &, Visit &visit)
{
    const ClusterFile &file = m_watch.file();
    m_askedFor = TimePoint::max();
    m_visit = &visit;
    visit.hold();
    if (!m_file || accessLogIdentity(*m_file) != accessLogIdentity(file)) {
        m_collection.reset();
        m_tally.reset();
        m_follower.reset();
        m_places.clear();
        m_status = Status::Unread;
    }
    if (!m_tally || m_file->nodes != file.nodes) {
        m_file = std::make_unique<const ClusterFile>(file);
        m_tally = std::make_shared<AccessTally>(*m_file);
    }
    m_places.empty() ? search() : readPlace();
}

void AccessLogReader::search()
{
    m_searchedAt = m_clock.now();
    std::vector<HostCommand> commands = accessLogCommands(*m_file);
    if (commands.empty()) {
        m_places = accessLogPlaces(*m_file, {});
        return readPlace();
    }
    if (!m_runner.isAgreed() ||
        !std::ranges::all_of(commands, std::bind_front(m_runner.isAgreed(), accessLogMachineOf(*m_file))))
        return tell(Status::NotAgreed, {});
    std::erase_if(commands, [](const HostCommand &command) { return !command.name.startsWith(AccessLogSearch); });
    const auto outputs = std::make_shared<QMap<QString, QByteArray>>();
    const auto obstacle = std::make_shared<HostOutcome>(HostOutcome{.exitStatus = 1});
    const auto ended = [outputs, obstacle](const HostCommand &command, const HostOutcome &outcome,
                                           const QByteArray &output) {
        if (!output.isEmpty())
            outputs->insert(command.name.mid(AccessLogSearch.size()), output);
        else if (accessStatusOf(outcome) != Status::NotFound)
            *obstacle = outcome;
    };
    run(std::move(commands), ended, [this, outputs, obstacle] {
        if (obstacle->exitStatus || !outputs->isEmpty())
            m_places = accessLogPlaces(*m_file, *outputs);
        m_places.empty() ? fail(accessStatusOf(*obstacle), obstacle->reason) : readPlace();
    });
}

void AccessLogReader::readPlace()
{
    const AccessLogPlace place = m_places.front();
    if (place.isOff) {
        m_places.clear();
        return fail(Status::Off, {});
    }
    const bool isSame = place.name() == m_followed.name() && place.formats == m_followed.formats;
    const qint64 forgotten =
        m_clock.utc().toMSecsSinceEpoch() - AccessFollower::Recent - m_watch.file().interval.count();
    if (!m_follower || !isSame || m_follower->readAt() < forgotten) {
        m_followed = place;
        m_follower = std::make_shared<AccessFollower>(
            AccessParser::Options{place.formats, m_file->publicUrl.host(QUrl::FullyEncoded).toUtf8(),
                                  probesThroughProxy(*m_file)},
            place.isFiltered);
        m_heardAt = m_clock.now();
        m_mostLines = LeastOutputLines;
    }
    const qint64 budget = m_follower->readAt() == 0 || m_failures > 0 ? FirstBudget : Budget;
    m_file->extras->accessLog.file.isEmpty() ? readHost(budget) : readFile(budget);
}

void AccessLogReader::readFile(qint64 budget)
{
    const auto reading = [this](qint64 most) {
        return std::bind_front(&LogGrowth::ofFile, m_followed.path, m_follower->cursor(), most);
    };
    const auto done = [this, budget](const LogGrowth &growth) {
        count(growth, m_clock.utc().toMSecsSinceEpoch(), budget);
    };
    if (const auto little = runWithTimeout<LogGrowth>(reading(CountedInPlace), AtOnce); little && !little->isCut())
        done(*little);
    else
        m_job = runInBackground<LogGrowth>(reading(budget), done);
}

void AccessLogReader::readHost(qint64 budget)
{
    const auto orEmpty = [](const QString &text) { return text.isNull() ? u""_s : text; };
    std::vector<HostCommand> commands =
        accessLogCommands(*m_file, {{u"log"_s, m_followed.path},
                                    {u"container"_s, orEmpty(m_followed.container)},
                                    {u"unit"_s, m_followed.unit},
                                    {u"offset"_s, QString::number(m_follower->cursor().offset)},
                                    {u"mark"_s, orEmpty(QString::fromLatin1(m_follower->cursor().mark))},
                                    {u"since"_s, QString::number(m_follower->hostTime() / 1000)},
                                    {u"lines"_s, QString::number(m_mostLines)},
                                    {u"bytes"_s, QString::number(budget)}});
    const bool isStamped = m_followed.path.isEmpty();
    const QString name = !isStamped ? u"file"_s : m_followed.container.isEmpty() ? u"journal"_s : u"output"_s;
    std::erase_if(commands, [&name](const HostCommand &command) { return command.name != name; });
    commands.front().mostBytes = 2 * budget + 1000;
    const auto result = std::make_shared<std::pair<HostOutcome, LogGrowth>>();
    const auto ended = [result, isStamped](const HostCommand &, const HostOutcome &outcome, const QByteArray &output) {
        *result = {outcome, LogGrowth::ofOutput(output, isStamped)};
    };
    run(std::move(commands), ended, [this, result, budget] {
        if (result->first.status == HostOutcome::Status::Ok)
            return count(result->second, m_answeredAt, budget);
        const Status status = accessStatusOf(result->first);
        fail(status, status == Status::Failed ? result->first.reason : m_followed.name());
    });
}

void AccessLogReader::run(std::vector<HostCommand> commands, const Visit::Answered &answered,
                          const std::function<void()> &finished)
{
    if (!m_collection)
        m_collection = m_watch.hosts().prepare(accessLogMachineOf(*m_file), commands);
    m_collection->disconnect(this);
    connect(
        m_collection.get(), &HostCollection::output, this, [this] { m_answeredAt = m_clock.utc().toMSecsSinceEpoch(); },
        Qt::SingleShotConnection);
    Visit::listen(*m_collection, this, answered);
    connect(m_collection.get(), &HostCollection::finished, m_visit, finished,
            Qt::ConnectionType(Qt::QueuedConnection | Qt::SingleShotConnection));
    m_collection->runAndStay(std::move(commands));
}

void AccessLogReader::count(const LogGrowth &growth, qint64 at, qint64 budget)
{
    if (growth.failure)
        return fail(*growth.failure, m_followed.name());
    qint64 bytes = 0;
    for (const LogGrowth::Piece &piece : growth.pieces)
        bytes += piece.text.size();
    const bool isFirst = m_follower->readAt() == 0;
    // Another log, or the same in a new format, must not count the past again.
    const auto work = [growth, at, follower = m_follower, tally = m_tally, counted = isFirst ? m_countedUntil : 0] {
        return follower->take(growth, at, [&](const AccessEntry &entry) {
            if (entry.at > counted)
                tally->add(entry);
        });
    };
    const auto done = [this, at, mayBeCut = growth.isStamped && !isFirst,
                       isFull = bytes >= budget](AccessFollower::Reading reading) {
        reading.hasGap |= mayBeCut && (isFull || (!m_followed.container.isEmpty() && reading.lines >= m_mostLines));
        m_mostLines = std::max(LeastOutputLines, 4 * reading.lines);
        m_countedUntil = reading.understood > 0 ? at : m_countedUntil;
        judge(reading);
    };
    if (bytes <= CountedInPlace)
        done(work());
    else
        m_job = runInBackground<AccessFollower::Reading>(work, done);
}

void AccessLogReader::judge(const AccessFollower::Reading &reading)
{
    const ClusterStatePtr state = m_watch.state();
    const TimePoint now = m_clock.now();
    m_failures = 0;
    // While the proxy answers, its log must at least show our own requests.
    if (reading.newest > 0 || reading.misread > 0 || !state->file->hasProxy() || state->targets.empty() ||
        !state->target(state->file->proxyId()).facts.reachability.isLive())
        m_heardAt = now;
    const bool isSilent = now - m_heardAt >= std::max<Milliseconds>(LongestLogSilence, 3 * state->file->interval);
    const bool isAlien = m_countedUntil == 0 && !m_followed.path.isEmpty() && reading.lines >= 10;
    // A single check cannot wait for that.
    const bool isAbandoned = m_status == Status::Unread && reading.understood > 0 &&
                             reading.newest < m_clock.utc().addDays(-2).toMSecsSinceEpoch();
    Status status = reading.hasGap ? Status::Sampled : Status::Read;
    if (reading.misread > reading.understood || isAlien)
        status = Status::NotUnderstood;
    else if (reading.newest == 0 && (m_status == Status::Off || m_status == Status::NotUnderstood))
        status = m_status;
    else if (isSilent || isAbandoned || m_follower->saysNothing())
        status = Status::Off;
    // The configuration may have changed, or another place may be the right one.
    if ((status == Status::Off || status == Status::NotUnderstood) && now - m_searchedAt >= LongestLogSilence) {
        m_places.erase(m_places.begin());
        m_searchedAt = now;
    }
    tell(status, m_followed.name(), !isSilent && !isAbandoned && m_follower->hasOnlyErrors());
}

void AccessLogReader::fail(Status status, const QString &detail)
{
    if (status == Status::NotFound && m_places.size() > 1) {
        m_places.erase(m_places.begin());
        return readPlace();
    }
    m_failures = std::min(m_failures + 1, status == Status::NoAccess ? 5 : 3);
    if (status == Status::Failed) // the collection paces its logins
        return tell(status, detail);
    m_places.clear();
    m_collection.reset(); // a new group only counts from the next login
    const bool hasWorked = m_status == Status::Read || m_status == Status::Sampled;
    if (m_file->extras->accessLog.file.isEmpty() && !hasWorked)
        m_runner.noteRefusal(*this, m_file->targetName(m_file->proxyId()), 30s * (1 << m_failures));
    tell(status, detail);
}

void AccessLogReader::tell(Status status, const QString &detail, bool hasOnlyErrors)
{
    m_status = status;
    m_visit->release();
    m_runner.tell(m_file->targetName(m_file->proxyId()),
                  AccessFact{status, plainText(m_watch.withoutSecrets(detail), 300), hasOnlyErrors,
                             m_clock.utc().toMSecsSinceEpoch(), m_tally->take()});
}

} // namespace rollcall
