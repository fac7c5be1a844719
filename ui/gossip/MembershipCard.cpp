// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/gossip/MembershipCard.h"

#include "platform/BackgroundTask.h"
#include "ui/models/Words.h"
#include "ui/models/gossip/MembersModel.h"
#include "ui/models/shell/Timeline.h"
#include "ui/panels/CardLinesView.h"
#include "ui/widgets/BarStripView.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/Speech.h"

#include <QGridLayout>
#include <QPainter>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 MembershipDay = 86'400'000;
constexpr int MembershipBars = 48;

struct StandingLook
{
    BarStrip::Mark mark;
    Tone tone;
};

StandingLook lookOfStanding(MemberStanding::Kind kind)
{
    using Mark = BarStrip::Mark;
    constexpr std::array<StandingLook, 7> Looks{{{Mark::Good, Tone::Ok},
                                                 {Mark::Unwatched, Tone::Unknown},
                                                 {Mark::Planned, Tone::Accent},
                                                 {Mark::Degraded, Tone::Warning},
                                                 {Mark::Degraded, Tone::Warning},
                                                 {Mark::Outage, Tone::Critical},
                                                 {Mark::Outage, Tone::Critical}}};
    return Looks.at(std::size_t(kind));
}

} // namespace

MembershipCard::MembershipCard(const Timeline &timeline, const Theme &theme, QWidget *parent)
    : Card(theme, tr("Membership"), parent),
      m_timeline(timeline),
      m_theme(theme),
      m_grid(new QGridLayout),
      m_lines(new CardLinesView(theme, u"membershipChanges"_s, this))
{
    setObjectName(u"membership"_s);
    setFocusPolicy(Qt::TabFocus); // to be read aloud, and scrolled to
    m_grid->setHorizontalSpacing(theme.padding());
    m_grid->setVerticalSpacing(theme.unit());
    m_grid->setColumnStretch(1, 1);
    body()->addLayout(m_grid);
    body()->addWidget(m_lines);
    body()->addStretch(1);
}

void MembershipCard::paintEvent(QPaintEvent *event)
{
    Card::paintEvent(event);
    if (!hasFocus())
        return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(m_theme.colours().accent, 2));
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), Theme::CardRadius, Theme::CardRadius);
}

void MembershipCard::forget()
{
    m_reading = {};
    m_version.reset();
    m_history = {};
}

MembershipCard::Version MembershipCard::version() const
{
    const std::vector<RecordedChange> &changes = m_timeline.outline().changes;
    return {changes.size(), changes.empty() ? QDateTime() : changes.back().utc};
}

bool MembershipCard::isOutdated() const
{
    return m_timeline.outline().begin.isValid() && !m_reading.isRunning() && m_version != version();
}

void MembershipCard::read()
{
    m_reading = runInBackground<MembershipHistory>(
        std::bind_front(&MembershipHistory::read, m_timeline.file(), m_timeline.outline()),
        [this, version = version()](MembershipHistory &&history) {
            m_history = std::move(history);
            m_version = version;
            Q_EMIT historyRead();
        });
}

void MembershipCard::refresh(const ClusterState &state, const std::vector<TargetId> &nodes)
{
    const RecordingOutline &outline = m_timeline.outline();
    const bool hasPast = outline.begin.isValid() && m_timeline.shownMoment() > outline.begin;
    const QDate today = state.utc.toLocalTime().date();
    m_changes.clear();
    if (hasPast && isOutdated())
        read();
    if (!hasPast || !m_version) {
        setCaption({});
        setAccessibleDescription({});
        showStrips({}, today);
        return m_lines->setLines({{CardLine::Kind::Note, hasPast ? tr("Reading the history…")
                                                                 : tr("Nothing was recorded before this moment.")}});
    }
    m_to = m_timeline.shownMoment().toMSecsSinceEpoch();
    m_from = std::max(m_to - MembershipDay, outline.begin.toMSecsSinceEpoch());
    const QString from = MembersModel::timeText(m_from, today);
    setCaption(m_timeline.isRecorded()         ? tr("%1 to %2").arg(from, MembersModel::timeText(m_to, today))
               : m_to - m_from < MembershipDay ? tr("since %1").arg(from)
                                               : tr("last 24 hours"));
    m_changes = m_history.changes(m_from, m_to, outline.gaps);
    QStringList names;
    for (const TargetId node : nodes)
        names << state.target(node).settings.name;
    showStrips(names, today);
    showChanges(today);
}

