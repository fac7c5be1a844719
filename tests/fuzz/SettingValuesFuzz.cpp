// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/Fuzzing.h"
#include "redaction/Redaction.h"
#include "redaction/SettingValues.h"

#include <QJsonDocument>

using namespace rollcall;
using namespace rollcall::fuzz;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    static const Redaction redaction(QByteArray(32, 'k'));
    const QByteArray bytes(reinterpret_cast<const char *>(data), static_cast<qsizetype>(size));
    const ExportedConfiguration exported = exportedConfiguration(bytes, redaction);
    require(!exported.isReadable || exported.bytes == bytes || QJsonDocument::fromJson(exported.bytes).isObject());
    exportedClientConfiguration(bytes, redaction);
    isOriginOnly(bytes);
    for (const char *path : {"ServiceSettings.SiteURL", "ServiceSettings.AllowCorsFrom", "CacheSettings.RedisAddress"})
        exportedSetting(QString::fromLatin1(path), QString::fromUtf8(bytes), redaction);
    return 0;
}
