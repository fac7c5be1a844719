// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/summary/PartStates.h"

#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "health/model/Activity.h"
#include "health/model/Databases.h"
#include "health/model/PartSubject.h"
#include "health/tracking/PartUses.h"
#include "health/wording/Phrases.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Finds the parts of a cluster, and what speaks for and against each.
class PartFinder
{
public:
    explicit PartFinder(const ClusterState &state) : m_state(state) {}

    std::vector<PartState> find()
    {
        for (const TargetStatePtr &target : m_state.targets) {
            m_live += countsForUsers(*m_state.file, target->id) && target->facts.reachability.isLive() ? 1 : 0;
            if (target->settings.isProxy || target->settings.isDatabase)
                addTarget(*target);
        }
        const ConfigFact *config = settingsOf(m_state);
        for (const PartKind &type : partKinds()) {
            if (!type.settingsIn(config).isEmpty() && !placeOf({&type}).target.isValid())
                placeOf({&type}).address = type.addressIn(config);
        }
        for (const TargetStatePtr &target : m_state.targets)
            addSuccesses(*target);
        for (const Finding &finding : m_state.confirmedFindings())
            addFinding(finding);
        for (PartState &part : m_parts)
            judge(part);
        std::ranges::stable_sort(m_parts, {}, &PartState::type);
        return std::move(m_parts);
    }

private:
    /// For so long, a success speaks for a part.
    static constexpr std::chrono::seconds Recent = std::chrono::hours(2);

    PartState &add(const PartKind *type, const QString &instance)
    {
        return m_parts.emplace_back(PartState{type, type->kind, instance, {}, {}, State::Unknown, {}, {}, {}});
    }

    PartState &placeOf(const PartSubject &subject)
    {
        const QString instance = subject.type->isEach ? subject.instance : QString();
        const auto isIt = [&](const PartState &each) {
            return subject.isSamePart({each.type}) && (each.target.isValid() || each.instance == instance);
        };
        // Of several servers, one that is down is not the one that the nodes use.
        auto found = std::ranges::find_if(
            m_parts, [&](const PartState &each) { return each.state != State::Critical && isIt(each); });
        found = found == m_parts.end() ? std::ranges::find_if(m_parts, isIt) : found;
        if (found == m_parts.end())
            return add(subject.type, instance);
        found->type = subject.type->replaces.isEmpty() ? found->type : subject.type;
        return *found;
    }

    void addTarget(const TargetState &target)
    {
        const bool isProxy = target.settings.isProxy;
        const bool isReplica =
            !isProxy && target.facts.databaseTrail.wasReplica.value_or(primaryOf(m_state) != nullptr);
        PartState &part = add(partNamed(isProxy     ? u"proxy"_s
                                        : isReplica ? u"replica"_s
                                                    : u"database"_s),
                              isProxy ? QString() : target.settings.name);
        part.target = target.id;
        part.address = target.settings.url.adjusted(QUrl::RemoveUserInfo).authority();
        part.state = m_state.confirmedState(target.id);
        std::ranges::copy_if(m_state.confirmedFindings(), std::back_inserter(part.findings),
                             [&target](const Finding &each) { return std::ranges::contains(each.targets, target.id); });
    }

    void note(const TargetState &node, const PartSubject &subject, bool isWorking)
    {
        if (!subject.type || (subject.sign != PartSubject::Sign::Test &&
                              !profileOf(node.settings.product).parts.contains(subject.type->id)))
            return;
        PartState &part = placeOf(subject);
        if (!isWorking || !node.facts.reachability.isLive() || m_state.isOffline)
            return;
        if (subject.sign == PartSubject::Sign::Test && !part.target.isValid())
            part.state = State::Ok;
        else if (part.working.empty() || part.working.back() != node.id)
            part.working.push_back(node.id);
    }

    void addSuccesses(const TargetState &node)
    {
        constexpr int Running = 2;
        const TargetFacts &facts = node.facts;
        for (const auto &[id, known] : facts.expectations)
            note(node, {partNamed(partOfProbe(*m_state.file, known.value.name)), PartSubject::Sign::Test},
                 known.isCurrent && known.value.level == ExpectationFact::Level::Holds);
        if (!node.settings.isNode())
            return;
        const auto noteAll = [&](const auto &known) {
            for (const Component &each : known.value.components)
                note(node, {partWith(&PartKind::components, each.name)},
                     each.ok && known.isCurrent && m_state.at - known.at < Recent);
        };
        if (facts.deepHealth || facts.health)
            noteAll(facts.deepHealth ? *facts.deepHealth : *facts.health);
        for (const auto &[probe, known] : facts.components)
            noteAll(known);
        for (const auto &[id, use] : facts.parts.asKeyValueRange()) {
            // A provider's refusal is answered like a success.
            const auto hidesFailures = [name = id](const ActivityWay &way) {
                return way.isUnproven && !way.starts.isEmpty() && way.needs.endsWith(name);
            };
            if (const PartKind *type = partNamed(id); type && type->test.isEmpty() && use.workedAt)
                note(node, {type},
                     type->counters.back().isFailure && use.failures == 0 && m_state.at - *use.workedAt < Recent &&
                         std::ranges::none_of(activityWays(), hidesFailures));
        }
        for (const auto &[probe, job] : facts.jobs) {
            if (job.value.status == u"success" &&
                m_state.utc.toSecsSinceEpoch() - job.value.active / 1000 < Recent.count())
                note(node, {partWith(&PartKind::jobs, job.value.type), PartSubject::Sign::Test}, job.isCurrent);
        }
        // A gauge also stands at 1 while its part is switched off.
        for (PartState &part : m_parts) {
            if (!part.type->gauge.isEmpty() && current(facts.metrics) &&
                facts.metrics->value.series.value(part.type->gauge) > 0)
                note(node, {part.type}, true);
        }
        for (const PluginState &plugin :
             facts.plugins ? std::span(facts.plugins->value.plugins) : std::span<const PluginState>()) {
            if (plugin.state == Running &&
                (!node.clusterId || plugin.clusterId.isEmpty() || plugin.clusterId == node.clusterId))
                note(node, {partNamed(u"plugin"_s), PartSubject::Sign::Report, plugin.id}, facts.plugins->isCurrent);
        }
    }

