// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Utc.h"
#include "support/FindingSamples.h"

namespace rollcall::test {

struct SampleList
{
    void add(Code code, const std::vector<int> &targets, const Evidence &evidence = {},
             const QString &product = QStringLiteral("mattermost"));

    std::vector<FindingSample> samples;
};

void addNodes(SampleList &all);
void addParts(SampleList &all);
void addCluster(SampleList &all);
void addDifferences(SampleList &all);
void addAccess(SampleList &all);
void addLoad(SampleList &all);
void addLogs(SampleList &all);
/// One for each reason why TLS fails, with all the evidence that the rule provides.
void addTlsFaults(SampleList &all);

} // namespace rollcall::test
