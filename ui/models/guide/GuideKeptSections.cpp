// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The guide page before a clean-up begins.
#include "guide/plan/CleanUp.h"
#include "ui/models/Words.h"
#include "ui/models/guide/GuideSections.h"

#include <QCoreApplication>

namespace rollcall::guide_sections {

using namespace Qt::StringLiterals;

namespace {

struct GuideKept
{
    Q_DECLARE_TR_FUNCTIONS(GuideKept)
};

GuideRow keptRow(const CleanUp::Item &item)
{
    QStringList facts{item.title, words::fullMoment(item.madeAt)};
    if (item.bytes > 0)
        facts << CleanUp::sizeText(item.bytes);
    GuideRow row{
        .id = item.name, .text = facts.join(u" · "_s), .details = {item.need.isEmpty() ? item.loss : item.need}};
    for (const CleanUp::Item::Place &place : item.places)
        row.details << (place.isFolder() ? GuideKept::tr("%1: %2") : GuideKept::tr("%1: the database %2"))
                           .arg(Wording::plain(place.host, 64), place.path);
    if (item.need.isEmpty())
        row.details << item.doubt.split(u'\n', Qt::SkipEmptyParts);
    if (item.need.isEmpty() || item.isChosen)
        row.tick = item.isChosen;
    return row;
}

GuideSection unreadHosts(const GuideDraft &draft, const CleanUp &list)
{
    GuideSection section{.id = u"unread"_s};
    if (list.unread.isEmpty() || draft.isReadingKept())
        return section;
    GuideRow row{.id = u"unread"_s,
                 .mark = GuideMark::Unknown,
                 .text = GuideKept::tr("Not read: %1").arg(Wording::plain(list.unread.join(u", "_s))),
                 .details = draft.keptProblems()};
    // The script looks where the installation has its folders, so that is read first.
    if (draft.lacksInstallation())
        row.actions.push_back({u"hosts"_s, GuideKept::tr("Check the hosts over ssh")});
    if (!row.details.isEmpty())
        row.actions.push_back({u"kept"_s, GuideKept::tr("Read the List over ssh…")});
    section.rows = {row};
    return section;
}

GuideSection keptScripts(const GuideDraft &draft, const CleanUp &list)
{
    constexpr std::size_t Most = 6; // answered ones make room for the next
    GuideSection section{.id = u"kept-scripts"_s,
                         .heading =
                             GuideKept::tr("Without ssh: run a script that changes nothing, and paste what it prints"),
                         .isFolded = true,
                         .isJoined = true};
    for (const ProcedureCommand &command : list.listing.commands) {
        if (list.unread.contains(command.host) && !draft.isReadingKept() && section.rows.size() < Most)
            section.rows.push_back({.id = command.host,
                                    .commands = {{command.host, command.run}},
                                    .field = GuideKept::tr("Output from %1").arg(Wording::plain(command.host, 64)),
                                    .actions = {{u"output"_s, GuideKept::tr("Use for the List")}}});
    }
    return section;
}

} // namespace

std::vector<GuideSection> kept(const GuideDraft &draft)
{
    const CleanUp &list = *draft.prepared()->cleanUp;
    GuideSection offered{.id = u"kept"_s, .heading = GuideKept::tr("Can be deleted")};
    GuideSection needed{.id = u"needed"_s, .heading = GuideKept::tr("Still needed")};
    for (const CleanUp::Item &item : list.items)
        (item.need.isEmpty() ? offered : needed).rows.push_back(keptRow(item));
    if (offered.rows.empty() && list.isRead())
        offered.rows.push_back({.details = {GuideKept::tr("Nothing.")}});
    if (!list.caveat.isEmpty())
        offered.rows.push_back({.mark = GuideMark::Warning, .text = list.caveat});
    offered.actions = {{u"check"_s, GuideKept::tr("Check Now")}};
    std::vector sections{unreadHosts(draft, list), keptScripts(draft, list), offered, needed};
    if (const ProcedurePlan *steps = draft.steps()) {
        sections.push_back(stepsFrom(*steps, 0, GuideKept::tr("All steps and commands (%1)").arg(steps->steps.size())));
        sections.back().isJoined = false;
    }
    std::erase_if(sections, [](const GuideSection &each) { return each.rows.empty(); });
    return sections;
}

} // namespace rollcall::guide_sections
