// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ClusterFile.h"
#include "cluster/ClusterKeys.h"
#include "cluster/ClusterReading.h"
#include "cluster/ExtraSettings.h"
#include "cluster/RuleSettings.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// JSON that keeps the order of its members, unlike QJsonObject: a file for people should not be sorted alphabetically.
class OrderedJson
{
public:
    enum class Shape { Scalar, Object, InlineObject, Array, InlineArray };

    explicit OrderedJson(const QJsonValue &value) : m_scalar(value) {}
    explicit OrderedJson(Shape shape) : m_shape(shape) {}

    /// An object whose members are kept in the order of the section's keys.
    OrderedJson(Shape shape, FileSection section) : m_shape(shape), m_order(knownKeys(section)) {}

    void add(const QString &key, const OrderedJson &value)
    {
        auto place = m_members.end();
        while (place != m_members.begin() && m_order.indexOf(std::prev(place)->first) > m_order.indexOf(key))
            --place;
        m_members.emplace(place, key, value);
    }
    void add(const QString &key, const QJsonValue &value) { add(key, OrderedJson(value)); }
    void addIfSet(const QString &key, const OrderedJson &members)
    {
        if (!members.isEmpty())
            add(key, members);
    }
    void addIfSet(const QString &key, const QString &text)
    {
        if (!text.isEmpty())
            add(key, text);
    }
    bool isEmpty() const { return m_members.empty(); }

    QByteArray text(int indent = 0) const
    {
        if (m_shape == Shape::Scalar)
            return scalarText(m_scalar);
        const bool isArray = m_shape == Shape::Array || m_shape == Shape::InlineArray;
        const bool isInline = m_shape == Shape::InlineObject || m_shape == Shape::InlineArray;
        if (m_members.empty())
            return isArray ? "[]" : "{}";
        const QByteArray inner = isInline ? QByteArray() : "\n" + QByteArray(indent + 2, ' ');
        QByteArray all;
        for (const auto &[key, value] : m_members) {
            if (!all.isEmpty())
                all += isInline ? ", " : ",";
            all += inner;
            if (!isArray)
                all += scalarText(key) + ": ";
            all += value.text(indent + 2);
        }
        if (!isInline)
            all += "\n" + QByteArray(indent, ' ');
        else if (!isArray)
            all = " " + all + " ";
        return (isArray ? "[" : "{") + all + (isArray ? "]" : "}");
    }

private:
    static QByteArray scalarText(const QJsonValue &value)
    {
        QByteArray list = QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact);
        // Qt's reader drops a leading U+FEFF from a string unless it is escaped, because it takes it for a byte order
        // mark.
        list.replace("\xef\xbb\xbf", "\\ufeff");
        return list.mid(1, list.size() - 2);
    }

    Shape m_shape = Shape::Scalar;
    QStringList m_order;
    QJsonValue m_scalar;
    std::vector<std::pair<QString, OrderedJson>> m_members;
};

using Shape = OrderedJson::Shape;

class Writing
{
public:
    explicit Writing(const ClusterFile &file) : m_file(file) {}

