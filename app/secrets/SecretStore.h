// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "base/Secret.h"

#include <QString>
#include <chrono>
#include <functional>
#include <memory>

namespace rollcall {

/// Reads secrets by name. There is one store for each kind of place; the cluster file only names the place.
/// Asynchronous, because a keychain may have to ask the user first.
class SecretStore
{
public:
    virtual ~SecretStore() = default;
    /// Calls `done` exactly once, but never from within this call, and not at all after the store is destroyed. The
    /// error says what is missing and where, without any value.
    virtual void read(const QString &name, std::function<void(Result<Secret>)> done) = 0;
};

/// `{ "env": "VARIABLE" }`. An unset or empty variable is an error.
std::unique_ptr<SecretStore> makeEnvironmentStore();

/// `{ "file": "PATH" }`: a regular file of mode 0600 or stricter, at most 64 KiB; one trailing line break is removed.
/// It must belong to the user who runs the program, and the path must not end in a symbolic link.
std::unique_ptr<SecretStore> makeFileStore();

} // namespace rollcall
