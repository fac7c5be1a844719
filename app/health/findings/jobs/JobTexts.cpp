// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Findings about background jobs and the search engine.
#include "health/model/Entry.h"
#include "health/wording/PartWording.h"
#include "health/wording/Reasons.h"

namespace rollcall {

namespace {

class JobsFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static QString failed(const FindingText &s)
    {
        return withWords(s, s.say({QT_TR_NOOP("the latest {name} job failed")}), s.word(u"error", 400));
    }

    static constexpr StepText failedJob[] = {
        {QT_TR_NOOP("Fix the cause, then run the job again from the System Console. The log of the node that ran it "
                    "has the details.")},
    };
    static constexpr StepText stuckJob[] = {
        {QT_TR_NOOP("Check that JobSettings.RunJobs is on for at least one node. If the job's node was restarted, "
                    "cancel the job in the System Console and start it again.")},
    };
    static Steps engine(const AdviceContext &s) { return stepsForPart(s, Steps(&SharedSteps::Log, 1)); }

    static constexpr Entry entries[] = {
        {.code = Code::JobFailed,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Effect,
         .hold = Hold::None,
         .shownIn = ShownIn::Jobs,
         .stageOf = StageOf::Job,
         .sentence = failed,
         .brief = QT_TR_NOOP("job failed"),
         .advice = failedJob,
         .past = {QT_TR_NOOP("a background job failed")}},
        {.code = Code::JobStuck,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Effect,
         .hold = Hold::None,
         .shownIn = ShownIn::Jobs,
         .stageOf = StageOf::Job,
         .sentence = QT_TR_NOOP("the latest {name} job has made no progress for {waitedSeconds}"),
         .brief = QT_TR_NOOP("job is stuck"),
         .advice = stuckJob,
         .past = {QT_TR_NOOP("a background job was stuck")}},
        {.code = Code::SearchFallback,
         .severity = Severity::Warning,
         .scope = Scope::Node,
         .rank = Rank::Effect,
         .hold = Hold::Cause,
         .shownIn = ShownIn::HealthAndMetrics,
         .sentence =
             QT_TR_NOOP("the search engine is not in use on {nodes}{cut}, so searches fall back to the database"),
         .brief = QT_TR_NOOP("search engine not in use"),
         .advice = engine,
         .past = {QT_TR_NOOP("searches fell back to the database")}},
    };
    static_assert(isComplete(entries, Family::Jobs));
};

} // namespace

std::span<const Entry> jobEntries()
{
    return JobsFindings::entries;
}

} // namespace rollcall
