// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/EvidenceJson.h"

#include "health/model/Finding.h"

#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The released key of each field. Fields that share a key differ in their types.
template <class Fields, class Visit>
requires std::same_as<std::remove_const_t<Fields>, Evidence>
void eachField(Fields &of, Visit visit)
{
    visit("component"_L1, of.subject.component);
    visit("instance"_L1, of.subject.instance);
    visit("probe"_L1, of.subject.probe);
    visit("plugin"_L1, of.subject.plugin);
    visit("setting"_L1, of.subject.setting);
    visit("from"_L1, of.subject.from);
    visit("to"_L1, of.subject.to);
    visit("port"_L1, of.subject.port);
    visit("name"_L1, of.subject.name);
    visit("activity"_L1, of.subject.activity);

    visit("kind"_L1, of.answer.kind);
    visit("status"_L1, of.answer.status);
    visit("timeoutMs"_L1, of.answer.timeoutMs);
    visit("endpoint"_L1, of.answer.endpoint);
    visit("endpoints"_L1, of.answer.endpoints);
    visit("probes"_L1, of.answer.probes);
    visit("answersOn"_L1, of.answer.answersOn);
    visit("seemsBusy"_L1, of.answer.seemsBusy);
    visit("symptom"_L1, of.answer.isSymptom);
    visit("othersUntried"_L1, of.answer.areOthersUntried);
    visit("fromNodes"_L1, of.answer.isFromNodes);
    visit("perClient"_L1, of.answer.isPerClient);
    visit("otherSite"_L1, of.answer.isOtherSite);
    visit("toItself"_L1, of.answer.redirectsToItself);
    visit("ceased"_L1, of.answer.hasCeased);
    visit("unsent"_L1, of.answer.isUnsent);
    visit("throughProxy"_L1, of.answer.worksThroughProxy);

    visit("proxyStatus"_L1, of.users.proxyStatus);
    visit("refused"_L1, of.users.areRefused);
    visit("most"_L1, of.users.doMostFail);
    visit("everywhere"_L1, of.users.failEverywhere);
    visit("usersWait"_L1, of.users.wait);
    visit("unconfirmed"_L1, of.users.isUnconfirmed);
    visit("byCanary"_L1, of.users.isByCanary);
    visit("alone"_L1, of.users.loneWay);
    visit("needs"_L1, of.users.needs);
    visit("timeIn"_L1, of.users.timeIn);
    visit("timerOf"_L1, of.users.timerOf);

    visit("logged"_L1, of.said.logged);
    visit("innermost"_L1, of.said.innermost);
    visit("message"_L1, of.said.message);
    visit("error"_L1, of.said.error);
    visit("detail"_L1, of.said.detail);
    visit("got"_L1, of.said.got);
    visit("reason"_L1, of.said.reason);

    visit("part"_L1, of.part.kind);
    visit("driver"_L1, of.part.driver);
    visit("partAddress"_L1, of.part.address);
    visit("partSetting"_L1, of.part.setting);
    visit("manager"_L1, of.part.manager);
    visit("place"_L1, of.part.place);
    visit("function"_L1, of.part.function);

    visit("by"_L1, of.links.reportedBy);
    visit("listedBy"_L1, of.links.listedBy);
    visit("islands"_L1, of.links.islands);
    visit("views"_L1, of.links.views);
    visit("missing"_L1, of.links.missing);
    visit("oneWay"_L1, of.links.oneWay);
    visit("gossip"_L1, of.links.byGossip);

    visit("versions"_L1, of.compared.versions);
    visit("builds"_L1, of.compared.builds);
    visit("hashes"_L1, of.compared.hashes);
    visit("values"_L1, of.compared.values);
    visit("states"_L1, of.compared.states);
    visit("majority"_L1, of.compared.majority);
    visit("keys"_L1, of.compared.keys);
    visit("installed"_L1, of.compared.installed);
    visit("missing"_L1, of.compared.missing);
    visit("byFailure"_L1, of.compared.isByFailure);

    visit("known"_L1, of.logged.known);
    visit("feature"_L1, of.logged.feature);
    visit("job"_L1, of.logged.job);
    visit("program"_L1, of.logged.program);
    visit("programs"_L1, of.logged.programs);
    visit("reasonCode"_L1, of.logged.reasonCode);
    visit("digest"_L1, of.logged.digest);
    visit("line"_L1, of.logged.line);
    visit("logSettings"_L1, of.logged.settings);
    visit("warning"_L1, of.logged.warning);
    visit("noSuccess"_L1, of.logged.noSuccess);
    visit("onlyRoutes"_L1, of.logged.onlyRoutes);
    visit("versionBefore"_L1, of.logged.versionBefore);
    visit("versionAfter"_L1, of.logged.versionAfter);
    visit("logPort"_L1, of.logged.port);
    visit("holderPid"_L1, of.logged.holderPid);
    visit("stillTaken"_L1, of.logged.isStillTaken);
    visit("first"_L1, of.logged.first);
    visit("last"_L1, of.logged.last);
    visit("earlier"_L1, of.logged.earlier);
    visit("later"_L1, of.logged.later);
    visit("nextStart"_L1, of.logged.nextStart);
    visit("quietMs"_L1, of.logged.quietMs);
    visit("stopMs"_L1, of.logged.stopMs);
    visit("standing"_L1, of.logged.isStanding);
    visit("past"_L1, of.logged.isPast);
    visit("silent"_L1, of.logged.isSilent);
    visit("recovered"_L1, of.logged.hasRecovered);
    visit("lastWords"_L1, of.logged.isLastWords);
    visit("inSetup"_L1, of.logged.isInSetup);
    visit("isWarning"_L1, of.logged.isWarning);
    visit("onlyStatus"_L1, of.logged.hasOnlyStatus);
    visit("dependency"_L1, of.logged.isAwaited);
    visit("restarts"_L1, of.logged.restarts);

    visit("hostCause"_L1, of.host.cause);
    visit("mayServe"_L1, of.host.mayServe);
    visit("listensOn"_L1, of.host.listensOn);
    visit("usualPort"_L1, of.host.usualPort);

    visit("link"_L1, of.proxy.link);
    visit("daemon"_L1, of.proxy.daemon);
    visit("runs"_L1, of.proxy.runs);
    visit("leadsTo"_L1, of.proxy.leadsTo);
    visit("ledTo"_L1, of.proxy.ledTo);
    visit("refusal"_L1, of.proxy.refusal);
    visit("blocked"_L1, of.proxy.blocked);
    visit("hanging"_L1, of.proxy.hanging);
    visit("over"_L1, of.proxy.missedOver);
    visit("rule"_L1, of.proxy.rule);
    visit("explains"_L1, of.proxy.explains);
    visit("holdSeconds"_L1, of.proxy.holdSeconds);

    visit("stalled"_L1, of.work.isStalled);
    visit("worse"_L1, of.work.worse);
    visit("way"_L1, of.work.way);
    visit("on"_L1, of.work.on);
    visit("refusals"_L1, of.work.refusals);
    visit("ofOld"_L1, of.work.isOfOld);
    visit("atProxy"_L1, of.work.isAtProxy);
    visit("ofAnyKind"_L1, of.work.isOfAnyKind);
    visit("checking"_L1, of.work.isChecking);
    visit("drained"_L1, of.work.isDrained);
    visit("cutsOff"_L1, of.work.cutsOff);

    visit("ms"_L1, of.figures.ms);
    visit("share"_L1, of.figures.share);
    visit("failed"_L1, of.figures.failed);
    visit("attempts"_L1, of.figures.attempts);
    visit("daysLeft"_L1, of.figures.daysLeft);
    visit("goroutines"_L1, of.figures.goroutines);
    visit("perMinute"_L1, of.figures.perMinute);
    visit("timeToThreshold"_L1, of.figures.timeToThreshold);
    visit("memorySeconds"_L1, of.figures.memorySeconds);
    visit("doublingSeconds"_L1, of.figures.doublingSeconds);
    visit("earliestSeconds"_L1, of.figures.earliestSeconds);
    visit("latestSeconds"_L1, of.figures.latestSeconds);

    visit("shared"_L1, of.isShared);
    visit("over"_L1, of.isOver);
    visit("at"_L1, of.at);
    visit("count"_L1, of.count);
    visit("version"_L1, of.version);
    visit("file"_L1, of.file);
    visit("step"_L1, of.step);
    visit("pid"_L1, of.pid);
    visit("container"_L1, of.container);
    visit("missing"_L1, of.missingProgram);
    visit("starved"_L1, of.starvedOf);
    visit("pendingMigration"_L1, of.pendingMigration);
    visit("log"_L1, of.log);
    visit("change"_L1, of.change);
    visit("firstCause"_L1, of.firstCause);
}

