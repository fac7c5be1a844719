// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/SettingValues.h"

#include "base/MattermostSettings.h"
#include "redaction/Redaction.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

enum UrlPart { Scheme = 1, Login, Host, Separator, Rest };

/// An `@` after the host means that `/`, `?` or `#` is part of a password, and what looks like the host is the login.
QRegularExpressionMatch partsOfUrl(const QString &text)
{
    constexpr qsizetype Longest = 4096;
    static const QRegularExpression Url(
        uR"(\A([A-Za-z][A-Za-z0-9+.-]*+://)(?:([^/?#@\s"]*+)@)?)"
        uR"(((?:[\p{L}\p{N}_.-]++|\[[0-9A-Fa-f:.]++\])(?::[0-9]{1,5})?)(?:([/?#])([^@\s"]*+))?\z)"_s);
    return text.size() <= Longest ? Url.match(text) : QRegularExpressionMatch();
}

bool isMarkOrEmpty(const QString &text)
{
    static const QRegularExpression Mark(uR"(\A(«hidden:[0-9a-f]{8}»)?\z)"_s);
    return text.contains(Mark);
}

QString markOf(const QString &text, const Redaction &redaction)
{
    return QString::fromUtf8(redaction.mark(text.toUtf8()));
}

/// The text with marks for the groups of each match.
QString withGroupsMarked(const QString &text, const QRegularExpression &pattern, const Redaction &redaction)
{
    constexpr qsizetype Longest = 16384;
    if (text.size() > Longest)
        return markOf(text, redaction);
    QString marked;
    qsizetype at = 0;
    for (const QRegularExpressionMatch &match : pattern.globalMatch(text)) {
        for (int group = 1; group <= match.lastCapturedIndex(); ++group) {
            if (match.capturedLength(group) == 0)
                continue;
            marked += text.mid(at, match.capturedStart(group) - at) + markOf(match.captured(group), redaction);
            at = match.capturedEnd(group);
        }
    }
    return marked + text.mid(at);
}

constexpr auto PluginsPrefix = "PluginSettings.Plugins."_L1;

/// A plugin declares its settings, but below them it may use anything as a name, such as users or keys. `depth`: 1 for
/// a section.
bool isPlainName(const QString &parent, const QString &name, int depth)
{
    constexpr int DepthOfSettings = 4;
    static const QRegularExpression Declared(uR"(\A(?:[A-Za-z_]{1,48}|[a-z_]{1,24}\d{1,3}[a-z_]{0,24})\z)"_s);
    return !parent.startsWith(PluginsPrefix, Qt::CaseInsensitive) ||
           (depth == DepthOfSettings && name.contains(Declared));
}

QJsonValue exportedValue(const QString &path, const QJsonValue &value, const Redaction &redaction, qint64 &hidden,
                         int depth = 1)
{
    if (value.isDouble() && !isPlainNumber(path, value.toDouble())) {
        ++hidden;
        return markOf(value.toVariant().toString(), redaction);
    }
    if (value.isString()) {
        const QString text = exportedSetting(path, value.toString(), redaction);
        hidden += text != value.toString() ? 1 : 0;
        return text;
    }
    if (value.isArray()) {
        QJsonArray items;
        for (const auto item : value.toArray())
            items.append(exportedValue(path, item, redaction, hidden, depth + 1));
        return items;
    }
    if (!value.isObject())
        return value;
    constexpr qsizetype LongestPath = 200; // no known setting comes close
    const QString prefix = path.isEmpty() ? path : QString(path + u'.');
    const QJsonObject given = value.toObject();
    QJsonObject members;
    for (auto it = given.begin(); it != given.end(); ++it) {
        const QString name = isPlainName(path, it.key(), depth) ? it.key() : markOf(it.key(), redaction);
        hidden += name != it.key() ? 1 : 0;
        members.insert(name,
                       exportedValue(QString(prefix + it.key()).left(LongestPath), *it, redaction, hidden, depth + 1));
    }
    return members;
}

} // namespace

bool isPlainNumber(const QString &path, double number)
{
    constexpr double ShortestPin = 1000;
    return std::abs(number) < ShortestPin || !path.startsWith(PluginsPrefix, Qt::CaseInsensitive);
}