    void addFinding(const Finding &finding)
    {
        const PartSubject subject = PartSubject::of(finding);
        if (!subject.failing() || finding.severity < Severity::Warning || isOver(finding) ||
            (subject.sign == PartSubject::Sign::Own && !finding.targets.empty()))
            return;
        PartState &part = placeOf(subject);
        part.findings.push_back(finding);
        std::ranges::copy_if(finding.targets, std::back_inserter(part.failing),
                             [this](TargetId id) { return m_state.file->isNode(id); });
        if (part.address.isEmpty())
            part.address = partAddressIn(*finding.evidence);
    }

    void judge(PartState &part) const
    {
        std::ranges::sort(part.failing);
        part.failing.erase(std::unique(part.failing.begin(), part.failing.end()), part.failing.end());
        std::erase_if(part.working, [&part](TargetId id) { return std::ranges::binary_search(part.failing, id); });
        if (!part.target.isValid() && !part.working.empty())
            part.state = State::Ok;
        for (const Finding &finding : part.findings) {
            if (finding.targets != std::vector{part.target} &&
                (std::ssize(part.failing) >= m_live || part.type->isEach || isPartToBlame(*m_state.file, finding)))
                part.state = std::max(part.state, stateOf(finding.severity));
        }
    }

    const ClusterState &m_state;
    std::vector<PartState> m_parts;
    int m_live = 0; ///< nodes
};

} // namespace

const ConfigFact *settingsOf(const ClusterState &state)
{
    std::vector<const TargetFacts *> all;
    std::ranges::transform(state.targets, std::back_inserter(all),
                           [](const TargetStatePtr &each) { return &each->facts; });
    return newestSettings(all);
}

std::vector<PartState> partsOf(const ClusterState &state)
{
    return PartFinder(state).find();
}

QJsonArray toJson(const std::vector<PartState> &parts)
{
    QJsonArray rows;
    for (const PartState &part : parts)
        rows.append(
            QJsonObject{{u"kind"_s, part.kind}, {u"name"_s, partLabel(part)}, {u"state"_s, stateName(part.state)}});
    return rows;
}

QString partKey(const PartState &part)
{
    const QString &type = part.target.isValid()           ? part.kind
                          : part.type->replaces.isEmpty() ? part.type->id
                                                          : part.type->replaces;
    return type + u'/' + part.instance;
}

QString partLabel(const PartState &part, const Wording &wording)
{
    return part.instance.isEmpty() ? Phrases(wording.language(), nullptr).text({part.type->title.constData()})
                                   : Wording::plain(part.instance, 64);
}

QStringList partFacts(const ClusterState &state, const PartState &part, const Wording &wording)
{
    const Phrases phrases(wording.language(), state.file.get());
    QStringList lines;
    if (!part.address.isEmpty())
        lines << phrases.say({QT_TRANSLATE_NOOP("Wording", "Address: {address}")},
                             {{"address", Wording::plain(part.address)}});
    if (!part.failing.empty())
        lines << phrases.say({QT_TRANSLATE_NOOP("Wording", "It fails on {nodes}.")},
                             {{"nodes", phrases.names(part.failing)}});
    if (!part.working.empty())
        lines << phrases.say({QT_TRANSLATE_NOOP("Wording", "It worked when it was last used on {nodes}.")},
                             {{"nodes", phrases.names(part.working)}});
    else if (part.state == State::Ok && !part.target.isValid())
        lines << phrases.text({QT_TRANSLATE_NOOP("Wording", "Its latest job or probe succeeded.")});
    if (part.state != State::Unknown || part.target.isValid() || !part.findings.empty())
        return lines;
    lines << phrases.text({QT_TRANSLATE_NOOP(
        "Wording", "No node has recently shown whether it works, and Rollcall does not connect to it itself.")});
    if (!part.type->logs.isEmpty() && part.type->test.isEmpty()) // one that needs a test can fail without a line
        lines << phrases.text({QT_TRANSLATE_NOOP("Wording", "Its failures show in the nodes' logs.")});
    return lines;
}

} // namespace rollcall
