// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AlertText.h"
#include "base/PlainText.h"
#include "cluster/ExtraSettings.h"
#include "diagnosis/ActivityRows.h"
#include "diagnosis/ProblemOutline.h"
#include "diagnosis/ProblemSummary.h"
#include "diagnosis/Report.h"
#include "health/model/Activity.h"
#include <QRegularExpression>
#include <QUuid>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QDateTime alertTime(const QJsonValue &text)
{
    return QDateTime::fromString(text.toString(), Qt::ISODateWithMs).toUTC();
}

QString inertLine(QString line)
{
    static const QRegularExpression emphasis(uR"((?<![\p{L}\d])_|_(?![\p{L}\d]))"_s);
    static const QRegularExpression active(uR"((@|\](?=[(\[:])|:(?=\/\/)|www(?=\.)))"_s);
    static const QRegularExpression entity(uR"(&(?=[#\w]))"_s);
    // Look-alikes, because the services differ in how they read entities and backslashes.
    line.replace(u'<', u'‹').replace(u'>', u'›').replace(entity, u"＆"_s).replace(u'`', u'\'');
    line.replace(u'*', u'∗').replace(u'~', u'∼').replace(emphasis, u"ˍ"_s);
    return line.replace(active, u"\\1\u200b"_s);
}

void leaveOutCommand(AlertText &text)
{
    text.command.clear();
    text.results.clear();
    if (!text.lines.isEmpty())
        text.lines.last() += u" (Open Rollcall, or run rollcall check, for the command.)"_s;
}

/// Chat services read `<…>` before they look for code, and some of Apprise's know no code at all.
bool isInertAsCode(const QString &command)
{
    static const QRegularExpression active(
        uR"(`|&#?\w+;|(?<![\w.])@\p{L}|@(?i:all|channel|everyone|here|room)\b|<[!@#]|<[^\s<>]*>|<\p{L}[^>]*>|<[^>]*\|[^>]*>)"_s);
    return !command.contains(active);
}

/// RFC 2047, in words of at most 75 characters that split no letter.
QByteArray mailSubject(const QString &title)
{
    QByteArray rest = title.toUtf8();
    if (rest.size() == title.size() && !rest.contains("=?"))
        return rest;
    QByteArrayList words;
    while (!rest.isEmpty()) {
        qsizetype length = std::min<qsizetype>(39, rest.size());
        while (length < rest.size() && (rest.at(length) & 0xc0) == 0x80)
            --length;
        words << QByteArray("=?UTF-8?B?" + rest.first(length).toBase64() + "?=");
        rest.remove(0, length);
    }
    return words.join("\r\n ");
}

/// Whether the text already says what happens to each of these activities.
bool namesAll(const QString &text, const QJsonArray &activities)
{
    return std::all_of(activities.begin(), activities.end(), [&text](const QJsonValue &id) {
        const Activity *activity = activityNamed(id.toString());
        return activity &&
               std::ranges::any_of(std::array{activity->failing, activity->partly, activity->slow},
                                   [&text](const QByteArray &loss) { return isSaidIn(text, QString::fromUtf8(loss)); });
    });
}

} // namespace

QJsonObject newAlert(const QString &event, const QString &cluster, const QDateTime &at)
{
    return {{u"id"_s, QUuid::createUuid().toString(QUuid::Id128)},
            {u"event"_s, event},
            {u"cluster"_s, cluster},
            {u"at"_s, at.toUTC().toString(Qt::ISODateWithMs)},
            {u"impact"_s, QJsonValue::Null},
            {u"problem"_s, QJsonValue::Null}};
}

QJsonObject testAlert(const QString &cluster, const QDateTime &at)
{
    QJsonObject alert = newAlert(u"test"_s, cluster, at);
    alert.insert(u"detail"_s, u"Messages about problems of this cluster will arrive here."_s);
    return alert;
}