QString exportedUrl(const QString &text, const Redaction &redaction)
{
    static const QRegularExpression VendorsLink(
        uR"(\Ahttps://((about|docs)\.)?mattermost\.com/[a-z/.-]*+(#[A-Za-z-]++)?\z)"_s);
    if (text.contains(VendorsLink))
        return text;
    const QRegularExpressionMatch url = partsOfUrl(text);
    if (!url.hasMatch())
        return markOf(text, redaction);
    QString exported = url.captured(Scheme);
    if (url.capturedStart(Login) >= 0)
        exported += markOf(url.captured(Login), redaction) + u'@';
    return exported + url.captured(Host) + url.captured(Separator) + markOf(url.captured(Rest), redaction);
}

QString exportedSetting(const QString &path, const QString &text, const Redaction &redaction)
{
    // Each word that begins with a scheme, a login or a domain: its login, and its query or fragment.
    static const QRegularExpression InWords(
        uR"((?<!\S)(?:\w++://(?:(\S*)@)?|(?!mailto:)([\w.@-]*+:\S*)@|[\w-]++\.)[^\s?#]*+(?:[?#](\S*+))?)"_s);
    static const QRegularExpression AroundHost(
        uR"((?s)\A\s*+(?:\w++://)?+(?:(.*)@)?(?:[\p{L}\w.-]++|\[[\w:.]++\])?(?::\d{1,5}\b)?(?:,[\w.-]++:\d{1,5}\b)*+[/?#,;: ]?(.*))"_s);
    switch (kindOfSetting(path)) {
    case SettingKind::Plain:
    case SettingKind::Label:
        return withGroupsMarked(text, InWords, redaction);
    case SettingKind::Host:
        return withGroupsMarked(text, AroundHost, redaction);
    case SettingKind::Address:
        return exportedUrl(text, redaction);
    case SettingKind::Secret:
        break;
    }
    return markOf(text, redaction);
}

QJsonValue exportedSettings(const QJsonValue &configuration, const Redaction &redaction, qint64 *hidden)
{
    qint64 ignored = 0;
    return exportedValue({}, configuration, redaction, hidden != nullptr ? *hidden : ignored);
}

ExportedConfiguration exportedConfiguration(const QByteArray &bytes, const Redaction &redaction)
{
    if (bytes.isEmpty() || QByteArrayView(bytes).trimmed().startsWith('<')) // a proxy's page says what went wrong
        return {bytes};
    const QJsonDocument document = QJsonDocument::fromJson(bytes);
    if (!document.isObject()) {
        const QByteArray mark = redaction.mark(bytes);
        return {mark, mark != bytes ? 1 : 0, false};
    }
    ExportedConfiguration exported;
    const QJsonObject settings = exportedSettings(document.object(), redaction, &exported.hidden).toObject();
    // Written again even if nothing was hidden: the parser drops the first value of a repeated key unseen.
    const bool hasLines = QByteArrayView(bytes).trimmed().contains('\n');
    exported.bytes = QJsonDocument(settings).toJson(hasLines ? QJsonDocument::Indented : QJsonDocument::Compact);
    return exported;
}

QByteArray exportedClientConfiguration(const QByteArray &bytes, const Redaction &redaction)
{
    // The licence's holder, and the sender of mails.
    static const QStringList OfPeople{u"Name"_s, u"PhoneNumber"_s, u"FeedbackName"_s};
    const QJsonObject given = QJsonDocument::fromJson(bytes).object();
    QJsonObject settings = given;
    for (auto it = given.begin(); it != given.end(); ++it) {
        const QString key = it.key();
        const QString text = it->toString();
        if (text.isEmpty() || text == "true"_L1 || text == "false"_L1)
            continue;
        if (key.endsWith("URL"_L1) || key.endsWith("Link"_L1))
            settings.insert(key, exportedUrl(text, redaction));
        else if ((key.endsWith("Text"_L1) && !key.endsWith("ButtonText"_L1)) || OfPeople.contains(key))
            settings.insert(key, markOf(text, redaction));
    }
    return settings == given ? bytes : QJsonDocument(settings).toJson(QJsonDocument::Compact);
}

bool looksLikeConfiguration(QByteArrayView bytes)
{
    return bytes.trimmed().startsWith('{') &&
           (bytes.contains("\"ServiceSettings\":") || bytes.contains("\"SqlSettings\":"));
}

bool isOriginOnly(QByteArrayView url)
{
    const QRegularExpressionMatch parts = partsOfUrl(QString::fromUtf8(url));
    return parts.hasMatch() && isMarkOrEmpty(parts.captured(Login)) && isMarkOrEmpty(parts.captured(Rest));
}

} // namespace rollcall
