// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/ScriptFiles.h"

#include "base/PlainText.h"
#include "guide/procedure/BookFiles.h"

#include <QDirIterator>
#include <QHash>
#include <QRegularExpression>
#include <algorithm>

namespace rollcall::procedures {

using namespace Qt::StringLiterals;

namespace {

/// By name, without the lines that are only meant for tools.
QHash<QString, QStringList> readScriptFiles()
{
    static const QRegularExpression ForTools(uR"(\A(#!| *# (SPDX-|shellcheck )))"_s);
    QHash<QString, QStringList> scripts;
    for (QDirIterator each(bookFolder(), {u"*.sh"_s}, QDir::Files, QDirIterator::Subdirectories); each.hasNext();) {
        QFile file(each.next());
        if (!file.open(QFile::ReadOnly))
            continue;
        QStringList lines = QString::fromUtf8(file.readAll()).trimmed().split(u'\n');
        lines.removeIf([](const QString &line) { return line.contains(ForTools); });
        scripts.insert(file.fileName().sliced(bookFolder().size() + 1), lines);
    }
    return scripts;
}

const QHash<QString, QStringList> &scriptFiles()
{
    static const QHash<QString, QStringList> scripts = readScriptFiles();
    return scripts;
}

/// Like shellWord(), but always in quotes, and with room for a long list. Quoted parts that touch are one word, so a
/// long value goes on in the next line.
QString assignment(const QString &name, const QString &value)
{
    constexpr qsizetype LongestValue = 100'000;
    constexpr qsizetype LongLine = 92;
    constexpr qsizetype LineWithRoomForNoWord = 56;
    const QString shown = plainText(value.startsWith(u'-') ? QString(u"./"_s + value) : value, LongestValue);
    QString text = name + u"='"_s;
    const bool isLong = text.size() + shown.size() > LongLine;
    qsizetype lineStart = 0;
    for (const QChar c : shown) {
        const bool endsWord = isLong && text.endsWith(u' ');
        if (text.size() - lineStart >= (endsWord ? LineWithRoomForNoWord : LongLine) && !c.isLowSurrogate()) {
            text += u"'\\\n'"_s;
            lineStart = text.size() - 1;
        }
        text += c == u'\'' ? u"'\\''"_s : QString(c);
    }
    return text + u'\'';
}

struct ScriptAssembly
{
    const std::function<QString(const QString &)> &valueOf;
    QStringList files = {};
    QStringList assignments = {};
    QStringList body = {};

    bool add(const QString &name)
    {
        static const QRegularExpression Assignment(uR"(\A([a-z_]+)='\{(\w+)\}'\z)"_s);
        static const QRegularExpression Include(uR"(\A\. '?\./([a-z.-]+)(?:\.\{(\w+)\})?\.sh'?\z)"_s);
        if (files.contains(name))
            return true;
        files << name;
        for (const QString &line : scriptFiles().value(name)) {
            if (const QRegularExpressionMatch match = Assignment.match(line); match.hasMatch()) {
                assignments << assignment(match.captured(1), valueOf(match.captured(2)));
            } else if (const QRegularExpressionMatch file = Include.match(line); file.hasMatch()) {
                const QString form = file.captured(2).isEmpty() ? QString() : QString(u'.' + valueOf(file.captured(2)));
                if (!add(u"lib/%1%2.sh"_s.arg(file.captured(1), form)))
                    return false;
            } else {
                body << line;
            }
        }
        return isScriptFile(name);
    }
};

} // namespace

bool isScriptFile(const QString &name)
{
    return scriptFiles().contains(name);
}

QString scriptCommand(const QString &name, const std::function<QString(const QString &)> &valueOf)
{
    ScriptAssembly script{valueOf};
    if (!script.add(name))
        return {};
    script.assignments.removeDuplicates();
    const auto isComment = [](const QString &line) { return line.startsWith(u'#'); };
    const qsizetype heading = std::ranges::find_if_not(script.body, isComment) - script.body.begin();
    const QStringList lines = script.body.first(heading) + script.assignments + script.body.sliced(heading);
    const QString shell = name.endsWith(".user.sh"_L1)              ? u"sh"_s
                          : script.files.contains(u"lib/home.sh"_s) ? u"sudo sh -s ~"_s
                                                                    : u"sudo sh"_s;
    // The braces make the shell read all of it first: a paste that is cut short runs nothing, and no command eats the
    // rest as its input.
    return shell + u" <<'ROLLCALL'\n{\n"_s + lines.join(u'\n') + u"\n} </dev/null\nROLLCALL"_s;
}

ScriptParts partsOf(const QString &command)
{
    static const QRegularExpression Value(uR"(^[a-z_]+='(?:.*\\\n)*.*\n)"_s, QRegularExpression::MultilineOption);
    static const QRegularExpression Effect(u"^# Effect: (.*)"_s, QRegularExpression::MultilineOption);
    const qsizetype headLength = std::max<qsizetype>(0, command.indexOf("\nset -eu\n"_L1) + 1);
    QString head = command.first(headLength);
    ScriptParts parts;
    for (const QRegularExpressionMatch &value : Value.globalMatch(head))
        parts.values << value.captured().chopped(1);
    parts.effect = Effect.match(head).captured(1);
    parts.rest = head.remove(Value) + command.sliced(headLength);
    return parts;
}

} // namespace rollcall::procedures
