// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/DataPlan.h"

#include "guide/plan/PlanWording.h"
#include "guide/plan/RestoreRules.h"
#include "guide/procedure/PlanValues.h"
#include "health/model/Databases.h"

#include <QDir>
#include <QRegularExpression>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// From this version on, the official image keeps its data one folder higher.
constexpr int PostgresWithNewMount = 18;
constexpr auto OldMount = "/var/lib/postgresql/data"_L1;
constexpr auto NewMount = "/var/lib/postgresql"_L1;
constexpr qsizetype LongestDatabaseName = 63;

QString mountOf(int postgres)
{
    return postgres < PostgresWithNewMount ? OldMount : NewMount;
}

QString yesIf(bool isSo)
{
    return isSo ? u"yes"_s : u"no"_s;
}

QString parentOf(const QString &path)
{
    return QDir::cleanPath(path + u"/.."_s);
}

bool isWithin(const QString &path, const QString &folder)
{
    return QString(path + u'/').startsWith(QString(folder + u'/'));
}

/// Whether the folder of the configuration file can be saved and replaced as a whole, unlike `/etc`.
bool isOnlyForSettings(const QString &folder, const Installation &seen)
{
    static const QRegularExpression Name(u"(mattermost|config)[^/]*\\z"_s);
    const QStringList others{seen.folder, seen.dataFolder, seen.pluginFolder};
    return folder.contains(Name) &&
           std::ranges::none_of(others, [&folder](const QString &other) { return isWithin(other, folder); });
}

QStringList copiedFolders(const QMap<QString, QString> &values)
{
    QStringList folders;
    for (const QString &name : {u"configFolder"_s, u"dataFolder"_s, u"pluginFolder"_s, u"webPluginFolder"_s}) {
        if (values.contains(name))
            folders << values[name];
    }
    return folders;
}

qsizetype foldersAround(const QString &path, const QMap<QString, QString> &values)
{
    return std::ranges::count_if(copiedFolders(values), [&path](const QString &each) { return isWithin(path, each); });
}

/// A restore swaps each folder as a whole, so none may hold another, and the configuration must be in its own.
bool sharesFolders(const QMap<QString, QString> &values)
{
    const QString file = values.value(u"configFile"_s);
    return (!file.isEmpty() && parentOf(file) != values.value(u"configFolder"_s)) ||
           std::ranges::any_of(copiedFolders(values),
                               [&values](const QString &each) { return foldersAround(each, values) > 1; });
}

} // namespace

DataPlan::DataPlan(const ClusterState &state, const HostAnswers &answers, const ClusterFacts &facts)
    : m_state(state), m_answers(answers), m_facts(facts)
{
    const auto first = std::ranges::find_if(state.targets, [&state](const TargetStatePtr &target) {
        return target->settings.isNode() && target->settings.product == state.file->product;
    });
    if (first != state.targets.end())
        m_node = (*first)->settings;
    if (const HostFacts *host = answers.host(m_node.name))
        m_seen = host->installation;
    // Where the data source cannot be read, the host's only running server is likely meant. The user is asked.
    const auto isOnline = [](const Installation::Cluster &each) { return each.states.contains(u"online"); };
    m_isGuessed = m_seen.databaseHost.isEmpty() && state.file->nodes.size() == 1 &&
                  state.file->ssh.database.isEmpty() && std::ranges::count_if(m_seen.clusters, isOnline) == 1;
    if (m_isGuessed) {
        m_seen.databaseHost = u"localhost"_s;
        m_seen.databasePort = std::ranges::find_if(m_seen.clusters, isOnline)->port;
    }
}

QString DataPlan::databaseService() const
{
    if (!isCompose() || m_seen.databaseHost.isEmpty() || m_seen.imageTags.isEmpty())
        return procedures::databaseServiceOf(*m_state.file);
    if (m_seen.imageTags.contains(m_seen.databaseHost))
        return m_seen.databaseHost;
    // The server may know the container by another name, so the cluster file can still say which it is.
    return m_state.file->database.servers.empty() ? QString() : procedures::databaseServiceOf(*m_state.file);
}

