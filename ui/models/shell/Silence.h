// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/OpenClusters.h"

#include <QCoreApplication>
#include <QHash>

namespace rollcall {

/// Why a cluster's problems may notify nobody at the moment: a pause, maintenance, guided work, acknowledgements.
struct Silence
{
    QStringList phrases;              ///< for the header, such as `maintenance until 08:12`
    QHash<QString, QString> ofTarget; ///< a short form for tiles, by the target's name

    /// Of the past, only a pause is known.
    static Silence of(const OpenClusters &clusters, ClusterKey key);

    Q_DECLARE_TR_FUNCTIONS(Silence)
};

} // namespace rollcall
