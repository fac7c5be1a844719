// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/board/TileContent.h"

#include "diagnosis/Diagnosis.h"
#include "health/model/Databases.h"
#include "health/model/Healthy.h"
#include "health/model/SiteShape.h"
#include "health/model/WorkInProgress.h"
#include "health/model/Workload.h"
#include "health/wording/CauseWording.h"
#include "health/wording/Phrases.h"
#include "ui/models/Words.h"
#include "ui/models/board/BoardShape.h"
#include "ui/models/board/PartGroup.h"
#include "ui/models/trends/StoredTrends.h"

#include <QCoreApplication>
#include <cmath>

namespace rollcall {

namespace {

QString shortReasonOf(const ClusterState &cluster, const Finding &finding)
{
    return Phrases(words::wording().language(), cluster.file.get()).capital(words::wording().shortReason(finding));
}

struct Tile
{
    Q_DECLARE_TR_FUNCTIONS(Tile)
};

/// Points from history and snapshots that are closer than this come from the same answer, because probe intervals are
/// longer.
constexpr std::chrono::milliseconds SameAnswer{500};

/// Adds points to a tile's trend in time order.
class TrendWriter
{
public:
    TrendWriter(TileContent &tile, TimePoint now) : m_tile(tile), m_now(now) {}

    /// The time of the last point; absent if there is none yet.
    const std::optional<TimePoint> &last() const { return m_last; }

