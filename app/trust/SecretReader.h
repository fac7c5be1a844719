// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "cluster/ClusterFile.h"
#include "trust/SecretStores.h"

#include <functional>
#include <map>
#include <memory>

namespace rollcall {

/// Reads each secret once from its store. After destruction, late results from a store are ignored.
class SecretReader
{
public:
    /// `names`: the name of each secret in its store. `file` tells what each is for; see typedSecret(). `progressed` is
    /// called each time a secret was read or could not be read, but never from within start().
    SecretReader(const ClusterFile &file, const std::map<SecretReference, QString> &names, SecretStores stores,
                 std::function<void()> progressed);
    ~SecretReader();
    SecretReader(const SecretReader &) = delete;
    SecretReader &operator=(const SecretReader &) = delete;

    void start();
    /// Whether every secret was read or has failed.
    bool isComplete() const;
    /// The number of secrets that were read or have failed; only grows.
    int answered() const;
    std::optional<Secret> secret(const SecretReference &reference) const;
    /// Like secret(), but one that cannot be sent is returned as it was saved. Only for redaction.
    std::optional<Secret> known(const SecretReference &reference) const;
    /// Why the secret is missing: one English line without its value. `secret.pending`: no result yet. Nothing if it
    /// was read, or was not requested.
    std::optional<Error> error(const SecretReference &reference) const;

private:
    struct Reading;
    SecretStores m_stores;
    std::shared_ptr<Reading> m_reading;
};

/// As shown to people: `file /etc/token`.
QString placeOf(const SecretReference &reference);

} // namespace rollcall
