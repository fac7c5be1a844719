// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/TypedText.h"
#include "base/Url.h"
#include "cluster/ClusterReading.h"
#include "cluster/FieldForms.h"
#include "cluster/FileText.h"
#include "cluster/NodeAddress.h"

#include <QHash>
#include <QJsonObject>
#include <QSet>
#include <limits>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The probe kinds that support a key. Keys not listed here work with all kinds.
QStringList kindsOf(const QString &key)
{
    static const QStringList http{u"method"_s,     u"fallback"_s,   u"expectStatus"_s, u"expectType"_s,
                                  u"expectBody"_s, u"expectJson"_s, u"components"_s};
    static const QStringList httpAndPrometheus{u"path"_s, u"headers"_s, u"auth"_s};
    static const QStringList prometheus{u"metric"_s, u"warn"_s, u"critical"_s};
    if (http.contains(key))
        return {u"http"_s};
    if (httpAndPrometheus.contains(key))
        return {u"http"_s, u"prometheus"_s};
    if (prometheus.contains(key))
        return {u"prometheus"_s};
    return probeKindWords();
}

constexpr int MostFallbacks = 20;
constexpr int MostHeaders = 100;

QString originOf(const QUrl &url)
{
    return url.scheme() + u"://"_s + url.host() + u':' + QString::number(httpPortOf(url));
}

/// Looks up targets by the names and URLs that probes use. The first of several matches wins.
class Places
{
public:
    struct Named
    {
        const Node *node = nullptr;
        TargetId watchedAs = {}; ///< only for a repeated node
    };

    explicit Places(const ClusterFile &file) : m_usual(std::max(0, file.workloadId().value))
    {
        QHash<QString, int> addresses;
        for (std::size_t i = 0; i < file.nodes.size(); ++i) {
            m_nodes.insert(file.nodes[i].name, {&file.nodes[i]});
            add(file.nodes[i].url, static_cast<int>(i));
            if (!file.repeatedNodes.empty())
                addresses.insert(addressKey(file, file.nodes[i]), static_cast<int>(i));
        }
        for (const Node &node : file.repeatedNodes) {
            const int watched = addresses.value(addressKey(file, node));
            m_nodes.insert(node.name, {&node, TargetId{watched}});
            add(node.url, watched);
        }
        if (file.hasProxy())
            add(file.publicUrl, file.proxyId().value);
    }

    Named node(const QString &name) const { return m_nodes.value(name, m_nodes.value(typedValue(name))); }
    bool hasOrigin(const QUrl &url) const { return m_origins.contains(originOf(url)); }
    TargetId carrierOf(const QUrl &url) const
    {
        return {m_origins.value(originOf(url), m_hosts.value(url.host(), m_usual))};
    }

private:
    void add(const QUrl &url, int target)
    {
        insertNew(m_origins, originOf(url), target);
        insertNew(m_hosts, url.host(), target);
    }
    static void insertNew(QHash<QString, int> &places, const QString &key, int target)
    {
        if (!places.contains(key))
            places.insert(key, target);
    }

    int m_usual;
    QHash<QString, Named> m_nodes;
    QHash<QString, int> m_origins;
    QHash<QString, int> m_hosts;
};

class ProbeReading
{
public:
    ProbeReading(FaultList &faults, const JsonAt &at, const ClusterFile &file, const Places &places)
        : m_object(faults, at, FileSection::Probe, FileText::tr("a probe: an object with name, and node or url")),
          m_file(file),
          m_places(places)
    {}

    GenericProbe read()
    {
        if (!m_object.isObject())
            return m_probe;
        assign(m_probe.name, m_object.text("name"_L1, isName, FileText::tr("a name of 1 to 200 characters")));
        readKind();
        readPlace();
        assign(m_probe.port, m_object.integer("port"_L1, 1, 65535));
        assign(m_probe.method, m_object.word("method"_L1, probeMethodWords()));
        assign(m_probe.path, m_object.text("path"_L1, isUrlPath, FileText::tr("a path that begins with /")));
        readFallback();
        readHeaders();
        readAuth();
        readStatus();
        assign(m_probe.expectType,
               m_object.text("expectType"_L1, isMediaType, FileText::tr("a type such as application/json")));
        readBody();
        readJson();
        assign(m_probe.components,
               m_object.text("components"_L1, isJsonPath, FileText::tr("a JSON path that begins with $")));
        readMetric();
        assign(m_probe.part, m_object.word("part"_L1, partKindWords()));
        return m_probe;
    }

