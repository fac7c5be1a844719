// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "WalkedHosts.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/Standing.h"
#include "guide/rollout/Statements.h"
#include "unit/guide/RolloutBench.h"

#include <QRegularExpression>
#include <functional>

namespace rollcall::test {

/// Compares what the guide says on a walk with how the site is.
class WalkedWords
{
public:
    WalkedWords(const RolloutBench &bench, QString to, std::function<void(const QString &)> fault)
        : m_bench(bench), m_to(std::move(to)), m_fault(std::move(fault))
    {}

    void expectTrue(const GuideText &text)
    {
        static const QRegularExpression Version(uR"((?<![\d.])\d+\.\d+\.\d+(?!\.?\d)|\b[Vv]ersion \d+\b(?!\.\d))"_s);
        static const QRegularExpression Others(
            u"other (server|node)|the others|High Availability|([Aa]ll|[Ee]very|first)( of the)? (server|node)|whole cluster"_s);
        const QString sentence = text.english();
        for (const QRegularExpressionMatch &match : Version.globalMatch(sentence)) {
            if (match.captured() != WalkedTools::Old && match.captured() != m_to)
                m_fault(u"it speaks of another version: "_s + sentence);
        }
        if (m_bench.cluster.nodes.size() == 1 && sentence.contains(Others))
            m_fault(u"it speaks of other servers: "_s + sentence);
    }

    void expectTrueOfUsers()
    {
        const SimulatedCluster &cluster = m_bench.cluster;
        const bool isServed = cluster.isProxyRunning && std::ranges::any_of(cluster.nodes, [](const auto &node) {
                                  return node.isInProxy && node.isRunning;
                              });
        if (const QString said = usersNow(*m_bench.rollout).english();
            said.contains(isServed ? u"cut off" : u"are served"))
            m_fault(u"this is not so: "_s + said);
    }

    void expectTrueAccount(const ProcedurePlan &back, const std::vector<int> &schemaBefore)
    {
        const WayBackNow foretold = wayBackOf(*m_bench.rollout);
        const QString said = foretold.in(Wording().language());
        if (back.hasDowntime() ? !foretold.cutsOff : foretold.cutsOff)
            m_fault(u"this is not so of the way back from %1: %2"_s.arg(m_bench.rollout->state().current()->id, said));
        std::ranges::for_each(foretold.sentences, [this](const GuideText &text) { expectTrue(text); });
        const bool hasMoved = m_bench.cluster.nodes.front().migrations != schemaBefore;
        const QString notice = schemaNotice(back).english();
        if (notice.contains(hasMoved ? u"has not moved" : u"has moved"))
            m_fault(u"this is not so: "_s + notice);
        // Neither release has a migration that deletes anything.
        const bool leavesNewData =
            back.request.kind().copiesData() &&
            !back.request.undo.filter(u".switch-"_s).isEmpty(); // anybody may have started the server since
        if (leavesNewData && lossNotices(back).empty())
            m_fault(u"the rollback does not begin with what is lost"_s);
        if (const auto losses = lossesOf(m_bench.rollout->state(), m_bench.cluster.last);
            losses.empty() == leavesNewData)
            m_fault(losses.empty() ? u"it does not say what is lost"_s
                                   : QString(u"this is not lost: "_s + losses.front().english()));
    }

    void expectOfferOfDump(const ProcedurePlan &back)
    {
        const std::optional<DumpOffer> offer = dumpOfferOf(m_bench.rollout->state());
        const bool isDue = back.request.kind().isUpgrade() && back.request.values.value(u"schema"_s) != u"same";
        if (m_bench.rollout->state().isOver() && (offer && QFile::exists(offer->path)) != isDue)
            m_fault(u"the dump is offered without need, or is not"_s);
    }

    void expectLoss(qsizetype posts)
    {
        if (const QString said = lossToAccept(m_bench.rollout->state()).english();
            !said.contains(u"so far %1 post"_s.arg(posts)) && !said.contains(u"unknown"))
            m_fault(u"users lose %1 posts, but it says: %2"_s.arg(posts).arg(said));
    }

private:
    const RolloutBench &m_bench;
    QString m_to;
    std::function<void(const QString &)> m_fault;
};

} // namespace rollcall::test
