// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/AuditInput.h"

#include "health/model/EvidenceJson.h"

#include <QJsonArray>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QString needName(Needs needs)
{
    switch (needs) {
    case Needs::Answer:
        return u"answer"_s;
    case Needs::Token:
        return u"token"_s;
    case Needs::Host:
        return u"host"_s;
    case Needs::Proxy:
        return u"proxy"_s;
    }
    return {};
}

Check::Result resultOf(Severity severity)
{
    switch (severity) {
    case Severity::Info:
        return Check::Result::Pass;
    case Severity::Unknown:
        return Check::Result::Unknown;
    case Severity::Warning:
        return Check::Result::Warn;
    case Severity::Critical:
        return Check::Result::Fail;
    }
    return Check::Result::Unknown;
}

} // namespace

AuditInput::AuditInput(const ClusterState &state, const HostAnswers &answers, const Wording &wording)
    : m_state(state), m_answers(answers), m_wording(wording), m_phrases(wording.language(), state.file.get())
{
    const auto take = [this](bool isOfAll) {
        for (const TargetStatePtr &target : m_state.targets) {
            if (target->settings.isNode() && (isOfAll || target->settings.product == file().product))
                m_nodes.push_back(target.get());
        }
    };
    take(false);
    if (m_nodes.empty())
        take(true);
}

void AuditInput::leaveOut(const QString &node)
{
    if (m_nodes.size() > 1)
        std::erase_if(m_nodes, [&node](const TargetState *each) { return each->settings.name == node; });
}

void AuditInput::setAsideDown(std::size_t fewestLive)
{
    m_setAside.clear();
    if (liveNodes().size() < fewestLive)
        return;
    for (const TargetState *node : m_nodes) {
        if (node->facts.reachability.kind == Reachability::Kind::Down)
            m_setAside.push_back(node->id);
    }
}

bool AuditInput::isSetAside(TargetId node) const
{
    return std::ranges::count(m_setAside, node) > 0;
}

bool AuditInput::isSetAside(const Finding &finding) const
{
    constexpr std::array Signs{Code::NodeUnreachable, Code::NodeMissingFromCluster, Code::NodeUnasked,
                               Code::GossipDead,      Code::GossipSuspect,          Code::ProxyNodeNotReached};
    return std::ranges::count(Signs, finding.code) > 0 && !finding.targets.empty() &&
           std::ranges::all_of(finding.targets, [this](TargetId node) { return isSetAside(node); });
}

std::vector<const TargetState *> AuditInput::liveNodes() const
{
    std::vector<const TargetState *> live;
    std::copy_if(m_nodes.begin(), m_nodes.end(), std::back_inserter(live),
                 [](const TargetState *node) { return node->facts.reachability.isLive(); });
    return live;
}

const TargetState *AuditInput::proxy() const
{
    return file().hasProxy() ? &m_state.target(file().proxyId()) : nullptr;
}

std::optional<QString> AuditInput::setting(const TargetState &node, QLatin1StringView key) const
{
    if (const ConfigFact *config = current(node.facts.config)) {
        // Values that the token may not read are null.
        if (const auto value = config->values.find(key); value != config->values.end() && *value != "null"_L1)
            return *value;
    }
    const Known<SettingsFact> *newest = nullptr;
    for (const auto &[probe, known] : node.facts.settings) {
        if (known.isCurrent && known.value.values.contains(key) && (!newest || known.at > newest->at))
            newest = &known;
    }
    return newest ? std::optional(newest->value.values.value(key)) : std::nullopt;
}

Verdict AuditInput::say(Grade result, const Text &text, Arguments arguments, QJsonObject evidence) const
{
    return {result, m_phrases.sentence({m_phrases.say(text, arguments)}), std::move(evidence)};
}

Verdict AuditInput::unknown(Needs needs, const Text &text, Arguments arguments) const
{
    return say(Check::Result::Unknown, text, arguments, {{u"needs"_s, needName(needs)}});
}

std::optional<Verdict> AuditInput::found(std::initializer_list<Code> codes) const
{
    for (const Finding &finding : m_state.findings) { // sorted, worst first
        const bool isMeant = std::find(codes.begin(), codes.end(), finding.code) != codes.end();
        if (!isMeant || finding.isPlanned || finding.severity == Severity::Info || isSetAside(finding))
            continue;
        QJsonObject evidence = evidenceJson(*finding.evidence);
        evidence.insert(u"finding"_s, codeName(finding.code));
        return Verdict{resultOf(finding.severity), m_wording.message(file(), finding), evidence};
    }
    return std::nullopt;
}

