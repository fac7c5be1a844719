// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/Command.h"

#include "base/OwnLog.h"
#include "base/ProgramVersion.h"
#include "commands/CommandTable.h"
#include "commands/OutputQueue.h"
#include "health/wording/Wording.h"
#include "platform/Exit.h"
#include "platform/Interrupt.h"
#include "platform/Streams.h"

#include <QCoreApplication>
#include <QLoggingCategory>
#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

void complain(Output &errors, const QString &message)
{
    // Always a single line, even if a path contains a line break.
    errors.write(u"rollcall: "_s + Wording::plain(message, 2000) + u'\n');
}

int statusAfterOutput(int status, Output &out, Output &errors)
{
    out.flush();
    const int failure = out.failure();
    if (failure == 0)
        return status;
    complain(errors, u"standard output cannot be written: "_s + qt_error_string(failure));
    return ExitUnknown;
}

QString logRules(const QString &level)
{
    QString rules;
    bool isOn = level == u"debug";
    for (const QString &each : {u"debug"_s, u"info"_s, u"warning"_s, u"critical"_s}) {
        isOn = isOn || each == level;
        rules += u"*."_s + each + (isOn ? u"=true\n"_s : u"=false\n"_s);
    }
    return rules;
}

int runCommand(int argc, char **argv, const Invocation &invocation)
{
    QCoreApplication application(argc, argv);
    QCoreApplication::setApplicationName(u"rollcall"_s);
    QCoreApplication::setApplicationVersion(QString::fromLatin1(programVersion()));
    QLoggingCategory::setFilterRules(logRules(invocation.logLevel));
    Interrupt interrupt;
    Output out(streams::Out, &interrupt);
    Output errors(streams::Errors, &interrupt);
    if (const CommandRow *row = commandNamed(invocation.command); row && row->sendsAlerts) {
        out.startQueue();
        ownlog::printWith([queue = errors.startQueue()](const QByteArray &line) { queue->add(line); });
    }

    const std::unique_ptr<Command> command = invocation.make(invocation, {out, errors});
    QObject::connect(command.get(), &Command::finished, &application,
                     [](int status) { QCoreApplication::exit(status); });
    QObject::connect(&interrupt, &Interrupt::raised, command.get(), &Command::interrupt);
    const Result<void> started = command->start();
    if (!started.ok())
        complain(errors, started.error().message);
    const int status = started.ok() ? statusAfterOutput(QCoreApplication::exec(), out, errors) : ExitUnknown;
    out.flush();
    errors.flush();
    beginExit(status);
    return status;
}

} // namespace rollcall