template <class Fields, class Visit>
requires std::same_as<std::remove_const_t<Fields>, SuspectedChange>
void eachField(Fields &of, Visit visit)
{
    visit("setting"_L1, of.setting);
    visit("plugin"_L1, of.plugin);
    visit("version"_L1, of.isOfVersion);
    visit("restart"_L1, of.restarted);
    visit("from"_L1, of.from);
    visit("to"_L1, of.to);
    visit("enabled"_L1, of.isEnabled);
    visit("at"_L1, of.at);
    visit("others"_L1, of.others);
}

constexpr std::array WorseNames{"failures"_L1, "time"_L1, "plugins"_L1, "goroutines"_L1};
constexpr std::array RoleNames{""_L1, "current"_L1, "new"_L1, "end"_L1};

template <class Enum, std::size_t Count>
Enum enumNamed(const std::array<QLatin1StringView, Count> &names, const QJsonValue &name)
{
    return Enum(std::size_t(std::ranges::find(names, name.toString()) - names.begin()) % Count);
}

/// How a type stands in JSON. `read` takes any value; whether that lost something shows when it is written again.
template <class T>
struct Form
{
    static QJsonValue write(const T &value) { return value; }
    static T read(const QJsonValue &json)
    {
        if constexpr (std::same_as<T, QString>)
            return json.toString();
        else if constexpr (std::integral<T>)
            return T(json.toInteger());
        else
            return json.toDouble();
    }
};

