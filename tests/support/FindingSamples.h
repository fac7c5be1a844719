// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Finding.h"

#include <vector>

namespace rollcall::test {

inline constexpr int SampleNodes = 4;

/// A cluster with the nodes app1 to app4 and a proxy; Mattermost unless another product is given.
ClusterFile sampleFile(const QString &product = QStringLiteral("mattermost"));

struct FindingSample
{
    QString product;
    Finding finding;
};

/// Findings with every code and every variant of evidence that the rules produce, to check their texts in each
/// language. Add a sample here for each new code.
const std::vector<FindingSample> &findingSamples();

} // namespace rollcall::test
