// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMap>
#include <QString>

namespace rollcall {

/// Why a plan is as it is. PlanWording makes the sentence.
struct PlanReason
{
    enum class Kind {
        NothingToDo,
        Downgrade,
        NeverReleased,
        VersionUnknown, ///< of a node
        VersionsDiffer,
        ReleaseUnknown, ///< the wanted version is not in the data
        NotesMissing,
        RollingDistance,
        AcrossMajors,
        ExtendedTogether, ///< two successive extended releases at the same time
        PassesExtended,
        GossipEncryption,
        Rule, ///< of the data, as `id`
        Disagreement,
        Minimum,      ///< other software has to be new enough
        RollingFault, ///< what does not work while two versions run
        RequiredStop,
        PossibleStop, ///< only a person can tell whether it is needed
        OtherTarget,  ///< the path leads to another version than the wanted one
        NoPath,
        NewerPatch,
        SupportEnded,
        DataOld,
        MajorUnknown,
        NoChecksum,
        BackgroundMigrations,
        Untried,    ///< the steps have not met a real server
        OneWebNode, ///< so there is no rolling upgrade
        ProxyAssumed,
        NodesLeftOut,
        MinimumUnmet,
        OwnUpgrade,    ///< by the user's own command, although the product has a guided one
        MigratesFirst, ///< or a new version would empty the database
        CannotStart,   ///< a service that would be stopped
        Downtime,
        AppsReload,
        Repair,           ///< what it copies, and from where
        StartUnknown,     ///< a running version is newer than the data
        MigrationPending, ///< and a start would empty the database
        BlocksReads,      ///< a migration does
        LocksUnknown,
        StopsParts,   ///< a node may hold the only database
        PeersUnknown, ///< whether the nodes can stand in for each other
        BlocksWrites,
        TrialFailed,
        TrialWarned,
        TrialOfOtherRelease,
        TrialOfOtherSchema,
        TrialUnmatched,    ///< the cluster's schema cannot be read
        TrialFailedBefore, ///< and the plan was not given another
        NotNow,            ///< a critical problem that is not the upgrade's own
        RolledBack,        ///< the last attempt at this version
        HalfDone,
        OtherInstallation, ///< than the cluster file says
        OtherDatabase,
        InstallationUnread,
        LittleRoom,
        InTheWay,   ///< of the program's replacement, although it is not the program's
        CannotCopy, ///< this site's data; `obstacle` says why
        Extent,     ///< what a backup, a restore or a database's upgrade covers
        NoRoot,     ///< sudo is refused, or does not reach the Docker engine
        PluginLost,
        StopWaits, ///< for goroutines that are stuck in a plugin
        NoVerdict, ///< on the plugin; `obstacle` says why
    };
    /// Ascending.
    enum class Weight {
        Remark, ///< good to know; changes no decision
        Warning,
        Refusal,
    };

    Kind kind = Kind::NothingToDo;
    Weight weight = Weight::Remark;
    QMap<QString, QString> values = {}; ///< of the named arguments of its sentence
    QString id = {};                    ///< Rule, Disagreement, RollingFault: which one of the data
    QString source = {};                ///< the document and its heading; may be empty

    /// `plan.nothing_to_do`
    QString code() const;
    /// Whether this remark has to be read before anything else.
    bool isAnnouncement() const
    {
        return kind == Kind::Downtime || kind == Kind::AppsReload || kind == Kind::Repair || kind == Kind::Extent ||
               kind == Kind::PluginLost || kind == Kind::StopWaits || kind == Kind::NoVerdict || kind == Kind::InTheWay;
    }
    bool operator==(const PlanReason &) const = default;
};

} // namespace rollcall
