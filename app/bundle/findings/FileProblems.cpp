// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/FileProblems.h"

#include "bundle/findings/FileRules.h"
#include "diagnosis/Blame.h"
#include "diagnosis/Causes.h"
#include "diagnosis/ProblemSummary.h"
#include "diagnosis/Report.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/model/EvidenceJson.h"
#include "health/wording/PartWording.h"
#include "logs/LogRelevance.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

constexpr std::size_t MostQuotedProblems = 20;

/// The same problem as the watch saw it; empty if it did not.
QJsonObject reportedProblem(const BundleFacts &facts, const Problem &problem)
{
    const QJsonObject ours = toJson(ProblemSummary::of(facts.reportedFile, problem, {}));
    for (const QJsonValue each : facts.report.value("problems"_L1).toArray()) {
        const auto isEqual = [&](QStringView key) { return each[key] == ours[key]; };
        const bool hasParts = !each[u"parts"].isUndefined();
        const bool isFromBeforeParts = !hasParts && ours[u"nodes"].toArray().isEmpty() && isEqual(u"id");
        // Problems of activities may differ in nothing else.
        const bool isOfOthers =
            isOfActivity(problem.cause().code) && !problem.activities().contains(each[u"activities"][0].toString());
        if (isEqual(u"code") && !isOfOthers && (isEqual(u"nodes") || isFromBeforeParts) &&
            (isEqual(u"parts") || !hasParts) && isEqual(u"databases"))
            return each.toObject();
    }
    return {};
}

/// The report knows what is wrong, and the logs why.
const FileFinding &leadOf(const std::vector<FileFinding> &findings)
{
    constexpr Codes Endings{Code::LogStartFailed, Code::LogCrashed, Code::LogOutOfMemory};
    const auto logged = std::ranges::find_if(findings, [&Endings](const FileFinding &each) {
        return Endings.contains(each.code) && each.evidence->isOver != true;
    });
    const FileFinding &cause = findings.front();
    return cause.row < 0 && logged != findings.end() && !cause.json.contains(u"cause") ? *logged : cause;
}

ProblemStory storyOfFindings(const std::vector<FileFinding> &findings, const QJsonObject &reported)
{
    constexpr std::size_t MostEvidence = 8;
    const FileFinding &cause = findings.front();
    const FileFinding &lead = leadOf(findings);
    ProblemStory story = problemSummaryFrom(reported).story();
    story.sentence = cause.message;
    if (reported.isEmpty() || &lead != &cause) {
        story.headline = asHeadline(lead.message);
        story.advice = lead.advice;
        story.basis = lead.hasCode ? basisOf(lead) : Basis::Checked;
        // A dump shows where a stop or a request hung.
        if (story.basis == Basis::None &&
            std::ranges::any_of(findings, [](const Finding &each) { return bool(each.evidence->part.place); }))
            story.basis = Basis::Checked;
        std::erase_if(story.evidence,
                      [](const ProblemCheck &check) { return check.result == ProblemCheck::Result::Unknown; });
    }
    for (const FileFinding &each : std::span(findings).subspan(1)) {
        if ((reported.isEmpty() || each.row >= 0) && !hasSameReason(each, cause) &&
            story.evidence.size() < MostEvidence)
            story.evidence.push_back({ProblemCheck::Result::Found, each.message});
    }
    std::ranges::stable_sort(story.evidence, {}, &ProblemCheck::result);
    return story;
}

/// The line that says why a part fails is often not the first one about it.
void addReasonOfPart(const ClusterFile &file, const Wording &wording, const Problem &problem, FileProblem &told)
{
    const Phrases phrases(wording.language(), &file);
    for (const FileFinding &finding : told.findings) {
        const QString cause = partCause(phrases, finding);
        if (cause.isEmpty() || !PartSubject::of(finding).isSamePart({problem.part}))
            continue;
        if (problem.blamed.empty() || file.nodes.size() == 1)
            told.story.headline = asHeadline(phrases.sentence({cause}));
        told.story.advice = wording.advice(file, finding);
        return;
    }
}

