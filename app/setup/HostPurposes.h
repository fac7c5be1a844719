// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

#include <QCoreApplication>

namespace rollcall {

/// The commands on a cluster's hosts that serve one purpose, for the person who agrees to them.
struct HostPurpose
{
    QString title;
    QStringList commands = {}; ///< as in the agreement, each once

    /// Always the same purposes in the same order; some may have no commands.
    static std::vector<HostPurpose> of(const ClusterFile &file);

    Q_DECLARE_TR_FUNCTIONS(HostPurpose)
};

} // namespace rollcall
