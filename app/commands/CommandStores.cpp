// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/CommandStores.h"

#include "secrets/SecretVault.h"
#include "secrets/ServiceStores.h"

#include <QDir>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace rollcall {

CommandStores::CommandStores(const QString &path, std::chrono::milliseconds keychainDeadline)
{
    if (const QString copies = qEnvironmentVariable("ROLLCALL_SECRET_COPIES"); !copies.isEmpty()) {
        m_keychain = makeCopyStore(copies, u"keychain"_s);
        m_environment = makeCopyStore(copies, u"env"_s);
        return;
    }
    const QFileInfo file(path);
    const QDir saved(QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation) + u"/rollcall/clusters"_s);
    m_keychain = SecretVault::ofUser(makeWritableKeychain(keychainDeadline));
    m_environment = !path.isEmpty() && file.absoluteDir() == saved
                        ? makeEnvironmentFileStore(saved.filePath(file.completeBaseName() + u".env"_s))
                        : makeEnvironmentStore();
}

} // namespace rollcall
