// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trust/SentSecrets.h"

#include "cluster/FilePaths.h"
#include "trust/TrustPlan.h"

namespace rollcall {

std::map<SecretReference, QString> sentSecretsOf(ClusterFile file)
{
    const std::vector<Agreement> sent = agreementsFor(file);
    std::map<SecretReference, QString> names;
    const auto add = [&](const SecretReference &secret) {
        const Agreement thing = agreementOn(secret);
        if (std::ranges::any_of(sent, [&thing](const Agreement &each) { return each.isSameThing(thing); }))
            names.emplace(secret, thing.name);
    };
    visitReferences(file, add, [](const QString &) {});
    return names;
}

} // namespace rollcall
