// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AlertCall.h"
#include "alerts/AlertText.h"
#include "alerts/Receivers.h"
#include "base/ChildEnvironment.h"
#include "base/PlainText.h"
#include "cluster/ExtraSettings.h"
#include "net/PrivateNetwork.h"
#include "net/SystemProxy.h"
#include "platform/BackgroundTask.h"
#include "platform/Process.h"
#include "platform/SystemClock.h"
#include "redaction/KnownSecrets.h"
#include "trust/TrustPlan.h"
#include <QDir>
#include <QJsonDocument>
#include <QProcess>
#include <QRegularExpression>
#include <QThread>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// libcurl blocks while it waits for the server's last reply to a mail, which would stall the probes.
class MailThread final : public QThread
{
public:
    explicit MailThread(std::shared_ptr<const HttpRequest> request) : m_request(std::move(request)) {}
    const HttpResult &result() const { return m_result; }

private:
    void run() override
    {
        SystemClock clock;
        const std::unique_ptr<HttpClient> client = HttpClient::make(clock, 1);
        const std::unique_ptr<HttpCall> call = client->start(m_request, [this](HttpResult &&result) {
            m_result = std::move(result);
            quit();
        });
        exec();
    }

    std::shared_ptr<const HttpRequest> m_request;
    HttpResult m_result;
};

/// Waits in place of the main thread, for which a silent server could take minutes.
HttpResult sendMailBlocking(const std::shared_ptr<const HttpRequest> &request, const std::weak_ptr<bool> &isWanted)
{
    MailThread thread(request);
    if (!isWanted.expired())
        thread.start();
    while (!thread.wait(QDeadlineTimer(Milliseconds(200)))) {
        if (isWanted.expired())
            thread.quit();
    }
    return thread.result();
}

AlertReceipt::Failure receiptFailureOf(const ChannelAccess &access, const HttpResult &result)
{
    using Failure = AlertReceipt::Failure;
    if (access.channel.isMail()) {
        if (access.channel.login && result.body.startsWith("53"))
            return Failure::LoginRefused;
        return result.body.startsWith("354") ? Failure::Unconfirmed : Failure::NotTaken;
    }
    const bool wasSent =
        (access.address().scheme() == "https"_L1 ? result.timings.tls : result.timings.connect).count() > 0;
    const bool isSilent =
        result.status == 504 || (wasSent && result.status == 0 && result.failure == NetFailure::Timeout);
    // PagerDuty ignores a repeat.
    return isSilent && !access.channel.isPager() ? Failure::Unconfirmed : Failure::NotTaken;
}

/// What to change in the channel; empty if unknown.
QString channelRemedyOf(const AlertChannel &channel, const HttpResult &result)
{
    if (result.failure == NetFailure::TlsUntrusted || result.failure == NetFailure::TlsName)
        return u"; if this is the right server, set the channel's tls.caFile, or its tls.pin%1"_s.arg(
            result.certificate ? u" to %1"_s.arg(result.certificate->pin) : QString());
    if (!channel.isMail() || result.answered())
        return {};
    const QByteArray reply = result.body.toLower();
    if (reply.contains("5.7.139") || reply.contains("basic authentication") ||
        (reply.startsWith("53") && channel.server.host().endsWith(".office365.com"_L1)))
        return u"; Microsoft 365 turns password logins off by default, so send through a relay"_s;
    if (reply.contains("helo") || reply.contains("ehlo"))
        return u"; add this computer's full name to the URL, as in smtp://mail.example.com/monitor.example.com"_s;
    return {};
}

/// Services repeat the URL, or a part of it, in their errors.
QString quotedAnswer(const QByteArray &body, const ChannelAccess &access)
{
    static const QRegularExpression separators(u"[/?&=:@]"_s);
    QStringList parts = QString::fromUtf8(access.url.reveal()).split(separators).mid(1);
    parts.removeIf([](const QString &part) { return part.size() < 4; });
    KnownSecrets known;
    for (const Secret *secret : {&access.password, &access.key}) {
        if (!secret->isEmpty())
            parts << QString::fromUtf8(secret->reveal());
    }
    for (const QString &part : std::as_const(parts)) {
        known.learn(Secret(part.toUtf8()));
        known.learn(Secret(QByteArray::fromPercentEncoding(part.toUtf8())));
    }
    const QString message = QJsonDocument::fromJson(body).object().value("message"_L1).toString();
    QString text = message.isEmpty() ? QString::fromUtf8(body) : message;
    std::ranges::sort(parts, std::greater(), &QString::size);
    for (const QString &part : std::as_const(parts))
        text.replace(part, u"…"_s, Qt::CaseInsensitive);
    return known.find(text.toUtf8()).empty() ? plainText(text.simplified(), 200) : QString();
}

