// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "LogNoise.h"
#include "incidents/Incident.h"
#include "report/period/Availability.h"
#include "support/FakeHttp.h"
#include "support/VirtualCommand.h"

#include <QJsonArray>
#include <QTemporaryDir>

namespace rollcall::test {

/// The built-in cluster with users, under `watch --page --metrics` with a webhook, at the default intervals.
class UsedSite final : public VirtualDemo, private HttpClient
{
public:
    enum Kind { Busy, Quiet, Small };
    static constexpr qint64 Interval = 15'000;
    using Answer = std::optional<FakeHttp::Reply>;

    /// `edit` changes the cluster file. Returns after two calm minutes.
    explicit UsedSite(Kind kind, unsigned seed = 1, const std::function<void(QJsonObject &)> &edit = {},
                      bool hasNoise = false);
    ~UsedSite() override;

    // For `edit`.
    static void withAccessLog(QJsonObject &file);
    static void withCanary(QJsonObject &file);

    void run(Milliseconds length);
    /// Runs `check --json`, while the users go on.
    QJsonObject check();
    /// Until no alert is open, for at most half an hour.
    void runUntilCalm();
    /// `NAME`, `NAME:NODE`, `NAME:all`, `proxy-stops` or `posts-refused`.
    void set(const QString &fault, bool isOn);
    void suffer(const QString &fault, Milliseconds length);
    void stopWatch() { m_watch.reset(); }
    void restartWatch(bool keeps = true);
    qint64 now() const { return clock.utc().toMSecsSinceEpoch(); }
    bool isToProxy(const HttpRequest &request) const { return request.url.port() == m_publicUrl.port(); }
    QString path() const { return m_folder.filePath(QStringLiteral("cluster.json")); }

    // What Rollcall says.
    QList<QJsonObject> alerts;
    /// The last message of each alert that has no all-clear yet.
    QList<QJsonObject> openAlerts() const;
    QJsonObject summary();
    /// Oldest first.
    QList<QJsonObject> incidents();
    std::vector<Incident> storedIncidents() const;
    UptimeTally tally(qint64 from, qint64 to) const;
    QString page() const;
    QString metrics();
    std::string transcript();

    std::unique_ptr<SimulatedUsers> users;
    /// Answers Rollcall's own requests in the cluster's place.
    std::function<Answer(const HttpRequest &)> intercept;
    /// How long Rollcall's own requests take to get there.
    std::function<Milliseconds(const HttpRequest &)> delayOf;

private:
    std::unique_ptr<HttpCall> start(std::shared_ptr<const HttpRequest> request, Finished finished) override;
    void closeConnections() override { http.closeConnections(); }

    QTemporaryDir m_folder;
    QByteArray m_home = qgetenv("HOME");
    QUrl m_publicUrl;
    QStringList m_events;
    std::optional<LogNoise> m_noise;
    FakeHttp::Reply m_reply;
    FakeHttp m_fake{clock, [this](const HttpRequest &) { return m_reply; }};
    std::unique_ptr<VirtualCommand> m_watch;
};

inline qint64 timeIn(const QJsonValue &text)
{
    return QDateTime::fromString(text.toString(), Qt::ISODateWithMs).toMSecsSinceEpoch();
}

} // namespace rollcall::test
