// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "secrets/SecretStore.h"

namespace rollcall {

/// The three places where secrets can be stored. Shared by all watches; in tests, any may be null.
struct SecretStores
{
    SecretStore *keychain = nullptr;
    SecretStore *environment = nullptr;
    SecretStore *file = nullptr;
};

} // namespace rollcall
