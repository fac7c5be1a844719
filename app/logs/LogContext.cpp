// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogContext.h"

#include "base/PlainText.h"
#include "cluster/ProductProfile.h"
#include "health/model/EvidenceJson.h"
#include "logs/LogEvidence.h"
#include "logs/LogPattern.h"
#include "logs/LogRoutes.h"
#include "logs/LogTime.h"
#include "logs/access/AccessRoutes.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

void addFailedRequests(const LogEntry &example, const LogRequests &requests, LogTexts &texts, LogFinding &finding)
{
    Evidence &evidence = finding.evidence.edit();
    const QStringList routes = requests.routesOf(finding.rows, texts);
    const bool isStreak = finding.basis != LogFinding::Basis::Errors;
    if (isStreak) {
        evidence.answer.status = example.status;
        evidence.logged.noSuccess = finding.basis == LogFinding::Basis::AllFails      ? u"all"_s
                                    : finding.basis == LogFinding::Basis::ClientsFail ? u"clients"_s
                                                                                      : u"routes"_s;
        const QStringList clients = LogRequests::clientsOf(finding.rows, texts);
        if (finding.basis == LogFinding::Basis::ClientsFail) {
            evidence.details.set({"clients", clients});
        } else if (clients.size() == 1) {
            evidence.details.set({"client", clients.front()});
            evidence.details.set({"ofClient", qint64(std::min(finding.rows.size(), LogRequests::SampleSize))});
        }
    } else if (!evidence.answer.status) {
        return;
    }
    if (!routes.isEmpty() && (isStreak || example.isBare))
        evidence.details.set({"routes", routes.join(u", ")});
    else if (!routes.isEmpty() && example.axes.feature == 0)
        evidence.logged.onlyRoutes = routes.join(u", ");
    if (example.isBare)
        evidence.logged.hasOnlyStatus = true;
}

/// What PostgreSQL logs with an error, in this entry or in its own log: the key, the hint and the statement.
void addOwnLines(const LogIndex &index, LogTexts &texts, LogFinding &finding)
{
    // Other details quote a user's row, and an address names a person.
    static const QRegularExpression own(
        uR"((?m)\b(?|(DETAIL): +(Key [^@\n]* is duplicated)|(HINT|STATEMENT): +(.*)))"_s);
    const LogEntry &example = index[finding.all.row];
    Evidence &evidence = finding.evidence.edit();
    const std::size_t end = example.at == 0 ? 0 : index.rowAt(example.at + 2000);
    for (std::size_t row = index.rowAt(example.at - 2000), left = 20; row < end && left > 0; ++row) {
        if (index[row].service != serviceNamed(u"postgresql"_s) || index[row].level < LogLine::Level::Error)
            continue;
        --left;
        if (row != finding.all.row &&
            !evidence.said.logged->contains(QString::fromUtf8(texts.line(row).message).trimmed()))
            continue;
        QStringList lines;
        for (const QRegularExpressionMatch &each : own.globalMatch(QString::fromUtf8(texts.text(row).left(8000)))) {
            if (const QString line = withoutValues(each.captured(1) + u": "_s + each.captured(2).simplified());
                !evidence.said.logged->contains(line.chopped(1)))
                lines << plainText(line, 200);
        }
        if (lines.isEmpty())
            return;
        evidence.details.set({"ownLines", u"“%1”"_s.arg(lines.join(u"”, “"))});
        if (const KnownCause *known = knownCause(*evidence.logged.known))
            addEvidence(evidence, known->valuesIn(lines.join(u'\n'), {}));
        return;
    }
}

void addFellows(const LogIndex &index, LogTexts &texts, LogFinding &finding)
{
    const LogEntry &example = index[finding.all.row];
    std::set<QString> names;
    for (const std::size_t row : finding.others) {
        if (index[row].plugin != 0 && index[row].plugin != example.plugin)
            names.insert(plainText(QString::fromUtf8(texts.line(row).subject)));
        else if (index[row].service != example.service)
            names.insert(index[row].service == 0 ? index.products[example.node] : serviceNameOf(index, index[row]));
    }
    names.erase(QString());
    if (!names.empty())
        finding.evidence.edit().details.set({"others", QStringList(names.begin(), names.end()).join(u", ")});
}

} // namespace

