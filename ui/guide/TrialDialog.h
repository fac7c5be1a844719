// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trial/TrialRun.h"
#include "ui/dialogs/WrappingDialog.h"

class QFormLayout;
class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;

namespace rollcall {

class Theme;

/// Asks for a backup and a release and runs the trial, or opens a result from elsewhere. Closes once it has one.
class TrialDialog final : public WrappingDialog
{
    Q_OBJECT

public:
    TrialDialog(const Theme &theme, const QString &version, QWidget *parent);

    void reject() override;

Q_SIGNALS:
    void tried(const rollcall::TrialResult &result);

private:
    QLineEdit *addPath(QFormLayout &form, const QString &label, const QString &name, bool isFolder = false);
    void choose(bool isFolder, const std::function<void(const QString &)> &done);
    void start();
    void showProgress(const TrialProgress &progress);
    void finish(const Result<TrialResult> &result);
    void showState();

    QWidget *m_fields;
    QLineEdit *m_dump = nullptr;
    QLineEdit *m_release = nullptr;
    QLineEdit *m_folder = nullptr;
    QLabel *m_line;
    QProgressBar *m_bar;
    QPushButton *m_open = nullptr;
    QPushButton *m_start = nullptr;
    std::unique_ptr<TrialRun> m_run;
};

} // namespace rollcall
