// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanWording.h"

#include "health/wording/Phrases.h"

#include <QCoreApplication>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Long enough for any rule; a newer data file could hold anything.
constexpr qsizetype LongestValue = 2000;

const char *sentenceOfMismatch(const QString &what)
{
    if (what == "unit"_L1)
        return QT_TRANSLATE_NOOP("Wording", "{node} has no unit named {service}.");
    if (what == "container"_L1)
        return QT_TRANSLATE_NOOP("Wording", "No container on {node} is the {service} that the cluster file describes.");
    if (what == "env-files"_L1)
        return QT_TRANSLATE_NOOP("Wording", "{service} on {node} was made with several env files, and these steps can "
                                            "pass on only one. Merge them, and create the container again.");
    if (what == "folder"_L1)
        return QT_TRANSLATE_NOOP("Wording", "{node} has no program in {path}.");
    return QT_TRANSLATE_NOOP("Wording", "The installation on {node} is not the one that the cluster file describes.");
}

const char *sentenceOfWay(const PlanReason &reason)
{
    const bool isPackage = reason.values.value(u"install"_s) == "package"_L1;
    if (reason.weight == PlanReason::Weight::Refusal)
        return isPackage
                   ? QT_TRANSLATE_NOOP("Wording", "{node} uses {paths}, which Mattermost's package deletes when it is "
                                                  "upgraded. Move that out of {folder}, and name its new place in the "
                                                  "settings. For a link, name where it leads, and remove the link.")
                   : QT_TRANSLATE_NOOP("Wording", "{node} uses {paths}, which the upgrade would move away with "
                                                  "the old program. Move that out of {folder}, and name its new "
                                                  "place in the settings.");
    return isPackage ? QT_TRANSLATE_NOOP("Wording", "Mattermost's package deletes {paths} on {node}. Rollcall sets "
                                                    "that aside, and puts it back once the package is installed.")
                     : QT_TRANSLATE_NOOP("Wording", "On {node}, the upgrade moves {paths} away with the old program. "
                                                    "It is kept there, and no setting of the server names it.");
}

/// The words are those of DataPlan.
const char *sentenceOfObstacle(const QString &word)
{
    static const QMap<QString, const char *> sentences{
        {u"mysql"_s, QT_TRANSLATE_NOOP("Wording", "These steps are for PostgreSQL, and this site uses MySQL.")},
        {u"managed"_s,
         QT_TRANSLATE_NOOP("Wording", "The database is managed by a provider or an operator, and these steps need a "
                                      "shell on its host. Use that service's own backups and upgrades.")},
        {u"docker"_s,
         QT_TRANSLATE_NOOP("Wording", "These steps are for a tarball, a package or Compose. If Compose runs this "
                                      "container, set install.composeFiles in the cluster file.")},
        {u"patroni"_s, QT_TRANSLATE_NOOP("Wording", "Patroni manages this database, and would undo such a change. "
                                                    "Follow Patroni's own steps for a major upgrade.")},
        {u"replicas"_s,
         QT_TRANSLATE_NOOP("Wording", "This database has replicas, which cannot follow a new major "
                                      "version. Upgrade all servers together by hand, or remove the replicas first.")},
        {u"unread"_s,
         QT_TRANSLATE_NOOP("Wording",
                           "Rollcall does not know which PostgreSQL version is running. It needs a login to the "
                           "database, or an ssh login for a server that has the database on its own host.")},
        {u"not-newer"_s, QT_TRANSLATE_NOOP("Wording", "PostgreSQL {from} is running, so there is no upgrade to {to}.")},
        {u"mount"_s,
         QT_TRANSLATE_NOOP(
             "Wording", "From 18 on, the image of PostgreSQL needs a different mount in the Compose file. Choose 17.")},
        {u"new-mount"_s, QT_TRANSLATE_NOOP("Wording", "The Compose file has the mount for PostgreSQL 18 or later. "
                                                      "Choose such a version.")},
        {u"not-debian"_s,
         QT_TRANSLATE_NOOP("Wording", "These steps need the PostgreSQL tools of Debian or Ubuntu, and this host has "
                                      "none. Follow Mattermost's page “Upgrade PostgreSQL” instead.")},
        {u"archive"_s,
         QT_TRANSLATE_NOOP("Wording", "PostgreSQL archives its WAL, and the new server would write into the same "
                                      "archive. Turn archive_mode off, upgrade, and then give it a new archive.")},
        {u"other-users"_s,
         QT_TRANSLATE_NOOP("Wording", "Other programs are connected to {databases} on the same server. A write of "
                                      "theirs would fail the copy after Mattermost has stopped. Stop them first.")},
        {u"shared-folder"_s,
         QT_TRANSLATE_NOOP("Wording", "A restore replaces whole folders, so the configuration, the uploads and the "
                                      "plugins each need a separate one. Move them, or restore only database.dump.")},
        {u"no-backup"_s,
         QT_TRANSLATE_NOOP("Wording",
                           "Name the backup: a complete backup's folder on the host, or a file that ends in .dump.")},
        {u"within"_s,
         QT_TRANSLATE_NOOP("Wording", "The backup would lie inside a folder that it copies. Choose another folder.")},
    };
    return sentences.value(word, "");
}

