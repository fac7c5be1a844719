// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "net/NetResult.h"

#include <QJsonObject>
#include <functional>

namespace rollcall::postgres {

/// A way to run statements on a server.
class Link
{
public:
    struct Reply
    {
        NetFailure failure = NetFailure::None; ///< the server did not answer
        QString code = {}; ///< SQLSTATE of its error; empty for one of libpq, such as a certificate that does not fit
        QString error = {};
        QString routine = {};    ///< the function that refused the connection; unlike the text, it is never translated
        QJsonObject values = {}; ///< the JSON objects that the statements returned, merged

        /// Merges a row into `values`, if it is a JSON object.
        void addRow(const QByteArray &row);
    };
    /// Runs once, from the event loop. It may destroy the link.
    using Replied = std::function<void(const Reply &)>;

    virtual ~Link() = default;
    /// Whether it is open, and waits for nothing.
    virtual bool isReady() const = 0;
    /// Runs the statements as one transaction, up to the first error.
    virtual void query(const QByteArray &statements, Replied replied) = 0;
    virtual QString peerAddress() const { return {}; }
};

} // namespace rollcall::postgres
