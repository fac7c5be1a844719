// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "host/UserTerminal.h"

#include "base/ChildEnvironment.h"
#include "host/HostCommand.h"
#include "net/Ssh.h"

#include <QFileInfo>
#include <QProcess>
#include <QStandardPaths>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QString terminalScript(const std::vector<TerminalCommand> &commands, const QString &prompt)
{
    QStringList shown{u"printf"_s, u"%s\\n\\n"_s};
    QString steps;
    for (const auto &[command, text] : commands) {
        shown << command.login + u"$ "_s + text;
        QStringList ssh{u"ssh"_s, u"-t"_s, u"-o"_s, u"RemoteCommand=none"_s};
        if (!command.jumpHost.isEmpty())
            ssh << u"-J"_s << command.jumpHost;
        // Not for the login shell, which may speak another language.
        const QString remote = shellLine({u"sh"_s, u"-c"_s, hostPreamble() + u"; "_s + command.shell});
        steps +=
            u" && "_s +
            (command.login == RemoteCommand::Here ? remote : shellLine(ssh << sshDestination(command.login) << remote));
    }
    // The shell at the end keeps the output on the screen.
    return shellLine(shown << prompt) + u"; read -r _"_s + steps + u"; exec \"${SHELL:-sh}\""_s;
}

bool startTerminal(const QString &script, const QProcessEnvironment &environment)
{
    // What precedes the command, where it is not `-e`.
    const QMap<QString, QStringList> options{{u"xdg-terminal-exec"_s, {}},
                                             {u"gnome-terminal"_s, {u"--"_s}},
                                             {u"ptyxis"_s, {u"--"_s}},
                                             {u"xfce4-terminal"_s, {u"-x"_s}},
                                             {u"mate-terminal"_s, {u"-x"_s}}};
    QStringList names{qEnvironmentVariable("TERMINAL"), u"xdg-terminal-exec"_s, u"x-terminal-emulator"_s, u"konsole"_s};
    names << options.keys() << u"xterm"_s;
    for (const QString &name : std::as_const(names)) {
        QProcess terminal;
        terminal.setProgram(name.isEmpty() ? name : QStandardPaths::findExecutable(name));
        terminal.setProcessEnvironment(environment);
        terminal.setArguments(options.value(QFileInfo(name).fileName(), {u"-e"_s}) << u"sh"_s << u"-c"_s << script);
        if (!terminal.program().isEmpty() && terminal.startDetached())
            return true;
    }
    return false;
}

} // namespace

bool openInTerminal(const std::vector<TerminalCommand> &commands, const QString &prompt)
{
    const bool runsHere = std::ranges::any_of(
        commands, [](const TerminalCommand &each) { return each.remote.login == RemoteCommand::Here; });
    return startTerminal(terminalScript(commands, prompt), runsHere ? userEnvironment() : childEnvironment());
}

bool openLoginInTerminal(const QString &login, const QString &jumpHost)
{
    QStringList ssh{u"ssh"_s};
    if (!jumpHost.isEmpty())
        ssh << u"-J"_s << jumpHost;
    // If ssh itself fails, its reason stays on the screen.
    return startTerminal(shellLine(ssh << sshDestination(login)) + u"; [ $? != 255 ] || read -r _"_s,
                         childEnvironment());
}

} // namespace rollcall
