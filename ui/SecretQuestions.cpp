// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/SecretQuestions.h"

#include "health/wording/Wording.h"
#include "ui/FileOpener.h"
#include "ui/MainWindow.h"
#include "ui/dialogs/KeychainDialog.h"
#include "ui/setup/page/MissingSecretsCard.h"
#include "ui/shell/Shell.h"

#include <QPointer>

namespace rollcall {

using namespace Qt::StringLiterals;

SecretQuestions::SecretQuestions(MainWindow &window)
    : QObject(&window),
      m_window(window),
      m_secrets(window.parts().clusters, *window.parts().secrets, [&window] { return window.files().recentFiles(); })
{
    connect(&m_secrets.vault(), &SecretVault::changed, this, [this](const QString &name) { m_settled << name; });
    connect(&m_secrets.vault(), &SecretVault::wanted, this, &SecretQuestions::ask, Qt::QueuedConnection);
    connect(&m_secrets, &ClusterSecrets::reloadFailed, this, [this](const QString &message) {
        m_window.parts().prompts.showError(&m_window, tr("Cannot apply the cluster file"),
                                           tr("The cluster keeps using the old secret until its file is corrected."),
                                           message);
    });
}

void SecretQuestions::ask(const QString &name)
{
    const std::vector<ClusterKey> users = m_settled.contains(name) ? std::vector<ClusterKey>() : m_secrets.users(name);
    if (users.empty())
        return;
    m_settled << name;
    if (!m_window.isFullScreen())
        m_window.shell().go({u"setup"_s, users.front()});
}

void SecretQuestions::manage()
{
    const MainWindow::Parts &parts = m_window.parts();
    const ClusterKey cluster = m_window.currentCluster();
    const auto purposeOf = [&clusters = parts.clusters, cluster](const QString &entry) {
        return clusters.contains(cluster) ? MissingSecretsCard::purposeOf(*clusters.state(cluster)->file,
                                                                          {SecretReference::Kind::Keychain, entry})
                                          : entry;
    };
    (new KeychainDialog(parts.theme, parts.prompts, m_secrets, cluster, purposeOf, &m_window))->open();
}

void SecretQuestions::removeCluster()
{
    const MainWindow::Parts &parts = m_window.parts();
    const ClusterKey cluster = m_window.currentCluster();
    if (!parts.clusters.contains(cluster))
        return;
    parts.prompts.confirm(&m_window,
                          {.title = tr("Remove the cluster"),
                           .text = tr("Rollcall will stop watching %1 and drop it from the recent files. Its cluster "
                                      "file and history stay on disk.")
                                       .arg(Wording::plain(parts.clusters.state(cluster)->file->name, 60)),
                           .confirm = tr("Remove"),
                           .typed = {},
                           .refuse = tr("Keep Watching"),
                           .destroys = true},
                          [this, cluster] { forget(cluster); });
}

void SecretQuestions::forget(ClusterKey cluster)
{
    const MainWindow::Parts &parts = m_window.parts();
    if (!parts.clusters.contains(cluster))
        return;
    const auto file = parts.clusters.state(cluster)->file;
    QStringList names = m_secrets.names(cluster);
    for (const QString &shared : m_secrets.usedElsewhere(cluster))
        names.removeAll(shared);
    QStringList recent = m_window.files().recentFiles();
    recent.removeAll(parts.clusters.path(cluster));
    parts.settings.setValue(u"recent/files"_s, recent);
    parts.clusters.close(cluster);
    if (names.isEmpty())
        return;
    QStringList lines;
    for (const QString &name : std::as_const(names))
        lines << Wording::plain(name, 120);
    parts.prompts.confirm(&m_window,
                          {.title = tr("Remove its secrets too?"),
                           .text = tr("No other open or recent cluster uses these secrets. Removing them cannot be "
                                      "undone, and does not revoke them on the server."),
                           .confirm = tr("Remove"),
                           .typed = file->environment == ClusterFile::Environment::Production ? file->name : QString(),
                           .sections = {{tr("Keychain entries"), lines}},
                           .refuse = tr("Keep"),
                           .destroys = true},
                          [this, names] { removeSecrets(names); });
}

void SecretQuestions::removeSecrets(const QStringList &names)
{
    m_secrets.vault().remove(names.first(), [this, alive = QPointer(this), names](const Result<void> &removed) {
        if (alive && !removed)
            m_window.parts().prompts.showError(&m_window, tr("These secrets were not removed"), removed.error().message,
                                               names.join(u'\n'));
        else if (alive && names.size() > 1)
            removeSecrets(names.mid(1));
    });
}

} // namespace rollcall
