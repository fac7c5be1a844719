// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/RehearsalClient.h"

namespace rollcall {

class GuideSessions;

/// The window's part in the rehearsal. What an earlier run did to the built-in cluster lasts only while there is a
/// procedure to continue.
class WindowRehearsal final : public RehearsalClient
{
    Q_OBJECT

public:
    /// `product` and `release`: see Options.
    WindowRehearsal(Clock &clock, GuideSessions &guide, const QString &product, const QString &release);

Q_SIGNALS:
    /// Follows opened(), once it is settled which cluster to watch. Empty if its file cannot be read.
    void ready(const QByteArray &clusterFile);
    /// The procedure for which it was kept has been set aside, so it should be started anew.
    void abandoned();

private:
    void examine();

    GuideSessions &m_guide;
    bool m_wasRenewed = false;
    bool m_isKept = false; ///< for an interrupted procedure
};

} // namespace rollcall