    const ObjectReading &object() const { return m_object; }

private:
    void readKind()
    {
        const auto word = m_object.word("kind"_L1, probeKindWords());
        if (m_object.has("kind"_L1) && !word)
            return; // unknown kind: the other keys cannot be judged
        const QString kind = word.value_or(u"http"_s);
        if (kind == "tcp"_L1)
            m_probe.kind = GenericProbe::Kind::Tcp;
        else if (kind == "prometheus"_L1)
            m_probe.kind = GenericProbe::Kind::Prometheus;
        for (const QString &key : knownKeys(FileSection::Probe)) {
            const QStringList kinds = kindsOf(key);
            const QByteArray name = key.toLatin1();
            if (!kinds.contains(kind) && m_object.has(QLatin1StringView(name)))
                m_object.fault(QLatin1StringView(name),
                               FileText::tr("a probe of kind %1 has no such key; it belongs to %2")
                                   .arg(kind, kinds.join(FileText::tr(" and "))));
        }
    }

    void readPlace()
    {
        const bool hasNode = m_object.has("node"_L1);
        const bool hasUrl = m_object.has("url"_L1);
        if (hasNode == hasUrl) {
            m_object.faults().add(m_object.at(), hasNode ? FileText::tr("expected node or url, not both")
                                                         : FileText::tr("expected node or url: what to probe"));
            return;
        }
        if (hasUrl) {
            readProbeUrl();
            return;
        }
        const auto name = m_object.text("node"_L1, nullptr, FileText::tr("the name of a node"));
        if (!name)
            return;
        const Places::Named named = m_places.node(*name);
        if (!named.node || named.node->name.isEmpty()) {
            m_object.fault("node"_L1, FileText::tr("expected the name of a node of this file"));
            return;
        }
        m_node = named.node;
        m_probe.node = m_node->name;
        m_probe.carrier = named.watchedAs;
        if (m_node->url.scheme() == "tcp"_L1 && m_probe.kind != GenericProbe::Kind::Tcp)
            m_object.fault("node"_L1,
                           FileText::tr("this node's url is tcp://…; give the probe a url, or make its kind tcp"));
    }

    void readProbeUrl()
    {
        const bool isTcp = m_probe.kind == GenericProbe::Kind::Tcp;
        const auto text = m_object.text("url"_L1, nullptr, isTcp ? u"tcp://host:port"_s : FileText::tr("a URL"));
        if (!text)
            return;
        const auto url = ::rollcall::readUrl(*text, isTcp ? UrlUse::Tcp : UrlUse::Http);
        if (!url) {
            m_object.fault("url"_L1, url.error().message);
            return;
        }
        m_probe.url = url.value();
        m_probe.carrier = m_places.carrierOf(m_probe.url);
    }

    void readFallback()
    {
        const JsonAt *at = m_object.find("fallback"_L1);
        if (!at)
            return;
        const auto items = readArray(m_object.faults(), *at, FileText::tr("a list of paths"));
        if (!items)
            return;
        if (items->size() > MostFallbacks) {
            m_object.fault("fallback"_L1, FileText::tr("expected at most %1 paths").arg(MostFallbacks));
            return;
        }
        for (const JsonAt &item : *items) {
            if (const auto path =
                    readText(m_object.faults(), item, isUrlPath, FileText::tr("a path that begins with /")))
                m_probe.fallback.append(*path);
        }
    }

    void readHeaders()
    {
        const JsonAt *at = m_object.find("headers"_L1);
        if (!at)
            return;
        const auto members =
            readMembers(m_object.faults(), *at, FileText::tr("an object from header name to text or secret reference"));
        if (!members)
            return;
        if (members->size() > MostHeaders) {
            m_object.fault("headers"_L1, FileText::tr("expected at most %1 headers").arg(MostHeaders));
            return;
        }
        QSet<QString> names;
        for (const auto &[name, member] : *members) {
            if (!isHeaderName(name))
                m_object.faults().addAtKey(member.entry, member.path,
                                           FileText::tr("expected the name of an HTTP header"));
            else if (names.contains(name.toLower()))
                m_object.faults().addAtKey(member.entry, member.path, FileText::tr("this header stands here already"));
            else
                readHeader(name, member);
            names.insert(name.toLower());
        }
    }

    void readHeader(const QString &name, const JsonAt &at)
    {
        HeaderValue value;
        if (at.value.isObject() || (at.value.isString() && isCredentialHeader(name))) {
            value.secret = readSecretReference(m_object.faults(), at);
            if (!value.secret)
                return;
        } else {
            const auto text = readText(m_object.faults(), at, nullptr, FileText::tr("text or a secret reference"));
            if (!text)
                return;
            value.text = *text;
        }
        m_probe.headers.insert(name, value);
    }

