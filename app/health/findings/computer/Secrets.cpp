// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/Rules.h"

#include <map>
#include <tuple>

namespace rollcall {

using namespace Qt::StringLiterals;

/// One finding for each secret, however many targets need it.
static void ruleSecrets(const RuleInput &input, Findings &findings)
{
    struct Missing
    {
        const MissingSecret *first = nullptr;
        std::vector<TargetId> targets;
        QStringList probes;
    };
    std::map<std::tuple<MissingSecret::Reason, QString, QString>, Missing> all;
    for (const TargetInput &target : input.targets) {
        for (const MissingSecret &secret : target.facts->missingSecrets) {
            Missing &missing = all[{secret.reason, secret.kind, secret.name}];
            if (!missing.first)
                missing.first = &secret;
            if (missing.targets.empty() || missing.targets.back() != target.id)
                missing.targets.push_back(target.id);
            missing.probes += secret.probes;
        }
    }
    for (auto &[key, missing] : all) {
        const MissingSecret &secret = *missing.first;
        missing.probes.sort();
        missing.probes.removeDuplicates();
        Evidence evidence{.subject = {.name = fit(secret.name)},
                          .answer = {.kind = secret.kind, .probes = missing.probes}};
        if (!secret.detail.isEmpty())
            evidence.said.reason = fit(secret.detail);
        const bool isUntrusted = secret.reason == MissingSecret::Reason::Untrusted;
        findings.add(isUntrusted ? Code::SecretUntrusted : Code::SecretUnreadable, std::move(missing.targets), evidence,
                     QString(secret.kind + u' ' + secret.name));
    }
}

std::span<const Rule> secretRules()
{
    static constexpr Rule rules[] = {ruleSecrets};
    return rules;
}

} // namespace rollcall
