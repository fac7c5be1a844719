// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/Rules.h"

#include <algorithm>
#include <array>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// A large cluster that falls apart has thousands of missing links; the islands describe it well enough.
constexpr std::size_t MostLinks = 256;
constexpr std::array Sources{BeliefSource::Api, BeliefSource::Gossip};

/// The member lists of one product's live nodes, from one source.
class Lists
{
public:
    Lists(const RuleInput &input, std::span<const TargetId> peers, BeliefSource source)
        : m_input(input), m_source(source)
    {
        for (const TargetId id : peers) {
            if (input.target(id).hasList(source))
                m_viewers.push_back(id);
        }
    }

    BeliefSource source() const { return m_source; }
    const std::vector<TargetId> &viewers() const { return m_viewers; }
    const MemberView &of(TargetId viewer) const { return *m_input.target(viewer).viewBy(m_source); }
    bool isEvidence(TargetId viewer, TargetId node) const
    {
        return rollcall::isEvidence(of(viewer), m_input.target(node));
    }
    Evidence marked(Evidence evidence) const
    {
        if (m_source == BeliefSource::Gossip)
            evidence.details.set({"source", u"gossip"_s});
        return evidence;
    }

private:
    const RuleInput &m_input;
    BeliefSource m_source;
    std::vector<TargetId> m_viewers;
};

/// Whether the lists of live nodes differ, ignoring nodes that came back after a list was read.
bool doDiffer(const RuleInput &input, const Lists &lists)
{
    const std::vector<TargetId> &viewers = lists.viewers();
    std::set<TargetId> unsure;
    for (const TargetId id : viewers) {
        if (!input.target(id).facts->reachability.beganWhileWatched)
            continue;
        for (const TargetId viewer : viewers) {
            if (!lists.isEvidence(viewer, id))
                unsure.insert(id);
        }
    }
    const auto isSame = [&](const MemberView &first, const MemberView &second) {
        if (first.strangerKeys != second.strangerKeys)
            return false;
        if (unsure.empty())
            return first.nodes == second.nodes;
        const auto sure = [&unsure](const std::vector<TargetId> &nodes) {
            std::vector<TargetId> result;
            std::copy_if(nodes.begin(), nodes.end(), std::back_inserter(result),
                         [&unsure](TargetId id) { return !unsure.contains(id); });
            return result;
        };
        return sure(first.nodes) == sure(second.nodes);
    };
    return std::any_of(viewers.begin() + 1, viewers.end(),
                       [&](TargetId id) { return !isSame(lists.of(viewers.front()), lists.of(id)); });
}

/// A keyword for how the views fit together, which selects the sentence.
QString kindOf(const BeliefShape &shape)
{
    if (shape.islands.size() < 2)
        return shape.isWhole() ? u"views"_s : u"oneWay"_s;
    const bool isOneAgainstAll =
        shape.islands.size() == 2 && (shape.islands.front().size() == 1) != (shape.islands.back().size() == 1);
    if (!isOneAgainstAll)
        return u"islands"_s;
    const TargetId one = (shape.islands.front().size() == 1 ? shape.islands.front() : shape.islands.back()).front();
    const bool isSeen = std::any_of(shape.oneWay.begin(), shape.oneWay.end(),
                                    [one](const MissingLink &link) { return link.from == one; });
    const bool sees = std::any_of(shape.oneWay.begin(), shape.oneWay.end(),
                                  [one](const MissingLink &link) { return link.to == one; });
    if (isSeen && sees)
        return u"islands"_s;
    return isSeen ? u"blind"_s : sees ? u"unseen"_s : u"loner"_s;
}

QList<Evidence::Links::Link> linksOf(const RuleInput &input, const std::vector<MissingLink> &links)
{
    QList<Evidence::Links::Link> result;
    for (const MissingLink &link : std::span(links).first(std::min(links.size(), MostLinks)))
        result.append({input.target(link.from).settings->name, input.target(link.to).settings->name});
    return result;
}

/// Groups the nodes by identical list, for nodes that see each other but list different strangers.
QList<QStringList> sameViews(const RuleInput &input, const Lists &lists)
{
    std::map<std::pair<std::vector<TargetId>, QStringList>, std::vector<TargetId>> byView;
    for (const TargetId id : lists.viewers())
        byView[{lists.of(id).nodes, lists.of(id).strangerKeys}].push_back(id);
    std::vector<std::vector<TargetId>> groups;
    groups.reserve(byView.size());
    for (auto &[view, members] : byView)
        groups.push_back(std::move(members));
    std::sort(groups.begin(), groups.end());
    QList<QStringList> result;
    for (const auto &group : groups)
        result.append(namesOf(input, group));
    return result;
}

