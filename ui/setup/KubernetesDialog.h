// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "setup/ClusterSaver.h"
#include "setup/Installations.h"

#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
#include <QListWidget>

namespace rollcall {

class Theme;
class WrappedLabel;

/// Leads from a context of kubectl to a saved cluster file.
class KubernetesDialog final : public QDialog
{
    Q_OBJECT

public:
    /// `folder`: where the file is saved.
    KubernetesDialog(const Theme &theme, SecretVault &vault, QString folder, QWidget *parent);

Q_SIGNALS:
    /// The user has seen where the file's secret goes.
    void saved(const QString &path);

private:
    void search();
    void offer(std::vector<KubernetesInstallation> found);
    void describeChoice();
    void followSaver();
    void save(SecretVault::Place place);

    ClusterSaver m_saver;
    QString m_folder;
    Result<std::vector<kube::Context>> m_contexts = kube::contexts();
    std::vector<KubernetesInstallation> m_found;
    std::unique_ptr<InstallationSearch> m_search;
    QComboBox *m_context = new QComboBox;
    QLineEdit *m_space = new QLineEdit;
    QListWidget *m_list = new QListWidget;
    QLineEdit *m_token = new QLineEdit;
    WrappedLabel *m_status;
    QPushButton *m_save;
    QPushButton *m_inMemory;
};

} // namespace rollcall
