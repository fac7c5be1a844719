// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/LogAxes.h"

#include "health/model/KnownCauses.h"
#include "health/model/PartKind.h"

namespace rollcall {

namespace {

LogFeature logFeatureFrom(const QJsonValue &row, QStringView through)
{
    return {.id = row[u"id"].toString(),
            .at = causePhrases(row[u"at"]),
            .says = causePhrases(row[u"says"]),
            .any = causePhrases(row[u"any"]),
            .text = row[u"text"].toString().toUtf8(),
            .activity = row[u"activity"].toString(),
            .through = row[through].toString(),
            .isIgnored = row[u"ignored"].toBool(),
            .settings = row[u"settings"].toObject()};
}

void addFeaturesOfParts(std::vector<LogFeature> &rows)
{
    for (const PartKind &part : partKinds()) {
        for (const QJsonValue row : part.logs) {
            if (row[u"at"].isArray())
                rows.push_back(logFeatureFrom(row, u"id"));
        }
    }
}

QByteArrayList messagesOfReason(const QJsonValue &reason)
{
    QByteArrayList all;
    for (const QJsonValue row : causeData(u"messages").toArray()) {
        if (row[u"reason"] == reason)
            all << row[u"id"].toString().toUtf8() << causePhrases(row[u"any"]);
    }
    return all;
}

} // namespace

const std::vector<LogFeature> &logFeatures()
{
    static const std::vector<LogFeature> all = [] {
        std::vector<LogFeature> rows(1);
        for (const QJsonValue row : causeData(u"features").toArray()) {
            if (row.isObject())
                rows.push_back(logFeatureFrom(row, u"through"));
            else
                addFeaturesOfParts(rows);
        }
        return rows;
    }();
    return all;
}

const std::vector<LogReason> &logReasons()
{
    static const std::vector<LogReason> all = [] {
        std::vector<LogReason> rows(1);
        for (const QJsonValue row : causeData(u"reasons").toArray())
            rows.push_back({.id = row[u"id"].toString(),
                            .any = causePhrases(row[u"any"]),
                            .at = causePhrases(row[u"at"]),
                            .messages = messagesOfReason(row[u"id"]),
                            .of = row[u"of"].toString(),
                            .least = row[u"least"].toInt(1),
                            .isOfConnecting = row[u"connecting"].toBool(),
                            .isElsewhere = row[u"elsewhere"].toBool(),
                            .settings = row[u"settings"].toObject()});
        return rows;
    }();
    return all;
}

const LogFeature &logFeature(const QString &id)
{
    const auto found = std::ranges::find(logFeatures(), id, &LogFeature::id);
    return found == logFeatures().end() ? logFeatures().front() : *found;
}

quint8 logReasonNumber(QStringView id)
{
    const auto found = std::ranges::find_if(logReasons(), [id](const LogReason &each) { return each.id == id; });
    return found == logReasons().end() ? 0 : quint8(found - logReasons().begin());
}

QString settingsFor(const LogFeature &feature, const LogReason &reason, const QString &product)
{
    const QString family = product.section(u'-', 0, 0);
    if (reason.isElsewhere || !reason.settings.isEmpty())
        return reason.settings[family].toString();
    return feature.settings[QString(family + u' ' + reason.id)].toString(feature.settings[family].toString());
}

} // namespace rollcall
