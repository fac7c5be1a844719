// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "kube/Gateway.h"
#include "kube/Kubectl.h"
#include "kube/RecheckPolicy.h"
#include "net/HttpClient.h"
#include "net/TcpConnect.h"

namespace rollcall::kube {

/// The way into one namespace. Each exchange reads the pods and their workload, and answers with their summary or with
/// a `trouble`. kubectl is started as needed.
class ApiSession final : public TcpSession
{
public:
    ApiSession(Clock &clock, HttpClient &http, const ClusterFile &file);

    /// The API server for which kubectl may run; empty: none.
    void allow(const QString &server);
    /// `hasNews` runs from the event loop when another exchange is worthwhile.
    void listen(std::function<void()> hasNews) { m_hasNews = std::move(hasNews); }

    std::unique_ptr<TcpConnect> exchange(Clock &clock, const TcpRequest &request,
                                         TcpConnect::Finished finished) override;
    QString shellCommand(const TcpRequest &request) const override;

    Gateway &gateway() { return m_gateway; }
    /// `path` is below the namespace, with its query: `events?limit=5`.
    HttpRequest request(const QString &path, const QString &group = QStringLiteral("api/v1")) const;
    /// Whether the API server has not answered since then, or has only come back since.
    bool wasSilentSince(TimePoint at) const { return m_answeredAt < at || m_returnedAt > at; }

private:
    class Round;

    std::optional<Error> launch();
    /// Why that path was forbidden, if that was lately.
    const Error *denial(const QString &path);
    void noteDenial(const QString &path, const HttpResult &result);
    void watchPods(const QString &version);
    void announce(Milliseconds delay);

    Clock &m_clock;
    HttpClient &m_http;
    KubernetesSettings m_settings;
    QString m_server;
    std::function<void()> m_hasNews;
    std::unique_ptr<Timer> m_news;
    TimePoint m_newsAt;
    std::unique_ptr<KubectlProxy> m_kubectl;
    bool m_needsLogin = false; ///< kubectl reads a new token only when it starts
    Gateway m_gateway;
    std::unique_ptr<HttpCall> m_watch;
    Round *m_waiting = nullptr; ///< for kubectl to start
    RecheckPolicy m_recheck;
    std::map<QString, std::pair<Error, TimePoint>> m_denials; ///< by path, with their end
    QStringList m_owners; ///< of the last pods; a selector may name labels that only pods have
    TimePoint m_answeredAt = TimePoint::min();
    TimePoint m_returnedAt = TimePoint::min(); ///< the first answer after a round without one; max: none yet
};

} // namespace rollcall::kube
