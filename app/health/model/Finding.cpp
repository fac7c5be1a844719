// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Finding.h"

#include "health/model/ClusterState.h"
#include "health/model/Entry.h"
#include "health/model/EvidenceJson.h"

#include <QJsonDocument>
#include <algorithm>
#include <array>
#include <cstring>
#include <numeric>
#include <ranges>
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

/// Breaks a tie, such as of two components of one node or two strangers, by the evidence as it is reported.
void sortByEvidence(std::span<Finding> tied)
{
    std::vector<std::pair<QByteArray, Finding>> keyed;
    keyed.reserve(tied.size());
    for (Finding &each : tied) {
        QByteArray key = QJsonDocument(evidenceJson(*each.evidence)).toJson(QJsonDocument::Compact);
        keyed.emplace_back(std::move(key), std::move(each));
    }
    std::ranges::stable_sort(keyed, {}, &std::pair<QByteArray, Finding>::first);
    std::ranges::move(keyed | std::views::values, tied.begin());
}

template <class TargetsOrder>
void sortWith(std::vector<Finding> &findings, TargetsOrder targetsOrder)
{
    const auto &ranks = codeRanks();
    const auto rank = [&ranks](const Finding &finding) { return ranks[static_cast<std::size_t>(finding.code)]; };
    const auto isBefore = [&](const Finding &a, const Finding &b) {
        if (a.severity != b.severity)
            return a.severity > b.severity;
        return a.code != b.code ? rank(a) < rank(b) : targetsOrder(a.targets, b.targets) < 0;
    };
    std::sort(findings.begin(), findings.end(), isBefore);
    for (auto first = findings.begin(); first != findings.end();) {
        const auto end =
            std::find_if(first + 1, findings.end(), [&](const Finding &each) { return isBefore(*first, each); });
        if (end - first > 1)
            sortByEvidence({first, end});
        first = end;
    }
}

} // namespace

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
        result.reserve(CodeCount);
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
           (finding.evidence->isOver == true || finding.evidence->logged.isSilent);
}

FindingId Finding::id() const
{
    return {code, isShared(code) ? std::vector<TargetId>() : targets, evidence->subject.text()};
}

bool isSameToPeople(const Finding &a, const Finding &b)
{
    return a.code == b.code && a.severity == b.severity && a.targets == b.targets &&
           (a.evidence == b.evidence || a.evidence->isAlike(*b.evidence));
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
