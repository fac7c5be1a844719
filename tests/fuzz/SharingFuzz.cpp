// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/sharing/AlertSilences.h"
#include "alerts/sharing/SharedLines.h"
#include "fuzz/Fuzzing.h"
#include "guide/rollout/SharedWork.h"

using namespace rollcall;
using namespace rollcall::fuzz;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    SharedLines lines;
    if (lines.take(QByteArray(reinterpret_cast<const char *>(data), qsizetype(size))) <= 0)
        return 0;
    const QDateTime now = QDateTime::fromSecsSinceEpoch(1'800'000'000);
    const AlertSilences told = AlertSilences::from(lines.received()[u"silences"].toObject());
    AlertSilences merged;
    merged.merge(told, now);
    for (const MaintenanceWindow &window : merged.maintenance)
        require(!told.removed.contains(window.id) &&
                std::ranges::count(merged.maintenance, window.id, &MaintenanceWindow::id) == 1);
    for (const PlannedWork::Work &work : SharedWork::from(lines.received()[u"work"].toObject()).work.works)
        require(work.until.isValid());
    return 0;
}