    OrderedJson cluster() const
    {
        ClusterFile defaults;
        defaults.product.clear(); // so that it is always written
        OrderedJson json = object(Shape::Object, FileSection::Cluster, m_file, defaults);
        json.add(u"schema"_s, ClusterFile::Schema);
        if (m_file.environment != defaults.environment)
            json.add(u"environment"_s, environmentWords().at(static_cast<int>(m_file.environment)));
        json.addIfSet(u"publicUrl"_s, m_file.publicUrl.toString(QUrl::FullyEncoded));
        addLogin(json, m_file.login);
        json.addIfSet(u"tls"_s, tlsJson(m_file.tls));
        addSwitch(json, u"metrics"_s, FileSection::Metrics, m_file.metrics);
        addSwitch(json, u"gossip"_s, FileSection::Gossip, m_file.gossip);
        json.addIfSet(u"retention"_s, object(Shape::InlineObject, FileSection::Retention, m_file.retention));
        json.addIfSet(u"rules"_s, rulesJson(*m_file.rules));
        if (m_file.canary)
            json.add(u"canary"_s, canaryJson(*m_file.canary));
        if (m_file.install)
            json.add(u"install"_s, installJson(*m_file.install));
        OrderedJson proxy(Shape::InlineObject);
        proxy.addIfSet(u"kind"_s, m_file.proxy.kind);
        for (auto it = m_file.proxy.values.begin(); it != m_file.proxy.values.end(); ++it)
            proxy.addIfSet(it.key(), it.value());
        proxy.addIfSet(u"statsUrl"_s, m_file.proxy.statsUrl.toString(QUrl::FullyEncoded));
        addLogin(proxy, m_file.proxy.login);
        if (const AccessLogSettings &log = m_file.extras->accessLog; !log.enabled)
            proxy.add(u"accessLog"_s, false);
        else if (log == AccessLogSettings{.path = log.path})
            proxy.addIfSet(u"accessLog"_s, log.path);
        else
            proxy.add(u"accessLog"_s, object(Shape::InlineObject, FileSection::AccessLog, log));
        json.addIfSet(u"proxy"_s, proxy);
        json.addIfSet(u"database"_s, databaseJson(m_file.database));
        json.addIfSet(u"ssh"_s, object(Shape::InlineObject, FileSection::Ssh, m_file.ssh));
        if (m_file.extras->prometheus)
            json.add(u"prometheus"_s, prometheusJson(*m_file.extras->prometheus));
        if (m_file.extras->recorder)
            json.add(u"recorder"_s, object(Shape::InlineObject, FileSection::Recorder, *m_file.extras->recorder));
        json.addIfSet(u"notify"_s, channelsJson());
        if (m_file.extras->heartbeat)
            json.add(u"heartbeat"_s, object(Shape::InlineObject, FileSection::Heartbeat, *m_file.extras->heartbeat));
        if (m_file.kubernetes)
            json.add(u"kubernetes"_s, object(Shape::Object, FileSection::Kubernetes, *m_file.kubernetes));
        OrderedJson nodes(Shape::Array);
        for (const Node &node : m_file.nodes)
            nodes.add({}, nodeJson(node));
        for (const Node &node : m_file.repeatedNodes)
            nodes.add({}, nodeJson(node));
        if (!nodes.isEmpty() || !m_file.kubernetes)
            json.add(u"nodes"_s, nodes);
        if (!m_file.probes.empty()) {
            OrderedJson probes(Shape::Array);
            for (const GenericProbe &probe : m_file.probes)
                probes.add({}, probeJson(probe));
            json.add(u"probes"_s, probes);
        }
        return json;
    }

private:
    /// The path as written in the loaded file, if it came from there.
    QString written(const QString &path) const { return m_file.origin.paths.value(path, path); }

    OrderedJson secretJson(const SecretReference &reference) const
    {
        OrderedJson json(Shape::InlineObject);
        switch (reference.kind) {
        case SecretReference::Kind::Keychain:
            json.add(u"keychain"_s, reference.name);
            break;
        case SecretReference::Kind::Environment:
            json.add(u"env"_s, reference.name);
            break;
        case SecretReference::Kind::File:
            json.add(u"file"_s, written(reference.name));
            break;
        }
        return json;
    }

    /// The keys that the table gives a member, without the optional ones that equal `base`.
    template <class Section>
    OrderedJson object(Shape shape, FileSection section, Section value, Section base = {}) const
    {
        OrderedJson json(shape, section);
        for (const FileKey &key : keysOf(section)) {
            if (key.member)
                addMember(json, key, &value, &base);
        }
        return json;
    }

    void addMember(OrderedJson &json, const FileKey &key, const std::any &section, const std::any &base) const
    {
        const QString name = QLatin1StringView(key.name);
        if (key.format.kind == FileKey::Kind::Reference) {
            if (const auto &reference = *std::get<std::optional<SecretReference> *>(key.member(section)))
                json.add(name, secretJson(*reference));
        } else if (const QJsonValue value = key.valueIn(section); key.isRequired || value != key.valueIn(base)) {
            json.add(name, key.format.isPath ? QJsonValue(written(value.toString())) : value);
        }
    }