/// Likewise.
const char *sentenceOfExtent(const QString &word)
{
    static const QMap<QString, const char *> sentences{
        {u"same-disk"_s,
         QT_TRANSLATE_NOOP("Wording", "A backup on the same disk or machine is not enough. Copy its folder to another "
                                      "machine. It holds passwords and all messages, unencrypted.")},
        {u"backup"_s,
         QT_TRANSLATE_NOOP(
             "Wording",
             "The backup has the database, the configuration, the uploads and the plugins. It leaves out the program, "
             "its unit, logs, search indexes, and the proxy's configuration and certificates.")},
        {u"backup-without-uploads"_s,
         QT_TRANSLATE_NOOP("Wording", "The uploads are in S3 or another object store, and are not in this backup. Back "
                                      "them up there. It also leaves out the program, its unit, logs, search indexes, "
                                      "and the proxy's configuration and certificates.")},
        {u"two-hosts"_s,
         QT_TRANSLATE_NOOP(
             "Wording",
             "The dump stays on the database's host, in a folder of the same name. A restore needs both folders.")},
        {u"dump"_s,
         QT_TRANSLATE_NOOP("Wording",
                           "Only the database is restored. Uploads, plugins and the configuration stay as they are.")},
        {u"restore"_s,
         QT_TRANSLATE_NOOP("Wording",
                           "The database, the settings and the backup's files replace the current ones. This server "
                           "keeps its address, its folders and its connection to the database.")},
        {u"restore-cluster"_s, QT_TRANSLATE_NOOP("Wording", "The database and the backup's uploads replace the current "
                                                            "ones. The nodes keep their configuration files.")},
        {u"store"_s, QT_TRANSLATE_NOOP("Wording", "Uploads in S3 or another object store stay as they are.")},
        {u"index"_s, QT_TRANSLATE_NOOP("Wording", "The search index is not restored. Purge it and index again "
                                                  "afterwards, in the System Console.")},
        {u"other-mount"_s,
         QT_TRANSLATE_NOOP("Wording", "The mount in the Compose file does not fit the running PostgreSQL. If its "
                                      "container is recreated, it starts without your data.")},
        {u"no-login"_s,
         QT_TRANSLATE_NOOP("Wording", "Rollcall did not find the database on the server's host. To let it run the "
                                      "database's commands, set ssh.database in the cluster file.")},
        {u"all-databases"_s,
         QT_TRANSLATE_NOOP("Wording",
                           "Every database on this server is upgraded. Stop anything else that writes to it.")},
    };
    return sentences.value(word, "");
}