template <>
struct Form<QDateTime>
{
    static QJsonValue write(const QDateTime &time) { return time.toUTC().toString(Qt::ISODateWithMs); }
    static QDateTime read(const QJsonValue &json) { return QDateTime::fromString(json.toString(), Qt::ISODateWithMs); }
};

template <>
struct Form<Code>
{
    static QJsonValue write(Code code) { return codeName(code); }
    static Code read(const QJsonValue &json) { return codeFromName(json.toString()).value_or(Code()); }
};

template <>
struct Form<Evidence::Work::Worse>
{
    using Worse = Evidence::Work::Worse;
    static QJsonValue write(Worse worse) { return WorseNames.at(std::size_t(worse)); }
    static Worse read(const QJsonValue &json) { return enumNamed<Worse>(WorseNames, json); }
};

template <>
struct Form<Evidence::Links::Link>
{
    using Link = Evidence::Links::Link;
    static QJsonValue write(const Link &link) { return QJsonObject{{u"from"_s, link.from}, {u"to"_s, link.to}}; }
    static Link read(const QJsonValue &json) { return {json[u"from"].toString(), json[u"to"].toString()}; }
};

template <class T>
struct Form<std::optional<T>>
{
    static QJsonValue write(const std::optional<T> &value) { return value ? Form<T>::write(*value) : QJsonValue(); }
    static std::optional<T> read(const QJsonValue &json)
    {
        return json.isNull() ? std::nullopt : std::optional(Form<T>::read(json));
    }
};

template <class List>
struct ListForm
{
    using Item = Form<typename List::value_type>;
    static QJsonValue write(const List &list)
    {
        QJsonArray json;
        for (const auto &each : list)
            json.append(Item::write(each));
        return json;
    }
    static List read(const QJsonValue &json)
    {
        List list;
        for (const QJsonValue each : json.toArray())
            list.push_back(Item::read(each));
        return list;
    }
};

template <class T>
struct Form<QList<T>> : ListForm<QList<T>>
{};

template <class T>
struct Form<std::vector<T>> : ListForm<std::vector<T>>
{};

template <>
struct Form<Evidence::Compared::Groups>
{
    using Groups = Evidence::Compared::Groups;
    static QJsonValue write(const Groups &groups)
    {
        QJsonObject json;
        for (const auto &[value, nodes] : groups.asKeyValueRange())
            json.insert(value, Form<QStringList>::write(nodes));
        return json;
    }
    static Groups read(const QJsonValue &json)
    {
        Groups groups;
        for (const QString &value : json.toObject().keys())
            groups.insert(value, Form<QStringList>::read(json[value]));
        return groups;
    }
};

std::optional<LoggedFinding> loggedFindingFrom(QJsonObject json)
{
    const std::optional<Code> code = codeFromName(json.take("code"_L1).toString());
    const std::optional<Severity> severity = severityFromName(json.take("severity"_L1).toString());
    const QJsonValue node = json.take("node"_L1);
    const auto role = enumNamed<LoggedFinding::Role>(RoleNames, json.take("role"_L1));
    if (!code || !severity)
        return std::nullopt;
    return LoggedFinding{*code, *severity, evidenceFrom(json), node.isString() ? node.toString() : Stated<QString>(),
                         role};
}

