// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "setup/AccessHelp.h"
#include "setup/Discovery.h"
#include "ui/theme/Theme.h"

#include <QWidget>

class QCheckBox;
class QFormLayout;
class QLineEdit;
class QPushButton;

namespace rollcall {

class WrappedLabel;

/// Asks for a token or a login for the discovered product, explains how to get one, and tests it.
class CredentialForm final : public QWidget
{
    Q_OBJECT

public:
    CredentialForm(const Theme &theme, Discovery &discovery);
    const QString &product() const { return m_product; }
    /// What belongs in the keychain. Its secret is empty if there is none; a Mattermost login is never kept.
    TypedCredential toKeep() const;
    /// Whether a password lacks its user.
    bool isIncomplete() const;
    /// Says where a secret would go, and whether it travels unencrypted.
    static QString destinations(const Discovery &discovery);

Q_SIGNALS:
    void changed();

private:
    QLineEdit *addField(const QString &label, const char *name, bool isSecret);
    /// Whether what is typed was tested, and no chosen server failed.
    bool isProven() const;
    bool hasUser() const;
    TypedCredential typed() const;
    void refresh();

    Discovery &m_discovery;
    QString m_product;
    AccessHelp m_help;
    QFormLayout *m_form;
    QCheckBox *m_once;
    QPushButton *m_test;
    WrappedLabel *m_destinations;
    QLineEdit *m_token = nullptr;
    QLineEdit *m_user = nullptr;
    QLineEdit *m_password = nullptr;
    QLineEdit *m_code = nullptr;
    bool m_isTried = false;
    bool m_needsCode = false;
};

} // namespace rollcall