Milliseconds retryAfterOf(const HttpResult &result, const QDateTime &now)
{
    QString text = QString::fromLatin1(result.header("Retry-After")).trimmed();
    const QDateTime date = QDateTime::fromString(text.replace("GMT"_L1, "+0000"_L1), Qt::RFC2822Date);
    return std::chrono::seconds(std::clamp<qint64>(date.isValid() ? now.secsTo(date) + 1 : text.toLongLong(), 0, 3600));
}

/// The agreement names only a proxy that the cluster file sets, so the system's gets nothing unencrypted.
QString proxyOfChannel(const QUrl &url, const QString &httpProxy)
{
    return url.scheme() == "http"_L1 && httpProxy == "system"_L1 ? QString() : proxyFor(url, httpProxy);
}

/// The servers that Apprise would ask without TLS. Each of these schemes has a twin with TLS, which ends in `s`.
QStringList plainHostsOf(const QString &appriseUrls)
{
    static const QRegularExpression Plain(
        uR"(^(?:apprise|bark|emby|form|gotify|hassio|http|json|kodi|matrix|mmost|mqtt|ncloud|nctalk|ntfy|rocket|signal|)"
        uR"(synology|xml)://(?:[^/]*@)?(\[[^\]]+\]|[^/:?]+\.[^/:?]+))"_s,
        QRegularExpression::CaseInsensitiveOption);
    QStringList hosts;
    for (const QString &url : appriseUrls.split(u' '))
        hosts << Plain.match(url).captured(1);
    hosts.removeIf([](const QString &host) { return host.isEmpty() || host == "ntfy.sh"_L1; }); // always with TLS
    return hosts;
}

QProcessEnvironment appriseEnvironment(const ChannelAccess &access, const QJsonObject &alert)
{
    QProcessEnvironment environment = childEnvironment();
    environment.insert(u"APPRISE_URLS"_s, appriseUrlsOf(access, alert));
    environment.insert(u"PYTHONUTF8"_s, u"1"_s);
    if (access.httpProxy == "system"_L1) {
        // Not http_proxy, which would see the secret; see proxyOfChannel().
        for (const char *name : {"https_proxy", "no_proxy", "HTTPS_PROXY", "NO_PROXY"}) {
            if (qEnvironmentVariableIsSet(name))
                environment.insert(QLatin1StringView(name), qEnvironmentVariable(name));
        }
    } else if (access.httpProxy != "none"_L1) {
        environment.insert(u"all_proxy"_s, access.httpProxy);
    }
    return environment;
}

} // namespace

AlertCall::AlertCall(const AlertMeans &means, ChannelAccess access, const QJsonObject &alert, Done done)
    : m_clock(means.clock), m_access(std::move(access)), m_done(std::move(done))
{
    if (m_access.channel.isMail())
        mail(alert);
    else if (m_access.channel.kind == "apprise"_L1)
        startApprise(means.folder, alert);
    else
        post(means.http, alert);
}

AlertCall::~AlertCall()
{
    m_done = nullptr;
    if (m_process) {
        m_process->kill();
        m_process->close();
    }
}

std::shared_ptr<HttpRequest> AlertCall::newRequest() const
{
    auto request = std::make_shared<HttpRequest>();
    request->timeout = Timeout;
    request->maxBody = qint64{64} * 1024;
    request->freshConnection = true;
    if (m_access.channel.tls != TlsSettings())
        request->tls = std::make_shared<const TlsTrust>(trustOf(m_access.channel.tls, m_access.clientKey));
    return request;
}

std::shared_ptr<HttpRequest> AlertCall::requestFor(const QJsonObject &alert) const
{
    std::shared_ptr<HttpRequest> request = newRequest();
    const auto [url, body] = postOf(m_access, alert);
    request->url = url.adjusted(QUrl::RemoveUserInfo);
    request->proxy = proxyOfChannel(url, m_access.httpProxy);
    request->isConfidential = true;
    if (!url.userInfo().isEmpty())
        request->secretHeaders.emplace_back(
            "Authorization",
            Secret(u"%1:%2"_s.arg(url.userName(), url.password()).toUtf8().toBase64().prepend("Basic ")));
    if (m_access.channel.kind != "heartbeat"_L1) {
        request->method = "POST";
        request->headers.push_back({"Content-Type", "application/json"});
        request->body = QJsonDocument(body).toJson(QJsonDocument::Compact);
    }
    return request;
}

void AlertCall::post(HttpClient &http, const QJsonObject &alert)
{
    m_call = http.start(requestFor(alert), [this, &http, alert](HttpResult &&result) {
        if (!m_access.channel.isPager() || alert["event"_L1] != "test"_L1 || alert["pages"_L1].toBool() ||
            result.status / 100 != 2)
            return take(result);
        QJsonObject closing = alert; // a test leaves no incident open
        closing.insert("event"_L1, u"resolved"_s);
        m_closingCall = http.start(requestFor(closing), [this](HttpResult &&closed) { take(closed); });
    });
}

