// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/ProblemView.h"
#include "ui/panels/CardLinesView.h"
#include "ui/panels/ProblemSheet.h"
#include "ui/widgets/Fold.h"
#include "ui/widgets/StepList.h"
#include <QClipboard>
#include <QGuiApplication>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

ProblemView::ProblemView(const PageContext &context, const QString &name, QWidget *parent)
    : QWidget(parent), m_clusters(context.clusters)
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    const auto addLines = [&](QLayout &to, const QString &part) {
        auto *lines = new CardLinesView(context.theme, name + part, this);
        to.addWidget(lines);
        connect(lines, &CardLinesView::wanted, this, &ProblemView::wanted);
        return lines;
    };
    std::size_t index = 0;
    for (const QString &part : {u"Why"_s, u"Evidence"_s, u"Links"_s, u"Quotes"_s, u"Changed"_s, u"Heading"_s})
        m_leading.at(index++) = addLines(*column, part);
    column->addWidget(m_steps = new StepList(context, this));
    column->addSpacing(context.theme.unit(0.5));
    column->addWidget(m_fold = new Fold(context.theme, {}, this));
    m_rest = addLines(*m_fold->body(), u"Checks"_s);
    m_steps->setObjectName(name + u"Steps"_s);
    m_fold->button()->setObjectName(name + u"Rest"_s);
    connect(m_steps, &StepList::copyWanted, this, &ProblemView::copy);
}

void ProblemView::setSheet(ClusterKey cluster, const ProblemSheet &sheet, const QDateTime &since)
{
    CardLines heading;
    if (!sheet.steps.empty())
        heading.push_back({CardLine::Kind::Section, cluster.isValid() && m_clusters.isRecorded()
                                                        ? tr("What there was to do")
                                                        : tr("What to do")});
    std::size_t index = 0;
    for (const CardLines *lines :
         {&sheet.why, &sheet.evidence, &sheet.links, &sheet.quotes, &sheet.changes, &std::as_const(heading)})
        m_leading.at(index++)->setLines(*lines);
    m_steps->setSteps(cluster, sheet.steps, since);
    m_rest->setLines(sheet.rest);
    const auto checks = std::ranges::count(sheet.rest, CardLine::Kind::Check, &CardLine::kind);
    const bool hasOthers = std::ranges::count(sheet.rest, CardLine::Kind::Section, &CardLine::kind) > 0;
    m_fold->setTitle(checks == 0 || hasOthers ? tr("More details") : tr("%n other check(s)", nullptr, int(checks)));
    m_fold->setVisible(!sheet.rest.empty());
}

void ProblemView::foldRest()
{
    m_fold->setOpen(false);
}

void ProblemView::copy(const QString &command)
{
    QGuiApplication::clipboard()->setText(command);
    Q_EMIT announced(tr("Copied the command."));
}

int ProblemView::heightOfFirstStep(int width) const
{
    int needed = m_steps->heightOfFirst(width);
    for (const CardLinesView *lines : m_leading) {
        if (!lines->isHidden())
            needed += lines->hasHeightForWidth() ? lines->heightForWidth(width) : lines->sizeHint().height();
    }
    return needed;
}

} // namespace rollcall
