// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Secret.h"
#include "health/model/ClusterState.h"
#include "probe/CollectOffer.h"
#include "probe/ProbeResult.h"

#include <QByteArrayView>
#include <QJsonObject>
#include <QObject>
#include <QStringList>
#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace rollcall {

class Redaction;
class SeriesSource;

/// What a bundle gets from the cluster under watch. Implemented by the watch: secrets and requests are combined there,
/// and nothing is sent that nobody agreed to.
class BundleSource : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    /// An exchange in flight. Destroying it ends it without a result.
    class Exchange
    {
    public:
        virtual ~Exchange() = default;
    };
    struct Wish
    {
        std::size_t offer = 0; ///< index into offers()
        /// If positive: the last bytes only. Servers may ignore it.
        qint64 lastBytes = 0;
        QString query;               ///< replaces that of the URL unless it is empty
        Milliseconds timeout{0};     ///< for the whole exchange; zero: as the product has it
        bool isFirstWayOnly = false; ///< do not try the offer's other ways
        /// Receives the body of a successful answer in pieces. `way`: which of the offer's ways it is the answer to.
        /// Returning false ends the exchange.
        std::function<bool(std::size_t way, QByteArrayView piece)> sink;
        /// Runs once, from the event loop. The result has the body only if the answer was no success.
        std::function<void(std::size_t way, HttpResult &&result)> finished;
    };

    /// Whether secrets and the way to the cluster are there, so that requests can be made.
    virtual bool isReady() const = 0;
    /// Whether every target was asked, so that state() can be judged.
    virtual bool isSettled() const = 0;
    /// Never null.
    virtual ClusterStatePtr state() const = 0;
    /// The last answer of each probe, newest first.
    virtual std::vector<ShownAnswer> lastAnswers(TargetId target) const = 0;
    /// Made at the first call after isReady(); the same list from then on.
    virtual const std::vector<CollectOffer> &offers() = 0;
    [[nodiscard]] virtual std::unique_ptr<Exchange> ask(Wish wish) = 0;
    /// By name, what a recording last knows of nodes that do not answer at its end. Reads from disk.
    using LastKnown = std::map<QString, QJsonObject> (*)(const QString &recording, const QStringList &nodes);
    /// May be called on any thread.
    virtual LastKnown lastKnown() const = 0;
    /// The cluster's Prometheus; null if it has none. It ends with the watch.
    virtual SeriesSource *prometheus() const { return nullptr; }

    /// Knows all secrets of the cluster.
    virtual std::shared_ptr<const Redaction> redaction() const = 0;
    /// To prove that none of them is in the archive.
    struct Secrets
    {
        std::vector<Secret> all;
        QStringList openTexts; ///< public, such as the names of nodes
    };
    virtual Secrets secrets() const = 0;

Q_SIGNALS:
    /// isReady() or isSettled() may have changed.
    void progressed();
};

} // namespace rollcall
