// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/Readme.h"
#include "bundle/findings/TimelineChart.h"
#include "diagnosis/ActivityRows.h"
#include "document/HtmlWriter.h"
#include "health/wording/Wording.h"
#include <span>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

HtmlWriter::Cell wordOf(const QString &state)
{
    const QString word = Wording::plain(state, 20);
    return {word.left(1).toUpper() + word.mid(1), word};
}

QString periodOf(const QDateTime &since, const QDateTime &until)
{
    if (!since.isValid())
        return {};
    const bool isPeriod = until.isValid() && since.msecsTo(until) >= 1000;
    const QString end = reportTime(until);
    return isPeriod ? u"%1 to %2 UTC"_s.arg(reportTime(since),
                                            since.toUTC().date() == until.toUTC().date() ? end.section(u' ', 1) : end)
                    : reportTime(since) + u" UTC"_s;
}

void writeProblem(HtmlWriter &page, int number, const FileProblem &problem, const BundleJudgement &judgement)
{
    const QString severity = severityName(problem.severity);
    page.beginCard({u"%1. "_s.arg(number) + problem.story.sentence, severity}, {wordOf(severity),
                                                                                {seenText(problem, judgement)},
                                                                                {problem.cause().nodes.join(u", "_s)},
                                                                                {problem.cause().name()}});
    std::vector<HtmlWriter::Instruction> steps;
    std::ranges::transform(problem.story.advice, std::back_inserter(steps), instructionOf);
    page.list(problem.outline().reasons());
    page.instructions(steps, HtmlWriter::Order::Numbered);
    page.foldedCode(u"Evidence"_s, problem.lines().join(u"\n\n"_s));
    page.endCard();
}

/// One column for each node, so that a difference stands side by side.
void writeNodes(HtmlWriter &page, std::span<const BundleNode> nodes)
{
    std::vector<HtmlWriter::Row> rows;
    const auto add = [&](const QString &title, auto cellOf) {
        HtmlWriter::Row row{{title, u"label"_s}};
        bool hasAny = false;
        for (const BundleNode &node : nodes) {
            const HtmlWriter::Cell cell{cellOf(node)};
            hasAny = hasAny || !cell.text.isEmpty();
            row.push_back(cell.text.isEmpty() ? HtmlWriter::Cell{u"–"_s} : cell);
        }
        if (hasAny)
            rows.push_back(std::move(row));
    };
    const auto text = [](QString BundleNode::*member) {
        return [member](const BundleNode &node) { return Wording::plain(node.*member, 64); };
    };
    add(u"State"_s, [](const BundleNode &node) { return wordOf(node.state); });
    add(u"Findings"_s, [](const BundleNode &node) { return QString::number(node.findings); });
    add(u"Version"_s, text(&BundleNode::version));
    add(u"Schema"_s, text(&BundleNode::schema));
    add(u"Configuration"_s, text(&BundleNode::configuration));
    add(u"Goroutines"_s, text(&BundleNode::goroutines));
    add(u"Log"_s, [](const BundleNode &node) { return periodOf(node.logFrom, node.logTo); });
    QStringList head{QString()};
    for (const BundleNode &node : nodes)
        head.append(Wording::plain(node.name, 64));
    page.table(head, rows);
}

void writeEvents(HtmlWriter &page, const BundleJudgement &judgement)
{
    page.heading(u"Timeline"_s);
    page.drawing(timelineChart(judgement));
    std::vector<HtmlWriter::Row> rows;
    rows.reserve(judgement.timeline.size());
    for (const BundleEvent &event : judgement.timeline)
        rows.push_back({{reportTime(event.at), u"time"_s}, wordOf(severityName(event.severity)), {event.text}});
    page.table({u"Time (UTC)"_s, u"Severity"_s, u"Event"_s}, rows);
}

void writeMissing(HtmlWriter &page, const std::vector<BundleFile> &files)
{
    page.heading(u"Missing or incomplete files"_s);
    std::vector<HtmlWriter::Row> rows;
    for (const BundleFile &file : files) {
        if (file.status != BundleFile::Status::Ok)
            rows.push_back({{Wording::plain(file.path, 200)},
                            {bundleStatusName(file.status), u"unknown"_s},
                            {Wording::plain(file.reason, 300)}});
    }
    page.table({}, rows);
    if (rows.empty())
        page.paragraph({u"Nothing."_s});
}

} // namespace

QByteArray findingsPage(const BundleJudgement &judgement, const std::vector<BundleFile> &files)
{
    QStringList subject{u"Troubleshooting bundle"_s, judgement.cluster, periodOf(judgement.at, {})};
    subject.removeAll(QString());
    HtmlWriter page(u"en"_s);
    page.title(subject.join(u" · "_s), judgement.atEnd.text);
    for (const QString &line : leadLines(judgement))
        page.paragraph({line});
    int number = 0;
    for (const FileProblem &problem : judgement.problems)
        writeProblem(page, ++number, problem, judgement);
    page.list(activityLines(judgement.impact.activities));
    if (!judgement.nodes.empty())
        page.heading(u"Nodes"_s);
    constexpr std::size_t FitOnPaper = 5;
    for (std::size_t i = 0; i < judgement.nodes.size(); i += FitOnPaper)
        writeNodes(page, std::span(judgement.nodes).subspan(i, std::min(FitOnPaper, judgement.nodes.size() - i)));
    if (const QStringList errors = errorLines(judgement); !errors.isEmpty()) {
        page.heading(u"Other errors"_s);
        page.list(errors);
    }
    if (!judgement.timeline.empty())
        writeEvents(page, judgement);
    writeMissing(page, files);
    return page.finished().toUtf8();
}

} // namespace rollcall
