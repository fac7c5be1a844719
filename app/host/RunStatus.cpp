// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "host/RunStatus.h"

#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {
constexpr std::array StatusNames{"running"_L1,  "exited"_L1,      "cancelled"_L1, "timeout"_L1,        "killed"_L1,
                                 "rebooted"_L1, "not-started"_L1, "no-record"_L1, "needs-password"_L1, "abandoned"_L1};
static_assert(StatusNames.size() == std::size_t(RunStatus::Abandoned) + 1);
} // namespace

QString runStatusName(RunStatus status)
{
    return StatusNames[std::size_t(status)];
}

std::optional<RunStatus> runStatusFromName(const QString &name)
{
    const auto *found = std::find(StatusNames.begin(), StatusNames.end(), name);
    return found == StatusNames.end() ? std::nullopt : std::optional(RunStatus(found - StatusNames.begin()));
}

} // namespace rollcall
