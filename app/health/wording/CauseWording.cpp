// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/CauseWording.h"

#include "health/model/Entry.h"
#include "health/model/KnownCauses.h"
#include "health/wording/ChangePhrases.h"

#include <QJsonArray>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QString clauseWithLog(const FindingText &subject)
{
    constexpr qsizetype Longest = 2200;
    if (subject.has(u"holderPid"))
        return subject.say({QT_TRANSLATE_NOOP("Wording", "{nodes} cannot start: {holder} has its port")});
    if (subject.has(u"stillTaken") && !subject.has(u"holderPid"))
        return subject.say({QT_TRANSLATE_NOOP("Wording", "{nodes} cannot start: another program has port {logPort}")});
    QString clause = entryOf(subject.code()).sentence.of(subject);
    if (!subject.has(u"logged") || subject.has(u"onlyStatus"))
        return clause;
    const Phrases &phrases = subject.phrases();
    const KnownCause *known = knownCause(subject.word(u"known"));
    const bool isExplained = known && !known->meaning.isEmpty();
    // Where the sentence says what failed, the log only has to add why.
    const bool saysWhat = known && known->code == subject.code() && known->code != Code::LogDatabaseTimeout &&
                          known->code != Code::LogPortTaken &&
                          !(known->code == Code::LogRepeatedError && subject.has(u"feature"));
    const bool isBrief = (saysWhat && !isExplained) || (subject.isShort() && subject.has(u"innermost"));
    QString why = subject.word(isBrief ? u"innermost" : u"logged", Longest);
    if (isExplained && clause.contains(phrases.text({known->meaning.constData()})))
        return phrases.say({QT_TRANSLATE_NOOP("Wording", "{clause} ({words})")}, {{"clause", clause}, {"words", why}});
    if (isExplained)
        why = phrases.say({QT_TRANSLATE_NOOP("Wording", "{clause} ({words})")},
                          {{"clause", phrases.text({known->meaning.constData()})}, {"words", why}});
    return phrases.say({QT_TRANSLATE_NOOP("Wording", "{clause}: {why}")}, {{"clause", clause}, {"why", why}});
}

/// What other lines add to the failure's own.
QStringList clausesOfLeads(const FindingText &subject)
{
    QStringList clauses;
    if (subject.has(u"otherClock"))
        clauses.append(subject.say(
            {subject.has(u"laterMs")
                 ? QT_TRANSLATE_NOOP(
                       "Wording", "{otherClock} logs the same failures {laterMs} later, so the clocks probably differ")
                 : QT_TRANSLATE_NOOP(
                       "Wording",
                       "{otherClock} logs the same failures {earlierMs} earlier, so the clocks probably differ")}));
    if (subject.has(u"warning"))
        clauses.append(subject.say({QT_TRANSLATE_NOOP("Wording", "this warning began at the same time: {warning}")},
                                   {{"warning", subject.word(u"warning", 400)}}));
    QStringList lines;
    for (const QJsonValue lead : subject.evidence()[u"leads"].toArray())
        lines.append(subject.say({QT_TRANSLATE_NOOP("Wording", "“{words}” on {node}")},
                                 {{"words", Wording::plain(lead[u"logged"].toString(), 240)},
                                  {"node", Wording::plain(lead[u"node"].toString(), 64)}}));
    if (!lines.isEmpty())
        clauses.append(subject.say({QT_TRANSLATE_NOOP("Wording", "the same requests or part also logged: {lines}")},
                                   {{"lines", subject.phrases().list(lines, 3)}}));
    if (subject.has(u"ownLines"))
        clauses.append(subject.say({QT_TRANSLATE_NOOP("Wording", "the database adds: {words}")},
                                   {{"words", subject.word(u"ownLines", 500)}}));
    return clauses;
}

