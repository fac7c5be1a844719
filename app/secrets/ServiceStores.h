// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "secrets/SecretStore.h"

namespace rollcall {

// Where the recording service finds the secrets that a desktop has in its keychain or its environment.

/// The file name for the copy of a secret. `kind` is `keychain`, `env` or `file`.
QString nameOfCopy(const QString &kind, const QString &name);
/// Reads the copies of that kind in the folder.
std::unique_ptr<SecretStore> makeCopyStore(const QString &folder, const QString &kind);
/// The value that an EnvironmentFile gives a variable, or an empty one.
/// By the rules of systemd.exec(5), so that a test fails where the service would: `export` is not understood.
Secret assignedValue(const QByteArray &text, const QString &name);
/// Like makeEnvironmentStore(). A variable that is not set is looked up in this EnvironmentFile of systemd.
std::unique_ptr<SecretStore> makeEnvironmentFileStore(const QString &path);

} // namespace rollcall
