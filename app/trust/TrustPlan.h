// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "products/Product.h"
#include "trust/Agreement.h"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <vector>

namespace rollcall {

/// Determines which secrets of a cluster file would be sent where. The products build their probes with
/// markers in place of the secrets, and the plan checks where the markers appear. So new kinds of probes
/// are covered automatically.
class TrustPlan
{
public:
    /// One thing that a probe sends.
    struct Need
    {
        std::optional<SecretReference> secret; ///< absent: the request itself, which may change something
        std::size_t agreement = 0;             ///< index into agreements()
        bool operator==(const Need &) const = default;
    };
    /// By probe id. Probes that need no agreement are left out.
    using ProbeNeeds = std::map<QString, std::vector<Need>>;

    explicit TrustPlan(std::shared_ptr<const ClusterFile> file);
    TrustPlan(const TrustPlan &) = delete;
    TrustPlan &operator=(const TrustPlan &) = delete;

    /// Without duplicates, in file order.
    const std::vector<Agreement> &agreements() const { return m_agreements; }
    /// The secrets passed to the target's products.
    const std::set<SecretReference> &secrets(TargetId target) const { return m_targets[target.index()].secrets; }
    /// What the target's probes send if all its secrets are available.
    const ProbeNeeds &needs(TargetId target) const { return m_targets[target.index()].needs; }
    /// The same if only these secrets are available.
    ProbeNeeds needs(TargetId target, const std::set<SecretReference> &given);
    /// What a bundle's requests send if only these secrets are available. The products' own requests for a bundle
    /// change nothing, so only their secrets need an agreement.
    ProbeNeeds bundleNeeds(TargetId target, const std::set<SecretReference> &given);
    /// What the canary sends to a target; empty if there is no canary, or it has no credentials.
    const std::vector<Need> &canary(TargetId target) const { return m_targets[target.index()].canary; }
    /// What is sent to the file's Prometheus.
    const std::vector<Need> &prometheus() const { return m_prometheus; }
    /// The API server of the file's context; empty if it has none. If there is one, the first agreement is for kubectl.
    const QString &apiServer() const { return m_apiServer; }
    /// As proxyFor(), but always the proxy that the agreements name, even if the system's settings have changed since.
    const QString &proxyTo(const QUrl &url);
    /// Kind and name of a secret; `to` is unused.
    const Agreement &thingOf(const SecretReference &secret);

private:
    class Reader;
    struct Target
    {
        std::set<SecretReference> secrets;
        ProbeNeeds needs; ///< with all secrets available
        std::vector<Need> canary = {};
    };
    std::size_t placeOf(Agreement agreement);

    std::shared_ptr<const ClusterFile> m_file;
    std::vector<Agreement> m_agreements;
    std::map<Agreement, std::size_t> m_places;
    std::map<SecretReference, Agreement> m_things;
    std::map<QUrl, QString> m_proxies;
    std::vector<Target> m_targets;
    std::vector<Need> m_prometheus;
    QString m_apiServer;
};

/// All agreements that the file needs, for callers that need nothing else.
std::vector<Agreement> agreementsFor(const ClusterFile &file);

/// Whether the probe needs an agreement: it contains a secret, or a request that may change something.
bool isSensitive(const ProbeSpec &spec);

using SecretLookup = std::function<std::optional<Secret>(const SecretReference &)>;
/// The credentials of one target in the form that products use. `tls` is left to the caller, because targets share it.
Credentials credentialsOf(const ClusterFile &file, const TargetSettings &settings, const SecretLookup &secretOf);
/// `clientKey` absent: no client certificate is presented. Empty: the certificate's file also holds the key.
TlsTrust trustOf(const TlsSettings &settings, const std::optional<Secret> &clientKey);
/// What represents the client certificate in an agreement: its key, or the certificate's file if
/// that also holds the key.
std::optional<SecretReference> clientIdentityOf(const TlsSettings &settings);
/// All that the file's `prometheus` refers to.
std::set<SecretReference> secretsOfPrometheus(const ClusterFile &file);
/// The credentials that a canary gets for this target.
std::set<SecretReference> credentialsOfCanary(const TargetSettings &settings);

} // namespace rollcall
