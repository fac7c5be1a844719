// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "stacks/Places.h"
#include <QJsonArray>
#include <QRegularExpression>
#include <algorithm>
#include <cmath>
#include <map>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

using Role = PlaceKind::Role;
using PlaceMap = std::map<QString, WaitPlace>;

constexpr int Noticeable = 30;
constexpr int Many = 50;
constexpr int ManyThreads = 20; ///< threads come in small pools
constexpr int SuddenGrowth = 100;
constexpr int Crowd = 1000;

PlaceMap placeMapOf(const StackDump *dump)
{
    PlaceMap places;
    if (!dump)
        return places;
    std::map<std::pair<QString, QString>, int> byCaller;
    for (const StackGroup &group : dump->groups)
        byCaller[{group.kind->id, group.function}] += group.count;
    for (StackGroup group : dump->groups) {
        if (group.stack.isEmpty())
            continue;
        // Callers that are too few by themselves add up in the library that they share.
        const bool isMainCaller = dump->isJava && byCaller[{group.kind->id, group.function}] >= ManyThreads;
        if (dump->isJava && !isMainCaller)
            group.function = ownFunctionOf(group.stack, true);
        // Kinds that only a state shows are no part of the key, because `debug=1` has no states.
        const bool isVague = group.kind->isGeneral && group.kind->many == 0 && group.kind->role == Role::Work;
        const QString key = (isVague ? QString() : group.kind->id) + u' ' +
                            (group.kind->role == Role::Database && !isMainCaller ? QString() : group.function);
        const auto [at, isNew] = places.try_emplace(key, WaitPlace{group});
        if (isNew)
            continue;
        at->second.count += group.count;
        at->second.longWaiters += group.longWaiters;
        at->second.waitMinutes = std::max(at->second.waitMinutes, group.waitMinutes);
    }
    return places;
}

/// A part of a dump proves nothing about how few there were.
std::optional<int> countIn(const StackDump *dump, const PlaceMap &places, const QString &key)
{
    if (!dump || dump->isPartial)
        return std::nullopt;
    return places.contains(key) ? places.at(key).count : 0;
}

/// A worker waits to receive, in a function that is named like one or in the one that it was started with.
bool isIdleWorker(const WaitPlace &place, const StackDump &dump)
{
    static const QRegularExpression named(uR"(work|consume|pool|loop|queue|\.run$)"_s,
                                          QRegularExpression::CaseInsensitiveOption);
    if (place.kind->many > 0 || place.state.startsWith(u"chan send") || place.state.contains(u"nil chan"))
        return false;
    const auto own = std::ranges::count_if(
        place.stack, [&dump](const QString &each) { return !isStandardFunction(each, dump.isJava); });
    const bool isMost = place.count >= 4 * Many && place.count > dump.total / 2;
    return place.kind->role == Role::Idle || own == 0 || (own == 1 && !isMost && !dump.isJava) ||
           (own <= 3 && shortFunction(place.function, dump.isJava).contains(named));
}

bool isStuck(const WaitPlace &place, const StackDump &dump)
{
    if (place.kind->role == Role::Client || place.kind->role == Role::WebSocket)
        return false;
    if (place.kind->many > 0 && place.count >= (dump.isJava ? ManyThreads : place.kind->many))
        return true;
    const bool isIdle = isIdleWorker(place, dump);
    if (dump.isJava)
        return !isIdle && place.count >= ManyThreads && place.count >= dump.total / 4;
    if (place.growth() >= SuddenGrowth && place.growth() >= place.count / 2)
        return true;
    // Dumps may be seconds apart, in which a slow leak adds only a few.
    const bool isPool = isIdle && (place.kind->role == Role::Idle || !place.state.isEmpty()) && place.growth() <= 0;
    return (!isPool && place.count >= Crowd && place.count > dump.total / 2) || (!isIdle && place.longWaiters >= Many);
}

bool isOnePerWebSocket(const WaitPlace &place, double websockets)
{
    return websockets >= Noticeable && place.kind->many == 0 && place.kind->role != Role::Client &&
           std::abs(place.count - websockets) <= 0.05 * websockets;
}

