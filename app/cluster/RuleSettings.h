// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMap>
#include <QString>
#include <chrono>
#include <optional>

namespace rollcall {

struct Rules
{
    std::chrono::milliseconds clockSkew{2000};
    std::chrono::milliseconds slow{2000};
    std::optional<int> goroutineThreshold;
    double peerFactor = 3;
    double errorFactor = 3;
    std::chrono::milliseconds tlsWarning{std::chrono::hours(24 * 30)};
    std::chrono::milliseconds tlsCritical{std::chrono::hours(24 * 7)};
    std::chrono::milliseconds deliverySlow{2000};
    std::chrono::milliseconds upgradeLimit{std::chrono::hours(2)};
    std::chrono::milliseconds replicaLag{30000};
    std::chrono::milliseconds logInterval{120000}; ///< between readings of the logs while nothing is wrong; 0: none
    bool investigate = true;                       ///< whether a problem may cause extra requests
    QMap<QString, QString> severity;               ///< finding code to `info`, `warning` or `critical`
    bool operator==(const Rules &) const = default;
};

} // namespace rollcall
