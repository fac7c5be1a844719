// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ProblemWording.h"
#include "diagnosis/Blame.h"
#include "diagnosis/GroupWording.h"
#include "diagnosis/ProblemQuotes.h"
#include "diagnosis/UserImpact.h"
#include "diagnosis/VerdictWording.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/model/LogAxes.h"
#include "health/wording/ActivityWording.h"
#include "health/wording/CauseWording.h"
#include "health/wording/ChangePhrases.h"
#include "health/wording/PartWording.h"
#include "health/wording/WorkWords.h"
#include <QRegularExpression>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

constexpr qsizetype MostDetails = 4;

template <class Wanted>
std::vector<FindingGroup> groupsAmong(const Phrases &phrases, const std::vector<Finding> &findings, Wanted isWanted)
{
    std::vector<const Finding *> chosen;
    for (const Finding &finding : findings) {
        if (isWanted(finding))
            chosen.push_back(&finding);
    }
    return groupedByWording(phrases, chosen);
}

/// Without the cause in its log, which the checks give.
QStringList ownClauses(const Phrases &phrases, FindingGroup group, bool isShort = false)
{
    group.finding.evidence.edit().log = {};
    FindingText text(phrases, group.finding, group.targets, group.targets.size() > 3 ? 2 : 3);
    if (isShort)
        text.shorten();
    return clausesWithCause(text);
}

/// The cause, if the log of the one node to blame names it.
std::optional<Finding> leadingLog(const ClusterFile &file, const Problem &problem)
{
    const std::optional<Finding> logged = loggedCause(file, *problem.cause().evidence);
    const bool isTelling = logged && (logged->targets == problem.blamed || file.isProxy(logged->targets.front())) &&
                           (logged->code != Code::LogRepeatedError || problem.part) &&
                           (logged->code != Code::LogKnownError || logged->evidence->host.listensOn) &&
                           !isOver(*logged);
    return isTelling && !problem.cause().evidence->host.cause ? logged : std::nullopt;
}

/// What the roots say, the cause first.
QStringList rootClauses(const Phrases &phrases, const Problem &problem, bool isShort = false)
{
    QStringList clauses;
    if (problem.part && (problem.blamed.empty() || phrases.file()->nodes.size() == 1))
        clauses += partCause(phrases, problem.cause());
    // A repeated error is only the evidence for what happened to the part.
    if (const std::optional<Finding> logged = leadingLog(*phrases.file(), problem);
        logged && (clauses.value(0).isEmpty() || logged->code != Code::LogRepeatedError)) {
        clauses = ownClauses(phrases, {*logged, logged->targets}, isShort);
        // The log is about the past, but what matters most is that the node is still away.
        if (logged->code == Code::LogEndedSuddenly && problem.cause().code == Code::NodeUnreachable &&
            !logged->evidence->logged.program && !logged->evidence->logged.programs)
            clauses.first() = FindingText(phrases, *logged, logged->targets)
                                  .say({QT_TRANSLATE_NOOP("Wording", "{nodes} is down: it crashed or was killed")});
    }
    for (const FindingGroup &group : groupsAmong(phrases, problem.roots, [](const Finding &) { return true; })) {
        if (clauses.size() > MostDetails)
            break;
        if (isOfActivity(group.finding.code) && activityOf(group.finding) != activityOf(problem.cause())) {
            clauses += activityLoss(phrases, group.finding);
            continue;
        }
        clauses += ownClauses(phrases, group, isShort);
        if (const Sentence &more = entryOf(group.finding.code).more; !more.isEmpty())
            clauses += more.of(FindingText(phrases, group.finding, group.targets));
    }
    clauses.removeAll(QString());
    return clauses;
}

QStringList effectClauses(const Phrases &phrases, const Problem &problem)
{
    // The impact tells of failed requests, and the other codes of a family say the same in other words.
    const auto isNews = [&cause = problem.cause()](const Finding &effect) {
        return !hasTrait(effect.code, Trait::Implied) && familyOf(effect.code) != Family::Logs &&
               !(isOfLinks(effect.code) && isOfLinks(cause.code));
    };
    QStringList clauses;
    std::optional<Code> last;
    for (FindingGroup &group : groupsAmong(phrases, problem.effects, isNews)) {
        group.finding.evidence.edit().users.timeIn = {}; // the cause says more
        if (clauses.size() < MostDetails &&
            (std::exchange(last, group.finding.code) != group.finding.code || isOfActivity(group.finding.code)))
            clauses += ownClauses(phrases, group).constFirst();
    }
    return clauses;
}

