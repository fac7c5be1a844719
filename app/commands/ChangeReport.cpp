// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/ChangeReport.h"

#include "base/ShellQuoting.h"
#include "base/Utc.h"
#include "diagnosis/ChangeWording.h"
#include "guide/procedure/WantedSettings.h"
#include "health/wording/Phrases.h"

#include <QJsonArray>
#include <array>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QString changeKindName(ChangeEntry::Row::Kind kind)
{
    constexpr std::array Names{"version"_L1, "plugin"_L1, "pluginState"_L1, "setting"_L1, "configHash"_L1};
    return Names.at(std::size_t(kind));
}

QString changedValueText(const QJsonValue &value)
{
    if (value.isBool())
        return value.toBool() ? u"enabled"_s : u"disabled"_s;
    if (value.isNull())
        return u"(none)"_s;
    return value.toString().isEmpty() ? u"(empty)"_s : Wording::plain(value.toString(), 300);
}

QString changeRowText(const ChangeEntry::Row &row, const Phrases &phrases)
{
    using enum ChangeEntry::Row::Kind;
    const QString name = row.kind == Setting ? Wording::plain(row.key, 300)
                         : row.key.isEmpty() ? changeKindName(row.kind)
                                             : QString(u"plugin "_s + Wording::plain(row.key, 200));
    const QString change = row.before.isUndefined()
                               ? u"hidden, changed"_s
                               : u"%1 → %2"_s.arg(changedValueText(row.before), changedValueText(row.after));
    return u"  %1: %2 (%3)\n"_s.arg(name, change, Wording::plain(phrases.list(row.nodes), 1000));
}

} // namespace

QJsonObject changesJson(const std::vector<ChangeEntry> &entries)
{
    const auto time = [](qint64 at) {
        return at > 0 ? QJsonValue(QDateTime::fromMSecsSinceEpoch(at, Utc).toString(Qt::ISODate)) : QJsonValue();
    };
    QJsonArray all;
    for (const ChangeEntry &entry : entries) {
        QJsonArray differences;
        for (const ChangeEntry::Row &row : entry.rows) {
            QJsonObject values;
            values.insert(u"before", row.before);
            values.insert(u"after", row.after);
            differences.append(QJsonObject{{u"kind"_s, changeKindName(row.kind)},
                                           {u"key"_s, row.key},
                                           {u"values"_s, values},
                                           {u"nodes"_s, QJsonArray::fromStringList(row.nodes)}});
        }
        all.append(QJsonObject{{u"seenAt"_s, time(entry.at)},
                               {u"notBefore"_s, time(entry.notBefore)},
                               {u"differences"_s, differences},
                               {u"moreSettings"_s, entry.moreSettings}});
    }
    return {{u"schema"_s, 1}, {u"changes"_s, all}};
}

QString changesText(const std::vector<ChangeEntry> &entries, const QString &file, const ClusterState &state)
{
    const Wording wording;
    const Phrases phrases(wording.language(), nullptr);
    const auto time = [](qint64 at) { return QDateTime::fromMSecsSinceEpoch(at).toString(u"yyyy-MM-dd HH:mm t"); };
    QStringList parts;
    for (const ChangeEntry &entry : entries) {
        QString text =
            entry.notBefore > 0 ? u"Between %1 and %2"_s.arg(time(entry.notBefore), time(entry.at)) : time(entry.at);
        text += entry.wasUnwatched ? ", while nothing was watching\n"_L1 : "\n"_L1;
        for (const ChangeEntry::Row &row : entry.rows)
            text += changeRowText(row, phrases);
        if (entry.moreSettings > 0)
            text += u"  and %1 more settings\n"_s.arg(entry.moreSettings);
        if (entry.incident)
            text += u"  %1 later, an incident began: %2\n"_s.arg(
                phrases.duration(Milliseconds(entry.incident->at - entry.at)),
                incidentReason(*entry.incident, wording));
        if (QStringList words = wantedsettings::undoing(entry, state); !words.isEmpty()) {
            std::ranges::transform(words, words.begin(), shellWord);
            text += u"  To undo: rollcall guide %1 config-change %2\n"_s.arg(shellWord(file), words.join(u' '));
        }
        parts << text;
    }
    return parts.isEmpty() ? u"No change of versions, plugins or settings was seen.\n"_s : parts.join(u'\n');
}

} // namespace rollcall
