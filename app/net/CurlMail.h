// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "net/HttpClient.h"
#include <curl/curl.h>

namespace rollcall {

/// The SMTP side of a CurlExchange.
class CurlMail
{
public:
    /// Sets the options of `easy`. `request` has an envelope, and outlives this object.
    CurlMail(CURL *easy, const HttpRequest &request);
    ~CurlMail();
    CurlMail(const CurlMail &) = delete;
    CurlMail &operator=(const CurlMail &) = delete;

    void rewind();
    /// Takes a line of the server's replies.
    void hear(QByteArrayView line);
    /// The server's first refusal, else its last reply.
    const QByteArray &reply() const { return m_reply; }
    /// The recipients that the server refused, although it asked for the message.
    const QStringList &refused() const { return m_refused; }
    /// Why the mail was not taken; empty if the reason is not specific to mail.
    QString failure(CURLcode code) const;

private:
    static size_t onRead(char *buffer, size_t size, size_t count, void *self);

    QByteArrayView m_message;
    QByteArrayView m_unsent;
    QByteArray m_reply;
    bool m_isRefused = false;
    QStringList m_to;
    QList<bool> m_refusals; ///< for each reply so far
    QStringList m_refused;
    curl_slist *m_recipients = nullptr;
};

} // namespace rollcall
