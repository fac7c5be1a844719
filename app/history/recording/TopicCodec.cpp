// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/recording/TopicCodec.h"

#include "health/model/EvidenceJson.h"

#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// In the order of AccessFact::Status.
constexpr std::array AccessStatusNames{""_L1,          "read"_L1,      "sampled"_L1,    "off"_L1,   "not_understood"_L1,
                                       "not_found"_L1, "no_access"_L1, "not_agreed"_L1, "failed"_L1};

QStringList textsIn(const QJsonValue &list)
{
    return list.toVariant().toStringList();
}

QJsonObject valuesOf(const HostFact &fact)
{
    QJsonObject json = fact.answers;
    json.insert(u"late", fact.status == HostFact::Status::Late);
    if (!fact.reason.isEmpty())
        json.insert(u"reason", fact.reason);
    if (fact.isUnagreed)
        json.insert(u"unagreed", true);
    return json;
}

HostFact hostFactIn(QJsonObject json)
{
    if (json.isEmpty())
        return {};
    HostFact fact{.status = json.take(u"late").toBool() ? HostFact::Status::Late : HostFact::Status::Read,
                  .reason = json.take(u"reason").toString(),
                  .isUnagreed = json.take(u"unagreed").toBool()};
    fact.answers = json;
    return fact;
}

QJsonObject valuesOf(const ProxyFact &fact)
{
    const ProxyWay &way = fact.way;
    QJsonObject blocked;
    for (const auto &[node, why] : way.blocked.asKeyValueRange())
        blocked.insert(node, why);
    QJsonArray faults;
    for (const EvidencePtr &each : fact.faults)
        faults.append(evidenceJson(*each));
    QJsonObject json{{u"read"_s, QJsonArray::fromStringList(fact.read)},
                     {u"faults"_s, faults},
                     {u"atUrl"_s, QJsonArray::fromStringList(fact.atUrl)},
                     {u"unused"_s, QJsonArray::fromStringList(fact.unused)},
                     {u"usesAll"_s, fact.usesAll},
                     {u"lastError"_s, fact.lastError},
                     {u"lastErrorRecurs"_s, !fact.isErrorPassing},
                     {u"way"_s, QJsonObject{{u"program"_s, way.program},
                                            {u"runs"_s, way.runs},
                                            {u"listens"_s, way.listens ? *way.listens : QJsonValue()},
                                            {u"reached"_s, QJsonArray::fromStringList(way.reached)},
                                            {u"blocked"_s, blocked},
                                            {u"unsure"_s, way.isUnsure},
                                            {u"whileSilent"_s, way.wasSilent}}}};
    if (!fact.reason.isEmpty())
        json.insert(u"reason", fact.reason);
    return json;
}

ProxyFact proxyFactIn(const QJsonObject &json)
{
    const QJsonValue way = json[u"way"];
    ProxyFact fact{.read = textsIn(json[u"read"]),
                   .atUrl = textsIn(json[u"atUrl"]),
                   .unused = textsIn(json[u"unused"]),
                   .usesAll = json[u"usesAll"].toBool(),
                   .lastError = json[u"lastError"].toString(),
                   .isErrorPassing = json[u"lastErrorRecurs"] == false,
                   .way = {.program = way[u"program"].toString(),
                           .runs = way[u"runs"].toBool(),
                           .listens = way[u"listens"].isBool() ? std::optional(way[u"listens"].toBool()) : std::nullopt,
                           .reached = textsIn(way[u"reached"]),
                           .isUnsure = way[u"unsure"].toBool(),
                           .wasSilent = way[u"whileSilent"].toBool()},
                   .reason = json[u"reason"].toString()};
    for (const QJsonValue each : json[u"faults"].toArray())
        fact.faults.push_back(evidenceFrom(each.toObject()));
    for (const QString &node : way[u"blocked"].toObject().keys())
        fact.way.blocked.insert(node, way[u"blocked"][node].toString());
    return fact;
}

QJsonObject valuesOf(const AccessFact &fact)
{
    return {{u"status"_s, AccessStatusNames[std::size_t(fact.status)]},
            {u"onlyErrors"_s, fact.hasOnlyErrors},
            {u"detail"_s, fact.detail},
            {u"at"_s, fact.at},
            {u"counts"_s, fact.counts}};
}

AccessFact accessFactIn(const QJsonObject &json)
{
    // The last one stands for any other name.
    const auto name =
        std::ranges::find(AccessStatusNames.begin(), AccessStatusNames.end() - 1, json[u"status"].toString());
    return {AccessFact::Status(name - AccessStatusNames.begin()), json[u"detail"].toString(),
            json[u"onlyErrors"].toBool(), std::max<qint64>(0, json[u"at"].toInteger()), json[u"counts"].toObject()};
}

