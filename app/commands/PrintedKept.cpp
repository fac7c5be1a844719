// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/PrintedKept.h"

#include <QJsonArray>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

template <class IsMeant>
QString keptSection(const QString &heading, const CleanUp &list, IsMeant isMeant)
{
    QString text;
    for (const CleanUp::Item &item : list.items) {
        if (!isMeant(item))
            continue;
        text += u"\n  %1  %2  %3\n"_s.arg(
            item.name.leftJustified(32), item.madeAt.toString(u"yyyy-MM-dd HH:mm 'UTC'"_s),
            item.bytes > 0 ? CleanUp::sizeText(item.bytes).rightJustified(9) : u"        -"_s);
        text += u"    %1. %2\n"_s.arg(item.title, item.need.isEmpty() ? item.loss : item.need);
        for (const CleanUp::Item::Place &place : item.places)
            text += u"    %1: %2%3\n"_s.arg(Wording::plain(place.host, 64),
                                            place.isFolder() ? QString() : u"the database "_s, place.path);
        if (item.need.isEmpty() && !item.doubt.isEmpty())
            text += u"    %1\n"_s.arg(QString(item.doubt).replace(u'\n', u"\n      "_s));
    }
    return text.isEmpty() ? text : QString(heading + u'\n' + text + u'\n');
}

QString unreadText(const CleanUp &list, bool isDetailed)
{
    if (list.unread.isEmpty())
        return {};
    QString text = u"Not read: %1.\nWith an ssh login, agree in a terminal or add --trust. Without one, run the script "
                   "that --details prints, and pass its output with --host-output FILE.\n"_s.arg(
                       Wording::plain(list.unread.join(u", "_s), 400));
    for (const ProcedureCommand &command : list.listing.commands) {
        if (isDetailed && list.unread.contains(command.host))
            text += u"\n# On %1\n%2\n"_s.arg(Wording::plain(command.host, 64), command.run);
    }
    return text;
}

bool isOffered(const CleanUp::Item &item)
{
    return item.need.isEmpty();
}

} // namespace

QString printedKeptText(const CleanUp &list, const QString &command, bool isDetailed)
{
    QString text = keptSection(u"Can be deleted"_s, list, isOffered) +
                   keptSection(u"Still needed"_s, list, std::not_fn(isOffered));
    if (std::ranges::any_of(list.items, isOffered))
        text += u"To delete some, name them:\n  %1 ITEM... --run\n"_s.arg(command);
    else if (list.isRead())
        text += u"There is nothing to delete.\n"_s;
    if (!list.caveat.isEmpty())
        text += list.caveat + u'\n';
    return text + unreadText(list, isDetailed);
}

QString printedChosenText(const CleanUp &list)
{
    return u'\n' + keptSection(u"To be deleted"_s, list, std::mem_fn(&CleanUp::Item::isChosen)).trimmed() + u'\n';
}

void addKeptJson(QJsonObject &plan, const CleanUp &list)
{
    QJsonArray items;
    for (const CleanUp::Item &item : list.items) {
        QJsonArray places;
        for (const CleanUp::Item::Place &place : item.places)
            places.append(
                QJsonObject{{u"host"_s, place.host}, {place.isFolder() ? u"folder"_s : u"database"_s, place.path}});
        items.append(QJsonObject{{u"name"_s, item.name},
                                 {u"title"_s, item.title},
                                 {u"at"_s, item.madeAt.toString(Qt::ISODate)},
                                 {u"bytes"_s, item.bytes > 0 ? QJsonValue(item.bytes) : QJsonValue()},
                                 {u"places"_s, places},
                                 {u"loss"_s, item.loss},
                                 {u"unlisted"_s, item.doubt.isEmpty() ? QJsonValue() : QJsonValue(item.doubt)},
                                 {u"needed"_s, isOffered(item) ? QJsonValue() : QJsonValue(item.need)}});
    }
    QJsonArray unread;
    for (const ProcedureCommand &command : list.listing.commands) {
        if (list.unread.contains(command.host))
            unread.append(QJsonObject{{u"host"_s, command.host}, {u"command"_s, command.run}});
    }
    plan.insert(u"kept"_s, items);
    plan.insert(u"unread"_s, unread);
}

} // namespace rollcall
