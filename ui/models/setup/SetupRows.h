// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "health/wording/summary/Coverage.h"

#include <QCoreApplication>

namespace rollcall {

/// One kind of access, as the Setup page shows it.
struct SetupRow
{
    enum class Kind { Nodes, Credential, Canary, Metrics, Proxy, Database, Hosts, Goroutines, Alerts, Recorder };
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
    bool isOutdated = false; ///< the recorder lacks a change

    bool operator==(const SetupRow &) const = default;

    bool isSettled() const { return isDeclined || status >= Status::Unproven; }
    /// Stable and English.
    QString id() const;
    QString title(const ClusterFile &file) const;
    QString gain(const ClusterFile &file) const;
    /// For the row of the hosts, once their logins are judged: adds how the access log is read.
    void addAccessLog(const ClusterState &state, const QStringList &declined);

    /// The rows that the cluster's product has, as far as a watch can judge them: those over ssh are never more than
    /// Unproven.
    static std::vector<SetupRow> of(const ClusterState &state);
    /// The address that the nodes give their users, unless it is a node's own.
    static QString foundSite(const ClusterState &state);
    /// The row to offer now; absent if all are settled.
    static std::optional<Kind> next(const std::vector<SetupRow> &rows);
    /// The coverage without the gaps that the site cannot close, or whose rows have these ids.
    static std::vector<Coverage> wantedCoverage(const ClusterState &state, const QStringList &declined);

    Q_DECLARE_TR_FUNCTIONS(SetupRow)
};

} // namespace rollcall
