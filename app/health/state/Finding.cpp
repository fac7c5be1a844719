// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/state/Finding.h"

#include "health/catalogue/Entry.h"

#include <QJsonDocument>
#include <QSet>
#include <algorithm>
#include <array>
#include <cstring>
#include <numeric>
#include <tuple>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The alphabetical rank of each code's name, so that sorting only compares numbers.
const std::array<int, CodeCount> &codeRanks()
{
    static const std::array<int, CodeCount> ranks = [] {
        std::array<std::size_t, CodeCount> order{};
        std::iota(order.begin(), order.end(), std::size_t{0});
        std::sort(order.begin(), order.end(),
                  [](std::size_t a, std::size_t b) { return std::strcmp(codeNames[a], codeNames[b]) < 0; });
        std::array<int, CodeCount> result{};
        for (std::size_t i = 0; i < order.size(); ++i)
            result[order[i]] = static_cast<int>(i);
        return result;
    }();
    return ranks;
}

/// Breaks ties, such as two components of one node or two strangers, by comparing the evidence.
bool evidenceLess(const Finding &a, const Finding &b)
{
    return QJsonDocument(a.evidence).toJson(QJsonDocument::Compact) <
           QJsonDocument(b.evidence).toJson(QJsonDocument::Compact);
}

template <class TargetsLess>
void sortWith(std::vector<Finding> &findings, TargetsLess targetsOrder)
{
    const auto &ranks = codeRanks();
    const auto rank = [&ranks](const Finding &finding) { return ranks[static_cast<std::size_t>(finding.code)]; };
    std::sort(findings.begin(), findings.end(), [&](const Finding &a, const Finding &b) {
        if (a.severity != b.severity)
            return a.severity > b.severity;
        if (a.code != b.code)
            return rank(a) < rank(b);
        if (const int order = targetsOrder(a.targets, b.targets))
            return order < 0;
        return evidenceLess(a, b);
    });
}

/// Figures that fluctuate by themselves.
const QSet<QString> &movingFigures()
{
    static const QSet<QString> keys{u"ms"_s,
                                    u"offsetsMs"_s,
                                    u"goroutines"_s,
                                    u"median"_s,
                                    u"ratio"_s,
                                    u"daysLeft"_s,
                                    u"perMinute"_s,
                                    u"timeToThreshold"_s,
                                    u"attempts"_s,
                                    u"growthPercent"_s,
                                    u"windowSeconds"_s,
                                    u"value"_s,
                                    u"sent"_s,
                                    u"lost"_s,
                                    u"connections"_s,
                                    u"shares"_s,
                                    u"share"_s,
                                    u"failed"_s,
                                    u"requests"_s,
                                    u"usualShare"_s,
                                    u"usualMs"_s,
                                    u"timerMs"_s,
                                    u"strange"_s,
                                    u"memorySeconds"_s,
                                    u"doublingSeconds"_s,
                                    u"fullSeconds"_s,
                                    u"earliestSeconds"_s,
                                    u"latestSeconds"_s,
                                    u"withoutClients"_s,
                                    u"medianWithoutClients"_s,
                                    u"bytes"_s,
                                    u"lagSeconds"_s,
                                    u"waitedSeconds"_s,
                                    u"waiters"_s,
                                    u"waiting"_s,
                                    u"transactionSeconds"_s,
                                    u"session"_s};
    return keys;
}

} // namespace

QString stateName(State state)
{
    switch (state) {
    case State::Ok:
        return u"ok"_s;
    case State::Unknown:
        return u"unknown"_s;
    case State::Warning:
        return u"warning"_s;
    case State::Critical:
        return u"critical"_s;
    }
    return u"unknown"_s;
}

QString severityName(Severity severity)
{
    switch (severity) {
    case Severity::Info:
        return u"info"_s;
    case Severity::Unknown:
        return u"unknown"_s;
    case Severity::Warning:
        return u"warning"_s;
    case Severity::Critical:
        return u"critical"_s;
    }
    return u"unknown"_s;
}

std::optional<Severity> severityFromName(const QString &name)
{
    for (const Severity severity : {Severity::Info, Severity::Unknown, Severity::Warning, Severity::Critical}) {
        if (severityName(severity) == name)
            return severity;
    }
    return std::nullopt;
}

State stateOf(Severity severity)
{
    switch (severity) {
    case Severity::Info:
        return State::Ok;
    case Severity::Unknown:
        return State::Unknown;
    case Severity::Warning:
        return State::Warning;
    case Severity::Critical:
        return State::Critical;
    }
    return State::Unknown;
}

