// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/bundle/OpenedBundle.h"

#include "base/PlainText.h"
#include "bundle/archive/ContentDevice.h"
#include "bundle/archive/MemoryLimits.h"
#include "bundle/archive/OpenedFiles.h"
#include "bundle/archive/Unpacking.h"
#include "bundle/findings/BundleLayout.h"
#include "bundle/findings/LooseFiles.h"
#include "platform/BackgroundTask.h"
#include "ui/models/Words.h"

#include <QDirIterator>
#include <QFile>
#include <QFileInfo>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Changes when a file grows, appears, goes or is replaced.
std::size_t stampOfFiles(const QStringList &paths)
{
    std::size_t stamp = 0;
    std::size_t count = 0;
    const auto add = [&stamp](const QFileInfo &file) {
        stamp += qHashMulti(0, file.filePath(), file.size(), file.metadataChangeTime().toMSecsSinceEpoch());
    };
    for (const QString &path : paths) {
        add(QFileInfo(path));
        for (QDirIterator each(path, QDir::Files, QDirIterator::Subdirectories);
             each.hasNext() && count < Unpacking::MostFiles; ++count)
            add(each.nextFileInfo());
    }
    return stamp;
}

bool hasLooseFiles(const BundleContent &content)
{
    const BundleLayout layout(content.files(), {});
    return !layout.isBundle() && !layout.isPacket() &&
           std::ranges::any_of(content.files(), [&content](const BundleFile &file) {
               const auto device = content.open(file.path);
               return device && qobject_cast<QFile *>(device.value().get()) != nullptr;
           });
}

constexpr auto RecordingInBundle = "recording/recording.rollcall"_L1;

/// A recording is a database, which needs a file of its own. False if there is none, or several bundles have one each.
Result<bool> copyRecording(const BundleContent &content, const QString &to, const ReadProgress &progress)
{
    constexpr qint64 MostBytes = qint64(4) << 30;
    const auto isRecording = [](const BundleFile &file) {
        return file.hasContent() && file.path.endsWith(RecordingInBundle);
    };
    if (std::ranges::count_if(content.files(), isRecording) != 1)
        return false;
    const auto from = content.open(std::ranges::find_if(content.files(), isRecording)->path);
    if (!from)
        return from.error();
    QFile copy(to);
    bool isWritten = copy.open(QFile::WriteOnly | QFile::Unbuffered);
    for (QByteArray piece; isWritten && !progress.isCancelled && !(piece = from.value()->read(1 << 20)).isEmpty();) {
        if (copy.pos() > MostBytes)
            return Error{u"bundle.too_large"_s, u"it is too large"_s};
        isWritten = copy.write(piece) == piece.size();
    }
    if (hasFailed(*from.value()))
        return Error{u"bundle.unreadable"_s, u"it is damaged"_s};
    return isWritten ? Result<bool>(true) : Error{u"bundle.unwritable"_s, copy.errorString()};
}

} // namespace

struct OpenedBundle::Reading
{
    std::size_t stamp = 0;
    std::unique_ptr<BundleContent> content; ///< null: unchanged or unreadable
    BundleJudgement judgement;
    QString error;
    bool canGrow = false;
    Result<bool> hasRecording = false;
};

OpenedBundle::OpenedBundle(const QStringList &paths)
    : m_paths(paths),
      m_name(plainText(QFileInfo(QDir::cleanPath(paths.value(0))).fileName(), 60) +
             (paths.size() > 1 ? u", …"_s : QString()))
{
    m_nextLook.setSingleShot(true);
    m_nextLook.callOnTimeout(this, &OpenedBundle::read);
    m_tick.callOnTimeout(this, &OpenedBundle::changed);
    m_tick.start(400ms);
    read();
}

void OpenedBundle::read()
{
    m_reading = runInBackground<Reading>(
        [paths = m_paths, progress = m_progress, known = m_stamp, recording = recordingPath()] {
            Reading reading;
            reading.stamp = stampOfFiles(paths);
            if (reading.stamp == known)
                return reading;
            auto content = unlessOutOfMemory([&] {
                auto opened = openFiles(paths, progress->isCancelled);
                if (opened) {
                    reading.judgement = judgeContent(*opened.value(), *progress, words::wording());
                    reading.canGrow = hasLooseFiles(*opened.value());
                    if (!known)
                        reading.hasRecording = copyRecording(*opened.value(), recording, *progress);
                }
                return opened;
            });
            if (content)
                reading.content = std::move(content).value();
            else
                reading.error = content.error().message;
            return reading;
        },
        [this](Reading &&reading) { take(std::move(reading)); });
    m_reading.onCancel([progress = m_progress] { progress->isCancelled = true; });
}

void OpenedBundle::take(Reading reading)
{
    m_tick.stop();
    const bool isFirst = isReading();
    if (isFirst && !reading.content) {
        Q_EMIT failed(reading.error);
        return;
    }
    if (!isFirst && !m_isFollowing)
        return;
    if (m_isFollowing) // long files less often, because they are read from their start
        m_nextLook.start(1s +
                         std::chrono::milliseconds(reading.judgement.logs ? reading.judgement.logs->size() / 50 : 0));
    if (std::exchange(m_stamp, reading.stamp) == reading.stamp)
        return;
    if (reading.content) {
        m_content = std::move(reading.content);
        m_judgement = std::move(reading.judgement);
        m_canGrow = m_canGrow || reading.canGrow;
    } else if (!m_judgement.unread.contains(reading.error)) {
        m_judgement.unread.prepend(reading.error); // the lines stay while a file is away during its rotation
    }
    if (!isFirst) {
        Q_EMIT grown();
    } else if (reading.hasRecording) {
        m_hasRecording = reading.hasRecording.value();
        Q_EMIT changed();
    } else {
        dropRecording(reading.hasRecording.error().message);
    }
}

void OpenedBundle::dropRecording(const QString &why)
{
    m_hasRecording = false;
    m_judgement.unread << u"%1: %2"_s.arg(RecordingInBundle,
                                          plainText(QString(why).remove(m_folder.path() + u'/'), 600));
    Q_EMIT changed();
}

void OpenedBundle::setFollowing(bool isFollowing)
{
    m_isFollowing = isFollowing && m_canGrow;
    if (!m_isFollowing)
        m_nextLook.stop();
    else if (!m_reading.isRunning() && !m_nextLook.isActive())
        read();
}

Headline OpenedBundle::headline() const
{
    Headline line;
    line.state = m_judgement.state;
    line.isGrey = isReading();
    line.verdict = isReading() ? tr("Reading %1…").arg(m_name) : m_judgement.verdict;
    line.facts << (m_isFollowing ? tr("Following %1") : tr("From %1, not live")).arg(m_name);
    if (m_judgement.at.isValid())
        line.facts << words::moment(m_judgement.at);
    QStringList gaps = m_judgement.notes;
    if (!m_judgement.unread.isEmpty())
        gaps.prepend(tr("Not read: %1").arg(unreadSummary(m_judgement.unread)));
    line.gaps = gaps.join(u"; ");
    return line;
}

} // namespace rollcall
