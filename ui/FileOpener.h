// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/MainWindow.h"

#include <map>

namespace rollcall {

/// Everything that a window opens: cluster files with their setup and editor, recordings, recent and dropped files.
class FileOpener final : public QObject
{
    Q_OBJECT

public:
    explicit FileOpener(MainWindow &window);

    /// Opens a cluster file, immediately if its drive responds. Adds it to the recent files after its first round. If
    /// the file is rejected, shows all its faults. Recordings, bundles and logs open in their own window.
    void openFile(const QString &path);
    /// Several logs or archives are opened together, as one bundle.
    void openAll(const QStringList &paths);
    void openCluster(const QString &absolute);
    /// The paths of recent clusters that are still readable, latest first.
    QStringList recentFiles() const;
    void askOpenFile();
    void newCluster() { discoverCluster({}); }
    /// Opens the setup, which starts with the addresses in `pasted`.
    void discoverCluster(const QString &pasted);
    void editCluster(ClusterKey cluster);

Q_SIGNALS:
    void announced(const QString &text);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    enum class Kind { Recording, Bundle, Cluster };
    /// Reads their beginnings, so it may block. Several files are a Bundle, or else each its own kind.
    static Kind kindOf(const QStringList &paths);
    void openAs(Kind kind, const QStringList &paths);
    void openRecording(const QString &path);
    void remember(const QString &path);
    void rememberOnceAsked(ClusterKey key);
    void showEditor(const QString &path, const QByteArray &json);

    MainWindow &m_window;
    const MainWindow::Parts &m_parts;
    std::map<ClusterKey, QString> m_new; ///< opened files that are not among the recent ones yet
};

} // namespace rollcall