    void readAuth()
    {
        const auto word = m_object.word("auth"_L1, probeAuthWords());
        if (!word || *word == "none"_L1)
            return;
        const bool isToken = *word == "token"_L1;
        m_probe.auth = isToken ? GenericProbe::Auth::Token : GenericProbe::Auth::Login;
        const bool given =
            isToken ? m_file.token || (m_node && m_node->token) : m_file.login || (m_node && m_node->login);
        if (!given)
            m_object.fault("auth"_L1, isToken
                                          ? FileText::tr("expected a token in the cluster or its node; none is given")
                                          : FileText::tr("expected a login in the cluster or its node; none is given"));
        if (!m_probe.url.isEmpty() && !m_places.hasOrigin(m_probe.url))
            m_object.fault(
                "auth"_L1,
                FileText::tr("expected none: credentials go to the nodes and the proxy only, and this url is "
                             "neither"));
    }

    void readStatus()
    {
        const JsonAt *at = m_object.find("expectStatus"_L1);
        if (!at)
            return;
        const auto items = readArray(m_object.faults(), *at, FileText::tr("a list such as [200, \"300-399\"]"));
        if (!items)
            return;
        if (items->empty())
            m_object.faults().add(*at, FileText::tr("expected at least one code or range"));
        for (const JsonAt &item : *items) {
            if (const auto range = statusRange(item.value))
                m_probe.expectStatus.push_back(*range);
            else
                m_object.faults().add(item,
                                      FileText::tr("expected a code from 100 to 599, or a range such as \"200-299\""));
        }
    }

    static std::optional<StatusRange> statusRange(const QJsonValue &value)
    {
        const auto code = [](const QString &text) {
            const bool isCode = text.size() == 3 && text[0] >= u'1' && text[0] <= u'5';
            return isCode ? text.toInt() : 0;
        };
        StatusRange range;
        if (value.isDouble()) {
            range.first = range.last = value.toInt();
        } else {
            const QStringList ends = value.toString().split(u'-');
            range.first = code(ends.first());
            range.last = ends.size() <= 2 ? code(ends.last()) : 0;
        }
        const bool isValid = range.first >= 100 && range.first <= range.last && range.last <= 599;
        return isValid ? std::optional(range) : std::nullopt;
    }

    void readBody()
    {
        const JsonAt *at = m_object.find("expectBody"_L1);
        if (!at)
            return;
        // Only this text may contain line breaks, as a response body may have them.
        if (at->value.isString() && !at->value.toString().isEmpty())
            m_probe.expectBody = at->value.toString();
        else
            m_object.fault("expectBody"_L1,
                           wrongType(at->value, FileText::tr("the text that the answer contains, not empty")));
    }

    void readJson()
    {
        const JsonAt *at = m_object.find("expectJson"_L1);
        if (!at)
            return;
        const auto members =
            readMembers(m_object.faults(), *at, FileText::tr("an object such as { \"$.status\": \"ok\" }"));
        if (!members)
            return;
        if (members->empty())
            m_object.faults().add(*at, FileText::tr("expected at least one path and value"));
        for (const auto &[path, member] : *members) {
            if (!isJsonPath(path))
                m_object.faults().addAtKey(member.entry, member.path,
                                           FileText::tr("expected a JSON path that begins with $"));
            else if (member.value.isObject() || member.value.isArray())
                m_object.faults().add(member,
                                      wrongType(member.value, FileText::tr("text, a number, true, false or null")));
            else
                m_probe.expectJson.insert(path, member.value);
        }
    }

    void readMetric()
    {
        constexpr double Infinite = std::numeric_limits<double>::infinity();
        assign(m_probe.metric, m_object.text("metric"_L1, isName, FileText::tr("the name of a metric")));
        assign(m_probe.warn, m_object.number("warn"_L1, -Infinite, Infinite));
        assign(m_probe.critical, m_object.number("critical"_L1, -Infinite, Infinite));
        if (m_probe.kind != GenericProbe::Kind::Prometheus)
            return;
        if (!m_object.has("metric"_L1) && (m_object.has("warn"_L1) || m_object.has("critical"_L1)))
            m_object.faults().add(m_object.at(), FileText::tr("expected a metric beside warn and critical"));
    }

    ObjectReading m_object;
    const ClusterFile &m_file;
    const Places &m_places;
    GenericProbe m_probe;
    const Node *m_node = nullptr;
};

} // namespace

std::vector<GenericProbe> readProbes(FaultList &faults, const JsonAt &at, const ClusterFile &file)
{
    std::vector<GenericProbe> probes;
    const auto items = readArray(faults, at, FileText::tr("a list of probes"));
    if (!items)
        return probes;
    const Places places(file);
    QSet<QString> names;
    for (const JsonAt &item : *items) {
        if (faults.isFull())
            break;
        ProbeReading reading(faults, item, file, places);
        GenericProbe probe = reading.read();
        // Probe names are unique per node, not per file.
        const QString key = probe.node + u'\n' + probe.name;
        if (!probe.name.isEmpty() && names.contains(key))
            reading.object().fault("name"_L1, FileText::tr("expected a name that no other probe of this node has"));
        names.insert(key);
        probes.push_back(std::move(probe));
    }
    return probes;
}

} // namespace rollcall