QJsonObject memberEvidence(const Member &member)
{
    const auto value = [](const QString &text) { return text.isEmpty() ? QJsonValue() : QJsonValue(fit(text)); };
    return QJsonObject{
        {u"hostname"_s, value(member.hostname)}, {u"address"_s, value(member.address)}, {u"id"_s, value(member.id)}};
}

QStringList emptyFieldsOf(const Member &member)
{
    QStringList fields;
    if (member.configHash.isEmpty())
        fields.append(u"configHash"_s);
    if (member.hostname.isEmpty())
        fields.append(u"hostname"_s);
    if (member.version.isEmpty())
        fields.append(u"version"_s);
    return fields;
}

/// One member that appears in the lists of several nodes.
struct Seen
{
    const Member *member = nullptr;
    std::vector<TargetId> by;
    std::set<QString> empty;
};

void note(Seen &seen, const Member &member, TargetId viewer)
{
    if (!seen.member)
        seen.member = &member;
    if (seen.by.empty() || seen.by.back() != viewer)
        seen.by.push_back(viewer);
    for (const QString &field : emptyFieldsOf(member))
        seen.empty.insert(field);
}

Member memberOf(const gossip::Member &member)
{
    Member result;
    result.id = member.name;
    result.address = member.address;
    return result;
}

/// The first member in a node's lists that is some node of the file, but it is open which.
std::optional<Member> firstUnclear(const TargetInput &viewer)
{
    if (viewer.hasList() && !viewer.view->unclear.empty())
        return viewer.facts->membership->value.members[viewer.view->unclear.front()];
    if (viewer.hasList(BeliefSource::Gossip) && !viewer.gossip->unclear.empty())
        return memberOf(viewer.facts->gossipList->value[viewer.gossip->unclear.front()]);
    return std::nullopt;
}

/// A member that appears only in the gossip layer.
struct GossipStranger
{
    Member member;
    std::vector<TargetId> by;
};

void noteGossipStrangers(const RuleInput &input, const std::map<QString, Seen> &known,
                         std::map<QString, GossipStranger> &strangers)
{
    std::set<QString> addresses;
    for (const auto &[key, seen] : known)
        addresses.insert(seen.member->address);
    for (const auto &peers : input.peers) {
        for (const TargetId id : peers) {
            const TargetInput &viewer = input.target(id);
            if (!viewer.hasList(BeliefSource::Gossip))
                continue;
            for (const std::size_t row : viewer.gossip->strangers) {
                const gossip::Member &member = viewer.facts->gossipList->value[row];
                if (known.contains(member.name) || addresses.contains(member.address))
                    continue;
                GossipStranger &stranger = strangers[member.name];
                stranger.member = memberOf(member);
                stranger.by.push_back(id);
            }
        }
    }
}

} // namespace

static void ruleMissing(const RuleInput &input, Findings &findings)
{
    const auto missingBy = [&](const Lists &lists, std::span<const TargetId> peers) {
        for (const TargetId id : peers) {
            std::vector<TargetId> by;
            std::vector<TargetId> listedBy;
            for (const TargetId viewer : lists.viewers()) {
                // An empty list says nothing about other nodes. A list with only the viewer itself does say
                // that it does not see them.
                if (viewer == id || lists.of(viewer).size == 0)
                    continue;
                if (lists.of(viewer).lists(id))
                    listedBy.push_back(viewer);
                else if (!lists.of(viewer).mayList(id) && lists.isEvidence(viewer, id))
                    by.push_back(viewer);
            }
            if (by.empty())
                continue;
            const Evidence evidence{.links = {.reportedBy = namesOf(input, by), .listedBy = namesOf(input, listedBy)}};
            findings.addToConfirm(Code::NodeMissingFromCluster, {id}, lists.marked(evidence), by, lists.source());
        }
    };
    for (const auto &peers : input.peers) {
        for (const BeliefSource source : Sources) {
            missingBy(Lists(input, peers, source), peers);
        }
    }
}

static void ruleAlone(const RuleInput &input, Findings &findings)
{
    const auto aloneIn = [&](const Lists &lists) {
        for (const TargetId id : lists.viewers()) {
            const MemberView &view = lists.of(id);
            if (!view.isAlone(id))
                continue;
            std::vector<TargetId> others;
            for (const TargetId other : lists.viewers()) {
                // Both lists must be recent enough for the nodes to know each other.
                if (other != id && lists.of(other).size > 0 && lists.isEvidence(id, other))
                    others.push_back(other);
            }
            if (others.empty())
                continue;
            const Evidence evidence{
                .details = {{"lists", view.size == 0 ? u"nobody"_s : u"itself"_s}, {"others", namesOf(input, others)}}};
            others.push_back(id);
            findings.addToConfirm(Code::ClusterAlone, {id}, lists.marked(evidence), others, lists.source());
        }
    };
    for (const auto &peers : input.peers) {
        for (const BeliefSource source : Sources) {
            aloneIn(Lists(input, peers, source));
        }
    }
}

