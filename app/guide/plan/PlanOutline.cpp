// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanOutline.h"

#include "guide/plan/PlanAnswers.h"
#include "guide/plan/PlanTrial.h"
#include "guide/plan/PlanWording.h"
#include "guide/plan/StagedUpgrade.h"
#include "guide/plan/TrialWording.h"
#include "health/wording/Phrases.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

bool isSameMinimum(const PlanReason &reason, const PlanTask &task)
{
    const QString software = reason.values.value(u"software"_s);
    return !software.isEmpty() && task.title.startsWith(QString(software + u' ' + reason.values.value(u"version"_s)));
}

bool isTaskFor(const PlanReason &reason, const PlanTask &task)
{
    return task.title == reason.values.value(u"title"_s) || isSameMinimum(reason, task);
}

/// Whether a task is due now, and is either known to apply or too important to wait for an answer.
bool comesFirst(const Plan &plan, const PlanTask &task, const QSet<QString> &affirmed)
{
    const auto isItsMigration = [&task](const PlanNote &row) {
        return row.note.id == task.id && row.note.kind == "migration"_L1;
    };
    if (task.due != PlanTask::Due::Before || !task.laterStage.isEmpty())
        return false;
    if (std::ranges::any_of(plan.reasons, [&task](const PlanReason &reason) { return isTaskFor(reason, task); }))
        return true;
    const bool wasTried = measurementOf(plan) && std::ranges::any_of(plan.notes, isItsMigration);
    return !wasTried && (task.condition.isEmpty() || affirmed.contains(task.condition));
}

/// Words a plan in the order in which it is read, and leaves out what it has said before.
class Outliner
{
public:
    using Line = PlanOutline::Line;
    using Tone = PlanOutline::Tone;
    using Kind = PlanReason::Kind;

    explicit Outliner(const Wording &wording) : m_wording(wording), m_phrases(wording.language(), nullptr) {}

    PlanOutline outline(const Preparation &prepared, const PlanOutline::Options &options)
    {
        const Plan &plan = prepared.plan;
        m_hasButtons = options.hasButtons;
        m_steps = prepared.steps->ok() ? &prepared.steps->value() : nullptr;
        if (const PlanReason *done = findReason(plan, Kind::NothingToDo)) {
            m_made.verdict = say(prepared.isUpToDate ? QT_TRANSLATE_NOOP("Wording", "You are up to date")
                                                     : QT_TRANSLATE_NOOP("Wording", "Nothing to do"));
            m_made.circumstances = {
                {say(*done),
                 asOneLine({prepared.isUpToDate
                                ? say(QT_TRANSLATE_NOOP("Wording", "Rollcall knows no newer patch of this release."))
                                : QString()}),
                 Tone::Good, done->code()}};
            if (const PlanReason *age = findReason(plan, Kind::DataOld))
                m_made.circumstances.push_back({say(*age), {}, Tone::Warning, age->code()});
            return std::move(m_made);
        }
        m_made.verdict = prepared.decision == Plan::Decision::Warn && findReason(plan, Kind::NotNow)
                             ? say(QT_TRANSLATE_NOOP("Wording", "Not now"))
                             : PlanWording(m_wording).decision(prepared.decision);
        if (const PlanReason *untried = findReason(plan, Kind::Untried); untried && m_steps)
            m_made.caveat = once(say(*untried));
        const bool hasWay = !plan.path.empty() && !findReason(plan, Kind::TrialFailed) &&
                            (plan.decision != Plan::Decision::Refuse || plan.path.front().version == plan.to);
        if (prepared.hasUpgradePlan ? hasWay : m_steps != nullptr) {
            addAnswers(m_made, prepared, options.soak, m_wording);
            omit(plan, Kind::Downtime);
        }
        for (const Line &answer : m_made.answers)
            m_said.unite({answer.details.begin(), answer.details.end()}).insert(answer.text);
        m_made.blockers = blockersOf(prepared, m_wording);
        for (const Blocker &blocker : m_made.blockers)
            m_said.insert(blocker.text);
        m_made.checks = distinctChecks(prepared.checks);
        std::erase_if(m_made.checks, [this](const Check &check) { return m_said.contains(check.message); });
        addCircumstances(plan);
        addPurpose(prepared);
        addTrial(prepared);
        addWarnings(prepared);
        addPluginsAtRisk(prepared);
        addTasks(prepared, options);
        addNotes(plan);
        addSources(prepared);
        return std::move(m_made);
    }

