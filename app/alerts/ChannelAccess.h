// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/AlertMeans.h"
#include "cluster/ExtraSettings.h"
#include "trust/SecretReader.h"

namespace rollcall {

/// A channel with its secrets.
struct ChannelAccess
{
    AlertChannel channel;
    QString httpProxy;
    Secret url = {};
    Secret password = {};
    Secret clientKey = {};
    Secret key = {};

    bool operator==(const ChannelAccess &) const = default;
    /// Where its requests go; may be a secret.
    QUrl address() const;
    /// Whether `url` has the form that the kind needs.
    bool hasUsableUrl() const;
    /// Whether its messages go to the cluster that they are about.
    bool isOn(const ClusterFile &file) const;
};

/// Where its secret is kept, or its recipients.
QString channelPlace(const AlertChannel &channel);
/// Names a channel without giving its secret away: `chat (file /etc/hook)`.
QString channelLabel(const AlertChannel &channel);

/// Reads the secrets of one channel, if all that it sends was agreed.
class ChannelSecrets
{
public:
    /// `progressed` is never called from within the constructor.
    ChannelSecrets(const AlertMeans &means, const ClusterFile &file, const AlertChannel &channel,
                   std::function<void()> progressed);

    bool isPending() const { return m_reader && !m_reader->isComplete(); }
    Result<ChannelAccess> access() const;

private:
    ChannelAccess m_bare;
    std::unique_ptr<SecretReader> m_reader; ///< null: not agreed
};

} // namespace rollcall
