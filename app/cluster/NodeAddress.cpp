// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/NodeAddress.h"

#include "base/Url.h"
#include "cluster/ClusterFile.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"

#include <QHostAddress>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// QUrl has already unified the case and the form of IP addresses.
QString hostAndPort(const QUrl &url)
{
    QString host = url.host(QUrl::FullyEncoded).toLower();
    if (host.endsWith(u'.')) // a fully qualified name
        host.chop(1);
    bool isIpv4 = false;
    if (const quint32 address = QHostAddress(host).toIPv4Address(&isIpv4); isIpv4) // also of ::ffff:10.0.0.1
        host = QHostAddress(address).toString();
    return host + u' ' + QString::number(httpPortOf(url));
}

} // namespace

QString addressKey(const ClusterFile &file, const Node &node)
{
    const QString &product = node.product.isEmpty() ? file.product : node.product;
    QUrl url = node.url.adjusted(QUrl::NormalizePathSegments | QUrl::StripTrailingSlash);
    if (const int usual = nodeRole(file, node).port; usual > 0)
        url.setPort(url.port(usual));
    const QString server = hostAndPort(url);
    const QString connectTo = node.connectTo.isEmpty() ? server : hostAndPort(QUrl(u"http://"_s + node.connectTo));
    const QString path = url.path() == "/"_L1 ? QString() : url.path();
    const std::optional<int> standard = profileOf(product).portOffset;
    const int offset = standard ? node.portOffset.value_or(*standard) : 0;
    return QStringList{url.scheme(), server, connectTo, path, url.query(), QString::number(offset)}.join(u'\n');
}

QString nodeOfProbe(const ClusterFile &file, const GenericProbe &probe)
{
    return probe.url.isEmpty() && probe.carrier.isValid() ? file.targetName(probe.carrier) : probe.node;
}

QString nameOfProbe(const ClusterFile &file, const GenericProbe &probe)
{
    return nodeOfProbe(file, probe) == probe.node ? probe.name : u"%1 (%2)"_s.arg(probe.name, probe.node);
}

} // namespace rollcall
