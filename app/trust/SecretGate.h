// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trust/SecretReader.h"
#include "trust/TrustPlan.h"

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <vector>

namespace rollcall {

class Agreements;

/// The only place where a watch's secrets and requests are combined. Reads only secrets that may be sent somewhere, and
/// returns only probes whose secrets were all agreed for exactly their destination. Made for one cluster file and the
/// agreements at the time of construction.
class SecretGate
{
public:
    /// `agreements` null: nothing is agreed. `progressed` is called each time a secret was read or could not be read,
    /// but never from within start().
    SecretGate(std::shared_ptr<const ClusterFile> file, Agreements *agreements, SecretStores stores,
               std::function<void()> progressed);
    ~SecretGate();
    SecretGate(const SecretGate &) = delete;
    SecretGate &operator=(const SecretGate &) = delete;

    void start() { m_reader->start(); }
    /// Instead of start(), if only the pods differ: a keychain is not asked again for each new pod.
    void goOnFrom(SecretGate &former) { m_reader = std::move(former.m_reader); }
    /// The API server for which kubectl may run; empty: none.
    QString agreedApiServer() const
    {
        return !m_plan.apiServer().isEmpty() && m_isAgreed.front() ? m_plan.apiServer() : QString();
    }
    /// Whether every secret was read or has failed.
    bool isComplete() const { return m_reader->isComplete(); }

    /// The HTTP proxy for a target that no tunnel leads to.
    QString proxyTo(const QUrl &url) { return m_plan.proxyTo(url); }
    /// The probes that may currently be sent to a target. If a probe also works without a secret that may not be sent,
    /// it is returned without it.
    std::vector<ProbeSpecPtr> probes(TargetId target, const QString &proxy);
    /// What a bundle may ask of a target, by the same rules.
    std::vector<CollectRequest> collection(TargetId target, const QString &proxy);
    /// All secrets read for a target. Only for redacting its answers, never for sending.
    Credentials known(TargetId target, const QString &proxy);
    /// What was missing for a target at the last call of probes().
    const std::vector<MissingSecret> &missing(TargetId target) const { return m_missing[target.index()]; }
    /// The canary's credentials for a target. Only use them if canaryMayRun().
    Credentials canaryCredentials(TargetId target, const QString &proxy);
    bool canaryMayRun() const { return m_isCanaryAgreed; }
    /// The cluster file as passed to the products: without the canary if it may not run.
    const std::shared_ptr<const ClusterFile> &askedFile() const { return m_asked; }

    /// The URL of the file's Prometheus with its credentials, or why they cannot be sent.
    Result<HttpRequest> prometheusAccess(const QString &proxy) const;

    /// Agreements that are still missing, in file order.
    std::vector<Agreement> awaited() const;
    /// One line for each secret that could not be read or is still pending.
    const QStringList &problems();

private:
    class Asking;
    bool isAgreed(const TrustPlan::Need &need) const { return m_isAgreed[need.agreement]; }
    bool isThere(const SecretReference &secret) const;
    Credentials credentials(TargetId target, const std::set<SecretReference> &given, const QString &proxy);
    void reviewNewAgreements();
    void findMissing(TargetId target, const std::vector<ProbeSpecPtr> &asked);

    std::shared_ptr<const ClusterFile> m_file;
    std::shared_ptr<const ClusterFile> m_asked;
    Agreements *m_agreements;
    TrustPlan m_plan;
    std::vector<bool> m_isAgreed; ///< indexed like m_plan.agreements()
    bool m_isCanaryAgreed = true;
    std::set<SecretReference> m_certificates; ///< agreed certificates that include their key; no store reads them
    std::unique_ptr<SecretReader> m_reader;
    std::vector<std::vector<MissingSecret>> m_missing; ///< indexed by TargetId
    std::map<QString, std::shared_ptr<const TlsTrust>> m_trusts;
    int m_trustsAt = -1; ///< number of secrets read when m_trusts was built
    QStringList m_problems;
    int m_problemsAt = -1; ///< the same for m_problems
};

} // namespace rollcall
