// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/Operations.h"
#include "guide/procedure/PlanValues.h"

namespace rollcall::procedures {

/// Makes a line of a step into the command for one node, with every value in its place and quoted.
class CommandText
{
public:
    /// All are borrowed.
    CommandText(const PlanValues &values, const ClusterFile &file, const TargetSettings &node)
        : m_values(values), m_file(file), m_node(node)
    {}

    /// `procedure.value`: one is missing. `procedure.install`: the script has no form for this installation.
    Result<QString> of(const Operations::Line &line) const;
    /// Where a line runs that is `on` this, as ProcedureCommand names it.
    QString hostOf(const QString &on) const;

private:
    Result<QString> plain(const QString &line) const;
    Result<QString> script(const Operations::Line &line) const;
    Result<void> checkValuesIn(const QString &text) const;

    const PlanValues &m_values;
    const ClusterFile &m_file;
    const TargetSettings &m_node;
};

} // namespace rollcall::procedures
