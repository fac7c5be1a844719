// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/settings/SettingsFile.h"

#include "base/TypedText.h"
#include "bundle/settings/Assignments.h"
#include "cluster/ProductProfile.h"
#include "host/HostAccess.h"
#include "redaction/Redaction.h"
#include "redaction/SettingValues.h"

#include <QIODevice>
#include <QJsonArray>
#include <QJsonDocument>
#include <map>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Applies assignments to dotted keys, and hides their secrets.
class SettingsFlattener
{
public:
    SettingsFlattener(const SettingsFormat &format, const Redaction &redaction)
        : m_format(format), m_redaction(redaction)
    {}

    FileSettings flatten(const Assignments &assignments)
    {
        for (const auto &[path, value] : assignments.values) {
            QString key;
            for (const QString &name : path)
                key = below(key, name);
            m_values.erase(key);
            m_values.erase(m_values.lower_bound(key + u'.'), m_values.lower_bound(key + u'/'));
            add(key, value);
        }
        if (m_count > MostValues)
            return {.file = m_format.name, .reason = u"it has more than %1 settings"_s.arg(MostValues)};
        FileSettings settings{.file = m_format.name, .isRead = true};
        settings.lines = {assignments.unclearLines.begin(), assignments.unclearLines.end()};
        settings.hasAllKeys = assignments.hasAllKeys && !settings.lines.isEmpty();
        for (const auto &[key, value] : m_values) {
            if (value.isNull())
                settings.unknown.append(key);
            else
                settings.values.insert(key, shown(key, value));
        }
        return settings;
    }

private:
    static constexpr int MostValues = 10'000;

    QString mark(const QString &text) const { return QString::fromUtf8(m_redaction.mark(text.toUtf8())); }

    /// The key of a hash may be a URL or a token.
    QString below(const QString &key, const QString &name) const
    {
        constexpr qsizetype Longest = 300;
        static const QRegularExpression usual(uR"(\A(?!.*[[:xdigit:]]{20})[\w ./*-]{1,100}\z)"_s);
        const QString safe = name.contains(usual) ? m_redaction.text(name) : mark(name);
        return key.isEmpty() ? safe : QString((key.size() > Longest ? mark(key) : key) + u'.' + safe);
    }

    void add(const QString &key, const QJsonValue &value)
    {
        if (++m_count > MostValues || value.isUndefined())
            return;
        const QJsonObject hash = value.toObject();
        for (auto each = hash.begin(); each != hash.end(); ++each)
            add(below(key, each.key()), each.value());
        const bool isUnordered = value.isArray() && key.contains(m_format.unordered);
        std::multimap<QByteArray, QJsonValue> items;
        for (const QJsonValue item : value.toArray())
            items.emplace(isUnordered ? QJsonDocument(QJsonArray{item}).toJson() : QByteArray(), item);
        // With an unknown item, the order of the others is unknown too.
        if (std::ranges::any_of(items, [](const auto &item) { return item.first.contains(" null"); }))
            return add(key, {});
        int index = 0;
        for (const auto &[order, item] : items)
            add(key + u'.' + QString::number(index++), item);
        if (!value.isObject() && items.empty())
            m_values[key] = value.isArray() ? QJsonValue(u"[]"_s) : value;
    }