const char *sentenceOf(const PlanReason &reason)
{
    using Kind = PlanReason::Kind;
    switch (reason.kind) {
    case Kind::NothingToDo:
        return QT_TRANSLATE_NOOP("Wording", "Every node already runs {to}.");
    case Kind::Downgrade:
        return QT_TRANSLATE_NOOP("Wording", "{from} is running, and {to} is older. Going back is a procedure of its "
                                            "own: it stops every node and undoes migrations.");
    case Kind::NeverReleased:
        return QT_TRANSLATE_NOOP("Wording", "{release} was never released.");
    case Kind::VersionUnknown:
        return reason.values.value(u"nodes"_s).isEmpty()
                   ? QT_TRANSLATE_NOOP("Wording", "No node says which version it runs.")
                   : QT_TRANSLATE_NOOP("Wording", "Which version runs on {nodes} is not known, so the plan may not "
                                                  "hold there.");
    case Kind::VersionsDiffer:
        return QT_TRANSLATE_NOOP("Wording", "The nodes run different versions ({versions}). The plan begins at the "
                                            "lowest, {from}.");
    case Kind::ReleaseUnknown:
        return QT_TRANSLATE_NOOP("Wording", "{to} was not known on {date}, when the upgrade rules were written. Check "
                                            "that it exists, and read its upgrade notes.");
    case Kind::StartUnknown:
        return QT_TRANSLATE_NOOP("Wording", "The running {from} is newer than the release data. A patch can bring "
                                            "migrations that block an upgrade, so read its upgrade notes.");
    case Kind::NotesMissing:
        return QT_TRANSLATE_NOOP("Wording", "Upgrade notes of versions before {release} are not included here. Read "
                                            "them in the vendor's documents.");
    case Kind::RollingDistance:
        return QT_TRANSLATE_NOOP("Wording", "Nodes running {from} and {to} must not be mixed: a rolling upgrade goes "
                                            "one minor release at a time. Go in stages, or upgrade with downtime.");
    case Kind::AcrossMajors:
        return QT_TRANSLATE_NOOP("Wording", "{from} and {to} belong to different major versions. The documents allow "
                                            "nodes one minor release apart, and do not say whether this counts as "
                                            "one.");
    case Kind::ExtendedTogether:
        return QT_TRANSLATE_NOOP("Wording", "The documents disagree on whether {from} and {to} may run together. High "
                                            "availability: at most one minor release apart. Upgrade notes: one "
                                            "extended release can be rolled out over the previous one.");
    case Kind::PassesExtended:
        return QT_TRANSLATE_NOOP("Wording", "Do not skip {extended}: a new schema stays usable for old nodes back to "
                                            "the previous extended release only.");
    case Kind::GossipEncryption:
        return QT_TRANSLATE_NOOP("Wording", "Gossip encryption is being changed ({settings}). Nodes with and without "
                                            "it cannot talk to each other, so stop every node before you change it.");
    case Kind::Rule:
        if (reason.values.contains(u"found"_s))
            return QT_TRANSLATE_NOOP("Wording", "{why} Found: {found}. {remedy}");
        return reason.values.contains(u"condition"_s)
                   ? QT_TRANSLATE_NOOP("Wording", "Check whether this applies ({condition}). {why} {remedy}")
                   : QT_TRANSLATE_NOOP("Wording", "{why} {remedy}");
    case Kind::Disagreement:
        return QT_TRANSLATE_NOOP("Wording", "The documents disagree on {about}. {says}. This plan goes by: {used}.");
    case Kind::MinimumUnmet:
        if (reason.values.contains(u"seenIn"_s))
            return QT_TRANSLATE_NOOP("Wording",
                                     "{release} needs {software} {version} or later, but the trial's backup "
                                     "comes from {software} {seen}. Upgrade it first, then try a new backup.");
        if (reason.values.contains(u"bundled"_s))
            return QT_TRANSLATE_NOOP("Wording", "{release} needs {software} {bundled}, but the server runs {seen}. "
                                                "Upgrade it first, with downtime: gitlab-ctl pg-upgrade -V {bundled}");
        if (reason.values.contains(u"major"_s))
            return QT_TRANSLATE_NOOP("Wording", "{release} needs {software} {major} ({version} unless it is the "
                                                "bundled one), but the server runs {seen}. Upgrade it first.");
        return QT_TRANSLATE_NOOP(
            "Wording", "{release} needs {software} {version} or later, but the server runs {seen}. Upgrade it first.");
    case Kind::Minimum:
        if (reason.values.contains(u"major"_s))
            return QT_TRANSLATE_NOOP("Wording", "{release} needs {software} {major} ({version} unless it is the "
                                                "bundled one). Check which version you run.");
        return QT_TRANSLATE_NOOP("Wording", "{release} needs {software} {version} or later. Check which version you "
                                            "run.");
    case Kind::RollingFault:
        return reason.values.contains(u"condition"_s)
                   ? QT_TRANSLATE_NOOP("Wording", "Check whether this applies ({condition}). While old and new nodes "
                                                  "run together: {summary} {before}")
                   : QT_TRANSLATE_NOOP("Wording", "While old and new nodes run together: {summary} {before}");
    case Kind::RequiredStop:
        return QT_TRANSLATE_NOOP("Wording", "{to} cannot be reached in one step. Stop at {stops}, and wait at each "
                                            "until all background migrations are finished.");
    case Kind::PossibleStop:
        return QT_TRANSLATE_NOOP("Wording", "The stop at {stop} is only needed in one case ({condition}). It does no "
                                            "harm otherwise.");
    case Kind::OtherTarget:
        return QT_TRANSLATE_NOOP("Wording", "No supported way leads to {to}. This plan leads to {end} instead, the "
                                            "next extended release within reach.");
    case Kind::NoPath:
        return QT_TRANSLATE_NOOP("Wording", "No supported way from {from} to {to} was known on {date}.");
    case Kind::DataOld:
        if (reason.weight == PlanReason::Weight::Remark)
            return QT_TRANSLATE_NOOP(
                "Wording", "The upgrade notes are {days} days old. Look for newer ones on the vendor's pages.");
        return QT_TRANSLATE_NOOP("Wording",
                                 "The release data is {days} days old. Run {command} to look for newer versions.");
    case Kind::MajorUnknown:
        return reason.weight == PlanReason::Weight::Refusal
                   ? QT_TRANSLATE_NOOP(
                         "Wording",
                         "Nothing is known about version {major}: its requirements and migrations may prevent this "
                         "upgrade. Read its upgrade notes, then override this (--allow-unknown-major).")
                   : QT_TRANSLATE_NOOP("Wording",
                                       "Nothing is known about version {major}. You chose to plan it anyway.");
    case Kind::ProxyAssumed:
        return QT_TRANSLATE_NOOP(
            "Wording", "The steps assume that the proxy is nginx. If it is not, set proxy.kind in the cluster file.");
    case Kind::NodesLeftOut:
        return reason.values.contains(u"product"_s)
                   ? QT_TRANSLATE_NOOP("Wording", "Left out, because they belong to another product: {names}.")
                   : QT_TRANSLATE_NOOP("Wording", "Not restarted, because no other node stands in for them: {names}. "
                                                  "Name one to restart it with downtime.");
    case Kind::OwnUpgrade:
        if (reason.values.isEmpty())
            return QT_TRANSLATE_NOOP("Wording",
                                     "A general update would also upgrade the product, and migrate its database. Hold "
                                     "its package first (apt-mark hold, or dnf versionlock).");
        return reason.weight == PlanReason::Weight::Refusal
                   ? QT_TRANSLATE_NOOP("Wording",
                                       "The nodes cannot go straight to {to} one by one. Plan an upgrade to see why.")
                   : QT_TRANSLATE_NOOP(
                         "Wording",
                         "Maintenance makes no backup and checks no migrations. A guided upgrade to {to} does both.");
    case Kind::MigratesFirst:
        if (reason.weight != PlanReason::Weight::Refusal)
            return QT_TRANSLATE_NOOP("Wording", "Do not pull or install a new version of the product. Starting one "
                                                "before its migrations would empty the database.");
        return QT_TRANSLATE_NOOP("Wording", "Starting a new version before its migrations would empty the database. "
                                            "Stop all nodes, make a backup and migrate by hand.");
    case Kind::CannotStart:
        if (reason.values.value(u"state"_s) == "disabled"_L1)
            return QT_TRANSLATE_NOOP("Wording", "The service on {node} is not enabled, so it would not start after the "
                                                "reboot. Enable it first: sudo systemctl enable {service}");
        return reason.values.value(u"state"_s) == "masked"_L1
                   ? QT_TRANSLATE_NOOP("Wording", "The service on {node} is masked, so it could not be started again. "
                                                  "Unmask it first: sudo systemctl unmask {service}")
                   : QT_TRANSLATE_NOOP("Wording", "systemd cannot load the unit {service} on {node} ({state}), so it "
                                                  "could not be started again. Repair the unit first.");
    case Kind::MigrationPending:
        return QT_TRANSLATE_NOOP("Wording", "{node} has reported a pending migration, so a restart would empty the "
                                            "database. Back it up and run the migration first.");
    case Kind::BlocksReads:
        return QT_TRANSLATE_NOOP("Wording", "Users may be cut off while migrations block reads and writes of tables "
                                            "such as {tables}. An open transaction prolongs this.");
    case Kind::BlocksWrites:
        return QT_TRANSLATE_NOOP("Wording", "Migrations block writes to {tables}.");
    case Kind::TrialFailed:
        return QT_TRANSLATE_NOOP("Wording", "The trial on a copy failed. Fix the cause, then try it again.");
    case Kind::TrialWarned:
        return QT_TRANSLATE_NOOP("Wording", "The trial on a copy ended with warnings.");
    case Kind::TrialOfOtherRelease:
        return QT_TRANSLATE_NOOP("Wording",
                                 "The trial is not used: it tried {tried}, but the next upgrade is to {to}.");
    case Kind::TrialOfOtherSchema:
        return QT_TRANSLATE_NOOP(
            "Wording",
            "The trial is not used: its backup has the schema {tried}, but this database has {own}. Try a new backup.");
    case Kind::TrialUnmatched:
        return QT_TRANSLATE_NOOP("Wording",
                                 "The trial is not used: the backup's schema cannot be compared with this database's. "
                                 "Grant Rollcall's database role SELECT on db_migrations. With newer servers, a token "
                                 "that may read the System Console is enough.");
    case Kind::TrialFailedBefore:
        return QT_TRANSLATE_NOOP("Wording",
                                 "The last trial of {to} failed on {date}. Fix the cause, then try it again.");
    case Kind::NotNow:
        return QT_TRANSLATE_NOOP("Wording", "{problem} Fix this critical problem first, unless this is its cure.");
    case Kind::RolledBack:
        return QT_TRANSLATE_NOOP("Wording", "The last upgrade to {to} was rolled back on {date}. {cause}");
    case Kind::HalfDone:
        return QT_TRANSLATE_NOOP("Wording",
                                 "An upgrade is half done: {to} runs on {ahead}. To finish it, bring {nodes} to {to}.");
    case Kind::OtherInstallation:
        return sentenceOfMismatch(reason.values.value(u"what"_s));
    case Kind::OtherDatabase:
        return QT_TRANSLATE_NOOP(
            "Wording",
            "The server on {node} uses the database {name}, not {written}. Correct database.name in the cluster file.");
    case Kind::InstallationUnread:
        if (reason.values.isEmpty())
            return QT_TRANSLATE_NOOP("Wording",
                                     "Rollcall could not read which database the server uses, so the steps take the "
                                     "usual name. If yours has another, set database.name in the cluster file.");
        return QT_TRANSLATE_NOOP("Wording",
                                 "Rollcall has not read the installation on {nodes}, which needs ssh or pasted output. "
                                 "The steps follow the cluster file, and check it before anything stops. The site's "
                                 "uploads are not compared afterwards.");
    case Kind::NoRoot:
        return reason.weight == PlanReason::Weight::Refusal
                   ? QT_TRANSLATE_NOOP(
                         "Wording",
                         "Docker on {node} is rootless. These steps use sudo, which would reach another engine.")
                   : QT_TRANSLATE_NOOP("Wording", "sudo on {node} does not work without a password, so Rollcall has "
                                                  "not read it. A run is refused.");
    case Kind::LittleRoom:
        return reason.values.value(u"path"_s).isEmpty()
                   ? QT_TRANSLATE_NOOP("Wording", "The dump may not fit: the database has {need} MB, and {free} MB are "
                                                  "free in /var/backups on {node}. Up to 2 GB must stay free.")
                   : QT_TRANSLATE_NOOP("Wording", "The new version may not fit: the running one has {need} MB, and "
                                                  "{free} MB are free in {path} on {node}. Up to 2 GB must stay free.");
    case Kind::InTheWay:
        return sentenceOfWay(reason);
    case Kind::CannotCopy:
        return sentenceOfObstacle(reason.values.value(u"obstacle"_s));
    case Kind::Extent:
        return sentenceOfExtent(reason.values.value(u"what"_s));
    case Kind::LocksUnknown:
        return QT_TRANSLATE_NOOP(
            "Wording", "It is unknown whether users are cut off: a migration may lock tables that they need.");
    case Kind::StopsParts:
        return QT_TRANSLATE_NOOP(
            "Wording",
            "Users may be cut off: stopping a node also stops any database, Redis or Gitaly that is bundled with it.");
    case Kind::PeersUnknown:
        return QT_TRANSLATE_NOOP("Wording", "It is unknown whether users are cut off: Rollcall cannot tell whether "
                                            "these nodes stand in for each other.");
    case Kind::Downtime:
        if (reason.values.contains(u"shared"_s))
            return reason.values.contains(u"alone"_s)
                       ? QT_TRANSLATE_NOOP("Wording", "Expect downtime: no other node stands in for {alone}, and more "
                                                      "than the node runs on these hosts: {shared}.")
                       : QT_TRANSLATE_NOOP(
                             "Wording", "Expect downtime, because more than the node runs on these hosts: {shared}.");
        if (reason.values.contains(u"alone"_s))
            return QT_TRANSLATE_NOOP("Wording", "Expect downtime: no other node stands in for {alone}.");
        if (reason.values.contains(u"server"_s))
            return QT_TRANSLATE_NOOP("Wording", "Expect downtime: the database {server} has the address of {node}, and "
                                                "a bundled database stops with its node.");
        return reason.values.contains(u"setting"_s)
                   ? QT_TRANSLATE_NOOP("Wording", "There will be downtime, because the nodes must not differ in "
                                                  "{setting}. All users are cut off until the first node is back.")
                   : QT_TRANSLATE_NOOP("Wording",
                                       "There will be downtime: for a part of this procedure, all users are cut off.");
    case Kind::StopWaits:
        return QT_TRANSLATE_NOOP("Wording", "A server with goroutines that are stuck in a plugin may not stop until it "
                                            "is killed. By default, systemd does that after 90 seconds.");
    case Kind::PluginLost:
        return QT_TRANSLATE_NOOP("Wording", "Until it is enabled again, users lose the commands, bots and buttons of "
                                            "{plugin}. If it filters posts, they pass unchecked, including those that "
                                            "it holds now. Its settings and data stay.");
    case Kind::NoVerdict:
        return reason.values.value(u"obstacle"_s) == u"restart"
                   ? QT_TRANSLATE_NOOP("Wording", "A restart ends every goroutine, so this will not show whether "
                                                  "{plugin} holds them. With local mode or an administrator's token, "
                                                  "a reload is enough.")
                   : QT_TRANSLATE_NOOP("Wording", "Rollcall has not read any node's goroutines, so it may not be able "
                                                  "to tell whether {plugin} holds any.");
    case Kind::AppsReload:
        return QT_TRANSLATE_NOOP("Wording",
                                 "Clients see {settings}, so users' apps may reload until all nodes have the change.");
    case Kind::Repair:
        return reason.values.value(u"settings"_s).isEmpty()
                   ? QT_TRANSLATE_NOOP("Wording", "{node} gets the configuration of {source}, and keeps its own name "
                                                  "and addresses. Which settings differ cannot be seen from outside.")
                   : QT_TRANSLATE_NOOP("Wording", "{node} gets the configuration of {source}, and keeps its own name "
                                                  "and addresses. They differ in {settings}.");
    case Kind::NoChecksum:
        return QT_TRANSLATE_NOOP(
            "Wording",
            "No checksum is known for this download of {to}. The steps check the vendor's signature instead.");
    case Kind::BackgroundMigrations:
        return "{seen}";
    case Kind::Untried:
        return QT_TRANSLATE_NOOP(
            "Wording", "These steps follow the vendor's documents and have not been tried on a real {product}. "
                       "Rollcall checks the results, but you run every command that changes something.");
    case Kind::OneWebNode:
        return QT_TRANSLATE_NOOP("Wording",
                                 "A rolling upgrade needs two nodes that serve users. Upgrade with downtime instead.");
    case Kind::NewerPatch:
        if (reason.values.contains(u"date"_s))
            return QT_TRANSLATE_NOOP("Wording", "The target is not the newest patch of {release}. Prefer the newest: "
                                                "{latest} was already out on {date}, and there may be later ones.");
        return QT_TRANSLATE_NOOP("Wording", "The target is not the newest patch of {release}. Prefer {latest}: earlier "
                                            "patches can have faults that it fixes.");
    case Kind::SupportEnded:
        return QT_TRANSLATE_NOOP("Wording", "Support for {release} ended on {date}.");
    }
    Q_UNREACHABLE();
}

} // namespace

