// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/incidents/IncidentView.h"
#include "ui/incidents/IncidentChart.h"
#include "ui/models/Words.h"
#include "ui/panels/ProblemSheet.h"
#include "ui/panels/ProblemView.h"
#include "ui/widgets/IncidentStrip.h"
#include "ui/widgets/WrapLayout.h"
#include <QBoxLayout>
#include <QPainter>
#include <QScrollBar>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

class UnderlinedRow final : public QWidget
{
public:
    explicit UnderlinedRow(const Theme &theme) : m_theme(theme) {}

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter(this).fillRect(0, height() - 1, width(), 1, m_theme.colours().line);
    }

private:
    const Theme &m_theme;
};

} // namespace

IncidentView::IncidentView(const PageContext &context, QWidget *parent)
    : ScrollArea(parent), m_clusters(context.clusters), m_theme(context.theme)
{
    setObjectName(u"incidentDetails"_s);
    setAccessibleName(tr("The selected incident"));
    setFocusPolicy(Qt::TabFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    setMinimumHeight(m_theme.unit(16));
    body()->setSpacing(m_theme.gap());
    m_figureRow = new WrapLayout;
    m_figureRow->setContentsMargins(0, 0, 0, 0);
    body()->addLayout(m_figureRow);
    m_impact = addLabel(*body(), Label::Role::Body);
    m_chart = new IncidentChart(context, widget());
    body()->addWidget(m_chart);
    m_course = new IncidentStrip(m_theme, widget());
    m_course->setObjectName(u"incidentCourse"_s);
    body()->addWidget(m_course);
    body()->addWidget(m_problem = new ProblemView(context, u"incident"_s, widget()));
    m_timeline = addSection(tr("Timeline"));
    m_timeline->setSpacing(0);
    body()->addStretch(1);
    connect(m_chart, &IncidentChart::wanted, this, &IncidentView::wanted);
    connect(m_problem, &ProblemView::wanted, this, &IncidentView::wanted);
    connect(m_problem, &ProblemView::announced, this, &IncidentView::announced);
}

Label *IncidentView::addLabel(QLayout &layout, Label::Role role, const QString &text)
{
    auto *label = new Label(m_theme, role, text);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    label->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    layout.addWidget(label);
    return label;
}

QVBoxLayout *IncidentView::addSection(const QString &title)
{
    auto *section = new QWidget;
    body()->addWidget(section);
    auto *column = new QVBoxLayout(section);
    column->setContentsMargins(0, m_theme.unit(0.5), 0, 0);
    column->setSpacing(m_theme.unit());
    addLabel(*column, Label::Role::Section, title);
    return column;
}

IncidentView::Pair IncidentView::makeFigure()
{
    auto *box = new QWidget;
    m_figureRow->addWidget(box);
    auto *column = new QVBoxLayout(box);
    column->setContentsMargins(0, 0, m_theme.unit(3), 0);
    column->setSpacing(2);
    const Pair pair{box, addLabel(*column, Label::Role::Caption), addLabel(*column, Label::Role::Title)};
    pair.label->setWordWrap(false);
    pair.text->setWordWrap(false);
    return pair;
}

IncidentView::Pair IncidentView::makeMoment()
{
    auto *box = new UnderlinedRow(m_theme);
    m_timeline->addWidget(box);
    auto *row = new QHBoxLayout(box);
    row->setContentsMargins(0, m_theme.unit() + 1, 0, m_theme.unit() + 2);
    const Pair pair{box, addLabel(*row, Label::Role::Muted), addLabel(*row, Label::Role::Body)};
    pair.label->setWordWrap(false);
    row->setStretch(1, 1);
    return pair;
}

void IncidentView::showPairs(std::vector<Pair> &pairs, const std::vector<Account::Figure> &entries,
                             Pair (IncidentView::*make)())
{
    while (pairs.size() < entries.size())
        pairs.push_back((this->*make)());
    for (std::size_t i = 0; i < pairs.size(); ++i) {
        if (i < entries.size()) {
            pairs[i].label->setText(entries[i].label);
            pairs[i].text->setTextOrHide(entries[i].text);
        }
        pairs[i].box->setVisible(i < entries.size());
    }
}

void IncidentView::showIncident(ClusterKey cluster, IncidentCase incident)
{
    if (m_shown.incident != incident.incident.id || m_shown.begin != incident.begin()) {
        m_readingEvents = {};
        m_events.clear();
    }
    if (SeriesSource *series = m_clusters.series(cluster); series && !m_readingEvents.isRunning())
        m_readingEvents = series->read({{}, incident.shownFrom(), incident.shownTo()}, [this](SeriesAnswer &&answer) {
            if (std::exchange(m_events, answer.events) != answer.events)
                Q_EMIT eventsRead();
        });
    incident.series.events = m_events;
    const ClusterStatePtr present = incident.isReplayed ? nullptr : m_clusters.state(cluster);
    m_chart->showIncident(cluster, incident);
    m_course->setCourse(IncidentTimeline::make(incident.incident, incident.knownUntil));
    m_course->setVisible(incident.incident.times > 1 && incident.unwatched.empty() &&
                         m_course->course().isWorthAStrip());
    showAccount(cluster, accountOf(incident, words::wording(), present.get()),
                present ? incident.knownUntil : QDateTime::currentDateTimeUtc());
}

void IncidentView::showProcedure(const Account &account, const QDateTime &now)
{
    m_chart->rest();
    m_course->hide();
    showAccount({}, account, now);
}

void IncidentView::showAccount(ClusterKey cluster, Account account, const QDateTime &now)
{
    const AccountRow &row = account.row;
    account.figures.push_back({tr("Began"), words::moment(row.begin, now.toLocalTime().date())});
    showPairs(m_figures, account.figures, &IncidentView::makeFigure);
    m_impact->setTextOrHide(row.title.startsWith(row.impact.left(row.impact.size() - 1)) ? QString() : row.impact);
    ProblemSheet sheet;
    sheet.add(outlineOf(account.story, {{row.title, row.impact}, true}, words::wording()), {},
              {.isLive = row.isOngoing && !m_clusters.isRecorded()});
    if (!sheet.why.empty() || !sheet.evidence.empty())
        sheet.why.insert(sheet.why.begin(), {CardLine::Kind::Section, !row.isOngoing      ? tr("Found at the time")
                                                                      : sheet.why.empty() ? tr("Evidence")
                                                                                          : tr("Cause")});
    m_problem->setSheet(cluster, sheet, row.begin);

    std::vector<Account::Figure> moments;
    int widest = m_theme.unit(10);
    account.timeline.insert(account.timeline.begin(), account.changes.begin(), account.changes.end());
    std::ranges::stable_sort(account.timeline, std::less(), &ChangeLine::at);
    for (const ChangeLine &line : account.timeline) {
        moments.push_back({words::moment(line.at, row.begin.toLocalTime().date()), line.text});
        widest = std::max(widest, fontMetrics().horizontalAdvance(moments.back().label) + m_theme.unit());
    }
    showPairs(m_moments, moments, &IncidentView::makeMoment);
    for (const Pair &moment : m_moments)
        moment.label->setMinimumWidth(widest);
    if (m_shown.incident != row.incident || m_shown.procedure != row.procedure)
        verticalScrollBar()->setValue(0);
    m_shown = row;
}

void IncidentView::resizeEvent(QResizeEvent *event)
{
    m_problem->setContentsMargins(0, 0, std::max(0, width() - m_theme.proseWidth()), 0);
    ScrollArea::resizeEvent(event);
}

void IncidentView::hideEvent(QHideEvent *)
{
    m_chart->rest();
}

} // namespace rollcall
