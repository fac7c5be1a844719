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

    /// Closes the cluster or file that is shown. Asks first if it is production.
    void closeCluster();
    /// Calls `quit`, but asks first if that would stop alerts.
    void confirmQuit(const std::function<void()> &quit);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QStringList alertingClusters() const;

    MainWindow &m_window;
    const MainWindow::Parts &m_parts;
};

} // namespace rollcall
