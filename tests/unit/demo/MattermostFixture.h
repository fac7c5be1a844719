// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "Client.h"
#include "demo/DemoCluster.h"
#include "support/FakeClock.h"
#include "support/StrictMessages.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace rollcall::test {

using namespace Qt::StringLiterals;

inline QJsonValue json(const QByteArray &body)
{
    const QJsonDocument document = QJsonDocument::fromJson(body);
    return document.isArray() ? QJsonValue(document.array()) : QJsonValue(document.object());
}

/// What two answers of the same kind may differ in, taken out.
inline QByteArray normalised(const QByteArray &text)
{
    QString s = QString::fromUtf8(text);
    s.replace(QRegularExpression(u"[A-Z][a-z]{2}, \\d\\d [A-Z][a-z]{2} \\d{4} \\d\\d:\\d\\d:\\d\\d GMT"_s), u"DATE"_s);
    s.replace(QRegularExpression(u"\\b[a-z0-9]{26}\\b"_s), u"ID"_s);
    s.replace(QRegularExpression(u"127\\.0\\.0\\.\\d:\\d+"_s), u"ADDRESS"_s);
    return s.toUtf8();
}

/// The built-in Mattermost cluster, asked over real sockets, on a clock that stands still.
struct MattermostFixture : testing::Test
{
    FakeClock clock;
    QString version = QStringLiteral("10.11.15"); ///< which has migrations ahead of it
    std::unique_ptr<DemoCluster> cluster;
    QJsonObject file;

    void make(int nodes = 3, const QStringList &faults = {})
    {
        cluster =
            std::make_unique<DemoCluster>(DemoCluster::Options{.nodes = nodes, .version = version, .clock = &clock});
        for (const QString &fault : faults)
            ASSERT_TRUE(cluster->inject(fault.section(u':', 0, 0), fault.section(u':', 1)).ok());
        const Result<void> started = cluster->start();
        ASSERT_TRUE(started.ok()) << started.error().message.toStdString();
        file = json(cluster->clusterFile()).toObject();
    }
    QJsonObject node(int number) const { return file["nodes"_L1].toArray().at(number - 1).toObject(); }
    QUrl url(int number) const { return QUrl(node(number)["url"_L1].toString()); }
    QUrl metricsUrl(int number) const
    {
        QUrl url = this->url(number);
        url.setPort(node(number)["metrics"_L1]["port"_L1].toInt());
        return url;
    }
    QUrl proxyUrl() const { return QUrl(file["publicUrl"_L1].toString()); }
    QByteArray token() const
    {
        QFile secret(file["token"_L1]["file"_L1].toString());
        EXPECT_TRUE(secret.open(QFile::ReadOnly));
        return secret.readAll().trimmed();
    }
    QByteArray bearer() const { return "Authorization: Bearer " + token() + "\r\n"; }
    RawAnswer ask(int number, const QByteArray &target, const QByteArray &headers = {}) const
    {
        return Client(url(number)).get(target, headers);
    }
    RawAnswer ping(int number, bool isDeep = false) const
    {
        return ask(number, isDeep ? "/api/v4/system/ping?get_server_status=true" : "/api/v4/system/ping");
    }
    /// Hostnames that a node lists, sorted.
    QString machineOf(const QJsonValue &row) const
    {
        const QString name = row["hostname"_L1].toString(); // or else its address, from 127.0.0.2 on
        return version != u"5.35.4" ? u"mm-node-%1"_s.arg(name.section(u'.', -1).toInt() - 1) : name;
    }
    QStringList sees(int number) const
    {
        QStringList names;
        for (const QJsonValue &row : json(ask(number, "/api/v4/cluster/status", bearer()).body).toArray())
            names.append(machineOf(row));
        names.sort();
        return names;
    }
    QJsonObject row(int asked, const QString &hostname) const
    {
        for (const QJsonValue &row : json(ask(asked, "/api/v4/cluster/status", bearer()).body).toArray()) {
            if (machineOf(row) == hostname)
                return row.toObject();
        }
        return {};
    }
    double sample(int number, const QByteArray &name) const
    {
        const QByteArray text = Client(metricsUrl(number)).get("/metrics").body;
        const qsizetype at = text.indexOf(QByteArray("\n" + name + " "));
        return at < 0 ? -1
                      : text.mid(at + name.size() + 2, text.indexOf('\n', at + 1) - at - name.size() - 2).toDouble();
    }
    static void expectRecorded(const RawAnswer &answer, const QString &name)
    {
        QByteArray wanted = readData(u"mattermost/5.35.4/"_s + name + u".http"_s);
        // The recorded nginx was not yet told to say whom it asked.
        QByteArray head = answer.head;
        if (const qsizetype upstream = head.indexOf("X-Upstream: "); upstream >= 0)
            head.remove(upstream, head.indexOf("\r\n", upstream) + 2 - upstream);
        EXPECT_EQ(normalised(head + "\r\n" + answer.body), normalised(wanted)) << name.toStdString();
    }
};

inline const QStringList All{u"mm-node-1"_s, u"mm-node-2"_s, u"mm-node-3"_s};

} // namespace rollcall::test