int DataPlan::postgres() const
{
    if (const Installation::Cluster *cluster = m_seen.ownCluster())
        return cluster->version.toInt();
    return m_facts.value(u"PostgreSQL"_s).toInt();
}

DataPlan::Values DataPlan::folderValues(const InstallSettings &install, const Installation &seen) const
{
    Values values;
    // What the host did not show is derived from the settings that the server reports.
    const QDir work(seen.workFolder.isEmpty() ? install.path : seen.workFolder);
    const auto place = [&](const QString &name, const QString &shown, const QString &written) {
        const QString path = QDir::cleanPath(work.filePath(written));
        const QString derived = install.composeFiles.isEmpty() ? path : seen.mounted(install.service, path);
        if (!shown.isEmpty() || !derived.isEmpty())
            values.insert(name, shown.isEmpty() ? derived : shown);
    };
    const auto setting = [this](const QString &key, const QString &onHost, const QString &usual) {
        return m_facts.value(key, onHost.isEmpty() ? usual : onHost);
    };
    const QString uploads = setting(u"FileSettings.Directory"_s, seen.dataSetting, {});
    place(u"configFolder"_s, seen.configFolder, install.path + u"/config"_s);
    place(u"dataFolder"_s, seen.dataFolder, uploads.isEmpty() ? u"data"_s : uploads);
    place(u"pluginFolder"_s, seen.pluginFolder,
          setting(u"PluginSettings.Directory"_s, seen.pluginSetting, u"plugins"_s));
    place(u"webPluginFolder"_s, seen.webPluginFolder,
          setting(u"PluginSettings.ClientDirectory"_s, seen.webPluginSetting, u"client/plugins"_s));
    const QString driver = m_facts.value(u"FileSettings.DriverName"_s, seen.fileStore);
    const bool isLocal = driver.isEmpty() || driver == "local"_L1;
    const bool isDisputed = !uploads.isEmpty() && !seen.dataSetting.isEmpty() &&
                            QDir::cleanPath(uploads) != QDir::cleanPath(seen.dataSetting);
    const bool hasData = !seen.dataFolder.isEmpty() ||
                         (!uploads.isEmpty() && !seen.workFolder.isEmpty() && values.contains(u"dataFolder"_s));
    const bool hasConfig = seen.isConfigInDatabase ? !seen.configFolder.isEmpty() : !seen.configFile.isEmpty();
    if (!seen.configFile.isEmpty())
        values.insert(u"configFile"_s, seen.configFile);
    if (const QString folder = parentOf(seen.configFile); !seen.configFile.isEmpty() && isOnlyForSettings(folder, seen))
        values.insert(u"configFolder"_s, folder);
    values.insert(u"hasUploads"_s, yesIf(isLocal));
    values.insert(u"areFoldersSeen"_s, yesIf(hasConfig && (!isLocal || (hasData && !isDisputed))));
    return values;
}

QString DataPlan::stamp() const
{
    return m_state.utc.toUTC().toString(u"yyyyMMdd'T'HHmmss'Z'"_s);
}

QString DataPlan::plannedMount() const
{
    const auto found = std::ranges::find_if(m_seen.plannedMounts, [this](const Installation::Mount &each) {
        return each.service == databaseService() && (each.inside == OldMount || each.inside == NewMount);
    });
    return found == m_seen.plannedMounts.end() ? QString() : found->inside;
}

int DataPlan::advisedPostgres() const
{
    return plannedMount() == NewMount ? PostgresWithNewMount : AdvisedPostgres;
}

