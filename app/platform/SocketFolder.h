// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QByteArray>
#include <memory>

namespace rollcall {

/// A folder for one Unix socket that no other user can enter, rename or replace. Removed with the object; if the
/// program is killed, the next make() removes it.
class SocketFolder
{
public:
    /// Created in XDG_RUNTIME_DIR or else the folder for temporary files. Fails if neither is safe from other users, or
    /// if the path is too long for a socket address.
    static Result<std::unique_ptr<SocketFolder>> make();
    ~SocketFolder();
    SocketFolder(const SocketFolder &) = delete;
    SocketFolder &operator=(const SocketFolder &) = delete;

    /// The path for the socket, which does not exist yet.
    QByteArray socketPath() const;
    /// Whether a program of this user is listening on the socket.
    bool isListening() const;
    /// Whether the socket still exists: temporary folders get cleaned up, and session folders are removed at logout.
    bool hasSocket() const;

private:
    SocketFolder(QByteArray path, int lock) : m_path(std::move(path)), m_lock(lock) {}

    QByteArray m_path;
    int m_lock; ///< the open folder, locked so that cleanup tools leave it alone
};

} // namespace rollcall
