// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/recorder/RecorderNote.h"

#include "platform/SavedFile.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace rollcall {

std::optional<RecorderNote> RecorderNote::load(const QString &path)
{
    QFile file(path);
    const QJsonDocument note = QJsonDocument::fromJson(file.open(QFile::ReadOnly) ? file.readAll() : QByteArray());
    if (!note.isObject())
        return std::nullopt;
    return RecorderNote{{note[u"login"].toString(), note[u"name"].toString(), note[u"page"].toString()},
                        note[u"digest"].toString(),
                        note[u"lingers"].toBool(),
                        note[u"nodeBeside"].toString(),
                        note[u"unreached"].toVariant().toStringList()};
}

Result<void> RecorderNote::save(const QString &path) const
{
    const QJsonObject note{{u"login"_s, place.login},
                           {u"name"_s, place.name},
                           {u"page"_s, place.page},
                           {u"digest"_s, digest},
                           {u"lingers"_s, lingers},
                           {u"nodeBeside"_s, nodeBeside},
                           {u"unreached"_s, QJsonArray::fromStringList(unreached)}};
    QDir().mkpath(QFileInfo(path).path());
    return savePrivateFile(path, QJsonDocument(note).toJson());
}

} // namespace rollcall
