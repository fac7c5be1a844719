// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/Readme.h"

#include "bundle/findings/BundleFacts.h"
#include "bundle/findings/LogCoverage.h"
#include "bundle/findings/LooseFiles.h"
#include "diagnosis/ActivityRows.h"
#include "document/TextWriter.h"

#include <array>
#include <map>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype Width = 101;

QString periodOf(const FileProblem &problem, const BundleJudgement &judgement)
{
    const FileFinding &cause = problem.cause();
    const QString since = reportTime(problem.since);
    if (const QDateTime next = *cause.evidence->logged.nextStart; next.isValid())
        return u"between %1 and %2 UTC"_s.arg(since, reportTime(next));
    if (problem.since.msecsTo(problem.until) >= 1000)
        return u"from %1 to %2 UTC"_s.arg(since, reportTime(problem.until));
    if (cause.row >= 0 && (cause.code != Code::LogStartFailed || cause.severity < Severity::Critical))
        return u"at %1 UTC"_s.arg(since);
    return u"since %1 UTC%2"_s.arg(since, mayBeOlder(problem, judgement) ? u" or earlier"_s : QString());
}

struct Known
{
    QLatin1StringView name;
    QLatin1StringView text;
};

constexpr std::array<Known, 27> knownFiles{{
    {"findings.html"_L1, "this text with evidence, next steps and a timeline; open it in a browser"_L1},
    {"manifest.json"_L1, "every file with its source, time and checksum"_L1},
    {"report.json"_L1, "the state of the cluster when this was made, with what to do about each finding"_L1},
    {"incidents.json"_L1, "earlier incidents, with their beginning and end"_L1},
    {"config-differences.json"_L1, "settings that differ between the nodes"_L1},
    {"ping.json"_L1, "what the node says of its health, its database and its file store"_L1},
    {"cluster-status.json"_L1, "the members that the node lists"_L1},
    {"gossip.json"_L1, "the members that its gossip layer holds"_L1},
    {"config.json"_L1, "its configuration, without secrets"_L1},
    {"environment.json"_L1, "which settings come from environment variables"_L1},
    {"plugins.json"_L1, "its plugins and their states"_L1},
    {"metrics.txt"_L1, "its metrics in the Prometheus format"_L1},
    {"goroutines.txt"_L1, "what all of its goroutines wait for"_L1},
    {"mattermost.log"_L1, "its log"_L1},
    {"last-known.json"_L1, "its last answers before it went down"_L1},
    {"host"_L1, "what its machine says: service, limits, disks, ports, journal"_L1},
    {"prometheus.csv"_L1, "its figures over time, from Prometheus"_L1},
    {"trends.csv"_L1, "its figures over time"_L1},
    {"beliefs.txt"_L1, "which nodes each node counts as members"_L1},
    {"cluster.json"_L1, "the nodes and their addresses, as the administrator described them"_L1},
    {"proxy.json"_L1, "how the proxy distributes connections"_L1},
    {"rollcall.log"_L1, "the log of the program that made this bundle"_L1},
    {"probes.json"_L1, "each health request with its status and duration"_L1},
    {"goroutines_later.txt"_L1, "its goroutines a few seconds later, grouped by stack"_L1},
    {"cpu.pprof"_L1, "where it spends processor time; read it with go tool pprof"_L1},
    {"memory.pprof"_L1, "where it allocates memory, without the content"_L1},
    {"recording.rollcall"_L1, "the recorded answers; see rollcall replay"_L1},
}};