    Line lineOf(const PlanTask &task)
    {
        const QStringList about{once(task.title),
                                once(say(QT_TRANSLATE_NOOP("Wording", "Estimated rows here: {value}."), task.rows))};
        const QString condition = say(QT_TRANSLATE_NOOP("Wording", "Only for: {value}."), task.condition);
        return {QString(condition + u' ' + task.action).trimmed(), asOneLine(about), Tone::Task, task.id, task.sql};
    }
    QString say(const char *text) const { return m_phrases.text({text}); }

private:
    /// Empty without a value.
    QString say(const char *text, const QString &value) const
    {
        return value.isEmpty() ? QString() : m_phrases.say({text}, {{"value", value}});
    }
    QString say(const PlanReason &reason) const
    {
        if (m_hasButtons && reason.kind == Kind::DataOld && reason.values.contains(u"command"_s))
            return say(
                QT_TRANSLATE_NOOP("Wording", "The release data is {value} days old, so there may be newer versions."),
                reason.values.value(u"days"_s));
        return PlanWording(m_wording).reason(reason);
    }
    QString once(const QString &text) { return m_said.contains(text) ? QString() : *m_said.insert(text); }
    static QStringList asOneLine(const QStringList &sentences)
    {
        const QString line = sentences.join(u' ').simplified();
        return line.isEmpty() ? QStringList() : QStringList{line};
    }
    static void add(std::vector<PlanOutline::Section> &sections, const QString &id, const QString &heading, Line line)
    {
        if (line.text.isEmpty() && line.details.isEmpty())
            return;
        auto section = std::ranges::find(sections, id, &PlanOutline::Section::id);
        if (section == sections.end())
            section = sections.insert(section, {id, heading});
        section->lines.push_back(std::move(line));
    }

    /// For what is said in other words.
    void omit(const Plan &plan, Kind kind)
    {
        if (const PlanReason *reason = findReason(plan, kind))
            m_said.insert(say(*reason));
    }

    void addCircumstances(const Plan &plan)
    {
        omit(plan, Kind::VersionsDiffer);
        if (findReason(plan, Kind::HalfDone)) // that would be a third version
            omit(plan, Kind::NewerPatch);
        if (!m_made.blockers.empty())
            omit(plan, Kind::NotNow);
        for (const Kind kind : {Kind::NotNow, Kind::HalfDone, Kind::RolledBack}) {
            if (const PlanReason *reason = findReason(plan, kind); reason && !m_said.contains(say(*reason)))
                m_made.circumstances.push_back({once(say(*reason)), {}, Tone::Warning, reason->code()});
        }
        if (const QString notice = stageNotice(plan, m_wording); m_steps && !notice.isEmpty())
            m_made.circumstances.push_back({notice, {}, Tone::Warning, u"plan.first_stage"_s});
    }

    /// Where the upgrade leads, and what it fixes.
    void addPurpose(const Preparation &prepared)
    {
        QStringList stages;
        std::ranges::transform(prepared.wholeWay, std::back_inserter(stages), &PlanStage::advised);
        if (!stages.isEmpty())
            m_made.purpose.push_back(
                {m_phrases.say({QT_TRANSLATE_NOOP("Wording", "This is stage 1 of {count} on the way to the recommended "
                                                             "version: {stages}.")},
                               {{"count", QString::number(stages.size())}, {"stages", stages.join(u" \u2192 "_s)}})});
        if (const QString fixes = prepared.patches.securityText(m_wording); !fixes.isEmpty())
            m_made.purpose.push_back({fixes});
    }

    void addTrial(const Preparation &prepared)
    {
        const Plan &plan = prepared.plan;
        if (plan.trial) {
            omit(plan, Kind::TrialWarned);
            m_made.trial = {u"trial"_s, say(QT_TRANSLATE_NOOP("Wording", "Tried on a copy of your database")),
                            trialLines(*plan.trial, m_wording)};
            if (plan.path.size() > 1)
                m_made.trial.lines.push_back(
                    {say(QT_TRANSLATE_NOOP("Wording", "Only the first stage, {value}, was tried."),
                         plan.trial->release),
                     {},
                     Tone::Unknown});
            return;
        }
        m_made.trial = {u"trial"_s, say(findReason(plan, Kind::TrialFailedBefore)
                                            ? QT_TRANSLATE_NOOP("Wording", "Tried on a copy of your database")
                                            : QT_TRANSLATE_NOOP("Wording", "Not tried on a copy"))};
        for (const Kind kind :
             {Kind::TrialOfOtherRelease, Kind::TrialOfOtherSchema, Kind::TrialUnmatched, Kind::TrialFailedBefore}) {
            if (const PlanReason *reason = findReason(plan, kind))
                m_made.trial.lines.push_back({once(say(*reason)), {reason->values.value(u"found"_s)}, Tone::Warning});
        }
        if (prepared.canBeTried && !m_made.answers.empty())
            m_made.trial.lines.push_back({say(
                QT_TRANSLATE_NOOP("Wording", "A trial measures the migrations on a backup, away from production."))});
    }

