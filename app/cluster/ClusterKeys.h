// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QStringList>

namespace rollcall {

/// The object types in a cluster file.
enum class FileSection {
    Cluster,
    Login,
    Tls,
    Metrics,
    Gossip,
    Install,
    Proxy,
    AccessLog,
    Database,
    DatabaseServer,
    Kubernetes,
    Ssh,
    Prometheus,
    Recorder,
    Channel,
    Heartbeat,
    Retention,
    Rules,
    Canary,
    CanarySearch,
    Node,
    Probe,
    SecretReference, ///< stays the last
};

/// All keys of such an object, in the order in which they are written. A test compares them with the JSON schema in
/// resources/.
const QStringList &knownKeys(FileSection section);
/// The mandatory ones among them.
QStringList requiredKeys(FileSection section);

// The allowed values of these keys, in documented order.
const QStringList &environmentWords();
const QStringList &architectureWords();
const QStringList &configPlaceWords();
const QStringList &installKindWords();
const QStringList &probeKindWords();
const QStringList &probeAuthWords();
const QStringList &probeMethodWords();
const QStringList &partKindWords();
const QStringList &severityWords();
const QStringList &channelKindWords();
/// The codes of findings, as `rules.severity` names them.
const QStringList &codeWords();

} // namespace rollcall
