// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/LooseFiles.h"

#include "base/JsonReading.h"
#include "base/TypedText.h"
#include "cluster/JsonPositions.h"
#include "logs/PrintedLines.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

LooseKind looseKindOf(QIODevice &device)
{
    constexpr int MostLines = 20;
    constexpr qint64 Piece = 4096;
    static const QRegularExpression dump(
        uR"(goroutine(leak)? profile: total \d|\]:\s+runtime/pprof\.|Full thread dump|"threadDump":|\s#\d+ ")"_s);
    static const QRegularExpression stacks(uR"(goroutine \d+ (\[|gp=)|java\.lang\.Thread\.State|\.go:\d+ \+0x)"_s);
    static const QRegularExpression settings(
        uR"("(Service|Team|Sql|Log|File|Email|Cluster|Plugin|Ldap|Analytics)Settings"\s*:\s*\{)"_s);
    QString start;
    int count = 0;
    PrintedLines lines([&](QByteArrayView text, const QByteArray &) {
        if (++count <= MostLines && !lines.isLog())
            start += QString::fromLatin1(text) + u'\n';
    });
    for (qint64 at = 0; at < LogSplitter::LongestEntry && count < MostLines && !lines.isLog(); at += Piece)
        lines.take(device.read(Piece));
    lines.finish();
    return start.contains(dump)       ? LooseKind::Dump
           : lines.isLog()            ? LooseKind::Log
           : start.contains(stacks)   ? LooseKind::Stacks
           : start.contains(settings) ? LooseKind::Configuration
                                      : LooseKind::Other;
}

QByteArray jsonObjectIn(const QByteArray &bytes)
{
    const auto objectIn = [](QByteArray text) {
        const qsizetype from = text.trimmed().startsWith('{') ? 0 : text.indexOf("\n{");
        text = text.left(text.lastIndexOf('}') + 1).mid(from);
        return from >= 0 && json::parse(text) ? text : QByteArray();
    };
    const QByteArray text = asUtf8(bytes);
    if (QByteArray object = objectIn(text); !object.isEmpty())
        return object;
    QByteArray printed;
    PrintedLines lines([&printed](QByteArrayView line, const QByteArray &) { printed.append(line).append('\n'); });
    lines.take(text);
    lines.finish();
    return objectIn(printed);
}

QString jsonFaultIn(const QByteArray &bytes)
{
    if (!isReadableText(bytes))
        return NotUtf8;
    const QByteArray text = asUtf8(bytes);
    const std::optional<JsonPositions::Fault> fault = JsonPositions(text).syntaxFault();
    if (!fault)
        return u"it is not a JSON object"_s;
    const auto [line, column] = JsonPositions::lineColumn(text, fault->offset);
    return u"line %1, column %2: %3"_s.arg(line).arg(column).arg(fault->message);
}

QString unreadSummary(const QStringList &lines)
{
    const auto firstOf = [](const QStringList &all, qsizetype most, QStringView joint) {
        return QString(all.mid(0, most).join(joint) +
                       (all.size() > most ? u" and %1 more"_s.arg(all.size() - most) : QString()));
    };
    QStringList reasons;
    std::map<QString, QStringList> paths;
    for (const QString &line : lines) {
        const QString path = line.section(u": "_s, 0, 0);
        reasons.append(line.mid(path.size()));
        paths[reasons.back()].append(path);
    }
    reasons.removeDuplicates();
    for (QString &reason : reasons)
        reason.prepend(firstOf(paths[reason], 3, u", "));
    return firstOf(reasons, 6, u"; ");
}

} // namespace rollcall