QString PlanWording::reason(const PlanReason &reason) const
{
    const Phrases phrases(m_language, nullptr);
    QString text = phrases.text({sentenceOf(reason)});
    if (reason.kind == PlanReason::Kind::OtherInstallation)
        text += u' ' + phrases.text(
                           {reason.values.value(u"correction"_s).isEmpty()
                                ? QT_TRANSLATE_NOOP("Wording", "Correct its key install in the cluster file.")
                                : QT_TRANSLATE_NOOP("Wording", "Give it this key in the cluster file: {correction}")});
    if (reason.kind == PlanReason::Kind::MinimumUnmet && reason.values.contains(u"obstacle"_s))
        text += u' ' + phrases.text({QT_TRANSLATE_NOOP("Wording", "Rollcall cannot guide you through that.")}) + u' ' +
                phrases.text({sentenceOfObstacle(reason.values[u"obstacle"_s])});
    const QString sentence = filled(text, [&reason](QStringView name) {
        const QString value = reason.values.value(name.toString());
        // A null text would leave the name of the argument in the sentence.
        return value.isEmpty() ? u""_s : Wording::plain(value, LongestValue);
    });
    return sentence.trimmed();
}

QString PlanWording::title(const Plan &plan) const
{
    const Phrases phrases(m_language, nullptr);
    const QString cluster = Wording::plain(plan.cluster, 64);
    if (!plan.from)
        return phrases.say({QT_TRANSLATE_NOOP("Wording", "Upgrade of {cluster} to {to}")},
                           {{"cluster", cluster}, {"to", plan.to.toString()}});
    return phrases.say({QT_TRANSLATE_NOOP("Wording", "Upgrade of {cluster} from {from} to {to}")},
                       {{"cluster", cluster}, {"from", plan.from->toString()}, {"to", plan.to.toString()}});
}

QString PlanWording::decision(Plan::Decision decision) const
{
    const Phrases phrases(m_language, nullptr);
    switch (decision) {
    case Plan::Decision::Go:
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "Go")});
    case Plan::Decision::Warn:
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "Go, with warnings")});
    case Plan::Decision::Refuse:
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "Refused")});
    }
    Q_UNREACHABLE();
}

QString PlanWording::way(const Plan &plan) const
{
    const Phrases phrases(m_language, nullptr);
    if (plan.way == PlanInput::Way::Interruption)
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "With downtime: every node stops")});
    switch (plan.strategy) {
    case PlanInput::Strategy::OneAtATime:
        return phrases.text({hasDowntime(plan) ? QT_TRANSLATE_NOOP("Wording", "With downtime")
                                               : QT_TRANSLATE_NOOP("Wording", "Rolling, one node at a time")});
    case PlanInput::Strategy::AllButOne:
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "Rolling, all but one node together")});
    }
    Q_UNREACHABLE();
}

} // namespace rollcall