void judgePlace(WaitPlace &place, const StackDump &dump, std::optional<double> websockets)
{
    place.isOfWebSockets = place.kind->role == Role::WebSocket
                               ? !websockets || place.count <= 1.5 * *websockets + Noticeable
                               : isOnePerWebSocket(place, websockets.value_or(0));
    if (place.isOfWebSockets || place.kind->role == Role::Companion)
        return;
    const auto exceeds = [&place](std::optional<int> other) {
        return other && place.count - *other >= std::max(Noticeable, *other);
    };
    place.isStuck = isStuck(place, dump);
    const bool isMost = !place.peer && place.count >= Many && place.count > dump.total / 2;
    place.isExcess = place.isStuck || isMost || exceeds(place.peer) || exceeds(place.before);
}

/// The function that answers an HTTP request, as the server's metrics name it: `createPost`. May be empty.
QString handlerOf(const QStringList &stack)
{
    static const QRegularExpression plain(uR"(/\w+\.([a-z]\w+)$)"_s);
    QString handler;
    for (const QString &function : stack) {
        if (function.endsWith(u".ServeHTTP") || function == u"net/http.(*conn).serve")
            return handler;
        if (const auto match = plain.match(function); match.hasMatch() && !isStandardFunction(function, false))
            handler = match.captured(1);
    }
    return {};
}

/// A Go dump does not name locks. A single goroutine that has got past the same function probably holds it, and a
/// writer in a method of the same type keeps new readers out.
void addLockParties(const StackDump &dump, const WaitPlace &place, QJsonObject &evidence)
{
    const QString type = place.function.left(place.function.lastIndexOf(u").") + 1);
    const auto has = [](const StackGroup &group, QStringView lock) { return group.stack.contains(lock); };
    std::vector<const StackGroup *> inside;
    for (const StackGroup &group : dump.groups) {
        if (group.function == place.function)
            continue;
        if (!type.isEmpty() && group.function.startsWith(type) && has(group, u"sync.(*RWMutex).Lock") &&
            has(place, u"sync.(*RWMutex).RLock"))
            evidence.insert(u"writer", group.function);
        else if (group.stack.contains(place.function))
            inside.push_back(&group);
    }
    if (inside.size() == 1 && inside.front()->count == 1)
        evidence.insert(u"holder",
                        QJsonObject{{u"place"_s, inside.front()->kind->id}, {u"function"_s, inside.front()->function}});
}

/// While a server stops, a few goroutines are enough to hold it up. Those that have waited since its start are idle.
bool holdsUpStop(const WaitPlace &place, const StackDump &dump)
{
    static const QRegularExpression stops(uR"(\.(Shutdown|Stop)\w*$)"_s);
    const auto isStopping = [](const StackGroup &group) {
        return group.stack.contains(u"main.main") && !group.stack.filter(stops).isEmpty();
    };
    return place.longWaiters > 0 && place.kind->role <= Role::Database && !isIdleWorker(place, dump) &&
           !isStopping(place) && std::ranges::any_of(dump.groups, isStopping) &&
           std::ranges::any_of(dump.groups, [&place](const auto &each) {
               return each.waitMinutes > place.waitMinutes.value_or(0) + 1;
           });
}

std::vector<WaitPlace> oneForEachKind(const std::vector<WaitPlace> &places)
{
    const auto add = [](std::optional<int> &sum, std::optional<int> more) {
        sum = sum && more ? std::optional(*sum + *more) : std::nullopt;
    };
    std::vector<WaitPlace> rows;
    for (const WaitPlace &place : places) {
        const auto row = place.isExcess || place.kind->isGeneral
                             ? rows.end()
                             : std::ranges::find_if(rows, [&place](const auto &each) {
                                   return each.kind == place.kind && !each.isExcess;
                               });
        if (row == rows.end()) {
            rows.push_back(place);
            continue;
        }
        row->count += place.count;
        add(row->before, place.before);
        add(row->peer, place.peer);
    }
    const auto usual = std::ranges::find(rows, false, &WaitPlace::isExcess);
    std::ranges::stable_sort(usual, rows.end(), std::greater(), &WaitPlace::count);
    return rows;
}

} // namespace

std::vector<WaitPlace> placesOf(const StackDump &dump, const DumpBaseline &baseline)
{
    const PlaceMap before = placeMapOf(baseline.before);
    const PlaceMap peer = placeMapOf(baseline.peer);
    std::vector<WaitPlace> places;
    for (auto &[key, place] : placeMapOf(&dump)) {
        place.before = countIn(baseline.before, before, key);
        place.peer = countIn(baseline.peer, peer, key);
        if (const auto old = before.find(key); old != before.end() && place.state.isEmpty()) {
            place.state = old->second.state;
            place.waitMinutes = old->second.waitMinutes;
            place.longWaiters = std::min(place.count, old->second.longWaiters);
        }
        judgePlace(place, dump, baseline.websockets);
        places.push_back(std::move(place));
    }
    std::ranges::stable_sort(places, std::greater(), [](const WaitPlace &place) {
        const bool grows = place.isExcess && place.growth() >= Noticeable / 3;
        return std::tuple(place.isExcess, grows, place.isStuck, grows ? place.growth() : place.count);
    });
    return places;
}

