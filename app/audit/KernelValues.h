// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/HostFacts.h"

#include <QStringList>

namespace rollcall {

/// A kernel setting that differs from the recommendation.
struct KernelDifference
{
    QString name;
    QString value;
    QString wanted;
};

struct KernelVerdict
{
    bool isKnown = false; ///< all recommended settings were in the output
    std::vector<KernelDifference> differences;
};

/// Compares kernel settings with Mattermost's recommendations. Values beyond a recommended minimum are fine.
KernelVerdict judgeKernel(const HostFacts &host);

/// Returns those of `ports` that the kernel may assign to an outgoing connection while the server is stopped, which
/// then keeps the server from starting. Absent if unknown.
std::optional<std::vector<int>> unreservedPorts(const HostFacts &host, const std::vector<int> &ports);

} // namespace rollcall
