// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanReason.h"

namespace rollcall {

using namespace Qt::StringLiterals;

QString PlanReason::code() const
{
    switch (kind) {
    case Kind::NothingToDo:
        return u"plan.nothing_to_do"_s;
    case Kind::Downgrade:
        return u"plan.downgrade"_s;
    case Kind::NeverReleased:
        return u"plan.never_released"_s;
    case Kind::VersionUnknown:
        return u"plan.version_unknown"_s;
    case Kind::VersionsDiffer:
        return u"plan.versions_differ"_s;
    case Kind::ReleaseUnknown:
        return u"plan.release_unknown"_s;
    case Kind::StartUnknown:
        return u"plan.start_unknown"_s;
    case Kind::NotesMissing:
        return u"plan.notes_missing"_s;
    case Kind::RollingDistance:
        return u"plan.rolling_distance"_s;
    case Kind::AcrossMajors:
        return u"plan.across_majors"_s;
    case Kind::ExtendedTogether:
        return u"plan.extended_together"_s;
    case Kind::PassesExtended:
        return u"plan.passes_extended_release"_s;
    case Kind::GossipEncryption:
        return u"plan.gossip_encryption"_s;
    case Kind::Rule:
        return u"plan."_s + id;
    case Kind::Disagreement:
        return u"plan.documents_disagree"_s;
    case Kind::Minimum:
    case Kind::MinimumUnmet:
        return u"plan.minimum"_s;
    case Kind::RollingFault:
        return u"plan.rolling_fault"_s;
    case Kind::RequiredStop:
        return u"plan.required_stop"_s;
    case Kind::PossibleStop:
        return u"plan.possible_stop"_s;
    case Kind::OtherTarget:
        return u"plan.other_target"_s;
    case Kind::NoPath:
        return u"plan.no_path"_s;
    case Kind::NewerPatch:
        return u"plan.newer_patch"_s;
    case Kind::SupportEnded:
        return u"plan.support_ended"_s;
    case Kind::DataOld:
        return u"plan.data_old"_s;
    case Kind::MajorUnknown:
        return u"plan.major_unknown"_s;
    case Kind::ProxyAssumed:
        return u"plan.proxy_assumed"_s;
    case Kind::OwnUpgrade:
        return u"plan.own_upgrade"_s;
    case Kind::MigratesFirst:
        return u"plan.migrates_first"_s;
    case Kind::NodesLeftOut:
        return u"plan.nodes_left_out"_s;
    case Kind::CannotStart:
        return u"plan.cannot_start"_s;
    case Kind::MigrationPending:
        return u"plan.migration_pending"_s;
    case Kind::BlocksReads:
        return u"plan.blocks_reads"_s;
    case Kind::LocksUnknown:
        return u"plan.locks_unknown"_s;
    case Kind::StopsParts:
        return u"plan.stops_parts"_s;
    case Kind::PeersUnknown:
        return u"plan.peers_unknown"_s;
    case Kind::BlocksWrites:
        return u"plan.blocks_writes"_s;
    case Kind::TrialFailed:
        return u"plan.trial_failed"_s;
    case Kind::TrialFailedBefore:
        return u"plan.trial_failed_before"_s;
    case Kind::TrialWarned:
        return u"plan.trial_warned"_s;
    case Kind::TrialOfOtherRelease:
    case Kind::TrialOfOtherSchema:
    case Kind::TrialUnmatched:
        return u"plan.trial_unused"_s;
    case Kind::NotNow:
        return u"plan.not_now"_s;
    case Kind::RolledBack:
        return u"plan.rolled_back"_s;
    case Kind::HalfDone:
        return u"plan.half_done"_s;
    case Kind::OtherInstallation:
    case Kind::OtherDatabase:
        return u"plan.other_installation"_s;
    case Kind::InstallationUnread:
        return u"plan.installation_unread"_s;
    case Kind::NoRoot:
        return u"plan.no_root"_s;
    case Kind::StopWaits:
        return u"plan.stop_waits"_s;
    case Kind::PluginLost:
        return u"plan.plugin_lost"_s;
    case Kind::NoVerdict:
        return u"plan.no_verdict"_s;
    case Kind::LittleRoom:
        return u"plan.little_room"_s;
    case Kind::InTheWay:
        return u"plan.in_the_way"_s;
    case Kind::CannotCopy:
        return u"plan.cannot_copy"_s;
    case Kind::Extent:
        return u"plan.extent"_s;
    case Kind::Downtime:
        return u"plan.downtime"_s;
    case Kind::AppsReload:
        return u"plan.apps_reload"_s;
    case Kind::Repair:
        return u"plan.repair"_s;
    case Kind::Untried:
        return u"plan.untried"_s;
    case Kind::OneWebNode:
        return u"plan.one_web_node"_s;
    case Kind::NoChecksum:
        return u"plan.no_checksum"_s;
    case Kind::BackgroundMigrations:
        return u"plan.background_migrations"_s;
    }
    Q_UNREACHABLE();
}

} // namespace rollcall
