// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "WalkedHosts.h"
#include "guide/plan/CleanUp.h"
#include "guide/plan/KeptList.h"
#include "guide/plan/Preparation.h"

#include <functional>

namespace rollcall::test {

/// A person who deletes all that a clean-up offers, unless its list shows files of their own.
inline void cleanUpWalked(const WalkedHosts &hosts, const std::function<Preparation(GuideRequest)> &prepare,
                          const std::function<void(const QString &)> &fault)
{
    const auto run = [&hosts](ProcedureCommand command) { // this folder would be the real machine's
        command.run.replace(u"/var/backups/mattermost"_s, hosts.home(u"backups"_s));
        return hosts.run(command, {}, {});
    };
    const auto list = std::make_shared<KeptList>();
    GuideRequest request{.choices = {.procedure = u"clean-up"_s}, .kept = list};
    const Preparation unread = prepare(request);
    for (const ProcedureCommand &command : unread.cleanUp->listing.commands) {
        if (const QString output = run(command).output; list->add(output).isEmpty())
            return fault(u"there is no list of what is kept: "_s + output);
    }
    QStringList chosen;
    const Preparation listed = prepare(request);
    for (const CleanUp::Item &item : listed.cleanUp->items) {
        if (item.need.isEmpty() && !item.doubt.contains(u"/own-"))
            chosen << item.name;
    }
    if (chosen.isEmpty())
        return;
    request.choices.values.insert(CleanUp::ChosenKey, chosen.join(u' '));
    const Preparation planned = prepare(request);
    for (const ProcedureCommand &command : planned.steps->value().steps.back().commands) {
        if (const WalkedHosts::Result result = run(command); result.status != 0)
            fault(u"what was offered is not deleted: "_s + result.output);
    }
}

} // namespace rollcall::test
