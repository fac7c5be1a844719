// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/ClusterNames.h"
#include "cluster/ExtraSettings.h"
#include "diagnosis/KnownServers.h"
#include "redaction/Identities.h"
#include "redaction/ServerNames.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Names that identify nobody, and that also stand in the paths, keys and messages by which a bundle is judged.
bool isCommon(const QString &name)
{
    static const QStringList words =
        u"admin administrator analytics application backup chat client cluster config control database debian default "
        u"deploy docker "
        "gateway generic gitlab gossip health host local localhost main manager master mattermost metrics monitor "
        "monitoring "
        "mysql nginx node nodes operator portus postgres primary production proxy redis registry replica report "
        "rollcall "
        "root secondary server service staging status support system test ubuntu user worker"_s.split(u' ');
    const bool isWord = std::ranges::all_of(name, [](QChar c) { return c.isLetter(); });
    return isWord && (name.size() < 4 || words.contains(name, Qt::CaseInsensitive));
}

struct Names
{
    QStringList hosts;
    QStringList users;
    QStringList programs; ///< as they call themselves in the database

    /// Addresses are recognized by their form.
    void addHost(const QString &name)
    {
        if (name.contains(u':') || name.startsWith(u'[') ||
            std::ranges::none_of(name, [](QChar c) { return c.isLetter(); }) || isCommon(name))
            return;
        hosts.append(name);
        if (name.contains(u'.')) // journals use the short name
            addHost(name.section(u'.', 0, 0));
    }
    void addUser(const QString &name)
    {
        if (!isCommon(name))
            users.append(name);
    }
    /// `user@host:port`; only the host is required.
    void addPlace(const QString &place)
    {
        if (place.contains(u'@'))
            addUser(place.section(u'@', 0, -2));
        addHost(place.section(u'@', -1).section(u':', 0, 0));
    }
    void add(const TargetState &target)
    {
        addHost(target.settings.url.host());
        addPlace(target.settings.connectTo);
        addPlace(target.settings.ssh);
        addHost(target.hostname.value_or(QString()));
        if (target.settings.login)
            addUser(target.settings.login->user);
        if (const DatabaseFact *database = current(target.facts.database)) {
            for (const DatabaseFact::Session &session : database->sessions) {
                addUser(session.user);
                if (session.application != u"psql" && session.application != u"pg_dump")
                    programs.append(session.application);
            }
            if (!database->sourceHost.startsWith(u'/'))
                addHost(database->sourceHost);
            for (const DatabaseFact::Sender &sender : database->senders) {
                addUser(sender.user);
                if (sender.application != u"walreceiver" && !sender.application.endsWith(u"/main"))
                    addHost(sender.application);
            }
            addUser(database->limitedName);
            for (const QString &host : database->discovery.value_or(QMap<QString, double>()).keys())
                addHost(host);
        }
        if (target.facts.membership) {
            for (const Member &member : target.facts.membership->value.members)
                addHost(member.hostname);
        }
        if (target.facts.gossipList) {
            for (const gossip::Member &member : target.facts.gossipList->value)
                addHost(member.name);
        }
        if (target.facts.certificate) {
            for (const QString &name : target.facts.certificate->names)
                addHost(name.startsWith("*."_L1) ? name.mid(2) : name);
        }
    }
};

} // namespace

void teachNames(Pseudonyms &pseudonyms, const ClusterState &state)
{
    Names names;
    QStringList nodes;
    for (const QString &login :
         {state.file->jumpHost, state.file->ssh.proxy, state.file->ssh.database, state.file->database.certificateName})
        names.addPlace(login);
    for (const Node &node : state.file->nodes) {
        names.addPlace(node.instance);
        names.addHost(node.proxyName);
    }
    for (const QString &replica : state.file->database.delayedReplicas)
        names.addHost(replica);
    names.addHost(state.file->proxy.statsUrl.host());
    if (state.file->proxy.login)
        names.addUser(state.file->proxy.login->user);
    for (const QString &value : state.file->proxy.values) {
        if (value.startsWith("arn:"_L1))
            names.addUser(value.section(u':', 4, 4)); // the account
        for (QString part : value.split(u'/').mid(value.startsWith(u'/') ? value.count(u'/') : 0))
            names.addHost(part.remove(u".conf"_s).remove(u".sock"_s));
    }
    for (const Node &node : state.file->repeatedNodes) { // no targets, but part of the cluster file
        for (const QString &place : {node.name.contains(u'.') ? node.name : QString(), node.url.host(), node.connectTo,
                                     node.ssh.value_or(QString()), node.instance, node.proxyName})
            names.addPlace(place);
        if (node.login)
            names.addUser(node.login->user);
    }
    for (const AlertChannel &channel : state.file->extras->notify) {
        names.addHost(channel.server.host());
        for (const QString &address : channel.to + QStringList{channel.from})
            names.addPlace(address);
        if (channel.login)
            names.addUser(channel.login->user);
    }
    if (const auto &recorder = state.file->extras->recorder) {
        names.addPlace(recorder->ssh);
        if (recorder->cluster.startsWith(u"/home/"))
            names.addUser(recorder->cluster.section(u'/', 2, 2));
    }
    if (const auto &prometheus = state.file->extras->prometheus) {
        names.addHost(prometheus->url.host());
        if (prometheus->login)
            names.users.append(prometheus->login->user);
    }
    for (const TargetStatePtr &target : state.targets) {
        names.add(*target);
        if (!target->settings.name.contains(u'.'))
            nodes.append(target->settings.name);
    }
    names.hosts.removeDuplicates();
    if (pseudonyms.names()->keepsServers()) {
        pseudonyms.keep(knownServers(state) +
                        addressesOfServers(QJsonDocument::fromJson(state.file->toJson()).object()));
        names.users << names.programs.filter(u" "_s); // a title that somebody chose
        names.users.removeIf([](const QString &user) { return isSharedLogin(user.toUtf8()); });
    } else {
        pseudonyms.keep(nodes);
        pseudonyms.learnHosts(names.hosts);
        names.programs.removeIf(isCommon);
        names.users << names.programs;
    }
    names.users.removeDuplicates();
    pseudonyms.learnUsers(names.users);
}

} // namespace rollcall
