// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"

#include <QSettings>

namespace rollcall {

/// The user's settings, in Qt's usual file. Unlike with a plain QSettings, a full disk leaves the old file whole, and
/// the changes are stored once there is room.
class StoredSettings final : public QSettings
{
public:
    /// `failed` is called when saving begins to fail.
    StoredSettings(Clock &clock, std::function<void()> failed);
    /// Earlier versions left them readable by everybody, and the state command among them may hold a secret.
    static void restrictToOwner();

protected:
    bool event(QEvent *event) override;

private:
    void store();

    Clock &m_clock;
    std::function<void()> m_failed;
    std::unique_ptr<Timer> m_retry;
    bool m_isFailing = false;
};

} // namespace rollcall
