// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/FileOpener.h"

#include "bundle/archive/OpenedFiles.h"
#include "platform/BackgroundTask.h"
#include "platform/NamedFile.h"
#include "ui/dialogs/ClusterEditor.h"
#include "ui/setup/ConnectionTestDialog.h"
#include "ui/setup/SetupDialog.h"
#include "ui/setup/StartSetup.h"
#include "ui/shell/Shell.h"
#include "watch/replay/Replay.h"

#include <QDragEnterEvent>
#include <QDropEvent>
#include <QFileInfo>
#include <QMimeData>
#include <QUrl>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QStringList filesOf(const QMimeData *data)
{
    QStringList paths;
    for (const QUrl &url : data->urls()) {
        if (url.isLocalFile())
            paths.append(url.toLocalFile());
    }
    return paths;
}

} // namespace

FileOpener::FileOpener(MainWindow &window) : m_window(window), m_parts(window.parts())
{
    connect(&m_parts.clusters, &OpenClusters::changed, this, &FileOpener::rememberOnceAsked);
    window.setAcceptDrops(true);
    window.installEventFilter(this);
}

void FileOpener::openFile(const QString &path)
{
    openAll({path});
}

FileOpener::Kind FileOpener::kindOf(const QStringList &paths)
{
    if (paths.size() == 1 && (paths.front().endsWith(u".recording") || Replay::isRecording(paths.front())))
        return Kind::Recording;
    return std::ranges::all_of(paths, isBundleOrLog) ? Kind::Bundle : Kind::Cluster;
}

void FileOpener::openAll(const QStringList &paths)
{
    if (paths.isEmpty())
        return;
    QStringList absolute;
    for (const QString &path : paths)
        absolute << QFileInfo(path).absoluteFilePath();
    const std::function<Kind()> look = [absolute] { return kindOf(absolute); };
    if (const std::optional<Kind> kind = runWithTimeout(look, AtOnce))
        return openAs(*kind, absolute);
    // Cluster files go one by one, so that a drive that hangs keeps no other cluster from being watched.
    if (paths.size() > 1 && std::ranges::all_of(paths, [](const QString &path) { return path.endsWith(u".json"); }))
        return openAs(Kind::Cluster, absolute);
    // Silence says nothing about a file: its drive may be spinning up, or no longer exist.
    Q_EMIT announced(tr("Waiting for %1…").arg(absolute.join(u", ")));
    runInBackground<Kind>(look, [this, absolute](Kind kind) { openAs(kind, absolute); }).keepIn(this);
}

void FileOpener::openAs(Kind kind, const QStringList &paths)
{
    if (MainWindow &home = m_window.home(); &home != &m_window && kind == Kind::Cluster) {
        home.show();
        home.raise();
        home.activateWindow();
        home.files().openAs(kind, paths);
    } else if (kind == Kind::Bundle && m_parts.openBundle) {
        m_parts.openBundle(paths, &m_window);
    } else if (paths.size() > 1) {
        for (const QString &path : paths)
            openFile(path);
    } else if (kind == Kind::Recording || !m_parts.opensClusters) {
        openRecording(paths.front());
    } else {
        openCluster(paths.front());
    }
}

void FileOpener::openCluster(const QString &absolute)
{
    const Result<ClusterKey> key = m_parts.clusters.open(absolute);
    if (!key) {
        m_parts.prompts.showError(&m_window, tr("Cannot open the cluster file"),
                                  tr("%1 was rejected. None of its nodes is watched.").arg(absolute),
                                  key.error().message);
        return;
    }
    m_new.insert_or_assign(key.value(), absolute);
    rememberOnceAsked(key.value());
    m_window.shell().go({u"board"_s, key.value()});
}

/// Waits for the end of the first round, so that a file that crashes or blocks the program is not offered again.
void FileOpener::rememberOnceAsked(ClusterKey key)
{
    const auto found = m_new.find(key);
    if (found == m_new.end() || !m_parts.clusters.contains(key) || m_parts.clusters.state(key)->isFirstSweep)
        return;
    remember(found->second);
    m_new.erase(found);
}

void FileOpener::openRecording(const QString &path)
{
    if (!m_parts.openRecording)
        return;
    Q_EMIT announced(tr("Reading the recording %1…").arg(QFileInfo(path).fileName()));
    m_parts.openRecording(QFileInfo(path).absoluteFilePath(), &m_window);
}

