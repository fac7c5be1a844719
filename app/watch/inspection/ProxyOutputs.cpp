// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/ProxyOutputs.h"

#include "audit/Audit.h"
#include "audit/AuditInput.h"
#include "base/Url.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "health/model/Balancer.h"
#include "health/model/ValueTable.h"
#include "products/ProxyStatistics.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

class ProxyOutputs
{
public:
    explicit ProxyOutputs(const ClusterState &state) : m_state(state)
    {
        for (const Finding &each : state.target(state.file->proxyId()).findings) {
            if (each.code != Code::ProxyMisconfigured && each.targets.size() == 1 &&
                familyOf(each.code) != Family::Certificates)
                m_values[u"failing"_s] = u"true"_s;
        }
    }

    ProxyFact read(const QMap<QString, QByteArray> &outputs, const std::optional<ProxyErrors> &errors, qint64 now)
    {
        if (readConfiguration(QString::fromUtf8(outputs[u"configuration"_s])))
            m_result.read << u"configuration"_s;
        if (errors) {
            takeErrors(*errors, now);
            m_result.read << u"log"_s;
        }
        if (readHaProxy(outputs[u"state"_s]))
            m_result.read << u"state"_s;
        judge(m_values);
        judgeServers();
        return m_result;
    }

private:
    using Values = QMap<QString, QString>;
    struct Upstream
    {
        NginxServer address;
        QString status; ///< empty: in use
        const TargetState *node;
    };
    static constexpr std::chrono::seconds Recent{120};

    void addServer(const NginxServer &address, const QString &status)
    {
        const auto node = std::ranges::find_if(m_state.targets, [&](const TargetStatePtr &each) {
            return servesUsers(each->settings) &&
                   (isServerOf(address, *each) || m_state.file->nodes[each->id.index()].proxyName ==
                                                      QString(address.host + u':' + QString::number(address.port)));
        });
        m_servers.push_back({address, status, node == m_state.targets.end() ? nullptr : node->get()});
        m_hasNodes = m_hasNodes || m_servers.back().node;
    }

    bool readConfiguration(const QString &text)
    {
        HostAnswers answers;
        answers.addProxy(text);
        const std::optional<NginxSite> &site = answers.proxy();
        if (text.isEmpty() || !site)
            return false;
        m_values[u"worker_connections"_s] = QString::number(site->workerConnections());
        const QUrl url = m_state.file->publicUrl.adjusted(QUrl::StripTrailingSlash);
        const NginxRoute route = site->route(url.host(), url.path() + u'/').value_or(NginxRoute());
        for (const NginxServer &server : route.servers)
            addServer(server, server.isDown ? u"down"_s : server.isBackup ? u"backup"_s : QString());
        // Without any of the nodes, this may be another site.
        if (!m_hasNodes || !profileOf(m_state.file->product).hasSettingsAudit)
            return true;
        for (const AuditRow &row : nginxChecks()) {
            const auto verdict = row.judge(AuditInput(m_state, answers, Wording()));
            const QString id = QString::fromLatin1(row.id);
            m_values[id] = checkResultName(verdict.result);
            for (const QString &key : verdict.evidence.keys())
                m_values[id + u'.' + key] = verdict.evidence[key].toVariant().toString();
        }
        return true;
    }

