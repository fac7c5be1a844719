// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanPage.h"

#include "guide/plan/PlanWording.h"
#include "guide/plan/TrialWording.h"
#include "health/wording/Phrases.h"

#include <QCoreApplication>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype LongestLine = 2000;

/// The little that both forms need.
class Page
{
public:
    explicit Page(bool isMarkdown) : m_isMarkdown(isMarkdown) {}

    void title(const QString &text) { m_text += (m_isMarkdown ? u"# "_s : QString()) + shown(text) + u'\n'; }
    /// A line of its own.
    void line(const QString &text) { m_text += (m_isMarkdown ? u"\n"_s : QString()) + shown(text) + u'\n'; }
    /// Nothing without lines. The heading may be empty.
    void list(const QString &heading, const std::vector<PlanOutline::Line> &lines)
    {
        if (!lines.empty() && (m_isMarkdown || !heading.isEmpty()))
            m_text += heading.isEmpty() ? u"\n"_s : (m_isMarkdown ? u"\n## %1\n\n"_s : u"\n%1\n"_s).arg(shown(heading));
        for (const PlanOutline::Line &line : lines)
            add(line, m_isMarkdown        ? (line.tone == PlanOutline::Tone::Task ? u"- [ ] "_s : u"- "_s)
                      : heading.isEmpty() ? QString()
                                          : u"  "_s);
    }
    QString text() const { return m_text; }

private:
    void add(PlanOutline::Line line, const QString &mark)
    {
        m_text +=
            mark + shown(line.text.isEmpty() && !line.details.isEmpty() ? line.details.takeFirst() : line.text) + u'\n';
        for (const QString &detail : std::as_const(line.details))
            m_text += (m_isMarkdown ? u"  - "_s : u"      "_s) + shown(detail) + u'\n';
        if (m_isMarkdown && !line.sql.isEmpty())
            m_text += u'\n'; // an indented block, which no text can end
        for (const QString &statement : line.sql.split(u'\n', Qt::SkipEmptyParts))
            m_text += u"        "_s + Wording::plain(statement, LongestLine) + u'\n';
    }
    /// One line, and in Markdown nothing but text.
    QString shown(const QString &text) const
    {
        QString plain = Wording::plain(text, LongestLine);
        if (!m_isMarkdown)
            return plain;
        static const QString special = u"\\`*_[]<>|#~&"_s;
        QString escaped;
        escaped.reserve(plain.size() + 16);
        for (const QChar c : std::as_const(plain)) {
            if (special.contains(c))
                escaped += u'\\';
            escaped += c;
        }
        return escaped;
    }

    bool m_isMarkdown;
    QString m_text;
};

QString pathText(const Plan &plan, const Phrases &phrases)
{
    QStringList stages{plan.from ? plan.from->toString() : QString()};
    for (const PlanStage &stage : plan.path)
        stages.append(stage.isExact() ? stage.toString()
                                      : phrases.say({QT_TRANSLATE_NOOP("Wording", "{release} (newest patch)")},
                                                    {{"release", stage.advised()}}));
    return phrases.say({QT_TRANSLATE_NOOP("Wording", "Path: {stages}")}, {{"stages", stages.join(u" \u2192 "_s)}});
}

std::vector<PlanOutline::Line> trialPart(const Preparation &prepared, const PlanOutline &outline, PlanForm form,
                                         const Wording &wording)
{
    const Phrases phrases(wording.language(), nullptr);
    std::vector<PlanOutline::Line> lines = outline.trial.lines;
    const std::optional<TrialResult> &trial = prepared.plan.trial;
    if (!trial) {
        if (prepared.canBeTried && !lines.empty() && lines.back().sql.isEmpty())
            lines.back().details << phrases.say(
                {QT_TRANSLATE_NOOP("Wording", "Run {command}, then plan with {option}.")},
                {{"command", u"rollcall trial DUMP RELEASE -o trial.json"_s}, {"option", u"--trial trial.json"_s}});
        return lines;
    }
    PlanOutline::Line run{
        phrases.say({QT_TRANSLATE_NOOP("Wording", "It ran on {host} at {time}.")},
                    {{"host", trial->host}, {"time", trial->at.toUTC().toString(u"yyyy-MM-dd HH:mm 'UTC'")}})};
    for (const TrialRow &row : trialRows(*trial, form == PlanForm::Brief ? 3 : trial->migrations.size() + 1, wording))
        run.details << phrases.say({QT_TRANSLATE_NOOP("Wording", "{name}: {time}. Blocks: {what}")},
                                   {{"name", row.name}, {"time", row.took}, {"what", row.blocks}});
    lines.push_back(std::move(run));
    lines.push_back({trialLimits(wording)});
    return lines;
}

} // namespace