QString codeName(Code code)
{
    return QString::fromLatin1(codeNames[static_cast<std::size_t>(code)]);
}

std::optional<Code> codeFromName(const QString &name)
{
    const auto found = std::find_if(allCodes().begin(), allCodes().end(), [&name](Code code) {
        return name == QLatin1StringView(codeNames[static_cast<std::size_t>(code)]);
    });
    return found == allCodes().end() ? std::nullopt : std::optional(*found);
}

const std::vector<Code> &allCodes()
{
    static const std::vector<Code> codes = [] {
        std::vector<Code> result;
        for (std::size_t code = 0; code < CodeCount; ++code)
            result.push_back(static_cast<Code>(code));
        return result;
    }();
    return codes;
}

Severity defaultSeverity(Code code)
{
    return entryOf(code).severity;
}

bool isWaived(const Finding &finding)
{
    if (finding.severity != Severity::Info || finding.isPlanned || defaultSeverity(finding.code) == Severity::Info)
        return false;
    if (finding.code == Code::NodeGoroutinesOverThreshold) // the node may call itself unhealthy for it
        return true;
    if (finding.code == Code::DatabaseUnreachable)
        return true;
    switch (codeFamilies[static_cast<std::size_t>(finding.code)]) {
    case Family::Computer:
    case Family::Nodes:
    case Family::Pods:
    case Family::Components:
    case Family::Proxy:
    case Family::Certificates:
    case Family::Access:
    case Family::Answers:
        return true;
    case Family::Membership:
    case Family::Gossip:
    case Family::Consistency:
    case Family::Load:
    case Family::Delivery:
    case Family::Database:
    case Family::Jobs:
    case Family::Logs:
    case Family::Settings:
        return false;
    }
    return false;
}

bool isOver(const Finding &finding)
{
    return codeFamilies[std::size_t(finding.code)] == Family::Logs &&
           (finding.evidence.value(u"over").toBool() || finding.evidence.value(u"silent").toBool());
}

QString subjectOf(const QJsonObject &evidence)
{
    QStringList parts;
    for (const QLatin1StringView key : {"component"_L1, "instance"_L1, "probe"_L1, "member"_L1, "plugin"_L1,
                                        "setting"_L1, "from"_L1, "to"_L1, "port"_L1, "name"_L1, "activity"_L1}) {
        const QJsonValue value = evidence.value(key);
        if (value.isString() || value.isDouble())
            parts.append(key + u'=' + value.toVariant().toString());
    }
    return parts.join(u' ');
}

bool isSameToPeople(const Finding &a, const Finding &b)
{
    if (a.code != b.code || a.severity != b.severity || a.targets != b.targets)
        return false;
    if (a.evidence == b.evidence)
        return true;
    if (a.evidence.size() != b.evidence.size())
        return false;
    for (auto entry = a.evidence.begin(); entry != a.evidence.end(); ++entry) {
        const auto other = b.evidence.find(entry.key());
        if (other == b.evidence.end() ||
            (QJsonValue(*other) != QJsonValue(*entry) && !movingFigures().contains(entry.key())))
            return false;
    }
    return true;
}

void sortFindings(std::vector<Finding> &findings)
{
    sortWith(findings, [](const std::vector<TargetId> &a, const std::vector<TargetId> &b) {
        return a < b ? -1 : (b < a ? 1 : 0);
    });
}

void sortFindings(std::vector<Finding> &findings, const std::vector<int> &nameRanks)
{
    // The proxy is not in `nodes`, so it has no rank.
    const auto rank = [&nameRanks](TargetId id) { return id.index() < nameRanks.size() ? nameRanks[id.index()] : -1; };
    sortWith(findings, [&rank](const std::vector<TargetId> &a, const std::vector<TargetId> &b) {
        for (std::size_t i = 0; i < std::min(a.size(), b.size()); ++i) {
            if (const int difference = rank(a[i]) - rank(b[i]))
                return difference;
        }
        return static_cast<int>(a.size()) - static_cast<int>(b.size());
    });
}

std::vector<int> nameRanksOf(const ClusterFile &file)
{
    std::vector<std::size_t> order(file.nodes.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::sort(order.begin(), order.end(),
              [&file](std::size_t a, std::size_t b) { return file.nodes[a].name < file.nodes[b].name; });
    std::vector<int> ranks(order.size());
    for (std::size_t i = 0; i < order.size(); ++i)
        ranks[order[i]] = static_cast<int>(i);
    return ranks;
}

} // namespace rollcall
