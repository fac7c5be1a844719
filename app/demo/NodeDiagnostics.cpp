// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/NodeDiagnostics.h"
#include "demo/DemoNode.h"
#include "demo/NodeLog.h"
#include "demo/SupportPacket.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace rollcall::demo {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// As Go's ServeContent does it, for `bytes=-N`: the last N bytes.
void cutToRange(const HttpQuestion &question, HttpAnswer &answer)
{
    const QByteArray range = question.header("Range");
    if (!range.startsWith("bytes=-"))
        return;
    const qsizetype whole = answer.body.size();
    const qsizetype size = std::clamp<qsizetype>(range.mid(7).toLongLong(), 0, whole);
    answer.statusLine = "HTTP/1.1 206 Partial Content";
    answer.body = answer.body.right(size);
    answer.headers.emplace_back("Content-Range", "bytes " + QByteArray::number(whole - size) + "-" +
                                                     QByteArray::number(whole - 1) + "/" + QByteArray::number(whole));
}

HttpAnswer fileAnswer(const HttpQuestion &question, const QByteArray &name, const QByteArray &type, QByteArray content)
{
    HttpAnswer answer = recorded("ping-healthy");
    std::erase_if(answer.headers, [](const HeaderLine &line) {
        return line.first == "Content-Length" || line.first == "Transfer-Encoding";
    });
    answer.setHeader("Content-Type", type);
    answer.headers.emplace_back("Content-Disposition", "attachment;filename=\"" + name + "\"");
    answer.body = std::move(content);
    cutToRange(question, answer);
    answer.headers.emplace_back("Content-Length", QByteArray::number(answer.body.size()));
    return answer;
}

} // namespace

QByteArray NodeDiagnostics::ownLog() const
{
    const QDateTime now = m_world.clock.utc();
    const auto utcOf = [&](TimePoint at) {
        return m_world.beganUtc.addMSecs(std::chrono::duration_cast<Milliseconds>(at - m_world.began).count());
    };
    NodeStory story{.release = m_node.life().release(),
                    .hostname = m_node.machineName(),
                    .address = m_node.place(),
                    .startedAt = utcOf(m_node.life().startedAt()),
                    .now = now,
                    .token = m_world.token,
                    .databases = m_world.databases,
                    .gossipErrors = m_node.layer().gossipErrors(),
                    .leastBytes = m_world.logBytes,
                    .seed = unsigned(m_node.index()),
                    .isFree = m_world.isFree};
    for (const auto &[trouble, since] : m_node.troubles())
        story.troubles.push_back({trouble, utcOf(since), now});
    for (const auto &[trouble, span] : m_node.mended())
        story.troubles.push_back({trouble, utcOf(span.first), utcOf(span.second)});
    for (const auto &node : m_world.nodes) {
        if (node.get() != &m_node && node->life().crashedAt())
            story.lostPeers.emplace_back(node->machineName(), utcOf(*node->life().crashedAt()));
    }
    return logOf(story);
}

HttpAnswer NodeDiagnostics::downloadedLog(const HttpQuestion &question) const
{
    HttpAnswer answer = fileAnswer(question, "mattermost.log", "text/plain", ownLog());
    answer.isEndless = m_node.has(Trouble::EndlessLog);
    return answer;
}

/// `["…","…"]`, the newest lines of this node and then of its peers.
HttpAnswer NodeDiagnostics::listedLog(const HttpQuestion &question) const
{
    const qsizetype most = question.query("logs_per_page").isEmpty() ? 10000 : question.query("logs_per_page").toInt();
    QList<QByteArray> lines;
    const auto add = [&](const DemoNode &node, const QByteArray &log) {
        const QByteArray rule(107, '-');
        const QList<QByteArray> all = log.trimmed().split('\n');
        if (!m_node.life().release().isRecorded())
            lines += {rule, rule, node.listedName(), rule, rule};
        lines += all.mid(std::max<qsizetype>(0, all.size() - most));
    };
    add(m_node, ownLog());
    for (const auto &node : m_world.nodes) {
        if (node.get() != &m_node && node->isUp() && m_node.layer().lists(*node) &&
            !m_node.life().release().isRecorded())
            add(*node, node->diagnostics().ownLog());
    }
    QByteArray body;
    for (const QByteArray &line : std::as_const(lines)) {
        QByteArray text = line;
        text.replace('\\', "\\\\").replace('"', "\\\"");
        body += (body.isEmpty() ? "[\"" : ",\"\\n") + text + '"';
    }
    HttpAnswer answer = recorded("logs-page0");
    answer.setBody(body + "]");
    return answer;
}

