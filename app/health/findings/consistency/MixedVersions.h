// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Entry.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/FindingText.h"

#include <QCoreApplication>

namespace rollcall {

/// The texts of `upgrade.mixed_versions`, on the way up and on the way back.
class MixedVersions
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static constexpr StepText upgradeAdvice[] = {
        {QT_TR_NOOP("Nothing is wrong: continue the upgrade. Until it is done, requests may behave "
                    "differently from node to node."),
         nullptr,
         Where::Here,
         {docs::Availability, "Upgrade guide"}},
    };

    static constexpr StepText rollbackAdvice[] = {
        {QT_TR_NOOP("Continue the rollback. Until it is done, requests may behave differently from node to node.")},
    };
    static Steps advice(const AdviceContext &s) { return s.has(u"rollback") ? Steps(rollbackAdvice) : upgradeAdvice; }
    static QString sentence(const FindingText &s)
    {
        return s.say({s.has(u"rollback")
                          ? QT_TR_NOOP("the rollback from {from} to {to} is in progress, and the nodes run both")
                          : QT_TR_NOOP("the upgrade from {from} to {to} is in progress, and the nodes run both")});
    }
    static QString brief(const FindingText &s)
    {
        return s.say({s.has(u"rollback") ? QT_TR_NOOP("rollback in progress") : QT_TR_NOOP("upgrade in progress")});
    }
};

} // namespace rollcall