QStringList FileOpener::recentFiles() const
{
    if (!m_parts.opensClusters)
        return {};
    const QStringList paths = m_parts.settings.value(u"recent/files"_s).toStringList();
    const std::function<QStringList()> findReadable = [readable = paths]() mutable {
        readable.removeIf([](const QString &path) { return !QFileInfo(path).isReadable(); });
        return readable;
    };
    return runWithTimeout(findReadable, AtOnce).value_or(paths);
}

void FileOpener::remember(const QString &path)
{
    constexpr qsizetype MostRecent = 10;
    QStringList paths = recentFiles();
    paths.removeAll(path);
    paths.prepend(path);
    m_parts.settings.setValue(u"recent/files"_s, QStringList(paths.mid(0, MostRecent)));
}

void FileOpener::askOpenFile()
{
    m_parts.prompts.askOpenFile(&m_window, tr("Open a cluster file, recording, bundle or log"),
                                [this](const QString &path) {
                                    if (!path.isEmpty())
                                        openFile(path);
                                });
}

void FileOpener::discoverCluster(const QString &pasted)
{
    SetupDialog *dialog = startSetup(m_window);
    if (!dialog)
        return showEditor({}, {});
    connect(dialog, &SetupDialog::editorWanted, this, [this] { showEditor({}, {}); });
    if (!pasted.isEmpty())
        dialog->enter(pasted);
}

void FileOpener::editCluster(ClusterKey cluster)
{
    if (!m_parts.clusters.contains(cluster))
        return;
    const QString path = m_parts.clusters.path(cluster);
    constexpr qint64 Largest = qint64(8) * 1024 * 1024;
    const Result<QByteArray> text = NamedFile::readPatiently(path, Largest);
    if (!text) {
        m_parts.prompts.showError(&m_window, tr("Cannot read the cluster file"),
                                  tr("%1: %2").arg(path, text.error().message), QString());
        return;
    }
    showEditor(path, text.value());
}

void FileOpener::showEditor(const QString &path, const QByteArray &json)
{
    EditorServices services{.secrets = m_parts.secrets};
    if (m_parts.setup) {
        services.testNode = [this](const ClusterFile &file, TargetId node, ClusterEditor *asker) {
            auto *test =
                new ConnectionTestDialog(m_parts.theme, *m_parts.setup, file, node, asker,
                                         [asker](const Agreements &stored) { return asker->typedAgreements(stored); });
            connect(test, &ConnectionTestDialog::pinAccepted, asker,
                    [asker, node](const QString &pin) { asker->pinKey(node, pin); });
            connect(test, &ConnectionTestDialog::serversWanted, asker, &ClusterEditor::addDatabase);
            test->open();
        };
    }
    auto *editor = new ClusterEditor(m_parts.theme, m_parts.prompts, path, json, &m_window, services);
    editor->setAttribute(Qt::WA_DeleteOnClose);
    const Result<ClusterFile> known = path.isEmpty() ? Result<ClusterFile>(Error{}) : ClusterFile::load(path);
    const std::optional<ClusterFile> before = known ? std::optional(known.value()) : std::nullopt;
    // Whoever repairs a stranger's broken file has not written the rest of it.
    const bool isOwn = path.isEmpty() || before;
    connect(editor, &ClusterEditor::saved, this, [this, before, isOwn](const QString &saved) {
        const Result<void> kept = isOwn ? m_parts.clusters.agreeToOwnChange(saved, before) : Result<void>();
        Q_UNUSED(kept) // on failure, the user is asked to agree again
        for (const ClusterKey key : m_parts.clusters.keys()) {
            if (m_parts.clusters.path(key) != saved)
                continue;
            const Result<void> done = m_parts.clusters.reload(key);
            if (!done)
                m_parts.prompts.showError(&m_window, tr("Cannot apply the cluster file"), done.error().message,
                                          QString());
            return;
        }
        openFile(saved);
    });
    editor->open();
}

bool FileOpener::eventFilter(QObject *, QEvent *event)
{
    if (event->type() != QEvent::DragEnter && event->type() != QEvent::Drop)
        return false;
    auto *drop = static_cast<QDropEvent *>(event);
    const QStringList paths = filesOf(drop->mimeData());
    if (paths.isEmpty())
        return false;
    drop->acceptProposedAction();
    if (event->type() == QEvent::Drop) {
        openAll(paths);
    }
    return true;
}

} // namespace rollcall