/// JSON has no key for the sentence or the line, so they are among the checks.
QJsonObject printedProblem(const ClusterFile &file, Problem problem, const FileProblem &told)
{
    ProblemStory story = told.story;
    const FileFinding &lead = leadOf(told.findings);
    if (&lead != &told.cause() || story.sentence.size() > story.headline.size() + 1)
        story.evidence.insert(told.isReported ? story.evidence.end() : story.evidence.begin(),
                              {ProblemCheck::Result::Found, story.sentence});
    if (lead.row >= 0)
        story.evidence.push_back({ProblemCheck::Result::Found, lead.lines.value(0)});
    std::ranges::stable_sort(story.evidence, {}, &ProblemCheck::result);
    problem.since = told.since;
    return toJson(ProblemSummary::of(file, problem, story));
}

/// Without a code in the catalogue, it explains nothing else.
QJsonObject printedRisk(const ClusterFile &file, const FileProblem &risk)
{
    const QString name = risk.cause().name();
    QJsonObject json =
        printedProblem(file, {name, risk.severity, {risk.cause()}, {}, risk.cause().targets, {}, {}, {}, {}}, risk);
    json.insert(u"code", name);
    json.insert(u"findings", QJsonArray{name});
    json.insert(u"activities", QJsonArray());
    return json;
}

FileProblem toldProblem(const BundleFacts &facts, const Problem &problem, std::vector<FileFinding> findings)
{
    FileProblem told{std::move(findings), problem.severity, problem.since, {}, {}, {}};
    for (const FileFinding &each : told.findings) {
        if (each.began.isValid() && isOver(each) == isOver(told.cause()))
            told.since = std::min(told.since, each.began);
        if (told.cause().until.isValid())
            told.until = std::max(told.until, each.until);
    }
    const QJsonObject stored = reportedProblem(facts, problem);
    // Its checks and steps are English sentences. In another language, the findings speak for themselves.
    const QJsonObject reported = isEnglish(facts.wording) ? stored : QJsonObject();
    told.isReported = !reported.isEmpty();
    told.story = storyOfFindings(told.findings, reported);
    told.story.quotes = quotesFrom(stored[u"quotes"]);
    if (reported.isEmpty() && problem.part && !problem.part->settings.isEmpty())
        addReasonOfPart(facts.reportedFile, facts.wording, problem, told);
    return told;
}

} // namespace

FileFinding FileFinding::read(const ClusterFile &file, const QJsonObject &json)
{
    const std::optional<Code> known = codeFromName(json[u"code"].toString());
    FileFinding finding{{known.value_or(Code::ProbeFailed),
                         severityFromName(json[u"severity"].toString()).value_or(Severity::Info),
                         targetsNamed(file, namesIn(json[u"nodes"])), evidenceFrom(json[u"evidence"].toObject()),
                         timeIn(json[u"since"])}};
    std::ranges::copy(targetsNamed(file, namesIn(json[u"databases"])), std::back_inserter(finding.targets));
    // A report does not list the proxy among the nodes.
    const Family family = familyOf(finding.code);
    if (finding.targets.empty() && file.hasProxy() &&
        (family == Family::Proxy || family == Family::Answers || family == Family::Access ||
         family == Family::Certificates))
        finding.targets = {file.proxyId()};
    finding.hasCode = known.has_value();
    finding.describe(json);
    return finding;
}

void FileFinding::describe(const QJsonObject &printed)
{
    json = printed;
    message = Wording::plain(printed[u"message"].toString(), 2000); // a foreign archive may hold control characters
    nodes = namesIn(printed[u"nodes"]);
    advice = problemSummaryFrom(printed).story().advice;
}

void FileFinding::translate(const ClusterFile &file, const Wording &wording)
{
    if (!hasCode || isEnglish(wording))
        return;
    message = wording.message(file, *this);
    advice = wording.advice(file, *this);
}

bool FileFinding::isFailure() const
{
    constexpr Codes Failures{Code::ComponentFailed, Code::ProbeFailed,    Code::PluginFailed, Code::GoroutinesWaiting,
                             Code::ActivityFailing, Code::DeliveryFailed, Code::JobFailed,    Code::PodFailing};
    return severity == Severity::Critical ||
           (severity == Severity::Warning && (row >= 0 || (hasCode && Failures.contains(code))));
}

