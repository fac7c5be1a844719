// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanQuestions.h"
#include "guide/plan/PlanWording.h"
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

ClusterFacts factsBehind(const Condition &condition, const ClusterFacts &facts, const UpgradeData &data)
{
    ClusterFacts seen;
    for (const Condition::Clause &clause : condition.clauses) {
        for (const QString &name : clause.facts) {
            if (facts.contains(name))
                seen.insert(name, name == "ownPlugins"_L1 ? ownPlugins(facts, data).join(u", "_s) : facts.value(name));
            else if (name.startsWith("plugin."_L1) && facts.contains(u"plugins"_s))
                seen.insert(name, u"off"_s);
        }
    }
    return seen;
}

/// One note that needs a person's answer keeps the whole question open.
void mergeQuestion(std::vector<PlanQuestion> &questions, PlanQuestion question)
{
    const auto known = std::ranges::find(questions, question.condition, &PlanQuestion::condition);
    if (known == questions.end()) {
        questions.push_back(std::move(question));
    } else if (known->relevance == question.relevance) {
        known->reasons << question.reasons;
        known->reasons.removeDuplicates();
        known->seen.insert(question.seen);
    } else if (question.relevance == Relevance::Asked) {
        *known = std::move(question);
    }
}

} // namespace

QStringList ownPlugins(const ClusterFacts &facts, const UpgradeData &data)
{
    // A FIPS build comes with fewer plugins.
    const bool updatesBundled = facts.value(u"PluginSettings.AutomaticPrepackagedPlugins"_s) == "true"_L1 &&
                                facts.value(u"IsFipsEnabled"_s) == "false"_L1;
    const QString prefix = u"plugin."_s;
    QStringList plugins;
    for (auto it = facts.lowerBound(prefix); it != facts.end() && it.key().startsWith(prefix); ++it) {
        const QString id = it.key().mid(prefix.size());
        if (it.value() == "on"_L1 && !(updatesBundled && data.bundledPlugins.contains(id)))
            plugins << id;
    }
    return plugins;
}

void learnOwnPlugins(ClusterFacts &facts, const UpgradeData &data)
{
    if (facts.contains(u"plugins"_s) || facts.value(u"PluginSettings.Enable"_s) == "false"_L1)
        facts.insert(u"ownPlugins"_s, ownPlugins(facts, data).isEmpty() ? u"false"_s : u"true"_s);
}

std::vector<PlanQuestion> questionsOf(const Plan &plan, const UpgradeData &data, const ClusterFacts &facts,
                                      const Wording &wording)
{
    std::vector<PlanQuestion> questions;
    for (const PlanReason &reason : plan.reasons) {
        const QString condition = reason.values.value(u"condition"_s);
        if (!condition.isEmpty())
            mergeQuestion(questions, {condition,
                                      data.questions.value(condition),
                                      Relevance::Asked,
                                      {reason.values.value(u"title"_s, PlanWording(wording).reason(reason))}});
    }
    for (const PlanNote &each : allNotes(plan)) {
        const Condition &condition = each.note.condition;
        const Relevance relevance = relevanceOf(condition, facts);
        const bool isOffPath = each.part == PlanNote::Part::NotConcerned && relevance != Relevance::None;
        if (!isOffPath && !condition.text.isEmpty() && (condition.asks || !condition.clauses.empty()))
            mergeQuestion(questions, {condition.text,
                                      data.questions.value(condition.text),
                                      relevance,
                                      {each.note.title},
                                      factsBehind(condition, facts, data)});
    }
    return questions;
}

} // namespace rollcall
