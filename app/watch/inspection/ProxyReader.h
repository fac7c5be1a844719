// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/LogTails.h"

#include <QPointer>

namespace rollcall {

/// Looks at the proxy over ssh, as far as that is agreed, and tells a ProxyFact.
class ProxyReader final : public WatchReader
{
public:
    ProxyReader(ReaderRunner &runner, LogTails &logs);

    /// Follows a request at the next chance, although no finding is about the proxy.
    void noteDoubt() { m_hasDoubt = true; }

private:
    std::vector<Request> wanted(const ClusterState &state) override;
    void read(const QString &target, Visit &visit) override;
    void forget(const QString &target) override;
    QSet<Code> symptomsIn(const ClusterState &state) const;
    void conclude();
    void report();

    LogTails &m_logs;
    QPointer<Visit> m_visit; ///< until it is concluded
    Milliseconds m_pause{};
    bool m_hasDoubt = false;

    // Of the last look.
    QString m_target; ///< empty: there was none
    QSet<Code> m_symptoms;
    QMap<QString, QByteArray> m_outputs;
    QByteArray m_loaded;    ///< the last configuration that the proxy was using
    QByteArray m_formerWay; ///< the output of WayCommand in the look before
    QString m_reason;
    std::optional<ProxyErrors> m_errors; ///< that were last judged
    qsizetype m_asked = 0;
    bool m_hasRun = false; ///< a command has run to its end
};

} // namespace rollcall
