// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/setup/ClusterForms.h"

#include "cluster/FileText.h"
#include "cluster/Operations.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "health/wording/Wording.h"
#include "ui/models/setup/JsonEditing.h"

#include <QHash>
#include <QJsonArray>
#include <functional>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using Kind = FormField::Kind;

QString unquoted(const QJsonValue &value)
{
    return value.isString() || value.isUndefined() ? value.toString() : QString::fromUtf8(jsonedit::spelled(value));
}

QJsonValue textUnless(QJsonValue::Type type, const QString &text)
{
    const QJsonValue value = jsonedit::parsed(text);
    return value.type() == type ? value : QJsonValue(text);
}

QJsonValue mapValue(Kind kind, const QString &text)
{
    const QJsonValue value = jsonedit::parsed(text);
    const bool isJson = kind == Kind::JsonMap ? !value.isUndefined() : value.isObject() || value.isString();
    return isJson ? value : QJsonValue(text);
}

/// The keys of the section that have a label.
QList<FormField> fieldsOf(FileSection section, const QString &prefix)
{
    QList<FormField> fields;
    for (const FileKey &key : keysOf(section)) {
        if (!key.label)
            continue;
        const QString hint = key.hint ? FileText::tr(key.hint) : key.member ? unquoted(key.valueIn({})) : QString();
        fields.append(
            {prefix + QLatin1StringView(key.name), FileText::tr(key.label), hint, key.format.kind, key.format.words});
    }
    return fields;
}

/// Some of them, in the order of `names`.
QList<FormField> fieldsNamed(FileSection section, const QString &names)
{
    const QList<FormField> all = fieldsOf(section, {});
    QList<FormField> fields;
    for (const QString &name : names.split(u' '))
        std::ranges::copy_if(all, std::back_inserter(fields),
                             [&name](const FormField &field) { return field.path == name; });
    return fields;
}

QList<FormField> formHeading(const QString &text)
{
    return {{{}, text, {}, Kind::Heading}};
}

/// Whether a product has a use for a key of the cluster or of a node; null if all have.
std::function<bool(const ProductProfile &)> productTest(const QString &key)
{
    using Needs = ProductProfile::Needs;
    static const QHash<QString, std::function<bool(const ProductProfile &)>> Tests{
        {u"token"_s, [](const ProductProfile &it) { return it.credential != Needs::Login; }},
        {u"login"_s, [](const ProductProfile &it) { return it.credential != Needs::Token; }},
        {u"portOffset"_s, [](const ProductProfile &it) { return it.portOffset.has_value(); }},
        {u"healthToken"_s, [](const ProductProfile &) { return false; }}, // deprecated by its vendor
        {u"role"_s, [](const ProductProfile &it) { return it.isAnyServer || !rolesOf(it.name).empty(); }},
        {u"canary"_s, &ProductProfile::hasClientConfig},
        {u"rules.deliverySlow"_s, &ProductProfile::hasClientConfig},
        {u"install.config"_s, &ProductProfile::hasSettingsAudit},
        {u"database.lagUnit"_s, &ProductProfile::hasSettingsAudit}};
    return Tests.value(key);
}

} // namespace

QString FormField::toText(const QJsonValue &value) const
{
    QStringList parts;
    if (kind == Kind::List && value.isArray()) {
        for (const QJsonValue each : value.toArray())
            parts << unquoted(each);
        return parts.join(u' ');
    }
    if ((kind != Kind::TextMap && kind != Kind::JsonMap) || !value.isObject())
        return unquoted(value);
    const QJsonObject object = value.toObject();
    for (const QString &key : object.keys()) {
        const QJsonValue each = object.value(key);
        const bool isPlain = kind == Kind::TextMap && mapValue(kind, unquoted(each).simplified()) == each;
        parts << key + u" = "_s + (isPlain ? unquoted(each) : QString::fromUtf8(jsonedit::spelled(each)));
    }
    return parts.join(u'\n');
}

QJsonValue FormField::fromText(const QString &typed) const
{
    const QString text = path.endsWith("expectBody"_L1) ? typed : typed.trimmed();
    if (text.isEmpty())
        return QJsonValue::Undefined;
    if (path == "proxy.accessLog"_L1 && text.startsWith(u'{'))
        return textUnless(QJsonValue::Object, text);
    if (kind == Kind::Number || kind == Kind::TextOrTrue)
        return textUnless(kind == Kind::Number ? QJsonValue::Double : QJsonValue::Bool, text);
    if (kind == Kind::List) {
        QJsonArray list;
        for (const QString &word : QString(text).replace(u", "_s, u" "_s).split(u' ', Qt::SkipEmptyParts))
            list << textUnless(QJsonValue::Double, word);
        return list;
    }
    if (kind != Kind::TextMap && kind != Kind::JsonMap)
        return text;
    QJsonObject map;
    for (const QString &line : text.split(u'\n', Qt::SkipEmptyParts)) {
        const QString sign = line.contains(" = "_L1) ? u" = "_s : u"="_s;
        map.insert(line.section(sign, 0, 0).trimmed(), mapValue(kind, line.section(sign, 1).trimmed()));
    }
    return map;
}