    void addLogin(OrderedJson &json, const std::optional<Login> &login) const
    {
        if (!login)
            return;
        OrderedJson members = object(Shape::InlineObject, FileSection::Login, *login);
        members.add(u"password"_s, secretJson(login->password));
        json.add(u"login"_s, members);
    }

    /// `base` is the cluster's value for a node.
    template <class Section>
    void addSwitch(OrderedJson &json, const QString &key, FileSection section, const std::optional<Section> &value,
                   const std::optional<Section> &base = {}) const
    {
        if (value && value->enabled)
            json.add(key, object(Shape::InlineObject, section, *value, base.value_or(Section())));
        else if (value)
            json.add(key, false);
    }

    OrderedJson tlsJson(const TlsSettings &tls) const { return object(Shape::Object, FileSection::Tls, tls); }

    OrderedJson canaryJson(const Canary &canary) const
    {
        OrderedJson json = object(Shape::InlineObject, FileSection::Canary, canary);
        json.addIfSet(u"users"_s, object(Shape::InlineObject, FileSection::CanarySearch, canary.users));
        json.addIfSet(u"channels"_s, object(Shape::InlineObject, FileSection::CanarySearch, canary.channels));
        return json;
    }

    OrderedJson installJson(const InstallSettings &install) const
    {
        OrderedJson json = object(Shape::InlineObject, FileSection::Install, install);
        if (install.kind)
            json.add(u"kind"_s, installKindWords().at(static_cast<int>(*install.kind)));
        OrderedJson files(Shape::InlineArray);
        for (const QString &path : install.composeFiles)
            files.add({}, path);
        json.addIfSet(u"composeFiles"_s, files);
        return json;
    }

    OrderedJson channelsJson() const
    {
        OrderedJson channels(Shape::Array);
        for (const AlertChannel &channel : m_file.extras->notify) {
            OrderedJson json = object(Shape::Object, FileSection::Channel, channel);
            if (channel.url)
                json.add(u"url"_s, secretJson(*channel.url));
            else
                json.addIfSet(u"url"_s, channel.server.toString(QUrl::FullyEncoded));
            json.addIfSet(u"from"_s, channel.from);
            OrderedJson to(Shape::InlineArray);
            for (const QString &address : channel.to)
                to.add({}, address);
            json.addIfSet(u"to"_s, to);
            addLogin(json, channel.login);
            json.addIfSet(u"tls"_s, tlsJson(channel.tls));
            channels.add({}, json);
        }
        return channels;
    }

    OrderedJson prometheusJson(const PrometheusSettings &prometheus) const
    {
        OrderedJson json = object(Shape::Object, FileSection::Prometheus, prometheus);
        json.add(u"url"_s, prometheus.url.toString(QUrl::FullyEncoded));
        addLogin(json, prometheus.login);
        json.addIfSet(u"tls"_s, tlsJson(prometheus.tls));
        return json;
    }

    OrderedJson databaseJson(const DatabaseSettings &database) const
    {
        OrderedJson json =
            object(database.servers.empty() ? Shape::InlineObject : Shape::Object, FileSection::Database, database);
        OrderedJson delayed(Shape::InlineArray);
        for (const QString &replica : database.delayedReplicas)
            delayed.add({}, replica);
        json.addIfSet(u"delayedReplicas"_s, delayed);
        addLogin(json, database.login);
        if (database.tls)
            json.add(u"tls"_s, tlsJson(*database.tls));
        OrderedJson servers(Shape::Array);
        for (const DatabaseServer &server : database.servers)
            servers.add({}, object(Shape::InlineObject, FileSection::DatabaseServer, server));
        json.addIfSet(u"servers"_s, servers);
        return json;
    }

