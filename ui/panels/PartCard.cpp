// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/PartCard.h"

#include "diagnosis/Diagnosis.h"
#include "ui/models/Words.h"
#include "ui/panels/CardLinesView.h"
#include "ui/panels/PartStrip.h"
#include "ui/widgets/ScrollArea.h"

#include <QAbstractButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

void addPartFindings(CardLines &lines, const ClusterState &state, const PartState &part)
{
    constexpr std::size_t Most = 4;
    for (std::size_t i = 0; i < std::min(Most, part.findings.size()); ++i)
        lines.push_back({.kind = CardLine::Kind::Check,
                         .text = words::wording().message(*state.file, part.findings[i]),
                         .tone = toneOf(part.findings[i].severity)});
    if (part.findings.size() > Most)
        lines.push_back({CardLine::Kind::Note, PartGroup::tr("%n more", nullptr, int(part.findings.size() - Most))});
    const std::vector<Finding> &all = state.confirmedFindings();
    const auto first = std::ranges::find_first_of(all, part.findings);
    const int problem = first == all.end() ? -1 : diagnosisOf(state)->problemOf[std::size_t(first - all.begin())];
    if (problem >= 0)
        lines.push_back({.kind = CardLine::Kind::Link,
                         .text = PartCard::tr("Show the problem"),
                         .link = {.page = u"problem"_s, .search = QString::number(problem)}});
}

} // namespace

PartCard::PartCard(const PageContext &context, const PartStrip &strip, QWidget *parent)
    : Panel(context, u"partCard"_s, {}, parent),
      m_strip(strip),
      m_lines(new CardLinesView(m_theme, u"partFacts"_s, this))
{
    ScrollArea *area = makeTextArea(tr("What is known"));
    area->body()->addWidget(m_lines);
    area->body()->addStretch(1);
    m_body->addWidget(area, 1);
    connect(addButton(tr("Close"), u"close"_s), &QAbstractButton::clicked, this, &PartCard::closed);
    connect(m_lines, &CardLinesView::wanted, this,
            [this](const Link &link) { Q_EMIT problemWanted(link.search.toInt()); });
}

void PartCard::refresh(ClusterKey cluster)
{
    const PartGroup *group = m_strip.selected();
    if (!group)
        return;
    const ClusterStatePtr state = m_clusters.state(cluster);
    setTitle(group->label);
    CardLines lines;
    if (!group->suspicion.isEmpty())
        lines.push_back({.kind = CardLine::Kind::Check, .text = group->suspicion, .tone = Tone::Warning});
    for (const PartState &part : group->parts) {
        const Tone tone = part.state == State::Unknown ? Tone::Neutral : toneOf(part.state);
        const QString label = partLabel(part, words::wording());
        if (group->isRest()) {
            lines.push_back({.kind = CardLine::Kind::Check,
                             .text = tr("%1: %2").arg(label, words::stateWord(part.state)),
                             .tone = tone});
            addPartFindings(lines, *state, part);
            continue;
        }
        if (label != group->label)
            lines.push_back({CardLine::Kind::Section, label});
        lines.push_back({.kind = CardLine::Kind::Check, .text = words::stateWord(part.state), .tone = tone});
        for (const QString &fact : partFacts(*state, part, words::wording()))
            lines.push_back({CardLine::Kind::Text, fact});
        if (!part.findings.empty() && group->parts.size() == 1)
            lines.push_back({CardLine::Kind::Section, tr("Findings")});
        addPartFindings(lines, *state, part);
    }
    m_lines->setLines(lines);
}

} // namespace rollcall
