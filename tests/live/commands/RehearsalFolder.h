// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "Program.h"
#include "platform/SystemClock.h"

#include "watch/RehearsalClient.h"

#include <QDir>

namespace rollcall::test {

/// A temporary XDG_RUNTIME_DIR for tests that start a detached rehearsal. Ends that before the folder is removed.
class RehearsalFolder
{
public:
    RehearsalFolder() = default;
    ~RehearsalFolder()
    {
        endRehearsal();
        // The ending process removes its files too, and a file that vanishes meanwhile fails the attempt.
        EXPECT_TRUE(waitUntil([this] { return QDir(path()).removeRecursively(); })) << path().toStdString();
    }
    RehearsalFolder(const RehearsalFolder &) = delete;
    RehearsalFolder &operator=(const RehearsalFolder &) = delete;

    QString path() const { return m_folder.path(); }
    QString filePath(const QString &name) const { return m_folder.filePath(name); }

private:
    /// It would otherwise wait ten minutes for somebody to come back.
    void endRehearsal() const
    {
        SystemClock clock;
        RehearsalClient client(clock, {.place = RehearsalPlace(filePath(QStringLiteral("rollcall-rehearsal")))});
        bool isOver = false;
        QObject::connect(&client, &RehearsalClient::opened, &client,
                         [&client] { client.send(QStringLiteral("quit")); });
        QObject::connect(&client, &RehearsalClient::failed, &client, [&isOver] { isOver = true; });
        client.join();
        EXPECT_TRUE(waitUntil([&isOver] { return isOver; }));
    }

    QTemporaryDir m_folder;
};

} // namespace rollcall::test