    void addWarnings(const Preparation &prepared)
    {
        for (const PlanReason &remark : prepared.plan.remarks) {
            const bool isUrgent = remark.isAnnouncement() || remark.kind == Kind::SupportEnded ||
                                  remark.kind == Kind::NewerPatch || remark.kind == Kind::NodesLeftOut ||
                                  remark.kind == Kind::BackgroundMigrations;
            if (isUrgent && !m_said.contains(say(remark)))
                m_made.warnings.push_back(
                    {once(say(remark)), {}, remark.kind == Kind::Repair ? Tone::Plain : Tone::Warning});
            if (remark.kind == Kind::InstallationUnread && m_made.blockers.empty())
                m_made.warnings.push_back({once(say(remark)), {}, Tone::Unknown, remark.code()});
        }
        for (const PlanReason &reason : prepared.plan.reasons) {
            const QString title = reason.values.value(u"title"_s);
            const auto isTask = std::bind_front(isTaskFor, std::cref(reason));
            if (m_said.contains(say(reason)) || (!title.isEmpty() && m_said.contains(title)) ||
                std::ranges::any_of(prepared.tasks, isTask))
                continue;
            const QString text =
                reason.kind == Kind::ExtendedTogether
                    ? say(QT_TRANSLATE_NOOP(
                          "Wording", "The vendor's documents disagree on whether these two versions may run together."))
                : reason.kind == Kind::Disagreement
                    ? say(QT_TRANSLATE_NOOP("Wording", "The vendor's documents disagree on {value}."),
                          reason.values.value(u"about"_s))
                    : reason.values.value(u"title"_s, say(reason));
            const QString advice =
                reason.kind == Kind::ExtendedTogether
                    ? say(QT_TRANSLATE_NOOP("Wording", "To avoid the risk, upgrade with downtime."))
                    : say(QT_TRANSLATE_NOOP("Wording", "This plan goes by: {value}."), reason.values.value(u"used"_s));
            m_made.warnings.push_back(
                {asOneLine({say(QT_TRANSLATE_NOOP("Wording", "Only for: {value}."),
                                title.isEmpty() ? QString() : reason.values.value(u"condition"_s)),
                            once(text), advice})
                     .value(0),
                 asOneLine({reason.values.value(u"remedy"_s)}), Tone::Warning});
        }
    }

    /// The vendor's notes name a kind of plugin, and only the user can tell which of these are of that kind.
    void addPluginsAtRisk(const Preparation &prepared)
    {
        QString plugins;
        QStringList kinds;
        for (const PlanQuestion &question : prepared.questions) {
            const auto isDue = [&question](const PlanTask &task) {
                return task.condition == question.condition && task.due == PlanTask::Due::Before &&
                       task.laterStage.isEmpty();
            };
            if (const QString own = question.seen.value(u"ownPlugins"_s);
                !own.isEmpty() && std::ranges::any_of(prepared.tasks, isDue)) {
                plugins = Wording::plain(own, 1000);
                kinds << question.condition;
            }
        }
        if (!plugins.isEmpty())
            m_made.warnings.push_back(
                {say(QT_TRANSLATE_NOOP("Wording", "These plugins run here, and may break: {value}."), plugins),
                 {say(QT_TRANSLATE_NOOP("Wording", "The vendor's notes warn of: {value}."), kinds.join(u"; "_s))},
                 Tone::Warning});
    }

    void addTasks(const Preparation &prepared, const PlanOutline::Options &options)
    {
        m_made.first = {u"tasks"_s, say(QT_TRANSLATE_NOOP("Wording", "Before the upgrade"))};
        std::vector<const PlanTask *> others;
        for (const PlanTask &task : prepared.tasks) {
            const auto blocks = [&task](const PlanReason &each) {
                return each.kind == Kind::MinimumUnmet && isSameMinimum(each, task);
            };
            if (std::ranges::any_of(prepared.plan.reasons, blocks))
                continue;
            if (comesFirst(prepared.plan, task, options.affirmed))
                m_made.first.lines.push_back(lineOf(task));
            else
                others.push_back(&task);
        }
        for (PlanQuestion question : prepared.questions) {
            if (!options.showsQuestions || question.relevance != Relevance::Asked)
                continue;
            for (QString &reason : question.reasons)
                reason = once(reason);
            question.reasons = asOneLine(question.reasons);
            m_made.questions.push_back(std::move(question));
        }
        for (const PlanTask *task : others) {
            addTask(*task);
            if (task->due == PlanTask::Due::Before && task->laterStage.isEmpty() && !task->condition.isEmpty())
                m_made.openConditions << task->condition;
        }
        m_made.openConditions.removeDuplicates();
    }

