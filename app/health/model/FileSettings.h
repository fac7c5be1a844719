// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonObject>
#include <QRegularExpression>
#include <QStringList>
#include <optional>
#include <vector>

namespace rollcall {

/// A kind of settings file, from `resources/settings/NAME.json`. `resources/README.md` explains the expressions.
struct SettingsFormat
{
    QString name; ///< `gitlab.rb`
    QString product;
    QRegularExpression marks, own, local, role, unordered, scrapedVersion;

    static const std::vector<SettingsFormat> &all();
    /// By the last part of the path. Null if there is none.
    static const SettingsFormat *named(const QString &path);
};

/// What a node's settings file says. Texts that may be secret are marks.
struct FileSettings
{
    QString file = {}; ///< the name of its format; empty: the product has none
    bool isRead = false;
    QJsonObject values = {};  ///< by dotted key
    QStringList unknown = {}; ///< keys that are set by code; sorted
    QList<int> lines = {};    ///< that were not understood
    bool hasAllKeys = false;  ///< although there are such lines, since they hide only values
    QString reason = {};      ///< why it was not read, in English; empty: it was not tried
    QString byHand = {};      ///< the command that sudo refused

    static FileSettings fromJson(const QJsonObject &json);
    QJsonObject toJson() const;

    /// Null if it is not set, and absent if that is unknown.
    std::optional<QJsonValue> value(const QString &key) const;
    /// Whether the setting is expected to differ between peers.
    bool isOwn(const QString &key) const;
    /// As the file names it; may be empty.
    QString role() const;

    bool operator==(const FileSettings &) const = default;
};

/// How the files of peers differ in what they must share.
struct FileDifference
{
    QStringList keys;
    QStringList variants; ///< for each file, a name that equal ones share; empty if it was not read

    static FileDifference between(const std::vector<FileSettings> &files);
};

} // namespace rollcall
