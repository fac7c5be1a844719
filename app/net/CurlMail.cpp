// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/CurlMail.h"
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

CurlMail::CurlMail(CURL *easy, const HttpRequest &request)
    : m_message(request.body), m_unsent(m_message), m_to(request.mail->to)
{
    const auto set = [easy](CURLoption option, auto value) { curl_easy_setopt(easy, option, value); };
    const MailEnvelope &mail = *request.mail;
    for (const QString &address : mail.to)
        m_recipients = curl_slist_append(m_recipients, address.toUtf8().constData());
    set(CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    set(CURLOPT_MAIL_FROM, mail.from.toUtf8().constData());
    set(CURLOPT_MAIL_RCPT, m_recipients);
    // One closed mailbox must not silence the others.
    set(CURLOPT_MAIL_RCPT_ALLLOWFAILS, 1L);
    set(CURLOPT_USE_SSL, long(mail.user.isEmpty() && !request.tls ? CURLUSESSL_TRY : CURLUSESSL_ALL));
    if (!mail.user.isEmpty()) {
        set(CURLOPT_USERNAME, mail.user.toUtf8().constData());
        set(CURLOPT_PASSWORD, mail.password.reveal().constData());
    }
    set(CURLOPT_UPLOAD, 1L);
    set(CURLOPT_READFUNCTION, &CurlMail::onRead);
    set(CURLOPT_READDATA, static_cast<void *>(this));
}

CurlMail::~CurlMail()
{
    curl_slist_free_all(m_recipients);
}

void CurlMail::rewind()
{
    m_unsent = m_message;
    m_reply.clear();
    m_isRefused = false;
    m_refusals.clear();
    m_refused.clear();
}

void CurlMail::hear(QByteArrayView line)
{
    const bool isRefusal = line.startsWith('4') || line.startsWith('5');
    // The replies just before the request for the message are those to the recipients, in their order.
    const qsizetype first = m_refusals.size() - m_to.size();
    for (qsizetype i = 0; line.startsWith("354 ") && first >= 0 && i < m_to.size(); ++i) {
        if (m_refusals[first + i])
            m_refused.append(m_to[i]);
    }
    if (line.size() < 4 || line[3] != '-')
        m_refusals.append(isRefusal);
    if (m_isRefused || line.startsWith("221"))
        return;
    m_reply = line.toByteArray().trimmed();
    m_isRefused = isRefusal;
}

QString CurlMail::failure(CURLcode code) const
{
    if (code == CURLE_USE_SSL_FAILED)
        return u"the mail server offers no TLS, so nothing was sent"_s;
    if (code == CURLE_LOGIN_DENIED)
        return u"the mail server refused the login"_s;
    if (m_isRefused)
        return u"the mail server refused the message"_s;
    return code == CURLE_WEIRD_SERVER_REPLY ? u"the answer is not SMTP"_s : QString();
}

size_t CurlMail::onRead(char *buffer, size_t size, size_t count, void *self)
{
    QByteArrayView &unsent = static_cast<CurlMail *>(self)->m_unsent;
    const size_t length = std::min(size * count, size_t(unsent.size()));
    std::copy_n(unsent.begin(), length, buffer);
    unsent = unsent.sliced(qsizetype(length));
    return length;
}

} // namespace rollcall
