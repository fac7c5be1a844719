// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/HistoryPanel.h"
#include "cluster/Roles.h"
#include "health/model/SiteShape.h"
#include "health/wording/Phrases.h"
#include "history/ClusterHistory.h"
#include "platform/BackgroundTask.h"
#include "report/period/PeakLoad.h"
#include "report/period/PeriodSummary.h"
#include "ui/models/Words.h"
#include "ui/models/incidents/LocalPeriodStyle.h"
#include "ui/models/shell/PastReader.h"
#include "ui/models/shell/Timeline.h"
#include "ui/panels/CardLinesView.h"
#include "ui/widgets/BarStripView.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/ScrollArea.h"
#include <QAbstractButton>
#include <QHBoxLayout>
#include <QVBoxLayout>
#include <map>
#include <span>

using namespace Qt::StringLiterals;

namespace rollcall {

/// Those that are the only ones of their role.
static std::vector<TargetId> loneNodes(const ClusterState &state)
{
    std::vector<TargetId> lone;
    for (const TargetStatePtr &node : state.targets) {
        const auto replaces = [&node](const TargetStatePtr &other) {
            return other != node && other->settings.isNode() && standsIn(other->settings, node->settings);
        };
        if (node->settings.isNode() && !nodeRole(node->settings).isWatchedOnly &&
            std::ranges::none_of(state.targets, replaces))
            lone.push_back(node->id);
    }
    return lone;
}

HistoryPanel::HistoryPanel(const PageContext &context, QWidget *parent)
    : Panel(context, u"whatHappened"_s, tr("Last 30 days"), parent),
      m_share(new Label(m_theme, Label::Role::Heading)),
      m_watched(new Label(m_theme, Label::Role::Muted)),
      m_days(new BarStripView(m_theme, this)),
      m_past(new CardLinesView(m_theme, u"boardChanges"_s, this)),
      m_coming(new CardLinesView(m_theme, u"comingUp"_s, this)),
      m_spare(new CardLinesView(m_theme, u"ifANodeFails"_s, this)),
      m_membership(new CardLinesView(m_theme, u"whoSeesWhom"_s, this))
{
    m_summary = addButton(tr("Summary"), u"summary"_s);
    connect(m_summary, &QAbstractButton::clicked, this,
            [this] { Q_EMIT wanted({.page = u"incidents"_s, .search = u"summary"_s}); });
    ScrollArea *scroll = makeTextArea(tr("Last 30 days"));
    auto *head = new QHBoxLayout;
    scroll->body()->addLayout(head);
    head->setSpacing(m_theme.unit());
    head->setContentsMargins(0, 0, 0, m_theme.unit());
    m_share->setWordWrap(false);
    head->addWidget(m_share);
    head->addWidget(m_watched, 1);
    scroll->body()->addWidget(m_days);
    scroll->body()->addSpacing(m_theme.unit());
    for (CardLinesView *lines : {m_past, m_coming, m_spare, m_membership}) {
        scroll->body()->addWidget(lines);
        connect(lines, &CardLinesView::wanted, this, &Panel::wanted);
    }
    scroll->body()->addStretch(1);
    m_body->addWidget(scroll, 1);
}

void HistoryPanel::refresh(ClusterKey cluster)
{
    if (cluster != m_cluster)
        follow(cluster);
    const ClusterStatePtr state = m_clusters.state(cluster);
    if (std::exchange(m_shown, state).lock() != state)
        showPresent();
    read();
}

void HistoryPanel::setMembershipShown(bool isShown)
{
    if (std::exchange(m_hasMembership, isShown) != isShown)
        m_shown.reset();
}

void HistoryPanel::follow(ClusterKey cluster)
{
    m_cluster = cluster;
    m_reading = {};
    m_dueAt = TimePoint::min();
    m_releases = {};
    m_share->hide();
    m_watched->setText(tr("Reading the history…"));
    m_days->setStrip({});
    m_past->setLines({});
    m_spare->setLines({});
    m_readingReleases = runInBackground<Result<LoadedUpgradeData>>(
        [product = m_clusters.state(cluster)->file->product] { return loadUpgradeData(product); },
        [this](Result<LoadedUpgradeData> &&loaded) {
            if (!loaded || !m_clusters.contains(m_cluster))
                return;
            m_releases = std::move(loaded).value().data;
            showPresent();
        });
    m_listening = std::make_unique<QObject>();
    if (const ClusterHistory *history = m_clusters.history(cluster))
        connect(history, &ClusterHistory::incidentsChanged, m_listening.get(), [this] {
            m_dueAt = TimePoint::min();
            if (isVisible() && m_clusters.contains(m_cluster))
                read();
        });
}

/// One reading at a time, however fast the time strip is dragged.
void HistoryPanel::read()
{
    using namespace std::chrono_literals;
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    const QDateTime until = m_clusters.isRecorded() ? state->utc : QDateTime();
    if (m_reading.isRunning() || (until == m_until && m_clusters.now() < m_dueAt))
        return;
    m_until = until;
    // A reading costs more with each node.
    const std::chrono::seconds pause = 60s * std::clamp(int(state->file->nodes.size() / 5), 1, 30);
    m_dueAt = m_clusters.now() + (state->startedAt.secsTo(state->utc) < 30 ? 10s : pause);
    m_reading = readPeriod(m_clusters, m_cluster, state->utc.addDays(-30).toMSecsSinceEpoch(),
                           state->utc.toMSecsSinceEpoch(), [this](PeriodInput &&period) {
                               if (!m_clusters.contains(m_cluster))
                                   return;
                               showPeriod(period);
                               read();
                           });
}

void HistoryPanel::showPeriod(const PeriodInput &period)
{
    const PeriodStyle style = localPeriodStyle();
    const Availability availability(period.uptime, period.from, period.to, style.zone);
    const UptimeTally &total = availability.total();
    m_share->setTextOrHide(total.share() ? total.percent(style) : QString());
    if (!total.share())
        m_watched->setText(tr("Availability appears here once the cluster has been watched."));
    else if (availability.unwatched() > total.watched)
        m_watched->setText(tr("available · watched for only %1").arg(style.length(total.watched)));
    else if (availability.unwatched() < 60'000)
        m_watched->setText(tr("available"));
    else
        m_watched->setText(tr("available · not watched for %1").arg(style.length(availability.unwatched())));
    if (total.share() && total.unclear > 0)
        m_watched->setText(m_watched->text() + u" · " + tr("impact unknown for %1").arg(style.length(total.unclear)));
    m_days->setStrip(availability.strips(style).front());
    // A single moment shows neither that there were incidents, nor that there were none.
    m_past->setLines(m_clusters.isOneMoment() ? CardLines() : pastOf(period));
    m_past->setVisible(!m_clusters.isOneMoment());
    m_summary->setVisible(!m_clusters.isOneMoment());
    if (isSingleServer(*m_clusters.state(m_cluster)))
        return;
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    CardLines lines{{CardLine::Kind::Section, tr("If a node fails")}};
    const std::vector<TargetId> lone = loneNodes(*state);
    if (!lone.empty())
        lines.push_back({.kind = CardLine::Kind::Check,
                         .text = tr("No other node does the job of %1")
                                     .arg(Phrases(style.wording.language(), state->file.get()).names(lone)),
                         .tone = Tone::Warning});
    if (lone.size() < state->file->nodes.size()) {
        const OutlookLine spare = spareCapacity(period.load, state->file->nodes.size(), style);
        lines.push_back({CardLine::Kind::Check, spare.text, {}, spare.note, toneOf(spare.state)});
    }
    m_spare->setLines(lines);
}

/// Each kind of line has its own limit, so that restarts cannot crowd out the night's outage.
CardLines HistoryPanel::pastOf(const PeriodInput &period) const
{
    const PeriodStyle style = localPeriodStyle();
    const QDateTime now = QDateTime::fromMSecsSinceEpoch(period.to);
    const auto when = [&](const QDateTime &at) {
        return at.toLocalTime().date() == now.date() ? at.toLocalTime().toString(u"HH:mm")
                                                     : style.time(at.toMSecsSinceEpoch());
    };
    std::multimap<QDateTime, CardLine, std::greater<>> byTime;
    std::vector<AccountRow> rows = period.rows;
    std::stable_partition(rows.begin(), rows.end(),
                          [&now](const AccountRow &row) { return !row.impact.isEmpty() && row.end.daysTo(now) <= 3; });
    rows.resize(std::min<std::size_t>(rows.size(), 3));
    for (const AccountRow &row : rows) {

        byTime.emplace(
            row.begin,
            CardLine{.kind = CardLine::Kind::Moment,
                     .text = row.title,
                     .lead = when(row.begin),
                     .note = row.isOngoing || row.incident == 0 ? row.length : tr("%1 · over").arg(row.length),
                     .tone = row.incident == 0 ? Tone::Accent
                             : row.isOngoing   ? toneOf(row.severity)
                                               : Tone::Over,
                     .link = {.page = u"incidents"_s, .incident = row.incident, .search = row.procedure}});
    }
    const std::vector<ChangeLine> changes = latestChanges(period, style.wording);
    for (const ChangeLine &change : std::span(changes).last(std::min<std::size_t>(changes.size(), 2)))
        byTime.emplace(change.at, CardLine{CardLine::Kind::Check, change.text, {}, when(change.at), Tone::Accent});
    if (const auto gaps = notableGaps(period); !gaps.empty())
        byTime.emplace(QDateTime::fromMSecsSinceEpoch(gaps.front().first),
                       CardLine{CardLine::Kind::Check, gapText(gaps.front(), style), {}, {}, Tone::Unknown});
    CardLines lines{{CardLine::Kind::Section, tr("What happened")}};
    for (const auto &[at, line] : byTime)
        lines.push_back(line);
    if (period.rows.empty())
        lines.push_back({CardLine::Kind::Note, tr("No incident was seen.")});
    else if (period.rows.size() > rows.size())
        lines.push_back({.kind = CardLine::Kind::Link,
                         .text = tr("Show all %1").arg(period.rows.size()),
                         .link = {.page = u"incidents"_s, .search = u"summary"_s}});
    return lines;
}

void HistoryPanel::showPresent()
{
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    CardLines lines;
    const auto add = [&](const OutlookLine &line) {
        lines.push_back({CardLine::Kind::Check,
                         line.text,
                         {},
                         line.note,
                         line.state == State::Warning ? Tone::Warning : Tone::Neutral});
        const QString procedure = isSingleServer(*state) ? u"upgrade-with-downtime "_s : u"upgrade "_s;
        if (!line.upgradeTo.isEmpty() && !m_clusters.isRecorded())
            lines.push_back({.kind = CardLine::Kind::Remedy,
                             .text = tr("Plan the upgrade to %1").arg(line.upgradeTo),
                             .link = {.page = u"guide"_s, .search = procedure + line.upgradeTo}});
    };
    if (const std::optional<OutlookLine> fixes = missingFixes(*state, m_releases, words::wording())) {
        lines.push_back({CardLine::Kind::Section, tr("Security fixes")});
        add(*fixes);
    }
    std::optional<bool> wasPast;
    for (const OutlookLine &each : comingUp(*state, m_releases, localPeriodStyle())) {
        if (std::exchange(wasPast, each.isPast) != each.isPast)
            lines.push_back({CardLine::Kind::Section, each.isPast ? tr("Overdue") : tr("Coming up")});
        add(each);
    }
    m_coming->setLines(lines);
    m_membership->setLines(m_hasMembership ? membershipOf(*state) : CardLines());
    if (isSingleServer(*state))
        m_spare->setLines({});
}

CardLines HistoryPanel::membershipOf(const ClusterState &state) const
{
    const auto *timeline = qobject_cast<const Timeline *>(&m_clusters);
    if (state.file->nodes.size() < 2 || (timeline && timeline->isRewound() &&
                                         (timeline->isPending() || timeline->outline().gapAt(timeline->shownMoment()))))
        return {};
    const std::vector<BeliefBlock> blocks = beliefBlocks(state);
    std::vector<BeliefLine> lines =
        blocks.empty() ? std::vector<BeliefLine>() : words::wording().beliefs(state, blocks.front());
    if (lines.empty())
        lines = words::wording().beliefGaps(state, listingNodes(state));
    if (lines.empty())
        return {};
    return {{CardLine::Kind::Section, tr("Who sees whom")},
            {.kind = CardLine::Kind::Check,
             .text = lines.front().text,
             .tone = state.isPaused || state.isOffline ? Tone::Unknown : toneOf(lines.front().state)}};
}

} // namespace rollcall
