// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/KnownServers.h"

#include "base/MattermostSettings.h"
#include "health/model/EvidenceJson.h"
#include "redaction/ServerNames.h"

#include <QJsonArray>

namespace rollcall {

namespace {

/// Texts that may hold addresses.
QStringList reportedServers(const TargetFacts &facts)
{
    QStringList texts = facts.servedAt + QStringList{facts.peerAddress};
    if (facts.membership) {
        for (const Member &member : facts.membership->value.members)
            texts << member.address << member.hostname;
    }
    if (facts.gossipList) {
        for (const gossip::Member &member : facts.gossipList->value)
            texts << member.address;
    }
    if (facts.balancer) {
        for (const BalancerFact::Server &server : facts.balancer->value.servers)
            texts << server.address;
    }
    if (facts.database) {
        const DatabaseFact &database = facts.database->value;
        texts << database.address << database.sourceHost << database.discovery.value_or(QMap<QString, double>()).keys();
        for (const DatabaseFact::Sender &sender : database.senders)
            texts << sender.address;
    }
    if (facts.config) {
        for (const auto &[key, value] : facts.config->value.values.asKeyValueRange()) {
            if (value.count(u'.') >= 3 && kindOfSetting(key) != SettingKind::Secret)
                texts << value;
        }
    }
    return texts;
}

} // namespace

QStringList knownServers(const ClusterState &state)
{
    QStringList names;
    QStringList texts;
    const auto addLogin = [&names](const QString &login) { names << login.section(u'@', -1).section(u':', 0, 0); };
    for (const QString &login : {state.file->jumpHost, state.file->ssh.proxy, state.file->ssh.database})
        addLogin(login);
    for (const TargetStatePtr &target : state.targets) {
        const TargetSettings &settings = target->settings;
        addLogin(settings.ssh);
        names << settings.name << settings.url.host();
        texts << settings.connectTo << settings.ssh << target->version.value_or(QString())
              << reportedServers(target->facts);
    }
    texts.removeDuplicates();
    names << addressesOfServers(QJsonArray::fromStringList(texts));
    for (const Finding &finding : state.findings)
        names << knownServers(finding.code, *finding.evidence);
    names.removeDuplicates();
    names.removeAll(QString());
    return names;
}

QStringList knownServers(Code code, const Evidence &evidence)
{
    const Family family = codeFamilies[std::size_t(code)];
    const bool isOfServers = family == Family::Membership || family == Family::Gossip || family == Family::Proxy ||
                             family == Family::Certificates || family == Family::Consistency;
    const QJsonObject reported = evidenceJson(evidence);
    return isOfServers ? addressesOfServers(reported) : serverAddressesIn(reported);
}

} // namespace rollcall
