// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/Phrases.h"

#include "cluster/ProductProfile.h"

#include <algorithm>
#include <map>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using Nodes = std::vector<TargetId>;

/// The most sentences of one kind; the rest is summed up as a number.
constexpr std::size_t MostSentences = 5;
constexpr int MostIslands = 4;

bool contains(const Nodes &nodes, TargetId node)
{
    return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

/// Membership as reported by one source for the nodes of one block.
class SourceView
{
public:
    SourceView(const Phrases &phrases, const ClusterState &state, const BeliefBlock &block, BeliefSource source)
        : m_phrases(phrases), m_state(state), m_block(block), m_source(source)
    {
        for (const TargetId node : block.nodes) {
            const BeliefRow *row = beliefRow(state.target(node), source);
            if (row && row->isCurrent)
                m_viewers.push_back(node);
        }
    }

    std::vector<BeliefLine> lines();

private:
    Belief belief(TargetId from, TargetId to) const { return beliefRow(m_state.target(from), m_source)->belief(to); }
    bool sees(TargetId from, TargetId to) const
    {
        const Belief held = belief(from, to);
        return isMemberBelief(held) || isUndecided(held);
    }
    bool isViewer(TargetId node) const { return contains(m_viewers, node); }
    QString tell(const Text &text, Arguments arguments) const { return m_phrases.say(text, arguments); }
    /// The plural depends on the number of nodes in `who`.
    QString tell(const Text &text, const Nodes &who, Arguments arguments) const
    {
        return m_phrases.say(text, static_cast<int>(who.size()), arguments);
    }
    QString names(const Nodes &nodes) const { return m_phrases.names(nodes); }
    QString name(TargetId node) const { return m_phrases.names({node}); }
    /// Adds one line made of whole clauses.
    void say(State state, QStringList clauses)
    {
        clauses.removeAll(QString());
        m_lines.push_back({state, m_phrases.joined(clauses)});
    }
    void sayMore(State state, const Text &text, std::size_t more)
    {
        const int n = static_cast<int>(more);
        say(state, {m_phrases.say(text, n, {{"count", m_phrases.figure(n)}})});
    }

    void collectMissing();
    void sayCuts();
    void sayLinks();
    void sayAgainst(TargetId to, const Nodes &froms);
    void sayFrom(TargetId from, const Nodes &tos);
    QString apart(TargetId one, TargetId other) const;
    QString against(TargetId to, const Nodes &froms, Belief belief) const;
    QString otherWay(TargetId to, const Nodes &froms) const;
    bool isAllBut(TargetId node, const Nodes &nodes) const;
    void saySuspects();
    void sayStrangers();
    void sayWhole();

    const Phrases &m_phrases;
    const ClusterState &m_state;
    const BeliefBlock &m_block;
    BeliefSource m_source;
    Nodes m_viewers;               ///< nodes with a current list
    std::set<MissingLink> m_links; ///< not covered by a line yet
    std::vector<BeliefLine> m_lines;
};

void SourceView::collectMissing()
{
    for (const TargetId from : m_viewers) {
        for (const TargetId to : m_block.nodes) {
            if (from != to && !sees(from, to))
                m_links.insert({from, to});
        }
    }
}

/// Whether `nodes` are all the other nodes with a known list, and at least two: "all others" makes no sense for one.
bool SourceView::isAllBut(TargetId node, const Nodes &nodes) const
{
    return nodes.size() >= 2 && nodes.size() == m_viewers.size() - (isViewer(node) ? 1 : 0);
}

/// Reports groups that do not see each other, or only in one direction. Each group acts as a separate cluster.
void SourceView::sayCuts()
{
    if (m_viewers.size() < 2 || m_links.empty())
        return;
    const BeliefShape shape = shapeOf(m_viewers, [this](TargetId a, TargetId b) { return sees(a, b); });
    const BeliefShape loose = shapeOf(m_viewers, [this](TargetId a, TargetId b) { return sees(a, b) || sees(b, a); });
    const auto groups = std::count_if(shape.islands.begin(), shape.islands.end(),
                                      [](const Nodes &island) { return island.size() > 1; });
    // A single node that is still seen in one direction is covered by sayLinks().
    if (loose.islands.size() < 2 && groups < 2)
        return;
    const bool electsLeader = profileOf(m_block.product).electsLeader;
    if (shape.islands.size() == 2 && m_viewers.size() > 2 && loose.islands.size() == 2 && groups == 1) {
        const TargetId loner =
            shape.islands.front().size() == 1 ? shape.islands.front().front() : shape.islands.back().front();
        say(State::Critical,
            {tell({QT_TRANSLATE_NOOP("Wording", "{node} sees nobody and nobody sees it")}, {{"node", name(loner)}}),
             electsLeader ? m_phrases.text({QT_TRANSLATE_NOOP("Wording", "it elects itself leader and runs the "
                                                                         "scheduled jobs a second time")})
                          : QString()});
        std::erase_if(m_links, [loner](const MissingLink &link) { return link.from == loner || link.to == loner; });
        return;
    }
    QString clause;
    if (m_viewers.size() == 2) {
        clause = apart(m_viewers.front(), m_viewers.back());
    } else {
        QStringList islands;
        for (const Nodes &island : shape.islands)
            islands << names(island);
        const int more = static_cast<int>(shape.islands.size()) - MostIslands;
        if (more > 0) {
            islands.resize(MostIslands);
            islands << m_phrases.say({QT_TRANSLATE_N_NOOP("Wording", "{count} more")}, more,
                                     {{"count", m_phrases.figure(more)}});
        }
        clause = tell(
            {QT_TRANSLATE_NOOP("Wording", "{count} islands: {islands}")},
            {{"count", m_phrases.number(static_cast<int>(shape.islands.size()))}, {"islands", islands.join(u" | "_s)}});
    }
    say(State::Critical,
        {clause, electsLeader ? m_phrases.text({QT_TRANSLATE_NOOP("Wording", "each elects its own leader "
                                                                             "and runs the scheduled jobs")})
                              : QString()});
    std::map<TargetId, std::size_t> islandOf;
    for (std::size_t i = 0; i < shape.islands.size(); ++i) {
        for (const TargetId node : shape.islands[i])
            islandOf[node] = i;
    }
    std::erase_if(m_links, [&](const MissingLink &link) {
        return isViewer(link.to) && islandOf[link.from] != islandOf[link.to] && !sees(link.to, link.from);
    });
}

QString SourceView::apart(TargetId one, TargetId other) const
{
    return tell({QT_TRANSLATE_NOOP("Wording", "{one} and {other} do not see each other")},
                {{"one", name(one)}, {"other", name(other)}});
}

/// What some nodes report about one node.
QString SourceView::against(TargetId to, const Nodes &froms, Belief belief) const
{
    const Argument node{"node", name(to)};
    const Argument by{"by", names(froms)};
    const bool isAll = isAllBut(to, froms);
    if (belief == Belief::Dead)
        return isAll
                   ? tell({QT_TRANSLATE_NOOP("Wording", "all others report {node} as dead")}, {node})
                   : tell({QT_TRANSLATE_N_NOOP("Wording", "{by} reports {node} as dead"), "{by} report {node} as dead"},
                          froms, {by, node});
    if (belief == Belief::Left)
        return isAll ? tell({QT_TRANSLATE_NOOP("Wording", "{node} has left, as all others report")}, {node})
                     : tell({QT_TRANSLATE_N_NOOP("Wording", "{node} has left, as {by} reports"),
                             "{node} has left, as {by} report"},
                            froms, {by, node});
    return isAll ? tell({QT_TRANSLATE_NOOP("Wording", "nobody sees {node}")}, {node})
                 : tell({QT_TRANSLATE_N_NOOP("Wording", "{by} does not see {node}"), "{by} do not see {node}"}, froms,
                        {by, node});
}

/// Whether the node sees them in return. Empty if its own list is unknown.
QString SourceView::otherWay(TargetId to, const Nodes &froms) const
{
    if (!isViewer(to))
        return {};
    Nodes back;
    std::copy_if(froms.begin(), froms.end(), std::back_inserter(back), [&](TargetId from) { return sees(to, from); });
    const Argument node{"node", name(to)};
    if (back.empty())
        return tell({QT_TRANSLATE_NOOP("Wording", "{node} does not see {others} either")},
                    {node, {"others", names(froms)}});
    if (back.size() == froms.size() && isAllBut(to, froms))
        return tell({QT_TRANSLATE_NOOP("Wording", "{node} does see everyone")}, {node});
    return tell({QT_TRANSLATE_NOOP("Wording", "{node} does see {others}")}, {node, {"others", names(back)}});
}

void SourceView::sayAgainst(TargetId to, const Nodes &froms)
{
    for (const Belief belief : {Belief::Dead, Belief::NotSeen, Belief::Left, Belief::Unknown}) {
        Nodes these;
        std::copy_if(froms.begin(), froms.end(), std::back_inserter(these),
                     [&](TargetId from) { return this->belief(from, to) == belief; });
        if (these.empty())
            continue;
        const State state = belief == Belief::Left ? State::Warning : State::Critical;
        if (these.size() == 1 && isViewer(to) && this->belief(to, these.front()) == belief)
            say(state, {apart(std::min(to, these.front()), std::max(to, these.front()))});
        else
            say(state, {against(to, these, belief), otherWay(to, these)});
        // otherWay() has covered the opposite direction.
        for (const TargetId from : these) {
            m_links.erase({from, to});
            m_links.erase({to, from});
        }
    }
}

/// Reports one node that does not see several others.
void SourceView::sayFrom(TargetId from, const Nodes &tos)
{
    Nodes back;
    std::copy_if(tos.begin(), tos.end(), std::back_inserter(back),
                 [&](TargetId to) { return isViewer(to) && sees(to, from); });
    const bool isAll = tos.size() + 1 == m_block.nodes.size();
    const Argument node{"node", name(from)};
    const QString blind =
        isAll ? tell({QT_TRANSLATE_NOOP("Wording", "{node} sees nobody")}, {node})
              : tell({QT_TRANSLATE_NOOP("Wording", "{node} does not see {others}")}, {node, {"others", names(tos)}});
    QString seen;
    if (isAll && back.size() == tos.size())
        seen = tell({QT_TRANSLATE_NOOP("Wording", "all others do see {node}")}, {node});
    else if (!back.empty())
        seen = tell({QT_TRANSLATE_N_NOOP("Wording", "{others} does see {node}"), "{others} do see {node}"}, back,
                    {node, {"others", names(back)}});
    say(State::Critical, {blind, seen});
    for (const TargetId to : tos) {
        m_links.erase({from, to});
        m_links.erase({to, from});
    }
}

/// Reports the remaining links, starting with the node that explains most of them.
void SourceView::sayLinks()
{
    std::size_t said = 0;
    while (!m_links.empty() && said++ < MostSentences) {
        std::map<TargetId, Nodes> by;      // nodes that do not see it
        std::map<TargetId, Nodes> without; // nodes that it does not see
        for (const MissingLink &link : m_links) {
            by[link.to].push_back(link.from);
            without[link.from].push_back(link.to);
        }
        const auto isSmaller = [](const auto &a, const auto &b) { return a.second.size() < b.second.size(); };
        const auto against = std::max_element(by.begin(), by.end(), isSmaller);
        const auto from = std::max_element(without.begin(), without.end(), isSmaller);
        if (from->second.size() > against->second.size())
            sayFrom(from->first, from->second);
        else
            sayAgainst(against->first, against->second);
    }
    if (!m_links.empty())
        sayMore(State::Critical,
                {QT_TRANSLATE_N_NOOP("Wording", "{count} more link is missing"), "{count} more links are missing"},
                m_links.size());
    m_links.clear();
}

void SourceView::saySuspects()
{
    std::size_t said = 0;
    for (const TargetId to : m_block.nodes) {
        Nodes froms;
        for (const TargetId from : m_viewers) {
            if (from != to && belief(from, to) == Belief::Suspected)
                froms.push_back(from);
        }
        if (froms.empty() || ++said > MostSentences)
            continue;
        const Argument node{"node", name(to)};
        say(State::Warning,
            {isAllBut(to, froms)
                 ? tell({QT_TRANSLATE_NOOP("Wording", "all others suspect {node} of having failed")}, {node})
                 : tell({QT_TRANSLATE_N_NOOP("Wording", "{by} suspects {node} of having failed"),
                         "{by} suspect {node} of having failed"},
                        froms, {node, {"by", names(froms)}}),
             m_phrases.text({QT_TRANSLATE_NOOP("Wording", "unless it answers in time, it is declared dead")})});
    }
    if (said > MostSentences)
        sayMore(State::Warning,
                {QT_TRANSLATE_N_NOOP("Wording", "{count} more is suspected"), "{count} more are suspected"},
                said - MostSentences);
}

void SourceView::sayStrangers()
{
    std::map<std::pair<QString, QString>, Nodes> strangers;
    for (const TargetId from : m_viewers) {
        for (const BeliefRow::UnknownMember &stranger : beliefRow(m_state.target(from), m_source)->strangers) {
            // Gossip remembers dead members for a while; these are not strangers.
            if (isMemberBelief(stranger.belief) && !contains(strangers[{stranger.name, stranger.address}], from))
                strangers[{stranger.name, stranger.address}].push_back(from);
        }
    }
    std::erase_if(strangers, [](const auto &entry) { return entry.second.empty(); });
    std::size_t said = 0;
    for (const auto &[who, froms] : strangers) {
        if (++said > MostSentences)
            break;
        QString shown = Wording::plain(who.first.isEmpty() ? who.second : who.first, 64);
        if (!who.first.isEmpty() && !who.second.isEmpty() && who.first != who.second)
            shown = tell({QT_TRANSLATE_NOOP("Wording", "{name} ({address})")},
                         {{"name", shown}, {"address", Wording::plain(who.second, 64)}});
        const Argument member{"member", shown};
        const bool isAll = froms.size() == m_viewers.size() && froms.size() > 1;
        say(State::Warning,
            {isAll ? tell({QT_TRANSLATE_NOOP("Wording", "all list {member}, which is no node of the file")}, {member})
                   : tell({QT_TRANSLATE_N_NOOP("Wording", "{by} lists {member}, which is no node of the file"),
                           "{by} list {member}, which is no node of the file"},
                          froms, {member, {"by", names(froms)}})});
    }
    if (strangers.size() > MostSentences)
        sayMore(State::Warning,
                {QT_TRANSLATE_N_NOOP("Wording", "{count} more member is no node of the file"),
                 "{count} more members are no nodes of the file"},
                strangers.size() - MostSentences);
}

void SourceView::sayWhole()
{
    const int all = static_cast<int>(m_block.nodes.size());
    if (m_viewers.empty())
        return;
    const Argument nodes{"nodes", names(m_viewers)};
    if (all == 1)
        say(State::Ok,
            {tell({QT_TRANSLATE_NOOP("Wording", "{nodes} is the only node: there is nobody else to see")}, {nodes})});
    else if (m_viewers.size() == 1)
        say(State::Ok,
            {tell({QT_TRANSLATE_NOOP("Wording", "{nodes} sees all the others; what they see is not known")}, {nodes})});
    else if (m_viewers.size() < m_block.nodes.size())
        say(State::Ok, {tell({QT_TRANSLATE_NOOP("Wording", "{nodes} see each other and all the others; what those see "
                                                           "is not known")},
                             {nodes})});
    else if (all == 2)
        say(State::Ok, {tell({QT_TRANSLATE_NOOP("Wording", "{nodes} see each other")}, {nodes})});
    else
        say(State::Ok, {m_phrases.say({QT_TRANSLATE_N_NOOP("Wording", "all {count} nodes see each other")}, all,
                                      {{"count", m_phrases.figure(all)}})});
}

std::vector<BeliefLine> SourceView::lines()
{
    collectMissing();
    const bool isWhole = m_links.empty();
    sayCuts();
    sayLinks();
    saySuspects();
    if (isWhole && m_lines.empty())
        sayWhole();
    sayStrangers();
    return m_lines;
}

/// Nodes whose API counts another node as a member while their gossip layer does not, or the reverse.
std::vector<BeliefLine> differences(const Phrases &phrases, const ClusterState &state, const BeliefBlock &block)
{
    struct Case
    {
        TargetId to;
        Belief held;
        auto operator<=>(const Case &) const = default;
    };
    std::map<Case, Nodes> cases;
    for (const TargetId from : block.nodes) {
        const BeliefRow *api = beliefRow(state.target(from), BeliefSource::Api);
        const BeliefRow *gossip = beliefRow(state.target(from), BeliefSource::Gossip);
        if (!api || !gossip || !api->isCurrent || !gossip->isCurrent)
            continue;
        for (const TargetId to : block.nodes) {
            if (from != to && !isUndecided(gossip->belief(to)) &&
                isMemberBelief(api->belief(to)) != isMemberBelief(gossip->belief(to)))
                cases[{to, gossip->belief(to)}].push_back(from);
        }
    }
    const auto textOf = [](Belief held) -> Text {
        switch (held) {
        case Belief::Dead:
            return {QT_TRANSLATE_N_NOOP("Wording", "{by} lists {node} in its API, but its gossip reports it as dead"),
                    "{by} list {node} in their API, but their gossip reports it as dead"};
        case Belief::Left:
            return {QT_TRANSLATE_N_NOOP("Wording", "{by} lists {node} in its API, but in its gossip it has left"),
                    "{by} list {node} in their API, but in their gossip it has left"};
        case Belief::Seen:
        case Belief::Suspected:
            return {QT_TRANSLATE_N_NOOP("Wording", "{by} does not list {node} in its API, but its gossip sees it"),
                    "{by} do not list {node} in their API, but their gossip sees it"};
        case Belief::NotSeen:
        case Belief::Unknown:
            break;
        }
        return {QT_TRANSLATE_N_NOOP("Wording", "{by} lists {node} in its API, but its gossip does not know it"),
                "{by} list {node} in their API, but their gossip does not know it"};
    };
    std::vector<BeliefLine> lines;
    for (const auto &[what, froms] : cases) {
        if (lines.size() == MostSentences) {
            const int more = static_cast<int>(cases.size() - MostSentences);
            lines.push_back(
                {State::Warning,
                 phrases.say({QT_TRANSLATE_N_NOOP("Wording", "{count} more difference between API and gossip"),
                              "{count} more differences between API and gossip"},
                             more, {{"count", phrases.figure(more)}})});
            break;
        }
        lines.push_back(
            {State::Warning, phrases.say(textOf(what.held), static_cast<int>(froms.size()),
                                         {{"by", phrases.names(froms)}, {"node", phrases.names({what.to})}})});
    }
    return lines;
}

} // namespace