QList<FormField> ClusterForms::credentials()
{
    return fieldsNamed(FileSection::Cluster, u"token"_s) + fieldsOf(FileSection::Login, u"login."_s);
}

QList<FormField> ClusterForms::network()
{
    QList<FormField> fields =
        fieldsNamed(FileSection::Cluster, u"httpProxy jumpHost"_s) + fieldsOf(FileSection::Ssh, u"ssh."_s);
    fields.append({u"proxy.kind"_s, tr("Proxy in front of the nodes"), Operations::ofProxy({}).name, Kind::Choice,
                   Operations::proxyKinds()});
    for (const Operations &proxy : Operations::proxies()) {
        for (auto it = proxy.values.begin(); it != proxy.values.end(); ++it)
            fields.append({u"proxy."_s + it.key(), u"%1 (%2)"_s.arg(it.key(), proxy.name), it.value()});
    }
    fields.append({u"proxy.accessLog"_s, tr("Access log (path or false)"), {}, Kind::TextOrTrue});
    fields.append({u"proxy.statsUrl"_s, tr("Statistics page of HAProxy"), tr("None")});
    fields.append({u"proxy.login.user"_s, tr("User for that page"), tr("None")});
    fields.append({u"proxy.login.password"_s, tr("Password for that page"), tr("None"), Kind::Reference});
    return fields;
}

QList<FormField> ClusterForms::ports()
{
    return fieldsNamed(FileSection::Cluster, u"metrics"_s) + fieldsOf(FileSection::Metrics, u"metrics."_s) +
           fieldsNamed(FileSection::Cluster, u"gossip"_s) + fieldsOf(FileSection::Gossip, u"gossip."_s);
}

QList<FormField> ClusterForms::canary()
{
    const QString minimum = QString::number(CanarySearch().minimum);
    return fieldsOf(FileSection::Canary, u"canary."_s) +
           QList<FormField>{
               {u"canary.users.term"_s, tr("Search users for")},
               {u"canary.users.minimum"_s, tr("Users expected"), minimum, Kind::Number},
               {u"canary.channels.term"_s, tr("Search channels for")},
               {u"canary.channels.minimum"_s, tr("Channels expected"), minimum, Kind::Number},
           };
}

QList<FormField> ClusterForms::prometheus()
{
    QList<FormField> login = fieldsOf(FileSection::Login, u"prometheus.login."_s);
    login.front().hint.clear();
    return formHeading(tr("Fills the gaps in trends and bundles")) +
           fieldsOf(FileSection::Prometheus, u"prometheus."_s) + login +
           fieldsOf(FileSection::Tls, u"prometheus.tls."_s);
}

QList<FormField> ClusterForms::database()
{
    QList<FormField> login = fieldsOf(FileSection::Login, u"database.login."_s);
    login.front().hint = tr("A role in pg_monitor");
    QList<FormField> tls = fieldsOf(FileSection::Tls, u"database.tls."_s);
    tls.removeIf([](const FormField &field) { return field.path.endsWith(".pin"_L1); });
    return fieldsOf(FileSection::Database, u"database."_s) + login + tls +
           formHeading(tr("Add each PostgreSQL server. Its connection test shows the SQL that creates the role."));
}

QList<FormField> ClusterForms::node()
{
    QList<FormField> inherited = credentials() + fieldsOf(FileSection::Tls, u"tls."_s) +
                                 fieldsNamed(FileSection::Cluster, u"interval timeout startupGrace"_s) + ports() +
                                 fieldsOf(FileSection::Install, u"install."_s);
    for (FormField &field : inherited)
        field.hint = tr("Same as the cluster");
    return fieldsNamed(FileSection::Node,
                       u"name url connectTo product role portOffset ssh instance proxyName healthToken"_s) +
           formHeading(tr("Where this node differs from the cluster")) + inherited;
}

QList<FormField> ClusterForms::probe()
{
    return fieldsNamed(FileSection::Probe, u"name kind part node url port method path fallback headers auth"_s) +
           formHeading(tr("Expected answer")) +
           fieldsNamed(FileSection::Probe,
                       u"expectStatus expectType expectBody expectJson components metric warn critical"_s);
}

QList<FormPage> ClusterForms::clusterPages()
{
    return {{u"general"_s, tr("General")},          {u"network"_s, tr("Network and TLS")},
            {u"ports"_s, tr("Metrics and gossip")}, {u"rules"_s, tr("Thresholds")},
            {u"retention"_s, tr("History")},        {u"canary"_s, tr("Canary")},
            {u"install"_s, tr("Installation")},     {u"database"_s, tr("Database")},
            {u"prometheus"_s, u"Prometheus"_s},     {u"kubernetes"_s, u"Kubernetes"_s}};
}

