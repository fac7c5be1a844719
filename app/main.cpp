// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Application.h"
#include "base/OwnLog.h"
#include "commands/Command.h"
#include "commands/OutputQueue.h"
#include "platform/CrashReport.h"
#include "platform/Exit.h"
#include "platform/ProcessPrivacy.h"
#include "platform/Streams.h"

using namespace rollcall;

int main(int argc, char **argv)
{
    keepProcessPrivate();
    streams::occupyClosed();
    ownlog::keep();
    CrashReport::install();
    QStringList arguments;
    for (int i = 1; i < argc; ++i)
        arguments.append(QString::fromLocal8Bit(argv[i]));
    if (arguments.size() == 2 && arguments.first() == u"-session") // from the session manager; Qt reads it
        arguments.clear();
    const Result<Invocation> invocation = readCommandLine(arguments);
    Output out(streams::Out);
    Output errors(streams::Errors);
    if (!invocation.ok()) {
        complain(errors, invocation.error().message);
        return ExitUnknown;
    }
    switch (invocation.value().kind) {
    case Invocation::Kind::Help:
        out.write(helpText(invocation.value().command));
        return statusAfterOutput(0, out, errors);
    case Invocation::Kind::Version:
        out.write(QString(versionText() + u'\n'));
        return statusAfterOutput(0, out, errors);
    case Invocation::Kind::Command:
        return finishExit(runCommand(argc, argv, invocation.value()));
    case Invocation::Kind::Window:
        // A stopped terminal must not hold up the window's alerts either.
        ownlog::printWith([queue = errors.startQueue()](const QByteArray &line) { queue->add(line); });
        return finishExit(Application::run(argc, argv, invocation.value()));
    }
    Q_UNREACHABLE();
}