DataPlan::Values DataPlan::databaseValues() const
{
    const ClusterFile &file = *m_state.file;
    const Values here{{u"databaseOn"_s, m_node.name}};
    Values values{{u"databaseIn"_s, u"host"_s}};
    if (const QString service = databaseService(); !service.isEmpty()) {
        values = here;
        values.insert({{u"databaseIn"_s, u"compose"_s}, {u"dbService"_s, service}});
    } else if (const Installation::Cluster *cluster = m_seen.ownCluster()) {
        values.insert(here);
        values.insert(u"dbPort"_s, QString::number(cluster->port));
        values.insert(u"isDatabaseGuessed"_s, yesIf(m_isGuessed));
    } else if (file.ssh.database.isEmpty() ? !m_seen.postgres.isEmpty() : file.ssh.database == m_node.ssh) {
        values.insert(here);
        if (m_seen.databasePort > 0 && !m_seen.postgres.isEmpty())
            values.insert(u"dbPort"_s, QString::number(m_seen.databasePort));
    } else if (const TargetState *primary = primaryOf(m_state); primary && statusOf(primary->facts)->port > 0) {
        values.insert(u"dbPort"_s, QString::number(statusOf(primary->facts)->port));
    }
    return values;
}

DataPlan::Values DataPlan::places() const
{
    Values values = folderValues(m_node.install, m_seen);
    values.insert(databaseValues());
    return values;
}

DataPlan::Values DataPlan::upgradeValues(int to) const
{
    Values values{{u"pgFrom"_s, QString::number(postgres())}, {u"pgTo"_s, QString::number(to)}};
    QString folder;
    const QString composeFolder = parentOf(m_node.install.composeFiles.value(0));
    const bool isInCompose = !databaseService().isEmpty();
    if (isInCompose) {
        static const QRegularExpression Numbers(uR"(\A[\d.]+)"_s);
        if (QString tag = m_seen.imageTags.value(databaseService()); tag.contains(Numbers))
            values.insert(u"dbTag"_s, tag.replace(Numbers, QString::number(to)));
        values.insert(u"dbMount"_s, mountOf(postgres()));
        folder = m_seen.mounted(databaseService(), mountOf(postgres()));
        folder = folder.isEmpty() ? QString(composeFolder + u"/volumes/db/var/lib/postgresql/data"_s) : folder;
    } else if (const Installation::Cluster *cluster = m_seen.ownCluster()) {
        static const QRegularExpression EarlierStamp(uR"((_rollcall)?_\d{8}T\d{6}Z\z)"_s);
        values.insert(u"pgCluster"_s, cluster->name);
        values.insert(u"newCluster"_s, QString(cluster->name).remove(EarlierStamp) + u"_rollcall_"_s + stamp());
        folder = cluster->folder;
        values.insert(u"dbFolder"_s, folder);
    }
    if (!isInCompose && (folder.isEmpty() || isWithin(folder, u"/var/lib/postgresql"_s)))
        return values;
    // Docker deletes a volume's folder with all that is in it.
    const QString parent = isInCompose && folder.endsWith(u"/_data") ? composeFolder : parentOf(folder);
    const QString copy = u"%1/data-%2-rollcall-%3"_s.arg(parent, QString::number(to), stamp());
    values.insert({{u"dbFolder"_s, folder}, {u"dbParent"_s, parent}, {u"newDbFolder"_s, copy}});
    if (isInCompose && isWithin(copy, composeFolder)) // so that the project's folder can still be moved
        values.insert(u"newDbPath"_s, u'.' + copy.mid(composeFolder.size()));
    return values;
}

QString DataPlan::obstacleOfSite() const
{
    if (m_facts.value(u"SqlSettings.DriverName"_s) == u"mysql")
        return u"mysql"_s;
    const auto isManaged = [](const TargetStatePtr &server) {
        return server->facts.database && !offersShell(server->facts.database->value.manager);
    };
    if (std::ranges::any_of(databasesOf(m_state), isManaged))
        return u"managed"_s;
    return m_node.install.kind == InstallSettings::Kind::Docker && !isCompose() ? u"docker"_s : QString();
}

