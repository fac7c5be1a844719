// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/ActivityWording.h"

#include "health/model/ActivityCauses.h"
#include "health/model/PartKind.h"

using namespace Qt::StringLiterals;

namespace rollcall {
namespace {

/// A value of `timeIn`.
struct TimeSink
{
    const char *name;
    const char *clause;
    std::array<StepText, 1> steps;
};

constexpr TimeSink TimeSinks[] = {
    {"query",
     QT_TRANSLATE_NOOP("Wording", "{timer} takes {timerMs} in the database"),
     {{{QT_TRANSLATE_NOOP("Wording", "Look at that query in the database. The usual causes are a lock, a missing index "
                                     "and outdated statistics.")}}}},
    {"database",
     QT_TRANSLATE_NOOP("Wording", "database queries of all kinds take longer"),
     {{{QT_TRANSLATE_NOOP("Wording", "Check the processors and disks of the database server, the network to it, and "
                                     "the load of the nodes' own machines.")}}}},
    {"engine",
     QT_TRANSLATE_NOOP("Wording", "its query takes {timerMs} in the search engine or the database"),
     {{{QT_TRANSLATE_NOOP(
         "Wording",
         "Check the health and load of the search engine. While it fails, the database answers in its place.")}}}},
    {"hook",
     QT_TRANSLATE_NOOP("Wording", "plugin {timerOf} takes {timerMs}{cut} in {timer}"),
     {{{QT_TRANSLATE_NOOP("Wording",
                          "Check the service that this plugin calls, or disable the plugin until it is fixed.")}}}},
    {"cache",
     QT_TRANSLATE_NOOP("Wording", "Redis answers slowly"),
     {{{QT_TRANSLATE_NOOP("Wording", "Check the load of Redis, and the network to it.")}}}},
    {"files",
     QT_TRANSLATE_NOOP("Wording", "the file store answers slowly"),
     {{{QT_TRANSLATE_NOOP("Wording", "Check the load of the file store, and the network to it.")}}}},
};

const TimeSink *timeSinkOf(const Evidence &evidence)
{
    const auto *found = std::ranges::find_if(
        TimeSinks, [&evidence](const TimeSink &each) { return evidence.users.timeIn == QLatin1StringView(each.name); });
    return found == std::end(TimeSinks) ? nullptr : found;
}

bool failsAlways(const FindingText &finding)
{
    return finding.code() == Code::ActivityFailing && finding.has(u"attempts") && !finding.has(u"onlyErrors") &&
           finding.number(u"failed") >= finding.number(u"attempts");
}

} // namespace

QString activityLoss(const Phrases &phrases, const Finding &finding)
{
    const Activity *activity = activityOf(finding);
    if (!activity)
        return {};
    for (const QJsonValue way : activity->row[u"ways"].toArray()) {
        if (way[u"whenFailing"].isString() && finding.evidence->users.loneWay == way[u"counted"].toString())
            return phrases.text({way[u"whenFailing"].toString().toUtf8().constData()});
    }
    const bool isMost = finding.evidence->users.doMostFail.value_or(!activity->isEssential);
    const QByteArray &text = finding.code == Code::ActivitySlow ? activity->slow
                             : isMost                           ? activity->failing
                                                                : activity->partly;
    return text.isEmpty() ? QString() : phrases.text({text.constData()});
}

QString activityBrief(const FindingText &finding)
{
    const QString loss =
        activityLoss(finding.phrases(), {finding.code(), Severity::Warning, {}, finding.finding().evidence, {}});
    return !loss.isEmpty()
               ? loss
               : finding.say({finding.code() == Code::ActivitySlow ? QT_TRANSLATE_NOOP("Wording", "requests are slow")
                                                                   : QT_TRANSLATE_NOOP("Wording", "requests fail")});
}

QString activityLossOnNodes(const FindingText &finding)
{
    if (finding.has(u"shared"))
        return activityBrief(finding);
    // What is only a part of the cluster's attempts may be all on these nodes.
    Finding there{finding.code(), Severity::Warning, {}, finding.finding().evidence, {}};
    if (failsAlways(finding))
        there.evidence.edit().users.doMostFail = true;
    return finding.say({QT_TRANSLATE_NOOP("Wording", "{loss} on {nodes}")},
                       {{"loss", activityBrief(FindingText(finding.phrases(), there, there.targets))}});
}

QString activitySentence(const FindingText &finding)
{
    const QString clause = activityLossOnNodes(finding);
    const TimeSink *sink = timeSinkOf(*finding.finding().evidence);
    return sink ? finding.say({QT_TRANSLATE_NOOP("Wording", "{clause}: {why}")},
                              {{"clause", clause}, {"why", finding.say({sink->clause})}})
                : clause;
}

QString activityFigures(const FindingText &finding)
{
    if (finding.has(u"onlyErrors"))
        return finding.say(
            {QT_TRANSLATE_NOOP("Wording", "{failed} attempts failed, by a log that may hold only errors")});
    if (failsAlways(finding))
        return finding.say({finding.number(u"attempts") == 1
                                ? QT_TRANSLATE_NOOP("Wording", "the only attempt failed")
                                : QT_TRANSLATE_NOOP("Wording", "the last {attempts} attempts failed")});
    if (finding.code() == Code::ActivityFailing)
        return finding.say({QT_TRANSLATE_NOOP("Wording", "{failed} of the last {attempts} attempts failed")});
    return finding.say({finding.has(u"usualMs")
                            ? QT_TRANSLATE_NOOP("Wording", "a request takes {ms} on average, instead of {usualMs}")
                            : QT_TRANSLATE_NOOP("Wording", "a request takes {ms} on average")});
}

Steps activityAdvice(const AdviceContext &situation)
{
    static constexpr StepText ofNode[] = {
        {QT_TRANSLATE_NOOP("Wording", "It works on other nodes. Take {node} out of the proxy, then compare its "
                                      "settings, mounts and network with theirs.")}};
    static constexpr StepText general[] = {
        {QT_TRANSLATE_NOOP("Wording", "Try it as a user would, and read the message and the node's log.")}};
    static constexpr StepText denied[] = {
        {QT_TRANSLATE_NOOP("Wording", "Try it as an ordinary user, and read the refusal.\nA missing permission: "
                                      "restore it in the users' roles; a plugin's message: look at that plugin.")}};
    static const auto byActivity = [] {
        std::map<QString, std::vector<PartSteps>> steps;
        for (const Activity &each : allActivities())
            steps[each.id] = PartSteps::from(each.row[u"steps"]);
        return steps;
    }();
    if (!situation.isEveryone() && situation.hasPeer())
        return ofNode;
    if (const TimeSink *sink = timeSinkOf(*situation.finding().evidence))
        return sink->steps;
    const auto own = byActivity.find(situation.word(u"activity"));
    if (own != byActivity.end() && !own->second.empty())
        return own->second.front().steps;
    // Counters do not give the status, but a post is not refused for something that is missing.
    const Evidence &evidence = *situation.finding().evidence;
    const bool isDenied = evidence.users.areRefused == true &&
                          evidence.users.proxyStatus.valueOr(evidence.subject.activity == u"post" ? 403 : 0) == 403;
    return isDenied ? Steps(denied) : Steps(general);
}

} // namespace rollcall
