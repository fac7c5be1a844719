// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/Fuzzing.h"
#include "guide/plan/ReleaseFeed.h"

using namespace rollcall;
using namespace rollcall::fuzz;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    static const UpgradeData before = loadUpgradeData(QStringLiteral("mattermost"), {}).value().data;
    const Result<ReleaseFeed> feed =
        ReleaseFeed::parse(QByteArray(reinterpret_cast<const char *>(data), qsizetype(size)), before.product);
    if (!feed)
        return 0;
    std::ignore = feed.value().checkAgainst(before, before.asOf.addYears(1).startOfDay());
    UpgradeData after = before;
    feed.value().applyTo(after);
    require(after.asOf == before.asOf && std::ranges::is_sorted(after.releases, {}, &Release::minor));
    for (const Release &each : after.releases) {
        const Release *known = before.release(each.minor);
        require(each.latest.isSameRelease(each.minor));
        require(known ? known->latest <= each.latest && known->isExtended == each.isExtended &&
                            known->described == each.described && known->sha256 == each.sha256
                      : !each.described && each.sha256.isEmpty());
    }
    return 0;
}
