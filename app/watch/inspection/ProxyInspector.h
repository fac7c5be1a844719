// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/TailFetch.h"
#include "watch/inspection/HostInspector.h"

namespace rollcall {

/// Looks at the proxy over ssh, as far as that is agreed. The topic `proxy` gets the result of readProxy(), and a
/// `reason` if something could not be read.
class ProxyInspector final : public Inspector
{
public:
    ProxyInspector(Watch &watch, Clock &clock, const Watch::Options &options, HostInspector::Tell tell);

    bool lookOnce() override;
    /// Follows a request at the next chance, although no finding is about the proxy.
    void noteDoubt() { m_hasDoubt = true; }

private:
    void begin(const HostMachine &machine);
    void finish();
    void report();

    Watch &m_watch;
    Clock &m_clock;
    bool m_isOneRound;
    HostInspector::Tell m_tell;
    std::function<bool(const HostMachine &, const HostCommand &)> m_isAgreed;
    std::unique_ptr<HostCollection> m_collection; ///< while it is under way
    std::unique_ptr<Timer> m_end;

    // Of the last look.
    std::optional<TimePoint> m_at;
    QSet<Code> m_symptoms;
    QByteArray m_output;
    QMap<QString, QByteArray> m_outputs;
    QByteArray m_loaded;    ///< the last configuration that the proxy was using
    QByteArray m_formerWay; ///< the output of WayCommand in the look before
    QString m_reason;
    std::optional<ProxyErrors> m_errors; ///< that were last judged
    qsizetype m_asked = 0;
    bool m_hasDoubt = false;
    bool m_hasEnded = false;
    bool m_hasRun = false; ///< a command has run to its end
};

} // namespace rollcall
