// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/CleanUp.h"

#include "guide/plan/KeptList.h"
#include "health/wording/Phrases.h"

#include <QLocale>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using KeptItem = CleanUp::Item;

QString stampOf(const KeptItem &item)
{
    return item.madeAt.toUTC().toString(u"yyyyMMdd'T'HHmmss'Z'"_s);
}

/// Its title, and the way back that ends with it.
std::pair<const char *, const char *> keptWordsOf(const KeptItem &item)
{
    const QString kind = item.name.section(u'-', 0, 0);
    if (kind == "backup"_L1)
        return {QT_TRANSLATE_NOOP("Wording", "A backup"),
                QT_TRANSLATE_NOOP("Wording", "Without it, the site cannot be restored to that time.")};
    if (kind == "before"_L1)
        return {QT_TRANSLATE_NOOP("Wording", "The data that a restore replaced"),
                QT_TRANSLATE_NOOP("Wording", "Without it, that restore cannot be rolled back.")};
    if (kind == "restored"_L1)
        return {QT_TRANSLATE_NOOP("Wording", "The data of a restore that was aborted or rolled back"),
                QT_TRANSLATE_NOOP("Wording", "Without it, whatever users wrote before that rollback is lost.")};
    if (kind == "settings"_L1)
        return {QT_TRANSLATE_NOOP("Wording", "The settings from before a change"),
                QT_TRANSLATE_NOOP("Wording", "Without it, that change cannot be rolled back.")};
    if (kind == "program"_L1)
        return {QT_TRANSLATE_NOOP("Wording", "The program set aside by an upgrade"),
                QT_TRANSLATE_NOOP("Wording", "Without it, the upgrade from {from} to {to} cannot be rolled back.")};
    if (item.name.endsWith(stampOf(item)))
        return {QT_TRANSLATE_NOOP("Wording", "The copy that an upgrade of PostgreSQL made"),
                QT_TRANSLATE_NOOP("Wording",
                                  "Without it, whatever users wrote before that upgrade was rolled back is lost.")};
    return {QT_TRANSLATE_NOOP("Wording", "The data from before an upgrade of PostgreSQL"),
            QT_TRANSLATE_NOOP("Wording", "Without it, that upgrade cannot be rolled back.")};
}

const char *sentenceOfNeed(const QString &need)
{
    if (need == "newest"_L1)
        return QT_TRANSLATE_NOOP("Wording", "Rollcall keeps the latest backup, and the newest full backup.");
    if (need == "unfinished"_L1)
        return QT_TRANSLATE_NOOP("Wording", "A switch was left half done, and needs it.");
    if (need == "uploads"_L1)
        return QT_TRANSLATE_NOOP("Wording", "It holds uploads that are missing from the site's folder on {host}. Copy "
                                            "them back first.");
    if (need == "locked"_L1)
        return QT_TRANSLATE_NOOP(
            "Wording", "A procedure has locked {host}, or holds its server stopped. Finish or abort that first.");
    return need == "unread"_L1
               ? QT_TRANSLATE_NOOP("Wording", "Only {host} can tell whether it is the newest full backup.")
               : QT_TRANSLATE_NOOP("Wording", "It is in use.");
}

bool isNeededBy(const KeptItem &item, const ProcedureRequest &open)
{
    const QString backup = open.kind().isRestore() ? open.values.value(u"backup"_s) : QString();
    return open.values.value(u"stamp"_s) == stampOf(item) ||
           (item.name.startsWith("backup-"_L1) && backup.contains(QString(u"mattermost-"_s + stampOf(item)))) ||
           item.name == u"program-%1-to-%2"_s.arg(open.from, open.to) ||
           (item.name.startsWith("postgresql-"_L1) && open.kind().isDatabaseUpgrade());
}

class KeptItems
{
public:
    KeptItems(CleanUp &made, const Wording &wording) : m_made(made), m_phrases(wording.language(), nullptr) {}

    void gather(const KeptList &list)
    {
        bool hasDatabases = false;
        for (const ProcedureCommand &command : m_made.listing.commands) {
            const KeptList::Host *host = list.host(command.host);
            if (!host) {
                m_made.unread << command.host;
                continue;
            }
            hasDatabases |= host->hasListedDatabases;
            for (const KeptList::Place &place : host->places)
                add(command.host, place);
        }
        for (const ProcedureCommand &command : m_made.listing.commands) {
            if (const KeptList::Host *host = list.host(command.host); host && host->isLocked)
                holdAll({}, u"locked"_s, command.host);
        }
        if (const QString first = m_made.listing.commands.front().host; m_made.unread.contains(first))
            holdAll(u"backup-"_s, u"unread"_s, first);
        if (!hasDatabases && m_made.unread.isEmpty())
            m_made.caveat = m_phrases.text({QT_TRANSLATE_NOOP(
                "Wording", "PostgreSQL could not be asked, so databases that a restore has kept are not listed.")});
        std::ranges::stable_sort(m_made.items, {}, &KeptItem::madeAt);
    }