void addVersionChange(const LogIndex &index, const ProcessStory &process, const LogGroup &group, LogTexts &texts,
                      LogFinding &finding)
{
    static const QRegularExpression number(
        uR"((?i)(?:version(?: is |: [\w-]+=|=)|PostgreSQL |Manager-|Integrator-)(\d+(?:\.\d+){1,2}))"_s);
    const LogEntry &example = index[finding.all.row];
    const qint64 began = finding.nodes[example.node].first;
    const qint64 firstSeen = group.count > 0 ? group.first : began;
    const auto &versions = process.versions;
    auto each = std::ranges::upper_bound(versions, began, {},
                                         [&index](const auto &version) { return index[version.start].at; });
    QString to;
    qint64 changedAt = 0;
    for (int left = 200; left > 0 && each != versions.begin(); --left) {
        const QString version = number.match(QString::fromUtf8(texts.line((--each)->row).message)).captured(1);
        if (version.isEmpty())
            continue;
        if (to.isEmpty() || version == to) {
            to = version;
            changedAt = index[each->start].at;
            continue;
        }
        const bool wasRestarted = std::ranges::any_of(process.moments, [&](const auto &moment) {
            // What fails after an orderly stop may be yet another version, which did not get to name itself.
            return (moment.event == RunEvent::Starts || moment.event == RunEvent::Stops) &&
                   index[moment.row].at > changedAt && index[moment.row].at <= began;
        });
        if (!wasRestarted && firstSeen >= changedAt && began - changedAt <= logtime::Hour) {
            finding.evidence.edit().logged.versionBefore = version;
            finding.evidence.edit().logged.versionAfter = to;
        }
        return;
    }
}

bool hitsUsers(const LogIndex &index, std::span<const std::size_t> rows, LogTexts &texts)
{
    static const AccessRoutes routes;
    rows = rows.last(std::min(rows.size(), LogRequests::SampleSize));
    const auto isOfUser = [&](std::size_t row) {
        const QByteArray text = texts.text(row);
        const LogRoute route = LogRoute::in(text);
        return routes.find(route.method, route.path) != nullptr;
    };
    return index.services[index[rows.back()].service] == u"nginx" && index[rows.back()].status == 0 &&
           std::ranges::count_if(rows, isOfUser) >= 10 && LogRequests::clientsOf(rows, texts).size() > 1;
}

std::vector<std::tuple<std::size_t, int, int>> unusualPorts(const LogIndex &index, const LogProblems &problems,
                                                            const LogCircumstances &known, LogTexts &texts)
{
    static const QRegularExpression listens(uR"(listening on \S*:(\d{2,5})$)"_s);
    std::vector<std::tuple<std::size_t, int, int>> all;
    for (qsizetype node = 0; node < index.nodes.size(); ++node) {
        const auto &services = problems.stories[std::size_t(node)].services;
        if (!services.contains(0) || services.at(0).moments.empty() || services.at(0).isStopping() ||
            services.at(0).moments.back().event != RunEvent::Listens)
            continue;
        const std::span moments(services.at(0).moments);
        const ProductProfile &profile = profileOf(index.products[node]);
        QList<int> ports{profile.isAnyServer ? 0 : profile.podUrl.port()};
        for (const auto &[event, row] : moments.last(std::min<std::size_t>(moments.size(), 30))) {
            if (event == RunEvent::Listens)
                ports << listens.match(QString::fromUtf8(texts.line(row).message)).captured(1).toInt();
        }
        const int port = ports.takeLast();
        const int usual = known.readAt == 0 ? ports.back() : known.ports.value(index.nodes[node]);
        if (port > 443 && usual > 0 && port != usual && ports.contains(usual))
            all.emplace_back(moments.back().row, port, usual);
    }
    return all;
}

void addLogExtent(const LogIndex &index, const LogProblems &problems, LogTexts &texts, LogFinding &finding)
{
    const LogEntry &example = index[finding.all.row];
    if (finding.code == Code::LogRepeatedError && example.status != 0)
        addFailedRequests(example, problems.requests, texts, finding);
    addFellows(index, texts, finding);
    if (finding.severity > Severity::Info && finding.evidence->said.logged)
        addOwnLines(index, texts, finding);
    if (const auto &copy = finding.lateCopy) {
        finding.evidence.edit().details.set({"otherClock", index.nodes[index[copy->first].node]});
        finding.evidence.edit().details.set({copy->second > 0 ? "laterMs" : "earlierMs", std::abs(copy->second)});
    }
    if (example.level == LogLine::Level::Warning && example.axes.least == 0 && example.status == 0)
        finding.evidence.edit().logged.isWarning = true;
    // nginx names an upstream or a failed call if the trouble is not its own decision.
    if (const QByteArray text = index.services[example.service] == u"nginx" ? texts.text(finding.all.row) : "";
        text.contains(", request: ") && !text.contains("upstream") && !text.contains(" failed ("))
        finding.evidence.edit().details.set({"byProxy", true});
    if (finding.basis == LogFinding::Basis::LastWords)
        finding.evidence.edit().logged.isLastWords = true;
    if (finding.workedAt != 0)
        finding.evidence.edit().logged.hasRecovered = true;
    if (finding.code == Code::LogStartFailed && std::ranges::binary_search(problems.failedSetups, finding.all.row))
        finding.evidence.edit().logged.isInSetup = true;
    // The usual remedy is for the product, which does not have this error.
    if (example.isAside() && finding.severity == Severity::Info) {
        finding.evidence.edit().logged.known = {};
        finding.evidence.edit().said.reason = {};
    }
}

} // namespace rollcall
