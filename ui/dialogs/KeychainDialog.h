// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Prompts.h"
#include "ui/dialogs/WrappingDialog.h"
#include "ui/models/setup/ClusterSecrets.h"

class QLabel;
class QListWidget;

namespace rollcall {

class Theme;

/// Lists a cluster's keychain entries, to replace, rename or remove them. Never shows a value. Deletes itself when
/// closed.
class KeychainDialog final : public WrappingDialog
{
    Q_OBJECT

public:
    using PurposeOf = std::function<QString(const QString &entry)>;

    KeychainDialog(const Theme &theme, Prompts &prompts, ClusterSecrets &secrets, ClusterKey cluster,
                   PurposeOf purposeOf, QWidget *parent);

private:
    void load();
    QString selected() const;
    void replace();
    void rename();
    void remove();
    /// Disables the buttons until the returned function is called.
    WritableStore::Done awaitKeychain(const QString &success);

    const Theme &m_theme;
    Prompts &m_prompts;
    ClusterSecrets &m_secrets;
    ClusterKey m_cluster;
    PurposeOf m_purposeOf;
    QStringList m_names;
    QListWidget *m_list;
    QLabel *m_status;
    QWidgetList m_buttons;
};

} // namespace rollcall
