// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanAnswers.h"

#include "guide/plan/Disruption.h"
#include "guide/plan/PlanTrial.h"
#include "guide/plan/PlanWording.h"
#include "health/wording/Phrases.h"

#include <algorithm>
#include <cmath>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class Answerer
{
public:
    using Answer = PlanOutline::Answer;
    using Tone = PlanOutline::Tone;
    using Kind = PlanReason::Kind;

    Answerer(const Preparation &prepared, const Wording &wording)
        : m_plan(prepared.plan),
          m_steps(prepared.steps->ok() ? &prepared.steps->value() : nullptr),
          m_trial(measurementOf(m_plan)),
          m_pace(prepared.pace),
          m_patches(prepared.patches),
          m_language(wording.language()),
          m_words(wording),
          m_phrases(wording.language(), nullptr)
    {}

    Answer cutOff() const
    {
        if (hasDowntime(m_plan))
            return downtime();
        if (!m_steps)
            return unknown(
                say(QT_TRANSLATE_NOOP("Wording", "Without steps, it is unknown whether users are cut off.")));
        Answer answer = m_trial ? measuredLocks() : guessedLocks();
        if (findReason(m_plan, Kind::RollingFault)) {
            answer.details << say(QT_TRANSLATE_NOOP("Wording", "Some requests can fail while two versions run."));
            answer.tone = answer.tone == Tone::Good ? Tone::Warning : answer.tone;
        }
        return answer;
    }

    bool isTimed() const { return canEstimate() && m_pace.untimed.empty(); }

    std::optional<int> minutes(Milliseconds soak) const
    {
        if (!canEstimate())
            return std::nullopt;
        if (!isTimed()) {
            const auto least = static_cast<int>(std::chrono::floor<std::chrono::minutes>(knownTime(soak)).count());
            return least > 0 ? std::optional(least) : std::nullopt;
        }
        const auto all = static_cast<int>(std::chrono::ceil<std::chrono::minutes>(knownTime(soak)).count());
        return all <= 10 ? std::max(1, all) : (all + 4) / 5 * 5;
    }

    Answer duration(Milliseconds soak) const
    {
        const QString notKnown = say(QT_TRANSLATE_NOOP("Wording", "It is unknown how long it takes."));
        if (findReason(m_plan, Kind::Untried))
            return unknown(
                notKnown,
                {say(QT_TRANSLATE_NOOP("Wording", "Background migrations can go on for days, while users work."))});
        if (!m_steps || m_steps->kind().isCleanUp())
            return unknown(notKnown);
        const bool isStaged = m_plan.path.size() > 1;
        QStringList basis;
        if (isTimed() && m_pace.measured.count() > 0)
            basis << say(
                m_pace.isBackupLongest && m_pace.measured > knownTime(soak) / 2
                    ? QT_TRANSLATE_NOOP("Wording", "That is what its steps last took here, most of it the backup.")
                : std::ranges::any_of(m_steps->steps, &ProcedureStep::isSoak)
                    ? QT_TRANSLATE_NOOP("Wording", "That is what its steps last took here, plus soak time.")
                    : QT_TRANSLATE_NOOP("Wording", "That is what its steps last took here."));
        QStringList untimed;
        for (const GuideText &name : m_pace.untimed)
            untimed << name.in(m_language);
        if (!untimed.isEmpty())
            basis << m_phrases.say({QT_TRANSLATE_NOOP("Wording", "Not timed on this site yet: {steps}.")},
                                   {{"steps", m_phrases.list(untimed)}});
        if (!m_steps->kind().isRestore())
            basis << migrations();
        basis.removeAll(QString());
        if (isTimed()) {
            const double seconds = 60.0 * *minutes(soak);
            const QString text = say(isStaged ? QT_TRANSLATE_NOOP("Wording", "The first stage takes about {value}.")
                                              : QT_TRANSLATE_NOOP("Wording", "It takes about {value}."),
                                     seconds);
            const QStringList details = basis.isEmpty() ? basis : QStringList{basis.join(u' ')};
            return {{text, details, Tone::Good}, about(seconds), isStaged ? text : u""_s};
        }
        const double least = 60.0 * minutes(soak).value_or(0);
        if (least == 0)
            return {
                {notKnown, {basis.join(u' ')}, Tone::Unknown}, say(QT_TRANSLATE_NOOP("Wording", "Not known")), u""_s};
        return {
            {say(QT_TRANSLATE_NOOP("Wording", "It takes at least {value}."), least), {basis.join(u' ')}, Tone::Unknown},
            say(QT_TRANSLATE_NOOP("Wording", "At least {value}"), least),
            u""_s};
    }

    Answer wayBack() const
    {
        if (!m_steps)
            return unknown(say(QT_TRANSLATE_NOOP("Wording", "It is unknown whether it can be undone.")));
        if (m_steps->kind().isFailover())
            return {{say(QT_TRANSLATE_NOOP("Wording", "It cannot be undone once the replica is promoted.")),
                     {},
                     Tone::Warning},
                    say(QT_TRANSLATE_NOOP("Wording", "Is not possible"))};
        if (m_steps->kind().isCleanUp())
            return {{say(QT_TRANSLATE_NOOP("Wording", "What is deleted cannot be brought back.")), {}, Tone::Warning},
                    say(QT_TRANSLATE_NOOP("Wording", "Is not possible"))};
        if (m_steps->kind().isMaintenance())
            return unknown(
                say(QT_TRANSLATE_NOOP("Wording", "Rollcall guides the way back, but you must undo your own changes.")));
        if (m_steps->kind().change == ProcedureKind::Change::Nothing)
            return {{say(QT_TRANSLATE_NOOP("Wording", "This leaves nothing to undo.")), {}, Tone::Good},
                    say(QT_TRANSLATE_NOOP("Wording", "Is not needed"))};
        if (m_steps->kind().isBackup())
            return {{say(QT_TRANSLATE_NOOP("Wording", "A backup leaves nothing to undo.")), {}, Tone::Good},
                    say(QT_TRANSLATE_NOOP("Wording", "Is not needed"))};
        if (m_steps->kind().copiesData())
            return {{say(QT_TRANSLATE_NOOP("Wording", "The current data is kept, so it can be rolled back. Users then "
                                                      "lose what they wrote after the switch.")),
                     {},
                     Tone::Good},
                    say(QT_TRANSLATE_NOOP("Wording", "Works"))};
        if (!m_steps->kind().isUpgrade())
            return {{say(QT_TRANSLATE_NOOP("Wording", "It can be rolled back step by step.")), {}, Tone::Good},
                    say(QT_TRANSLATE_NOOP("Wording", "Works"))};
        if (findReason(m_plan, Kind::Untried))
            return wayBackByRestore();
        QStringList lasting;
        for (const PlanNote &row : allNotes(m_plan)) {
            if (row.note.isIrreversible && row.part != PlanNote::Part::NotConcerned)
                lasting << row.note.title;
        }
        lasting.removeDuplicates();
        return wayBackOfUpgrade(lasting);
    }

private:
    QString say(const char *text, double seconds = 0, const QStringList &tables = {}) const
    {
        return m_phrases.say({text}, {{"value", m_phrases.duration(Milliseconds(qRound64(seconds * 1000)))},
                                      {"tables", m_phrases.list(tables, 3)}});
    }
    QString about(double seconds) const { return say(QT_TRANSLATE_NOOP("Wording", "About {value}"), seconds); }
    Answer unknown(const QString &text, const QStringList &details = {}) const
    {
        return {{text, details, Tone::Unknown}, say(QT_TRANSLATE_NOOP("Wording", "Not known"))};
    }
    bool canEstimate() const
    {
        return m_steps && !m_steps->kind().isCleanUp() && !findReason(m_plan, Kind::Untried) &&
               (m_trial || !isBeyondData(m_plan));
    }

    /// The steps that were timed here, the soak times, and the trial's migrations.
    Milliseconds knownTime(Milliseconds soak) const
    {
        return m_pace.measured + std::ranges::count_if(m_steps->steps, &ProcedureStep::isSoak) * soak +
               Milliseconds(qRound64(1000 * (m_trial ? m_trial->migrationSeconds() : 0)));
    }

    /// Empty if there can be none.
    QString migrations() const
    {
        if (!(m_steps->kind().isUpgrade() || m_steps->kind().isRestore()) || (m_trial && m_trial->migrations.empty()))
            return {};
        if (m_trial)
            return say(QT_TRANSLATE_NOOP("Wording", "Migrations took {value} on the copy."),
                       m_trial->migrationSeconds());
        if (!m_patches.migrating.isEmpty())
            return m_phrases.say({QT_TRANSLATE_NOOP("Wording", "The migrations of {versions} come on top.")},
                                 {{"versions", m_phrases.list(m_patches.migrating)}});
        return say(m_patches.keepsSchema ? QT_TRANSLATE_NOOP("Wording", "The release notes name no migration.")
                                         : QT_TRANSLATE_NOOP("Wording", "Any migrations come on top."));
    }

    Answer downtime() const
    {
        const PlanReason *remark = findReason(m_plan, Kind::Downtime);
        const QString text = m_words.reason(remark ? *remark : PlanReason{Kind::Downtime});
        const bool isOneRestart = m_steps && !findReason(m_plan, Kind::Untried) && m_steps->hasDowntime() &&
                                  !(remark && remark->values.contains(u"alone"_s) && m_steps->nodes.size() > 1) &&
                                  (m_steps->kind().isUpgrade() || m_steps->kind().isRestore() ||
                                   m_steps->kind().change == ProcedureKind::Change::Nothing);
        if (m_steps && m_steps->kind().isDatabaseUpgrade())
            return {{text, {}, Tone::Warning}, say(QT_TRANSLATE_NOOP("Wording", "While the data is copied"))};
        if (!isOneRestart)
            return {{text, {}, Tone::Warning}, say(QT_TRANSLATE_NOOP("Wording", "Yes"))};
        const QString last = m_pace.away
                                 ? say(QT_TRANSLATE_NOOP("Wording", "The last restart here took {value}."),
                                       double(std::chrono::ceil<std::chrono::seconds>(*m_pace.away).count()))
                                 : say(QT_TRANSLATE_NOOP("Wording", "Rollcall has not timed a restart here yet."));
        return {{text, {QString(last + u' ' + migrations()).trimmed()}, Tone::Warning},
                say(QT_TRANSLATE_NOOP("Wording", "For one restart")),
                u""_s};
    }

    Answer measuredLocks() const
    {
        std::vector<BlockedTime> times = blockedTimesOf(*m_trial);
        if (times.empty())
            return {{say(QT_TRANSLATE_NOOP("Wording", "On the copy, no migration was seen to block reads or writes.")),
                     {},
                     Tone::Good},
                    say(QT_TRANSLATE_NOOP("Wording", "Not at all"))};
        if (times.back().seconds < 1) // too brief for a second sentence
            times.resize(1);
        for (BlockedTime &time : times)
            time.seconds = std::ceil(time.seconds);
        QStringList sentences;
        for (const BlockedTime &time : times)
            sentences << say(
                time.blocksReads
                    ? QT_TRANSLATE_NOOP("Wording", "For about {value}, users cannot read or write {tables}.")
                    : QT_TRANSLATE_NOOP("Wording", "For about {value}, users cannot write to {tables}."),
                time.seconds, time.tables);
        const BlockedTime &longest = times.front();
        return {{sentences.front(), sentences.mid(1), Tone::Warning},
                about(longest.seconds),
                say(longest.blocksReads ? QT_TRANSLATE_NOOP("Wording", "in which users cannot read or write {tables}.")
                                        : QT_TRANSLATE_NOOP("Wording", "in which users cannot write to {tables}."),
                    0, longest.tables)};
    }

    Answer guessedLocks() const
    {
        const PlanReason *risk = disruptionOf(m_plan);
        const bool isRiskKnown = risk && (risk->kind == Kind::BlocksReads || risk->kind == Kind::StopsParts);
        if (isBeyondData(m_plan))
            return unknown(
                say(QT_TRANSLATE_NOOP(
                    "Wording",
                    "It is unknown whether users are cut off: the release data does not cover this upgrade.")),
                isRiskKnown ? QStringList{m_words.reason(*risk)} : QStringList());
        if (isRiskKnown)
            return {{m_words.reason(*risk), {}, Tone::Warning}, say(QT_TRANSLATE_NOOP("Wording", "Possibly"))};
        if (risk)
            return unknown(m_words.reason(*risk));
        return {{say(QT_TRANSLATE_NOOP("Wording", "No step cuts users off.")), {}, Tone::Good},
                say(QT_TRANSLATE_NOOP("Wording", "Not at all"))};
    }

    Answer wayBackByRestore() const
    {
        const auto step =
            std::ranges::find_if(m_steps->steps, [](const ProcedureStep &each) { return !each.back.lost.isEmpty(); });
        return {{m_phrases.say({QT_TRANSLATE_NOOP("Wording", "From step {number} on, the only way back is to restore "
                                                             "the backup, which loses all changes since.")},
                               {{"number", QString::number(step - m_steps->steps.begin() + 1)}}),
                 {},
                 Tone::Warning},
                say(QT_TRANSLATE_NOOP("Wording", "Needs the backup"))};
    }

    Answer wayBackOfUpgrade(const QStringList &lasting) const
    {
        const bool isProven = m_trial && (m_trial->migrations.empty() || m_trial->reversible == true);
        if (m_trial && !isProven && m_trial->reversible.has_value())
            return {{say(QT_TRANSLATE_NOOP(
                             "Wording",
                             "Only the backup brings the old schema back. Restoring it took {value} on the copy."),
                         m_trial->restoreSeconds),
                     lasting, Tone::Warning},
                    say(QT_TRANSLATE_NOOP("Wording", "Needs the backup"))};
        if (isBeyondData(m_plan) && !isProven)
            return unknown(say(QT_TRANSLATE_NOOP("Wording", "It is unknown whether it can be undone.")), lasting);
        if (isBeyondData(m_plan))
            return {{say(QT_TRANSLATE_NOOP(
                         "Wording",
                         "The schema can be rolled back. Read the upgrade notes for changes to data that cannot.")),
                     lasting, Tone::Unknown},
                    say(QT_TRANSLATE_NOOP("Wording", "Probably works"))};
        if (!m_trial && m_patches.keepsSchema && lasting.isEmpty())
            return {{say(QT_TRANSLATE_NOOP("Wording", "It can be rolled back. According to the release notes, the "
                                                      "database does not change.")),
                     {},
                     Tone::Good},
                    say(QT_TRANSLATE_NOOP("Wording", "Loses nothing"))};
        const QString headline = say(isProven && lasting.isEmpty() ? QT_TRANSLATE_NOOP("Wording", "Loses nothing")
                                     : isProven                    ? QT_TRANSLATE_NOOP("Wording", "Works")
                                                                   : QT_TRANSLATE_NOOP("Wording", "Probably works"));
        if (!lasting.isEmpty())
            return {{say(QT_TRANSLATE_NOOP("Wording", "It can be rolled back, but a rollback does not undo this:")),
                     lasting, Tone::Warning},
                    headline,
                    say(QT_TRANSLATE_NOOP("Wording", "except for this:"))};
        return {{say(isProven ? QT_TRANSLATE_NOOP("Wording", "It can be rolled back step by step.")
                              : QT_TRANSLATE_NOOP(
                                    "Wording",
                                    "It can be rolled back, but undoing migrations may need the database backup.")),
                 {},
                 Tone::Good},
                headline};
    }

    const Plan &m_plan;
    const ProcedurePlan *m_steps;
    const TrialResult *m_trial;
    const Pace &m_pace;
    const PatchContents &m_patches;
    Wording::Language m_language;
    PlanWording m_words;
    Phrases m_phrases;
};

} // namespace

void addAnswers(PlanOutline &outline, const Preparation &prepared, Milliseconds soak, const Wording &wording)
{
    const Answerer answerer(prepared, wording);
    outline.minutes = answerer.minutes(soak);
    outline.isTimed = answerer.isTimed();
    outline.answers = {answerer.cutOff(), answerer.duration(soak), answerer.wayBack()};
    const Phrases phrases(wording.language(), nullptr);
    outline.answers[0].label = phrases.text({QT_TRANSLATE_NOOP("Wording", "Users are cut off")});
    outline.answers[1].label = phrases.text({QT_TRANSLATE_NOOP("Wording", "It takes")});
    outline.answers[2].label = phrases.text({QT_TRANSLATE_NOOP("Wording", "Going back")});
}

} // namespace rollcall
