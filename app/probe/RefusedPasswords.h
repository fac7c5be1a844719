// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Secret.h"

#include <map>
#include <optional>
#include <vector>

namespace rollcall {

class ClusterFile;

/// The passwords that a cluster has refused. Servers lock an account after a few wrong ones, so none is sent to the
/// same place again until it changes or a person asks for it.
class RefusedPasswords
{
public:
    /// Where a cluster's refusals are stored, given the file of agreements. Empty if that path is.
    static QString folderFor(const ClusterFile &file, const QString &agreementsPath);

    /// Continues with the refusals in this folder. Until then, or if it is empty, they last as long as this object.
    void setFolder(const QString &folder);
    /// `login` holds the user and the password, in any form. Returns the reason that add() got, if `place` has refused
    /// it.
    std::optional<QString> refusalOf(const QString &place, const Secret &login);
    void add(const QString &place, const Secret &login, const QString &reason = {});
    /// Allows one more attempt with each. Returns whether there were any.
    bool forget();

private:
    struct Refusal
    {
        QString reason;
        bool isStored = false;
    };
    QString fileNameOf(const QString &place, const Secret &login);

    QString m_folder;
    std::map<QString, Refusal> m_refusals;                ///< by file name
    std::vector<std::pair<Secret, QByteArray>> m_digests; ///< by login, because they are slow to compute
};

} // namespace rollcall
