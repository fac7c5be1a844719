// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/Recordings.h"

#include "ui/models/bundle/OpenedBundle.h"
#include "ui/shell/Shell.h"
#include "ui/widgets/TimeBar.h"
#include "ui/widgets/TimeSlider.h"

#include <QFileInfo>
#include <algorithm>
#include <functional>

namespace rollcall {

using namespace Qt::StringLiterals;

RecordingWindow::RecordingWindow(std::unique_ptr<RecordedCluster> recording, std::unique_ptr<OpenedBundle> bundle,
                                 MainWindow::Parts parts, QObject *parent)
    : QObject(parent),
      m_bundle(std::move(bundle)),
      m_recording(std::move(recording)),
      m_window(std::make_unique<MainWindow>(std::move(parts)))
{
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
            show(add(std::move(recording), nullptr));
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

void Recordings::openBundle(const QStringList &paths, MainWindow *asker)
{
    auto owned = std::make_unique<OpenedBundle>(paths);
    const OpenedBundle *bundle = owned.get();
    RecordingWindow *made = &add(std::make_unique<RecordedCluster>(bundle->recordingPath(), m_clock), std::move(owned));
    connect(bundle, &OpenedBundle::failed, made, [this, made, asker = QPointer<MainWindow>(asker)](const QString &why) {
        Q_EMIT refused(); // first, so that the program does not end with this window
        made->window().close();
        m_prompts.showError(asker, tr("Cannot open the bundle"), why, {});
    });
    connect(bundle, &OpenedBundle::changed, made, [this, made, bundle] {
        if (bundle->hasRecording())
            loadRecordingOf(*made);
        else
            show(*made);
    });
}

void Recordings::loadRecordingOf(RecordingWindow &made)
{
    const auto loaded = [this, &made](const Result<void> &done) {
        OpenedBundle &bundle = *made.window().parts().opened;
        if (!done)
            return bundle.dropRecording(done.error().message);
        RecordedCluster &recording = made.recording();
        recording.setBundledAt(bundle.judgement().at);
        const auto arrived = [this, &made, &bundle] {
            // A board from before the outage would hide it. So would one of a single round, which has read no logs.
            const RecordedCluster &board = made.recording();
            const State ofFiles = bundle.judgement().state;
            const bool hides = (board.endsEarly() && ofFiles == State::Critical) ||
                               (board.isOneMoment() && ofFiles >= State::Warning && ofFiles > board.state({})->state);
            if (!hides && made.window().currentPage()->id() == u"bundle") // unless the user has moved on
                made.window().shell().reset();
            show(made);
        };
        if (recording.isPending())
            connect(&recording, &Timeline::shown, &made, arrived, Qt::SingleShotConnection);
        else
            arrived();
    };
    made.recording().load(loaded).keepIn(&made);
}

RecordingWindow &Recordings::add(std::unique_ptr<RecordedCluster> recording, std::unique_ptr<OpenedBundle> bundle)
{
    MainWindow::Parts parts{.clusters = *recording,
                            .theme = m_theme,
                            .prompts = m_prompts,
                            .settings = m_settings,
                            .extraMenus = {},
                            .tryBuiltIn = {},
                            .openRecording = std::bind_front(&Recordings::open, this),
                            .openBundle = std::bind_front(&Recordings::openBundle, this),
                            .opensClusters = false,
                            .geometryKey = u"recording/geometry"_s,
                            .opened = bundle.get()};
    auto *made = new RecordingWindow(std::move(recording), std::move(bundle), std::move(parts), this);
    m_windows.push_back(made);
    connect(made, &RecordingWindow::closed, this, [this, made] {
        std::erase(m_windows, made);
        made->deleteLater();
    });
    return *made;
}

void Recordings::show(RecordingWindow &made)
{
    const bool isClosed = std::ranges::count(m_windows, &made) == 0; // and about to be deleted
    if (isClosed || made.window().isVisible())
        return;
    made.window().show();
    // Files that were opened before may have changed since, so their new window replaces the old one.
    const OpenedBundle *bundle = made.window().parts().opened;
    for (RecordingWindow *each : std::vector(m_windows)) {
        const OpenedBundle *other = each->window().parts().opened;
        if (each != &made && bundle && other && other->paths() == bundle->paths())
            each->window().close();
    }
    if (made.bar().isVisible())
        made.bar().slider().setFocus();
    Q_EMIT opened(&made);
}

} // namespace rollcall