    void takeErrors(const ProxyErrors &errors, qint64 now)
    {
        for (const auto &[at, text] : errors)
            m_errors.emplace(std::max<qint64>(0, now - at) / 1000, text);
        // What is quoted, and all from the client on, is about a user.
        static const QRegularExpression personal(uR"(, client: .*| ?"[^"]*"?)"_s);
        if (m_errors.empty() || m_errors.begin()->first > Recent.count())
            return;
        const QString last = QString(m_errors.begin()->second).remove(personal);
        QSet<qint64> moments; // a scanner comes in one burst, and a crawler asks for pages
        for (auto each = m_errors.begin(); each != m_errors.upper_bound(Recent.count()); ++each) {
            if (each->second.section(u", request: "_s, 1).contains(u"/api/") &&
                QString(each->second).remove(personal).startsWith(last.left(15)))
                moments << each->first / 5;
        }
        m_result.lastError = last;
        m_result.isErrorPassing = moments.size() < 3 || m_errors.begin()->first >= 45;
    }

    bool readHaProxy(const QByteArray &output)
    {
        const std::optional<BalancerFact> fact = proxy_statistics::parse(output.mid(output.indexOf("\n# pxname") + 1));
        if (!fact)
            return false;
        // The process, or a frontend, has as many connections as it may have.
        static const QRegularExpression full(
            uR"((?|\nMaxconn: (\d+)\n(?:.*\n){0,3}CurrConns: \1\n|,FRONTEND,,,(\d+),\d+,\1,))"_s);
        m_values[u"reached_limit"_s] = full.match(QString::fromUtf8(output)).captured(1);
        for (const BalancerFact::Server &server : fact->servers) {
            const QUrl address(u"//"_s + server.address);
            if (m_state.file->proxy.values.value(u"backend"_s, server.backend) == server.backend)
                addServer({address.host(), address.port()},
                          getsNewClients(server) ? QString() : balancerStatus(server));
        }
        return true;
    }

    void judgeServers()
    {
        std::size_t used = 0;
        for (const TargetStatePtr &node : std::span(m_state.targets).first(m_state.file->nodes.size())) {
            if (!countsForUsers(*m_state.file, node->id))
                continue;
            const auto own = std::ranges::find(m_servers, node.get(), &Upstream::node);
            if (own == m_servers.end())
                judgePort(*node);
            else if (own->status.isEmpty())
                ++used;
            else
                m_result.unused << u"%1 (%2)"_s.arg(node->settings.name, Wording::plain(own->status, 30));
            // The proxy may reach its nodes over another network than this computer does.
            const QUrl &url = node->settings.url;
            if (own != m_servers.end() && own->status.isEmpty() && own->address.host == url.host() &&
                own->address.port == httpPortOf(url))
                m_result.atUrl << node->settings.name;
        }
        m_result.usesAll = used == servingNodeCount(*m_state.file);
    }

    /// Another port may be meant: if the product has several, or if all nodes have one and it works.
    void judgePort(const TargetState &node)
    {
        const Reachability &reach = node.facts.reachability;
        if (!reach.isLive() || (reach.beganWhileWatched && m_state.at - reach.answersSince < Recent) ||
            !node.settings.connectTo.isEmpty() || !profileOf(node.settings.product).trafficPorts.isEmpty() ||
            !(m_hasNodes || m_values.contains(u"failing"_s)))
            return;
        const int port = httpPortOf(node.settings.url);
        for (const Upstream &server : m_servers) {
            if (!server.node && isServerOf({server.address.host, port}, node))
                judge({{u"node"_s, node.settings.name},
                       {u"node.port"_s, QString::number(port)},
                       {u"server.port"_s, QString::number(server.address.port)},
                       {u"server.status"_s, server.status}});
        }
    }

    void judge(Values values)
    {
        const auto valueOf = [&values](const QString &key) {
            return values.contains(key) ? std::optional(values[key]) : std::nullopt;
        };
        for (const ValueRule &rule : valueRules()) {
            if (rule.table != proxyKindOf(m_state))
                continue;
            values.remove(u"logged"_s);
            std::optional<Evidence> found = rule.evidence(valueOf);
            const auto old = m_errors.upper_bound(rule.row[u"withinSeconds"].toInt(-1));
            for (auto error = m_errors.begin(); !found && error != old; ++error) {
                values[u"logged"_s] = rule.log.match(error->second).captured(1);
                found = rule.evidence(valueOf);
            }
            if (found) {
                found->proxy.rule = rule.id;
                m_result.faults.emplace_back(*found);
            }
        }
    }

    const ClusterState &m_state;
    Values m_values;
    std::vector<Upstream> m_servers;
    bool m_hasNodes = false;
    std::multimap<qint64, QString> m_errors; ///< by their age in seconds
    ProxyFact m_result;
};

} // namespace

ProxyFact readProxy(const ClusterState &state, const QMap<QString, QByteArray> &outputs,
                    const std::optional<ProxyErrors> &errors, qint64 now)
{
    return ProxyOutputs(state).read(outputs, errors, now);
}

ProxyWay readWay(const ClusterState &state, const QByteArray &output, const QByteArray &before)
{
    const auto valueIn = [](const QByteArray &text, const QString &key) {
        const QByteArray start = '\n' + key.toUtf8() + '=', lines = '\n' + text;
        const qsizetype at = lines.indexOf(start);
        return at < 0 ? QByteArray() : lines.mid(at + start.size(), 300).split('\n').front();
    };
    // An unknown or slow name, a missing tool, or a machine too busy to try, says nothing of the way.
    const auto failureIn = [](const QByteArray &result) {
        return result.startsWith("124 tried") || result.endsWith("No route to host") ? u"timeout"_s
               : result.endsWith("Connection refused")                               ? u"refused"_s
                                                                                     : QString();
    };
    const QByteArray processes = valueIn(output, u"Processes"_s), listeners = valueIn(output, u"Listeners"_s);
    if (processes.isEmpty())
        return {};
    ProxyWay way{.program = proxyKindOf(state) == u"haproxy" ? u"HAProxy"_s : u"nginx"_s,
                 .runs = processes.toInt() > 0};
    if (!listeners.isEmpty())
        way.listens = listeners.toInt() > 0;
    for (const TargetStatePtr &node : std::span(state.targets).first(state.file->nodes.size())) {
        const QUrl &url = node->settings.url;
        const QString key = u"To %1 %2"_s.arg(url.host()).arg(httpPortOf(url));
        const QByteArray result = valueIn(output, key);
        const Reachability &reach = node->facts.reachability;
        if (result.startsWith("0 "))
            way.reached << node->settings.name;
        else if (failureIn(result).isEmpty() || !reach.isLive() || !node->settings.connectTo.isEmpty() ||
                 (reach.beganWhileWatched && state.at - reach.answersSince < 2 * state.file->interval))
            continue;
        else if (failureIn(valueIn(before, key)).isEmpty())
            way.isUnsure = true;
        else
            way.blocked.insert(node->settings.name, failureIn(result));
    }
    return way;
}

} // namespace rollcall
