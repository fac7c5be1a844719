// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/PlanTraits.h"

namespace rollcall {

const QStringList &PlanTraits::allNames()
{
    static const QStringList names =
        QStringLiteral(
            "backs-up prepares copies-database downloads migrates starts changes-all replaces-pods picks-replica "
            "reboots restores-all cuts-off starts-over asks-first asks-again expects-silence back-restarts all-but-one "
            "interruption in-turn keeps-first "
            "skips-lone-nodes by-role")
            .split(u' ');
    return names;
}

PlanTraits PlanTraits::fromNames(const QStringList &names)
{
    PlanTraits traits;
    for (const QString &name : names) {
        if (const qsizetype index = allNames().indexOf(name); index >= 0)
            traits.add(static_cast<PlanTrait>(index));
    }
    return traits;
}

QStringList PlanTraits::names() const
{
    QStringList own;
    for (qsizetype i = 0; i < allNames().size(); ++i) {
        if (has(static_cast<PlanTrait>(i)))
            own.append(allNames()[i]);
    }
    return own;
}

} // namespace rollcall
