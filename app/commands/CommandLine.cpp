// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/CommandLine.h"

#include "base/Duration.h"
#include "base/NearestWord.h"
#include "base/ProgramVersion.h"
#include "base/TypedText.h"
#include "commands/CommandTable.h"
#include "commands/PlainManual.h"

#include <QCommandLineParser>
#include <QFileInfo>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

Error usage(const QString &message, const QString &command = {})
{
    return {u"usage"_s,
            message + u"; see rollcall "_s + (command.isEmpty() ? QString() : QString(command + u' ')) + u"--help"_s};
}

Error unknownCommand(const QString &word)
{
    const QString hint = didYouMean(word, commandNames() + savedClusterNames());
    return usageError(u"unknown command, and no such file"_s +
                      (hint.isEmpty() ? u"; the commands are %1"_s.arg(commandNames().join(u", "_s)) : hint));
}

QString unknownOption(const QString &name, const CommandRow &command, const QStringList &arguments)
{
    const QString &first = arguments.first();
    if (command.name.isEmpty() && !first.startsWith(u'-') && !QFileInfo::exists(first) &&
        !savedClusterNames().contains(first) && !nearestWord(first, commandNames()).isEmpty())
        return unknownCommand(first).message;
    QStringList known;
    for (const OptionRow &row : commandOptions(command))
        known.append(row.name);
    for (const QString &argument : arguments) { // the parser takes `-json` for four options
        if (name.size() == 1 && argument.size() > 2 && argument.startsWith(u'-') && known.contains(argument.mid(1)))
            return u"unknown option %1 (did you mean -%1?)"_s.arg(argument);
    }
    // Repeat only what is clearly an option name, because it could be a misplaced secret.
    const bool isPlain = name.size() <= 20 && std::all_of(name.begin(), name.end(), [](QChar c) {
                             return c == u'-' || (c >= u'a' && c <= u'z');
                         });
    const QString text =
        isPlain ? u"unknown option %1%2"_s.arg(name.size() == 1 ? u"-"_s : u"--"_s, name) : u"unknown option"_s;
    const QString nearest = nearestWord(name, known);
    return nearest.size() < 2 ? text : u"%1 (did you mean --%2?)"_s.arg(text, nearest);
}

/// `--timeout`: positive and at most a day, so that calculations cannot overflow.
Result<Milliseconds> readTimeout(const QString &text)
{
    Result<Milliseconds> timeout = parseDuration(text);
    if (!timeout.ok() || timeout.value() < Milliseconds(1) || timeout.value() > std::chrono::hours(24))
        return Error{u"usage"_s, u"--timeout takes a duration from 1ms to 1d, such as 5s"_s};
    return timeout;
}

Result<Invocation> readHelp(Invocation invocation, const QStringList &topics)
{
    invocation.kind = Invocation::Kind::Help;
    invocation.command = topics.value(0);
    if (topics.size() > 1 ||
        (!topics.isEmpty() && !commandNamed(invocation.command) && manualPage(invocation.command).isEmpty()))
        return usage(u"help takes one command, page or word from a heading"_s +
                     didYouMean(invocation.command, commandNames() + manualTopics()));
    return invocation;
}

Result<CommandMaker> readWindow(CommandArguments &arguments)
{
    if (const Result<void> builtIn = arguments.readBuiltIn(arguments.invocation().isDemo); !builtIn)
        return builtIn.error();
    arguments.takeFiles();
    for (const QString &file : arguments.invocation().files) {
        if (!QFileInfo(file).isFile() && !QFileInfo(file).isDir())
            return unknownCommand(file);
    }
    return CommandMaker();
}

Result<Invocation> readCommand(const CommandRow &command, const QStringList &arguments)
{
    const QString name = command.name;
    Invocation invocation;
    invocation.command = name;
    QCommandLineParser parser;
    for (const OptionRow &row : commandOptions(command))
        parser.addOption(QCommandLineOption(QString(row.name), {}, QString(row.value)));
    if (!parser.parse(QStringList{u"rollcall"_s} + arguments)) {
        if (!parser.unknownOptionNames().isEmpty())
            return usage(unknownOption(parser.unknownOptionNames().first(), command, arguments), name);
        return usage(u"an option lacks its value, or has one that it does not take"_s, name);
    }
    if (parser.isSet(u"version"_s)) {
        invocation.kind = Invocation::Kind::Version;
        return invocation;
    }
    if (parser.isSet(u"help"_s) || parser.isSet(u"h"_s)) {
        invocation.kind = Invocation::Kind::Help;
        return invocation;
    }
    if (!command.read)
        return readHelp(std::move(invocation), parser.positionalArguments());
    invocation.isJson = parser.isSet(u"json"_s);
    invocation.isQuiet = parser.isSet(u"quiet"_s);
    invocation.retries = !parser.isSet(u"no-retry"_s);
    invocation.trusts = parser.isSet(u"trust"_s);
    if (parser.isSet(u"timeout"_s)) {
        const Result<Milliseconds> timeout = readTimeout(parser.value(u"timeout"_s));
        if (!timeout.ok())
            return timeout.error();
        invocation.timeout = timeout.value();
    }
    if (parser.isSet(u"log-level"_s)) {
        invocation.logLevel = parser.value(u"log-level"_s);
        const QStringList levels{u"debug"_s, u"info"_s, u"warning"_s, u"critical"_s, u"off"_s};
        if (!levels.contains(invocation.logLevel))
            return usage(u"--log-level takes debug, info, warning, critical or off"_s +
                             didYouMean(invocation.logLevel, levels),
                         name);
    }
    CommandArguments given(parser, invocation);
    invocation.isDemo = given.isSet(u"demo"_s);
    Result<CommandMaker> maker = command.read(given);
    if (!maker)
        return usage(maker.error().message, name);
    if (!given.savedNameHint().isEmpty())
        return usageError(u"no such file or saved cluster"_s + given.savedNameHint());
    invocation.make = std::move(maker).value();
    invocation.kind = invocation.make ? Invocation::Kind::Command : Invocation::Kind::Window;
    return invocation;
}

Result<Invocation> readArguments(const QStringList &arguments)
{
    // The command is the first argument that is not an option. If options come first, skip their values.
    qsizetype at = 0;
    while (at < arguments.size() && arguments[at].startsWith(u'-') && arguments[at] != u"--")
        ++at;
    if (at > 0 && at < arguments.size() && !commandNamed(arguments[at])) {
        while (at < arguments.size() && !commandNamed(arguments[at]))
            ++at; // the value of an option
    }
    if (const CommandRow *row = commandNamed(arguments.value(at)))
        return readCommand(*row, arguments.mid(0, at) + arguments.mid(at + 1));
    return readCommand({.options = builtInOptions, .read = readWindow}, arguments);
}

} // namespace

Result<Invocation> readCommandLine(const QStringList &arguments)
{
    Result<Invocation> invocation = readArguments(arguments);
    // A command that was copied from a document may have a dash for `--`, or other quotes and spaces.
    const QString character = invocation ? QString() : overlookedCharacter(arguments.join(u' '));
    if (character.isEmpty())
        return invocation;
    return Error{invocation.error().code, u"the command contains %1: %2"_s.arg(character, invocation.error().message)};
}

QString versionText()
{
    return u"rollcall "_s + QString::fromLatin1(programVersion());
}

} // namespace rollcall
