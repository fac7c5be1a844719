// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/MainWindow.h"
#include "ui/models/RecordedCluster.h"

#include <QPointer>
#include <QStringList>

namespace rollcall {

class TimeBar;

/// A window for one recording, with the same pages as for a live cluster and a time bar below them.
class RecordingWindow final : public QObject
{
    Q_OBJECT

public:
    /// `recording` must be loaded. All references must outlive this object.
    RecordingWindow(std::unique_ptr<RecordedCluster> recording, Theme &theme, Prompts &prompts, QSettings &settings,
                    std::function<void(const QString &, MainWindow *)> openRecording, QObject *parent = nullptr);
    ~RecordingWindow() override;

    RecordedCluster &recording() { return *m_recording; }
    MainWindow &window() { return *m_window; }
    TimeBar &bar();
    bool eventFilter(QObject *watched, QEvent *event) override;

Q_SIGNALS:
    void closed();

private:
    std::unique_ptr<RecordedCluster> m_recording;
    std::unique_ptr<MainWindow> m_window;
};

/// The open recordings, each in its own window.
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
    const std::vector<RecordingWindow *> &windows() const { return m_windows; }

Q_SIGNALS:
    void opened(rollcall::RecordingWindow *window);
    /// A recording could not be opened, and the error has been shown.
    void refused();

private:
    void show(std::unique_ptr<RecordedCluster> recording);

    Theme &m_theme;
    Prompts &m_prompts;
    QSettings &m_settings;
    Clock &m_clock;
    std::vector<RecordingWindow *> m_windows; ///< children of this object
    std::vector<std::unique_ptr<RecordedCluster>> m_loading;
};

} // namespace rollcall
