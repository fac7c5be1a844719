// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/StepsView.h"
#include "ui/models/Words.h"
#include "ui/panels/CardLinesView.h"
#include "ui/panels/ProblemSheet.h"
#include "ui/widgets/StepList.h"
#include <QVBoxLayout>

namespace rollcall {

StepsView::StepsView(const PageContext &context, QWidget *parent)
    : ScrollArea(parent),
      m_clusters(context.clusters),
      m_found(new CardLinesView(context.theme, QStringLiteral("found"), this)),
      m_list(new StepList(context, this)),
      m_background(new CardLinesView(context.theme, {}, this))
{
    setObjectName(QStringLiteral("steps"));
    setAccessibleName(tr("What to do"));
    setFocusPolicy(Qt::StrongFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    body()->addWidget(m_found);
    body()->addWidget(m_list);
    body()->addWidget(m_background);
    body()->addStretch(1);
    connect(m_list, &StepList::copyWanted, this, &StepsView::copyWanted);
}

void StepsView::setFinding(ClusterKey cluster, const std::optional<Finding> &finding)
{
    ProblemStory story;
    if (finding)
        story.advice = words::wording().advice(*m_clusters.state(cluster)->file, *finding);
    setStory(cluster, story, finding ? finding->since : QDateTime());
}

void StepsView::setStory(ClusterKey cluster, const ProblemStory &story, const QDateTime &since)
{
    ProblemSheet sheet;
    ProblemStory unsaid = story;
    unsaid.quotes = story.furtherQuotes();
    sheet.addStory(unsaid, 2, story.changes.empty() ? QDate() : m_clusters.state(cluster)->utc.toLocalTime().date());
    CardLines above = sheet.evidence;
    for (const CardLines *part : {&sheet.quotes, &sheet.changes})
        above.insert(above.end(), part->begin(), part->end());
    if (above.size() > sheet.evidence.size() && !sheet.steps.empty())
        above.push_back({CardLine::Kind::Section, tr("What to do")});
    if (!sheet.rest.empty() && sheet.rest.front().kind == CardLine::Kind::Check)
        sheet.rest.insert(sheet.rest.begin(), {CardLine::Kind::Section, tr("Also checked")});
    m_found->setLines(above);
    m_list->setSteps(cluster, sheet.steps, since);
    m_background->setLines(sheet.rest);
}

} // namespace rollcall