QString DataPlan::obstacleOfUpgrade(int to) const
{
    if (QString obstacle = obstacleOfSite(); !obstacle.isEmpty())
        return obstacle;
    const QStringList states = m_seen.ownCluster() ? m_seen.ownCluster()->states : QStringList();
    bool hasReplicas = states.contains(u"recovery") || m_facts.value(u"replicas"_s) == u"true" ||
                       m_state.file->database.servers.size() > 1;
    bool hasManager = states.contains(u"patroni");
    for (const TargetStatePtr &server : databasesOf(m_state)) {
        const DatabaseFact *status = statusOf(server->facts);
        hasManager |= status && !status->manager.isEmpty();
        hasReplicas |= status && (status->isReplica || !status->senders.empty());
    }
    if (hasManager || hasReplicas)
        return hasManager ? u"patroni"_s : u"replicas"_s;
    if (postgres() == 0 || to <= postgres())
        return postgres() == 0 ? u"unread"_s : u"not-newer"_s;
    if (databaseService().isEmpty())
        return m_seen.hasDebianTools == false && databaseValues().contains(u"databaseOn"_s) ? u"not-debian"_s
                                                                                            : QString();
    const QString mount = plannedMount().isEmpty() ? mountOf(postgres()) : plannedMount();
    return mount == mountOf(to) ? QString() : mount == OldMount ? u"mount"_s : u"new-mount"_s;
}

Result<void> DataPlan::complete(Preparation &made, const QString &wantedPostgres, const Wording &wording) const
{
    using enum PlanReason::Kind;
    using enum PlanReason::Weight;
    const ProcedureKind &kind = made.stage.kind();
    Values &own = made.stage.values;
    const int to = wantedPostgres.isEmpty() ? advisedPostgres() : wantedPostgres.toInt();
    const auto refuse = [&](const QString &why) {
        const PlanReason reason{CannotCopy,
                                Refusal,
                                {{u"obstacle"_s, why},
                                 {u"databases"_s, m_seen.otherDatabases.join(u", "_s)},
                                 {u"from"_s, QString::number(postgres())},
                                 {u"to"_s, QString::number(to)}}};
        addReason(made.plan, reason);
        return Error{reason.code(), PlanWording(wording).reason(reason)};
    };
    if (const QString why = kind.isDatabaseUpgrade() ? obstacleOfUpgrade(to) : obstacleOfSite(); !why.isEmpty())
        return refuse(why);
    if (kind.isDatabaseUpgrade() && (m_seen.archivesWal || !m_seen.otherDatabases.isEmpty()))
        return refuse(m_seen.archivesWal ? u"archive"_s : u"other-users"_s);
    for (const QString &name : {u"backup"_s, u"backupFolder"_s}) {
        if (own.contains(name))
            own[name] = QDir::cleanPath(own[name]);
    }
    static const QRegularExpression NoBackup(uR"(\A\z|\.(gz|xz|zst|bz2|zip|sql|tar|part)\z)"_s);
    if (kind.isRestore() && own.value(u"backup"_s).contains(NoBackup))
        return refuse(u"no-backup"_s);

    Values values = folderValues(m_node.install, m_seen);
    values.insert(databaseValues());
    values.insert(u"stamp"_s, stamp());
    if (made.plan.from)
        values.insert(u"version"_s, made.plan.from->toString());
    if (kind.isRestore())
        values.insert(u"restoreTarget"_s, restoreTargetOf(made.plan.from, m_facts));
    if (kind.isDatabaseUpgrade())
        values.insert(upgradeValues(to));
    if (kind.isRestore())
        values.insert(restoreValues(own));
    own.remove(m_node.name + u".configFolder"_s); // only of the installation's own
    values.insert(own);
    own = values;

    const bool restoresFiles = kind.isRestore() && !own.contains(u"dump"_s);
    if (foldersAround(own.value(restoresFiles ? u"backup"_s : u"backupFolder"_s), own) > 0)
        return refuse(u"within"_s);
    if (restoresFiles && m_state.file->nodes.size() == 1 && sharesFolders(own))
        return refuse(u"shared-folder"_s);
    addRemarks(made);
    return {};
}