QString problemText(const FileProblem &problem, const BundleJudgement &judgement)
{
    // Not wrapped: this is the line that everybody reads and searches for.
    QString text = u"[%1] %2\n"_s.arg(severityName(problem.severity), problem.story.sentence);
    const ProblemOutline outline = problem.outline();
    for (const QString &reason : outline.reasons())
        text += wrapped(reason, u"     "_s, Width, u"   "_s);
    if (const QString seen = seenText(problem, judgement); !seen.isEmpty())
        text += u"   Seen %1\n"_s.arg(seen);
    for (const FileFinding &finding : problem.findings) {
        if (finding.row >= 0)
            text += u"   Evidence: %1\n"_s.arg(finding.lines.value(0));
    }
    if (const auto steps = outline.only(ProblemOutline::Kind::Step); !steps.empty()) {
        text += wrapped(steps.front().sentence(), u"   "_s, Width);
        if (const QString command = promptedCommand(steps.front().step); !command.isEmpty())
            text += u"     %1\n"_s.arg(command);
        for (const QString &result : resultLines(steps.front().step))
            text += wrapped(result, u"     "_s, Width, u"   - "_s);
    }
    return text;
}

/// Each kind of file once, whichever nodes have it.
QString contentText(const std::vector<BundleFile> &files)
{
    std::map<QString, QStringList> nodes; // by name in the node's folder
    QStringList others;
    QStringList madeUp;
    for (const BundleFile &file : files) {
        if (!file.hasContent())
            continue;
        if (file.source == MadeUpSource)
            madeUp.append(file.path);
        if (!file.path.startsWith("nodes/"_L1)) {
            others.append(file.path);
            continue;
        }
        QStringList &owners = nodes[file.path.section(u'/', 2, 2)];
        if (const QString node = file.path.section(u'/', 1, 1); !owners.contains(node))
            owners.append(node);
    }
    const auto textOf = [](const QString &name) {
        for (const Known &known : knownFiles) {
            if (name == known.name)
                return QString(known.text);
        }
        return QString();
    };
    const auto line = [&](const QString &path, const QString &name) {
        const QString text =
            textOf(name) + (madeUp.contains(path) ? u"; made up until the demonstration began"_s : u""_s);
        return text.isEmpty() ? u"  %1\n"_s.arg(path) : wrapped(text, u"    "_s, Width, u"  %1: "_s.arg(path));
    };
    QString text;
    constexpr qsizetype Most = 40;
    for (const QString &path : others.mid(0, Most))
        text += line(path, path.section(u'/', -1));
    if (others.size() > Most)
        text += u"  and %1 more; see manifest.json\n"_s.arg(others.size() - Most);
    for (const auto &[name, owners] : nodes)
        text += line(owners.size() == 1 ? u"nodes/%1/%2"_s.arg(owners.front(), name) : u"nodes/*/"_s + name, name);
    return text;
}

/// One entry for the files of a folder that share their reason.
QString missingText(const std::vector<BundleFile> &files)
{
    std::map<std::pair<QString, QString>, QStringList> groups;
    for (const BundleFile &file : files) {
        if (file.status == BundleFile::Status::Ok && file.reason.isEmpty())
            continue;
        const QString reason = bundleStatusName(file.status) + u": "_s + Wording::plain(file.reason, 300);
        QStringList &names = groups[{file.path.section(u'/', 0, -2), reason}];
        names.append(Wording::plain(names.isEmpty() ? file.path : file.path.section(u'/', -1), 200));
    }
    QString text;
    for (const auto &[key, names] : groups)
        text += wrapped(names.join(u", "_s) + u": "_s + key.second, u"    "_s, Width, u"  "_s);
    return text.isEmpty() ? u"  Nothing.\n"_s : text;
}

QString redactionText(const std::vector<BundleFile> &files, RedactionMode mode)
{
    qint64 hidden = 0;
    for (const BundleFile &file : files)
        hidden += file.hidden.total();
    QString text = wrapped(
        u"%1 places were hidden in all. The tokens, passwords and keys that Rollcall uses for this cluster were "
        "removed, and all files were then searched for them in the usual encodings. Whatever else looks like a secret "
        "was replaced, too. Equal marks stand for equal secrets."_s.arg(hidden),
        {});
    text += wrapped(u"In a Mattermost configuration, only texts of settings that are known to be plain are readable, "
                    "and the scheme, host and port of URLs."_s,
                    {});
    text += wrapped(u"Not guaranteed: a secret with fewer than eight characters is only hidden where it is the whole "
                    "value of a key that means a secret, and one that Rollcall does not know and that looks like any "
                    "other text may still be there."_s,
                    {});
    text += wrapped(
        mode == RedactionMode::Identities
            ? u"Names of users and hosts, e-mail and network addresses were replaced by pseudonyms, the "
              "same in all files. In logs, only fields known to be safe keep their values. The names of the nodes stay, and so may a name in a sentence."_s
        : mode == RedactionMode::People
            ? u"Users, their e-mail and IP addresses were replaced by pseudonyms. In logs, only fields known to be "
              u"safe "
              "keep their values. The names and addresses of servers stay, and so may a name in a sentence."_s
            : u"Names of users and hosts, e-mail and network addresses were not hidden."_s,
        {});
    return text;
}

} // namespace

