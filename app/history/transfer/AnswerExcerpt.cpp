// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/transfer/AnswerExcerpt.h"

#include "history/StoredHistory.h"
#include "history/recording/RecordingExport.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;

namespace rollcall {

Result<QByteArray> AnswerExcerpt::print(const QString &folder, const QStringList &marks, qint64 from, qint64 to)
{
    const QTemporaryDir place;
    if (!place.isValid())
        return Error{u"recording.unwritable"_s, u"cannot make a temporary folder: "_s + place.errorString()};
    QFile file(place.filePath(u"part"_s));
    ExportProgress progress;
    const Result<void> exported =
        exportRecording(storedhistory::recordingIn(folder), file.fileName(), from, to, progress);
    if (!exported && exported.error().code != u"recording.empty")
        return exported.error();
    if (file.size() > MostBytes / 4 * 3)
        return Error{u"recording.refused"_s, u"the answers of that time are too large to send"_s};
    const QByteArray body = file.open(QFile::ReadOnly) ? file.readAll().toBase64() : QByteArray();
    const QJsonObject head{{u"marks"_s, QJsonArray::fromStringList(marks)}, {u"bytes"_s, body.size()}};
    return QByteArray(QJsonDocument(QJsonObject{{u"answers"_s, head}}).toJson(QJsonDocument::Compact) + '\n' + body +
                      '\n');
}

std::optional<AnswerExcerpt> AnswerExcerpt::find(const QByteArray &output)
{
    constexpr qsizetype LongestHead = 1 << 20;
    const QByteArrayView lead(output.constData(), std::min(output.size(), LongestHead));
    const qsizetype start = lead.indexOf(R"({"answers":)");
    const qsizetype end = start < 0 ? -1 : lead.indexOf('\n', start);
    if (end < 0)
        return std::nullopt;
    const QJsonValue head = QJsonDocument::fromJson(output.sliced(start, end - start)).object().value(u"answers");
    if (head[u"bytes"].toInt(-1) < 0)
        return std::nullopt;
    return AnswerExcerpt{head[u"marks"].toVariant().toStringList(), end + 1, head[u"bytes"].toInt()};
}

} // namespace rollcall
