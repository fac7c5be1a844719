// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/incidents/IncidentView.h"
#include "ui/incidents/IncidentChart.h"
#include "ui/models/Words.h"
#include "ui/parts/CodeBlock.h"
#include "ui/widgets/IncidentStrip.h"
#include "ui/widgets/WrapLayout.h"
#include <QBoxLayout>
#include <QClipboard>
#include <QGuiApplication>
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
    m_cause = addLabel(*addSection(tr("Cause")), Label::Role::Body);
    m_advice = addSection(tr("What to do"));
    m_timeline = addSection(tr("Timeline"));
    m_timeline->setSpacing(0);
    m_checked = addLabel(*addSection(tr("Also checked")), Label::Role::Body);
    body()->addStretch(1);
    connect(m_chart, &IncidentChart::wanted, this, &IncidentView::wanted);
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

IncidentView::Pair IncidentView::makeStep()
{
    auto *box = new QWidget;
    m_advice->addWidget(box);
    auto *column = new QVBoxLayout(box);
    column->setContentsMargins(0, 0, 0, 0);
    const Pair pair{box, addLabel(*column, Label::Role::Body), addLabel(*column, Label::Role::Muted),
                    new CodeBlock(m_theme)};
    column->insertWidget(1, pair.command);
    pair.command->addCopyButton(tr("Copy the command of step %1").arg(m_steps.size() + 1));
    connect(pair.command, &CodeBlock::copyWanted, this, [this](const QString &command) {
        QGuiApplication::clipboard()->setText(command);
        Q_EMIT announced(tr("The command was copied."));
    });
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

void IncidentView::showAdvice(const std::vector<Step> &advice)
{
    std::vector<Account::Figure> entries;
    entries.reserve(advice.size());
    for (const Step &step : advice)
        entries.push_back({u"%1. "_s.arg(entries.size() + 1) + step.text, step.results});
    showPairs(m_steps, entries, &IncidentView::makeStep);
    for (std::size_t i = 0; i < advice.size(); ++i) {
        CodeBlock &block = *m_steps[i].command;
        block.setCode(advice[i].command);
        block.setPrompt(Wording::plain(advice[i].host, 60) + u'$');
        block.setVisible(!advice[i].command.isEmpty());
    }
    m_advice->parentWidget()->setVisible(!advice.empty());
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
    const ClusterStatePtr present = incident.isReplayed ? nullptr : stableOf(m_clusters.state(cluster));
    m_chart->showIncident(cluster, incident);
    m_course->setCourse(IncidentTimeline::make(incident.incident, incident.knownUntil));
    m_course->setVisible(incident.incident.times > 1 && incident.unwatched.empty() &&
                         m_course->course().isWorthAStrip());
    showAccount(accountOf(incident, words::wording(), present.get()),
                present ? incident.knownUntil : QDateTime::currentDateTimeUtc());
}

void IncidentView::showProcedure(const Account &account, const QDateTime &now)
{
    m_chart->rest();
    m_course->hide();
    showAccount(account, now);
}

void IncidentView::showAccount(Account account, const QDateTime &now)
{
    const AccountRow &row = account.row;
    account.figures.push_back({tr("Began"), words::moment(row.begin, now.toLocalTime().date())});
    showPairs(m_figures, account.figures, &IncidentView::makeFigure);
    m_impact->setTextOrHide(row.title.startsWith(row.impact.left(row.impact.size() - 1)) ? QString() : row.impact);
    QStringList checked;
    for (const ProblemCheck &check : account.checks)
        checked << (check.result == ProblemCheck::Result::Unknown ? tr("Unknown: %1").arg(check.text) : check.text);
    if (row.isOngoing && !checked.isEmpty() && account.checks.front().result == ProblemCheck::Result::Found)
        account.cause += u' ' + checked.takeFirst();
    m_cause->setText(account.cause);
    m_cause->parentWidget()->setVisible(!account.cause.isEmpty());
    showAdvice(account.advice);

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
    m_checked->setText(checked.join(u"\n\n"));
    m_checked->parentWidget()->findChild<Label *>()->setText(row.isOngoing ? tr("Also checked")
                                                                           : tr("Checked at the time"));
    m_checked->parentWidget()->setVisible(!checked.isEmpty());
    if (m_shown.incident != row.incident || m_shown.procedure != row.procedure)
        verticalScrollBar()->setValue(0);
    m_shown = row;
}

void IncidentView::resizeEvent(QResizeEvent *event)
{
    for (QWidget *prose : {m_cause->parentWidget(), m_advice->parentWidget(), m_checked->parentWidget()})
        prose->setContentsMargins(0, 0, std::max(0, width() - m_theme.proseWidth()), 0);
    ScrollArea::resizeEvent(event);
}

void IncidentView::hideEvent(QHideEvent *)
{
    m_chart->rest();
}

} // namespace rollcall
