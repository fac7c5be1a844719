// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/AlertCall.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

namespace rollcall {

class Label;
class SecretVault;
class Theme;

/// Asks for a new alert channel, tests it, and stores its secret in the keychain.
class ChannelForm final : public QWidget
{
    Q_OBJECT

public:
    using Save = std::function<Result<void>(const AlertChannel &)>;

    ChannelForm(const Theme &theme, AlertMeans means, ClusterFile file, SecretVault &vault, Save save, QWidget *parent);

    static QString kindTitle(const QString &kind);
    static void showReceipt(Label &label, const AlertReceipt &receipt);

Q_SIGNALS:
    /// `receipt` is not accepted if no test was sent.
    void added(const rollcall::AlertChannel &channel, const rollcall::AlertReceipt &receipt);

private:
    void makeForm(const Theme &theme);
    QLayout *makeButtons();
    void showKind();
    ChannelAccess entered() const;
    /// Says what is wrong, if anything is.
    bool check(const ChannelAccess &access);
    bool refuse(const QString &text, QWidget *field);
    void test();
    void store(const ChannelAccess &access);
    bool finish(const AlertChannel &channel);

    AlertMeans m_means;
    ClusterFile m_file;
    SecretVault &m_vault;
    Save m_save;
    SecretReference m_entry;
    std::unique_ptr<AlertCall> m_call;
    AlertReceipt m_receipt;
    bool m_isStoring = false;
    QFormLayout *m_form = nullptr;
    QComboBox *m_kind = nullptr;
    QComboBox *m_severity = nullptr;
    QLineEdit *m_url = nullptr;
    QLineEdit *m_server = nullptr;
    QLineEdit *m_from = nullptr;
    QLineEdit *m_to = nullptr;
    QLineEdit *m_user = nullptr;
    QLineEdit *m_password = nullptr;
    Label *m_hint = nullptr;
    Label *m_warning = nullptr;
    Label *m_status = nullptr;
    QPushButton *m_add = nullptr;
};

} // namespace rollcall
