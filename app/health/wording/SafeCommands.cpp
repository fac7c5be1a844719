// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/SafeCommands.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

QString withLogFilter(const QString &command)
{
    static const QRegularExpression ReadsLog(uR"(\{log\}|journalctl -u|(docker|\{compose\}|\{kubectl\}) logs)"_s);
    static const QRegularExpression Counts(uR"(\b(uniq|grep) -c\b)"_s);
    if (!command.contains(ReadsLog) || command.contains(Counts))
        return command;
    const bool missesErrors = command.startsWith("docker logs"_L1) && !command.contains(u'|');
    return command + (missesErrors ? " 2>&1"_L1 : ""_L1) +
           uR"( | sed -E 's/parse \\*".*": (invalid|net|first)/parse: \1/; )"
           uR"(s/((parse|port|escape|" after) \\*"|for network|environment assignment).*/\1.../; s#://[^ "]*@#://#g')"_s;
}

QString withDockerAsRoot(QString command)
{
    static const QRegularExpression Call(uR"((^|\$\(|; |&& |-I@ )docker )"_s);
    return command.replace(Call, uR"(\1sudo docker )"_s);
}

} // namespace rollcall