AlertText textOfAlert(const QJsonObject &alert)
{
    const QString event = alert["event"_L1].toString();
    const QJsonObject problem = alert["problem"_L1].toObject();
    ProblemStory story = problemSummaryFrom(problem).story();
    const bool isLate = alert["over"_L1].toBool();
    const bool isOpen = event == "opened"_L1 || event == "changed"_L1;
    const QString label = isLate ? u"ALREADY OVER"_s
                          : alert["unverified"_L1].toBool()
                              ? u"NO LONGER CHECKED"_s
                              : (isOpen ? problem["severity"_L1].toString() : event).toUpper();
    AlertText text;
    text.title = plainText(u"%1%2 %3: %4"_s.arg(label, event == "changed"_L1 ? u" (update)"_s : QString(),
                                                plainText(alert["cluster"_L1].toString(), 60),
                                                problem.isEmpty() ? u"a test message from Rollcall"_s : story.headline),
                           300);
    const auto add = [&text](const QString &lead, const QString &line) {
        if (!line.isEmpty())
            text.lines << lead + plainText(line, 400);
    };
    if (isLate)
        add({}, u"This message is late: the problem is over."_s);
    const QJsonValue impact = (isOpen && problem.contains("impact"_L1) ? problem : alert)["impact"_L1];
    const QString proof = alert["proof"_L1].toString();
    const auto addImpact = [&] {
        add(isLate ? u"At the time: "_s : u"Impact: "_s,
            beyondShown(impact[u"text"].toString(), {story.headline.section(u": "_s, 0, 0)}).text);
    };
    const bool isImpactKnown = impact[u"level"] != "unknown"_L1;
    if (isOpen && isImpactKnown)
        addImpact();
    add({}, proof);
    add({}, alert["detail"_L1].toString());
    add(u"Still open: "_s, alert["stillOpen"_L1].toString());
    // What is not known of other things is no reason to doubt the proof.
    if (!isOpen && (proof.isEmpty() || isImpactKnown))
        add(isLate ? u"At the time: "_s : u"Now: "_s, impact[u"text"].toString());
    if (const int dropped = alert["dropped"_L1].toInt(); dropped > 0)
        add(u"Earlier messages that may not have arrived: "_s, QString::number(dropped));
    if (!isOpen)
        return text;
    const QJsonValue abandoned = alert["abandoned"_L1];
    if (abandoned.isObject())
        add(u"Unfinished procedure: "_s,
            u"“%1”, run by %2, was last seen at the step “%3”."_s.arg(
                abandoned[u"title"].toString(), abandoned[u"runBy"].toString(), abandoned[u"step"].toString()));
    const QJsonArray affected = problem["activities"_L1].toArray();
    if (!namesAll(text.title + u'\n' + text.lines.join(u'\n'), affected))
        add(u"Affects: "_s, activityTitles(affected));
    story.sentence = alert["cause"_L1].toString();
    story.quotes.resize(std::min<std::size_t>(story.quotes.size(), 1));
    story.changes.clear(); // the cause names one that is likely to blame
    for (const ProblemOutline::Line &line :
         outlineOf(story, {.shown = {story.headline, impact[u"text"].toString()}, .mostChecks = 1}).lines) {
        if (line.kind != ProblemOutline::Kind::Step && line.kind != ProblemOutline::Kind::Unknown)
            add({}, line.sentence());
    }
    if (isOpen && !isImpactKnown) // the lines above tell more of what users notice
        addImpact();
    const auto minuteOf = [](const QJsonValue &time) { return alertTime(time).toString(u"yyyy-MM-dd HH:mm 'UTC'"_s); };
    const QString since = minuteOf(problem["since"_L1]);
    add(u"Since: "_s, abandoned.isObject() && minuteOf(abandoned[u"since"]) < since
                          ? u"%1, as planned until %2"_s.arg(minuteOf(abandoned[u"since"]), since.mid(11))
                          : since);
    if (!story.advice.empty() && !isLate) {
        const Step &first = story.advice.front();
        add(first.host.isEmpty() ? u"First step: "_s : u"First step, on %1: "_s.arg(plainText(first.host)), first.text);
        text.command = first.command;
        for (const QString &result : resultLines(first))
            text.results << u"• "_s + plainText(result, 400);
        if (plainText(first.command, 500) != first.command || problem["advice"_L1][0]["commandHidden"_L1].toBool())
            leaveOutCommand(text);
    }
    return text;
}

AlertText inertText(AlertText text)
{
    text.title = inertLine(text.title);
    for (QStringList *lines : {&text.lines, &text.results})
        std::ranges::transform(*lines, lines->begin(), inertLine);
    if (!isInertAsCode(text.command))
        leaveOutCommand(text);
    else if (!text.command.isEmpty())
        text.command = u"`%1`"_s.arg(text.command);
    return text;
}

QString bodyOf(const AlertText &text)
{
    return (text.lines + (text.command.isEmpty() ? QStringList() : QStringList{text.command}) + text.results)
        .join(u'\n');
}

QByteArray mailOf(const QJsonObject &alert, const AlertChannel &channel)
{
    const AlertText text = textOfAlert(alert);
    const QByteArray body = u"%1\n\n%2\n"_s.arg(text.title, bodyOf(text)).toUtf8().replace("\n", "\r\n");
    const bool isAscii = std::ranges::all_of(body, [](char c) { return (c & 0x80) == 0; });
    QByteArray mail;
    const auto header = [&mail](const char *name, const QByteArray &value) {
        mail.append(name).append(": ").append(value).append("\r\n");
    };
    header("Date", alertTime(alert["at"_L1]).toString(Qt::RFC2822Date).toLatin1());
    header("From", channel.from.toLatin1());
    header("To", channel.to.join(u",\r\n "_s).toLatin1());
    header("Subject", mailSubject(text.title));
    header("Message-ID",
           u"<%1@%2>"_s.arg(plainText(alert["id"_L1].toString()), channel.from.section(u'@', 1)).toLatin1());
    header("Auto-Submitted", "auto-generated");
    header("MIME-Version", "1.0");
    header("Content-Type", "text/plain; charset=utf-8");
    header("Content-Transfer-Encoding", isAscii ? "7bit" : "base64");
    mail += "\r\n";
    if (isAscii)
        return mail.append(body);
    constexpr qsizetype BytesInLine = 57;
    for (qsizetype at = 0; at < body.size(); at += BytesInLine)
        mail.append(body.mid(at, BytesInLine).toBase64()).append("\r\n");
    return mail;
}

} // namespace rollcall
