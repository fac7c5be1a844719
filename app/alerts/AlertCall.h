// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/ChannelAccess.h"
#include <QJsonObject>
#include <QObject>

class QProcess;

namespace rollcall {

/// How a service took one message.
struct AlertReceipt
{
    enum class Failure {
        NotTaken,
        Unconfirmed, ///< it may have arrived, or have reached some of its targets
        LoginRefused
    };

    bool isAccepted = false;
    QString answer = {}; ///< one English line without secrets
    Milliseconds retryAfter{0};
    Failure failure = Failure::NotTaken;
    bool lacksRecipients = false; ///< it was accepted, but not for all of them
};

/// One attempt to send one alert. Destroying it cancels the attempt, and never waits for a server.
class AlertCall final
{
public:
    using Done = std::function<void(const AlertReceipt &)>;
    static constexpr Milliseconds Timeout = std::chrono::seconds(20);

    /// `done` runs once, never from within the constructor, and must not destroy this object.
    AlertCall(const AlertMeans &means, ChannelAccess access, const QJsonObject &alert, Done done);
    ~AlertCall();
    AlertCall(const AlertCall &) = delete;
    AlertCall &operator=(const AlertCall &) = delete;

    bool isRunning() const { return m_done != nullptr; }

private:
    std::shared_ptr<HttpRequest> newRequest() const;
    std::shared_ptr<HttpRequest> requestFor(const QJsonObject &alert) const;
    void post(HttpClient &http, const QJsonObject &alert);
    void mail(const QJsonObject &alert);
    void startApprise(const QString &folder, const QJsonObject &alert);
    void runApprise(const QString &folder, const QJsonObject &alert);
    void giveUpAfter(Milliseconds time, const QString &answer);
    void take(const HttpResult &result);
    void finish(const AlertReceipt &receipt);

    Clock &m_clock;
    ChannelAccess m_access;
    Done m_done;
    QObject m_context;
    std::unique_ptr<HttpCall> m_call;
    std::unique_ptr<HttpCall> m_closingCall;
    std::shared_ptr<bool> m_isWanted = std::make_shared<bool>(true); ///< a mail is given up once this is gone
    std::unique_ptr<QObject> m_hostCheck;
    std::unique_ptr<QProcess> m_process;
    std::unique_ptr<Timer> m_deadline;
};

} // namespace rollcall