std::vector<BeliefLine> Wording::beliefs(const ClusterState &state, const BeliefBlock &block) const
{
    const Phrases phrases(m_language, state.file.get());
    std::vector<BeliefLine> api = SourceView(phrases, state, block, BeliefSource::Api).lines();
    std::vector<BeliefLine> gossip = SourceView(phrases, state, block, BeliefSource::Gossip).lines();
    std::vector<BeliefLine> lines;
    const auto add = [&](State worst, const QString &clause) { lines.push_back({worst, phrases.sentence({clause})}); };
    // A line that both sources agree on appears once; any other line names its source.
    const bool isTwofold = !api.empty() && !gossip.empty();
    for (const BeliefLine &line : api) {
        const bool isShared = std::erase(gossip, line) > 0;
        add(line.state, isTwofold && !isShared
                            ? phrases.say({QT_TRANSLATE_NOOP("Wording", "API: {clause}")}, {{"clause", line.text}})
                            : line.text);
    }
    for (const BeliefLine &line : gossip)
        add(line.state, isTwofold
                            ? phrases.say({QT_TRANSLATE_NOOP("Wording", "gossip: {clause}")}, {{"clause", line.text}})
                            : line.text);
    for (const BeliefLine &line : differences(phrases, state, block))
        add(line.state, line.text);
    std::stable_sort(lines.begin(), lines.end(),
                     [](const BeliefLine &a, const BeliefLine &b) { return a.state > b.state; });
    return lines;
}

} // namespace rollcall