BarStrip MembershipCard::stripOf(const QString &name, const QStringList &nodes, const QStringList &times) const
{
    using Mark = BarStrip::Mark;
    const auto edge = [this](int bar) { return m_from + (m_to - m_from) * bar / MembershipBars; };
    BarStrip strip{.name = name, .bars = std::vector<BarStrip::Bar>(MembershipBars)};
    std::array<qint64, MembershipBars> seen{};
    for (const QString &node : nodes) {
        for (const MemberSpan &span : m_history.spans(node, m_to, m_timeline.outline().gaps)) {
            for (int i = 0; i < MembershipBars; ++i) {
                const qint64 overlap = std::min(span.to, edge(i + 1) + 1) - std::max(span.from, edge(i));
                if (overlap <= 0)
                    continue;
                Mark &mark = strip.bars[std::size_t(i)].mark;
                mark = std::max(mark, lookOfStanding(span.standing.kind).mark);
                seen.at(std::size_t(i)) += overlap;
            }
        }
    }
    const QStringList marks{
        tr("not known"), tr("member"), {}, tr("away for planned work"), tr("in doubt"), tr("lost, or not answering")};
    for (int i = 0; i < MembershipBars; ++i) {
        BarStrip::Bar &bar = strip.bars[std::size_t(i)];
        bar.isPartial =
            bar.mark == Mark::Good && seen.at(std::size_t(i)) < (edge(i + 1) - edge(i)) * nodes.size() * 9 / 10;
        bar.text = tr("%1 to %2: %3")
                       .arg(times[i], times[i + 1],
                            bar.isPartial ? tr("member, but known only in part") : marks[int(bar.mark)]);
    }
    return strip;
}

void MembershipCard::showStrips(const QStringList &nodes, const QDate &today)
{
    QStringList own = nodes.size() > MembersModel::FewNodes ? QStringList() : nodes;
    for (const MembershipChange &change : m_changes) {
        for (const QString &node : change.nodes) {
            if (own.size() < MembersModel::FewNodes - 1 && !own.contains(node) && nodes.contains(node))
                own << node;
        }
    }
    QStringList times;
    for (int bar = 0; bar <= MembershipBars; ++bar)
        times << MembersModel::timeText(m_from + (m_to - m_from) * bar / MembershipBars, today);
    std::vector<BarStrip> strips;
    QStringList rest;
    for (const QString &node : nodes) {
        if (own.contains(node))
            strips.push_back(stripOf(Wording::plain(node, 24), {node}, times));
        else
            rest << node;
    }
    if (!rest.isEmpty())
        strips.push_back(stripOf((own.isEmpty() ? tr("All %1 nodes") : tr("Other %1")).arg(rest.size()), rest, times));

    while (m_strips.size() < strips.size()) {
        const int row = int(m_strips.size());
        const auto &[label, view] = m_strips.emplace_back(new Label(m_theme), new BarStripView(m_theme, this));
        label->setWordWrap(false);
        view->setObjectName(u"membershipStrip"_s);
        m_grid->addWidget(label, row, 0);
        m_grid->addWidget(view, row, 1);
    }
    for (std::size_t i = 0; i < m_strips.size(); ++i) {
        const BarStrip strip = i < strips.size() ? strips[i] : BarStrip();
        m_strips[i].first->setTextOrHide(strip.name);
        m_strips[i].second->setStrip(strip);
        m_strips[i].second->setVisible(i < strips.size());
    }
}

void MembershipCard::showChanges(const QDate &today)
{
    constexpr std::size_t Most = 8;
    CardLines lines{{CardLine::Kind::Section, tr("Changes")}};
    for (std::size_t i = 0; i < std::min(Most, m_changes.size()); ++i) {
        const MembershipChange &change = m_changes[i];
        const QString time = MembersModel::timeText(change, today);
        lines.push_back(
            {.kind = CardLine::Kind::Check,
             .text = standingChangeText(change.nodes, change.standing, words::wording()),
             .note = change.lasted > 0 && change.isExact
                         ? tr("%1, for %2").arg(time, words::wording().duration(Milliseconds(change.lasted)))
                         : time,
             .tone = lookOfStanding(change.standing.kind).tone});
    }
    if (m_changes.empty())
        lines.push_back({CardLine::Kind::Note, tr("No change was seen.")});
    else if (m_changes.size() > Most)
        lines.push_back({CardLine::Kind::Note, tr("Earlier changes: %1").arg(m_changes.size() - Most)});
    m_lines->setLines(lines);
    QStringList spoken;
    for (const CardLine &line : lines)
        spoken << line.text << line.note;
    setAccessibleDescription(speech::sentences(spoken));
}

} // namespace rollcall
