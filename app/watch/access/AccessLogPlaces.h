// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

namespace rollcall {

/// Where an access log may be.
struct AccessLogPlace
{
    QString path = {}; ///< empty: the container's output, or the journal
    QString container = {};
    QString unit = {}; ///< in the journal
    QStringList formats = {};
    bool isOff = false;
    bool isFiltered = false; ///< it may hold nothing but failures
    int rank = 0;            ///< higher is likelier

    QString name() const { return !path.isEmpty() ? path : container.isEmpty() ? unit : container; }
    bool operator==(const AccessLogPlace &) const = default;
};

/// By the cluster file and the outputs of the commands that look for the log, such as `nginx`. The likeliest is first.
std::vector<AccessLogPlace> accessLogPlaces(const ClusterFile &file, const QMap<QString, QByteArray> &outputs);

} // namespace rollcall