    OrderedJson rulesJson(const Rules &rules) const
    {
        OrderedJson json = object(Shape::Object, FileSection::Rules, rules);
        OrderedJson severity(Shape::Object);
        for (auto it = rules.severity.begin(); it != rules.severity.end(); ++it)
            severity.add(it.key(), it.value());
        json.addIfSet(u"severity"_s, severity);
        return json;
    }

    OrderedJson nodeJson(const Node &node) const
    {
        OrderedJson json = object(Shape::Object, FileSection::Node, node);
        json.add(u"url"_s, node.url.toString(QUrl::FullyEncoded));
        addLogin(json, node.login);
        if (node.tls)
            json.add(u"tls"_s, tlsJson(*node.tls));
        addSwitch(json, u"metrics"_s, FileSection::Metrics, node.metrics, m_file.metrics);
        addSwitch(json, u"gossip"_s, FileSection::Gossip, node.gossip, m_file.gossip);
        if (node.install)
            json.add(u"install"_s, installJson(*node.install));
        if (node.ssh)
            json.add(u"ssh"_s, node.ssh->isEmpty() ? QJsonValue(true) : QJsonValue(*node.ssh));
        return json;
    }

    OrderedJson probeJson(const GenericProbe &probe) const
    {
        const GenericProbe defaults;
        OrderedJson json(Shape::Object);
        json.add(u"name"_s, probe.name);
        json.addIfSet(u"node"_s, probe.node);
        if (!probe.url.isEmpty())
            json.add(u"url"_s, probe.url.toString(QUrl::FullyEncoded));
        if (probe.kind != defaults.kind)
            json.add(u"kind"_s, probeKindWords().at(static_cast<int>(probe.kind)));
        if (probe.port)
            json.add(u"port"_s, *probe.port);
        if (probe.method != defaults.method)
            json.add(u"method"_s, probe.method);
        json.addIfSet(u"path"_s, probe.path);
        if (!probe.fallback.isEmpty()) {
            OrderedJson list(Shape::InlineArray);
            for (const QString &path : probe.fallback)
                list.add({}, path);
            json.add(u"fallback"_s, list);
        }
        addHeaders(json, probe);
        if (probe.auth != defaults.auth)
            json.add(u"auth"_s, probeAuthWords().at(static_cast<int>(probe.auth)));
        addExpectations(json, probe);
        if (probe.warn)
            json.add(u"warn"_s, *probe.warn);
        if (probe.critical)
            json.add(u"critical"_s, *probe.critical);
        return json;
    }

    void addHeaders(OrderedJson &json, const GenericProbe &probe) const
    {
        OrderedJson headers(Shape::Object);
        for (auto it = probe.headers.begin(); it != probe.headers.end(); ++it)
            headers.add(it.key(), it->secret ? secretJson(*it->secret) : OrderedJson(it->text));
        if (!headers.isEmpty())
            json.add(u"headers"_s, headers);
    }

    static void addExpectations(OrderedJson &json, const GenericProbe &probe)
    {
        OrderedJson status(Shape::InlineArray);
        for (const StatusRange &range : probe.expectStatus) {
            const bool isOne = range.first == range.last;
            status.add({}, isOne ? QJsonValue(range.first) : QJsonValue(u"%1-%2"_s.arg(range.first).arg(range.last)));
        }
        if (!status.isEmpty())
            json.add(u"expectStatus"_s, status);
        json.addIfSet(u"expectType"_s, probe.expectType);
        json.addIfSet(u"expectBody"_s, probe.expectBody);
        OrderedJson values(Shape::Object);
        for (auto it = probe.expectJson.begin(); it != probe.expectJson.end(); ++it)
            values.add(it.key(), it.value());
        if (!values.isEmpty())
            json.add(u"expectJson"_s, values);
        json.addIfSet(u"components"_s, probe.components);
        json.addIfSet(u"part"_s, probe.part);
        json.addIfSet(u"metric"_s, probe.metric);
    }

    const ClusterFile &m_file;
};

} // namespace

QByteArray ClusterFile::toJson() const
{
    return Writing(*this).cluster().text() + "\n";
}

} // namespace rollcall