DataPlan::Values DataPlan::restoreValues(const Values &own) const
{
    const QString &written = m_state.file->database.name;
    const QString name = own.value(u"dbName"_s, written.isEmpty() ? u"mattermost"_s : written);
    const auto beside = [&](const QString &what) {
        return u"rollcall_%1_%2_%3"_s.arg(what, stamp(), name).left(LongestDatabaseName);
    };
    Values values{{u"restoredDb"_s, beside(u"restored"_s)},
                  {u"replacedDb"_s, beside(u"before"_s)},
                  {u"usesRedis"_s, yesIf(m_facts.value(u"CacheSettings.CacheType"_s) == u"redis")}};
    if (const QString backup = own.value(u"backup"_s); backup.endsWith(u".dump"))
        values.insert({{u"dump"_s, backup}, {u"hasFiles"_s, u"no"_s}, {u"areFoldersSeen"_s, u"yes"_s}});
    return values;
}

void DataPlan::addRemarks(Preparation &made) const
{
    const ProcedureKind &kind = made.stage.kind();
    const Values &own = made.stage.values;
    const auto remark = [&made](const QString &what) {
        made.plan.remarks.push_back({PlanReason::Kind::Extent, PlanReason::Weight::Remark, {{u"what"_s, what}}});
    };
    const bool hasUploads = own[u"hasUploads"_s] == u"yes";
    const bool isDump = own.contains(u"dump"_s);
    if (kind.isBackup()) {
        remark(u"same-disk"_s);
        remark(hasUploads ? u"backup"_s : u"backup-without-uploads"_s);
        if (!own.contains(u"databaseOn"_s))
            remark(u"two-hosts"_s);
    } else if (kind.isRestore()) {
        remark(isDump ? u"dump"_s : m_state.file->nodes.size() > 1 ? u"restore-cluster"_s : u"restore"_s);
        if (!isDump && !hasUploads)
            remark(u"store"_s);
        if (m_facts.value(u"ElasticsearchSettings.EnableIndexing"_s) == u"true" ||
            m_facts.value(u"BleveSettings.EnableIndexing"_s) == u"true")
            remark(u"index"_s);
    } else {
        remark(u"all-databases"_s);
    }
    if (postgres() > 0 && !plannedMount().isEmpty() && plannedMount() != mountOf(postgres()))
        addReason(made.plan, {PlanReason::Kind::Extent, PlanReason::Weight::Warning, {{u"what"_s, u"other-mount"_s}}});
    if (!own.contains(u"databaseOn"_s) && m_state.file->ssh.database.isEmpty() && !m_node.ssh.isEmpty())
        remark(u"no-login"_s);
}

void DataPlan::addBackupValues(ProcedureRequest &stage) const
{
    Values values{{u"stamp"_s, stamp()}};
    if (!stage.from.isEmpty())
        values.insert(u"version"_s, stage.from);
    for (const TargetStatePtr &target : m_state.targets) { // any of them may come first
        const TargetSettings &node = target->settings;
        const HostFacts *host = node.isNode() ? m_answers.host(node.name) : nullptr;
        const Values folders = host ? folderValues(node.install, host->installation) : Values();
        for (const QString &name : {u"configFile"_s, u"configFolder"_s, u"pluginFolder"_s, u"webPluginFolder"_s}) {
            if (folders.contains(name))
                values.insert(node.name + u'.' + name, folders[name]);
        }
    }
    values.insert(stage.values);
    stage.values = values;
}

void DataPlan::nameSavedSettings(ProcedureRequest &stage) const
{
    stage.values.insert({{u"stamp"_s, stamp()}, {u"copyMark"_s, u"rollcall-%1-"_s.arg(stamp())}});
}

void DataPlan::offerDatabaseUpgrade(Plan &plan) const
{
    for (PlanReason &reason : plan.reasons) {
        if (reason.kind != PlanReason::Kind::MinimumUnmet || reason.values.value(u"software"_s) != u"PostgreSQL" ||
            reason.values.contains(u"seenIn"_s) || m_state.file->kubernetes)
            continue;
        const int least = reason.values.value(u"version"_s).section(u'.', 0, 0).toInt();
        const int to = std::max(least, advisedPostgres());
        if (postgres() >= least) // a minor version is an ordinary update
            continue;
        if (const QString why = obstacleOfUpgrade(to); why.isEmpty())
            reason.values.insert(u"firstStage"_s, QString::number(to));
        else if (why != "mount"_L1)
            reason.values.insert(u"obstacle"_s, why);
    }
}

} // namespace rollcall
