// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"
#include "watch/Watch.h"

#include <QDir>

namespace rollcall {

/// What discovery and the connection test work with. All of it must outlive them.
struct SetupMeans
{
    Clock &clock;
    HttpClient &http;
    SecretStores secrets = {};
    const Agreements *agreements = nullptr; ///< null: nothing is agreed yet
    QString sshProgram = QStringLiteral("ssh");
    /// Only read, to suggest jump hosts.
    QString sshConfiguration = QDir::homePath() + QStringLiteral("/.ssh/config");
    Wording::Language language = Wording().language();
    /// What a recorder on this computer runs; empty: this program.
    QString ownProgram = {};
};

} // namespace rollcall
