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

/// Like shellWord(), but always in quotes, and with room for a long list.
QString quotedValue(const QString &value)
{
    constexpr qsizetype LongestValue = 100'000;
    const QString shown = plainText(value.startsWith(u'-') ? QString(u"./"_s + value) : value, LongestValue);
    return u'\'' + QString(shown).replace(u'\'', u"'\\''"_s) + u'\'';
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
                assignments << match.captured(1) + u'=' + quotedValue(valueOf(match.captured(2)));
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
    // The braces make the shell read all of it first: a paste that is cut short runs nothing, and no command eats the
    // rest as its input.
    return u"sudo sh <<'ROLLCALL'\n{\n"_s + lines.join(u'\n') + u"\n} </dev/null\nROLLCALL"_s;
}

} // namespace rollcall::procedures
