// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Ids.h"
#include "ui/widgets/Label.h"

namespace rollcall {

class Notifications;

/// Runs the user's own command as a test, and shows how it ended. Hidden until then.
class CommandTestLabel final : public Label
{
    Q_OBJECT

public:
    CommandTestLabel(const Theme &theme, Notifications &notifications);

    /// Does nothing if there is no command.
    void run(ClusterKey cluster = {});

private:
    void finish(const QString &text);

    Notifications &m_notifications;
    bool m_isWaiting = false;
};

} // namespace rollcall
