// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/AlertCall.h"

namespace rollcall {

/// Sends one test message through a channel of a cluster file, past its queue.
class ChannelTest final : public QObject
{
public:
    /// `done`: see AlertCall. `pages`: for PagerDuty, the test is critical and stays open.
    ChannelTest(AlertMeans means, ClusterFile file, const AlertChannel &channel, AlertCall::Done done,
                bool pages = false);

    /// See ChannelAccess::isOn(). Known once it is done.
    bool isOnCluster() const { return m_isOnCluster; }

private:
    void send();

    AlertMeans m_means;
    ClusterFile m_file;
    AlertCall::Done m_done;
    ChannelSecrets m_secrets;
    std::unique_ptr<AlertCall> m_call;
    bool m_pages;
    bool m_isOnCluster = false;
};

} // namespace rollcall