QString planPage(const Preparation &prepared, const PlanOutline &outline, const QString &title, PlanForm form,
                 const Wording &wording)
{
    const Plan &plan = prepared.plan;
    const PlanWording words(wording);
    const Phrases phrases(wording.language(), nullptr);
    Page page(form == PlanForm::Markdown);
    page.title(prepared.hasUpgradePlan ? words.title(plan) : title);
    if (!outline.caveat.isEmpty())
        page.line(outline.caveat);
    page.list({}, {outline.answers.begin(), outline.answers.end()});
    page.line(prepared.hasUpgradePlan && !findReason(plan, PlanReason::Kind::NothingToDo)
                  ? phrases.say({QT_TRANSLATE_NOOP("Wording", "{decision}. {way}.")},
                                {{"decision", outline.verdict}, {"way", words.way(plan)}})
                  : QString(outline.verdict + u'.'));
    page.list({}, outline.circumstances);
    if (!plan.path.empty() && plan.path.front().version != plan.to)
        page.line(pathText(plan, phrases));
    const bool isRefused = plan.decision == Plan::Decision::Refuse;
    if (!plan.path.empty() && !plan.path.front().isExact())
        page.line(phrases.say(
            {isRefused
                 ? QT_TRANSLATE_NOOP("Wording",
                                     "Each stage is an upgrade of its own. Begin with the newest patch of {release}.")
                 : QT_TRANSLATE_NOOP("Wording", "Begin with the newest patch of {release}.")},
            {{"release", plan.path.front().advised()}}));
    else if (isRefused && plan.path.size() > 1)
        page.line(
            phrases.say({QT_TRANSLATE_NOOP("Wording", "Each stage is an upgrade of its own. Begin with {option}.")},
                        {{"option", QString(u"--to "_s + plan.path.front().toString())}}));
    std::vector<PlanOutline::Line> blockers;
    blockers.reserve(outline.blockers.size());
    for (const Blocker &blocker : outline.blockers)
        blockers.push_back({blocker.text, blocker.remedy.isEmpty() ? QStringList() : QStringList{blocker.remedy}});
    page.list(phrases.text({QT_TRANSLATE_NOOP("Wording", "What blocks it")}), blockers);
    page.list(outline.trial.heading, trialPart(prepared, outline, form, wording));
    page.list(phrases.text({QT_TRANSLATE_NOOP("Wording", "Good to know")}), outline.warnings);
    std::vector<PlanOutline::Line> first = outline.first.lines;
    if (form == PlanForm::Brief && !outline.openConditions.isEmpty())
        first.push_back({phrases.say({QT_TRANSLATE_NOOP("Wording", "There is more to do for: {conditions}.")},
                                     {{"conditions", phrases.joined(outline.openConditions)}})});
    page.list(outline.first.heading, first);
    for (const PlanOutline::Section &section : outline.tasks) {
        // Steps bring each task up when it is due.
        if (form != PlanForm::Brief || !prepared.steps->ok())
            page.list(section.heading, section.lines);
    }
    std::vector<PlanOutline::Line> versions;
    for (const VersionOffer &offer : prepared.versions) {
        if (form == PlanForm::Detailed || offer.isRecommended || offer.release.minor.isSameRelease(plan.to))
            versions.push_back({offer.text});
    }
    page.list(phrases.text({QT_TRANSLATE_NOOP("Wording", "Newest patches")}), versions);
    for (const PlanOutline::Section &section : outline.background) {
        if (form != PlanForm::Brief)
            page.list(section.heading, section.lines);
    }
    return page.text();
}

QStringList dueTaskLines(const ProcedurePlan &steps, std::size_t step)
{
    const PlanOutline::Section due = dueTasks(steps, step);
    Page page(false);
    page.list(due.heading, due.lines);
    return page.text().split(u'\n', Qt::SkipEmptyParts);
}

} // namespace rollcall
