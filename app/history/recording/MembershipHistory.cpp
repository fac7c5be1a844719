// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/recording/MembershipHistory.h"

#include "history/recording/PackedContent.h"
#include "history/recording/RecordingFile.h"

#include <QSqlQuery>
#include <QVariant>
#include <algorithm>
#include <limits>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int MostMembershipStates = 2000;
/// After a gap, the first sweep takes a moment, in which the old standing no longer counts.
constexpr qint64 SweepAfterGap = 60'000;
/// Nodes notice a loss one after the other, first as a suspicion. Within this time, that is one change.
constexpr qint64 OneChange = 60'000;
/// The lists of all nodes are read within this time, at the default interval.
constexpr qint64 OneRound = 20'000;

/// Absent if the span is no news.
std::optional<MembershipChange> changeAt(const std::vector<MemberSpan> &spans, std::size_t index)
{
    using Kind = MemberStanding::Kind;
    const MemberSpan &span = spans[index];
    const Kind kind = span.standing.kind;
    const MemberStanding before = index == 0 ? MemberStanding{Kind::Member} : spans[index - 1].standing;
    const MemberSpan *next = index + 1 < spans.size() && spans[index + 1].from == span.to ? &spans[index + 1] : nullptr;
    const bool isAway = span.standing.isAway();
    const bool returns = !isAway && before.isAway();
    if (kind == before.kind || (!returns && kind == Kind::Member))
        return std::nullopt;
    return MembershipChange{.at = span.from,
                            .nodes = {},
                            .standing = returns ? MemberStanding{Kind::Member} : span.standing,
                            .isExact = index > 0 && span.from - spans[index - 1].to < SweepAfterGap,
                            .lasted = next && !returns ? span.to - span.from : 0};
}

/// Nodes that lose each other are one change, and so are nodes that the same peers lose. `change` is of one node.
bool joinEarlier(std::vector<MembershipChange> &changes, const MembershipChange &change)
{
    for (auto other = changes.rbegin(); other != changes.rend() && change.at - other->at < OneRound; ++other) {
        if (other->nodes.contains(change.nodes.front()))
            return false;
        const QStringList &doubters = change.standing.doubters;
        const bool isMutual = other->nodes == doubters && other->standing.doubters == change.nodes;
        if (other->standing.kind != change.standing.kind || (!isMutual && other->standing.doubters != doubters))
            continue;
        other->nodes << change.nodes;
        if (isMutual)
            other->standing.doubters = other->nodes;
        const bool endsAlike =
            other->lasted > 0 && change.lasted > 0 && std::abs(other->lasted - change.lasted) < OneRound;
        other->lasted = endsAlike ? std::max(other->lasted, change.lasted) : 0;
        return true;
    }
    return false;
}

} // namespace

MembershipHistory MembershipHistory::read(const QString &recording, const RecordingOutline &outline)
{
    MembershipHistory history;
    const auto database = Database::open(recording, recordingSchema(), Database::Mode::Salvage);
    if (!database)
        return history;
    QSqlQuery find(database.value()->connection());
    find.setForwardOnly(true);
    QSqlError error;
    if (!runStatement(find,
                      u"SELECT utc, content FROM change WHERE id IN (SELECT id FROM change WHERE utc >= "
                      "coalesce((SELECT max(utc) FROM change WHERE utc <= ?), 0) ORDER BY utc DESC LIMIT ?) ORDER BY "
                      "utc, id"_s,
                      {std::min(outline.begin, outline.end.addDays(-1)).toMSecsSinceEpoch(), MostMembershipStates},
                      error))
        return history;
    bool hasRow = find.next();
    // An exported recording lacks the change that led to its first state.
    if (outline.first && std::ssize(outline.changes) < MostMembershipStates &&
        (!hasRow || find.value(0).toLongLong() > outline.first->utc.toMSecsSinceEpoch()))
        history.add(outline.first->utc.toMSecsSinceEpoch(), *outline.first);
    OutlineReader reader;
    for (; hasRow; hasRow = find.next()) {
        StateChange change;
        reader.read(packedcontent::unpacked(find.value(1).toByteArray()).value_or(QByteArray()), State::Unknown,
                    change);
        history.add(find.value(0).toLongLong(), *change.state);
    }
    // The last state does not hold for the time that is damaged.
    return find.lastError().isValid() ? MembershipHistory() : history;
}

