// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/SettingChanges.h"

#include "base/MattermostSettings.h"
#include "health/model/ConfigDifference.h"
#include "health/wording/Wording.h"
#include "redaction/Redaction.h"
#include "redaction/SettingValues.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Collects the facts of an event.
class ChangedKeys
{
public:
    /// `values`: old and new; empty if they are hidden.
    void add(const QString &key, const QJsonArray &values)
    {
        constexpr qsizetype MostKeys = 100;
        if (m_keys.size() >= MostKeys) {
            ++m_more;
        } else if (!m_keys.contains(key)) {
            m_keys.append(key);
            if (!values.isEmpty())
                m_values.insert(key, values);
        }
    }

    QJsonObject facts(const QString &file = {}) const
    {
        if (m_keys.isEmpty())
            return {};
        QJsonObject facts{{u"keys"_s, m_keys}, {u"values"_s, m_values}};
        if (m_more > 0)
            facts.insert(u"more", m_more);
        if (!file.isEmpty())
            facts.insert(u"file", file);
        return facts;
    }

private:
    QJsonArray m_keys;
    QJsonObject m_values;
    int m_more = 0;
};

/// As text, or null if it is not set. Absent if that is unknown.
std::optional<QJsonValue> writtenValue(const FileSettings &file, const QString &key)
{
    const std::optional<QJsonValue> value = file.value(key);
    if (value && !value->isNull())
        return value->toVariant().toString();
    return file.lines.isEmpty() || file.hasAllKeys ? value : std::nullopt;
}

} // namespace

bool isQuotableSetting(const QString &key, const QString &value, bool isLiteral)
{
    if (isLiteral && (value == u"true" || value == u"false" || !key.startsWith(u"PluginSettings.Plugins.")))
        return true;
    const SettingKind kind = kindOfSetting(key);
    if (kind == SettingKind::Secret || kind == SettingKind::Label || value.contains(u'«') || value.contains(u'@'))
        return false;
    const Redaction redaction;
    return Wording::plain(redaction.text(exportedSetting(key, value, redaction)), 200) == value;
}

std::optional<QString> quotableSetting(const ConfigFact &config, const QString &key)
{
    const auto value = config.values.constFind(key);
    return value != config.values.cend() && isQuotableSetting(key, *value, isLiteral(config, key))
               ? std::optional(*value)
               : std::nullopt;
}

SettingChanges SettingChanges::between(const ConfigFact &before, const ConfigFact &after)
{
    static const QRegularExpression pluginSwitch(uR"(\APluginSettings\.PluginStates\.(.+)\.Enable\z)"_s);
    static const QRegularExpression listItem(uR"(\.\d+(\..*)?\z)"_s);
    SettingChanges changes;
    if (before.digests.isEmpty() || before.digests == after.digests)
        return changes;
    QMap<QString, QByteArray> all = before.digests;
    all.insert(after.digests);
    ChangedKeys changed;
    for (const auto &[key, digest] : all.asKeyValueRange()) {
        const bool isInBoth = before.digests.contains(key) && after.digests.contains(key);
        const QByteArray was = before.digests.value(key);
        const bool isAsBefore = isInBoth && (was.isEmpty() ? digest : digest.left(was.size())) == was;
        if (isAsBefore || before.unreadable.contains(key) || after.unreadable.contains(key))
            continue;
        if (const QRegularExpressionMatch plugin = pluginSwitch.match(key); plugin.hasMatch()) {
            if (const bool isOn = after.values[key] == u"true"; isOn != (before.values[key] == u"true"))
                changes.plugins.insert(plugin.captured(1), isOn);
            continue;
        }
        // Other keys come and go with the server's version.
        const QString name = QString(key).remove(listItem);
        if (name == key && !key.startsWith(u"PluginSettings.Plugins.") && !isInBoth)
            continue;
        const auto from = quotableSetting(before, name), to = quotableSetting(after, name);
        changed.add(name, from && to ? QJsonArray{*from, *to} : QJsonArray());
    }
    changes.facts = changed.facts();
    return changes;
}

SettingChanges SettingChanges::between(const FileSettings &before, const FileSettings &after)
{
    QStringList keys = before.values.keys() + after.values.keys();
    keys.sort();
    keys.removeDuplicates();
    ChangedKeys changed;
    for (const QString &key : std::as_const(keys)) {
        const auto from = writtenValue(before, key), to = writtenValue(after, key);
        // A mark in a key is another one in each watch.
        if (!from || !to || *from == *to || key.contains(u'«'))
            continue;
        const bool isHidden = from->toString().contains(u'«') || to->toString().contains(u'«');
        changed.add(key, isHidden ? QJsonArray() : QJsonArray{*from, *to});
    }
    return {.facts = changed.facts(after.file)};
}

} // namespace rollcall
