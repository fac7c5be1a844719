// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/Phrases.h"

#include <map>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t MostSentences = 10;

/// The sentence about nodes with this gap; empty if there is nothing to say.
Text textOf(BeliefGap gap, BeliefSource source)
{
    const bool isApi = source == BeliefSource::Api;
    switch (gap) {
    case BeliefGap::None:
    case BeliefGap::NoSuchList:
        return {};
    case BeliefGap::NotAsked:
        return isApi ? Text{QT_TRANSLATE_N_NOOP("Wording", "{nodes} has not told its list yet"),
                            "{nodes} have not told their lists yet"}
                     : Text{QT_TRANSLATE_NOOP("Wording", "the gossip of {nodes} has not been asked yet")};
    case BeliefGap::NoToken:
        return {QT_TRANSLATE_NOOP("Wording", "without a token the API of {nodes} tells no list")};
    case BeliefGap::Rejected:
        return {QT_TRANSLATE_NOOP("Wording", "the API of {nodes} rejects the credentials")};
    case BeliefGap::Forbidden:
        return {
            QT_TRANSLATE_N_NOOP("Wording", "the token may not read the list of {nodes} (missing permission: {words})"),
            "the token may not read the lists of {nodes} (missing permission: {words})"};
    case BeliefGap::NotOffered:
        return {QT_TRANSLATE_NOOP("Wording", "the version or edition of {nodes} tells no list")};
    case BeliefGap::Silent:
        return isApi ? Text{QT_TRANSLATE_N_NOOP("Wording", "{nodes} does not answer: its list is unknown, or as it was "
                                                           "last"),
                            "{nodes} do not answer: their lists are unknown, or as they were last"}
                     : Text{QT_TRANSLATE_N_NOOP("Wording", "the gossip port of {nodes} does not answer"),
                            "the gossip ports of {nodes} do not answer"};
    case BeliefGap::Unusable:
        return isApi ? Text{QT_TRANSLATE_NOOP("Wording", "the API of {nodes} gave no usable list")}
                     : Text{QT_TRANSLATE_N_NOOP("Wording", "the gossip port of {nodes} gave no usable list"),
                            "the gossip ports of {nodes} gave no usable list"};
    case BeliefGap::Off:
        return {QT_TRANSLATE_NOOP("Wording", "the gossip of {nodes} is not asked: the cluster file switches it off")};
    case BeliefGap::NeedsKey:
        return {QT_TRANSLATE_NOOP("Wording", "the gossip of {nodes} is encrypted and no key is given")};
    case BeliefGap::KeyRefused:
        return {QT_TRANSLATE_NOOP("Wording", "the gossip of {nodes} is encrypted with another key than the one given")};
    case BeliefGap::NotEncrypted:
        return {QT_TRANSLATE_N_NOOP("Wording", "a gossip key is given, but {nodes} does not encrypt: its answer counts "
                                               "for nothing"),
                "a gossip key is given, but {nodes} do not encrypt: their answers count for nothing"};
    case BeliefGap::Complains:
        return {QT_TRANSLATE_NOOP("Wording", "the gossip of {nodes} refuses to tell its list: {words}")};
    }
    return {};
}

QString wordsOfNode(const TargetState &target, BeliefGap gap)
{
    if (gap == BeliefGap::Forbidden) {
        const auto outcome = target.facts.outcomes.find(u"cluster.status"_s);
        return outcome == target.facts.outcomes.end() ? QString() : Wording::plain(outcome->second.permission, 80);
    }
    if (gap == BeliefGap::Complains && target.facts.gossip)
        return Wording::plain(target.facts.gossip->value.complaint, 80);
    return {};
}

} // namespace

std::vector<BeliefLine> Wording::beliefGaps(const ClusterState &state, const std::vector<TargetId> &nodes) const
{
    const Phrases phrases(m_language, state.file.get());
    std::vector<BeliefLine> lines;
    for (const BeliefSource source : {BeliefSource::Api, BeliefSource::Gossip}) {
        std::map<std::pair<BeliefGap, QString>, std::vector<TargetId>> gaps;
        for (const TargetId node : nodes) {
            const TargetState &target = state.target(node);
            const BeliefGap gap = beliefGap(target, source);
            gaps[{gap, wordsOfNode(target, gap)}].push_back(node);
        }
        for (const auto &[gap, who] : gaps) {
            const Text text = textOf(gap.first, source);
            if (!text.one || lines.size() >= MostSentences)
                continue;
            const int n = static_cast<int>(who.size());
            const bool isAll = who.size() == nodes.size() && n > 2;
            const QString names = isAll ? phrases.say({QT_TRANSLATE_N_NOOP("Wording", "all {count} nodes")}, n,
                                                      {{"count", phrases.figure(n)}})
                                        : phrases.names(who);
            lines.push_back(
                {State::Unknown, phrases.sentence({phrases.say(text, n, {{"nodes", names}, {"words", gap.second}})})});
        }
    }
    return lines;
}

QString Wording::beliefNote() const
{
    return Phrases(m_language, nullptr)
        .text({QT_TRANSLATE_NOOP("Wording",
                                 "Blocked UDP between two members cannot be seen from here: as long as TCP "
                                 "gets through, they keep each other alive over it. The servers' logs tell.")});
}

QString Wording::belief(const QString &from, const QString &to, Belief belief) const
{
    const Phrases phrases(m_language, nullptr);
    const auto say = [&](const char *text) { return phrases.say({text}, {{"from", from}, {"to", to}}); };
    switch (belief) {
    case Belief::Unknown:
        break;
    case Belief::NotSeen:
        return say(QT_TRANSLATE_NOOP("Wording", "{from} does not see {to}"));
    case Belief::Seen:
        return say(QT_TRANSLATE_NOOP("Wording", "{from} sees {to}"));
    case Belief::Suspected:
        return say(QT_TRANSLATE_NOOP("Wording", "{from} suspects {to}"));
    case Belief::Dead:
        return say(QT_TRANSLATE_NOOP("Wording", "{from} reports {to} as dead"));
    case Belief::Left:
        return say(QT_TRANSLATE_NOOP("Wording", "{from} reports that {to} left"));
    }
    return say(QT_TRANSLATE_NOOP("Wording", "whether {from} sees {to} is not known"));
}

QString Wording::beliefWord(Belief belief) const
{
    const Phrases phrases(m_language, nullptr);
    switch (belief) {
    case Belief::Unknown:
        break;
    case Belief::NotSeen:
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "not seen")});
    case Belief::Seen:
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "seen")});
    case Belief::Suspected:
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "suspected")});
    case Belief::Dead:
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "dead")});
    case Belief::Left:
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "left")});
    }
    return phrases.text({QT_TRANSLATE_NOOP("Wording", "unknown")});
}

} // namespace rollcall
