// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/run/Unlocking.h"

#include "guide/rollout/HostLock.h"
#include "redaction/Redaction.h"

namespace rollcall {

using namespace Qt::StringLiterals;

Unlocking::Unlocking(Clock &clock, const Rollout &rollout, const ClusterFile &file, const SudoPasswords &passwords,
                     std::function<void()> done)
    : m_rollout(rollout)
{
    ProcedureStep step;
    for (const QString &host : hostLock::hostsOf(rollout.state()))
        step.commands.push_back({host, hostLock::unlocking(rollout.state(), host)});
    const StepOffer offer = wholeOfferOf(step, file);
    for (const ProcedureCommand &command : offer.byHand)
        m_failures.push_back(leftOn(command.host, u"the cluster file has no login for it"_s));
    std::ranges::transform(offer.commands, std::back_inserter(m_pending), &StepOffer::Command::host);
    if (offer.commands.empty())
        return;
    m_run.emplace(clock, offer.commands, passwords, std::chrono::minutes(2),
                  [this, done = std::move(done)](const std::vector<ParallelRun::Failure> &failures) {
                      for (const ParallelRun::Failure &failure : failures)
                          m_failures.push_back(leftOn(failure.command.host, failure.lastLine));
                      m_pending.clear();
                      done();
                  });
}

std::vector<GuideText> Unlocking::left() const
{
    std::vector<GuideText> texts = m_failures;
    for (const QString &host : m_pending)
        texts.push_back(leftOn(host, u"no answer yet"_s));
    return texts;
}

GuideText Unlocking::leftOn(const QString &host, const QString &why) const
{
    const QString shown = Redaction().text(m_rollout.withoutKnownSecrets(why), TextSource::ServerLog);
    return guideText(QT_TRANSLATE_NOOP("Wording", "{host} may still be locked ({why}). Run this there: {command}"),
                     {{u"host"_s, host},
                      {u"why"_s, Wording::plain(shown, 300)},
                      {u"command"_s, hostLock::unlockingByHand(m_rollout.state(), host)}});
}

} // namespace rollcall
