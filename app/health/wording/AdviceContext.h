// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Finding.h"
#include "health/model/Steps.h"
#include "health/wording/Phrases.h"

namespace rollcall {

struct ProductProfile;

/// The context for advice: the finding and the setup of its nodes. Fills in the placeholders of the steps.
class AdviceContext
{
public:
    /// The arguments must outlive this object.
    AdviceContext(const Phrases &phrases, const Finding &finding);

    const Finding &finding() const { return m_finding; }
    const QJsonObject &evidence() const { return m_evidence; }
    QString word(QStringView key) const { return m_evidence.value(key).toString(); }
    bool has(QStringView key) const { return m_evidence.contains(key); }
    const std::vector<TargetId> &nodes() const { return m_finding.targets; }
    /// The steps listed for the finding's product or its family, or else `others`.
    Steps byProduct(std::initializer_list<std::pair<const char *, Steps>> listed, Steps others) const;
    const TargetSettings &node() const { return m_node; }
    bool isContainer() const { return m_node.install.kind == InstallSettings::Kind::Docker; }
    /// The finding names all nodes of this product, and there are several: they share the cause.
    bool isEveryone() const;
    std::size_t nodeCount() const { return m_phrases.file()->nodes.size(); }
    /// The node is known only by the users' address, so a web server may stand in front of it.
    bool isLoneAddress() const;
    bool hasPeer() const { return !m_peer.name.isEmpty(); }

    /// The entry of `probes[]` that the finding is about; null if none.
    const GenericProbe *probe() const;

    Step step(const StepText &step) const;

    const ProductProfile &profile() const;

private:
    QString rendered(const StepCommand &command, bool isFromAfar) const;
    QString value(QStringView name) const;
    QString ofNode(QStringView name) const;
    QString ofProbe(QStringView name) const;

    const Phrases &m_phrases;
    const Finding &m_finding;
    QJsonObject m_evidence;
    TargetSettings m_node; ///< the first node that the finding names, otherwise the first of the file
    TargetSettings m_peer; ///< a peer that the finding does not name; empty name: none
};

} // namespace rollcall