QList<FormPage> ClusterForms::pages(const ClusterDraft &draft)
{
    QList<FormPage> all = clusterPages();
    all.removeIf([&draft](const FormPage &page) { return !applies(page.id, draft); });
    for (const auto &[list, title] :
         {std::pair(u"nodes"_s, tr("Node %1")), std::pair(u"database.servers"_s, tr("Database %1")),
          std::pair(u"probes"_s, tr("Probe %1"))}) {
        int index = 0;
        for (const QJsonValue entry : draft.value(list).toArray())
            all << FormPage{u"%1[%2]"_s.arg(list).arg(index++),
                            title.arg(Wording::plain(entry["name"_L1].toString(), 60))};
    }
    return all;
}

QList<FormField> ClusterForms::fields(const QString &page)
{
    if (page == "general"_L1)
        return fieldsNamed(FileSection::Cluster, u"name group environment product publicUrl"_s) + credentials() +
               fieldsNamed(FileSection::Cluster, u"interval timeout retryAfter startupGrace"_s);
    if (page == "network"_L1)
        return network() + fieldsOf(FileSection::Tls, u"tls."_s);
    if (page == "ports"_L1)
        return ports();
    if (page == "rules"_L1)
        return fieldsOf(FileSection::Rules, u"rules."_s);
    if (page == "retention"_L1)
        return fieldsOf(FileSection::Retention, u"retention."_s) +
               formHeading(tr("Fetches over ssh what another machine recorded while this one was off")) +
               fieldsOf(FileSection::Recorder, u"recorder."_s);
    if (page == "canary"_L1)
        return canary();
    if (page == "install"_L1)
        return fieldsOf(FileSection::Install, u"install."_s);
    if (page == "database"_L1)
        return database();
    if (page == "prometheus"_L1)
        return prometheus();
    if (page == "kubernetes"_L1)
        return fieldsOf(FileSection::Kubernetes, u"kubernetes."_s);
    QList<FormField> all = page.startsWith("nodes"_L1)    ? node()
                           : page.startsWith("probes"_L1) ? probe()
                                                          : fieldsOf(FileSection::DatabaseServer, {});
    for (FormField &field : all) {
        if (field.kind != Kind::Heading)
            field.path = page + u'.' + field.path;
    }
    return all;
}

bool ClusterForms::applies(const QString &path, const ClusterDraft &draft)
{
    if (const QString parent = path.section(u'.', 0, -2); parent.endsWith("login"_L1))
        return applies(parent, draft);
    if (!draft.value(path).isUndefined())
        return true;
    if (path.startsWith("proxy."_L1) && path != "proxy.kind"_L1) {
        const QString kind = draft.value(u"proxy.kind"_s).toString();
        const Operations &proxy = Operations::ofProxy(kind);
        const QString key = path.section(u'.', 1);
        return key == "statsUrl"_L1 || key == "login"_L1 ? proxy.hasStatistics : proxy.values.contains(key);
    }
    const bool isOfNode = path.startsWith("nodes["_L1);
    const QString key = path.section(u'.', isOfNode ? 1 : 0);
    const auto isUsedBy = productTest(key);
    // The user's own probes can send either credential.
    if (!isUsedBy || ((key == "token"_L1 || key == "login"_L1) && !draft.value(u"probes"_s).toArray().isEmpty()))
        return true;
    const QString usual = draft.value(u"product"_s).toString(ClusterFile().product);
    const auto uses = [&](const QJsonValue &node) { return isUsedBy(profileOf(node["product"_L1].toString(usual))); };
    if (isOfNode)
        return uses(draft.value(path.section(u'.', 0, 0)));
    const QJsonArray nodes = draft.value(u"nodes"_s).toArray();
    return isUsedBy(profileOf(usual)) || std::any_of(nodes.begin(), nodes.end(), uses);
}

std::optional<ClusterForms::Place> ClusterForms::placeOf(const QString &path)
{
    const bool isInEntry =
        path.startsWith("nodes["_L1) || path.startsWith("probes["_L1) || path.startsWith("database.servers["_L1);
    QList<FormPage> candidates = clusterPages();
    if (isInEntry)
        candidates = {{path.left(path.indexOf(u']') + 1), {}}};
    for (const FormPage &page : std::as_const(candidates)) {
        for (const FormField &field : fields(page.id)) {
            if (field.kind == Kind::Heading || !path.startsWith(field.path))
                continue;
            const QString rest = path.mid(field.path.size());
            if (rest.isEmpty() || (field.kind != Kind::Switch && (rest.front() == u'.' || rest.front() == u'[')))
                return Place{page.id, field};
        }
    }
    return std::nullopt;
}

} // namespace rollcall