QJsonObject placeEvidence(const StackDump &dump, const WaitPlace &place)
{
    QJsonObject evidence{{u"goroutines"_s, dump.total},
                         {u"waiting"_s, place.count},
                         {u"function"_s, place.function},
                         {u"place"_s, place.kind->id},
                         {u"locked"_s, place.kind->id == u"lock"}};
    if (dump.isJava)
        evidence.insert(u"java", true);
    if (place.growth() > 0)
        evidence.insert(u"before", place.count - place.growth());
    if (place.peer)
        evidence.insert(u"onPeer", *place.peer);
    if (const int minutes = place.waitMinutes.value_or(0); minutes > 0)
        evidence.insert(u"waitMinutes", minutes);
    return evidence;
}

std::vector<QJsonObject> stuckEvidence(const std::vector<StackDump> &dumps)
{
    std::vector<QJsonObject> all;
    if (dumps.empty())
        return all;
    const StackDump &dump = dumps.back();
    for (const WaitPlace &place : placesOf(dump, {.before = dumps.size() > 1 ? &dumps.front() : nullptr})) {
        const bool holdsStop = all.empty() && holdsUpStop(place, dump);
        if ((!place.isStuck && !holdsStop) || all.size() == 3)
            continue;
        QJsonObject &evidence = all.emplace_back(placeEvidence(dump, place));
        if (holdsStop)
            evidence.insert(u"stopping", true);
        if (const QString handler = handlerOf(place.stack); !handler.isEmpty())
            evidence.insert(u"handler", handler);
        if (place.kind->id == u"lock" && !dump.isJava)
            addLockParties(dump, place, evidence);
    }
    if (!dump.deadlocked.isEmpty())
        all.insert(all.begin(), QJsonObject{{u"goroutines"_s, dump.total},
                                            {u"waiting"_s, dump.deadlocked.size()},
                                            {u"function"_s, dump.deadlockFunction},
                                            {u"locked"_s, true},
                                            {u"java"_s, true},
                                            {u"deadlocked"_s, QJsonArray::fromStringList(dump.deadlocked)}});
    return all;
}

QJsonArray listedPlaces(const StackDump &dump, const std::vector<WaitPlace> &places, qsizetype most)
{
    QJsonArray listed;
    for (const WaitPlace &place : oneForEachKind(places)) {
        QJsonObject json = placeEvidence(dump, place);
        if (place.before)
            json.insert(u"before", *place.before);
        json.insert(u"stack", QJsonArray::fromStringList(place.stack));
        json.insert(u"sources", QJsonArray::fromStringList(place.sources));
        json.insert(u"excess", place.isExcess);
        json.insert(u"lasting", place.isStuck && place.before >= (place.kind->many > 0 ? place.kind->many : Crowd));
        listed.append(json);
        if (listed.size() == most)
            break;
    }
    return listed;
}

QString placeKeyOf(const QJsonObject &listed)
{
    const QString kind = listed[u"place"].toString();
    const bool isOfKind = !listed[u"excess"].toBool() && !placeKindNamed(kind).isGeneral;
    return isOfKind ? kind : QString(kind + u' ' + listed[u"function"].toString());
}

DumpSummary dumpSummary(const StackDump &dump, const DumpBaseline &baseline)
{
    constexpr qsizetype MostPlaces = 6, MostFrames = 32;
    std::vector<WaitPlace> places = placesOf(dump, baseline);
    int ofWebSockets = 0;
    int perWebSocket = 0;
    for (WaitPlace &place : places) {
        place.stack = place.stack.mid(0, MostFrames);
        place.sources = place.sources.mid(0, MostFrames);
        ofWebSockets += place.isOfWebSockets ? place.count : 0;
        perWebSocket += isOnePerWebSocket(place, baseline.websockets.value_or(0)) ? 1 : 0;
    }
    // A reader and a writer; one alone is a coincidence.
    return {dump.total, ofWebSockets, perWebSocket >= 2 ? perWebSocket : 0, listedPlaces(dump, places, MostPlaces)};
}

} // namespace rollcall
