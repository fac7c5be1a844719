// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "net/NetResult.h"

#include <QCoreApplication>

namespace rollcall {

/// How far a connection got, and what to do about the step that failed. All texts are plain and translated.
class ConnectionReport
{
    Q_DECLARE_TR_FUNCTIONS(ConnectionReport)

public:
    enum class Step { Name, Route, Tcp, Tls, Http, Token, Password, Rights, Ssh, Post };
    enum class Mark { Passed, Skipped, Warning, Failed };
    /// What the user can decide in order to get further.
    enum class Remedy { None, OtherRoute, TrustCertificate, UseCertifiedName, AcceptHostKey, SendSecret, AddServers };
    struct Line
    {
        Step step;
        Mark mark;
        QString text;
        bool operator==(const Line &) const = default;
    };

    std::vector<Line> lines; ///< in order; the failed ones come last
    QString advice;
    QString command;
    Remedy remedy = Remedy::None;
    std::vector<std::pair<QString, QString>> details; ///< label and value: what to check before deciding
    QString pin;                                      ///< of the key that the server presented
    QString formerPin;                                ///< only if the key has changed
    QString certifiedName;                            ///< for UseCertifiedName
    QString servers;                                  ///< for AddServers: `host:port`, with commas between them

    bool operator==(const ConnectionReport &) const = default;
    bool hasFailed() const { return !lines.empty() && lines.back().mark == Mark::Failed; }
    void add(Step step, const QString &text, Mark mark = Mark::Passed) { lines.push_back({step, mark, text}); }
    void fail(Step step, const QString &reason, const QString &next, Remedy offer = Remedy::None);
    static QString title(Step step);

    /// The steps up to HTTP, as shown by one exchange on a fresh connection. `proxy` as in HttpRequest.
    static ConnectionReport of(const TargetSettings &target, const QString &proxy, const HttpResult &result);

private:
    bool addPath(const TargetSettings &target, const QString &proxy, const HttpResult &result);
    void addTlsFault(const TargetSettings &target, const HttpResult &result);
    void addAnswer(const TargetSettings &target, const HttpResult &result);
};

/// The URL with the host and port that a connection really goes to.
QUrl dialledUrl(const QUrl &url, const QString &connectTo);

} // namespace rollcall
