// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/Recordings.h"

#include "ui/shell/Shell.h"
#include "ui/widgets/TimeBar.h"
#include "ui/widgets/TimeSlider.h"

#include <QFileInfo>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

RecordingWindow::RecordingWindow(std::unique_ptr<RecordedCluster> recording, Theme &theme, Prompts &prompts,
                                 QSettings &settings, std::function<void(const QString &, MainWindow *)> openRecording,
                                 QObject *parent)
    : QObject(parent), m_recording(std::move(recording))
{
    m_window = std::make_unique<MainWindow>(MainWindow::Parts{.clusters = *m_recording,
                                                              .theme = theme,
                                                              .prompts = prompts,
                                                              .settings = settings,
                                                              .extraMenus = {},
                                                              .tryBuiltIn = {},
                                                              .openRecording = std::move(openRecording),
                                                              .opensClusters = false,
                                                              .geometryKey = u"recording/geometry"_s});
    connect(m_recording.get(), &OpenClusters::closed, m_window.get(), &QWidget::close, Qt::QueuedConnection);
    m_window->installEventFilter(this);
}

RecordingWindow::~RecordingWindow() = default;

TimeBar &RecordingWindow::bar()
{
    return m_window->shell().timeBar();
}

bool RecordingWindow::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_window.get() && event->type() == QEvent::Close) {
        m_recording->setPlaying(false);
        Q_EMIT closed();
    }
    return QObject::eventFilter(watched, event);
}

Recordings::Recordings(Theme &theme, Prompts &prompts, QSettings &settings, Clock &clock, QObject *parent)
    : QObject(parent), m_theme(theme), m_prompts(prompts), m_settings(settings), m_clock(clock)
{}

Recordings::~Recordings() = default;

void Recordings::open(const QString &path, MainWindow *asker)
{
    const QString canonical = QFileInfo(path).canonicalFilePath();
    for (RecordingWindow *each : m_windows) {
        if (canonical.isEmpty() || QFileInfo(each->recording().file()).canonicalFilePath() != canonical)
            continue;
        each->window().raise();
        each->window().activateWindow();
        Q_EMIT opened(each);
        return;
    }
    if (std::ranges::any_of(m_loading, [&](const auto &each) { return each->file() == path; }))
        return; // already being opened
    m_loading.push_back(std::make_unique<RecordedCluster>(path, m_clock));
    RecordedCluster *loading = m_loading.back().get();
    const auto loaded = [this, loading, path, asker = QPointer<MainWindow>(asker)](const Result<void> &done) {
        const auto at = std::ranges::find(m_loading, loading, &std::unique_ptr<RecordedCluster>::get);
        std::unique_ptr<RecordedCluster> recording = std::move(*at);
        m_loading.erase(at);
        if (done.ok()) {
            show(std::move(recording));
            return;
        }
        // Deferred, because this runs inside one of its calls.
        recording.release()->deleteLater();
        m_prompts.showError(asker, tr("Cannot open the recording"), tr("%1 cannot be opened.").arg(path),
                            done.error().message);
        Q_EMIT refused();
    };
    loading->load(loaded).keepIn(this);
}

void Recordings::show(std::unique_ptr<RecordedCluster> recording)
{
    recording->toEnd();
    auto *made = new RecordingWindow(
        std::move(recording), m_theme, m_prompts, m_settings,
        [this](const QString &path, MainWindow *asker) { open(path, asker); }, this);
    m_windows.push_back(made);
    connect(made, &RecordingWindow::closed, this, [this, made] {
        std::erase(m_windows, made);
        made->deleteLater();
    });
    made->window().show();
    made->bar().slider().setFocus();
    Q_EMIT opened(made);
}

} // namespace rollcall