FileProblem FileProblem::alone(const FileFinding &finding)
{
    return {{finding}, finding.severity, finding.since, finding.until, storyOfFindings({finding}, {}), {}};
}

ProblemOutline FileProblem::outline() const
{
    ProblemStory told = story;
    // The sentence may have its own line without the first word.
    std::erase_if(told.quotes, [this](const ServerQuote &quote) {
        return cause().evidence->said.logged == quote.text && story.sentence.contains(quote.text.section(u' ', 1));
    });
    return outlineOf(told, {.shown = {story.sentence}});
}

QStringList FileProblem::lines() const
{
    QStringList all;
    for (const FileFinding &finding : findings)
        all += finding.lines;
    return all;
}

qint64 FileProblem::row() const
{
    const auto logged = std::ranges::find_if(findings, [](const FileFinding &each) { return each.row >= 0; });
    return logged == findings.end() ? -1 : logged->row;
}

std::vector<FileProblem> diagnoseFiles(const BundleFacts &facts, const LogJudgement &logged,
                                       const std::vector<FileFinding> &findings)
{
    const ClusterFile &file = facts.reportedFile;
    std::vector<Finding> plain(findings.begin(), findings.end());
    for (std::size_t i = 0; i < findings.size(); ++i) {
        plain[i].severity = findings[i].hasCode ? plain[i].severity : Severity::Info;
        if (findings[i].weight >= LogFinding::DependencyWeight)
            plain[i].evidence.edit().logged.isAwaited = true;
    }
    const Diagnosis diagnosis = diagnose(file, plain);
    std::vector<std::vector<FileFinding>> members(diagnosis.problems.size());
    for (std::size_t i = 0; i < findings.size(); ++i) {
        if (const auto place = std::size_t(diagnosis.problemOf[i]); diagnosis.problemOf[i] >= 0)
            members[place].insert(plain[i] == diagnosis.problems[place].cause() ? members[place].begin()
                                                                                : members[place].end(),
                                  findings[i]);
    }
    std::vector<FileProblem> problems;
    std::optional<LogQuotes> errors;
    for (const Problem &problem : diagnosis.problems) {
        FileProblem told = toldProblem(facts, problem, std::move(members[problems.size()]));
        const FileFinding &cause = told.cause();
        if (told.story.quotes.empty() && problems.size() < MostQuotedProblems &&
            (cause.since.isValid() || cause.isFailure()))
            told.story.quotes =
                quotesAbout(*facts.logs, errors ? *errors : errors.emplace(*facts.logs),
                            {.since = cause.since,
                             .until = cause.until,
                             .nodes = cause.nodes,
                             .row = cause.row < 0 ? std::nullopt : std::optional(std::size_t(cause.row))});
        for (const Finding &other : findings) { // another endpoint has its own finding
            if (cause.evidence->subject.instance && other.evidence->subject.instance &&
                other.evidence->subject.instance != cause.evidence->subject.instance)
                std::erase_if(told.story.quotes,
                              [&](const ServerQuote &each) { return other.evidence->said.logged == each.text; });
        }
        if (told.story.basis == Basis::None && !std::ranges::all_of(told.story.quotes, &ServerQuote::isMinor))
            told.story.basis = Basis::Logged;
        if (const QString change = upgradeBefore(facts, logged, told); !change.isEmpty())
            told.story.evidence.insert(told.story.evidence.begin(), {ProblemCheck::Result::Found, change});
        told.json = printedProblem(file, problem, told);
        problems.push_back(std::move(told));
    }
    for (std::size_t i = 0; i < findings.size(); ++i) {
        if (diagnosis.problemOf[i] >= 0)
            continue;
        // A risk that has come true says more than the rest.
        const auto added = problems.insert(findings[i].isFailure() ? problems.begin() : problems.end(),
                                           FileProblem::alone(findings[i]));
        if (added->severity != Severity::Info)
            added->json = printedRisk(file, *added);
    }
    std::ranges::stable_sort(problems, std::greater(), &FileProblem::severity);
    return problems;
}

State worstState(const std::vector<FileProblem> &problems)
{
    return problems.empty() ? State::Ok
                            : stateOf(std::ranges::max_element(problems, {}, &FileProblem::severity)->severity);
}

} // namespace rollcall
