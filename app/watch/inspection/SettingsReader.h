// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redaction/Redaction.h"
#include "watch/inspection/ReaderRunner.h"

namespace rollcall {

/// Reads the nodes' settings files over ssh, as far as that is agreed, and tells their FileSettings together.
class SettingsReader final : public WatchReader
{
public:
    /// `isAskedFor`: also if `rules.investigate` is off.
    SettingsReader(ReaderRunner &runner, bool isAskedFor) : WatchReader(runner), m_isAskedFor(isAskedFor) {}

    /// One English line for each reason why files could not be read.
    QStringList problems() const;

private:
    bool needsState() const override { return false; }
    std::vector<Request> wanted(const ClusterState &state) override;
    void read(const QString &, Visit &visit) override;
    bool ask(const TargetSettings &node, Visit &visit);

    bool m_isAskedFor;
    Redaction m_redaction;
    std::map<QString, FileSettings> m_found, m_told;
};

} // namespace rollcall
