// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/state/FileSettings.h"
#include "host/SshAccess.h"
#include "redaction/Redaction.h"
#include "watch/Watch.h"

#include <map>

namespace rollcall {

/// Reads the nodes' settings files over ssh, as far as that is agreed: once in a single round, and otherwise every few
/// minutes. Tells all of them together, under SettingsTopic.
class SettingsInspector final : public QObject
{
public:
    using Tell = std::function<void(const QString &node, const InspectionFact &)>;

    SettingsInspector(Watch &watch, HostAccess &hosts, Clock &clock, const Watch::Options &options, Tell tell,
                      std::function<void()> done);

    /// Also where it failed recently.
    void readNow();
    /// Unless they were just read.
    void refresh();
    bool isBusy() const { return !m_visits.empty(); }
    /// One English line for each reason why files could not be read.
    QStringList problems() const;

private:
    struct Visit
    {
        std::unique_ptr<HostCollection> collection;
        QByteArray output;
        std::optional<FileSettings> result;
    };

    void read();
    bool visit(const TargetSettings &node);
    void finish();
    void tick();

    Watch &m_watch;
    Clock &m_clock;
    bool m_isOneRound;
    bool m_isAskedFor;
    Tell m_tell;
    std::function<void()> m_done;
    SshAccess::IsAgreed m_isAgreed;
    HostAccess &m_hosts;
    Redaction m_redaction;
    std::map<QString, Visit> m_visits;
    std::map<QString, FileSettings> m_told;
    std::map<QString, TimePoint> m_notBefore;
    TimePoint m_readAt;
    std::unique_ptr<Timer> m_timer;
};

} // namespace rollcall
