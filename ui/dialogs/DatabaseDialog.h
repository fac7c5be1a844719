// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/dialogs/WrappingDialog.h"
#include "ui/models/setup/ClusterDraft.h"
#include "ui/models/setup/DatabaseAddress.h"

class QPushButton;

namespace rollcall {

class DatabaseFields;
class Label;
class SecretVault;
class Theme;

/// Asks for PostgreSQL servers and their login, typed or as a connection string, and stores the password in the
/// keychain. Deletes itself when closed.
class DatabaseDialog final : public WrappingDialog
{
    Q_OBJECT

public:
    /// Asks for no login if `draft` has one, or if `vault` is null.
    DatabaseDialog(const Theme &theme, const ClusterDraft &draft, SecretVault *vault, QWidget *parent);

    void suggest(const QString &servers);

Q_SIGNALS:
    /// `keychainName` is empty if no password was stored.
    void entered(const rollcall::DatabaseAddress &address, const QString &keychainName);

private:
    QWidget *makeButtons();
    QString noteOn(const ClusterDraft &draft) const;
    bool collect();
    void complain(const QString &text);
    void store();
    void finish(const QString &keychainName);

    SecretVault *m_vault; ///< null: no login is asked for
    QString m_keychainName;
    DatabaseAddress m_entered;
    DatabaseFields *m_fields = nullptr;
    Label *m_status = nullptr;
    QPushButton *m_add = nullptr;
    QPushButton *m_keep = nullptr;
};

} // namespace rollcall