void AuditInput::setTold(const std::vector<Check> &checks)
{
    for (const Check &check : checks) {
        if (check.evidence.contains(u"finding") && check.result >= Grade::Warn)
            m_told.insert(check.message, check.result);
    }
}

bool AuditInput::isTold(const Finding &finding, Check::Result result) const
{
    return !m_told.isEmpty() && m_told.value(m_wording.message(file(), finding), Grade::Pass) >= result;
}

void Tally::add(const TargetState &node, Grade result, const QString &shown, const QJsonValue &seen)
{
    const bool isPlain = seen.isNull() || seen.isUndefined();
    m_entries.push_back({&node, result, Wording::plain(shown, 120),
                         isPlain && !shown.isEmpty() ? QJsonValue(Wording::plain(shown, 120)) : seen});
}

void Tally::add(const TargetState &node, std::optional<bool> holds, Check::Result otherwise, const QString &shown)
{
    add(node, !holds ? Check::Result::Unknown : *holds ? Check::Result::Pass : otherwise, shown);
}

Verdict Tally::verdict(const Texts &texts, Arguments arguments) const
{
    const Phrases &phrases = m_input.phrases();
    Verdict verdict;
    std::optional<Grade> worst;
    std::vector<TargetId> uncounted = m_input.setAside();
    for (const Entry &entry : m_entries) {
        if (entry.result == Grade::Unknown && m_input.isSetAside(entry.node->id))
            continue;
        worst = std::max(worst.value_or(Grade::Pass), entry.result);
        std::erase(uncounted, entry.node->id);
        if (entry.result >= Grade::Warn)
            verdict.nodes.push_back(entry.node->id);
    }
    verdict.result = worst.value_or(Grade::Unknown);

    const auto withValue = [&phrases](const QString &nodes, const QString &value) {
        return value.isEmpty() ? nodes
                               : phrases.say({QT_TRANSLATE_NOOP("Wording", "{nodes} ({value})")},
                                             {{"nodes", nodes}, {"value", value}});
    };
    QStringList clauses;
    const auto tell = [&](Grade result, const Text &text) {
        const auto isMeant = [result](const Entry &entry) { return entry.result == result; };
        const auto first = std::find_if(m_entries.begin(), m_entries.end(), isMeant);
        // A value that all of them have is said once.
        const bool isSame = std::all_of(m_entries.begin(), m_entries.end(), [&](const Entry &entry) {
            return !isMeant(entry) || entry.shown == first->shown;
        });
        QStringList names;
        for (const Entry &entry : m_entries) {
            const QString name = Wording::plain(entry.node->settings.name, 64);
            if (isMeant(entry))
                names.append(isSame ? name : withValue(name, entry.shown));
        }
        if (!text.one || names.isEmpty())
            return;
        QString nodes = isSame ? withValue(phrases.list(names), first->shown) : phrases.list(names);
        clauses.append(filled(phrases.text(text, static_cast<int>(names.size())), [&](QStringView name) {
            if (name == u"nodes")
                return nodes;
            for (const Argument &argument : arguments) {
                if (name == QLatin1StringView(argument.name))
                    return argument.value;
            }
            return QString();
        }));
    };
    if (m_entries.empty()) {
        clauses.append(phrases.text({QT_TRANSLATE_NOOP("Wording", "no node answers")}));
    } else if (verdict.result == Grade::Pass) {
        tell(Grade::Pass, texts.pass);
        if (!uncounted.empty())
            clauses = {phrases.say({QT_TRANSLATE_NOOP("Wording", "not counting {nodes}, {clause}")},
                                   {{"nodes", phrases.names(uncounted)}, {"clause", clauses.value(0)}})};
    } else {
        tell(Grade::Fail, texts.fail);
        tell(Grade::Warn, texts.warn);
        tell(Grade::Unknown, texts.unknown);
    }
    verdict.message = phrases.sentence(clauses);

    QJsonObject seen;
    QJsonArray unknown;
    for (const Entry &entry : m_entries) {
        if (entry.result == Grade::Unknown)
            unknown.append(Wording::plain(entry.node->settings.name, 64));
        else if (!entry.seen.isNull() && !entry.seen.isUndefined())
            seen.insert(Wording::plain(entry.node->settings.name, 64), entry.seen);
    }
    if (!seen.isEmpty())
        verdict.evidence.insert(u"nodes"_s, seen);
    if (!unknown.isEmpty()) {
        verdict.evidence.insert(u"unknown"_s, unknown);
        if (verdict.result != Grade::Pass)
            verdict.evidence.insert(u"needs"_s, needName(texts.needs));
    }
    return verdict;
}

} // namespace rollcall
