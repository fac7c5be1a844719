// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/findings/Judging.h"
#include "platform/Job.h"
#include "ui/models/shell/Headline.h"

#include <QTemporaryDir>
#include <QTimer>
#include <optional>

namespace rollcall {

/// The archive, folder or log files that the user has opened. Reads them in the background.
class OpenedBundle final : public QObject
{
    Q_OBJECT

public:
    /// Starts to read them.
    explicit OpenedBundle(const QStringList &paths);

    /// Whether there are loose files among them, as opposed to archives and unpacked bundles.
    bool canGrow() const { return m_canGrow; }
    /// Reads the files again whenever they have grown or were rotated.
    void setFollowing(bool isFollowing);

    bool isReading() const { return !m_content; }
    int percent() const { return m_progress->percent; }
    const QStringList &paths() const { return m_paths; }
    const QString &name() const { return m_name; }
    /// Null while it is being read.
    const BundleContent *content() const { return m_content.get(); }
    const BundleJudgement &judgement() const { return m_judgement; }
    /// Its first lines while it is being read; may be null.
    LogIndexPtr logs() const { return isReading() ? m_progress->preview() : m_judgement.logs; }
    Headline headline() const;
    /// Whether a bundle's recording was copied to recordingPath(), where it stays as long as this object.
    bool hasRecording() const { return m_hasRecording; }
    QString recordingPath() const { return m_folder.filePath(QStringLiteral("recording")); }
    /// Lists it among what was not read.
    void dropRecording(const QString &why);

Q_SIGNALS:
    /// The first reading has made progress, or is over.
    void changed();
    /// The followed files were read again.
    void grown();
    void failed(const QString &message);

private:
    struct Reading;

    void read();
    void take(Reading reading);

    QStringList m_paths;
    QString m_name;
    std::shared_ptr<ReadProgress> m_progress = std::make_shared<ReadProgress>();
    QTemporaryDir m_folder;
    std::unique_ptr<BundleContent> m_content;
    BundleJudgement m_judgement;
    QTimer m_tick;
    QTimer m_nextLook;
    std::optional<std::size_t> m_stamp; ///< of the files as they were read
    bool m_canGrow = false;
    bool m_hasRecording = false;
    bool m_isFollowing = false;
    Job m_reading;
};

} // namespace rollcall
