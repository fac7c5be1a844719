// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/setup/ClusterSecrets.h"

#include <QSet>

namespace rollcall {

class MainWindow;

/// The window's dialogs about keychain entries. When a cluster first lacks one, it opens the Setup page.
class SecretQuestions final : public QObject
{
    Q_OBJECT

public:
    /// Becomes a child of `window`, which must have a vault.
    explicit SecretQuestions(MainWindow &window);

    ClusterSecrets &secrets() { return m_secrets; }
    /// Shows the entries of the current cluster.
    void manage();
    /// After a question, closes the current cluster and drops it from the recent files. Then offers to remove the
    /// secrets that no other known cluster uses.
    void removeCluster();

private:
    void ask(const QString &name);
    void forget(ClusterKey cluster);
    void removeSecrets(const QStringList &names);

    MainWindow &m_window;
    ClusterSecrets m_secrets;
    QSet<QString> m_settled; ///< asked for, entered or removed: not asked for again
};

} // namespace rollcall