QString seenText(const FileProblem &problem, const BundleJudgement &judgement)
{
    const FileFinding &cause = problem.cause();
    QString text = problem.since.isValid() ? periodOf(problem, judgement) : QString();
    if (!cause.path.isEmpty())
        text += u" in "_s + Wording::plain(cause.path, 200);
    if (const QDateTime earlier = *cause.evidence->logged.earlier; earlier.isValid() && earlier < problem.since)
        text += u"; also as early as "_s + reportTime(earlier);
    if (const QDateTime later = *cause.evidence->logged.later; later > problem.until)
        text += u"; also as late as "_s + reportTime(later);
    return text.trimmed();
}

QStringList leadLines(const BundleJudgement &judgement)
{
    QStringList lines{judgement.summary, judgement.impact.isFelt() ? judgement.impact.text : QString()};
    lines.removeAll(QString());
    return lines;
}

QStringList errorLines(const BundleJudgement &judgement, const Wording &wording)
{
    QStringList lines;
    for (const ServerQuote &error : judgement.errors)
        lines << errorLine(error, wording);
    return lines.mid(judgement.summaryHasError ? 1 : 0);
}

QByteArray judgementText(const BundleJudgement &judgement)
{
    QString text = judgement.cluster.isEmpty() ? u"Troubleshooting bundle"_s : judgement.cluster;
    if (judgement.at.isValid())
        text += u", "_s + reportTime(judgement.at) + u" UTC"_s;
    text += u'\n' + (QStringList{judgement.atEnd.text} + leadLines(judgement)).join(u'\n') + u'\n';
    int number = 0;
    for (const FileProblem &problem : judgement.problems)
        text += u"\n%1. "_s.arg(++number) + problemText(problem, judgement);
    if (const QStringList rows = activityLines(judgement.impact.activities);
        judgement.impact.isFelt() && !rows.isEmpty())
        text += u'\n' + rows.join(u'\n') + u'\n';
    if (const QStringList errors = errorLines(judgement); !errors.isEmpty())
        text += u"\nOTHER ERRORS\n  %1\n"_s.arg(errors.join(u"\n  "));
    if (!judgement.notes.isEmpty())
        text += u"\nNote: %1\n"_s.arg(judgement.notes.join(u"\nNote: "));
    if (!judgement.unread.isEmpty())
        text += u"\nNot read: %1\n"_s.arg(unreadSummary(judgement.unread));
    if (!judgement.timeline.empty())
        text += u"\nWHAT HAPPENED WHEN (UTC)\n"_s;
    for (const BundleEvent &event : judgement.timeline)
        text += u"  %1  %2\n"_s.arg(reportTime(event.at), event.text);
    return text.toUtf8();
}

QByteArray bundleReadme(const BundleJudgement &judgement, const std::vector<BundleFile> &files, RedactionMode mode)
{
    QString text = u"\nWHAT IS IN HERE\n"_s + contentText(files);
    text += u"\nWHAT IS MISSING OR INCOMPLETE\n"_s + missingText(files);
    text += u"\nWHAT WAS HIDDEN\n"_s + redactionText(files, mode);
    text += u"\nTo check that nothing was changed since: rollcall bundle --verify FILE.zip\n"_s;
    return judgementText(judgement) + text.toUtf8();
}

} // namespace rollcall