/// `{"default":[{…},{…}]}`
HttpAnswer NodeDiagnostics::queriedLog() const
{
    QByteArray lines = ownLog();
    lines.chop(1);
    HttpAnswer answer = recorded("logs-page0");
    answer.setBody("{\"default\":[" + lines.replace('\n', ',') + "]}");
    return answer;
}

HttpAnswer NodeDiagnostics::environment() const
{
    HttpAnswer answer = recorded("logs-page0");
    answer.setBody(R"({"ClusterSettings":{"OverrideHostname":true},"SqlSettings":{"DataSource":true}})");
    return answer;
}

HttpAnswer NodeDiagnostics::supportPacket(const HttpQuestion &question) const
{
    if (m_node.life().release().isRecorded())
        return recorded("support-packet-unlicensed");
    std::vector<std::pair<QByteArray, QByteArray>> files{
        {"metadata.yaml", "version: 1\ntype: support-packet\nserver_version: " + m_node.version() + "\n"},
        {"stats.yaml", "registered_users: 512\nactive_users: 498\nposts: 1204332\n"},
        {"plugins.json", R"({"enabled":[{"id":"github","version":"2.4.0"},{"id":"zoom","version":"1.8.0"}]})"}};
    for (const auto &node : m_world.nodes) {
        if (!m_node.layer().lists(*node))
            continue;
        const QByteArray folder = node->machineName() + "/";
        files.emplace_back(folder + "diagnostics.yaml",
                           "version: 2\nserver:\n    os: linux\n    hostname: " + node->machineName() +
                               "\n    version: " + node->version() +
                               "\ndatabase:\n    type: postgres\nfile_store:\n    file_status: OK\n");
        files.emplace_back(folder + "sanitized_config.json", node->config().configuration().body);
        files.emplace_back(folder + "goroutines", recorded("pprof-goroutine-debug2").body);
    }
    return fileAnswer(question, "mm_support_packet_Demonstration.zip", "application/zip", zipOf(files));
}

std::optional<HttpAnswer> NodeDiagnostics::profile(const HttpQuestion &question) const
{
    const QByteArray path = question.path();
    if (path == "/debug/pprof/profile")
        return fileAnswer(question, "profile", "application/octet-stream",
                          profileOf("samples", "count", "app.(*Hub).Start", 212));
    if (path == "/debug/pprof/heap" && question.query("debug").isEmpty())
        return fileAnswer(question, "heap", "application/octet-stream",
                          profileOf("inuse_space", "bytes", "app.(*Hub).Start", 8388608));
    return std::nullopt;
}

Milliseconds NodeDiagnostics::workTime(const HttpQuestion &question) const
{
    const QByteArray path = question.path();
    if (path == "/debug/pprof/profile")
        return std::chrono::seconds(question.query("seconds").isEmpty() ? 30 : question.query("seconds").toInt());
    Milliseconds slowness = m_node.has(Trouble::Slow) ? DemoNode::Slowness : 0ms;
    if (m_node.has(Trouble::FilestoreSlow) && !question.query("get_server_status").isEmpty())
        slowness += DemoNode::Slowness;
    if (const QByteArray handler = userHandlerOf(question); !handler.isEmpty())
        slowness += std::chrono::seconds(int(effectOn(m_node, handler).seconds));
    return path == "/api/v4/system/support_packet" && !m_node.life().release().isRecorded()
               ? slowness + DemoNode::PacketTime
               : slowness;
}

} // namespace rollcall::demo
