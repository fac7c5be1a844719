// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/ActivityCauses.h"

#include "health/model/AccessRound.h"
#include "health/model/Entry.h"
#include "health/model/PartSubject.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace rollcall {
namespace {

bool shareNode(const Finding &a, const Finding &b)
{
    return a.targets.empty() || std::ranges::find_first_of(a.targets, b.targets) != a.targets.end();
}

/// Whether it happens outside users' requests.
bool isInBackground(const Activity &activity)
{
    return activity.parts.contains(activity.id);
}

bool partHarms(const Finding &cause, const PartSubject &part, const Finding &symptom)
{
    if (!isSuspectOf(symptom, *part.type) || isOver(cause))
        return false;
    // A replica that lags hides new rows. One that is down is not used.
    if (part.type->isOptional && part.type->kind == u"database")
        return part.sign == PartSubject::Sign::Own && symptom.evidence->users.areRefused == true;
    if (part.sign != PartSubject::Sign::Own)
        return shareNode(cause, symptom) && (!part.type->isEach || part.isSamePart(PartSubject::of(symptom)));
    return entryOf(cause.code).scope == Scope::Database &&
           (cause.severity == Severity::Critical || cause.code == Code::DatabaseBlocked ||
            (cause.code == Code::DatabaseConnections && shareNode(cause, symptom)));
}

/// Whether the proxy got no answer for users because of it. A node that has long been gone gets no requests.
bool leavesProxyWaiting(const Finding &cause, const Finding &symptom)
{
    const int status = *symptom.evidence->users.proxyStatus;
    if (!isOfSilentNode(status))
        return false;
    // A proxy also gives up on nodes that keep users waiting. Then its errors are an effect.
    if (cause.code == Code::ProxyError)
        return status == 502 || status == 503 || cause.evidence->answer.status.valueOr(504) == 504;
    return cause.code == Code::ProxyUnreachable ||
           (cause.code == Code::NodeUnreachable &&
            (cause.evidence->answer.kind == "timeout"_L1 || cause.since.secsTo(symptom.since) < 300));
}

/// Whether users get the answer that we get in place of the server's, such as a redirect or a demand for a login.
bool givesSameAnswer(const Finding &cause, const Finding &symptom)
{
    const Evidence::Answer &ours = cause.evidence->answer;
    return cause.code == Code::AnswerUnexpected && ours.status && *ours.status < 500 &&
           ours.status == symptom.evidence->users.proxyStatus;
}

/// Our own check of an activity says how it fails, whereas the users' requests only say that it does.
bool isCheckOf(const Finding &check, const Finding &symptom)
{
    return check.code == Code::ProbeFailed && symptom.code == Code::ActivityFailing &&
           check.evidence->subject.activity == symptom.evidence->subject.activity;
}

std::optional<bool> symptomExplains(const Finding &symptom, const Finding &effect)
{
    const Activity *activity = activityOf(symptom);
    const bool isFailing = symptom.code == Code::ActivityFailing;
    if (!activity || !shareNode(effect, symptom) || isCheckOf(effect, symptom))
        return false;
    if (familyOf(effect.code) == Family::Logs)
        return PartSubject::of(symptom).isSamePart(PartSubject::of(effect));
    if (isOfActivity(effect.code))
        return isFailing && effect.code == Code::ActivitySlow &&
               (activityOf(effect) == activity || PartSubject::of(symptom).isSamePart(PartSubject::of(effect)));
    if (isFailedRequest(effect))
        return activity->row[u"probes"].toArray().contains(effect.evidence->subject.probe.valueOr(u"file"_s));
    if (effect.code == Code::AuthForbidden)
        return isFailing && effect.evidence->answer.probes ==
                                QStringList{QString(u"canary."_s + activity->row[u"probes"][0].toString())};
    if (familyOf(effect.code) == Family::Delivery) // the canary's time includes that of its post
        return !isFailing && activity->row[u"probes"].toArray().contains(u"post"_s);
    if (effect.code == Code::ErrorsAbovePeers)
        return isFailing && !isInBackground(*activity);
    return activity->isOutage || symptom.evidence->users.timeIn == "database"_L1 || (activity->isTransfer && !isFailing)
               ? std::nullopt
               : std::optional(false);
}

} // namespace

const Activity *activityOf(const Finding &finding)
{
    if (finding.code == Code::UpgradeHeld) // its figures are those of the moment when it began
        return nullptr;
    if (finding.evidence->logged.isPast)
        return nullptr;
    if (finding.evidence->subject.activity)
        return activityNamed(*finding.evidence->subject.activity);
    if (isOver(finding) || finding.severity < Severity::Warning)
        return nullptr;
    const PartKind *part = PartSubject::of(finding).failing();
    const QLatin1StringView code(codeNames[std::size_t(finding.code)]);
    const auto found = std::ranges::find_if(allActivities(), [&](const Activity &each) {
        return each.codes.contains(code) || (part && each.parts.contains(part->id));
    });
    return found == allActivities().end() ? nullptr : &*found;
}

bool isSuspectOf(const Finding &symptom, const PartKind &part)
{
    // The timers have shown where it waits.
    if (symptom.evidence->part.kind)
        return symptom.evidence->part.kind == part.kind ||
               (part.kind == u"search" && symptom.evidence->users.needs->contains(part.id));
    const QStringList &needs = *symptom.evidence->users.needs;
    return needs.contains(part.id) || needs.contains(part.replaces);
}

std::optional<bool> activityExplains(const Finding &cause, const Finding &effect)
{
    if (isOfActivity(cause.code))
        return symptomExplains(cause, effect);
    if (!isOfActivity(effect.code))
        return std::nullopt;
    if (leavesProxyWaiting(cause, effect) || givesSameAnswer(cause, effect) || isCheckOf(cause, effect))
        return true;
    if (cause.code == Code::ClusterOverloaded)
        return effect.evidence->users.areRefused != true;
    const PartSubject part = PartSubject::of(cause);
    if (part.failing() && partHarms(cause, part, effect))
        return true;
    const Activity *activity = activityOf(effect);
    if (cause.code == Code::ErrorsHigh) // the same requests, counted twice
        return shareNode(cause, effect) && activity && !isInBackground(*activity) &&
               (*cause.evidence->figures.share >= 0.25 ||
                (effect.code == Code::ActivityFailing && effect.evidence->users.areRefused != true));
    if (part.failing() || isFailedRequest(cause) ||
        (cause.code == Code::VersionMismatch && effect.evidence->isShared == true))
        return false;
    if (cause.evidence->part.place && cause.code == Code::GoroutinesWaiting)
        return shareNode(cause, effect) && effect.evidence->users.areRefused != true &&
               (!part.type || isSuspectOf(effect, *part.type));
    return std::nullopt;
}

} // namespace rollcall
