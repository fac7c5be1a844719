// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/VirtualTime.h"

#include <QFile>
#include <deque>
#include <random>

namespace rollcall::test {

/// People who use the built-in cluster through its proxy. Each waits for an answer, gives up after ten seconds, and
/// notes what came of it. That log is the truth, and nothing of Rollcall's judgement goes into it.
class SimulatedUsers
{
public:
    struct Attempt
    {
        qint64 at;
        QString activity;
        bool hasWorked;
    };
    struct Stretch
    {
        qint64 from, to;
    };

    SimulatedUsers(Clock &clock, QString url, QByteArray token, int count, Milliseconds meanPause, unsigned seed)
        : m_clock(clock),
          m_http(clock),
          m_url(std::move(url)),
          m_token(std::move(token)),
          m_pause(meanPause),
          m_random(seed)
    {
        for (int i = 0; i < count; ++i) {
            User &user = m_users.emplace_back();
            user.address = "192.0.2." + QByteArray::number(10 + i);
            user.timer = clock.makeTimer([this, &user] { act(user); });
            rest(user);
        }
    }

    QStringList avoided;       ///< activities that nobody tries
    bool areLockedOut = false; ///< by something in front of the proxy
    unsigned otherPercent = 0; ///< of their requests belong to no activity
    std::vector<Attempt> log;
    QFile accessLog;                ///< gets the lines that nginx would write by default
    std::map<QString, int> atProxy; ///< by activity, a status with which the proxy answers itself

    /// From the first of so many failures in a row to the first success, for any of the activities.
    std::vector<Stretch> failing(const QStringList &activities, int least) const
    {
        std::vector<Attempt> sorted = log;
        std::ranges::stable_sort(sorted, {}, &Attempt::at);
        std::vector<Stretch> all;
        for (const QString &activity : activities) {
            int inARow = 0;
            qint64 first = 0;
            for (const Attempt &each : sorted) {
                if (each.activity != activity)
                    continue;
                if (!each.hasWorked && inARow++ == 0)
                    first = each.at;
                if (each.hasWorked && std::exchange(inARow, 0) >= least)
                    all.push_back({first, each.at});
            }
        }
        std::ranges::sort(all, {}, &Stretch::from);
        std::vector<Stretch> joined;
        for (const Stretch &each : all) {
            if (joined.empty() || each.from > joined.back().to)
                joined.push_back(each);
            joined.back().to = std::max(joined.back().to, each.to);
        }
        return joined;
    }

    qint64 failures() const { return std::ranges::count(log, false, &Attempt::hasWorked); }

private:
    struct User
    {
        QByteArray address;
        std::unique_ptr<Timer> timer;
        std::unique_ptr<HttpCall> call;
    };

    void rest(User &user) { user.timer->startAt(m_clock.now() + m_pause * int(20 + m_random() % 161) / 100); }

    std::shared_ptr<HttpRequest> requestFor(const QString &activity) const
    {
        const QByteArray channel = "epx4cth8zfdfjm9wty7npqibre";
        const std::map<QByteArray, std::pair<QByteArray, QByteArray>> requests{
            {"read", {"channels/" + channel + "/posts?per_page=1", {}}},
            {"other", {"users/me", {}}},
            {"post", {"posts", R"({"message":"hello","channel_id":")" + channel + "\"}"}},
            {"login", {"users/login", R"({"login_id":"admin","password":")" + m_token + "\"}"}},
            {"upload", {"files", "--x\r\nContent-Disposition: form-data; name=\"files\"\r\n\r\nhello\r\n--x--\r\n"}}};
        const auto &[path, body] = requests.at(activity.toLatin1());
        auto request = std::make_shared<HttpRequest>();
        request->url = QUrl(m_url + QString::fromLatin1(QByteArray("/api/v4/" + path)));
        request->method = body.isEmpty() ? "GET" : "POST";
        request->body = body;
        request->headers = {{"Authorization", "Bearer " + m_token},
                            {"Content-Type", path == "files" ? "multipart/form-data; boundary=x" : "application/json"}};
        request->timeout = std::chrono::seconds(10);
        return request;
    }

    void writeLine(const User &user, const QString &activity, int status)
    {
        const auto request = requestFor(activity);
        accessLog.write(user.address + " - - [" + m_clock.utc().toString(u"dd/MMM/yyyy:HH:mm:ss").toLatin1() +
                        " +0000] \"" + request->method + ' ' +
                        request->url.toEncoded(QUrl::RemoveScheme | QUrl::RemoveAuthority) + " HTTP/1.1\" " +
                        QByteArray::number(status) + " 512 \"-\" \"Mozilla/5.0\"\n");
    }

    void act(User &user)
    {
        const auto choice = m_random() % 100;
        const QString activity = QString::fromLatin1(otherPercent > 0 && m_random() % 100 < otherPercent ? "other"
                                                     : choice < 35                                       ? "read"
                                                     : choice < 70                                       ? "post"
                                                     : choice < 85                                       ? "login"
                                                                                                         : "upload");
        const qint64 at = m_clock.utc().toMSecsSinceEpoch();
        if (areLockedOut)
            log.push_back({at, activity, false});
        if (areLockedOut || avoided.contains(activity))
            return rest(user);
        if (atProxy.contains(activity)) {
            log.push_back({at, activity, false});
            writeLine(user, activity, atProxy[activity]);
            return rest(user);
        }
        user.call = m_http.start(requestFor(activity), [this, &user, at, activity](HttpResult &&result) {
            log.push_back({at, activity, result.answered() && result.status < 300});
            if (result.answered() || result.failure == NetFailure::Timeout)
                writeLine(user, activity, result.answered() ? result.status : 499);
            rest(user);
        });
    }

    Clock &m_clock;
    ClockedHttp m_http;
    QString m_url;
    QByteArray m_token;
    Milliseconds m_pause;
    std::mt19937 m_random;
    std::deque<User> m_users;
};

} // namespace rollcall::test
