// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AlertCase.h"
#include "diagnosis/Report.h"
#include "history/incidents/IncidentJson.h"
#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace rollcall {

using namespace std::chrono_literals;

namespace {

/// A fault comes and goes from its third time, if it was never away for longer than this.
constexpr Milliseconds RelapseWindow = 15min;
constexpr int RelapsesOfFlapping = 3;

} // namespace

std::optional<AlertCase> AlertCase::from(const QJsonObject &json)
{
    const std::optional<Incident> current = incidentFrom(json["current"_L1].toObject());
    const std::optional<Incident> incident = incidentFrom(json["incident"_L1].toObject());
    if (!current || !incident)
        return std::nullopt;
    const auto timeOf = [](const QJsonValue &text) {
        return QDateTime::fromString(text.toString(), Qt::ISODateWithMs);
    };
    const auto listOf = [](const QJsonValue &texts) { return texts.toVariant().toStringList(); };
    AlertCase made;
    made.told = {*current, *incident, userImpactFrom(json["impact"_L1].toObject()).level, json["hasCause"_L1].toBool()};
    made.told.causes = listOf(json["causes"_L1]);
    made.status = Status(std::clamp(json["status"_L1].toInt(), 0, int(Status::Resolved)));
    made.m_endedAt = timeOf(json["endedAt"_L1]);
    for (const QJsonValue each : json["faults"_L1].toArray()) {
        if (const std::optional<Code> code = codeFromName(each["code"_L1].toString()))
            made.m_faults.push_back(
                {{*code, each["target"_L1].toString(), each["address"_L1].toString(), each["subject"_L1].toString(),
                  listOf(each["probes"_L1]), listOf(each["sources"_L1])},
                 each["cause"_L1].toBool(),
                 each["times"_L1].toInt(1),
                 each["shown"_L1].toBool(),
                 timeOf(each["turnedAt"_L1])});
    }
    if (made.m_faults.empty()) { // stored by 0.3.0
        made.add(faultsOf(current->code, current->targets, current->evidence), true);
        if (const QStringList nodes = listOf(incident->problem["nodes"_L1]); !nodes.isEmpty())
            made.add(faultsOf(incident->code, nodes, incident->evidence), true);
    }
    return made;
}

QJsonObject AlertCase::stored() const
{
    QJsonArray faults;
    for (const Tracked &each : m_faults)
        faults.append(QJsonObject{{u"code"_s, codeName(each.fault.code)},
                                  {u"target"_s, each.fault.target},
                                  {u"address"_s, each.fault.address},
                                  {u"subject"_s, each.fault.subject},
                                  {u"probes"_s, QJsonArray::fromStringList(each.fault.probes)},
                                  {u"sources"_s, QJsonArray::fromStringList(each.fault.sources)},
                                  {u"cause"_s, each.isCause},
                                  {u"times"_s, each.times},
                                  {u"shown"_s, each.isShown},
                                  {u"turnedAt"_s, each.turnedAt.toString(Qt::ISODateWithMs)}});
    return {{u"current"_s, toJson(told.current)},
            {u"incident"_s, toJson(told.incident)},
            {u"impact"_s, toJson(UserImpact{told.impact, {}, {}})},
            {u"hasCause"_s, told.hasCause},
            {u"causes"_s, QJsonArray::fromStringList(told.causes)},
            {u"status"_s, int(status)},
            {u"endedAt"_s, m_endedAt.toString(Qt::ISODateWithMs)},
            {u"faults"_s, faults}};
}

void AlertCase::add(const std::vector<TargetFault> &faults, bool areCauses)
{
    QHash<QString, std::size_t> places;
    for (std::size_t i = 0; i < m_faults.size(); ++i)
        places.insert(m_faults[i].fault.key(), i);
    for (const TargetFault &fault : faults) {
        const std::size_t place = places.value(fault.key(), m_faults.size());
        if (place == m_faults.size())
            m_faults.push_back({fault, areCauses});
        else if (!areCauses || std::exchange(m_faults[place].isCause, true))
            continue;
        m_hasChanged = true;
    }
}

void AlertCase::locate(const Recovery &recovery)
{
    for (Tracked &each : m_faults)
        recovery.check(each.fault);
}

void AlertCase::reopen(const QSet<QString> &kin)
{
    if (std::exchange(status, Status::Open) != Status::Resolved)
        return;
    std::erase_if(m_faults, [&kin](const Tracked &each) { return !kin.contains(each.fault.kin()); });
    told = {};
    m_proof = Recovery::Proof::Faulty;
    updates = 0;
    updatedAt.reset();
}

bool AlertCase::hasKin(const QSet<QString> &kin, bool withEffects) const
{
    return std::ranges::any_of(
        m_faults, [&](const Tracked &each) { return (each.isCause || withEffects) && kin.contains(each.fault.kin()); });
}

