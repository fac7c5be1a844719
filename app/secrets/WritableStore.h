// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "secrets/SecretStore.h"

namespace rollcall {

/// A store whose entries can be changed. `done` is called as in SecretStore::read(). The error codes are
/// `keychain.locked`, `keychain.denied`, `keychain.absent`, `keychain.timeout` and `keychain.failed`.
class WritableStore : public SecretStore
{
public:
    using Done = std::function<void(Result<void>)>;
    /// Creates the entry or replaces its value.
    virtual void write(const QString &name, const Secret &secret, Done done) = 0;
    /// Succeeds if there is no such entry.
    virtual void remove(const QString &name, Done done) = 0;
};

/// `{ "keychain": "NAME" }`: the entry NAME of the service `rollcall` in the desktop's keychain, through QtKeychain.
/// There is no fallback: a locked or missing keychain, or one that does not answer within `deadline`, is an error.
/// QtKeychain reports a locked keychain as a missing entry, so the secret service is queried to tell them apart
/// (QtKeychain 0.13.2 with libsecret, seen with gnome-keyring 42.1).
/// A request cannot be withdrawn, so one that missed its `deadline` may still take effect once the keychain's prompt is
/// answered.
std::unique_ptr<WritableStore> makeWritableKeychain(std::chrono::milliseconds deadline = std::chrono::minutes(1));

} // namespace rollcall
