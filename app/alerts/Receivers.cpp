// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/Receivers.h"
#include "alerts/AlertText.h"
#include "cluster/ClusterDigest.h"
#include <QJsonArray>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// After this one, nothing more is sent about its problem.
bool isLastWord(const QJsonObject &alert)
{
    return alert["event"_L1] == "resolved"_L1 && (!alert["unverified"_L1].toBool() || alert["removed"_L1].toBool());
}

QJsonObject pagerEventOf(const ChannelAccess &access, const QJsonObject &alert)
{
    const QJsonObject problem = alert["problem"_L1].toObject();
    QJsonObject event{{u"routing_key"_s, QString::fromUtf8(access.key.reveal())},
                      {u"dedup_key"_s, (problem.isEmpty() ? alert : problem)["id"_L1]},
                      {u"event_action"_s, isLastWord(alert) ? u"resolve"_s : u"trigger"_s}};
    if (isLastWord(alert))
        return event;
    const AlertText text = textOfAlert(alert);
    const QString severity = alert["pages"_L1].toBool()                       ? u"critical"_s
                             : problem.isEmpty() || alert["over"_L1].toBool() ? u"info"_s
                             : problem["severity"_L1] == "critical"_L1        ? u"critical"_s
                                                                              : u"warning"_s;
    event.insert(u"client"_s, u"Rollcall"_s);
    event.insert(u"payload"_s, QJsonObject{{u"summary"_s, text.title},
                                           {u"source"_s, alert["cluster"_L1]},
                                           {u"severity"_s, severity},
                                           {u"timestamp"_s, alert["at"_L1]},
                                           {u"custom_details"_s, QJsonObject{{u"details"_s, bodyOf(text)}}}});
    return event;
}

/// Text runs, because a text block would read Markdown in a command.
QJsonObject teamsCardOf(const AlertText &text)
{
    QJsonArray blocks;
    for (const QString &line : QStringList{text.title} + bodyOf(text).remove(u'`').split(u'\n')) {
        const QJsonObject run{
            {u"type"_s, u"TextRun"_s}, {u"text"_s, line}, {u"weight"_s, blocks.isEmpty() ? u"Bolder"_s : u"Default"_s}};
        blocks.append(QJsonObject{{u"type"_s, u"RichTextBlock"_s}, {u"inlines"_s, QJsonArray{run}}});
    }
    return {{u"contentType"_s, u"application/vnd.microsoft.card.adaptive"_s},
            {u"content"_s, QJsonObject{{u"type"_s, u"AdaptiveCard"_s}, {u"version"_s, u"1.2"_s}, {u"body"_s, blocks}}}};
}

AlertPost chatPostOf(QUrl url, AlertText text)
{
    static const QRegularExpression discord(uR"(^(/api(?:/v\d+)?/webhooks/\d+/[^/]+)(?:/slack)?/?$)"_s);
    static const QRegularExpression discordHost(uR"((^|\.)discord(app)?\.com$)"_s);
    constexpr qsizetype DiscordLength = 2000;
    const auto whole = [&text] { return u"%1\n%2"_s.arg(text.title, bodyOf(text)); };
    if (const auto hook = discord.match(url.path()); hook.hasMatch() && url.host().contains(discordHost)) {
        url.setPath(hook.captured(1) + u"/slack"_s);
        if (whole().size() > DiscordLength)
            text.results.clear();
        while (whole().size() > DiscordLength && text.lines.size() > 1)
            text.lines.removeAt(text.lines.size() - 2); // the last one belongs to the command
    }
    if (url.host().endsWith(".slack.com"_L1)) // alone among them, it wants these as entities, also in code
        text.command.replace(u'&', u"&amp;"_s).replace(u'<', u"&lt;"_s).replace(u'>', u"&gt;"_s);
    QJsonObject body{{u"text"_s, whole()}};
    // A Teams workflow accepts anything, and then fails unless it got a card.
    if (url.path().contains("/workflows/"_L1) && url.path().contains("/triggers/"_L1)) {
        body.insert(u"type"_s, u"message"_s);
        body.insert(u"attachments"_s, QJsonArray{teamsCardOf(text)});
    }
    return {url, body};
}

} // namespace

AlertPost postOf(const ChannelAccess &access, const QJsonObject &alert)
{
    if (access.channel.kind == "chat"_L1)
        return chatPostOf(access.address(), inertText(textOfAlert(alert)));
    return {access.address(), access.channel.isPager() ? pagerEventOf(access, alert) : alert};
}

QString appriseUrlsOf(const ChannelAccess &access, const QJsonObject &alert)
{
    static const QRegularExpression between(uR"([\s,]+(?=\w+://))"_s);
    static const QRegularExpression named(u"[?&](alias|entity)="_s);
    QStringList urls = QString::fromUtf8(access.url.reveal()).split(between);
    if (alert["event"_L1] == "resolved"_L1)
        urls.removeIf([](const QString &url) { return url.startsWith("pagerduty:"_L1, Qt::CaseInsensitive); });
    // Otherwise Apprise looks for the alert to close by its title, which has changed by then.
    const QJsonValue problem = alert["problem"_L1];
    const QString alias =
        nameDigest({problem["id"_L1].toString(alert["id"_L1].toString()), problem["since"_L1].toString()});
    for (QString &url : urls) {
        if (url.startsWith("opsgenie:"_L1, Qt::CaseInsensitive) && !url.contains(named))
            url += (url.contains(u'?') ? u"&alias=rollcall-"_s : u"?alias=rollcall-"_s) + alias;
    }
    return urls.join(u' ');
}

QString appriseTypeOf(const QJsonObject &alert)
{
    // To Opsgenie, `info` is a note on an alert that exists, so a test must not use it.
    if (alert["event"_L1] == "resolved"_L1)
        return isLastWord(alert) ? u"success"_s : u"info"_s;
    return alert["problem"_L1]["severity"_L1] == "critical"_L1 && !alert["over"_L1].toBool() ? u"failure"_s
                                                                                             : u"warning"_s;
}

bool isMeantFor(const ChannelAccess &access, const QJsonObject &alert)
{
    if (access.channel.isPager())
        return alert["event"_L1] != "resolved"_L1 || isLastWord(alert);
    return !isPagerWithoutEnd(access) || !appriseUrlsOf(access, alert).isEmpty();
}

bool isPagerWithoutEnd(const ChannelAccess &access)
{
    return access.channel.kind == "apprise"_L1 && access.url.reveal().toLower().contains("pagerduty://");
}

} // namespace rollcall
