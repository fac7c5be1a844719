// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/FindingText.h"

#include <optional>

namespace rollcall {

/// Nodes grouped by a value that should be the same on all of them, read from the evidence:
/// `{ value: [names] }` and `majority`.
class Groups
{
public:
    struct Group
    {
        QStringList nodes;
        QString value;
    };

    Groups(const FindingText &subject, QStringView key);

    /// The groups that differ from the majority, or all if there is none; in file order.
    const std::vector<Group> &odd() const { return m_odd; }
    const std::optional<QString> &common() const { return m_common; }
    /// How many nodes have the common value, and whether these are all the remaining nodes: `the other four`,
    /// otherwise `four others`.
    int commonCount() const { return m_commonCount; }
    bool isEveryone() const { return m_isEveryone; }

    /// `10.10.1 on app4 and 10.11.2 on the other four`.
    QString listed() const;

private:
    const FindingText &m_subject;
    std::vector<Group> m_odd;
    std::optional<QString> m_common;
    int m_commonCount = 0;
    bool m_isEveryone = false;
};

} // namespace rollcall
