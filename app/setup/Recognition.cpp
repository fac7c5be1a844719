// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/Recognition.h"

#include "cluster/ProductProfile.h"
#include "gossip/MembershipQuery.h"
#include "health/model/SiteShape.h"
#include "products/Product.h"

#include <QHostAddress>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QtEndian>

namespace rollcall {

using namespace Qt::StringLiterals;

QList<QUrl> urlsToTry(const PastedNode &node, const QUrl &sibling)
{
    QList<QUrl> urls;
    const auto add = [&](const QString &scheme, int port) {
        // An address from the browser has a path, of which only the first part can be the installation's.
        for (const QString &path : {sibling.path(), node.path.size() > 1 ? node.path.section(u'/', 0, 1) : QString()}) {
            QUrl url;
            url.setScheme(scheme);
            url.setHost(node.host);
            url.setPort(port > 0 ? port : -1);
            url.setPath(path);
            if (!urls.contains(url))
                urls.append(url);
        }
    };
    const QString http = u"http"_s;
    const QString https = u"https"_s;
    if (QList{8290, 8253, 9164}.contains(node.port)) // Micro Integrator reports its health on another port
        add(http, 9201);
    if (!node.scheme.isEmpty()) {
        add(node.scheme, node.port);
    } else if (node.port > 0) {
        const bool isPlain =
            QList{80, 3000, 8065, 8290, 9191, 9201, 9763}.contains(node.port) || sibling.scheme() == http;
        add(isPlain ? http : https, node.port);
        add(isPlain ? https : http, node.port);
    } else if (!sibling.isEmpty()) {
        add(sibling.scheme(), sibling.port());
    } else {
        add(https, 0);
        add(http, 8065);
        add(http, 0);
    }
    return urls;
}

QStringList recognitionPaths(int port)
{
    QStringList paths;
    for (const ProductProfile &profile : productProfiles()) {
        if (!profile.recognitionPath.isEmpty())
            paths.insert(profile.recognitionPorts.contains(port) ? 0 : paths.size(), profile.recognitionPath);
    }
    return paths;
}

QString recognisedProduct(const HttpResult &answer)
{
    const QByteArray body = answer.body.left(qsizetype{64} * 1024);
    const QJsonObject json = QJsonDocument::fromJson(body).object();
    for (const QString &name : ClusterFile::products()) {
        if (const Product *product = productNamed(name); product && product->recognises(answer, json))
            return name;
    }
    return {};
}

bool showsBalancer(const HttpResult &answer, bool isProxied)
{
    static const QRegularExpression cookie(uR"(^set-cookie: *(SERVERID|BIGipServer|AWSALB|INGRESSCOOKIE))"_s,
                                           QRegularExpression::CaseInsensitiveOption |
                                               QRegularExpression::MultilineOption);
    if (QString::fromLatin1(answer.head).contains(cookie))
        return true;
    const QString product = recognisedProduct(answer);
    // Mattermost itself sends no Server header, whereas GitLab brings its own nginx.
    if (profileOf(product).hasOwnHeaders && !answer.header("Server").isEmpty())
        return true;
    if (isProxied)
        return false;
    const bool isRewritten = answer.head.contains("x-version-id:"); // by HAProxy
    return isRewritten || !answer.header("Via").isEmpty() ||
           (product.isEmpty() && answer.status >= 502 && answer.status <= 504);
}

LicenceMark licenceIn(const HttpResult &answer)
{
    if (answer.header("X-Version-Id").endsWith(".false"))
        return {.isMissing = true, .lacksRoles = true, .lacksCluster = true};
    const QJsonObject licence = answer.status == 200 ? QJsonDocument::fromJson(answer.body).object() : QJsonObject();
    return {.lacksRoles = isWithoutRoles(licence[u"SkuShortName"].toString()),
            .lacksCluster = licence[u"Cluster"] == "false"_L1};
}

std::vector<PastedNode> nodesBehind(const HttpResult &answer)
{
    static const QRegularExpression bigIp(uR"(\bBIGipServer[^=\s]{0,100}=(\d{1,10})\.(\d{1,5})\.0000)"_s);
    std::vector<PastedNode> nodes;
    for (const char *name : {"X-Upstream", "X-Upstream-Addr", "X-Backend-Server"}) {
        for (const QByteArray &word : answer.header(name).left(2000).split(',')) {
            // Without a port it is the name of the pool.
            if (const auto node = readPastedAddress(QString::fromLatin1(word.trimmed())); node && node->port > 0)
                nodes.push_back({.host = node->host, .port = node->port});
        }
    }
    if (const auto match = bigIp.match(QString::fromLatin1(answer.head)); match.hasMatch())
        nodes.push_back({.host = QHostAddress(qbswap(match.captured(1).toUInt())).toString(),
                         .port = qbswap(match.captured(2).toUShort())});
    return nodes;
}

std::vector<PastedNode> nodesIn(const gossip::Reply &reply)
{
    std::vector<PastedNode> members;
    for (const gossip::Member &member : reply.members) {
        if (member.state != gossip::MemberState::Left && !member.address.isEmpty())
            members.push_back({.host = member.address, .gossipPort = member.port});
    }
    std::ranges::sort(members, {}, [](const PastedNode &member) {
        return std::pair(QHostAddress(member.host).toIPv4Address(), member.host);
    });
    return members;
}

bool mayFollow(const QString &source, const QString &named)
{
    const auto isOwn = [](const QString &host) {
        return QHostAddress(host).isLoopback() || host.split(u'.').contains(u"localhost");
    };
    const QHostAddress address(named);
    return isOwn(named) ? isOwn(source) : address.isNull() || address.isGlobal();
}

} // namespace rollcall
