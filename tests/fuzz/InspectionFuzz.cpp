// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/Fuzzing.h"
#include "watch/inspection/InspectionReaders.h"
#include "watch/inspection/MachineFigures.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace rollcall;
    const QByteArray output(reinterpret_cast<const char *>(data), qsizetype(size));
    const HostMachine machine{.product = QStringLiteral("mattermost"), .ports = {8065}};
    for (const char *command : {"unit", "hold", "listener", "disks", "memory-kills", "variables", "mounts", "owner",
                                "details", "journal", "services", "files", "age"}) {
        const QJsonObject read = readInspection(QString::fromLatin1(command), QString::fromUtf8(output), machine);
        fuzz::require(!read.contains(u"pid") || read[u"pid"].toString().toInt() > 0);
    }
    MachineFigures figures;
    for (int minute = 0; minute < 100; minute += 10) {
        const auto fact = figures.take(output, QDateTime::fromSecsSinceEpoch(1'800'000'000 + 60 * minute));
        fuzz::require(!fact || (fact->memoryLimit > 0 && fact->diskSeconds >= 0));
    }
    fuzz::require(readPodEvents(output, QStringLiteral("app1")).size() <= 1);
    return 0;
}
