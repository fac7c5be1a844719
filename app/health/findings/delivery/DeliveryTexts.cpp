// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Entry.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/FindingText.h"

#include <QCoreApplication>

// Findings of the canary: whether messages get from each node to every other.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class DeliveryFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static QString failed(const FindingText &s)
    {
        if (s.has(u"self"))
            return s.say({QT_TR_NOOP("{to} receives no posts, not even its own")});
        const bool isFromSeveral = s.names(u"from").size() > 1;
        if (isFromSeveral && s.names(u"to").size() > 1)
            return s.say({QT_TR_NOOP("no post on one node reaches another")});
        if (isFromSeveral)
            return s.say({QT_TR_NOOP("{to} receives nothing from {from}")});
        return s.say({QT_TR_NOOP("posts on {from} do not reach {to}")});
    }

    static QString slow(const FindingText &s)
    {
        if (s.has(u"self"))
            return s.say({QT_TR_NOOP("posts are slow to reach {to} ({ms}), its own too")});
        if (s.names(u"from").size() > 1 && s.names(u"to").size() > 1)
            return s.say({QT_TR_NOOP("posts are slow between all nodes ({ms})")});
        return s.say({QT_TR_NOOP("posts on {from} are slow to reach {to} ({ms})")});
    }

    static constexpr StepText lost[] = {
        {SharedSteps::GossipFromPeer.text,
         SharedSteps::GossipFromPeer.command,
         SharedSteps::GossipFromPeer.where,
         {docs::Availability, "Messages do not post until after reloading"}},
    };
    static constexpr StepText lostEverywhere[] = {
        {QT_TR_NOOP(
             "Not even the sender hears its own posts, so they may not be saved: see whether a table is locked."),
         SharedSteps::Blocked.command, Where::Database},
        {QT_TR_NOOP(
            "If not, see whether the canary's user may still write to its channel, and whether that is archived.")},
    };
    static Steps lostAdvice(const AdviceContext &s)
    {
        return s.has(u"self") || s.isEveryone() ? Steps(lostEverywhere) : lost;
    }
    static constexpr StepText late[] = {
        {SharedSteps::Local.text, SharedSteps::Local.command, Where::Node, {docs::Monitoring, "WebSocket metrics"}},
        SharedSteps::Blocked,
    };

    static constexpr Entry entries[] = {
        {.code = Code::DeliveryFailed,
         .severity = Severity::Critical,
         .scope = Scope::Pair,
         .rank = Rank::Effect,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Canary,
         .stageOf = StageOf::Delivery,
         .needs = Need::Links,
         .charts = Shown::Delivery,
         .traits = Trait::Symptom,
         .hardship = QT_TR_NOOP("Some users do not see new messages: test messages are lost."),
         .sentence = failed,
         .brief = QT_TR_NOOP("posts do not arrive"),
         .advice = lostAdvice,
         .past = {QT_TR_NOOP("posts were lost between nodes")}},
        {.code = Code::DeliverySlow,
         .severity = Severity::Warning,
         .scope = Scope::Pair,
         .rank = Rank::Effect,
         .hold = Hold::Cause,
         .shownIn = ShownIn::Canary,
         .stageOf = StageOf::Delivery,
         .needs = Need::Links,
         .charts = Shown::Delivery,
         .traits = {Trait::OfRequests, Trait::Symptom},
         .wait = Wait::Canary,
         .hardship = QT_TR_NOOP("New messages reach users late."),
         .sentence = slow,
         .brief = QT_TR_NOOP("posts arrive slowly"),
         .advice = late,
         .past = {QT_TR_NOOP("posts were slow to reach other nodes")}},
    };
    static_assert(isComplete(entries, Family::Delivery));
};

} // namespace

std::span<const Entry> deliveryEntries()
{
    return DeliveryFindings::entries;
}

} // namespace rollcall