static void ruleSplit(const RuleInput &input, Findings &findings)
{
    for (const auto &peers : input.peers) {
        for (const BeliefSource source : Sources) {
            const Lists lists(input, peers, source);
            const std::vector<TargetId> &viewers = lists.viewers();
            if (viewers.size() < 2 || !doDiffer(input, lists))
                continue;
            const BeliefShape shape =
                shapeOf(viewers, [&lists](TargetId from, TargetId to) { return lists.of(from).mayList(to); });
            QList<QStringList> islands;
            for (const auto &island : shape.islands)
                islands.append(namesOf(input, island));
            Evidence evidence{.links = {.islands = islands,
                                        .missing = linksOf(input, shape.missing),
                                        .oneWay = linksOf(input, shape.oneWay)},
                              .details = {{"shape", kindOf(shape)}}};
            if (shape.isWhole())
                evidence.links.views = sameViews(input, lists);
            findings.addToConfirm(Code::ClusterSplit, viewers, lists.marked(evidence), viewers, source,
                                  input.target(viewers.front()).settings->product);
        }
    }
}

static void ruleAnonymous(const RuleInput &input, Findings &findings)
{
    for (const auto &peers : input.peers) {
        // What only the gossip layer leaves open is settled by the API's lists.
        if (std::none_of(peers.begin(), peers.end(),
                         [&](TargetId id) { return input.target(id).facts->isUnidentified; }))
            continue;
        std::vector<TargetId> by;
        std::optional<Member> example;
        for (const TargetId id : peers) {
            const std::optional<Member> unclear = firstUnclear(input.target(id));
            if (!unclear)
                continue;
            by.push_back(id);
            if (!example)
                example = unclear;
        }
        if (example)
            findings.add(Code::ClusterAnonymous, {},
                         Evidence{.links = {.reportedBy = namesOf(input, by)},
                                  .details = {{"member", memberEvidence(*example)}}},
                         input.target(by.front()).settings->product);
    }
}

static void ruleStrangers(const RuleInput &input, Findings &findings)
{
    std::map<QString, Seen> strangers;
    std::map<QString, Seen> unaskedStrangers;
    std::map<TargetId, Seen> unasked;
    std::map<QString, GossipStranger> gossipStrangers;
    for (const auto &peers : input.peers) {
        for (const TargetId id : peers) {
            const TargetInput &viewer = input.target(id);
            if (!viewer.hasList())
                continue;
            const auto &members = viewer.facts->membership->value.members;
            for (const auto &[node, row] : viewer.view->rows) {
                if (node != id && !emptyFieldsOf(members[row]).isEmpty())
                    note(unasked[node], members[row], id);
            }
            // Identified by id if there is one, because the host name may be missing.
            const auto keyOf = [](const Member &member) {
                return member.id.isEmpty() ? QString(member.hostname % u'|' % member.address) : member.id;
            };
            for (const std::size_t row : viewer.view->strangers)
                note(strangers[keyOf(members[row])], members[row], id);
            for (const auto *rows : {&viewer.view->strangers, &viewer.view->unclear}) {
                for (const std::size_t row : *rows) {
                    if (!emptyFieldsOf(members[row]).isEmpty())
                        note(unaskedStrangers[keyOf(members[row])], members[row], id);
                }
            }
        }
    }
    noteGossipStrangers(input, strangers, gossipStrangers);
    const auto unaskedEvidence = [&input](const Seen &seen) {
        return Evidence{.links = {.reportedBy = namesOf(input, seen.by)},
                        .details = {{"member", memberEvidence(*seen.member)},
                                    {"empty", QStringList(seen.empty.begin(), seen.empty.end())}}};
    };
    for (const auto &[node, seen] : unasked)
        findings.add(Code::NodeUnasked, {node}, unaskedEvidence(seen));
    for (const auto &[key, seen] : unaskedStrangers)
        findings.add(Code::NodeUnasked, {}, unaskedEvidence(seen), key);
    if (!input.file->repeatedNodes.empty()) // a stranger may be the node whose address is wrong
        return;
    for (const auto &[key, seen] : strangers) {
        findings.add(Code::NodeUnexpected, {},
                     Evidence{.links = {.reportedBy = namesOf(input, seen.by)},
                              .details = {{"member", memberEvidence(*seen.member)}}},
                     key);
    }
    for (const auto &[key, seen] : gossipStrangers) {
        findings.add(Code::NodeUnexpected, {},
                     Evidence{.links = {.reportedBy = namesOf(input, seen.by)},
                              .details = {{"member", memberEvidence(seen.member)}, {"source", u"gossip"_s}}},
                     key);
    }
}

std::span<const Rule> membershipRules()
{
    static constexpr Rule rules[] = {ruleMissing, ruleAlone, ruleSplit, ruleAnonymous, ruleStrangers};
    return rules;
}

} // namespace rollcall
