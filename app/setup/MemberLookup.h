// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "net/HttpClient.h"
#include "setup/PastedNodes.h"

#include <QCoreApplication>

namespace rollcall {

/// What the user typed to get in.
struct TypedCredential
{
    Secret secret = {}; ///< the token, or the password of `user`
    QString user = {};
    Secret code = {}; ///< the second factor
};

/// Reads Mattermost's member list once: with a token, or in a session that it opens and ends.
class MemberLookup
{
    Q_DECLARE_TR_FUNCTIONS(MemberLookup)

public:
    struct Found
    {
        std::vector<PastedNode> members = {};
        QString message = {}; ///< for the user
        bool isRead = false;
        bool needsCode = false;
    };

    /// `base` leads to the server's root. `done` runs once, from the event loop.
    MemberLookup(HttpClient &http, HttpRequest base, const TypedCredential &credential,
                 std::function<void(const Found &)> done);
    bool isFinished() const { return m_isFinished; }

private:
    void send(const QString &path, const QByteArray &body, HttpClient::Finished finished);
    void loggedIn(const HttpResult &result);
    void list(const Secret &token, bool isSession);
    void finish(const QString &message);

    HttpClient &m_http;
    HttpRequest m_base;
    std::function<void(const Found &)> m_done;
    std::unique_ptr<HttpCall> m_call;
    Found m_found;
    bool m_isFinished = false;
};

} // namespace rollcall
