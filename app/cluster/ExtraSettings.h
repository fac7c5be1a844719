// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

namespace rollcall {

/// `prometheus`: a server that has the past of these nodes. It shares no credentials or certificates with them.
struct PrometheusSettings
{
    QUrl url;
    std::optional<SecretReference> token = {}; ///< for a proxy in front of it
    std::optional<Login> login = {};           ///< for its own basic authentication
    TlsSettings tls = {};

    bool operator==(const PrometheusSettings &) const = default;
};

/// `recorder`: the machine that keeps the history while this computer is off.
struct RecorderSettings
{
    QString ssh;
    QString cluster; ///< its name there

    bool operator==(const RecorderSettings &) const = default;
};

/// An entry of `notify`: where messages about problems go.
struct AlertChannel
{
    QString kind = {};                       ///< one of channelKindWords()
    std::optional<SecretReference> url = {}; ///< absent for e-mail
    QString minSeverity = QStringLiteral("warning");
    TlsSettings tls = {};
    std::optional<SecretReference> key = {}; ///< PagerDuty's integration key
    QUrl server = {};                        ///< a `url` that is no secret: for e-mail, and optional for PagerDuty
    // Only for e-mail.
    QString from = {};
    QStringList to = {};
    std::optional<Login> login = {};

    bool isMail() const { return kind == u"email"; }
    bool isPager() const { return kind == u"pagerduty"; }
    bool operator==(const AlertChannel &) const = default;
};

/// `heartbeat`: a URL that is requested for as long as the cluster is being watched.
struct HeartbeatSettings
{
    std::optional<SecretReference> url = {};
    std::chrono::milliseconds interval{60000};

    bool operator==(const HeartbeatSettings &) const = default;
};

/// `proxy.accessLog`. What is empty is found in the proxy's configuration.
struct AccessLogSettings
{
    bool enabled = true;
    QString path = {};      ///< on the proxy, or in its container
    QString file = {};      ///< on this computer
    QString container = {}; ///< of Docker or Podman
    QString format = {};    ///< in the syntax of nginx, Apache or HAProxy
    bool isNamed() const { return !path.isEmpty() || !file.isEmpty() || !container.isEmpty(); }
    bool operator==(const AccessLogSettings &) const = default;
};

/// The top-level keys that few sources read. New ones go here.
struct ExtraSettings
{
    QString schemaUrl; ///< `$schema`, by which editors find the JSON schema; only kept for saving
    std::optional<PrometheusSettings> prometheus;
    std::optional<RecorderSettings> recorder;
    std::vector<AlertChannel> notify;
    std::optional<HeartbeatSettings> heartbeat;
    AccessLogSettings accessLog;

    bool operator==(const ExtraSettings &) const = default;
};

} // namespace rollcall
