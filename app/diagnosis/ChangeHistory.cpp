// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ChangeHistory.h"

#include <QJsonArray>
#include <algorithm>
#include <ranges>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Each node is read at its own time.
constexpr qint64 SeenTogether = qint64{2} * 60'000;
/// A change that goes from node to node, as an upgrade does.
constexpr qint64 RolledOutWithin = qint64{30} * 60'000;
constexpr qint64 IncidentWithin = qint64{10} * 60'000;

std::vector<ChangeEntry::Row> changeRowsOf(const HistoryEvent &event)
{
    using enum ChangeEntry::Row::Kind;
    const QJsonObject &facts = event.facts;
    const auto side = [&facts](QStringView name) {
        return facts[name].toString().isEmpty() ? QJsonValue() : facts[name];
    };
    const bool isOn = facts[u"enabled"].toBool();
    switch (event.kind) {
    case HistoryEvent::Kind::VersionChange:
        return {{Version, {}, side(u"from"), side(u"to")}};
    case HistoryEvent::Kind::PluginChange:
        if (facts.contains(u"enabled"))
            return {{PluginState, facts[u"plugin"].toString(), !isOn, isOn}};
        return {{Plugin, facts[u"plugin"].toString(), side(u"from"), side(u"to")}};
    case HistoryEvent::Kind::ConfigChange:
        break;
    default:
        return {};
    }
    if (!facts.contains(u"keys"))
        return {{Hash, {}, side(u"from"), side(u"to")}};
    std::vector<ChangeEntry::Row> rows;
    for (const QJsonValue key : facts[u"keys"].toArray()) {
        const QJsonValue values = facts[u"values"][key.toString()];
        rows.push_back({Setting, key.toString(), values[0], values[1], facts[u"file"].toString()});
    }
    return rows;
}

std::span<const HistoryEvent> eventsWithin(std::span<const HistoryEvent> events, qint64 from, qint64 to)
{
    const auto first = std::ranges::lower_bound(events, from, {}, &HistoryEvent::at);
    return {first, std::ranges::upper_bound(first, events.end(), to, {}, &HistoryEvent::at)};
}

bool isAboutSame(const ChangeEntry::Row &one, const ChangeEntry::Row &other)
{
    return one.kind == other.kind && one.key == other.key;
}

class ChangeEntries
{
public:
    explicit ChangeEntries(std::span<const HistoryEvent> events) : m_events(events)
    {
        for (const HistoryEvent &event : events) {
            if (event.kind == HistoryEvent::Kind::WatchStarted)
                m_watchBegan = event.at;
            else if (!event.isOnlyOfHash() || !isExplained(event))
                add(event);
        }
        for (ChangeEntry &entry : m_entries)
            linkIncident(entry);
    }

    std::vector<ChangeEntry> newestFirst() && { return {m_entries.rbegin(), m_entries.rend()}; }

private:
    bool isExplained(const HistoryEvent &hash) const
    {
        return std::ranges::any_of(eventsWithin(m_events, hash.at - SeenTogether, hash.at + SeenTogether),
                                   [&hash](const HistoryEvent &other) { return other.explainsHashOf(hash.target); });
    }

    void add(const HistoryEvent &event)
    {
        std::vector<ChangeEntry::Row> rows = changeRowsOf(event);
        const bool wasUnwatched = event.notBefore > 0 && event.notBefore < m_watchBegan;
        std::erase_if(rows, [&](const ChangeEntry::Row &row) { return joinPeers(row, event, wasUnwatched); });
        if (rows.empty())
            return;
        // A change and its undoing stay apart, however soon that came.
        const auto changesAgain = [&](const ChangeEntry::Row &earlier) {
            return earlier.nodes.contains(event.target) &&
                   std::ranges::any_of(rows, [&](const auto &row) { return isAboutSame(row, earlier); });
        };
        if (m_entries.empty() || m_entries.back().wasUnwatched != wasUnwatched ||
            event.at - m_entries.back().at >= SeenTogether || std::ranges::any_of(m_entries.back().rows, changesAgain))
            m_entries.push_back({.at = event.at, .wasUnwatched = wasUnwatched});
        ChangeEntry &entry = m_entries.back();
        for (ChangeEntry::Row &row : rows) {
            row.nodes = {event.target};
            entry.rows.push_back(std::move(row));
        }
        entry.lastAt = event.at;
        entry.moreSettings = std::max(entry.moreSettings, event.facts[u"more"].toInt());
        if (wasUnwatched || event.isSeenLate())
            entry.notBefore = entry.notBefore > 0 ? std::min(entry.notBefore, event.notBefore) : event.notBefore;
    }

    /// False unless other nodes have lately made the same change.
    bool joinPeers(const ChangeEntry::Row &row, const HistoryEvent &event, bool wasUnwatched)
    {
        for (ChangeEntry &entry : m_entries | std::views::reverse) {
            if (event.at - entry.lastAt >= RolledOutWithin)
                break;
            for (ChangeEntry::Row &earlier : entry.rows) {
                if (!isAboutSame(row, earlier))
                    continue;
                if (earlier.nodes.contains(event.target))
                    return false;
                if (earlier.before == row.before && earlier.after == row.after && entry.wasUnwatched == wasUnwatched) {
                    earlier.nodes.append(event.target);
                    entry.lastAt = event.at;
                    return true;
                }
            }
        }
        return false;
    }

    /// Of a change whose time is only roughly known, nobody can say what came soon after.
    void linkIncident(ChangeEntry &entry) const
    {
        const auto after = eventsWithin(m_events, entry.at, entry.lastAt + IncidentWithin);
        const auto opened = std::ranges::find(after, HistoryEvent::Kind::IncidentOpened, &HistoryEvent::kind);
        const bool isDated = entry.notBefore == 0 || entry.at - entry.notBefore < RolledOutWithin;
        if (isDated && opened != after.end())
            entry.incident = *opened;
    }

    std::span<const HistoryEvent> m_events;
    std::vector<ChangeEntry> m_entries;
    qint64 m_watchBegan = 0;
};

} // namespace

std::vector<ChangeEntry> changeHistory(std::span<const HistoryEvent> events)
{
    return ChangeEntries(events).newestFirst();
}

} // namespace rollcall