    void describe(KeptItem &item, const std::vector<ProcedureRequest> &unfinished) const
    {
        const auto [title, loss] = keptWordsOf(item);
        const QStringList versions = item.name.section(u'-', 1).split(u"-to-"_s);
        item.title = m_phrases.text({title});
        item.loss = m_phrases.say({loss}, {{"from", versions.front()}, {"to", versions.back()}});
        const auto open = std::ranges::find_if(unfinished, std::bind_front(isNeededBy, std::cref(item)));
        if (open != unfinished.end())
            item.need = m_phrases.say(
                {QT_TRANSLATE_NOOP("Wording",
                                   "An unfinished procedure needs it. Finish or abort that first: {journal}")},
                {{"journal", Wording::plain(open->values.value(CleanUp::JournalKey), 400)}});
    }

private:
    void add(const QString &host, const KeptList::Place &place)
    {
        auto item = std::ranges::find(m_made.items, place.item, &KeptItem::name);
        if (item == m_made.items.end())
            item = m_made.items.insert(item, {.name = place.item, .madeAt = place.madeAt});
        // All nodes see the same folder of uploads.
        const bool isShared = place.path.contains("/.rollcall-"_L1) &&
                              std::ranges::count(item->places, place.path, &KeptItem::Place::path) > 0;
        constexpr qint64 Largest = qint64{1} << 60; // a host may claim any size
        item->bytes = std::min(Largest, item->bytes + (isShared ? 0 : place.kiB * 1024));
        item->places.push_back({host, place.path});
        if (!place.need.isEmpty())
            hold(*item, place.need, host);
        if (place.isUnlisted)
            addDoubt(*item, place, host);
    }

    void addDoubt(KeptItem &item, const KeptList::Place &place, const QString &host) const
    {
        if (item.doubt.isEmpty())
            item.doubt = m_phrases.text({QT_TRANSLATE_NOOP(
                "Wording", "Rollcall has no list of this, so look at what it holds before you delete it.")});
        if (!place.content.isEmpty())
            item.doubt += u"\n%1: %2: %3"_s.arg(Wording::plain(host, 64), place.path, place.content.join(u", "_s));
    }

    void hold(KeptItem &item, const QString &need, const QString &host) const
    {
        if (item.need.isEmpty())
            item.need = m_phrases.say({sentenceOfNeed(need)}, {{"host", Wording::plain(host, 64)}});
    }

    void holdAll(const QString &prefix, const QString &need, const QString &host)
    {
        for (KeptItem &item : m_made.items) {
            if (item.name.startsWith(prefix))
                hold(item, need, host);
        }
    }

    CleanUp &m_made;
    Phrases m_phrases;
};

/// Marks the items, and tells the steps which hosts have them.
Result<void> chooseItems(CleanUp &list, const QStringList &names, ProcedureRequest &stage)
{
    for (KeptItem &item : list.items)
        item.isChosen = names.contains(item.name);
    double bytes = 0;
    QStringList unlisted;
    for (const QString &name : names) {
        const auto item = std::ranges::find(list.items, name, &KeptItem::name);
        if (item == list.items.end())
            return Error{u"procedure.value"_s, u"%1 is not in the list."_s.arg(Wording::plain(name))};
        if (!item->need.isEmpty())
            return Error{u"procedure.value"_s, name + u": "_s + item->need};
        bytes += double(item->bytes);
        if (!item->doubt.isEmpty())
            unlisted << name;
        for (const KeptItem::Place &place : item->places) {
            QString &has = stage.values[place.host == "database"_L1 ? u"databaseHasChosen"_s
                                                                    : QString(place.host + u".hasChosen"_s)];
            if (has != "database"_L1) // which the script then must be able to ask
                has = place.isFolder() ? u"folders"_s : u"database"_s;
        }
    }
    stage.values.insert(CleanUp::ChosenKey, names.join(u' '));
    stage.values.insert(u"unlistedItems"_s, unlisted.join(u' '));
    stage.values.insert(u"keptSize"_s, CleanUp::sizeText(qint64(std::min(bytes, 1e18))));
    return {};
}

Result<ProcedurePlan> cleanUpSteps(CleanUp &list, Preparation &made, const GuideRequest &request,
                                   const ProcedureBook &book, const Wording &wording)
{
    QStringList names = made.stage.values.take(CleanUp::ChosenKey).split(u' ', Qt::SkipEmptyParts);
    names.removeDuplicates();
    // Where only the nodes have logins, the database is likely one without a shell.
    if (made.file->ssh.database.isEmpty() && !made.file->settings(TargetId{0}).ssh.isEmpty())
        made.stage.values.insert(u"listsDatabaseHost"_s, u"no"_s);
    const Result<ProcedurePlan> listing = book.plan(*made.file, made.stage);
    if (!listing)
        return listing.error();
    list.listing = listing.value().steps.front();
    KeptItems items(list, wording);
    items.gather(request.kept ? *request.kept : KeptList());
    for (KeptItem &item : list.items)
        items.describe(item, request.unfinished);
    if (names.isEmpty())
        return Error{u"procedure.nothing_chosen"_s, u"nothing is chosen"_s};
    const Result<void> chosen = chooseItems(list, names, made.stage);
    return chosen ? book.plan(*made.file, made.stage) : chosen.error();
}

} // namespace

QString CleanUp::sizeText(qint64 bytes)
{
    return QLocale::c().formattedDataSize(bytes, 1, QLocale::DataSizeTraditionalFormat);
}

void prepareCleanUp(Preparation &made, const GuideRequest &request, const ProcedureBook &book, const Wording &wording)
{
    CleanUp list;
    made.steps = std::make_shared<const Result<ProcedurePlan>>(cleanUpSteps(list, made, request, book, wording));
    made.cleanUp = std::make_shared<const CleanUp>(std::move(list));
    if (!made.steps->ok() && made.steps->error().code != "procedure.nothing_chosen"_L1)
        made.decision = Plan::Decision::Refuse;
}

} // namespace rollcall