bool AlertCase::hasCauses(const std::vector<TargetFault> &faults) const
{
    return std::ranges::all_of(faults, [this](const TargetFault &fault) {
        return std::ranges::any_of(m_faults, [&fault](const Tracked &each) {
            return each.isCause && each.fault.target == fault.target && each.fault.key() == fault.key();
        });
    });
}

QStringList AlertCase::faultyTargets(Code code) const
{
    QStringList names;
    for (const Tracked &each : m_faults) {
        if (each.isCause && each.isShown && each.fault.code == code)
            names << each.fault.target;
    }
    return names;
}

bool AlertCase::isFlapping() const
{
    return std::ranges::any_of(m_faults,
                               [](const Tracked &each) { return each.isCause && each.times >= RelapsesOfFlapping; });
}

bool AlertCase::isForgotten(const QDateTime &utc) const
{
    return status != Status::Open &&
           Milliseconds(m_endedAt.msecsTo(utc)) > (status == Status::Resolved ? RelapseWindow : 30 * 24h);
}

void AlertCase::interrupt(TimePoint now, TimePoint staleUntil)
{
    m_staleUntil = staleUntil;
    m_faultyAt = m_proofSince = now;
    m_isExact = m_isExact && m_proof == Recovery::Proof::Well;
}

Milliseconds AlertCase::calmOf(const ClusterFile &file) const
{
    const Milliseconds usual = std::max<Milliseconds>(2 * file.interval, 30s);
    return isFlapping() ? std::max({usual, 20 * file.interval, 2 * m_longestBreak}) : usual;
}

Recovery::Proof AlertCase::check(Tracked &tracked, const ClusterState &state, const Recovery &recovery)
{
    using Proof = Recovery::Proof;
    const TargetFault before = tracked.fault;
    const Proof proof = recovery.check(tracked.fault);
    m_hasChanged = m_hasChanged || tracked.fault != before;
    const bool isShown = recovery.isShown(tracked.fault);
    const Milliseconds watched(std::max<qint64>(0, state.startedAt.msecsTo(state.utc)));
    if (proof == Proof::Well && tracked.isCause && tracked.isShown && !tracked.wasSeen &&
        watched < Recovery::warmUpOf(before.code, *state.file))
        return Proof::Faulty;
    const Milliseconds steady(tracked.turnedAt.msecsTo(state.utc));
    if (steady > (tracked.isShown ? RelapseWindow : std::max(RelapseWindow, calmOf(*state.file))))
        tracked.times = tracked.isShown ? 1 : 0;
    if (isShown != tracked.isShown && proof != Proof::Unseen) {
        tracked.isShown = isShown;
        tracked.turnedAt = state.utc;
        if (isShown && ++tracked.times > 1 && tracked.isCause)
            m_longestBreak = std::clamp(steady, m_longestBreak, RelapseWindow);
    }
    tracked.wasSeen = tracked.wasSeen || isShown;
    if (!tracked.isCause)
        return isShown ? Proof::Faulty : Proof::Well;
    return proof;
}

std::optional<AlertCase::Ending> AlertCase::follow(const ClusterState &state, const Recovery &recovery, TimePoint now)
{
    using Proof = Recovery::Proof;
    Proof proof = Proof::Well;
    const TargetFault *worst = nullptr;
    for (Tracked &tracked : m_faults) {
        if (const Proof its = check(tracked, state, recovery); its > proof) {
            proof = its;
            worst = &tracked.fault;
        }
    }
    if (status == Status::Resolved)
        return std::nullopt;
    if (proof == Proof::Faulty || !m_faultyAt)
        m_faultyAt = now;
    if (std::exchange(m_proof, proof) != proof) {
        m_proofSince = now;
        m_endedAt = state.utc;
    }
    if (proof != Proof::Well)
        m_isExact = proof == Proof::Faulty && now >= m_staleUntil && std::ranges::any_of(m_faults, &Tracked::wasSeen);

    // Evidence that comes and goes gets more time with each message about it.
    const Milliseconds calm = calmOf(*state.file) * (proof == Proof::Unseen ? 1 << std::min(m_timesUnverified, 6) : 1);
    const bool isDue = now - m_proofSince >= calm || (proof == Proof::Unseen && now - *m_faultyAt >= 4 * calm);
    const Status next = proof == Proof::Unseen ? Status::Unverified : Status::Resolved;
    if (proof == Proof::Faulty || !isDue || std::exchange(status, next) == next)
        return std::nullopt;
    m_timesUnverified = proof == Proof::Unseen ? m_timesUnverified + 1 : 0;
    return Ending{proof, m_endedAt, m_isExact, worst ? recovery.obstacleTo(*worst) : QString()};
}

} // namespace rollcall
