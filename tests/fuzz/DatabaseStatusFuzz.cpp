// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/Fuzzing.h"
#include "guide/plan/Failover.h"
#include "health/model/Blockages.h"
#include "health/model/Databases.h"
#include "products/PostgresStatus.h"
#include "products/mattermost/Mattermost.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace rollcall;
    const QByteArray json(reinterpret_cast<const char *>(data), qsizetype(size));
    fuzz::require(mattermost::readJobs(json).facts.size() <= 1);
    for (const QString &value : standbyValues(QString::fromUtf8(json), QStringLiteral("db1")))
        fuzz::require(!value.isEmpty() && !value.contains(u'\n'));
    if (const std::vector<Fact> facts = readPostgresStatus(json); !facts.empty()) {
        const auto &status = std::get<DatabaseFact>(facts.front());
        for (const DatabaseFact::Wait &wait : status.waits)
            fuzz::require(!sessionSummary(rootBlocker(status, wait)).contains(u'\n'));
        DatabaseTrail trail;
        extendBlockages(trail, status, {});
        for (const Blockage &each : trail.blockages)
            fuzz::require(each.holder != Blockage::Holder::Client || (each.root.isClient && !each.root.isWaiting));
    }
    return 0;
}
