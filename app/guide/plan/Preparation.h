// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/HostAnswers.h"
#include "diagnosis/HistoryEvent.h"
#include "guide/plan/Pace.h"
#include "guide/plan/PatchContents.h"
#include "guide/plan/Plan.h"
#include "guide/plan/PlanQuestions.h"
#include "guide/plan/PlanTasks.h"
#include "guide/plan/Site.h"
#include "guide/plan/VersionOffers.h"
#include "health/wording/Wording.h"

#include <QSet>
#include <memory>
#include <optional>

namespace rollcall {

class KeptList;
struct CleanUp;
struct PluginSearch;

/// A product's upgrade rules and procedures. It may lack either.
struct GuideRules
{
    Result<LoadedUpgradeData> upgrades;
    Result<ProcedureBook> book;

    /// Reads files, so keep the result.
    static GuideRules load(const QString &product);
    bool hasSteps(const QString &procedure) const { return book && book.value().procedures().contains(procedure); }
};

/// What the user has told the guide, on the command line or in the window.
struct GuideRequest
{
    /// `to` is the final version, as typed. `from` is ignored, because the nodes report it.
    ProcedureRequest choices = {};
    HostAnswers answers = {};
    QSet<QString> denied = {}; ///< the conditions of Preparation::questions that do not apply to this cluster
    /// The file that the steps are for, if it has a node that is not watched yet. Null: the watched file.
    std::shared_ptr<const ClusterFile> file = {};
    bool allowsUnknownMajor = false;
    std::optional<TrialResult> trial = {};
    std::vector<PastRollback> rollbacks = {};      ///< of this cluster, latest first
    std::optional<TrialResult> lastTrial = {};     ///< of an earlier plan; without `trial`, a failure is recalled
    std::vector<PastTimes> times = {};             ///< latest first
    std::shared_ptr<const KeptList> kept = {};     ///< for a clean-up; null: no host was read
    std::vector<ProcedureRequest> unfinished = {}; ///< of this cluster's open journals, for a clean-up
    std::vector<HistoryEvent> changes = {};        ///< oldest first; for the search for a plugin
    QString hook = {};                             ///< see PluginSearch::of()
};

/// Everything that is known before a procedure starts.
struct Preparation
{
    Plan plan; ///< without `hasUpgradePlan`, it only names the cluster and the running version
    bool hasUpgradePlan = false;
    bool canBeTried = false;             ///< on a copy of its database
    bool isUpToDate = false;             ///< the wanted version runs, is supported, and no other is recommended
    std::vector<PlanQuestion> questions; ///< including the denied ones
    std::vector<PlanTask> tasks;
    std::vector<SiteFact> site;
    Pace pace;
    std::vector<VersionOffer> versions;
    PatchContents patches;
    std::vector<PlanStage> wholeWay; ///< to the recommended version, if this plan is the first of several stages
    std::vector<Check> checks;
    Plan::Decision decision = Plan::Decision::Go; ///< of the plan and the checks together
    /// The steps of the first stage, even if the decision is to refuse. Never null.
    std::shared_ptr<const Result<ProcedurePlan>> steps;
    std::shared_ptr<const ClusterFile> file;     ///< that the steps were made for
    ProcedureRequest stage;                      ///< that the steps were made from
    std::shared_ptr<const CleanUp> cleanUp;      ///< null for other procedures
    std::shared_ptr<const PluginSearch> plugins; ///< likewise
};

/// The lowest version that any node runs. Absent if no node reports one.
std::optional<Version> runningVersion(const PlanInput &input);

/// The highest version, if the nodes run several.
std::optional<Version> halfDoneVersion(const PlanInput &input);

/// Plans a procedure, runs its pre-flight checks and fills in its steps. Pure, so it can run on any thread. A name that
/// is not a procedure gets the full audit and no steps.
/// Steps are slow to fill in for many nodes, so those of `earlier` are reused if file and stage are the same.
Preparation prepare(const ClusterState &state, const GuideRequest &request, const GuideRules &rules,
                    const Wording &wording = Wording(), const Preparation *earlier = nullptr);

} // namespace rollcall
