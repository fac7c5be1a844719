// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/CommandRun.h"

#include "base/PlainText.h"
#include "guide/procedure/Procedure.h"
#include "guide/rollout/OutputFilter.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

QString CommandRun::commandIn(const ProcedureStep &ownStep) const
{
    return formerCommand.value_or(command < ownStep.commands.size() ? ownStep.commands[command].run : QString());
}

QJsonObject CommandRun::toJson() const
{
    QJsonObject object{{u"id"_s, id},         {u"step"_s, step},  {u"command"_s, qint64(command)},
                       {u"login"_s, login},   {u"by"_s, by},      {u"status"_s, runStatusName(status)},
                       {u"output"_s, output}, {u"bytes"_s, bytes}};
    if (status == RunStatus::Exited)
        object.insert(u"exitStatus"_s, exitStatus);
    if (!lockedHost.isEmpty())
        object.insert(u"lockedHost"_s, lockedHost);
    return object;
}

std::optional<CommandRun> CommandRun::fromJson(const QJsonObject &object)
{
    static const QRegularExpression IdForm(u"\\A[0-9a-f]{32}\\z"_s); // it becomes a path on the host
    const QString id = object["id"_L1].toString();
    const std::optional<RunStatus> status = runStatusFromName(object["status"_L1].toString());
    if (!status || !IdForm.match(id).hasMatch())
        return std::nullopt;
    return CommandRun{.id = id,
                      .step = object["step"_L1].toString(),
                      .command = std::size_t(object["command"_L1].toInt(-1)),
                      .login = plainText(object["login"_L1].toString(), 400),
                      .by = plainText(object["by"_L1].toString(), 400),
                      .status = *status,
                      .exitStatus = *status == RunStatus::Exited ? object["exitStatus"_L1].toInt(-1) : 0,
                      .output = OutputFilter::plainLines(object["output"_L1].toString()),
                      .bytes = std::max(0, object["bytes"_L1].toInt()),
                      .lockedHost = plainText(object["lockedHost"_L1].toString(), 400)};
}

} // namespace rollcall
