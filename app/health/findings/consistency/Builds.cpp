// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/consistency/Builds.h"

namespace rollcall {

using namespace Qt::StringLiterals;

QString versionOf(const TargetInput &target)
{
    const IdentityFact *identity = current(target.facts->identity);
    return identity ? identity->version : QString();
}

std::map<QString, std::vector<TargetId>> byVersion(const RuleInput &input, std::span<const TargetId> peers)
{
    std::map<QString, std::vector<TargetId>> result;
    for (const TargetId id : peers) {
        const QString version = versionOf(input.target(id));
        if (!version.isEmpty())
            result[version].push_back(id);
    }
    return result;
}

/// The commits that a node was built from; empty if unknown.
static QString commitsOf(const TargetInput &target)
{
    constexpr qsizetype Short = 8;
    for (const auto &[probe, known] : target.facts->settings) {
        const QString commit = known.value.values.value(u"BuildHash"_s).left(Short);
        const QString enterprise = known.value.values.value(u"BuildHashEnterprise"_s).left(Short);
        if (known.isCurrent && !commit.isEmpty())
            return enterprise.isEmpty() ? commit : QString(commit + u'/' + enterprise);
    }
    return {};
}

Grouping byClientHash(const RuleInput &input, std::span<const TargetId> nodes)
{
    return groupBy(input, nodes, [](const TargetInput &t) {
        const IdentityFact *identity = current(t.facts->identity);
        return identity ? fit(identity->clientConfigHash) : QString();
    });
}

Grouping byBuild(const RuleInput &input, std::span<const TargetId> nodes)
{
    Grouping numbers = groupBy(input, nodes, [](const TargetInput &t) {
        const IdentityFact *identity = current(t.facts->identity);
        return identity && !identity->clientConfigHash.isEmpty() ? fit(identity->build) : QString();
    });
    // The commits are read only once a minute, but they are part of the hash that comes with every ping.
    if (numbers.differs() || !byClientHash(input, nodes).differs())
        return numbers;
    return groupBy(input, nodes, [](const TargetInput &t) { return fit(commitsOf(t)); });
}

} // namespace rollcall
