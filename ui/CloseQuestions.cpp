// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/CloseQuestions.h"

#include "cluster/ExtraSettings.h"
#include "health/wording/Wording.h"
#include "history/ClusterHistory.h"
#include "ui/Notifications.h"
#include "ui/models/bundle/BundleSessions.h"
#include "ui/models/guide/GuideSessions.h"
#include "ui/models/guide/GuideWords.h"
#include "ui/shell/Shell.h"

#include <QApplication>
#include <QEvent>
#include <QTimer>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

CloseQuestions::CloseQuestions(MainWindow &window) : QObject(&window), m_window(window), m_parts(window.parts())
{
    window.installEventFilter(this);
    if (m_parts.notifications)
        connect(m_parts.notifications, &Notifications::quitWanted, this,
                [this] { confirmQuit(&QCoreApplication::quit); });
}

QString CloseQuestions::lossOnClosing(const OpenClusters &clusters, const std::vector<ClusterKey> &keys)
{
    for (const ClusterKey key : keys) {
        if (const ClusterHistory *history = clusters.history(key); history && history->waitsForRoom())
            return tr("The disk is full, so the newest history is not stored yet and would be lost. Make room first.");
    }
    return {};
}

QString CloseQuestions::lossOfRuns(const std::vector<ClusterKey> &keys) const
{
    const GuideSessions *guide = m_window.home().parts().guide;
    QStringList losses;
    for (const ClusterKey key : keys) {
        if (const QString command = guide ? guide->resumeCommand(key) : QString(); !command.isEmpty())
            losses
                << tr("Rollcall is running “%1”. If you close now, a command that is running finishes, but no further "
                      "step begins. To go on later, open the cluster again, or run:")
                       .arg(guide_words::text(guide->of(key)->state().plan->title))
                << command;
    }
    return losses.join(u"\n\n");
}

void CloseQuestions::closeCluster()
{
    if (m_parts.opened) {
        m_window.close();
        return;
    }
    const ClusterKey key = m_window.currentCluster();
    if (!key.isValid())
        return;
    const auto close = [this, key] {
        if (m_parts.clusters.contains(key))
            m_parts.clusters.close(key);
    };
    const auto file = m_parts.clusters.state(key)->file;
    const QString loss = QString(lossOfRuns({key}) + u"\n\n"_s + lossOnClosing(m_parts.clusters, {key})).trimmed();
    if (loss.isEmpty() && (file->environment != ClusterFile::Environment::Production || m_parts.clusters.isRecorded()))
        return close();
    m_parts.prompts.confirm(
        &m_window,
        {.title = tr("Close the cluster"),
         .text = !loss.isEmpty() ? loss
                                 : tr("%1 is a production cluster. Once it is closed, Rollcall no longer watches it, "
                                      "records it or notifies you.")
                                       .arg(Wording::plain(file->name, 60)),
         .confirm = tr("Close Cluster"),
         .typed = {},
         .refuse = tr("Keep Watching")},
        close);
}

QString CloseQuestions::lossOnQuitting() const
{
    const OpenClusters &clusters = m_window.home().parts().clusters;
    QStringList names;
    for (const ClusterKey key : clusters.keys()) {
        const auto file = clusters.state(key)->file;
        if (!clusters.isRecorded() && (!file->extras->notify.empty() || file->extras->heartbeat))
            names << Wording::plain(file->name, 60);
    }
    QString loss =
        QString(lossOfRuns(clusters.keys()) + u"\n\n"_s + lossOnClosing(clusters, clusters.keys())).trimmed();
    if (!names.isEmpty())
        loss +=
            u"\n\n"_s + tr("Alerts for %1 stop when you quit, unless a recorder or “rollcall watch” also sends them.")
                            .arg(Wording::plain(QLocale().createSeparatedList(names), 300));
    return loss.trimmed();
}

void CloseQuestions::confirmQuit(const std::function<void()> &quit, const std::function<void()> &keepWatching)
{
    const QString loss = lossOnQuitting();
    if (loss.isEmpty())
        return quit();
    m_window.setWindowState(m_window.windowState() & ~Qt::WindowMinimized);
    m_window.show(); // it may be in the tray
    m_parts.prompts.confirm(&m_window,
                            {.title = tr("Quit Rollcall"),
                             .text = loss,
                             .confirm = tr("Quit"),
                             .typed = {},
                             .refuse = tr("Keep Watching"),
                             .refusedByButton = keepWatching,
                             .help = u"record-overnight"_s},
                            quit);
}

/// Only the window's close button asks: a signal or a logout must not wait for an answer.
bool CloseQuestions::eventFilter(QObject *, QEvent *event)
{
    if (event->type() != QEvent::Close)
        return false;
    // Also if the program stays in the tray: nobody would expect a closed window to go on changing servers.
    const bool asks = event->spontaneous() && !qApp->isSavingSession();
    const bool hasRuns =
        m_parts.guide && &m_window == &m_window.home() && !lossOfRuns(m_parts.clusters.keys()).isEmpty();
    if (hasRuns && !asks)
        m_parts.guide->endRuns();
    if (!asks)
        return false;
    // The window of an opened file goes without asking, so the one with the clusters must not count on it.
    const auto staysOpen = [this](const QWidget *each) {
        const auto *other = qobject_cast<const MainWindow *>(each);
        return other && other != &m_window && other->isVisible() &&
               (other->parts().opensClusters || !m_parts.opensClusters);
    };
    const bool quits =
        QApplication::quitOnLastWindowClosed() && std::ranges::none_of(QApplication::topLevelWidgets(), staysOpen);
    if (quits ? lossOnQuitting().isEmpty() : !hasRuns)
        return false;
    event->ignore();
    const auto close = [this] { QTimer::singleShot(0, &m_window, &QWidget::close); };
    const auto hideInTray = [this, hasRuns] {
        if (!hasRuns && m_parts.notifications && m_parts.notifications->tray().isAvailable())
            m_window.hide();
    };
    if (quits)
        confirmQuit(close, hideInTray);
    else
        m_parts.prompts.confirm(&m_window,
                                {.title = tr("Close the window"),
                                 .text = lossOfRuns(m_parts.clusters.keys()),
                                 .confirm = tr("Close Window"),
                                 .typed = {},
                                 .refuse = tr("Keep Watching")},
                                close);
    return true;
}

} // namespace rollcall
