// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "stacks/DumpReader.h"
#include "stacks/Places.h"

#include <QDateTime>

namespace rollcall::test {

/// A goroutine dump in the cheap form, with that many in `app.(*Queue).Push` and ten elsewhere.
inline QByteArray leakDump(int leaked)
{
    return QStringLiteral("goroutine profile: total %1\n"
                          "%2 @ 0x1 0x2\n#\t0x1\tchat.example/app.(*Queue).Push+0x1\tqueue.go:1\n"
                          "#\t0x2\tchat.example/app.CreatePost+0x1\tpost.go:1\n\n"
                          "10 @ 0x3\n#\t0x3\tchat.example/jobs.Watch+0x1\tjobs.go:1\n\n")
        .arg(leaked + 10)
        .arg(leaked)
        .toUtf8();
}

/// TargetFacts::dump after the watch has read leakDump(600).
inline DumpSummary leakInspection(const QDateTime &at)
{
    DumpReader reader;
    reader.take(leakDump(600));
    DumpSummary summary = dumpSummary(reader.finish(), {});
    summary.at = at;
    return summary;
}

} // namespace rollcall::test
