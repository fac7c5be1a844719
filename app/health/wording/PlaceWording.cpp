// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/PlaceWording.h"
#include "health/model/Activity.h"
#include "stacks/PlaceKinds.h"

namespace rollcall {

QString placeTitle(const Phrases &phrases, const QJsonObject &place)
{
    return phrases.text({placeKindNamed(place[u"place"].toString()).title.constData()});
}

/// What users notice, and who else is at the lock.
static QStringList placeDetails(const Phrases &phrases, const QString &nodes, const QJsonObject &place)
{
    constexpr int Hanging = 200;
    const auto shown = [](const QJsonValue &function) {
        return Wording::plain(shortFunction(function.toString(), false), 120);
    };
    QStringList clauses;
    const auto way = std::ranges::find_if(activityWays(), [&place](const ActivityWay &each) {
        return each.handlers.contains(place[u"handler"].toString());
    });
    if (way != activityWays().end()) {
        const bool hangs = place[u"locked"].toBool() && place[u"waiting"].toInt() >= Hanging;
        if (const QByteArray &loss = hangs ? way->activity->failing : way->activity->slow; !loss.isEmpty())
            clauses << phrases.say({QT_TRANSLATE_NOOP("Wording", "on {nodes}, {loss}")},
                                   {{"nodes", nodes}, {"loss", phrases.text({loss.constData()})}});
    }
    if (place.contains(u"writer"))
        clauses << phrases.say({QT_TRANSLATE_NOOP("Wording", "{function} probably waits for the same lock")},
                               {{"function", shown(place[u"writer"])}});
    if (const QJsonObject holder = place[u"holder"].toObject(); !holder.isEmpty())
        clauses << phrases.say(
            {QT_TRANSLATE_NOOP("Wording", "the goroutine that probably holds the lock is {doing}, in {function}")},
            {{"doing", placeTitle(phrases, holder)}, {"function", shown(holder[u"function"])}});
    if (place.contains(u"stopping"))
        clauses << phrases.say(
            {QT_TRANSLATE_NOOP("Wording",
                               "they have waited for up to {minutes} min, and probably hold up the server's stop")},
            {{"minutes", phrases.figure(place[u"waitMinutes"].toDouble())}});
    return clauses;
}

QString placeClause(const Phrases &phrases, const QString &nodes, const QJsonObject &place)
{
    const bool isJava = place[u"java"].toBool();
    const char *text =
        QT_TRANSLATE_NOOP("Wording", "{waiting} of {total} goroutines on {nodes} are {doing}, in {function}");
    if (place.contains(u"deadlocked"))
        text = QT_TRANSLATE_NOOP("Wording", "the threads {threads} on {nodes} are in a deadlock");
    else if (isJava)
        text = QT_TRANSLATE_NOOP("Wording", "{waiting} of {total} threads on {nodes} are {doing}, in {function}");
    else if (place.contains(u"before"))
        text = QT_TRANSLATE_NOOP("Wording",
                                 "{waiting} goroutines on {nodes} are {doing}, in {function} ({before} earlier)");
    const QString clause =
        phrases.say({text}, {{"nodes", nodes},
                             {"waiting", phrases.figure(place[u"waiting"].toDouble())},
                             {"total", phrases.figure(place[u"goroutines"].toDouble())},
                             {"before", phrases.figure(place[u"before"].toDouble())},
                             {"threads", phrases.list(namesIn(place[u"deadlocked"]))},
                             {"doing", placeTitle(phrases, place)},
                             {"function", Wording::plain(shortFunction(place[u"function"].toString(), isJava), 120)}});
    return phrases.joined(QStringList{clause} + placeDetails(phrases, nodes, place));
}

} // namespace rollcall
