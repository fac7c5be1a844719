// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Secret.h"
#include "cluster/ClusterFile.h"
#include "health/model/Observation.h"
#include "health/model/TargetFacts.h"
#include "probe/CollectOffer.h"
#include "probe/ProbeResult.h"
#include "probe/ProbeSpec.h"

#include <QJsonObject>
#include <memory>
#include <optional>
#include <vector>

namespace rollcall {

class CanaryMonitor;
struct CanaryContext;

/// The resolved secrets of one target. Absent if not configured or not readable.
struct Credentials
{
    std::optional<Secret> token;
    std::optional<Secret> healthToken;
    std::optional<Secret> password;
    std::optional<Secret> gossipKey;
    std::map<SecretReference, Secret> headers; ///< for user-defined probes
    std::shared_ptr<const TlsTrust> tls;
    QString proxy; ///< the workstation's proxy; empty: none
};

/// Something that a bundle can ask of a target, with its request.
struct CollectRequest
{
    CollectOffer offer;
    ProbeSpecPtr spec; ///< its fallbacks are the further ways of the offer
};

/// Defines for one product which probes to run and what their answers mean. Stateless; one instance serves all
/// clusters. Products have no headers of their own; use productNamed().
class Product
{
public:
    virtual ~Product() = default;

    /// The probes of one target: the product's own and the matching ones of `probes[]`. The target may be the proxy;
    /// see `settings.isProxy`.
    std::vector<ProbeSpecPtr> probes(const ClusterFile &file, TargetId target, const Credentials &credentials) const;

    /// Whether only this product gives such an answer, to any path. `json` is its body, if that is an object.
    virtual bool recognises(const HttpResult &answer, const QJsonObject &json) const;

    /// Interprets an answer. Accepts any input.
    Observation read(const Answer &answer) const;

    /// What a bundle asks of a target, besides the answers to its probes. Only requests that change nothing: no person
    /// has to agree to them again.
    std::vector<CollectRequest> collection(const ClusterFile &file, TargetId target,
                                           const Credentials &credentials) const;

    /// Whether an on-demand probe should run now, given everything known. Examples: the enhanced ping after signs of
    /// trouble, the full configuration if the hashes differ, the goroutine profile if there are no metrics. `all` has
    /// the facts of every target, indexed by TargetId.
    virtual bool wanted(const ProbeSpec &probe, const ClusterFile &file,
                        const std::vector<const TargetFacts *> &all) const;

    /// Creates the canary, which posts messages and watches them arrive. Null if it is not configured or the product
    /// has none.
    virtual std::unique_ptr<CanaryMonitor> canary(CanaryContext context) const;
    /// One English line about what the canary will do and what it needs. Empty if the product has none.
    virtual QString canaryRemark(const ClusterFile &file) const;

    /// Hints for the user about a target's configuration, one English line each.
    virtual QStringList remarks(const TargetSettings &settings) const;

private:
    /// The product's own probes. At least one is primary; if there is a cheap and a thorough variant of it, both are.
    /// Probes that need a missing token are omitted.
    virtual std::vector<ProbeSpecPtr> ownProbes(const ClusterFile &file, TargetId target,
                                                const Credentials &credentials) const = 0;
    /// What else a bundle asks of a node. The metrics are added for every product.
    virtual std::vector<CollectRequest> ownCollection(const ClusterFile &file, TargetId target,
                                                      const Credentials &credentials) const;
    /// Interprets an answer to one of them. Accepts any input.
    virtual Observation readOwn(const Answer &answer) const = 0;
    /// Adds the token to a request in the product's own way.
    virtual void authorize(HttpRequest &request, const TargetSettings &settings, const Secret &token) const;
};

/// The product with that name; nullptr if this version does not support it.
const Product *productNamed(const QString &name);

/// Hints for the user about the file: settings that this version does not support, so that nobody mistakes silence for
/// health, and the hints of the products. One English line each, with the position in the file.
QStringList remarks(const ClusterFile &file);

} // namespace rollcall