    void add(TimePoint at, double value, bool isAfterGap, bool isRestart)
    {
        const std::chrono::duration<double> before = m_now - at;
        const double x = 1 - before / std::chrono::duration<double>(StoredTrends::Length);
        if (x < 0 || x > 1)
            return;
        const bool isFirst = m_tile.trend.empty();
        m_tile.trend.push_back({x, value, isFirst || isAfterGap || isRestart, isRestart && !isFirst});
        m_tile.trendHighest = isFirst ? value : std::max(m_tile.trendHighest, value);
        m_last = at;
    }

private:
    TileContent &m_tile;
    TimePoint m_now;
    std::optional<TimePoint> m_last;
};

/// The target's start time according to its own clock; absent if unknown.
std::optional<TimePoint> startOf(const ClusterState &cluster, const TargetState &target)
{
    const MetricsFact *metrics = current(target.facts.metrics);
    if (!metrics || !metrics->startTime || !cluster.utc.isValid())
        return std::nullopt;
    const double before = static_cast<double>(cluster.utc.toMSecsSinceEpoch()) - *metrics->startTime * 1000;
    // A start before the sparkline's time span (or an impossible one) is not a restart within it.
    if (!(before >= 0 && before < 2 * static_cast<double>(Milliseconds(StoredTrends::Length).count())))
        return std::nullopt;
    return cluster.at - Milliseconds(static_cast<qint64>(before));
}

void addTrend(TileContent &tile, const ClusterState &cluster, const TargetState &target, TimePoint now,
              std::span<const SeriesPoint> stored)
{
    const auto &trend = target.facts.trend;
    TrendWriter writer(tile, now);
    for (const SeriesPoint &point : stored) {
        const TimePoint at = cluster.at - Milliseconds(cluster.utc.toMSecsSinceEpoch() - point.at);
        if (!trend.empty() && at > trend.front().first - SameAnswer)
            break;
        writer.add(at, point.mean, point.isAfterGap, point.isAfterRestart);
    }
    // Metrics arrive at most once per interval, so three intervals without a point are a gap.
    const auto gap = std::max<Milliseconds>(3 * target.settings.interval, std::chrono::seconds(60));
    const std::optional<TimePoint> start = startOf(cluster, target);
    for (const auto &[at, value] : trend) {
        const auto last = writer.last();
        writer.add(at, value, last && at - *last > gap, start && last && *last < *start && *start <= at);
    }
}

/// Names the other part that is to blame for a node's finding, or else what its log says, or else the finding.
QString causeOf(const ClusterState &cluster, const TargetState &target, const Finding &finding)
{
    const auto isThis = [&](const Finding &effect) {
        return effect.code == finding.code && effect.evidence->subject == finding.evidence->subject &&
               std::ranges::count(effect.targets, target.id) > 0;
    };
    if (cluster.diagnosis && target.settings.isNode()) {
        for (const Problem &problem : cluster.diagnosis->problems) {
            if (const QString part = PartGroup::blamedFor(problem);
                !part.isEmpty() &&
                (std::ranges::any_of(problem.roots, isThis) || std::ranges::any_of(problem.effects, isThis)))
                return Tile::tr("Affected by %1").arg(part);
            if (problem.blamed.size() != 1 || !cluster.file->isDatabase(problem.blamed.front()) ||
                std::ranges::none_of(problem.effects, isThis))
                continue;
            return (problem.cause().code == Code::DatabaseBlocked ? Tile::tr("Waiting for %1")
                                                                  : Tile::tr("Affected by %1"))
                .arg(Wording::plain(cluster.file->targetName(problem.blamed.front()), 64));
        }
    }
    const std::optional<Finding> logged = loggedCause(*cluster.file, *finding.evidence);
    const bool isTelling = logged && logged->targets.front() == target.id && logged->code != Code::LogRepeatedError &&
                           logged->code != Code::LogKnownError && !isOver(*logged);
    return shortReasonOf(cluster, isTelling ? *logged : finding);
}

QString accessibleText(const TileContent &tile)
{
    QStringList parts;
    parts << (tile.isProxy ? Tile::tr("%1, proxy").arg(tile.name) : tile.name) << tile.word;
    if (tile.isOffline)
        parts << Tile::tr("this computer is offline");
    if (!tile.reason.isEmpty())
        parts << tile.reason;
    if (!tile.product.isEmpty())
        parts << tile.product;
    if (tile.isLeader)
        parts << Tile::tr("presumed leader");
    if (!tile.latency.isEmpty())
        parts << Tile::tr("latency %1").arg(tile.latency);
    if (!tile.reason.contains(tile.loadWords))
        parts << tile.loadWords;
    if (const auto restarts =
            std::count_if(tile.trend.begin(), tile.trend.end(), [](const TrendPoint &at) { return at.isRestart; }))
        parts << Tile::tr("%n restart(s) in the last 30 minutes", nullptr, static_cast<int>(restarts));
    if (!tile.corner.isEmpty())
        parts << tile.corner;
    if (!tile.silence.isEmpty())
        parts << tile.silence;
    return parts.join(QStringLiteral(", "));
}

} // namespace

void TrendScale::add(const TileContent &tile)
{
    if (!tile.isNode || tile.trend.size() < 2)
        return;
    const double step = std::exp2(std::ceil(8 * std::log2(std::max(tile.trendHighest, 1.0))) / 8);
    start = std::min(start, std::floor(100 * tile.trend.front().x) / 100);
    calmest = highest == 0 ? step : std::min(calmest, step);
    highest = std::max(highest, step);
}

QString TileContent::detail(bool isBrief) const
{
    if (isNode)
        return {};
    return !reason.isEmpty() ? reason : isBrief ? shortProduct.section(u',', 0, 0) : shortProduct;
}

TileContent TileContent::make(const ClusterState &cluster, const TargetState &target, bool isStale, TimePoint now,
                              std::span<const SeriesPoint> stored, const QString &silence)
{
    const Reachability &reachability = target.facts.reachability;
    TileContent tile;
    tile.silence = cluster.isPaused ? Tile::tr("paused") : silence;
    tile.state = target.state;
    tile.index = target.id.value;
    tile.isNode = target.settings.isNode();
    tile.isProxy = target.settings.isProxy;
    tile.isDatabase = target.settings.isDatabase;
    tile.isLeader = target.isPresumedLeader;
    tile.isOffline = cluster.isOffline;
    tile.isPaused = cluster.isPaused;
    tile.isGone = reachability.kind == Reachability::Kind::Down || reachability.kind == Reachability::Kind::NoTls;
    tile.isStale = isStale && !tile.isGone;
    tile.name = tile.isProxy ? Tile::tr("Proxy") : Wording::plain(target.settings.name, 120);
    tile.isPlanned = isOnlyPlanned(cluster, target);
    tile.word = tile.isPlanned ? words::plannedWord() : words::stateWord(target.state);

    tile.product = words::product(target.settings.product);
    if (tile.isProxy) {
        const QString host = Wording::plain(target.settings.url.host(), 80);
        tile.product = host;
        if (target.reaches) {
            const int count = static_cast<int>(std::ranges::count_if(*target.reaches, [&](TargetId node) {
                return BoardShape::pathBetween(target, cluster.target(node)) != BoardShape::Path::Broken;
            }));
            tile.product = Tile::tr("%1, reaches %n node(s)", nullptr, count).arg(host);
            tile.shortProduct = Tile::tr("Reaches %n node(s)", nullptr, count);
        } else if (target.httpShare || target.websocketShare) {
            tile.product = Tile::tr("%1, cannot tell which nodes it reaches").arg(host);
            tile.shortProduct = host;
        }
    } else {
        if (target.version) {
            tile.shortProduct = Wording::plain(*target.version, 40);
            tile.product += u' ' + tile.shortProduct;
        }
        if (!target.settings.role.isEmpty()) {
            tile.role = words::role(target.settings.role);
            tile.product += QStringLiteral(" · ") + tile.role;
        } else if (tile.isNode && target.settings.product != cluster.file->product) {
            tile.role = words::product(target.settings.product);
        }
    }
    if (const DatabaseFact *status = statusOf(target.facts)) {
        tile.shortProduct =
            !status->isReplica && status->unread.contains(statusPart::Connections) ? Tile::tr("primary")
            : !status->isReplica
                ? Tile::tr("primary, %1 of %2 connections").arg(status->connections).arg(status->available)
            : target.lagBytes ? Tile::tr("replica, %1 behind").arg(byteSize(*target.lagBytes))
                              : Tile::tr("replica");
        tile.product += QStringLiteral(" · ") + tile.shortProduct;
    } else if (const WorkloadFact *fact = current(target.facts.workload); fact && fact->isListed) {
        tile.product = tile.shortProduct =
            Tile::tr("%1 of %2 pods ready").arg(readyPods(*fact)).arg(fact->wanted.value_or(int(fact->pods.size())));
    } else if (tile.isDatabase) {
        tile.shortProduct = Tile::tr("role unknown");
    }
    if (target.latencyMs)
        tile.latency = words::latency(*target.latencyMs);
    if (const auto load = target.goroutines ? target.goroutines : target.threads)
        tile.load = words::count(*load);
    tile.loadWords = words::load(target);

    if (tile.isNode && isSingleServer(cluster) && std::ranges::any_of(target.facts.settings, [](const auto &each) {
            return each.second.value.isEnterpriseBuild == false;
        }))
        tile.role = QStringLiteral("Team Edition");
    if (tile.isNode && tile.loadWords.isEmpty() && target.latencyMs && reachability.isLive() && isFreeServer(cluster))
        tile.loadWords = Tile::tr("Answers in %1").arg(tile.latency);
    int reasons = 0;
    for (const Finding *finding : findingsOf(cluster, target)) {
        if (finding->severity == Severity::Info || stateOf(finding->severity) > target.state) // only a witness
            continue;
        if (reasons++ == 0)
            tile.reason = causeOf(cluster, target, *finding);
    }
    tile.moreReasons = std::max(0, reasons - 1);
    if (reachability.kind == Reachability::Kind::Unknown && !target.hasAnswered && reasons == 0)
        tile.reason = cluster.isFirstSweep ? Tile::tr("Not asked yet") : Tile::tr("No data");
    if (reachability.kind == Reachability::Kind::Doubtful && reasons == 0)
        tile.reason = Tile::tr("No answer, asking again");

    if (const auto waived = std::ranges::find_if(target.findings, isWaived);
        reasons == 0 && waived != target.findings.end() && !hasGoodAnswer(target))
        tile.reason = shortReasonOf(cluster, *waived);
    if (tile.isPlanned && tile.isGone && !tile.isProxy)
        tile.reason = Tile::tr("Stopped as planned");

    if (const Evidence::Work &hold = cluster.plannedWork.hold->work;
        hold.isDrained && hold.on->contains(target.settings.name) && !tile.isGone)
        tile.reason = tile.reason.isEmpty() ? Tile::tr("Drained") : Tile::tr("Drained · %1").arg(tile.reason);

    if (tile.isGone) {
        const QDate today = cluster.utc.toLocalTime().date();
        const QDateTime seen = reachability.lastContactUtc.toLocalTime();
        if (!seen.isValid())
            tile.corner = Tile::tr("never seen");
        else if (seen.date() == today)
            tile.corner = Tile::tr("last seen %1").arg(words::moment(seen, today));
        else
            tile.corner = Tile::tr("last seen %1").arg(seen.date().toString(words::dateFormat()));
    } else if (tile.isStale) {
        tile.corner =
            Tile::tr("%1 old").arg(words::age(std::chrono::duration_cast<Milliseconds>(now - target.updatedAt)));
    }
    addTrend(tile, cluster, target, now, stored);
    tile.accessible = accessibleText(tile);
    return tile;
}

} // namespace rollcall
