// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/Fuzzing.h"
#include "history/StoredReadings.h"

using namespace rollcall;
using namespace rollcall::fuzz;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    const LastReadings readings =
        storedreadings::decoded(QByteArray(reinterpret_cast<const char *>(data), qsizetype(size)));
    for (const auto &[name, node] : readings)
        require(node.settings.at > 0 || node.settings.value.digests.isEmpty());
    require(storedreadings::decoded(storedreadings::encoded(readings)).size() == readings.size());
    return 0;
}
