// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "secrets/SecretStore.h"
#include "trust/SecretStores.h"

namespace rollcall {

/// Where a command reads the secrets of one cluster file. A saved cluster also has the variables of its service. With
/// ROLLCALL_SECRET_COPIES, the copies that Setup put into that folder stand in for keychain and variables.
class CommandStores
{
public:
    explicit CommandStores(const QString &path, std::chrono::milliseconds keychainDeadline = std::chrono::minutes(1));

    SecretStores all() const { return {m_keychain.get(), m_environment.get(), m_files.get()}; }

private:
    std::unique_ptr<SecretStore> m_keychain;
    std::unique_ptr<SecretStore> m_environment;
    std::unique_ptr<SecretStore> m_files = makeFileStore();
};

} // namespace rollcall