    QJsonValue shown(const QString &key, const QJsonValue &value) const
    {
        static const QRegularExpression secret(
            uR"((?i)pass|pwd|secret|credential|license|(?<![a-z])(env|custom_headers|set_headers|user\.name|user_name)(?![a-z])|(token|key|key_base|key_id|salt|pin|auth|dsn)s?(\.\d+)*$)"_s);
        static const QRegularExpression plain(
            uR"((?i)(^|[._])(host|hostname|port|addr|address|addresses|bind|listen|ip|node_id|whitelist|allowlist|proxies|path|dir|directory|socket|database|name|type|role|adapter|encoding|driver|level|format|mode|sslmode|method|encryption|provider|region|bucket|domain|zone|label|timeout|size|offset|time|interval|buffers|mem)s?(\.\d+)*$)"_s);
        static const QRegularExpression simple(
            uR"(\A([\w ./*-]{1,200}|\[?[[:xdigit:]]*:[[:xdigit:]]*:[[:xdigit:]:]*\]?)?([:/]\d{1,5})?\z)"_s);
        static const QRegularExpression url(uR"(\A(jdbc:)?(\w+://.*?)(/\d{0,2})?\z)"_s);
        const QString text = value.toVariant().toString();
        if (text == u"true" || text == u"false")
            return text == u"true";
        if (text.isEmpty() || text == u"[]")
            return text;
        if (key.contains(secret) || Redaction::namesSecret(key.section(u'.', -1)))
            return mark(text);
        // Both products take numbers with or without quotes. A long one under an unknown name may be a password.
        constexpr qsizetype MostDigits = 5;
        if (QString::number(text.toLongLong()) == text || value.isDouble())
            return text.size() <= MostDigits || key.contains(plain) ? QJsonValue(text.toDouble())
                                                                    : QJsonValue(mark(text));
        if (const QRegularExpressionMatch parts = url.match(text); parts.hasMatch()) {
            const QString origin = exportedUrl(parts.captured(2), m_redaction);
            return origin.contains(u"://") ? QString(parts.captured(1) + origin + parts.captured(3)) : mark(text);
        }
        return key.contains(plain) && text.contains(simple) ? m_redaction.text(text) : mark(text);
    }

    const SettingsFormat &m_format;
    const Redaction &m_redaction;
    std::map<QString, QJsonValue> m_values;
    int m_count = 0;
};

} // namespace

FileSettings readSettingsFile(const SettingsFormat &format, const QByteArray &bytes, const Redaction &redaction)
{
    if (bytes.size() >= MostSettingsBytes)
        return {.file = format.name, .reason = u"it is longer than 1 MB"_s};
    const QString text = typedFileText(bytes);
    if (text.trimmed().isEmpty() || !isReadableText(bytes))
        return {.file = format.name, .reason = text.trimmed().isEmpty() ? "it is empty"_L1 : NotUtf8};
    const Result<Assignments> read = format.name.endsWith(u".rb") ? readRubySettings(text) : readTomlSettings(text);
    if (!read)
        return {.file = format.name, .reason = read.error().message};
    return SettingsFlattener(format, redaction).flatten(read.value());
}

FileSettings readHostSettings(const HostMachine &machine, const HostOutcome &outcome, const QByteArray &output,
                              const Redaction &redaction)
{
    const SettingsFormat *format = SettingsFormat::named(profileOf(machine.product).host.settings);
    if (!format)
        return {};
    if (outcome.status == HostOutcome::Status::Ok)
        return readSettingsFile(*format, output, redaction);
    return {.file = format->name, .reason = redaction.text(outcome.reason), .byHand = outcome.byHand};
}

SavedSettings SavedSettings::recognise(const QString &path, QIODevice &device, bool isChosen)
{
    static const QRegularExpression clusterFile(uR"((?m)^\[*(nodes|schema|kubernetes)\b)"_s);
    static const QRegularExpression scrape(uR"((?m)^# (HELP|TYPE) \w+ )"_s);
    if (const SettingsFormat *named = SettingsFormat::named(path))
        return {named};
    QByteArray bytes = device.read(path.contains(u".rb") ? MostSettingsBytes : 16'384);
    const bool isScrape = typedFileText(bytes).contains(scrape);
    if (isScrape)
        bytes += device.read(16 * MostSettingsBytes);
    const QString text = typedFileText(bytes);
    for (const SettingsFormat &each : SettingsFormat::all()) {
        std::set<QString> versions;
        for (const QRegularExpressionMatch &match : each.scrapedVersion.globalMatch(text))
            versions.insert(match.captured(1));
        if (versions.size() == 1)
            return {&each, *versions.begin()};
        const bool hasEnding = isChosen && path.endsWith(each.name.mid(each.name.indexOf(u'.')));
        if (!isScrape && (text.contains(each.marks) || (hasEnding && !text.contains(clusterFile))))
            return {&each};
    }
    return {};
}

} // namespace rollcall
