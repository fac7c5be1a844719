// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/UpgradeData.h"
#include "health/wording/Wording.h"

#include <QJsonValue>

namespace rollcall {

/// What the vendor's changelogs say of the patches between two versions. A release that they do not cover is unknown,
/// not harmless.
struct PatchContents
{
    int securityReleases = 0;
    PatchStatement::Severity highest = PatchStatement::Severity::None;
    bool isComplete = false;  ///< every release on the way is covered
    bool keepsSchema = false; ///< each of them says that it does not change the database
    QStringList migrating;    ///< the patches that are known to change it

    static PatchContents between(const UpgradeData &data, const Version &from, const Version &to);
    /// Empty if nothing is known.
    QString securityText(const Wording &wording) const;
    /// Null if nothing is known.
    QJsonValue securityJson() const;
};

} // namespace rollcall
