// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/Fuzzing.h"
#include "secrets/ServiceStores.h"

using namespace Qt::StringLiterals;
using namespace rollcall;
using namespace rollcall::fuzz;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    const QByteArray input(reinterpret_cast<const char *>(data), qsizetype(size));
    require(assignedValue(input, u"TOKEN"_s).isEmpty() || input.contains("TOKEN"));

    // Any text comes back from between quotes, and hides no later variable.
    const QByteArray value = QString::fromUtf8(input).toUtf8();
    const QByteArray file = "TOKEN=\"" + QByteArray(value).replace('\\', "\\\\").replace('"', "\\\"") + "\"\nNEXT=1\n";
    require(assignedValue(file, u"TOKEN"_s).reveal() == value);
    require(assignedValue(file, u"NEXT"_s).reveal() == "1");
    return 0;
}
