// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ClusterDigest.h"

#include "cluster/ClusterFile.h"

#include <QCryptographicHash>

namespace rollcall {

QString nameDigest(const QStringList &parts)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(parts.join(u'\n').toUtf8(), QCryptographicHash::Sha256).first(8).toHex());
}

QString clusterDigest(const ClusterFile &file)
{
    if (const auto &pods = file.kubernetes)
        return nameDigest({file.name, pods->context, pods->space, pods->selector});
    return nameDigest(
        {file.name, (file.hasProxy() || file.nodes.empty() ? file.publicUrl : file.nodes.front().url).toString()});
}

} // namespace rollcall
