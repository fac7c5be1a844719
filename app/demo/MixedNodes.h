// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/ProductCluster.h"

namespace rollcall::demo {

/// One cluster of several products, each with its number of nodes. The first one's proxy is the cluster's.
std::unique_ptr<ProductCluster> mixedScenery(Stage &stage, const std::vector<std::pair<DemoProduct, int>> &shares);

} // namespace rollcall::demo
