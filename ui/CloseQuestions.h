// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/MainWindow.h"

namespace rollcall {

/// Asks before a watch ends that somebody may rely on.
class CloseQuestions final : public QObject
{
    Q_OBJECT

public:
    /// The window becomes the parent.
    explicit CloseQuestions(MainWindow &window);

    /// Closes the cluster or file that is shown. Asks first if it is production, or history would be lost.
    void closeCluster();
    /// Calls `quit`, but asks first if that would stop alerts or lose history.
    void confirmQuit(const std::function<void()> &quit, const std::function<void()> &keepWatching = {});

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    // For the question; empty if nothing would be lost.
    static QString lossOnClosing(const OpenClusters &clusters, const std::vector<ClusterKey> &keys);
    QString lossOfRuns(const std::vector<ClusterKey> &keys) const;
    QString lossOnQuitting() const;

    MainWindow &m_window;
    const MainWindow::Parts &m_parts;
};

} // namespace rollcall
