// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trust/SentSecrets.h"

#include "cluster/FilePaths.h"
#include "net/SystemProxy.h"
#include "trust/TrustPlan.h"

namespace rollcall {

std::map<SecretReference, QString> sentSecretsOf(ClusterFile file)
{
    const std::vector<Agreement> sent = agreementsFor(file);
    std::map<SecretReference, QString> names;
    const auto add = [&](const SecretReference &secret) {
        const Agreement thing = agreementOn(secret);
        if (std::ranges::any_of(sent, [&thing](const Agreement &each) { return each.isSameThing(thing); }))
            names.emplace(secret, thing.name);
    };
    visitReferences(file, add, [](const QString &) {});
    return names;
}

QString proxySeeingSecrets(const ClusterFile &file)
{
    QList<QUrl> urls{file.publicUrl};
    if (file.jumpHost.isEmpty())
        std::ranges::transform(file.nodes, std::back_inserter(urls), &Node::url);
    for (const QUrl &url : std::as_const(urls)) {
        if (const QString proxy = url.scheme() == u"http" ? proxyFor(url, file.httpProxy) : QString(); !proxy.isEmpty())
            return QUrl(proxy).toString(QUrl::RemoveUserInfo);
    }
    return {};
}

} // namespace rollcall
