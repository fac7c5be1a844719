// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Application.h"
#include "base/CrashReport.h"
#include "base/OwnLog.h"
#include "base/ProcessPrivacy.h"
#include "commands/Command.h"

#include <fcntl.h>
#include <unistd.h>

using namespace rollcall;

namespace {

/// A closed standard stream would be taken by the next file or socket that is opened, and written to. What takes its
/// place cannot be written, so that the loss of an answer is noticed.
void occupyStandardStreams()
{
    for (const int descriptor : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
        if (fcntl(descriptor, F_GETFD) == -1)
            open("/dev/null", O_RDONLY); // the lowest free number: this one
    }
}

} // namespace

int main(int argc, char **argv)
{
    keepProcessPrivate();
    occupyStandardStreams();
    ownlog::keep();
    CrashReport::install();
    QStringList arguments;
    for (int i = 1; i < argc; ++i)
        arguments.append(QString::fromLocal8Bit(argv[i]));
    if (arguments.size() == 2 && arguments.first() == u"-session") // from the session manager; Qt reads it
        arguments.clear();
    const Result<Invocation> invocation = readCommandLine(arguments);
    Output out(STDOUT_FILENO);
    Output errors(STDERR_FILENO);
    if (!invocation.ok()) {
        complain(errors, invocation.error().message);
        return ExitUnknown;
    }
    switch (invocation.value().kind) {
    case Invocation::Kind::Help:
        out.write(helpText(invocation.value().helpTopic));
        return statusAfterOutput(0, out, errors);
    case Invocation::Kind::Version:
        out.write(QString(versionText() + u'\n'));
        return statusAfterOutput(0, out, errors);
    case Invocation::Kind::Check:
    case Invocation::Kind::Watch:
    case Invocation::Kind::Gossip:
    case Invocation::Kind::Demo:
    case Invocation::Kind::Replay:
    case Invocation::Kind::Trust:
    case Invocation::Kind::Audit:
    case Invocation::Kind::Guide:
    case Invocation::Kind::Bundle:
        return runCommand(argc, argv, invocation.value());
    case Invocation::Kind::Window:
        return Application::run(argc, argv, invocation.value());
    }
    Q_UNREACHABLE();
}
