// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/MainWindow.h"
#include "ui/models/RecordedCluster.h"

#include <QPointer>
#include <QStringList>

namespace rollcall {

class OpenedBundle;
class TimeBar;

/// A window for one recording or bundle, with the same pages as for a live cluster and a time bar below them.
class RecordingWindow final : public QObject
{
    Q_OBJECT

public:
    /// `parts` refers to `recording` and `bundle`, which may be null.
    RecordingWindow(std::unique_ptr<RecordedCluster> recording, std::unique_ptr<OpenedBundle> bundle,
                    MainWindow::Parts parts, QObject *parent = nullptr);
    ~RecordingWindow() override;

    RecordedCluster &recording() { return *m_recording; }
    MainWindow &window() { return *m_window; }
    TimeBar &bar();
    bool eventFilter(QObject *watched, QEvent *event) override;

Q_SIGNALS:
    void closed();

private:
    std::unique_ptr<OpenedBundle> m_bundle; ///< owns the file of its recording
    std::unique_ptr<RecordedCluster> m_recording;
    std::unique_ptr<MainWindow> m_window;
};

/// The open recordings and bundles, each in its own window.
class Recordings final : public QObject
{
    Q_OBJECT

public:
    /// All references must outlive this object.
    Recordings(Theme &theme, Prompts &prompts, QSettings &settings, Clock &clock, QObject *parent = nullptr);
    ~Recordings() override;

    /// Reads the file, then opens a window for it, or shows an error on `asker`. If it is already open, brings its
    /// window to the front.
    void open(const QString &path, MainWindow *asker);
    /// Opens a bundle, a support packet or logs. If reading takes a while, the window shows the progress.
    void openBundle(const QStringList &paths, MainWindow *asker);
    const std::vector<RecordingWindow *> &windows() const { return m_windows; }

Q_SIGNALS:
    void opened(rollcall::RecordingWindow *window);
    /// A recording or bundle could not be opened.
    void refused();

private:
    /// The window is still hidden.
    RecordingWindow &add(std::unique_ptr<RecordedCluster> recording, std::unique_ptr<OpenedBundle> bundle);
    void loadRecordingOf(RecordingWindow &made);
    void show(RecordingWindow &made);

    Theme &m_theme;
    Prompts &m_prompts;
    QSettings &m_settings;
    Clock &m_clock;
    std::vector<RecordingWindow *> m_windows; ///< children of this object
    std::vector<std::unique_ptr<RecordedCluster>> m_loading;
};

} // namespace rollcall
