// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonObject>

namespace rollcall {

/// One end of the talk between a window and `rollcall share`. Each side keeps the other's copy of one JSON object
/// current: a line holds the keys that have changed. The recorder speaks first, and then answers each line.
class SharedLines
{
public:
    QByteArray lineFor(const QJsonObject &own);
    /// Returns the number of lines that are now complete, or -1 if one is broken or too long. Skips what a shell
    /// prints.
    int take(const QByteArray &bytes);

    const QJsonObject &sent() const { return m_sent; }
    const QJsonObject &received() const { return m_received; }

private:
    QJsonObject m_sent;
    QJsonObject m_received;
    QByteArray m_rest;
};

} // namespace rollcall
