// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/FileSettings.h"

#include "cluster/BuiltInData.h"

#include <QJsonArray>
#include <map>

using namespace Qt::StringLiterals;

namespace rollcall {

const std::vector<SettingsFormat> &SettingsFormat::all()
{
    static const std::vector<SettingsFormat> formats = [] {
        const auto anyOf = [](const QJsonValue &list, const QString &form) {
            return QRegularExpression(list.isArray() ? form.arg(list.toVariant().toStringList().join(u'|'))
                                                     : u"(?!)"_s);
        };
        const QString line = uR"((?m)^[ \t]*+(?:%1))"_s;
        const QString key = uR"(^(?:%1)(?:\.|$))"_s;
        std::vector<SettingsFormat> read;
        for (const auto &[file, json] : builtInData(u"settings"_s))
            read.push_back({file, json[u"product"].toString(), anyOf(json[u"marks"], line), anyOf(json[u"own"], key),
                            anyOf(json[u"local"], key), anyOf(json[u"role"], key), anyOf(json[u"unordered"], key),
                            anyOf(json[u"scrapedVersion"], line)});
        return read;
    }();
    return formats;
}

const SettingsFormat *SettingsFormat::named(const QString &path)
{
    const auto found = std::ranges::find(all(), path.section(u'/', -1), &SettingsFormat::name);
    return found == all().end() ? nullptr : &*found;
}

static bool isFileSettingOf(QRegularExpression SettingsFormat::*kind, const QString &file, const QString &key)
{
    const SettingsFormat *format = SettingsFormat::named(file);
    return format && key.contains(format->*kind);
}

FileSettings FileSettings::fromJson(const QJsonObject &json)
{
    if (json.isEmpty() || !SettingsFormat::named(json[u"file"].toString()))
        return {};
    FileSettings read{.file = json[u"file"].toString().section(u'/', -1),
                      .isRead = json[u"values"].isObject(),
                      .values = json[u"values"].toObject(),
                      .unknown = json[u"unknown"].toVariant().toStringList(),
                      .hasAllKeys = json[u"hasAllKeys"].toBool(),
                      .reason = json[u"reason"].toString(),
                      .byHand = json[u"byHand"].toString()};
    read.unknown.sort();
    for (const QJsonValue line : json[u"lines"].toArray())
        read.lines.append(line.toInt());
    return read;
}

QJsonObject FileSettings::toJson() const
{
    if (!isRead)
        return {{u"file"_s, file}, {u"reason"_s, reason}, {u"byHand"_s, byHand}};
    QJsonArray numbers;
    for (const int line : lines)
        numbers.append(line);
    QJsonObject json{{u"file"_s, file},
                     {u"values"_s, values},
                     {u"unknown"_s, QJsonArray::fromStringList(unknown)},
                     {u"lines"_s, numbers}};
    if (hasAllKeys)
        json.insert(u"hasAllKeys"_s, true);
    return json;
}

std::optional<QJsonValue> FileSettings::value(const QString &key) const
{
    if (values.contains(key))
        return values[key];
    for (QString path = key; !path.isEmpty(); path.truncate(path.lastIndexOf(u'.'))) {
        if (std::ranges::binary_search(unknown, path))
            return std::nullopt;
    }
    return isRead ? std::optional(QJsonValue()) : std::nullopt;
}

bool FileSettings::isOwn(const QString &key) const
{
    return isFileSettingOf(&SettingsFormat::own, file, key);
}

QString FileSettings::role() const
{
    QStringList words;
    for (const QString &key : values.keys()) {
        if (isFileSettingOf(&SettingsFormat::role, file, key))
            words.append(values[key].toString());
    }
    return words.join(u' ');
}

/// For each file, the number of its value. An unknown one counts as the most common.
static QList<qsizetype> variantsOfSetting(const std::vector<FileSettings> &files, const QString &key)
{
    QList<QJsonValue> values;
    QList<qsizetype> variants;
    std::vector<int> counts(files.size());
    for (const FileSettings &each : files) {
        const std::optional<QJsonValue> value = each.value(key);
        if (value && !values.contains(*value))
            values.append(*value);
        variants.append(value ? values.indexOf(*value) : -1);
        if (value)
            ++counts[std::size_t(variants.back())];
    }
    std::replace(variants.begin(), variants.end(), qsizetype{-1},
                 qsizetype{std::ranges::max_element(counts) - counts.begin()});
    return variants;
}

FileDifference FileDifference::between(const std::vector<FileSettings> &files)
{
    std::map<QString, QString> formats; // by key
    for (const FileSettings &each : files) {
        for (const QString &key : each.values.keys())
            formats.try_emplace(key, each.file);
    }
    FileDifference difference;
    std::vector<QList<qsizetype>> combinations(files.size());
    for (const auto &[key, file] : formats) {
        const QList<qsizetype> numbers = variantsOfSetting(files, key);
        if (std::ranges::max(numbers) == 0 || isFileSettingOf(&SettingsFormat::own, file, key) ||
            isFileSettingOf(&SettingsFormat::local, file, key))
            continue;
        difference.keys.append(key);
        for (std::size_t i = 0; i < files.size(); ++i)
            combinations[i].append(numbers[qsizetype(i)]);
    }
    for (std::size_t i = 0; i < files.size(); ++i) {
        const auto first = std::ranges::find(combinations, combinations[i]) - combinations.begin();
        difference.variants.append(files[i].isRead ? u"configuration %1"_s.arg(first + 1) : QString());
    }
    return difference;
}

} // namespace rollcall
