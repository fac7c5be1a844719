// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/RecoveryProof.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/wording/Phrases.h"
#include "health/wording/summary/ActivityStates.h"
#include "incidents/Recovery.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// What is read to see a fault of this kind. Null where sightOf() has other words.
const char *witnessOf(ShownIn shownIn)
{
    switch (shownIn) {
    case ShownIn::WebSocket:
        return "a test WebSocket";
    case ShownIn::Health:
    case ShownIn::HealthAndMetrics:
        return "the health checks";
    case ShownIn::Members:
        return "the member lists";
    case ShownIn::GossipPort:
        return "the gossip port";
    case ShownIn::Version:
        return "the versions";
    case ShownIn::Hashes:
    case ShownIn::Setting:
    case ShownIn::Settings:
        return "the settings";
    case ShownIn::Schema:
        return "the schema";
    case ShownIn::Plugins:
        return "the plugins";
    case ShownIn::Clock:
        return "the clock";
    case ShownIn::Licence:
        return "the licence";
    case ShownIn::Metrics:
    case ShownIn::Machine:
        return "the figures";
    case ShownIn::Canary:
        return "the test messages";
    case ShownIn::Status:
    case ShownIn::Tables:
        return "the database's status";
    case ShownIn::Locks:
        return "the locks";
    case ShownIn::Connections:
        return "the connections";
    case ShownIn::Replication:
        return "the replication";
    case ShownIn::Jobs:
        return "the jobs";
    case ShownIn::Certificate:
        return "the certificate";
    case ShownIn::Pods:
        return "the pods";
    case ShownIn::ProxySettings:
    case ShownIn::Log:
    case ShownIn::Expectation:
    case ShownIn::Probes:
    case ShownIn::Components:
    case ShownIn::Unstated:
    case ShownIn::Itself:
    case ShownIn::Contact:
    case ShownIn::Answer:
        break;
    }
    return nullptr;
}

/// With %1 for the place; empty where an answer is all that it takes.
QString sightOf(ShownIn shownIn)
{
    if (const char *witness = witnessOf(shownIn))
        return u"a new look at "_s + QLatin1StringView(witness) + u"%1 found the fault gone"_s;
    if (shownIn == ShownIn::ProxySettings) // some of its rules go by the error log, so the setting may be the same
        return u"it was not seen again%1"_s;
    if (shownIn == ShownIn::Log)
        return u"the error is no longer logged%1"_s;
    // A component may have failed a health check, or a test message.
    const bool isOfCheck =
        shownIn == ShownIn::Expectation || shownIn == ShownIn::Probes || shownIn == ShownIn::Components;
    return isOfCheck ? u"the check that failed passes again%1"_s : QString();
}

/// Of the activities that it harmed, those that have succeeded since its last failure and fail no more.
QStringList succeedingAgain(const ClusterState &state, const Incident &incident)
{
    QStringList titles;
    for (const ActivityState &each : activitiesOf(state)) {
        qint64 failedAt = 0;
        for (const Harm &harm : incident.harms) {
            if ((harm.span.failing + harm.span.slow).contains(each.type->id))
                failedAt = std::max(failedAt, harm.span.to);
        }
        if (failedAt != 0 && each.level <= ActivityState::Level::Ok && each.lastSuccessRead.isValid() &&
            each.lastSuccessRead.toMSecsSinceEpoch() >= failedAt)
            titles << u"“%1”"_s.arg(QString::fromUtf8(each.type->title));
    }
    return titles;
}

} // namespace

QString proofOfRecovery(const ClusterState &state, const Incident &incident)
{
    const Wording wording;
    const Phrases phrases(wording.language(), state.file.get());
    QStringList clauses;
    if (const QStringList titles = succeedingAgain(state, incident); !titles.isEmpty())
        clauses << (titles.size() == 1 ? u"%1 works again"_s : u"%1 work again"_s).arg(phrases.list(titles, 3));
    const Recovery recovery(state);
    const ShownIn shownIn = entryOf(incident.code).shownIn;
    QStringList names;
    bool isSeen = false;
    for (TargetFault fault : incident.causes()) {
        if (entryOf(fault.code).shownIn != shownIn)
            continue;
        isSeen = recovery.check(fault) == Recovery::Proof::Well;
        if (!isSeen)
            break;
        // A pod may have been replaced by another.
        if (std::ranges::any_of(state.targets, [&](const auto &each) { return each->settings.name == fault.target; }))
            names << Wording::plain(fault.target, 64);
    }
    names.removeDuplicates();
    const QString where = names.isEmpty() ? QString() : u" (%1)"_s.arg(phrases.list(names, 3));
    if (const QString sight = sightOf(shownIn);
        isSeen && !sight.isEmpty() && (clauses.isEmpty() || !isOfActivity(incident.code)))
        clauses << sight.arg(where);
    else if (isSeen && sight.isEmpty() && shownIn != ShownIn::Itself && !names.isEmpty())
        clauses << (names.size() == 1 ? u"%1 answers as it should"_s : u"%1 answer as they should"_s)
                       .arg(phrases.list(names, 3));
    return clauses.isEmpty() ? QString() : phrases.sentence(clauses);
}

} // namespace rollcall
