// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/compare/ComparedSetting.h"
#include "base/MattermostSettings.h"
#include "health/model/ConfigDifference.h"
#include "redaction/SettingValues.h"
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

bool hasSettingsBelow(const ConfigFact &config, const QString &path)
{
    const QString prefix = path + u'.';
    const auto next = config.digests.lowerBound(prefix);
    return next != config.digests.end() && next.key().startsWith(prefix);
}

/// What a token may not read arrives as null, or its whole section is missing. A mask may stand for a whole object.
bool isWithheld(const ConfigFact &config, const QString &key)
{
    for (QString path = key; !path.isEmpty(); path.truncate(path.lastIndexOf(u'.'))) {
        if (std::ranges::binary_search(config.unreadable, path) || (path != key && isMasked(config, path)))
            return true;
    }
    return !config.digests.contains(key) && !hasSettingsBelow(config, key.section(u'.', 0, 0));
}

ComparedSetting comparedLiteral(const QString &key, const QByteArray &json, const Redaction &redaction)
{
    const QJsonValue value = QJsonDocument::fromJson('[' + json + ']').array().at(0);
    if (value.isArray() || value.isObject())
        return {QJsonValue::Null, QByteArray()}; // empty; items have keys of their own
    const bool isSecret =
        value.isDouble() && (Redaction::namesSecret(key.section(u'.', -1)) || !isPlainNumber(key, value.toDouble()));
    return {isSecret ? QJsonValue(QString::fromUtf8(redaction.mark(json))) : value, json};
}

/// Marks and pseudonyms mean something only within their own bundle.
bool isReplaced(const QString &text)
{
    static const QRegularExpression replacement(uR"(«hidden:[0-9a-f]{8}»|\b(?:user|ip|mac)-\d+\b)"_s);
    return text.contains(replacement);
}

ComparedSetting comparedText(const QString &key, const QString &text, PrivateTexts texts, const Redaction &redaction)
{
    static const QRegularExpression mark(u"«hidden:[0-9a-f]{8}»"_s);
    const QString shown = redaction.text(exportedSetting(key, text, redaction));
    ComparedSetting setting{shown, text.toUtf8()};
    if (text.contains("****"_L1) || (texts == PrivateTexts::Marks && isReplaced(text)) ||
        (texts == PrivateTexts::All && !text.isEmpty()))
        setting.identity.reset();
    if (const SettingKind kind = kindOfSetting(key);
        (kind == SettingKind::Address || kind == SettingKind::Host) && texts != PrivateTexts::All)
        setting.origin = QString(shown).remove(mark);
    return setting;
}

/// Its secrets are marks already.
ComparedSetting comparedFileValue(const QJsonValue &value, PrivateTexts texts, const Redaction &redaction)
{
    static const QRegularExpression mark(u"«hidden:[0-9a-f]{8}»"_s);
    if (value.isNull())
        return {value, QByteArray()};
    const QString text = value.toVariant().toString();
    ComparedSetting setting{value.isDouble() || value.isBool() ? value : QJsonValue(redaction.text(text)),
                            text.toUtf8().prepend('=')};
    if (text.contains(u"****") || (texts == PrivateTexts::Marks && isReplaced(text)) ||
        (texts == PrivateTexts::All && value.isString()))
        setting.identity.reset();
    if (texts != PrivateTexts::All && text.contains(u"://"))
        setting.origin = QString(text).remove(mark);
    return setting;
}

} // namespace

std::optional<ComparedSetting> comparedSetting(const NodeInventory &node, const QString &key, PrivateTexts texts,
                                               const Redaction &redaction)
{
    if (node.file.isRead && !node.reported.contains(key)) {
        const std::optional<QJsonValue> value = node.file.value(key);
        // A file says nothing about what only servers report, such as `revision`.
        static const QRegularExpression ofFile(u"^[^ ]*[._]"_s);
        if (!value || (value->isNull() && !key.contains(ofFile)))
            return std::nullopt;
        return comparedFileValue(*value, texts, redaction);
    }
    if (!node.config || isWithheld(*node.config, key)) {
        const auto text = node.reported.find(key);
        if (text == node.reported.end())
            return std::nullopt;
        if (*text == u"true" || *text == u"false")
            return comparedLiteral(key, text->toUtf8(), redaction);
        if (kindOfSetting(key) != SettingKind::Secret)
            return comparedText(key, *text, texts, redaction);
        return ComparedSetting{redaction.text(*text), text->toUtf8()};
    }
    const ConfigFact &config = *node.config;
    const QByteArray digest = config.digests.value(key);
    if (digest.isEmpty())
        return ComparedSetting{QJsonValue::Null, QByteArray()};
    if (isMasked(config, key))
        return ComparedSetting{u"«hidden»"_s, std::nullopt};
    const auto text = config.values.find(key);
    if (text == config.values.end()) // too long to keep, and so to tell whether it has marks
        return ComparedSetting{QString::fromUtf8(redaction.mark(digest)),
                               texts == PrivateTexts::None ? std::optional(digest) : std::nullopt};
    return isLiteral(config, key) ? comparedLiteral(key, text->toUtf8(), redaction)
                                  : comparedText(key, *text, texts, redaction);
}

SettingKeys SettingKeys::of(const std::vector<const NodeInventory *> &nodes)
{
    SettingKeys keys;
    std::vector<NodeConfig> configs;
    for (const NodeInventory *node : nodes) {
        keys.all.insert(node->reported.keyBegin(), node->reported.keyEnd());
        for (const QString &key : node->file.values.keys()) {
            const auto differs = [&](const NodeInventory *other) {
                return other->file.isRead && other->file.value(key) != node->file.value(key);
            };
            if (keys.all.insert(key).second && node->file.isOwn(key) && std::ranges::any_of(nodes, differs))
                keys.own.append(key);
        }
        if (!node->config)
            continue;
        keys.all.insert(node->config->digests.keyBegin(), node->config->digests.keyEnd());
        configs.push_back({&*node->config, node->addresses});
    }
    keys.own += compareNodeConfigs(configs).own;
    return keys;
}

bool areDifferent(const std::vector<ComparedSetting> &settings)
{
    std::set<QByteArray> identities;
    std::set<QString> origins;
    bool isAnyHidden = false;
    for (const ComparedSetting &setting : settings) {
        if (setting.identity)
            identities.insert(*setting.identity);
        else
            isAnyHidden = true;
        if (!setting.origin.isEmpty())
            origins.insert(setting.origin);
    }
    return identities.size() > 1 || origins.size() > 1 || (isAnyHidden && identities.contains({}));
}

} // namespace rollcall
