// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/Fuzzing.h"
#include "watch/access/AccessFollower.h"
#include "watch/access/AccessLogPlaces.h"

using namespace Qt::StringLiterals;

// The first line is a format, and the rest the output of a command.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace rollcall;
    constexpr qint64 Now = 1'798'761'600'000;
    const QByteArray text(reinterpret_cast<const char *>(data), qsizetype(size));
    const QByteArray output = text.mid(text.indexOf('\n') + 1);
    AccessFollower follower({{QString::fromUtf8(text.left(text.indexOf('\n')).left(300))}, "chat", {"GET /"}});
    for (const LogGrowth &growth :
         {LogGrowth::ofOutput(output, false), LogGrowth::ofOutput(output, true), LogGrowth{{{.text = output}}}}) {
        follower.take(growth, Now, [](const AccessEntry &entry) {
            fuzz::require(entry.at <= Now && entry.seconds >= 0 && entry.path.startsWith('/') &&
                          !entry.path.contains('?'));
        });
    }
    for (const QString &name : {u"container"_s, u"apache"_s, u"haproxy"_s, u"caddy"_s})
        accessLogPlaces(ClusterFile(), {{name, text}});
    return 0;
}
