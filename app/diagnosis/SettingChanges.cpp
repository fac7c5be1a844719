// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/SettingChanges.h"

#include "base/MattermostSettings.h"
#include "health/ConfigDifference.h"
#include "health/wording/Wording.h"
#include "redaction/Redaction.h"
#include "redaction/SettingValues.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

/// The whole value or nothing, because a part of it would not undo the change.
static std::optional<QString> quotableSetting(const ConfigFact &config, const QString &key)
{
    if (!config.values.contains(key))
        return std::nullopt;
    QString value = config.values[key];
    if (isLiteral(config, key) &&
        (value == u"true" || value == u"false" || !key.startsWith(u"PluginSettings.Plugins.")))
        return value;
    const SettingKind kind = kindOfSetting(key);
    const Redaction redaction;
    if (kind == SettingKind::Secret || kind == SettingKind::Label || value.contains(u'«') ||
        Wording::plain(redaction.text(exportedSetting(key, value, redaction)), 200) != value)
        return std::nullopt;
    return value;
}

SettingChanges SettingChanges::between(const ConfigFact &before, const ConfigFact &after)
{
    constexpr qsizetype MostKeys = 20;
    static const QRegularExpression pluginSwitch(uR"(\APluginSettings\.PluginStates\.(.+)\.Enable\z)"_s);
    static const QRegularExpression listItem(uR"(\.\d+(\..*)?\z)"_s);
    SettingChanges changes;
    if (before.digests.isEmpty() || before.digests == after.digests)
        return changes;
    QMap<QString, QByteArray> all = before.digests;
    all.insert(after.digests);
    QJsonArray keys;
    QJsonObject values;
    for (const auto &[key, digest] : all.asKeyValueRange()) {
        if (before.digests.value(key) == after.digests.value(key) || before.unreadable.contains(key) ||
            after.unreadable.contains(key))
            continue;
        if (const QRegularExpressionMatch plugin = pluginSwitch.match(key); plugin.hasMatch()) {
            if (const bool isOn = after.values[key] == u"true"; isOn != (before.values[key] == u"true"))
                changes.plugins.insert(plugin.captured(1), isOn);
            continue;
        }
        // Other keys come and go with the server's version.
        const QString name = QString(key).remove(listItem);
        const bool isEdit = name != key || key.startsWith(u"PluginSettings.Plugins.") ||
                            (before.digests.contains(key) && after.digests.contains(key));
        if (!isEdit || keys.contains(name) || keys.size() >= MostKeys)
            continue;
        keys.append(name);
        if (const auto from = quotableSetting(before, name), to = quotableSetting(after, name); from && to)
            values.insert(name, QJsonArray{*from, *to});
    }
    if (!keys.isEmpty())
        changes.facts = {{u"keys"_s, keys}, {u"values"_s, values}};
    return changes;
}

} // namespace rollcall
