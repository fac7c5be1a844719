// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once
#include "health/model/ClusterState.h"

#include <utility>
#include <vector>

namespace rollcall::precompiled {

/// Never called. Has the compiler make what copies, moves and stores the large values once, in the precompiled header.
template <class T>
void use()
{
    T value;
    std::vector<T> all;
    T copy = value;
    value = copy;
    all.push_back(value);
    all.push_back(std::move(copy));
    value = T();
    all = std::vector<T>(all);
}
inline void useAll()
{
    use<ClusterFile>();
    use<Finding>();
    use<Observation>();
    use<TargetState>();
}

} // namespace rollcall::precompiled
