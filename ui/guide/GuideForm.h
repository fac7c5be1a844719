// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/guide/GuideDraft.h"
#include "ui/theme/Theme.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QTimer;

namespace rollcall {

/// The choices before a procedure begins: which one, which version, how, and whatever else its commands need.
class GuideForm final : public QWidget
{
    Q_OBJECT

public:
    /// `draft` must outlive this widget.
    GuideForm(GuideDraft &draft, const Theme &theme, QWidget *parent = nullptr);

    /// How long it has to be quiet after each node.
    Milliseconds soak() const;
    /// Shows the question for the way of installation, or hides it if the cluster's file answers it.
    void setInstallAsked(bool isAsked);
    bool isInstallAsked() const;
    /// As if the user had typed them.
    void setKeys(const QString &line);
    /// The built-in cluster gets a soak time of seconds.
    void setRehearsal(bool isRehearsal);

Q_SIGNALS:
    /// The user has answered how the product is installed.
    void installChosen(rollcall::InstallSettings::Kind kind);

private:
    void addOptions(QWidget *choices, const Theme &theme);
    QWidget *newMaintenanceRow(const Theme &theme);
    void connectControls();
    void refresh();

    GuideDraft &m_draft;
    QComboBox *m_procedure = nullptr;
    QLabel *m_from = nullptr;
    QComboBox *m_version = nullptr;
    QPushButton *m_unfold = nullptr;
    QWidget *m_options = nullptr;
    QComboBox *m_strategy = nullptr;
    QComboBox *m_node = nullptr;
    QLineEdit *m_postgres = nullptr;
    QLineEdit *m_folder = nullptr;
    QLineEdit *m_backup = nullptr;
    QLineEdit *m_keys = nullptr;
    QCheckBox *m_inDatabase = nullptr;
    QWidget *m_maintenance = nullptr;
    QLineEdit *m_command = nullptr;
    QCheckBox *m_reboots = nullptr;
    QLineEdit *m_ownVersion = nullptr;
    QComboBox *m_install = nullptr;
    QComboBox *m_soak = nullptr;
    QTimer *m_typing = nullptr; ///< applies typed text once the user pauses
};

} // namespace rollcall