qsizetype longestHeadline(const Wording &wording)
{
    return isEnglish(wording) ? 90 : 120; // translations run longer
}

/// What users cannot do, and why. Empty if no activity suffers, or the two halves do not fit.
QString headlineWithLoss(const Phrases &phrases, const Problem &problem, qsizetype longest)
{
    const Finding *loss = leadingLoss({&problem.roots, &problem.effects});
    if (!loss || problem.cause().code == Code::UpgradeHeld)
        return {};
    const Finding &cause = problem.cause();
    const bool isOnlySymptom = isOfActivity(cause.code) || cause.code == Code::ErrorsHigh;
    QStringList whys{rootClauses(phrases, problem).value(0), rootClauses(phrases, problem, true).value(0)};
    if (isOnlySymptom && whys.front() == ownClauses(phrases, {cause, cause.targets}).front()) {
        if (!problem.part || cause.evidence->part.kind) {
            const QString whole = ownClauses(phrases, {*loss, loss->targets}).front();
            return asHeadline(
                phrases.sentence(
                    {whole.size() > longest ? ownClauses(phrases, {*loss, loss->targets}, true).front() : whole}),
                longest);
        }
        whys = {partFails(FindingText(phrases, cause, cause.targets, 3))};
    }
    if (problem.part && problem.blamed.empty()) {
        Finding nameless = cause;
        nameless.evidence.edit().part.address = QString();
        whys << partCause(phrases, nameless);
    }
    const QString lost = problem.part && !problem.part->lost.isEmpty() ? phrases.text({problem.part->lost.constData()})
                                                                       : activityLoss(phrases, *loss);
    static const QRegularExpression detail(u" \\(|: |（|："_s);
    whys << whys.front().left(whys.front().indexOf(detail));
    const ClusterFile &file = *phrases.file();
    if (!problem.blamed.empty() && file.isNode(problem.blamed.front()) && problem.blamed.size() < file.nodes.size())
        whys = whys.filter(Wording::plain(file.targetName(problem.blamed.front()), 64));
    for (const QString &why : std::as_const(whys)) {
        QString both = asHeadline(phrases.sentence({phrases.say({QT_TRANSLATE_NOOP("Wording", "{clause}: {why}")},
                                                                {{"clause", lost}, {"why", why}})}),
                                  1000);
        if (!why.isEmpty() && !why.endsWith(u'…') && both.size() <= longest)
            return both;
    }
    return {};
}

} // namespace

bool isEnglish(const Wording &wording)
{
    return wording.stateWord(State::Unknown) == "unknown"_L1;
}

bool isSaidIn(const QString &text, const QString &sentence)
{
    QStringView clause(sentence);
    while (clause.endsWith(u'.') || clause.endsWith(u'。'))
        clause.chop(1);
    // Within another sentence, it may begin with a lower-case letter.
    return !clause.isEmpty() && text.contains(clause, Qt::CaseInsensitive);
}

QString asHeadline(const QString &sentence, qsizetype longest)
{
    constexpr qsizetype Shortest = 20;
    static const QRegularExpression endOfClause(u"; (?![^(]*\\))"_s);
    QString text = sentence.left(sentence.indexOf(endOfClause));
    if (text.endsWith(u'.') || text.endsWith(u'。'))
        text.chop(1);
    if (text.size() <= longest)
        return text;
    static const QRegularExpression joint(u" \\(|: |（|："_s);
    for (qsizetype end = text.lastIndexOf(joint, longest); end >= Shortest; end = text.lastIndexOf(joint, end - 1)) {
        if (QString start = text.left(end); start.count(u'(') == start.count(u')'))
            return start;
    }
    const qsizetype space = text.lastIndexOf(u' ', longest - 1);
    return text.left(space > longest / 2 ? space : longest - (text[longest - 1].isLowSurrogate() ? 2 : 1)) + u'…';
}

static QString headlineOfFault(const ClusterFile &file, const Problem &problem, const Wording &wording)
{
    const Phrases phrases(wording.language(), &file);
    if (QString both = headlineWithLoss(phrases, problem, longestHeadline(wording)); !both.isEmpty())
        return both;
    QString headline = rootClauses(phrases, problem).value(0);
    if (headline.size() > longestHeadline(wording))
        headline = rootClauses(phrases, problem, true).value(0);
    headline = asHeadline(phrases.sentence({headline}), longestHeadline(wording));
    const Finding &cause = problem.cause();
    if (problem.blamed.empty() || leadingLog(file, problem) || familyOf(cause.code) == Family::Logs)
        return headline;
    // The few words of a tile are better than half a sentence, or one that does not say where.
    const bool isOfSome = file.isNode(problem.blamed.front()) && problem.blamed.size() < file.nodes.size();
    const auto isNamed = [&](TargetId id) { return headline.contains(Wording::plain(file.targetName(id), 64)); };
    if (!headline.endsWith(u'…') && (!isOfSome || std::ranges::any_of(problem.blamed, isNamed)))
        return headline;
    return asHeadline(phrases.say({QT_TRANSLATE_NOOP("Wording", "{clause}: {why}")},
                                  {{"clause", phrases.names(problem.blamed, 2)}, {"why", wording.shortReason(cause)}}),
                      longestHeadline(wording));
}

