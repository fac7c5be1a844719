// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/consistency/StoppedRun.h"

namespace rollcall {

static const char *reasonOf(const FindingText &finding)
{
    const QString why = finding.word(u"why");
    if (why == u"login")
        return QT_TRANSLATE_NOOP("Wording", "Rollcall cannot run commands on {hosts}");
    if (why == u"failed")
        return QT_TRANSLATE_NOOP("Wording", "a step failed on {hosts}");
    if (why == u"no-start")
        return finding.has(u"version") ? QT_TRANSLATE_NOOP("Wording", "{version} does not start on {hosts}")
                                       : QT_TRANSLATE_NOOP("Wording", "the server does not start on {hosts}");
    if (why == u"unsafe")
        return QT_TRANSLATE_NOOP("Wording", "it is not safe to go on");
    if (why == u"stalled" || why == u"slow")
        return finding.names(u"on").isEmpty() ? QT_TRANSLATE_NOOP("Wording", "a step takes too long")
                                              : QT_TRANSLATE_NOOP("Wording", "a step takes too long on {hosts}");
    if (why == u"ended")
        return QT_TRANSLATE_NOOP("Wording", "the guide was closed halfway");
    return QT_TRANSLATE_NOOP("Wording", "the guide needs your answer");
}

QString StoppedRun::sentence(const FindingText &finding)
{
    const QString procedure = finding.word(u"procedure");
    const bool isWaiting = finding.word(u"why") == u"slow";
    const char *text =
        procedure == u"rollback"  ? (isWaiting ? QT_TRANSLATE_NOOP("Wording", "the rollback is waiting: {why}")
                                               : QT_TRANSLATE_NOOP("Wording", "the rollback has stopped: {why}"))
        : procedure == u"upgrade" ? (isWaiting ? QT_TRANSLATE_NOOP("Wording", "the upgrade is waiting: {why}")
                                               : QT_TRANSLATE_NOOP("Wording", "the upgrade has stopped: {why}"))
        : isWaiting               ? QT_TRANSLATE_NOOP("Wording", "the planned work is waiting: {why}")
                                  : QT_TRANSLATE_NOOP("Wording", "the planned work has stopped: {why}");
    return finding.say({text}, {{"why", finding.say({reasonOf(finding)},
                                                    {{"hosts", finding.phrases().list(finding.names(u"on"), 3)}})}});
}

QString StoppedRun::detail(const FindingText &finding)
{
    return finding.word(u"detail", 300);
}

Steps StoppedRun::advice(const AdviceContext &situation)
{
    static constexpr StepText resume[] = {
        {QT_TRANSLATE_NOOP("Wording", "Open the guide again. It offers to go on or roll back.")}};
    if (situation.word(u"why") == u"ended")
        return resume;
    static constexpr StepText steps[] = {
        {QT_TRANSLATE_NOOP("Wording", "Go to the window or terminal in which the guide runs. It shows what has changed "
                                      "so far, and how to try again or roll back.")}};
    return steps;
}

} // namespace rollcall
