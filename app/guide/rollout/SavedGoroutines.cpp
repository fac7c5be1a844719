// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/SavedGoroutines.h"
#include "platform/SavedFile.h"
#include <QFile>
#include <QJsonDocument>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace rollcall {

Result<void> saveGoroutines(const ClusterState &state, const QString &journal)
{
    for (const TargetStatePtr &node : state.targets) {
        const DumpSummary &dump = node->facts.dump.orEmpty();
        if (dump.places.isEmpty())
            continue;
        const QString name = node->settings.name + u'-' + dump.at.toString(Qt::ISODate).remove(u':');
        const QString path =
            journal + u".goroutines-"_s + QString::fromLatin1(QUrl::toPercentEncoding(name)) + u".json"_s;
        if (QFile::exists(path))
            continue;
        if (const Result<void> saved = savePrivateFile(path, QJsonDocument(dump.toJson()).toJson()); !saved)
            return Error{saved.error().code, u"%1: %2"_s.arg(path, saved.error().message)};
    }
    return {};
}

} // namespace rollcall
