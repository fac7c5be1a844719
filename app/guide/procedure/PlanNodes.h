// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/Templates.h"

namespace rollcall::procedures {

/// Who takes part in one plan, and in which order.
struct PlanNodes
{
    QMap<QString, TargetSettings> settings; ///< by name
    QStringList order;
    QString kept;         ///< the node that goes on serving
    QString named;        ///< by the user; may be empty
    QStringList upgraded; ///< they have the new version already

    /// `procedure.node` if the request names an unknown node, or there are too few.
    static Result<PlanNodes> choose(const QString &product, const ProcedureTemplate &procedure, const ClusterFile &file,
                                    const ProcedureRequest &request);

    /// `name` must be in `settings`.
    const TargetSettings &operator[](const QString &name) const { return *settings.constFind(name); }
    QStringList withoutUpgraded(QStringList nodes) const;
    /// The nodes for each time that the part is done.
    QList<QStringList> groupsOf(const Part &part) const;
    /// For the ids of steps. Short, however many there are.
    QString groupName(const QStringList &nodes) const;
    /// Whether a node that is not `away` can stand in for this one.
    bool hasPeer(const QString &node, const QStringList &away = {}) const;
};

} // namespace rollcall::procedures