void AlertCall::mail(const QJsonObject &alert)
{
    const AlertChannel &channel = m_access.channel;
    std::shared_ptr<HttpRequest> request = newRequest();
    request->url = m_access.address();
    request->body = mailOf(alert, channel);
    request->mail = std::make_shared<const MailEnvelope>(
        MailEnvelope{channel.from, channel.to, channel.login ? channel.login->user : QString(), m_access.password});
    runInBackground<HttpResult>(
        &m_context, [request, isWanted = std::weak_ptr(m_isWanted)] { return sendMailBlocking(request, isWanted); },
        [this](HttpResult &&result) { take(result); });
    giveUpAfter(2 * Timeout, u"the mail server did not confirm the message in time"_s);
}

void AlertCall::startApprise(const QString &folder, const QJsonObject &alert)
{
    QStringList hosts = plainHostsOf(appriseUrlsOf(m_access, alert));
    if (hosts.isEmpty())
        return runApprise(folder, alert);
    if (const QString proxy = QUrl(m_access.httpProxy).host(); !proxy.isEmpty())
        hosts << proxy;
    m_hostCheck = std::make_unique<PrivateHostCheck>(hosts, Timeout, [this, folder, alert](const QString &refusal) {
        if (refusal.isEmpty())
            runApprise(folder, alert);
        else
            finish({false, QString(refusal).replace("https://"_L1, "a scheme with TLS, such as jsons://,"_L1)});
    });
}

void AlertCall::runApprise(const QString &folder, const QJsonObject &alert)
{
    const AlertText text = inertText(textOfAlert(alert));
    const QString plugins = folder + u"/no-plugins"_s; // or it would run those in the user's home
    QDir().mkpath(plugins);
    m_process = std::make_unique<QProcess>();
    m_process->setProcessEnvironment(appriseEnvironment(m_access, alert));
    // Its output may contain the URL.
    m_process->setStandardOutputFile(QProcess::nullDevice());
    m_process->setStandardErrorFile(QProcess::nullDevice());
    tieToThisProcess(*m_process);
    QObject::connect(
        m_process.get(), &QProcess::errorOccurred, &m_context,
        [this](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart)
                finish({false, u"the apprise command cannot be started; is it installed?"_s});
        },
        Qt::QueuedConnection);
    QObject::connect(m_process.get(), &QProcess::finished, &m_context, [this](int code, QProcess::ExitStatus status) {
        if (code == 0 && status == QProcess::NormalExit)
            return finish({true, isPagerWithoutEnd(m_access)
                                     ? u"apprise sent it, but cannot close incidents; use the kind pagerduty"_s
                                     : u"apprise sent it"_s});
        // It also fails if only one of several targets does.
        finish(
            {false,
             u"apprise exited with %1; check the URL and the service, and give each target its own channel"_s.arg(code),
             {},
             AlertReceipt::Failure::Unconfirmed});
    });
    giveUpAfter(Timeout, u"apprise did not finish in time"_s);
    m_process->start(u"apprise"_s, {u"-P"_s, plugins, u"-n"_s, appriseTypeOf(alert), u"-t"_s, text.title});
    if (m_process->state() != QProcess::NotRunning) {
        m_process->write(bodyOf(text).toUtf8());
        m_process->closeWriteChannel();
    }
}

void AlertCall::giveUpAfter(Milliseconds time, const QString &answer)
{
    m_deadline = m_clock.makeTimer([this, answer] {
        m_isWanted.reset();
        if (m_process)
            m_process->kill();
        finish({false, answer, {}, AlertReceipt::Failure::Unconfirmed});
    });
    m_deadline->startAt(m_clock.now() + time);
}

void AlertCall::take(const HttpResult &result)
{
    const bool isRedirect = result.status / 100 == 3;
    QStringList parts{result.status == 0 ? result.detail : u"HTTP %1"_s.arg(result.status),
                      isRedirect ? u"redirects are not followed; use the final URL"_s
                                 : quotedAnswer(result.body, m_access)};
    parts.removeAll(QString());
    finish({m_access.channel.isMail() ? result.answered() : result.status / 100 == 2,
            parts.join(u": "_s) + channelRemedyOf(m_access.channel, result), retryAfterOf(result, m_clock.utc()),
            receiptFailureOf(m_access, result),
            m_access.channel.isMail() && result.answered() && !result.detail.isEmpty()});
}

void AlertCall::finish(const AlertReceipt &receipt)
{
    if (const Done done = std::exchange(m_done, nullptr))
        done(receipt);
}

} // namespace rollcall
