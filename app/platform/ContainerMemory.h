// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <optional>
#include <vector>

namespace rollcall {

/// The memory limits of a container or a systemd unit (cgroup v2).
class ContainerMemory
{
public:
    /// `root` holds `proc` and `sys`.
    explicit ContainerMemory(const QString &root = {});

    /// The bytes that are left under the tightest limit; absent if there is none.
    std::optional<qint64> spare() const;

private:
    std::vector<std::pair<QString, qint64>> m_limits; ///< with the folders of their groups
};

} // namespace rollcall
