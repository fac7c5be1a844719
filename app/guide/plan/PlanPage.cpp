// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanWording.h"
#include "health/wording/Phrases.h"

#include <QCoreApplication>
#include <algorithm>

// A whole plan on one page, as plain text and as Markdown.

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
    void heading(const QString &text)
    {
        m_text += (m_isMarkdown ? u"\n## "_s : u"\n"_s) + shown(text) + (m_isMarkdown ? u"\n\n"_s : u"\n"_s);
    }
    /// A line of its own.
    void line(const QString &text) { m_text += (m_isMarkdown ? u"\n"_s : QString()) + shown(text) + u'\n'; }
    void item(const QString &text, const QStringList &more = {}) { add(m_isMarkdown ? u"- "_s : u"  "_s, text, more); }
    /// Something to be done.
    void task(const QString &text, const QStringList &more = {})
    {
        add(m_isMarkdown ? u"- [ ] "_s : u"  "_s, text, more);
    }
    QString text() const { return m_text; }

private:
    void add(const QString &mark, const QString &text, const QStringList &more)
    {
        m_text += mark + shown(text) + u'\n';
        for (const QString &line : more)
            m_text += (m_isMarkdown ? u"  - "_s : u"      "_s) + shown(line) + u'\n';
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

QString withSource(const Phrases &phrases, const QString &text, const QString &source)
{
    return source.isEmpty() ? text
                            : phrases.say({QT_TRANSLATE_NOOP("Wording", "{reason} [{source}]")},
                                          {{"reason", text}, {"source", source}});
}

void writeBlockers(Page &page, const Phrases &phrases, const std::vector<Blocker> &blockers)
{
    if (!blockers.empty())
        page.heading(phrases.text({QT_TRANSLATE_NOOP("Wording", "What blocks it")}));
    for (const Blocker &blocker : blockers)
        page.item(withSource(phrases, blocker.text, blocker.source),
                  blocker.remedy.isEmpty() ? QStringList() : QStringList{blocker.remedy});
}

class PlanWriter
{
public:
    PlanWriter(const Plan &plan, const PlanWording &wording, const Phrases &phrases, bool isMarkdown)
        : m_plan(plan), m_wording(wording), m_phrases(phrases), m_page(isMarkdown)
    {}

    QString write(const std::vector<Blocker> &blockers)
    {
        m_page.title(m_wording.title(m_plan));
        for (const QString &sentence : m_wording.announcements(m_plan))
            m_page.line(sentence);
        m_page.line(m_phrases.say({QT_TRANSLATE_NOOP("Wording", "{decision}. {way}.")},
                                  {{"decision", m_wording.decision(m_plan.decision)}, {"way", m_wording.way(m_plan)}}));
        writePath();
        writeBlockers(m_page, m_phrases, blockers);
        std::vector<PlanReason> reasons = m_plan.reasons;
        if (!blockers.empty())
            std::erase_if(reasons, [](const PlanReason &each) { return each.weight == PlanReason::Weight::Refusal; });
        writeReasons(blockers.empty() ? QT_TRANSLATE_NOOP("Wording", "Reasons")
                                      : QT_TRANSLATE_NOOP("Wording", "Warnings"),
                     reasons);
        writeTasks();
        writeNotes(QT_TRANSLATE_NOOP("Wording", "Cannot be undone ({count})"), m_plan.notes, [](const PlanNote &row) {
            return row.note.isIrreversible && row.part != PlanNote::Part::NotConcerned;
        });
        writeNotes(QT_TRANSLATE_NOOP("Wording", "Other changes ({count})"), m_plan.notes,
                   [](const PlanNote &row) { return row.part == PlanNote::Part::Other; });
        writeNotes(QT_TRANSLATE_NOOP("Wording", "Only in the changelogs ({count})"), m_plan.changelog,
                   [](const PlanNote &row) { return row.part != PlanNote::Part::NotConcerned; });
        writeFollowUp();
        writeNotes(QT_TRANSLATE_NOOP("Wording", "Does not concern this cluster ({count})"), m_plan.notes,
                   [](const PlanNote &row) { return row.part == PlanNote::Part::NotConcerned; });
        std::vector<PlanReason> remarks = m_plan.remarks;
        std::erase_if(remarks, [](const PlanReason &each) { return each.isAnnouncement(); });
        writeReasons(QT_TRANSLATE_NOOP("Wording", "Good to know"), remarks);
        m_page.line({});
        m_page.line(m_phrases.say({QT_TRANSLATE_NOOP("Wording", "Upgrade rules as of {date}, from {source}")},
                                  {{"date", m_plan.asOf.toString(Qt::ISODate)}, {"source", m_plan.source}}));
        return m_page.text();
    }

private:
    void writePath()
    {
        if (m_plan.path.empty())
            return;
        QStringList stages{m_plan.from ? m_plan.from->toString() : QString()};
        for (const PlanStage &stage : m_plan.path)
            stages.append(stage.isPatchKnown ? stage.toString()
                                             : m_phrases.say({QT_TRANSLATE_NOOP("Wording", "{release} (newest patch)")},
                                                             {{"release", stage.toString()}}));
        m_page.line(
            m_phrases.say({QT_TRANSLATE_NOOP("Wording", "Path: {stages}")}, {{"stages", stages.join(u" \u2192 "_s)}}));
    }

    void writeReasons(const char *heading, const std::vector<PlanReason> &reasons)
    {
        if (reasons.empty())
            return;
        m_page.heading(m_phrases.text({heading}));
        for (const PlanReason &reason : reasons)
            m_page.item(withSource(m_phrases, m_wording.reason(reason), reason.source));
    }

    QString summary(const PlanNote &row) const
    {
        const QString version = row.note.since == Version() ? row.stage.toString() : row.note.since.toString();
        const char *text = QT_TRANSLATE_NOOP("Wording", "{version}: {summary}");
        if (row.part == PlanNote::Part::NotConcerned && !row.note.condition.text.isEmpty())
            text = QT_TRANSLATE_NOOP("Wording", "{version}: {summary} (Concerns: {condition})");
        else if (row.isAsked)
            text = QT_TRANSLATE_NOOP("Wording", "{version}: {summary} (Does this apply? {condition})");
        return m_phrases.say(
            {text},
            {{"version", version},
             {"summary", row.rows.isEmpty()
                             ? row.note.summary
                             : m_phrases.say({QT_TRANSLATE_NOOP("Wording", "{summary} Estimated rows here: {rows}.")},
                                             {{"summary", row.note.summary}, {"rows", row.rows}})},
             {"condition", row.note.condition.text}});
    }

    void writeHeading(const char *heading, std::size_t count)
    {
        m_page.heading(m_phrases.say({heading}, {{"count", m_phrases.figure(static_cast<double>(count))}}));
    }

    void writeTasks()
    {
        const auto isTask = [](const PlanNote &row) { return row.part == PlanNote::Part::Before; };
        const auto count = std::count_if(m_plan.notes.begin(), m_plan.notes.end(), isTask);
        if (count == 0)
            return;
        writeHeading(QT_TRANSLATE_NOOP("Wording", "Before the upgrade ({count})"), static_cast<std::size_t>(count));
        for (const PlanNote &row : m_plan.notes) {
            if (isTask(row))
                m_page.task(row.note.before, {summary(row)});
        }
    }

    void writeNotes(const char *heading, const std::vector<PlanNote> &rows, bool (*fits)(const PlanNote &))
    {
        const auto count = std::count_if(rows.begin(), rows.end(), fits);
        if (count == 0)
            return;
        writeHeading(heading, static_cast<std::size_t>(count));
        for (const PlanNote &row : rows) {
            if (!fits(row))
                continue;
            const bool isLong = row.note.isIrreversible && !row.note.duration.isEmpty();
            m_page.item(summary(row), isLong ? QStringList{row.note.duration} : QStringList());
        }
    }

    void writeFollowUp()
    {
        const auto isTask = [](const PlanNote &row) {
            return row.part != PlanNote::Part::NotConcerned && !row.note.after.isEmpty();
        };
        const auto count = std::count_if(m_plan.notes.begin(), m_plan.notes.end(), isTask);
        if (count == 0)
            return;
        writeHeading(QT_TRANSLATE_NOOP("Wording", "After the upgrade ({count})"), static_cast<std::size_t>(count));
        for (const PlanNote &row : m_plan.notes) {
            if (isTask(row))
                m_page.task(row.note.after, {summary(row)});
        }
    }

    const Plan &m_plan;
    const PlanWording &m_wording;
    const Phrases &m_phrases;
    Page m_page;
};

} // namespace

QString PlanWording::plainText(const Plan &plan, const std::vector<Blocker> &blockers) const
{
    return PlanWriter(plan, *this, Phrases(m_language, nullptr), false).write(blockers);
}

QString PlanWording::plainText(const std::vector<Blocker> &blockers) const
{
    Page page(false);
    writeBlockers(page, Phrases(m_language, nullptr), blockers);
    return page.text();
}

QString PlanWording::markdown(const Plan &plan, const std::vector<Blocker> &blockers) const
{
    return PlanWriter(plan, *this, Phrases(m_language, nullptr), true).write(blockers);
}

} // namespace rollcall
