// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/StoredReadings.h"

#include "base/MattermostSettings.h"
#include "diagnosis/SettingChanges.h"
#include "history/CborMap.h"
#include "history/recording/PackedContent.h"
#include "platform/SavedFile.h"

#include <QFile>

namespace rollcall::storedreadings {

using namespace Qt::StringLiterals;

namespace {

constexpr int ReadingsFormat = 1;

QString readingsIn(const QString &folder)
{
    return folder + u"/last-readings"_s;
}

/// Peers have nearly the same settings, so each value is judged once.
class SettingsWriter
{
public:
    QCborMap written(const ConfigFact &config)
    {
        QCborArray rows, unreadable = QCborArray::fromStringList(config.unreadable);
        for (const auto &[key, digest] : config.digests.asKeyValueRange()) {
            auto row = m_rows.find({key, digest});
            if (row == m_rows.end())
                row = m_rows.insert({key, digest}, rowOf(config, key));
            if (row->isEmpty())
                unreadable.append(key);
            else
                rows.append(*row);
        }
        return {{u"rows"_s, rows}, {u"unreadable"_s, unreadable}};
    }

private:
    /// Empty for a secret so short that two bytes of its digest would help to guess it.
    static QCborArray rowOf(const ConfigFact &config, const QString &key)
    {
        constexpr qsizetype ShortestSecret = 12;
        if (const std::optional<QString> value = quotableSetting(config, key))
            return {key, config.digests[key], *value};
        const qsizetype size = config.values[key].size();
        if (size > 0 && size < ShortestSecret && kindOfSetting(key) == SettingKind::Secret)
            return {};
        return {key, config.digests[key].left(2)};
    }

    QHash<std::pair<QString, QByteArray>, QCborArray> m_rows;
};

ConfigFact storedSettings(const QCborValue &stored)
{
    ConfigFact config;
    for (const QCborValue row : stored["rows"_L1].toArray()) {
        config.digests.insert(row[0].toString(), row[1].toByteArray());
        if (row[2].isString())
            config.values.insert(row[0].toString(), row[2].toString());
    }
    for (const QCborValue key : stored["unreadable"_L1].toArray())
        config.unreadable.append(key.toString());
    return config;
}

/// The next watch has other marks, so it could not compare them.
FileSettings withoutMarks(FileSettings file)
{
    for (const QString &key : file.values.keys()) {
        if (file.values.value(key).toString().contains(u'«')) {
            file.values.remove(key);
            file.unknown.append(key);
        }
    }
    file.unknown.sort();
    return file;
}

template <class Convert>
auto storedReading(const QCborValue &stored, Convert convert)
{
    const qint64 at = std::clamp<qint64>(integerOf(stored[0], 0), 0, LatestUtc);
    return LastReading::Of<decltype(convert(stored))>{convert(at > 0 ? stored[1] : QCborValue()), at, at > 0};
}

} // namespace

QByteArray encoded(const LastReadings &readings)
{
    SettingsWriter settings;
    QCborMap nodes;
    for (const auto &[name, node] : readings) {
        QCborMap plugins;
        for (const auto &[plugin, version] : node.plugins.value.asKeyValueRange())
            plugins.insert(plugin, version);
        const QCborMap file = QCborMap::fromJsonObject(withoutMarks(node.file.value).toJson());
        nodes.insert(name,
                     QCborMap{{u"address"_s, QCborArray{node.address.at, node.address.value}},
                              {u"version"_s, QCborArray{node.version.at, node.version.value}},
                              {u"plugins"_s, QCborArray{node.plugins.at, plugins}},
                              {u"settings"_s, QCborArray{node.settings.at, settings.written(node.settings.value)}},
                              {u"file"_s, QCborArray{node.file.at, file}}});
    }
    return QCborMap{{u"format"_s, ReadingsFormat}, {u"nodes"_s, nodes}}.toCborValue().toCbor();
}

LastReadings decoded(const QByteArray &bytes)
{
    const QCborValue all = wholeValue(bytes);
    LastReadings readings;
    if (integerOf(all["format"_L1], 0) != ReadingsFormat)
        return readings;
    const auto text = [](const QCborValue &stored) { return stored.toString(); };
    const auto file = [](const QCborValue &stored) { return FileSettings::fromJson(stored.toMap().toJsonObject()); };
    const auto plugins = [](const QCborValue &stored) {
        QMap<QString, QString> versions;
        const QCborMap map = stored.toMap();
        for (const auto &[plugin, its] : map)
            versions.insert(plugin.toString(), its.toString());
        return versions;
    };
    const QCborMap nodes = all["nodes"_L1].toMap();
    for (const auto &[name, stored] : nodes) {
        const QCborValue node = stored;
        readings[name.toString()] = {.address = storedReading(node["address"_L1], text),
                                     .version = storedReading(node["version"_L1], text),
                                     .plugins = storedReading(node["plugins"_L1], plugins),
                                     .settings = storedReading(node["settings"_L1], storedSettings),
                                     .file = storedReading(node["file"_L1], file)};
    }
    return readings;
}

LastReadings read(const QString &folder)
{
    QFile file(readingsIn(folder));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    return decoded(packedcontent::unpacked(file.read(packedcontent::LargestBody)).value_or(QByteArray()));
}

void write(const QString &folder, const LastReadings &readings)
{
    std::ignore = savePrivateFile(readingsIn(folder), packedcontent::packed(encoded(readings)));
}

} // namespace rollcall::storedreadings
