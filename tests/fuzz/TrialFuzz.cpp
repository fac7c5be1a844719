// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/Fuzzing.h"
#include "guide/plan/TrialWording.h"
#include "trial/TrialReader.h"

using namespace rollcall;
using namespace rollcall::fuzz;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    const QByteArray input(reinterpret_cast<const char *>(data), qsizetype(size));
    TrialReader reader;
    for (const QByteArray &line : input.split('\n'))
        reader.take(line);
    for (const Result<TrialResult> &result : {reader.result({}), parseTrialResult(input)}) {
        if (!result)
            continue;
        require(trialRows(result.value(), 3).size() <= 3);
        for (const PlanOutline::Line &line : trialLines(result.value()))
            require(!QString(line.text + line.details.join(u' ')).contains(u'\033'));
    }
    return 0;
}