QJsonObject valuesOf(const LogSurveyFact &fact)
{
    QJsonArray outcomes;
    for (const LoggedOutcome &each : fact.outcomes)
        outcomes << QJsonObject{
            {u"activity"_s, each.activity}, {u"from"_s, each.from}, {u"to"_s, each.to}, {u"failed"_s, each.failed}};
    return {{u"status"_s, int(fact.status)},
            {u"missed"_s, fact.hasMissed},
            {u"files"_s, QJsonArray::fromStringList(fact.files)},
            {u"faults"_s, toJson(fact.faults)},
            {u"outcomes"_s, outcomes},
            {u"errors"_s, fact.errors}};
}

LogSurveyFact logSurveyIn(const QJsonObject &json)
{
    LogSurveyFact fact{.status = LogFact::Status(std::clamp(json[u"status"].toInt(), 0, int(LogFact::Status::Failed))),
                       .hasMissed = json[u"missed"].toBool(),
                       .files = textsIn(json[u"files"]),
                       .faults = loggedFindingsFrom(json[u"faults"].toArray()),
                       .errors = json[u"errors"].toObject()};
    for (const QJsonValue each : json[u"outcomes"].toArray())
        fact.outcomes.push_back({each[u"activity"].toString(), each[u"from"].toInteger(), each[u"to"].toInteger(),
                                 each[u"failed"].toInteger()});
    return fact;
}

constexpr std::array<std::pair<QLatin1StringView, double MachineFact::*>, 9> MachineNumbers{
    {{"uptimeSeconds"_L1, &MachineFact::uptimeSeconds},
     {"memoryUsed"_L1, &MachineFact::memoryUsed},
     {"memoryLimit"_L1, &MachineFact::memoryLimit},
     {"memorySeconds"_L1, &MachineFact::memorySeconds},
     {"earliestSeconds"_L1, &MachineFact::earliestSeconds},
     {"latestSeconds"_L1, &MachineFact::latestSeconds},
     {"diskUsed"_L1, &MachineFact::diskUsed},
     {"diskFree"_L1, &MachineFact::diskFree},
     {"diskSeconds"_L1, &MachineFact::diskSeconds}}};

QJsonObject valuesOf(const MachineFact &fact)
{
    QJsonObject json{
        {u"at"_s, fact.at}, {u"cores"_s, fact.cores}, {u"disk"_s, fact.disk}, {u"followed"_s, fact.isDiskFollowed}};
    if (fact.cpuShare)
        json.insert(u"cpuShare", *fact.cpuShare);
    for (const auto &[key, number] : MachineNumbers)
        json.insert(key, fact.*number);
    return json;
}

MachineFact machineFactIn(const QJsonObject &json)
{
    MachineFact fact{.at = std::max<qint64>(0, json[u"at"].toInteger()),
                     .cores = json[u"cores"].toInt(),
                     .disk = json[u"disk"].toString(),
                     .isDiskFollowed = json[u"followed"].toBool()};
    if (json.contains(u"cpuShare"))
        fact.cpuShare = std::clamp(json[u"cpuShare"].toDouble(), 0.0, 1.0);
    for (const auto &[key, number] : MachineNumbers)
        fact.*number = std::clamp(json[key].toDouble(), 0.0, 1e15);
    return fact;
}

template <class T>
std::optional<StoredTopic> topicOf(const Fact &any, QLatin1StringView name)
{
    const T *fact = std::get_if<T>(&any);
    if (!fact)
        return std::nullopt;
    if constexpr (requires { fact->toJson(); })
        return StoredTopic{name, *fact == T() ? QJsonObject() : fact->toJson()};
    else
        return StoredTopic{name, *fact == T() ? QJsonObject() : valuesOf(*fact)};
}

} // namespace

std::optional<StoredTopic> StoredTopic::of(const Fact &fact)
{
    if (const auto *recalled = std::get_if<RecalledFact>(&fact))
        return StoredTopic{u"recalled"_s, recalled->stored};
    for (const auto &topic : {topicOf<HostFact>(fact, "host"_L1), topicOf<ProxyFact>(fact, "proxy"_L1),
                              topicOf<AccessFact>(fact, "access"_L1), topicOf<LogSurveyFact>(fact, "logs"_L1),
                              topicOf<DumpSummary>(fact, "goroutines"_L1), topicOf<FileSettings>(fact, "settings"_L1),
                              topicOf<MachineFact>(fact, "machine"_L1)}) {
        if (topic)
            return topic;
    }
    return std::nullopt;
}

std::optional<Fact> StoredTopic::fact() const
{
    if (name == u"recalled")
        return RecalledFact{values};
    if (name == u"host")
        return hostFactIn(values);
    if (name == u"machine")
        return machineFactIn(values);
    if (name == u"proxy")
        return proxyFactIn(values);
    if (name == u"access")
        return accessFactIn(values);
    if (name == u"logs")
        return logSurveyIn(values);
    if (hasOnlyLogErrors())
        return LogSurveyFact{.errors = values};
    if (name == u"goroutines")
        return DumpSummary::fromJson(values);
    if (name == u"settings")
        return FileSettings::fromJson(values);
    return std::nullopt;
}

} // namespace rollcall
