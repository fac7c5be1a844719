// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/collect/BundleSource.h"
#include "host/HostAccess.h"
#include "watch/Watch.h"
#include "watch/inspection/Inspector.h"
#include <map>

namespace rollcall {

/// Looks at the hosts and pods that problems blame: over ssh as far as that is agreed, or in Kubernetes' events. The
/// topic `host` gets an object for each command's name, and `reason` or `unagreed` if one is missing.
class HostInspector final : public Inspector
{
public:
    using Tell = std::function<void(const QString &node, const InspectionFact &)>;
    using FactsOf = std::function<const TargetFacts &(TargetId)>; ///< newer than the state; for lookAhead()
    HostInspector(Watch &watch, Clock &clock, const Watch::Options &options, Tell tell, FactsOf factsOf = {});

    bool lookOnce() override;
    void lookAhead() override;

private:
    /// Kept while a problem blames the node.
    struct Visit
    {
        QStringList commands;
        bool isLive = false;
        bool isAhead = false; ///< its result waits for the end of the round
        std::optional<TimePoint> at;
        int repeats = 0; ///< with nothing changed; each doubles the pause
        QJsonObject result;
        QByteArray output;
        std::unique_ptr<BundleSource> source;
        std::unique_ptr<BundleSource::Exchange> exchange;
        std::unique_ptr<HostCollection> collection;
        std::unique_ptr<Timer> end; ///< active while it is under way
    };

    void begin(Visit &visit, const TargetState &node);
    void askHost(Visit &visit, const TargetState &node);
    void askEvents(Visit &visit, const QString &pod);
    void finish(Visit &visit, const QString &node);
    bool isBusy() const;

    Watch &m_watch;
    Clock &m_clock;
    const Agreements *m_agreements;
    bool m_isOneRound;
    Tell m_tell;
    FactsOf m_factsOf;
    std::map<QString, Visit> m_visits;
};

} // namespace rollcall
