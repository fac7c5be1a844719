// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "health/model/Finding.h"
#include <map>
#include <vector>

namespace rollcall {

/// Tells which findings follow from others, by the table in Explanations.cpp.
class Causes
{
public:
    /// The arguments must outlive this object.
    Causes(const ClusterFile &file, const std::vector<Finding> &findings);
    Causes(const ClusterFile &, std::vector<Finding> &&) = delete;

    /// The finding that explains this one; of several, the one closest to the root cause. Null if there is none.
    const Finding *causeOf(const Finding &effect, Severity atLeast = Severity::Unknown) const;
    /// Whether a finding of at least the same severity explains this one, so that it adds no alarm.
    bool cover(const Finding &effect) const;

    /// Whether each of its nodes has something that may explain it.
    bool isAccountedFor(const Finding &effect) const;
    const std::vector<TargetId> &cutOffBy(const Finding &split) const { return m_cutOff.at(&split); }
    bool isNoNodeServing() const;

private:
    const ClusterFile &m_file;
    std::multimap<TargetId, const Finding *> m_byTarget;
    std::vector<const Finding *> m_examples;                   ///< the first few of each code
    std::map<const Finding *, std::vector<TargetId>> m_cutOff; ///< by split
    std::size_t m_unableNodes = 0;                             ///< that cannot serve
};

bool takesNodeAway(Code code);
/// The same, unless only a certificate stands in the way.
bool stopsServing(Code code);

/// Whether the catalogue lets a finding with the first code explain one with the second.
bool mayExplain(Code cause, Code effect);
/// Whether two findings from logs give the same reason, such as a database's error in its own log and a client's.
bool hasSameReason(const Finding &one, const Finding &other);
/// How much later than its effects a fault may be noticed.
Milliseconds timeToNotice(const ClusterFile &file, Code code);

} // namespace rollcall
