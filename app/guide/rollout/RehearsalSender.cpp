// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/RehearsalSender.h"

namespace rollcall {

void RehearsalSender::run(const QStringList &lines) const
{
    if (lines.isEmpty()) {
        if (done)
            done({});
        return;
    }
    send(lines.front(), [sender = *this, rest = lines.mid(1)](const Result<QString> &answer) {
        if (!answer && sender.skipped)
            sender.skipped(answer.error());
        if (answer || sender.skipped)
            sender.run(rest);
        else if (sender.done)
            sender.done(answer.error());
    });
}

} // namespace rollcall
