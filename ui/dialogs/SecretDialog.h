// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Secret.h"
#include "ui/dialogs/WrappingDialog.h"

class QLabel;
class QLineEdit;
class QPushButton;

namespace rollcall {

class SecretVault;
class Theme;

/// Asks for the value of a keychain entry and stores it. If the keychain refuses, it says why, and offers to keep the
/// value in memory. Deletes itself when closed.
class SecretDialog final : public WrappingDialog
{
    Q_OBJECT

public:
    /// `reason` is plain text that replaces the usual explanation.
    SecretDialog(const Theme &theme, SecretVault &vault, const QString &name, const QString &reason, QWidget *parent);

private:
    Secret typed() const;
    void store();
    void refresh();

    SecretVault &m_vault;
    QString m_name;
    QLineEdit *m_value;
    QLabel *m_status;
    QPushButton *m_store = nullptr;
    QPushButton *m_keep = nullptr;
};

} // namespace rollcall
