// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/WantedSettings.h"

#include "cluster/ProductProfile.h"
#include "diagnosis/SettingChanges.h"
#include "guide/procedure/PlanValues.h"
#include "health/model/ConfigDifference.h"

#include <QJsonDocument>
#include <QRegularExpression>

namespace rollcall::wantedsettings {

using namespace Qt::StringLiterals;

namespace {

constexpr auto WantedPrefix = "wanted:"_L1, FormerPrefix = "former:"_L1, ToSetKey = "valuesToSet"_L1;
constexpr qsizetype MostWanted = 20;

/// The most that a word of a command may have.
constexpr qsizetype LongestPatch = 400;

/// Whether the value cannot be right for every node, because each has its own.
bool isOfOneNode(const QString &key, const QString &value, const ClusterState &state)
{
    QByteArrayList digests;
    for (const TargetStatePtr &node : state.targets) {
        if (node->facts.config)
            digests.append(node->facts.config->value.digests.value(key));
    }
    const bool namesHost = identitySettings().contains(key) && !value.isEmpty() && !value.startsWith(u':');
    return digests.size() > 1 && isOwnByNature(key) && (namesHost || digests.count(digests.front()) < digests.size());
}

/// A configuration in the database is changed through the API, which has its limits.
Result<void> checkPatch(const QStringList &keys, const QString &patch)
{
    for (const auto locked : {"PluginSettings.EnableUploads"_L1, "ImportSettings.Directory"_L1}) {
        if (keys.contains(locked, Qt::CaseInsensitive))
            return Error{u"procedure.value"_s,
                         u"%1: Mattermost's API does not change it; set it in the servers' environment"_s.arg(locked)};
    }
    if (patch.size() > LongestPatch)
        return Error{u"procedure.value"_s, u"these values are too long for one change; name fewer at a time"_s};
    return {};
}

/// The key as the server spells it, and the value in its type. The error says why it may not be wanted.
Result<std::pair<QString, QJsonValue>> typedSetting(const QString &named, const QString &value,
                                                    const ClusterState &state)
{
    static const QRegularExpression Number(uR"(\A-?(0|[1-9]\d{0,14})\z)"_s);
    const auto refusal = [&named](const char *why) {
        return Error{u"procedure.value"_s, u"%1: %2; to edit it by hand, name it without a value"_s.arg(
                                               Wording::plain(named, 200), QLatin1StringView(why))};
    };
    const auto read = std::ranges::find_if(state.targets, [](const auto &each) { return bool(each->facts.config); });
    if (read == state.targets.end())
        return refusal("the settings could not be read");
    const ConfigFact &config = (*read)->facts.config->value;
    const auto key = std::find_if(config.digests.keyBegin(), config.digests.keyEnd(), [&named](const QString &each) {
        return each.compare(named, Qt::CaseInsensitive) == 0;
    });
    if (key == config.digests.keyEnd() || config.unreadable.contains(*key))
        return refusal("it is misspelled, or Rollcall could not read its value back");
    const auto isSwitch = [](const QString &text) { return text == u"true" || text == u"false"; };
    const bool isText = !isLiteral(config, *key);
    if (!isText && isSwitch(config.values[*key]) && !isSwitch(value))
        return refusal("it is either true or false");
    if (!isText && !isSwitch(config.values[*key]) && !(config.values[*key].contains(Number) && value.contains(Number)))
        return refusal("only texts, whole numbers, true and false can be named, and each must fit its setting");
    if (!isQuotableSetting(*key, value, !isText))
        return refusal("its values may be secret or personal");
    if (isOfOneNode(*key, value, state))
        return refusal("each node has its own value");
    return std::pair(*key, isText            ? QJsonValue(value)
                           : isSwitch(value) ? QJsonValue(value == u"true")
                                             : QJsonValue(value.toLongLong()));
}

/// The value that all nodes have now, if a journal may hold it.
std::optional<QString> commonValue(const QString &key, const ClusterState &state)
{
    QSet<QString> values;
    for (const TargetStatePtr &node : state.targets) {
        if (!node->settings.isNode() || !profileOf(node->settings.product).hasSettingsAudit)
            continue;
        if (!node->facts.config || !node->facts.config->value.values.contains(key))
            return std::nullopt;
        values << node->facts.config->value.values[key];
    }
    return values.size() == 1 && typedSetting(key, *values.begin(), state) ? std::optional(*values.begin())
                                                                           : std::nullopt;
}

/// Whether every node had the old value, or has it now.
bool wasOfAllNodes(const ChangeEntry::Row &row, const ClusterState &state)
{
    return std::ranges::all_of(state.targets, [&row](const TargetStatePtr &node) {
        const bool isOther = node->settings.isNode() && profileOf(node->settings.product).hasSettingsAudit &&
                             !row.nodes.contains(node->settings.seriesName());
        return !isOther ||
               (node->facts.config && node->facts.config->value.values.value(row.key) == row.before.toString());
    });
}

} // namespace

void put(ProcedureRequest &request, const QStringList &words)
{
    request.keys.clear();
    request.values.removeIf([](QMap<QString, QString>::iterator each) { return each.key().startsWith(WantedPrefix); });
    for (const QString &word : words) {
        const QString key = word.section(u'=', 0, 0);
        // A key that has another value already is kept twice, so that complete() refuses it.
        const bool isRepeated = request.keys.contains(key, Qt::CaseInsensitive);
        if (isRepeated && (key == word || request.values.value(WantedPrefix + key, u"\n"_s) == word.section(u'=', 1)))
            continue;
        request.keys.append(key);
        if (key != word)
            request.values.insert(WantedPrefix + key, word.sliced(key.size() + 1));
    }
}

QMap<QString, QString> of(const ProcedureRequest &request)
{
    QMap<QString, QString> wanted;
    if (request.kind().subject != ProcedureKind::Subject::Keys)
        return wanted;
    const bool isRollback = !request.undo.isEmpty();
    for (const QString &key : request.keys) {
        const auto value = request.values.find((isRollback ? FormerPrefix : WantedPrefix) + key);
        if (value != request.values.end())
            wanted.insert(key, *value);
        else if (isRollback)
            return {};
    }
    return wanted;
}

Result<void> complete(ProcedureRequest &request, const ClusterState &state)
{
    const QMap<QString, QString> wanted = of(request);
    if (wanted.size() > MostWanted)
        return Error{u"procedure.value"_s, u"at most %1 settings can be named with their values"_s.arg(MostWanted)};
    QJsonObject sections;
    for (const auto &[named, value] : wanted.asKeyValueRange()) {
        const auto isSame = [&named](const QString &key) { return key.compare(named, Qt::CaseInsensitive) == 0; };
        if (std::ranges::count_if(request.keys, isSame) > 1)
            return Error{u"procedure.value"_s, u"%1 is named twice"_s.arg(Wording::plain(named, 200))};
        const auto setting = typedSetting(named, value, state);
        if (!setting)
            return setting.error();
        if (const std::optional<QString> now = commonValue(setting.value().first, state))
            request.values.insert(FormerPrefix + named, *now);
        if (const QStringList path = setting.value().first.split(u'.'); path.size() == 2) {
            QJsonObject section = sections[path[0]].toObject();
            section.insert(path[1], setting.value().second);
            sections.insert(path[0], section);
        }
    }
    if (!sections.isEmpty())
        request.values.insert(ToSetKey, QString::fromUtf8(QJsonDocument(sections).toJson(QJsonDocument::Compact)));
    const bool isPatched = state.file && procedures::isConfigInDatabase(*state.file, request);
    return isPatched ? checkPatch(request.keys, request.values.value(ToSetKey)) : Result<void>();
}

qsizetype countToSet(const ProcedureRequest &request)
{
    const QJsonObject sections = QJsonDocument::fromJson(request.values.value(ToSetKey).toUtf8()).object();
    return std::ranges::fold_left(sections.keys(), qsizetype{0}, [&sections](qsizetype sum, const QString &name) {
        return sum + sections[name].toObject().size();
    });
}

QJsonValue shown(const ProcedureRequest &request)
{
    const QMap<QString, QString> wanted = of(request);
    if (wanted.isEmpty())
        return namesValue(request.keys);
    // A list of names would be shortened.
    GuideText all;
    QStringList parts, others = request.keys;
    const auto add = [&](const QJsonValue &part) {
        all.values.insert(QString::number(parts.size()), part);
        parts.append(u"{%1}"_s.arg(parts.size()));
    };
    for (const auto &[key, value] : wanted.asKeyValueRange()) {
        add(u"%1 = “%2”"_s.arg(key, value));
        others.removeAll(key);
    }
    if (!others.isEmpty())
        add(namesValue(others));
    all.text = parts.join(u", ");
    return all.toJson();
}

QStringList undoing(const ChangeEntry &entry, const ClusterState &state)
{
    QMap<QString, std::optional<QString>> old;
    for (const ChangeEntry::Row &row : entry.rows) {
        if (row.kind != ChangeEntry::Row::Kind::Setting || !row.file.isEmpty())
            continue;
        // One value for all nodes would be wrong where each had its own.
        const bool isForAll =
            row.before.isString() && !old.contains(row.key) && !isOwnByNature(row.key) && wasOfAllNodes(row, state);
        old[row.key] = isForAll ? std::optional(row.before.toString()) : std::nullopt;
    }
    QStringList words;
    for (const auto &[key, value] : old.asKeyValueRange()) {
        const bool isFilled = value && words.size() < MostWanted && typedSetting(key, *value, state).ok();
        words.append(isFilled ? QString(key + u'=' + *value) : key);
    }
    return words;
}

QString line(const QStringList &words)
{
    static const QRegularExpression NeedsQuotes(uR"([\s,;"])"_s);
    QStringList quoted;
    for (const QString &word : words) {
        QString value = word.section(u'=', 1);
        quoted.append(value.contains(NeedsQuotes)
                          ? u"%1=\"%2\""_s.arg(word.section(u'=', 0, 0), value.replace(u'"', u"\"\""_s))
                          : word);
    }
    return quoted.join(u", ");
}

QStringList wordsOf(const QString &line)
{
    static const QRegularExpression Word(uR"re(([^\s,;=]+)(?:\s*(=) ?(?:"((?:[^"]|"")*)"?|([^\s,;]*)))?)re"_s);
    QStringList words;
    for (const QRegularExpressionMatch &word : Word.globalMatch(line))
        words.append(word.captured(1) + word.captured(2) + word.captured(3).replace(u"\"\""_s, u"\""_s) +
                     word.captured(4));
    return words;
}

} // namespace rollcall::wantedsettings