QStringList clausesWithLog(const FindingText &subject)
{
    QStringList clauses{clauseWithLog(subject)};
    if (codeFamilies[std::size_t(subject.code())] != Family::Logs)
        return clauses;
    if (subject.has(u"step"))
        clauses.append(subject.say({QT_TRANSLATE_NOOP("Wording", "the last step was: {step}")},
                                   {{"step", subject.word(u"step", 400)}}));
    if (subject.has(u"onlyRoutes"))
        clauses.append(subject.say({QT_TRANSLATE_NOOP("Wording", "they all went to {routes}")},
                                   {{"routes", subject.word(u"onlyRoutes", 250)}}));
    if (subject.has(u"clients"))
        clauses.append(subject.say({QT_TRANSLATE_NOOP(
            "Wording", "{count} requests were refused with {status}, and {clients} have had no success since")}));
    clauses += clausesOfLeads(subject);
    if (subject.has(u"client"))
        clauses.append(subject.say({QT_TRANSLATE_NOOP("Wording", "the last {ofClient} all came from {client}")}));
    if (subject.has(u"others"))
        clauses.append(subject.say({QT_TRANSLATE_NOOP("Wording", "this also affects {others}")},
                                   {{"others", subject.word(u"others", 300)}}));
    if (subject.has(u"recovered"))
        clauses.append(subject.say({QT_TRANSLATE_NOOP("Wording", "this is over, because it succeeded later")}));
    else if (subject.has(u"readyAgain"))
        clauses.append(
            subject.say({QT_TRANSLATE_NOOP("Wording", "this is over, because the readiness check passes on {nodes}")}));
    else if (const Evidence::Logged &logged = subject.finding().evidence->logged; logged.isPast)
        clauses.append(subject.say({QT_TRANSLATE_NOOP("Wording", "this was last logged at {time} UTC")},
                                   {{"time", logged.last->toUTC().toString(u"HH:mm")}}));
    else if (subject.has(u"atStarts"))
        clauses.append(
            subject.say({QT_TRANSLATE_NOOP("Wording", "this happened at each of the last {atStarts} starts")}));
    else if (subject.has(u"atLastStart"))
        clauses.append(
            subject.say({QT_TRANSLATE_NOOP("Wording", "this happened at the last start, and no success follows")}));
    else if (subject.has(u"quietMs"))
        clauses.append(subject.say({QT_TRANSLATE_NOOP("Wording", "the log goes on for {quietMs} without it")}));
    if (subject.has(u"versionAfter"))
        clauses.append(subject.say({QT_TRANSLATE_NOOP(
            "Wording", "it began after the version changed from {versionBefore} to {versionAfter}")}));
    return clauses;
}

} // namespace

std::optional<Finding> loggedCause(const ClusterFile &file, const Evidence &evidence)
{
    if (!evidence.log)
        return std::nullopt;
    const LoggedFinding &cause = *evidence.log;
    const auto node = std::ranges::find(file.nodes, *cause.node, &Node::name);
    const bool isOfProxy = node == file.nodes.end() && file.hasProxy() && cause.node == file.targetName(file.proxyId());
    if ((node == file.nodes.end() && !isOfProxy) || cause.evidence->log)
        return std::nullopt;
    return Finding{cause.code,
                   defaultSeverity(cause.code),
                   {isOfProxy ? file.proxyId() : TargetId{int(node - file.nodes.begin())}},
                   cause.evidence,
                   *cause.evidence->at};
}

QStringList clausesWithCause(const FindingText &subject)
{
    QStringList clauses = clausesWithLog(subject);
    const Evidence &evidence = *subject.finding().evidence;
    if (evidence.change)
        clauses.insert(1, likelyCauseClause(subject.phrases(), *evidence.change));
    if (const std::optional<Finding> cause = loggedCause(*subject.phrases().file(), evidence))
        clauses.append(clausesWithLog(FindingText(subject.phrases(), *cause, cause->targets)));
    return clauses;
}

} // namespace rollcall
