// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/ApiRequest.h"
#include "history/samples/Series.h"
#include "watch/Watch.h"

#include <QObject>
#include <QString>
#include <QStringList>
#include <vector>

namespace rollcall {

class BundleSource;
class ClusterAlerts;
class ClusterHistory;
class LogTails;

/// The open clusters as seen by the window: their snapshots, and the available operations. Separates window and engine,
/// so that pages and models can be tested with hand-made states.
class OpenClusters : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    /// In the order in which they were opened.
    virtual std::vector<ClusterKey> keys() const = 0;
    bool contains(ClusterKey key) const;
    /// Worst state first, otherwise like keys().
    std::vector<ClusterKey> worstFirst() const;

    /// The latest snapshot; never null. This and all functions below need the key of an open cluster.
    virtual ClusterStatePtr state(ClusterKey key) const = 0;
    /// The path of the cluster file; empty if there is none.
    virtual QString path(ClusterKey key) const = 0;
    /// A notice to show at the top of every page about this cluster; empty for none.
    virtual QString notice(ClusterKey key) const = 0;
    /// A prefix for the window title; empty for none.
    virtual QString caption() const { return {}; }
    /// Whether this is a recording or the past of a live cluster. Then the time is the selected moment, and nothing can
    /// be changed.
    virtual bool isRecorded() const { return false; }
    /// Whether this is a recording without a past, such as that of a bundle of a cluster that nobody watched.
    virtual bool isOneMoment() const { return false; }
    /// Why the cluster cannot be probed or paused, as a message for the user; empty if it can.
    virtual QString whyNotAsked(ClusterKey) const { return {}; }
    /// One line for each secret that could not be read, without its value.
    virtual QStringList secretErrors(ClusterKey key) const = 0;
    /// The last complete answer of each probe of a target, newest first.
    virtual std::vector<ShownAnswer> lastAnswers(ClusterKey key, TargetId target) const = 0;

    /// What a troubleshooting bundle is collected from; null if the cluster cannot be asked anything.
    virtual std::unique_ptr<BundleSource> bundleSource(ClusterKey) const;

    /// The ends of the nodes' logs; null if the cluster cannot be asked anything.
    virtual LogTails *logs(ClusterKey) const { return nullptr; }
    /// What sends to the channels of its file; null if nothing can.
    virtual ClusterAlerts *alerts(ClusterKey) const { return nullptr; }
    /// The stored history; null if there is none.
    virtual ClusterHistory *history(ClusterKey) const { return nullptr; }

    /// The secrets and requests in the cluster's file that the user has not agreed to yet; may be empty.
    virtual AgreementRequest awaited(ClusterKey) const { return {}; }
    /// Whether the watch goes without something until the user agrees.
    bool awaitsAgreement(ClusterKey key) const;
    /// The commands on the nodes' machines that the user has not agreed to yet; may be empty.
    virtual AgreementRequest awaitedForHosts(ClusterKey) const { return {}; }
    /// Records the user's agreement. If saving it fails, it still holds until the program ends, and the error can be
    /// shown to the user.
    virtual Result<void> agree(const std::vector<Agreement> &) { return {}; }
    /// Call after the user has edited this file in the window, and before opening or reloading it: what is new in it
    /// counts as agreed. `before` is the previous content, if there was any.
    virtual Result<void> agreeToOwnChange(const QString &, const std::optional<ClusterFile> &) { return {}; }

    virtual void probeNow(ClusterKey key, TargetId target) = 0;
    /// See Watch::testNow().
    virtual void testNow(ClusterKey) {}
    /// See Watch::post().
    virtual Job post(ClusterKey, const QString &node, const QString &path, std::function<void(api::Answer &&)> done);
    /// See Watch::retryLogins().
    virtual void retryLogins(ClusterKey) {}
    virtual void setPaused(ClusterKey key, bool isPaused) = 0;
    /// Returns the existing key if the file is already open. Errors can be shown to the user.
    virtual Result<ClusterKey> open(const QString &path) = 0;
    virtual void close(ClusterKey key) = 0;
    /// Loads the changed file.
    virtual Result<void> reload(ClusterKey key) = 0;

    /// The source of the cluster's time series; nullptr if no history is kept. Lives as long as the cluster is open.
    virtual SeriesSource *series(ClusterKey) const { return nullptr; }
    /// Why no history can be kept, as a message for the user; empty if there is no problem.
    virtual QString historyTrouble(ClusterKey) const { return {}; }
    /// Saves the threshold to the cluster file and applies it. Errors can be shown to the user.
    virtual Result<void> setGoroutineThreshold(ClusterKey key, int threshold);

    /// The engine's time, from which displayed ages are calculated.
    virtual TimePoint now() const = 0;

    /// Saves how the product is installed, which decides the suggested commands. Errors can be shown to the user.
    virtual Result<void> setInstall(ClusterKey key, const InstallSettings &install);
    /// Saves how long the history is kept, and deletes what is older. Errors can be shown to the user.
    virtual Result<void> setRetention(ClusterKey key, const Retention &retention);
    /// Tells the watch which work is planned, so that it does not take it for a fault. Replaces what was told before.
    virtual void expect(ClusterKey, const PlannedWork &) {}
    /// Text that a person typed, without the cluster's secrets.
    virtual QString withoutSecrets(ClusterKey, const QString &text) const { return text; }

Q_SIGNALS:
    void opened(rollcall::ClusterKey key);
    /// Its key is no longer valid, but nothing that it handed out is destroyed yet.
    void closed(rollcall::ClusterKey key);
    void changed(rollcall::ClusterKey key);
};

} // namespace rollcall