void MembershipHistory::add(qint64 at, const ClusterState &state)
{
    MemberStandings standings = storedStandingsOf(state);
    for (const TargetStatePtr &target : state.targets) {
        if (target->settings.isNode() && !m_spans.contains(target->settings.name) &&
            standings.contains(target->settings.name))
            m_nodes << target->settings.name;
    }
    for (const auto &[node, spans] : m_spans)
        standings.try_emplace(node);
    const auto isAway = [&standings](const QString &node) { return standings.at(node).isAway(); };
    for (const auto &[node, standing] : standings) {
        std::vector<MemberSpan> &spans = m_spans[node];
        if (!spans.empty() && spans.back().standing.kind == standing.kind) {
            if (standing.doubters.size() > spans.back().standing.doubters.size())
                spans.back().standing = standing;
            continue;
        }
        if (!spans.empty()) {
            MemberSpan &last = spans.back();
            last.to = at;
            if (last.standing.isAway() != standing.isAway())
                m_turns.insert(at);
            // A node that is being cut off suspects all the others, which is no news about them.
            if (standing.kind == MemberStanding::Kind::Member && !last.standing.isAway() &&
                at - last.from < OneChange && !last.standing.doubters.isEmpty() &&
                std::ranges::all_of(last.standing.doubters, isAway))
                last.standing = standing;
        }
        spans.push_back({at, std::numeric_limits<qint64>::max(), standing});
    }
}

std::vector<MemberSpan> MembershipHistory::spans(const QString &node, qint64 until,
                                                 const std::vector<RecordingGap> &gaps) const
{
    std::vector<MemberSpan> seen;
    const auto all = m_spans.find(node);
    if (all == m_spans.end())
        return seen;
    for (MemberSpan span : all->second) {
        if (span.from > until || span.standing.kind == MemberStanding::Kind::Unknown)
            continue;
        const qint64 end = std::exchange(span.to, std::min(span.to, until + 1));
        for (const RecordingGap &gap : gaps) {
            const qint64 from = gap.begin.toMSecsSinceEpoch();
            const qint64 to = gap.end.toMSecsSinceEpoch();
            if (to <= span.from || from >= span.to)
                continue;
            if (from > span.from)
                seen.push_back({span.from, from, span.standing});
            span.from = end - to < SweepAfterGap || to >= until ? span.to : to;
        }
        if (span.from < span.to)
            seen.push_back(std::move(span));
    }
    return settled(std::move(seen));
}

std::vector<MemberSpan> MembershipHistory::settled(std::vector<MemberSpan> seen) const
{
    using Kind = MemberStanding::Kind;
    const auto isShort = [](const MemberSpan &span, qint64 limit) { return span.to - span.from < limit; };
    std::vector<MemberSpan> left;
    for (std::size_t i = 0; i < seen.size(); ++i) {
        MemberSpan &span = seen[i];
        // The lists of nodes that leave or return lack the members for a moment, too.
        if (const auto turn = m_turns.lower_bound(span.from - OneRound);
            span.standing.kind == Kind::Disputed && isShort(span, OneChange) && turn != m_turns.end() &&
            *turn < span.from + OneRound)
            span.standing = {Kind::Member};
        if (left.empty() || left.back().to != span.from) {
            left.push_back(span);
            continue;
        }
        MemberSpan &last = left.back();
        const Kind kind = span.standing.kind;
        const bool isLull = !span.standing.isAway() && last.standing.isAway() && isShort(span, OneRound) &&
                            i + 1 < seen.size() && seen[i + 1].from == span.to && seen[i + 1].standing.isAway();
        const bool isInTrouble = kind != Kind::Member && last.standing.kind != Kind::Member;
        const bool isWorse =
            std::pair(span.standing.isAway(), kind) > std::pair(last.standing.isAway(), last.standing.kind);
        if (isInTrouble && isWorse && isShort(last, OneChange)) { // the way into a loss
            const qint64 from = last.standing.isAway() ? last.from : span.from;
            if (left.size() > 1 && left[left.size() - 2].to == last.from)
                left[left.size() - 2].to = from;
            last = {from, span.to, span.standing};
        } else if (kind == last.standing.kind || isLull || (isInTrouble && !isWorse && isShort(span, OneChange))) {
            last.to = span.to;
        } else {
            left.push_back(span);
        }
    }
    return left;
}

std::vector<MembershipChange> MembershipHistory::changes(qint64 from, qint64 until,
                                                         const std::vector<RecordingGap> &gaps) const
{
    std::vector<MembershipChange> single;
    for (const QString &node : m_nodes) {
        const std::vector<MemberSpan> seen = spans(node, until, gaps);
        for (std::size_t i = 0; i < seen.size(); ++i) {
            std::optional<MembershipChange> change = seen[i].to > from ? changeAt(seen, i) : std::nullopt;
            if (!change || (change->at < from && change->standing.kind == MemberStanding::Kind::Member))
                continue;
            change->nodes << node;
            single.push_back(std::move(*change));
        }
    }
    std::ranges::stable_sort(single, {}, &MembershipChange::at);
    std::vector<MembershipChange> changes;
    for (MembershipChange &change : single) {
        if (!joinEarlier(changes, change))
            changes.push_back(std::move(change));
    }
    for (MembershipChange &change : changes) {
        for (QStringList *names : {&change.nodes, &change.standing.doubters})
            std::ranges::sort(*names, {}, [this](const QString &name) { return m_nodes.indexOf(name); });
    }
    std::ranges::reverse(changes);
    return changes;
}

} // namespace rollcall
