// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/CborMap.h"
#include "net/TlsFault.h"

namespace rollcall {

/// Writes nothing if there is no fault, as in nearly every entry.
inline void write(MapWriter &out, const TlsFault &fault)
{
    out.text(QLatin1StringView("tls"), tlsReasonName(fault.reason));
    out.text(QLatin1StringView("tlsAbout"), fault.about);
    out.number(QLatin1StringView("tlsAt"), stamp(fault.at));
}

/// A reason added by a newer version is read as none; the rest of the entry still shows that it failed.
inline TlsFault readTlsFault(MapReader &in)
{
    constexpr qint64 Far = qint64(1) << 50; // a certificate may be valid until the year 9999
    return {tlsReasonFromName(in.text(QLatin1StringView("tls"))), in.text(QLatin1StringView("tlsAbout")),
            timeAt(in.number(QLatin1StringView("tlsAt"), -Far, Far))};
}

} // namespace rollcall
