// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/models/bundle/BundleSessions.h"
#include "watch/LogTails.h"

#include <QPointer>

class QComboBox;
class QProgressBar;

namespace rollcall {

class GuideSessions;
class LogBrowser;
class WrappedLabel;

/// The logs of all nodes: their ends on the live cluster, or those of a bundle.
class LogsPage final : public Page
{
    Q_OBJECT

public:
    /// Both must outlive this page, and may be null.
    LogsPage(const PageContext &context, BundleSessions *bundles, GuideSessions *guide);

    QString id() const override { return QStringLiteral("logs"); }
    QString title() const override { return tr("Logs"); }
    QString keywords() const override { return tr("errors, journal, patterns, cause, tail"); }
    void showCluster(ClusterKey cluster) override;
    void reveal(const Link &link) override;
    bool takeEscape() override;
    QWidget *filterField() override;
    bool hasContent() const override;
    bool showsFiles() const override { return true; }

protected:
    void hideEvent(QHideEvent *event) override;

private:
    bool showsBundle() const;
    const BundleJob *job() const { return m_bundles ? m_bundles->of(m_cluster) : nullptr; }
    LogIndexPtr bundleLogs() const;
    void readLive();
    void refresh();
    void showLive();
    void showBundle();
    QStringList clusterNodes() const;

    BundleSessions *m_bundles;
    GuideSessions *m_guide;
    QPointer<LogTails> m_tails;
    QComboBox *m_source;
    QPushButton *m_follow;
    QPushButton *m_allow;
    QPushButton *m_cancel;
    QPushButton *m_open;
    QProgressBar *m_bar;
    WrappedLabel *m_summary;
    LogBrowser *m_browser;
};

} // namespace rollcall
