// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "products/mattermost/CanaryLedger.h"
#include "products/mattermost/CanaryTurn.h"

#include <set>

namespace rollcall::mattermost::canary {

class ProxyCheck;

/// The canary of a Mattermost cluster. When watching, the nodes take turns and one posts per interval. If something
/// fails, the sender posts again after `retryAfter`, with new WebSockets at the affected receivers, so that a dead
/// socket is not mistaken for a broken connection between nodes; and then again and again, ever less often, so that a
/// fault that is over is not reported until the sender's next turn. In one-round mode, all nodes post at once.
class Rounds final : public CanaryMonitor
{
public:
    explicit Rounds(CanaryContext context);
    ~Rounds() override;

    void start() override;
    void runNow() override;
    void runEverywhere() override;
    void setPaused(bool isPaused) override;
    bool isIdle() const override;
    /// Whether there is any node to post on.
    bool isNeeded() const { return !m_nodes.empty(); }

private:
    enum class Stage { Resting, Preparing, Posting, Confirming, LoggingOut };

    /// A sender whose last post found a fault.
    struct Doubt
    {
        NodeSession *sender = nullptr;
        bool isLoss = false;  ///< a message or a file did not arrive, or late
        bool isWhole = false; ///< a message alone would not show that the fault is over
    };

    void tick();
    void prepareAll();
    void prepared();
    void clearLeftovers();
    void post(const std::vector<Doubt> &senders);
    void takeTurn();
    void askAgainSoon();
    void turnOver(Turn &turn);
    void judge(const Turn &turn);
    void turnsOver();
    void logOutAll();
    void end();
    void endIfOver();
    void heard(TargetId at, const Event &event);
    Milliseconds waitFor() const;
    NodeSession *nextSender();
    bool isPresent(const NodeSession *node) const { return m_present.contains(node->target()); }

    CanaryContext m_context;
    JoinOrder m_joins; ///< must outlive m_nodes
    std::vector<std::unique_ptr<NodeSession>> m_nodes;
    std::unique_ptr<ProxyCheck> m_proxy;
    Ledger m_ledger;
    Calls m_calls;
    Stage m_stage = Stage::Resting;
    bool m_isPaused = false;
    bool m_hasCleared = false;
    bool m_isEverybodysTurn = false;
    int m_preparing = 0;
    std::set<TargetId> m_present; ///< took part in the last round
    TargetId m_lastSender;
    std::vector<Doubt> m_doubts;
    std::vector<std::unique_ptr<Turn>> m_turns;
    std::vector<std::unique_ptr<Turn>> m_overTurns;
    TimePoint m_beganAt;
    TimePoint m_turnAt = TimePoint::min();  ///< when the next node posts
    TimePoint m_againAt = TimePoint::max(); ///< when those in doubt post again
    Milliseconds m_againAfter{0};           ///< 0: nothing fails
    std::unique_ptr<Timer> m_timer;
    std::unique_ptr<Timer> m_turnsTimer;
};

} // namespace rollcall::mattermost::canary
