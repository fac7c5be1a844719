// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/UpgradeData.h"

namespace rollcall {

/// Which notes an upgrade brings. A change is often brought to older lines of releases later, so that a lower version
/// can have it while a higher one lacks it.
class NoteIndex
{
public:
    /// `notes` is borrowed.
    explicit NoteIndex(const std::vector<UpgradeNote> &notes);

    /// Whether a server of this version has the change.
    bool has(const Version &version, const QString &id) const;
    /// Changes that `to` has and `from` lacks, each once, with its note of the newest patch up to `to`. In the order of
    /// the data.
    std::vector<const UpgradeNote *> between(const Version &from, const Version &to) const;

private:
    using Ports = std::vector<const UpgradeNote *>;
    static bool has(const Version &version, const Ports &ports);

    std::vector<QString> m_order;
    QMap<QString, Ports> m_ports;
};

/// The same of what the changelogs alone say, without what is among the notes already.
std::vector<const UpgradeNote *> changelogBetween(const UpgradeData &data, const Version &from, const Version &to);

} // namespace rollcall
