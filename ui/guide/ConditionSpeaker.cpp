// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/ConditionSpeaker.h"

#include "ui/widgets/GuideMarkView.h"
#include "ui/widgets/Speech.h"

#include <QAccessible>

namespace rollcall {

using namespace Qt::StringLiterals;

void ConditionSpeaker::say(QWidget &page, const RolloutState &state, const std::vector<GuideSection> &sections)
{
    if (!QAccessible::isActive() || !page.isVisible())
        return;
    for (const GuideSection &section : sections) {
        const bool isMet = section.id == "met"_L1;
        if ((section.isFolded && !isMet) || section.id == "overrides"_L1 || section.id == "stages"_L1)
            continue;
        QStringList awaited;
        for (const GuideRow &row : section.rows) {
            // Unknown and not yet take turns while the answers come in; both mean waiting.
            const GuideMark mark = row.mark == GuideMark::Unknown ? GuideMark::Waiting : row.mark;
            const auto before =
                std::exchange(m_marks[(isMet ? u"unmet"_s : section.id) + row.id], {mark, row.actions.size()});
            const bool isAnswered = mark == GuideMark::Good && state.statements.contains(row.id);
            if (isMet && before.first == GuideMark::None && !isAnswered)
                continue;
            if (mark != GuideMark::None && before.first == GuideMark::None && !isAnswered)
                awaited << row.text;
            else if (mark != before.first || row.actions.size() > before.second)
                speech::say(
                    page, speech::sentences(QStringList{row.text} +
                                            (row.details.isEmpty() ? QStringList{guideMarkWord(mark)} : row.details)));
        }
        if (!awaited.isEmpty())
            speech::say(page, section.heading.isEmpty()
                                  ? speech::sentences(awaited)
                                  : tr("%1: %2").arg(section.heading, speech::sentences(awaited)));
    }
}

} // namespace rollcall
