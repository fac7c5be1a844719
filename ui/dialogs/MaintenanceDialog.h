// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "incidents/Maintenance.h"
#include "ui/dialogs/WrappingDialog.h"
#include "ui/theme/Theme.h"
#include <QPointer>

class QComboBox;
class QDateTimeEdit;
class QLabel;
class QLineEdit;
class QListWidget;
class QPushButton;

namespace rollcall {

class ClusterHistory;

/// The maintenance windows of one cluster, and a form to add another.
class MaintenanceDialog final : public WrappingDialog
{
    Q_OBJECT

public:
    MaintenanceDialog(const Theme &theme, const QStringList &nodes, ClusterHistory &history, QWidget *parent = nullptr);

private:
    void add();
    void remove();
    void showWindows();
    void check();

    std::vector<MaintenanceWindow> m_windows; ///< as listed
    QPointer<ClusterHistory> m_history;
    QListWidget *m_list = nullptr;
    QPushButton *m_remove = nullptr;
    QPushButton *m_add = nullptr;
    QComboBox *m_target = nullptr;
    QComboBox *m_repeat = nullptr;
    QDateTimeEdit *m_from = nullptr;
    QDateTimeEdit *m_to = nullptr;
    QLineEdit *m_reason = nullptr;
    QLineEdit *m_notice = nullptr;
    QLabel *m_fault = nullptr;
};

} // namespace rollcall
