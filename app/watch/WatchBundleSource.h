// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/collect/BundleSource.h"
#include "products/Product.h"
#include "watch/Watch.h"

#include <QPointer>

namespace rollcall {

/// Gives a bundle what the watch knows, and sends the requests that the secret gate allows.
class WatchBundleSource final : public BundleSource
{
    Q_OBJECT

public:
    explicit WatchBundleSource(Watch &watch);

    bool isReady() const override;
    bool isSettled() const override;
    ClusterStatePtr state() const override;
    std::vector<ShownAnswer> lastAnswers(TargetId target) const override;
    const std::vector<CollectOffer> &offers() override;
    std::unique_ptr<Exchange> ask(Wish wish) override;
    LastKnown lastKnown() const override;
    std::shared_ptr<const Redaction> redaction() const override;
    Secrets secrets() const override;
    SeriesSource *prometheus() const override;

private:
    class Asking;

    QPointer<Watch> m_watch;
    ClusterStatePtr m_state;                              ///< the last one, in case the watch ends first
    mutable std::shared_ptr<const Redaction> m_redaction; ///< the last copy, for the same reason; never null
    mutable Secrets m_secrets;                            ///< the same
    std::vector<CollectOffer> m_offers;
    std::vector<ProbeSpecPtr> m_specs; ///< as m_offers
    bool m_hasOffers = false;
};

} // namespace rollcall