// Each gives the value of a field that is stated.
template <class T>
QJsonValue valueOfField(const Stated<T> &field)
{
    return Form<T>::write(*field);
}

QJsonValue valueOfField(const std::optional<bool> &field)
{
    return field == true;
}

QJsonValue valueOfField(const EvidencePtr &field)
{
    return evidenceJson(*field);
}

template <class T>
QJsonValue valueOfField(const CopyOnWrite<T> &field)
{
    return toJson(*field);
}

// Each states a field, unless the value does not fit it.
template <class T>
bool takeValue(const QJsonValue &json, Stated<T> &field)
{
    T value = Form<T>::read(json);
    if (Form<T>::write(value) != json)
        return false;
    field = std::move(value);
    return true;
}

bool takeValue(const QJsonValue &json, bool &field)
{
    return field = json.toBool();
}

bool takeValue(const QJsonValue &json, std::optional<bool> &field)
{
    field = json.isBool() ? std::optional(json.toBool()) : std::nullopt;
    return field.has_value();
}

bool takeValue(const QJsonValue &json, EvidencePtr &field)
{
    return bool(field = evidenceFrom(json.toObject()));
}

bool takeValue(const QJsonValue &json, CopyOnWrite<LoggedFinding> &field)
{
    const std::optional<LoggedFinding> logged = loggedFindingFrom(json.toObject());
    if (logged && toJson(*logged) == json.toObject())
        field = *logged;
    return bool(field);
}

bool takeValue(const QJsonValue &json, CopyOnWrite<SuspectedChange> &field)
{
    const CopyOnWrite<SuspectedChange> change = suspectedChangeFrom(json);
    if (change && toJson(*change) == json.toObject())
        field = change;
    return bool(field);
}

template <class Fields>
QJsonObject withFields(QJsonObject json, const Fields &fields)
{
    eachField(fields, [&json](QLatin1StringView key, const auto &field) {
        if (field)
            json.insert(key, valueOfField(field));
    });
    return json;
}

/// Returns what no field has taken.
template <class Fields>
QJsonObject takeFields(QJsonObject json, Fields &fields)
{
    eachField(fields, [&json](QLatin1StringView key, auto &field) {
        if (const auto found = json.constFind(key); found != json.constEnd() && takeValue(*found, field))
            json.remove(key);
    });
    return json;
}

} // namespace

class EvidenceCodec
{
public:
    static QJsonObject read(const Details &details) { return details.all(); }
    static Details detailsOf(QJsonObject json)
    {
        Details details;
        details.m_fixed = std::move(json);
        return details;
    }
};

QJsonObject evidenceJson(const Evidence &evidence)
{
    return withFields(EvidenceCodec::read(evidence.details), evidence);
}

EvidencePtr evidenceFrom(const QJsonObject &json)
{
    EvidencePtr evidence;
    if (!json.isEmpty())
        addEvidence(evidence.edit(), json);
    return evidence;
}

void addEvidence(Evidence &evidence, const QJsonObject &json)
{
    evidence.details.add(EvidenceCodec::detailsOf(takeFields(json, evidence)));
}

QJsonObject toJson(const LoggedFinding &finding)
{
    QJsonObject json = evidenceJson(*finding.evidence);
    json.insert("code"_L1, codeName(finding.code));
    json.insert("severity"_L1, severityName(finding.severity));
    if (finding.node)
        json.insert("node"_L1, *finding.node);
    if (finding.role != LoggedFinding::Role::None)
        json.insert("role"_L1, RoleNames.at(std::size_t(finding.role)));
    return json;
}

QJsonArray toJson(const std::vector<LoggedFinding> &findings)
{
    QJsonArray list;
    for (const LoggedFinding &each : findings)
        list.append(toJson(each));
    return list;
}

std::vector<LoggedFinding> loggedFindingsFrom(const QJsonArray &list)
{
    std::vector<LoggedFinding> findings;
    for (const QJsonValue each : list) {
        if (std::optional<LoggedFinding> finding = loggedFindingFrom(each.toObject()))
            findings.push_back(*std::move(finding));
    }
    return findings;
}

QJsonObject toJson(const SuspectedChange &change)
{
    return withFields({}, change);
}

CopyOnWrite<SuspectedChange> suspectedChangeFrom(const QJsonValue &json)
{
    CopyOnWrite<SuspectedChange> change;
    if (json.isObject())
        takeFields(json.toObject(), change.edit());
    return change;
}

} // namespace rollcall