QString headlineOf(const ClusterFile &file, const Problem &problem, const Wording &wording)
{
    QString fault = headlineOfFault(file, problem, wording);
    if (problem.cause().evidence->logged.isPast) {
        const Phrases phrases(wording.language(), &file);
        const QString past = phrases.say({QT_TRANSLATE_NOOP("Wording", "earlier: {brief}")},
                                         {{"brief", rootClauses(phrases, problem, true).value(0)}});
        return asHeadline(phrases.sentence({past}), longestHeadline(wording));
    }
    const auto &change = problem.cause().evidence->change;
    if (!change)
        return fault;
    static const QRegularExpression reason(u" \\(|: |（|："_s);
    const Phrases phrases(wording.language(), &file);
    const Activity *activity =
        activityNamed(problem.activities().value(0, logFeature(*problem.cause().evidence->logged.feature).activity));
    const QString brief = activity && !activity->failing.isEmpty() && !problem.find(Code::ActivitySlow)
                              ? phrases.text({activity->partly.constData()})
                              : wording.shortReason(problem.cause());
    const QString start =
        fault.endsWith(wording.shortReason(problem.cause())) ? fault : fault.left(fault.indexOf(reason));
    for (const QString &what : {fault, start, asHeadline(phrases.sentence({brief}))}) {
        for (const ChangeDetail detail : {ChangeDetail::Name, ChangeDetail::ShortName}) {
            if (QString both = blamedOnChange(phrases, what, *change, detail); both.size() <= longestHeadline(wording))
                return both;
        }
    }
    return fault;
}

QString headlineOf(const ClusterState &state, const Wording &wording)
{
    const DiagnosisPtr diagnosis = diagnosisOf(state);
    if (!diagnosis->problems.empty())
        return headlineOf(*state.file, diagnosis->problems.front(), wording);
    const QString verdict = verdictOf(state, wording);
    return verdict.size() <= longestHeadline(wording) ? verdict : asHeadline(verdict, longestHeadline(wording));
}

ProblemStory storyOf(const ClusterState &state, const Problem &problem, const Wording &wording)
{
    const Phrases phrases(wording.language(), state.file.get());
    const QStringList clauses = rootClauses(phrases, problem);
    QStringList lead{clauses.value(0)};
    if (const auto &change = problem.cause().evidence->change)
        lead += likelyCauseClause(phrases, *change);
    if (problem.cause().evidence->work.isStalled)
        lead += phrases.text(wordsFor(state.plannedWork).stalled);
    ProblemStory story;
    story.sentence = phrases.sentence(lead);
    story.headline = headlineOf(*state.file, problem, wording);
    std::vector<ProblemCheck> all;
    const auto found = [&](const QString &clause) {
        all.push_back({ProblemCheck::Result::Found, phrases.sentence({clause})});
    };
    std::ranges::for_each(clauses.mid(1), found);
    std::ranges::move(checksOf(state, problem, wording), std::back_inserter(all));
    std::ranges::for_each(effectClauses(phrases, problem), found);
    std::ranges::stable_sort(all, {}, &ProblemCheck::result);
    QString said = story.sentence;
    for (ProblemCheck &check : all) {
        if (check.text.isEmpty() || isSaidIn(said, check.text))
            continue;
        said += check.text;
        story.evidence.push_back(std::move(check));
    }
    story.quotes = quotesOf(state, problem);
    story.changes = changeLines(problem.changes, wording);
    story.needsChange = familyOf(problem.cause().code) == Family::Consistency;
    Conclusion conclusion = conclusionOf(state, problem, wording);
    const bool isQuoted = conclusion.basis == Basis::None && !std::ranges::all_of(story.quotes, &ServerQuote::isMinor);
    story.basis = isQuoted ? Basis::Logged : conclusion.basis;
    story.advice = std::move(conclusion.steps);
    return story;
}

} // namespace rollcall
