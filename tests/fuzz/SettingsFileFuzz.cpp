// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/settings/SettingsFile.h"
#include "fuzz/Fuzzing.h"
#include "redaction/Redaction.h"

using namespace rollcall;
using namespace rollcall::fuzz;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    static const Redaction redaction(QByteArray(32, 'k'));
    const QByteArray bytes(reinterpret_cast<const char *>(data), static_cast<qsizetype>(size));
    for (const SettingsFormat &format : SettingsFormat::all()) {
        const FileSettings read = readSettingsFile(format, bytes, redaction);
        require(read.isRead == read.reason.isEmpty());
        require(FileDifference::between({read, FileSettings::fromJson(read.toJson())}).keys.isEmpty());
    }
    return 0;
}
