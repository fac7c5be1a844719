// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/incidents/IncidentView.h"
#include "ui/incidents/IncidentChart.h"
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

void IncidentView::showPairs(std::vector<Pair> &pairs, const std::vector<IncidentAccount::Entry> &entries,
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
    std::vector<IncidentAccount::Entry> entries;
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

void IncidentView::showIncident(ClusterKey cluster, const Incident &incident, std::span<const Incident> effects,
                                const QDateTime &now)
{
    const IncidentAccount account = IncidentAccount::of(incident, effects, *stableOf(m_clusters.state(cluster)), now);
    showPairs(m_figures, account.figures, &IncidentView::makeFigure);
    m_impact->setTextOrHide(account.impact);
    m_chart->showIncident(cluster, incident, account, now);
    m_course->setCourse(IncidentTimeline::make(incident, now));
    m_course->setVisible(incident.times > 1 && m_course->course().isWorthAStrip());
    m_cause->setText(account.cause.join(u' '));
    showAdvice(account.advice);
    showPairs(m_moments, account.timeline, &IncidentView::makeMoment);
    int widest = m_theme.unit(10);
    for (const IncidentAccount::Entry &entry : account.timeline)
        widest = std::max(widest, fontMetrics().horizontalAdvance(entry.label) + m_theme.unit());
    for (const Pair &moment : m_moments)
        moment.label->setMinimumWidth(widest);
    m_checked->setText(account.checked.join(u"\n\n"));
    m_checked->parentWidget()->setVisible(!account.checked.isEmpty());
    if (std::exchange(m_incident, incident.id) != incident.id)
        verticalScrollBar()->setValue(0);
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
