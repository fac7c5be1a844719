// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/ChannelTest.h"
#include "alerts/AlertText.h"
#include "cluster/ExtraSettings.h"

namespace rollcall {

ChannelTest::ChannelTest(AlertMeans means, ClusterFile file, const AlertChannel &channel, AlertCall::Done done,
                         bool pages)
    : m_means(std::move(means)),
      m_file(std::move(file)),
      m_done(std::move(done)),
      m_secrets(m_means, m_file, channel, [this] { send(); }),
      m_pages(pages && channel.isPager())
{
    QMetaObject::invokeMethod(
        this, [this] { send(); }, Qt::QueuedConnection);
}

void ChannelTest::send()
{
    if (m_secrets.isPending() || !m_done)
        return;
    const AlertCall::Done done = std::exchange(m_done, nullptr);
    const Result<ChannelAccess> access = m_secrets.access();
    if (!access)
        return done({false, access.error().message});
    m_isOnCluster = access.value().isOn(m_file);
    QJsonObject alert = testAlert(m_file.name, m_means.clock.utc());
    if (m_pages)
        alert.insert(u"pages", true);
    m_call = std::make_unique<AlertCall>(m_means, access.value(), alert, [done](AlertReceipt receipt) {
        receipt.isAccepted = receipt.isAccepted && !receipt.lacksRecipients;
        done(receipt);
    });
}

} // namespace rollcall
