// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/recording/RecordingExport.h"
#include "history/recording/RecordingFile.h"
#include "ui/Prompts.h"
#include "ui/dialogs/WrappingDialog.h"
#include "ui/models/ClusterHandle.h"
#include "ui/theme/Theme.h"

class QComboBox;
class QDateTimeEdit;
class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;
class QTimer;

namespace rollcall {

/// Exports a time range of a cluster's recording to a file that can be opened on another computer. Asks for range and
/// path, and shows progress and result. Closes when its cluster is closed.
class RecordingDialog final : public WrappingDialog
{
    Q_OBJECT

public:
    /// A preselected time range, depending on where the dialog was opened.
    struct Around
    {
        QString title; ///< shown among the presets
        QDateTime from;
        QDateTime to;
    };

    /// The cluster must have a history.
    RecordingDialog(const Theme &theme, Prompts &prompts, OpenClusters &clusters, ClusterKey cluster,
                    const std::optional<Around> &around, QWidget *parent = nullptr);

    void reject() override;

Q_SIGNALS:
    void exported(const QString &path);

protected:
private:
    ClusterHistory *history() const;
    void takePreset();
    void check();
    void browse();
    void start();
    void finish(const QString &path, const Result<void> &result);
    void showState();

    OpenClusters &m_clusters;
    Prompts &m_prompts;
    ClusterHandle m_cluster;
    std::optional<Around> m_around;
    std::optional<RecordedSpan> m_recorded;     ///< absent: not known yet
    std::shared_ptr<ExportProgress> m_progress; ///< set during the export
    QTimer *m_timer = nullptr;
    QComboBox *m_preset = nullptr;
    QDateTimeEdit *m_from = nullptr;
    QDateTimeEdit *m_to = nullptr;
    QLineEdit *m_path = nullptr;
    QPushButton *m_browse = nullptr;
    QLabel *m_kept = nullptr;
    QLabel *m_line = nullptr;
    QProgressBar *m_bar = nullptr;
    QPushButton *m_export = nullptr;
    QPushButton *m_close = nullptr;
    Job m_readingSpan;
    Job m_exporting;
};

} // namespace rollcall