    void addTask(const PlanTask &task)
    {
        const std::size_t step = m_steps ? task.stepIn(*m_steps) : 0;
        if (!task.laterStage.isEmpty())
            add(m_made.tasks, task.laterStage,
                say(QT_TRANSLATE_NOOP("Wording", "For the later stage {value}"), task.laterStage), lineOf(task));
        else if (task.due == PlanTask::Due::After)
            add(m_made.tasks, u"after"_s, say(QT_TRANSLATE_NOOP("Wording", "After the upgrade")), lineOf(task));
        else if (task.due == PlanTask::Due::AfterBackup)
            add(m_made.tasks, u"backed-up"_s, say(QT_TRANSLATE_NOOP("Wording", "After the backup")), lineOf(task));
        else if (step == 0)
            add(m_made.tasks, u"possible"_s, say(QT_TRANSLATE_NOOP("Wording", "Before the upgrade, if it applies")),
                lineOf(task));
        else
            add(m_made.tasks, u"during"_s,
                say(QT_TRANSLATE_NOOP("Wording", "At step {value}, when the new version first starts"),
                    QString::number(step + 1)),
                lineOf(task));
    }

    void addNotes(const Plan &plan)
    {
        for (const PlanNote &row : allNotes(plan)) {
            const UpgradeNote &note = row.note;
            const Line line{
                asOneLine({once(note.title), once(note.summary)}).value(0),
                asOneLine({say(QT_TRANSLATE_NOOP("Wording", "Since {value}."),
                               note.since == Version() ? row.stage.toString() : note.since.toString()),
                           say(QT_TRANSLATE_NOOP("Wording", "Only for: {value}."), note.condition.text),
                           say(QT_TRANSLATE_NOOP("Wording", "Duration: {value}."), note.duration),
                           once(say(QT_TRANSLATE_NOOP("Wording", "Estimated rows here: {value}."), row.rows))})};
            if (line.text.isEmpty())
                continue;
            if (row.part == PlanNote::Part::NotConcerned)
                add(m_made.background, u"unconcerned"_s,
                    say(QT_TRANSLATE_NOOP("Wording", "Does not concern this cluster")), line);
            else
                add(m_made.background, u"other"_s, say(QT_TRANSLATE_NOOP("Wording", "The changes in detail")), line);
        }
        for (PlanOutline::Section &section : m_made.background)
            section.heading += u" (%1)"_s.arg(section.lines.size());
    }

    void addSources(const Preparation &prepared)
    {
        const Plan &plan = prepared.plan;
        const auto cite = [this](const QString &text, const QString &source) {
            add(m_made.background, u"sources"_s, say(QT_TRANSLATE_NOOP("Wording", "Background and sources")),
                {once(text), asOneLine({once(say(QT_TRANSLATE_NOOP("Wording", "See {value}"), source))})});
        };
        for (const Blocker &blocker : m_made.blockers)
            cite({}, blocker.source);
        for (const auto &reasons : {plan.reasons, plan.remarks}) {
            for (const PlanReason &reason : reasons) {
                if (reason.kind != Kind::RollingFault && reason.weight != PlanReason::Weight::Refusal)
                    cite(reason.values.value(u"why"_s, say(reason)), reason.source);
            }
        }
        cite(say(QT_TRANSLATE_NOOP("Wording", "The upgrade rules date from {value}."), plan.asOf.toString(Qt::ISODate)),
             plan.source);
    }

    const Wording &m_wording;
    Phrases m_phrases;
    const ProcedurePlan *m_steps = nullptr;
    bool m_hasButtons = false;
    QSet<QString> m_said;
    PlanOutline m_made;
};

} // namespace

PlanOutline outlineOf(const Preparation &prepared, const PlanOutline::Options &options, const Wording &wording)
{
    return Outliner(wording).outline(prepared, options);
}

PlanOutline::Section dueTasks(const ProcedurePlan &steps, std::size_t step, const Wording &wording)
{
    Outliner outliner(wording);
    PlanOutline::Section section{u"due"_s, outliner.say(step < steps.steps.size()
                                                            ? QT_TRANSLATE_NOOP("Wording", "Tasks for this step")
                                                            : QT_TRANSLATE_NOOP("Wording", "After the upgrade"))};
    for (const PlanTask &task : tasksAt(steps, step))
        section.lines.push_back(outliner.lineOf(task));
    return section;
}

} // namespace rollcall
