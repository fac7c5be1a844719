// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What `guide` answers by itself, and when it gives up, if nobody is there to type.
#include "commands/GuideFollow.h"
#include "guide/soak/Aside.h"
#include "guide/soak/Hold.h"

namespace rollcall {

using namespace Qt::StringLiterals;

bool GuideFollow::asksAboutUsers() const
{
    const GateStatus *question = m_guide ? rollout()->question() : nullptr;
    return question && question->gate.kind == GateKind::NoWorse;
}

void GuideFollow::endIfDeserted()
{
    if (m_isDeserted && asksAboutUsers() && !m_isFinished && !m_asked) { // users may still come, and answer it
        m_unprovenSince = m_unprovenSince.value_or(m_clock.now());
        if (m_clock.now() - *m_unprovenSince < std::chrono::seconds(30))
            return;
        m_printer->interrupted();
        return fail({u"run.unproven"_s, u"it is unknown whether the change works for users, and nobody answers"_s});
    }
    m_unprovenSince.reset();
    const RunStop *stop = this->stop();
    if (!m_isDeserted || !stop || m_isFinished || m_asked || m_guide->state().isOver())
        return;
    const qint64 seconds = stop->since.secsTo(m_clock.utc());
    const bool isDraining = stop->kind == RunStop::Kind::Held && soak::setsAside(*m_guide->state().current());
    const bool needsAnswer = stop->kind == RunStop::Kind::AsksAgain || (stop->isPersonsTurn() && rollout()->question());
    if (stop->lasts() ? isDraining && seconds < 300 : !needsAnswer || seconds < 30)
        return;
    perform({Action::GiveUp});
    if (m_guide->isUnlocking())
        return;
    m_printer->interrupted();
    fail({u"run.stopped"_s, m_flooded ? u"the run needs a person, and standard input only repeats one line"_s
                                      : u"the run needs a person, and standard input has ended"_s});
}

bool GuideFollow::confirmManual()
{
    const GateStatus *question = rollout()->question();
    if (!question || question->result.isDoubtful ||
        (question->gate.kind == GateKind::Confirmed && soak::holdOf(m_guide->state())) || m_guide->state().isPaused ||
        m_pasted || rollout()->isRejected(question->gate.id))
        return false;
    const QString gate = question->gate.id;
    return perform({Action::Confirm, gate}) && (!rollout()->question() || rollout()->question()->gate.id != gate);
}

} // namespace rollcall
