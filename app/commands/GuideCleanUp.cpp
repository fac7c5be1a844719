// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What `guide clean-up` does beyond other procedures: it reads and prints the list.
#include "commands/GuideCommand.h"
#include "commands/PrintedKept.h"
#include "commands/PrintedPlan.h"

#include "guide/run/KeptFetch.h"
#include "trust/HostAgreement.h"

namespace rollcall {

using namespace Qt::StringLiterals;

void GuideCommand::readKept()
{
    const ClusterStatePtr state = m_watch->watch().state();
    const Preparation prepared =
        prepare(*state, {.choices = {.procedure = m_wish.procedure}, .answers = m_answers}, *m_rules);
    if (m_isFinished || !prepared.cleanUp)
        return finish();
    std::vector<KeptFetch::Request> requests = KeptFetch::requestsFor(*prepared.cleanUp, *state->file);
    std::erase_if(requests,
                  [this](const KeptFetch::Request &each) { return m_kept->host(each.machine.node) != nullptr; });
    Agreements &agreements = m_watch->agreements();
    std::vector<Agreement> awaited;
    awaited.reserve(requests.size());
    for (const KeptFetch::Request &each : requests)
        awaited.push_back(agreementOn(each.machine, each.command));
    if (m_invocation.trusts)
        agreements.agreeForThisRun(awaited);
    std::erase_if(awaited, [&agreements](const Agreement &each) { return agreements.covers(each); });
    const auto fetch = [this, requests](bool) {
        m_keptFetch = std::make_unique<KeptFetch>(m_watch->watch().hosts(), requests, *m_kept, *m_passwords);
        connect(
            m_keptFetch.get(), &KeptFetch::finished, this,
            [this] { askForPassword(m_keptFetch->needPassword(), &GuideCommand::readKept, &GuideCommand::finish); },
            Qt::QueuedConnection);
    };
    m_question = TrustQuestion::ask(awaited, agreements, m_invocation, m_terminal, fetch);
    if (!m_question)
        fetch(false);
}

void GuideCommand::printKept(const Preparation &prepared)
{
    const CleanUp &list = *prepared.cleanUp;
    if (m_invocation.isJson)
        m_terminal.out.write(printedPlanJson(prepared, outlineOf(prepared, {}), nullptr));
    else if (!m_invocation.isQuiet)
        m_terminal.out.write(
            printedKeptText(list, u"rollcall guide %1 clean-up"_s.arg(clusterWords()), m_wish.showsDetails));
    const bool isWhole = list.unread.isEmpty() && list.caveat.isEmpty();
    end(list.isRead() ? static_cast<int>(isWhole ? Plan::Decision::Go : Plan::Decision::Warn) : ExitUnknown);
}

} // namespace rollcall
