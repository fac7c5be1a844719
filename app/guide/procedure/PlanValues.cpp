// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/PlanValues.h"

#include "base/PlainText.h"
#include "base/ShellQuoting.h"
#include "base/Url.h"
#include "cluster/ClusterKeys.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "guide/gates/OwnSettings.h"
#include "guide/procedure/WantedSettings.h"
#include "redaction/Redaction.h"
#include "redaction/TypedSecrets.h"

#include <QHostAddress>
#include <QRegularExpression>
#include <algorithm>
#include <array>

namespace rollcall::procedures {

using namespace Qt::StringLiterals;

namespace {

constexpr int DeepestValue = 4; // values that name other values

QString withoutBrackets(QString host)
{
    return host.remove(u'[').remove(u']');
}

/// Where a node is reached, as `host` and port.
std::pair<QString, int> placeOf(const TargetSettings &settings)
{
    const qsizetype colon = settings.connectTo.lastIndexOf(u':');
    if (colon > 0)
        return {withoutBrackets(settings.connectTo.first(colon)), settings.connectTo.sliced(colon + 1).toInt()};
    return {withoutBrackets(settings.url.host()), httpPortOf(settings.url)};
}

/// The ports to which a proxy may send the node's users. `known` is the one in its address.
QStringList trafficPortsOf(const TargetSettings &node, int known, const QMap<QString, TargetSettings> &all)
{
    const ProductProfile &profile = profileOf(node.product);
    // Then the ports are mapped, and the usual ones may be those of the neighbour.
    const auto sharesPorts = [&node](const TargetSettings &other) {
        return other.name != node.name && other.portOffset == node.portOffset &&
               placeOf(other).first == placeOf(node).first;
    };
    if (profile.trafficPorts.isEmpty() || std::ranges::any_of(all, sharesPorts))
        return {QString::number(known)};
    QStringList ports;
    for (const int base : profile.trafficPorts)
        ports.append(QString::number(base + node.portOffset));
    const int healthPort = profile.podUrl.port() - profile.portOffset.value_or(0) + node.portOffset;
    if (known != healthPort)
        ports.append(QString::number(known));
    ports.removeDuplicates();
    return ports;
}

/// Whether each node may need a value of its own. A whole section may hold such a setting.
bool mayBeOwn(const QString &key)
{
    return isOwnByNature(key) || key.section(u'.', 1).isEmpty();
}

QString anyOfPattern(const QStringList &words)
{
    return words.size() == 1 ? words.front() : QString(u'(' + words.join(u'|') + u')');
}

QString bracketed(const QString &host)
{
    return host.contains(u':') ? QString(u'[' + host + u']') : host;
}

/// For sed -E. The dots of an IPv4 address need no care: no other address fits the pattern.
QString patternOf(const QString &host)
{
    QHostAddress address;
    if (address.setAddress(host) && address.protocol() == QAbstractSocket::IPv4Protocol)
        return host;
    QString pattern;
    for (const QChar c : bracketed(host)) {
        if (c == u'.')
            pattern += u"[.]"_s;
        else if (c == u'[' || c == u']')
            pattern += QString(u'\\') + c;
        else
            pattern += c;
    }
    return pattern;
}

/// For grep -E: the variables that override these settings, or any below them. For none or too many: all.
QString variablesOf(QStringList keys)
{
    static const QRegularExpression Other(u"[^A-Z0-9]+"_s);
    constexpr qsizetype LongestList = 350; // a value in a command is cut at 400 characters
    if (keys.isEmpty() || keys.join(u'|').size() > LongestList)
        return u"MM_[A-Z0-9_]+"_s;
    for (QString &key : keys)
        key = key.toUpper().split(Other, Qt::SkipEmptyParts).join(u'_');
    return u"MM_(%1)(_[A-Z0-9_]*)?"_s.arg(keys.join(u'|'));
}

QString ofInstallation(const QString &name, const InstallSettings &install)
{
    if (name == "install"_L1)
        return installationOf(install);
    if (install.composeFiles.isEmpty())
        return {};
    QString folder = install.composeFiles.front().section(u'/', 0, -2);
    if (name == "composeFolder"_L1 || name == "siteFolder"_L1)
        return folder;
    if (name == "filesFolder"_L1)
        return folder + u"/volumes/app/mattermost"_s;
    if (name == "composeFiles"_L1)
        return install.composeFiles.join(u':');
    if (name == "composeProject"_L1)
        return install.composeProject.isEmpty() ? u""_s : install.composeProject;
    if (name == "envFile"_L1)
        return install.composeEnvFile.isEmpty() ? QString(folder + u"/.env"_s) : install.composeEnvFile;
    return {};
}

/// Whether a change of this setting can be seen from outside.
bool isComparable(const QString &key)
{
    // The hash by which servers compare their configurations leaves out this section.
    if (key.startsWith("ClusterSettings."_L1, Qt::CaseInsensitive))
        return false;
    // Servers mask their secrets, and a hash may stay as it was.
    return !(Redaction::namesSecret(key.section(u'.', -1)) || key.contains(".DataSource"_L1, Qt::CaseInsensitive));
}

} // namespace

QString replicaName(const QString &server)
{
    static const QRegularExpression Other(u"[^a-z0-9]"_s);
    return server.toLower().replace(Other, u"_"_s).left(50); // a slot's name has 63 characters, and ends in the time
}

Result<void> checkOwnCommand(const QString &command)
{
    constexpr qsizetype Longest = 1000;
    static const QRegularExpression Unseen(uR"([\p{C}\p{Zl}\p{Zp}])"_s);
    if (command.size() > Longest || command.contains(Unseen))
        return Error{
            u"procedure.value"_s,
            u"the command must be one line of up to 1000 visible characters; put a longer one into a script on the nodes"_s};
    if (mayHoldSecret(command))
        return Error{
            u"procedure.value"_s,
            u"the command seems to contain a secret, which the journal would keep; put it into a script on the nodes"_s};
    return {};
}

bool isConfigInDatabase(const ClusterFile &file, const ProcedureRequest &request)
{
    return request.isConfigInDatabase || file.settings(TargetId{0}).install.config == u"database";
}

QString databaseServiceOf(const ClusterFile &file)
{
    const std::vector<DatabaseServer> &servers = file.database.servers;
    if (file.nodes.size() != 1 || !file.composeNode().isValid() || servers.size() > 1)
        return {};
    return !servers.empty() ? servers.front().service : file.ssh.database.isEmpty() ? u"postgres"_s : QString();
}

PlanValues::PlanValues(const Book &book, const ClusterFile &file, const ProcedureRequest &request,
                       const PlanNodes &nodes)
    : m_book(book), m_file(file), m_request(request), m_nodes(nodes)
{}

const Operations &PlanValues::proxy() const
{
    const QString kind = m_file.proxy.kind.isEmpty() ? m_request.values.value(u"seenProxy"_s) : m_file.proxy.kind;
    return Operations::ofProxy(m_request.values.value(u"proxy"_s, kind));
}

QString PlanValues::sourceFor(const QString &node) const
{
    return m_nodes.kept == node ? value(u"peer"_s, node, 0) : m_nodes.kept;
}

QString PlanValues::databaseHost() const
{
    if (const QString beside = m_request.values.value(u"databaseOn"_s); m_nodes.order.contains(beside))
        return beside;
    const QString &first = m_nodes.order.front();
    return value(u"databaseIn"_s, first) == "compose"_L1 ? first : u"database"_s;
}

bool PlanValues::holds(const QMap<QString, QStringList> &when, const QString &node) const
{
    for (auto it = when.begin(); it != when.end(); ++it) {
        const QString own = value(it.key(), node);
        if (!it->contains(own) && (own.isEmpty() || !it->contains("*"_L1)))
            return false;
    }
    return true;
}

QString PlanValues::withSnippets(QString command, const QString &node, int depth) const
{
    for (const QString &name : placeholdersIn(command)) {
        const auto forms = m_book.snippets.find(name);
        if (forms == m_book.snippets.end() || depth > DeepestValue)
            continue;
        const auto form =
            std::ranges::find_if(forms->second, [&](const Snippet &each) { return holds(each.when, node); });
        if (form != forms->second.end())
            command.replace(u'{' + name + u'}', withSnippets(form->run, node, depth + 1));
    }
    return command;
}

Result<void> PlanValues::check(const QStringList &needs) const
{
    static const QRegularExpression Version(u"\\A[A-Za-z0-9][A-Za-z0-9.+~_-]{0,63}\\z"_s);
    // It becomes part of a path in the API, and anybody can write a journal.
    static const QRegularExpression Plugin(uR"(\A[A-Za-z0-9_][A-Za-z0-9._-]{0,189}\z)"_s);
    const auto lack = [](const QString &message) { return Error{u"procedure.value"_s, message}; };
    for (const QString &need : needs) {
        if (need == "stamp"_L1)
            return checkDataValues();
        if ((need == "from"_L1 && !m_request.from.contains(Version)) ||
            (need == "to"_L1 && !m_request.to.contains(Version)))
            return lack(u"a version is missing or is none"_s);
        if (need == "keys"_L1 && m_request.keys.isEmpty())
            return lack(u"which settings change has to be said"_s);
        if (need == "node"_L1 && m_request.node.isEmpty())
            return lack(u"which node it is about has to be said"_s);
        if (need == "plugin"_L1 && !m_request.values.value(need).contains(Plugin))
            return lack(u"\"%1\" is not the id of a plugin"_s.arg(plainText(m_request.values.value(need), 100)));
    }
    // A rollback does not run the command, and must stay possible whatever its journal holds.
    return m_request.undo.isEmpty() ? checkOwnCommand(m_request.values.value(u"command"_s)) : Result<void>();
}

Result<void> PlanValues::checkDataValues() const
{
    struct Rule
    {
        QString names;
        QString form;
        QString what;
    };
    static const std::array rules{
        Rule{u"stamp"_s, uR"(\d{8}T\d{6}Z)"_s, u"a time"_s},
        Rule{u"dbName"_s, uR"(\w[\w-]{0,62})"_s, u"a database's name of up to 63 letters, digits, _ and -"_s},
        Rule{u"pgFrom pgTo dbPort"_s, uR"(\d{1,5})"_s, u"a number"_s},
        Rule{u"pgCluster newCluster dbTag dbService restoredDb replacedDb copyContainer"_s, uR"(\w[\w.-]*)"_s,
             u"a plain name"_s},
        Rule{u"newDbFolder newDbPath"_s, uR"(\.?(/[\w .@+-]+)+)"_s, u"a path of letters, digits and . _ - @ +"_s},
        Rule{u"backupFolder backup dataFolder"_s, uR"(/[^\p{C}]{1,300})"_s,
             u"the full path of a folder or file on the host"_s}};
    for (const Rule &rule : rules) {
        const QRegularExpression form(QRegularExpression::anchoredPattern(rule.form));
        for (const QString &name : rule.names.split(u' ')) {
            const bool isOfUpgrade = name.startsWith(u"pg") || name.startsWith(u"new") || name == u"dbTag";
            const QString own = value(name, m_nodes.order.front());
            if ((!isOfUpgrade || m_request.kind().isDatabaseUpgrade()) && !own.contains(form))
                return Error{u"procedure.value"_s, u"\"%1\" is not %2"_s.arg(plainText(own, 100), rule.what)};
        }
    }
    return {};
}

QString PlanValues::filledText(const QString &text, const QString &node, int depth) const
{
    QString result = text;
    for (const QString &name : placeholdersIn(text))
        result.replace(u'{' + name + u'}', value(name, node, depth + 1));
    return result;
}

QString PlanValues::value(const QString &name, const QString &node, int depth) const
{
    for (const QString &key : {QString(node + u'.' + name), name}) {
        if (const auto own = m_request.values.find(key); own != m_request.values.end())
            return own->isNull() ? u""_s : *own;
    }
    if (QString own = ofNode(name, m_nodes.settings.value(node)); !own.isNull())
        return own;
    if (QString own = ofRequest(name, node); !own.isNull())
        return own;
    if (QString own = ofRole(name, node); !own.isNull())
        return own;
    if (proxy().values.contains(name))
        return m_file.proxy.values.value(name, filledText(proxy().values.value(name), node));
    const auto usual = m_book.values.find(name);
    if (usual == m_book.values.end() || usual->isNull() || depth > DeepestValue)
        return {};
    return usual->isEmpty() ? u""_s : filledText(*usual, node, depth);
}

QString PlanValues::ofNode(const QString &name, const TargetSettings &node) const
{
    const auto [host, port] = placeOf(node);
    if (name == "node"_L1)
        return node.name;
    if (name == "proxyName"_L1 || name == "server"_L1) {
        const auto written = std::ranges::find(m_file.nodes, node.name, &Node::name);
        const bool isWritten = written != m_file.nodes.end() && !written->proxyName.isEmpty();
        const QString own = isWritten ? written->proxyName : name == "server"_L1 ? node.name : QString();
        // A shared name would drain another node, and for HAProxy these signs end the name.
        const bool isShared = std::ranges::count(m_file.nodes, own, &Node::proxyName) > (isWritten ? 1 : 0);
        return isShared || own.contains(u';') || own.contains(u' ') ? QString() : own;
    }
    if (name == "trafficPorts"_L1)
        return trafficPortsOf(node, port, m_nodes.settings).join(u'/');
    if (name == "upstream"_L1 || name == "upstreamPattern"_L1) {
        const QString written = ofNode(u"proxyName"_s, node);
        const bool isPattern = name != "upstream"_L1;
        if (written.isEmpty())
            return isPattern ? QString(value(u"ipPattern"_s, node.name) + u':' +
                                       anyOfPattern(trafficPortsOf(node, port, m_nodes.settings)))
                             : filledText(u"{ip}:{port}"_s, node.name);
        // It becomes part of a sed script.
        static const QRegularExpression Address(uR"(\A[][\w.:-]+\z)"_s);
        static const QRegularExpression Special(uR"(([][.]))"_s);
        if (!Address.match(written).hasMatch())
            return {};
        QString pattern = QString(written).replace(Special, uR"(\\1)"_s);
        if (const int named = written.section(u':', -1).toInt(); named > 0 && written.contains(u':'))
            pattern = pattern.section(u':', 0, -2) + u':' + anyOfPattern(trafficPortsOf(node, named, m_nodes.settings));
        return isPattern ? pattern : written;
    }
    for (const auto &[key, written] :
         {std::pair("user"_L1, node.install.user), {"group"_L1, node.install.group}, {"arch"_L1, node.install.arch}}) {
        if (name == key && !written.isEmpty())
            return written;
    }
    if (name == "service"_L1 && profileOf(node.product).isAnyServer && node.install.service == node.product)
        return {}; // the default names no real service
    if (name == "service"_L1 && node.install.kind == InstallSettings::Kind::Docker &&
        node.install.service.endsWith("-runsvdir"_L1))
        return node.product; // the default is the package's unit, and no container's name
    if (name == "host"_L1)
        return host;
    // What the proxy's configuration calls it, unless it was said otherwise.
    if (name == "ip"_L1)
        return bracketed(m_request.values.value(node.name + u".ip"_s, host));
    if (name == "ipPattern"_L1)
        return patternOf(m_request.values.value(node.name + u".ip"_s, host));
    if (name == "port"_L1)
        return QString::number(port);
    if (name == "lowPort"_L1)
        return port < 1024 ? u"yes"_s : u"no"_s;
    if (name == "url"_L1)
        return node.url.toString(QUrl::RemoveUserInfo | QUrl::StripTrailingSlash);
    if (name == "service"_L1)
        return node.install.service;
    if (name == "installPath"_L1)
        return node.install.path;
    if (name == "parent"_L1)
        return node.install.path.section(u'/', 0, -2).isEmpty() ? u"/"_s : node.install.path.section(u'/', 0, -2);
    if ((name == "siteFolder"_L1 || name == "filesFolder"_L1) && node.install.composeFiles.isEmpty())
        return value(u"installPath"_s, node.name);
    return ofInstallation(name, node.install);
}

QString PlanValues::ofRequest(const QString &name, const QString &node) const
{
    const auto known = [](const QString &text) { return text.isEmpty() ? QString() : text; };
    if (name == "from"_L1)
        return known(m_request.from);
    if (name == "to"_L1)
        return known(m_request.to);
    if (name == "key"_L1)
        return known(m_request.keys.value(0));
    const auto answer = [](bool isSo) { return isSo ? u"yes"_s : u"no"_s; };
    if (name == "procedure"_L1)
        return m_request.procedure;
    if (name == "product"_L1)
        return m_book.product;
    if (name == "dbName"_L1)
        return known(m_file.database.name);
    for (const DatabaseServer &server : m_file.database.servers) {
        if (server.name != m_request.values.value(name.left(3) + u"Primary"_s))
            continue;
        if (name == "oldPort"_L1 || name == "newPort"_L1)
            return QString::number(server.port);
        if (name == "newHost"_L1)
            return withoutBrackets(server.host);
        if (name == "oldSlot"_L1)
            return replicaName(server.name);
    }
    if (name == "databaseIn"_L1)
        return databaseServiceOf(m_file).isEmpty() ? u"host"_s : u"compose"_s;
    if (name == "isDatabaseApart"_L1)
        return answer(databaseHost() != m_nodes.order.front());
    if (name == "dbService"_L1)
        return known(databaseServiceOf(m_file));
    if (name == "followsStop"_L1)
        return answer(m_request.procedure != "start"_L1);
    if (name == "hasProxy"_L1)
        return answer(m_file.hasProxy());
    if (name == "hasStatistics"_L1)
        return answer(!m_file.proxy.statsUrl.isEmpty());
    if (name == "hasChecksum"_L1)
        return answer(m_request.values.contains(u"sha256"_s) && value(u"arch"_s, node) == u"amd64");
    if (name == "rehashesPasswords"_L1)
        return answer(m_request.from.section(u'.', 0, 0).toInt() < 11 &&
                      m_request.to.section(u'.', 0, 0).toInt() >= 11);
    if (name == "hasOwnWork"_L1) // as opposed to a mere reboot
        return answer(m_request.values.contains(u"command"_s) || value(u"reboots"_s, node) != "yes"_L1);
    const bool isAlone = m_nodes.settings.size() == 1 && !m_file.kubernetes;
    if (name == "isAlone"_L1)
        return answer(isAlone);
    if (name == "stopsProxy"_L1)
        return answer(!isAlone);
    if (name == "isFirst"_L1)
        return answer(node == m_nodes.order.front());
    if (name == "cluster"_L1)
        return m_file.name;
    if (name == "publicUrl"_L1)
        return known(m_file.publicUrl.toString(QUrl::RemoveUserInfo | QUrl::StripTrailingSlash));
    if (name == "configIn"_L1)
        return isConfigInDatabase(m_file, m_request) ? u"database"_s : u"file"_s;
    if (name == "isHashed"_L1)
        return answer(std::ranges::any_of(m_request.keys, isComparable));
    if (name == "peer"_L1) {
        const auto peer = std::find_if(m_nodes.order.begin(), m_nodes.order.end(),
                                       [&node](const QString &other) { return other != node; });
        return peer == m_nodes.order.end() ? QString() : *peer;
    }
    return ofConfiguration(name, node);
}

QString PlanValues::ofRole(const QString &name, const QString &node) const
{
    if (!m_nodes.settings.contains(node))
        return {};
    if (name == "servesUsers"_L1)
        return servesUsers(m_nodes[node]) ? u"yes"_s : u"no"_s;
    if (name == "hasPeer"_L1)
        return m_nodes.hasPeer(node) ? u"yes"_s : u"no"_s;
    return name == "role"_L1 ? m_nodes[node].role : QString();
}

QString PlanValues::ofConfiguration(const QString &name, const QString &node) const
{
    const bool isRepair = m_request.kind().isRepair();
    if (name == "isRepair"_L1)
        return isRepair ? u"yes"_s : u"no"_s;
    if (name == "mendsNode"_L1) // which may be out of the cluster until then
        return isRepair || m_request.procedure == "drain"_L1 ||
                       (m_request.procedure == "restart"_L1 && m_request.strategy == "one"_L1)
                   ? u"yes"_s
                   : u"no"_s;
    if (name == "strategy"_L1)
        return m_request.strategy;
    if (name == "variables"_L1) // a repair takes the whole file, in which any value may be a placeholder
        return variablesOf(isRepair ? QStringList() : wholeSettings(m_request.keys));
    if (name == "isEdited"_L1) // by hand; the other nodes get their settings from the source
        return !isRepair && (node == m_nodes.kept || std::ranges::any_of(m_request.keys, mayBeOwn)) ? u"yes"_s
                                                                                                    : u"no"_s;
    if (name == "setsValues"_L1 || name == "editsByHand"_L1) {
        const qsizetype count = wantedsettings::countToSet(m_request);
        const bool isReached = isConfigInDatabase(m_file, m_request) ||
                               u"tarball package compose"_s.split(u' ').contains(value(u"install"_s, node));
        const bool isSo = name == "setsValues"_L1 ? isReached && count > 0
                                                  : !isReached || count < m_request.keys.size() || count == 0;
        return isSo ? u"yes"_s : u"no"_s;
    }
    if (name == "source"_L1)
        return sourceFor(node);
    if (name == "namedSettings"_L1)
        return wholeSettings(m_request.keys).join(u' ');
    if (name == "ownSettings"_L1)
        return identitySettings().join(u' ');
    if (name == "configFile"_L1)
        return filledText(u"{configFolder}/config.json"_s, node);
    if (name == "sourceFile"_L1)
        return value(u"configFile"_s, sourceFor(node));
    return {};
}

} // namespace rollcall::procedures
