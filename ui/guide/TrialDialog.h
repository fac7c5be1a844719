// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/run/TrialFetch.h"
#include "trial/TrialRun.h"
#include "ui/dialogs/WrappingDialog.h"

#include <map>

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
    ~TrialDialog() override;

    /// Adds a button that fetches these after asking, and after `typed` was typed. `clock` must outlive this dialog.
    void offerFetch(Clock &clock, std::vector<TrialInput> inputs, const QString &typed = {});
    void reject() override;

Q_SIGNALS:
    void tried(const rollcall::TrialResult &result);

private:
    QLineEdit *addPath(QFormLayout &form, const QString &label, const QString &name, bool isFolder = false);
    void choose(bool isFolder, const std::function<void(const QString &)> &done);
    QLineEdit *fieldOf(TrialInput::Kind kind) const { return kind == TrialInput::Kind::Dump ? m_dump : m_release; }
    void askToFetch(const QString &typed);
    void fetch(std::vector<TrialInput> inputs);
    void showFetching(const TrialInput &input, qint64 bytes);
    void stopFetching(const QString &why);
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
    QPushButton *m_fetchButton = nullptr;
    Clock *m_clock = nullptr;
    std::vector<TrialInput> m_inputs;
    std::unique_ptr<TrialFetch> m_fetch;
    struct Fetched
    {
        std::unique_ptr<TrialFetch> owner;
        QString path;
    };
    std::map<TrialInput::Kind, Fetched> m_fetched;
    std::unique_ptr<TrialRun> m_run;
};

} // namespace rollcall
