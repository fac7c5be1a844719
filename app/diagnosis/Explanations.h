// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "health/model/Finding.h"

#include <span>

namespace rollcall {

class Causes;

/// Two findings, of which the first may explain the second.
struct Pairing
{
    const ClusterFile &file;
    const Causes &all;
    const Finding &cause;
    const Finding &effect;
};

/// A row of the table of what explains what. The first row that decides counts.
struct Explanation
{
    using Filter = bool (*)(const Finding &);
    using Condition = bool (*)(const Pairing &);

    /// What it says of the causes and effects that it covers.
    enum class Says {
        If,     ///< they belong together if the condition holds; otherwise later rows decide
        OnlyIf, ///< the condition decides
        NotIf,  ///< they are apart if the condition holds; otherwise later rows decide
    };
    enum class Timing {
        Any,
        CauseFirst, ///< the cause began first, or was only noticed later
        InFiles,    ///< opened files show when both began and ended
    };

    const char *name = nullptr;
    Filter causes = nullptr; ///< null: any
    Filter effects = nullptr;
    Says says = Says::If;
    Timing timing = Timing::Any;
    Condition condition = nullptr; ///< null: it always holds
};

/// The row by which the cause explains the effect; null if it does not.
const Explanation *explanationOf(const Pairing &pair);

/// Leaves out the row with this name from now on, to see which results need it. Call it before any other thread runs.
void switchOffExplanation(QLatin1StringView name);

/// Whether the effect is a node's fault as users get it through the proxy.
bool isPassedOnByProxy(const Pairing &pair);

} // namespace rollcall
