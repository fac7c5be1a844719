// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/state/ClusterState.h"

#include <QCoreApplication>

namespace rollcall {

/// One kind of access, as the Setup page shows it.
struct SetupRow
{
    enum class Kind { Nodes, Credential, Metrics, Proxy, Database, Hosts, Alerts, Recorder };
    enum class Status {
        Open,
        Trouble,  ///< entered, but the user has to do something
        Unproven, ///< entered, but not seen to work right now; an outage is no gap in the setup
        Done,
    };

    Kind kind = Kind::Nodes;
    Status status = Status::Open;
    QString text = {};
    QString found = {};         ///< a value that the nodes have told, and that one click would use
    bool awaitsConsent = false; ///< to the secrets in the file
    bool isDeclined = false;

    bool operator==(const SetupRow &) const = default;

    bool isSettled() const { return isDeclined || status >= Status::Unproven; }
    /// Stable and English.
    QString id() const;
    QString title(const ClusterFile &file) const;
    QString gain(const ClusterFile &file) const;

    /// The rows that the cluster's product has, as far as a watch can judge them: those over ssh are never more than
    /// Unproven.
    static std::vector<SetupRow> of(const ClusterState &state);

    Q_DECLARE_TR_FUNCTIONS(SetupRow)
};

} // namespace rollcall
