// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "products/mattermost/CanaryRounds.h"

#include "cluster/RuleSettings.h"
#include "products/mattermost/CanaryProxy.h"

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall::mattermost::canary {

namespace {

/// One round: the time reserved for deletions and cleanup after waiting.
constexpr Milliseconds TimeToClear = 500ms;
constexpr Milliseconds ShortestWait = 100ms;
/// Posts of this age are left over from an interrupted run. More recent ones may belong to another running instance of
/// Rollcall.
constexpr Milliseconds LeftoverAge = 1min;
/// How long a loss that is over may still be reported, at most.
constexpr Milliseconds LongestAfterLoss = 1min;

} // namespace

Rounds::Rounds(CanaryContext context)
    : m_context(std::move(context)),
      m_ledger(m_context.file),
      m_calls(m_context.http),
      m_timer(m_context.clock.makeTimer([this] { tick(); })),
      m_turnsTimer(m_context.clock.makeTimer([this] { turnsOver(); }))
{
    const ClusterFile &file = *m_context.file;
    for (std::size_t i = 0; i < file.nodes.size(); ++i) {
        const TargetId id{static_cast<int>(i)};
        const Credentials &credentials = m_context.credentials[i];
        const TargetSettings settings = file.settings(id);
        const bool hasLogin = settings.login && credentials.password;
        if (settings.product != "mattermost"_L1 || (!credentials.token && !hasLogin))
            continue;
        m_nodes.push_back(std::make_unique<NodeSession>(m_context, m_joins, id,
                                                        [this, id](const Event &event) { heard(id, event); }));
    }
    if (!file.hasProxy() || file.product != "mattermost"_L1)
        return;
    const auto nameOf = [this](const QString &hostname) {
        QString name;
        for (const auto &node : m_nodes) {
            if (node->hostname() != hostname)
                continue;
            if (!name.isEmpty())
                return QString(); // ambiguous: two nodes have that name
            name = node->settings().name;
        }
        return name;
    };
    m_proxy = std::make_unique<ProxyCheck>(m_context, nameOf, [this] { endIfOver(); });
}

Rounds::~Rounds() = default;

void Rounds::start()
{
    m_timer->startAt(m_context.clock.now());
}

void Rounds::runNow()
{
    m_turnAt = m_context.clock.now();
    if (m_stage == Stage::Resting)
        m_timer->startAt(m_turnAt);
}

void Rounds::runEverywhere()
{
    m_isEverybodysTurn = true;
    runNow();
}

void Rounds::setPaused(bool isPaused)
{
    if (std::exchange(m_isPaused, isPaused) == isPaused)
        return;
    if (!isPaused && m_stage == Stage::Resting)
        m_timer->startAt(m_context.clock.now());
}

bool Rounds::isIdle() const
{
    return m_stage == Stage::Resting && !m_timer->isActive();
}

void Rounds::tick()
{
    if (m_stage != Stage::Resting || m_isPaused)
        return;
    m_beganAt = m_context.clock.now();
    m_stage = Stage::Preparing;
    prepareAll();
}

void Rounds::prepareAll()
{
    std::vector<NodeSession *> present;
    for (const auto &node : m_nodes) {
        const TargetId id = node->target();
        if (m_context.takesPart(id)) {
            if (m_present.insert(id).second)
                m_ledger.forgetStreaks(id); // losses while the node was away do not count
            present.push_back(node.get());
        } else if (m_present.erase(id) > 0) {
            node->leave();
            std::erase_if(m_doubts, [&node](const Doubt &doubt) { return doubt.sender == node.get(); });
        }
    }
    m_preparing = static_cast<int>(present.size());
    for (NodeSession *node : present) {
        node->prepare([this] {
            if (--m_preparing == 0)
                prepared();
        });
    }
    if (present.empty())
        end();
}

void Rounds::prepared()
{
    if (m_stage == Stage::Confirming) {
        post(std::exchange(m_doubts, {}));
        return;
    }
    clearLeftovers();
    if (m_proxy && m_context.takesPart(m_context.file->proxyId())) {
        std::optional<Secret> token = m_context.credentials[m_context.file->proxyId().index()].token;
        for (const auto &node : m_nodes) {
            if (!token)
                token = node->token();
        }
        if (token)
            m_proxy->tryOnce(*token);
    } else if (m_proxy) {
        m_proxy->leave();
    }
    if (!m_context.isOneRound) {
        takeTurn();
        return;
    }
    std::vector<Doubt> senders;
    for (const auto &node : m_nodes) {
        if (isPresent(node.get()))
            senders.push_back({node.get(), false, true});
    }
    m_doubts.clear();
    post(senders);
}

/// Watching: posts on the node whose turn it is, if it is time, and on those whose last post found a fault.
void Rounds::takeTurn()
{
    std::vector<Doubt> senders;
    if (m_beganAt >= m_againAt) {
        senders = m_doubts;
        m_againAt = TimePoint::max();
    }
    if (m_beganAt >= m_turnAt) {
        NodeSession *sender = nextSender();
        m_turnAt = m_beganAt + (sender ? m_context.file->canary->interval : m_context.file->interval);
        std::erase_if(senders, [sender](const Doubt &doubt) { return doubt.sender == sender; });
        if (sender)
            senders.push_back({sender, false, true});
    }
    if (std::exchange(m_isEverybodysTurn, false)) {
        senders.clear();
        for (const auto &node : m_nodes) {
            if (isPresent(node.get()))
                senders.push_back({node.get(), false, true});
        }
    }
    post(senders);
}

NodeSession *Rounds::nextSender()
{
    std::vector<NodeSession *> able;
    for (const auto &node : m_nodes) {
        if (node->canPost() && isPresent(node.get()))
            able.push_back(node.get());
    }
    if (able.empty())
        return nullptr;
    const auto after = std::find_if(able.begin(), able.end(), [this](const NodeSession *node) {
        return node->target().value > m_lastSender.value;
    });
    NodeSession *sender = after == able.end() ? able.front() : *after;
    m_lastSender = sender->target();
    return sender;
}

void Rounds::clearLeftovers()
{
    if (m_hasCleared)
        return;
    const auto able = std::find_if(m_nodes.begin(), m_nodes.end(), [](const auto &node) { return node->canPost(); });
    if (able == m_nodes.end())
        return;
    m_hasCleared = true;
    NodeSession *node = able->get();
    m_calls.ask(node->request("GET", u"/api/v4/channels/%1/posts"_s.arg(node->channelId())), [this,
                                                                                              node](HttpResult &&http) {
        node->voice().tellOwnRequest(u"getPostsForChannel"_s, http);
        std::vector<QString> ids;
        if (http.status == 200)
            ids = readLeftovers(http.body, node->account().id, m_context.clock.utc(), LeftoverAge);
        for (const QString &id : ids) {
            m_calls.ask(node->request("DELETE", u"/api/v4/posts/%1"_s.arg(id)), [this](HttpResult &&) { endIfOver(); });
        }
        endIfOver();
    });
}

Milliseconds Rounds::waitFor() const
{
    const Milliseconds timeout = m_context.file->timeout;
    if (!m_context.isOneRound)
        return timeout;
    const int phases = m_stage != Stage::Confirming && m_context.retries ? 2 : 1;
    const auto left = std::chrono::duration_cast<Milliseconds>(m_context.endBy - m_context.clock.now()) / phases;
    return std::clamp(left - TimeToClear, ShortestWait, std::max(timeout, ShortestWait));
}

void Rounds::post(const std::vector<Doubt> &senders)
{
    Turn::Plan plan;
    for (const auto &node : m_nodes) {
        if (node->isListening() && m_present.contains(node->target()))
            plan.receivers.push_back(node.get());
    }
    plan.wait = waitFor();
    if (m_stage == Stage::Preparing)
        m_stage = Stage::Posting;
    for (const auto &[sender, isLoss, isWhole] : senders) {
        if (!sender->canPost())
            continue;
        plan.sender = sender;
        plan.isWhole = isWhole;
        plan.deleters.clear();
        for (const auto &node : m_nodes) {
            if (node.get() != plan.sender && node->canPost() && isPresent(node.get()))
                plan.deleters.push_back(node.get());
        }
        m_turns.push_back(std::make_unique<Turn>(m_context, plan, [this](Turn &turn) { turnOver(turn); }));
    }
    for (const auto &turn : m_turns)
        turn->start();
    if (m_turns.empty())
        m_turnsTimer->startAt(m_context.clock.now());
}

void Rounds::heard(TargetId at, const Event &event)
{
    for (const auto &turn : m_turns)
        turn->heard(at, event);
}

/// The turn is still executing this callback, so it is evaluated and destroyed later, from the event loop.
void Rounds::turnOver(Turn &turn)
{
    const auto place =
        std::find_if(m_turns.begin(), m_turns.end(), [&turn](const auto &each) { return each.get() == &turn; });
    m_overTurns.push_back(std::move(*place));
    m_turns.erase(place);
    if (m_turns.empty())
        m_turnsTimer->startAt(m_context.clock.now());
}

void Rounds::judge(const Turn &turn)
{
    NodeSession *sender = turn.plan().sender;
    const TargetId from = sender->target();
    const Turn::Outcomes &outcomes = turn.outcomes();
    Doubt doubt{sender, false, sender->voice().isComplaining()};
    for (const auto &[node, failure] : outcomes.files) {
        m_ledger.recordFile(from, node, failure);
        doubt.isLoss = doubt.isLoss || !failure.isEmpty();
    }
    doubt.isWhole = doubt.isWhole || doubt.isLoss;
    bool isLost = false;
    for (NodeSession *receiver : turn.plan().receivers) {
        if (!outcomes.wasPosted)
            break;
        const TargetId to = receiver->target();
        const auto &latency = outcomes.arrivals.at(to);
        // A missing message means nothing if the receiver's WebSocket has closed or one of the nodes no longer takes
        // part.
        if (!latency && (!receiver->isListening() || !m_context.takesPart(to) || !m_context.takesPart(from)))
            continue;
        m_ledger.record(from, to, latency);
        doubt.isLoss = doubt.isLoss || !latency || *latency > m_context.file->rules->deliverySlow;
        isLost = isLost || !latency;
    }
    if (m_context.isOneRound) {
        // One more message shows whether the first was lost by chance.
        if (isLost && m_context.retries)
            m_doubts.push_back({sender, true, false});
        return;
    }
    const auto known =
        std::find_if(m_doubts.begin(), m_doubts.end(), [sender](const Doubt &other) { return other.sender == sender; });
    const bool wasLoss = known != m_doubts.end() && known->isLoss;
    if (known != m_doubts.end())
        m_doubts.erase(known);
    if (doubt.isLoss || doubt.isWhole)
        m_doubts.push_back(doubt);
    if (doubt.isLoss && !wasLoss)
        m_againAfter = 0ms; // a new one is confirmed soon
}

void Rounds::turnsOver()
{
    std::vector<std::unique_ptr<Turn>> over = std::exchange(m_overTurns, {});
    std::set<NodeSession *> concerned;
    std::set<NodeSession *> deaf;
    std::set<NodeSession *> stored;
    for (const auto &turn : over) {
        judge(*turn);
        for (NodeSession *receiver : turn->plan().receivers) {
            concerned.insert(receiver);
            if (turn->outcomes().wasPosted && !turn->outcomes().arrivals.at(receiver->target()))
                deaf.insert(receiver);
        }
        if (!turn->outcomes().files.empty()) {
            // The fault may lie with another node than the one that was asked.
            for (const auto &node : m_nodes)
                stored.insert(node.get());
        }
    }
    for (const auto &turn : over) // what the ledger has of these is older, and must not replace what they just said
        std::erase_if(stored,
                      [&turn](NodeSession *node) { return turn->outcomes().unanswered.contains(node->target()); });
    for (const auto &node : m_nodes) {
        const DeliveryFact arrived = m_ledger.arrivedAt(node->target());
        if (concerned.contains(node.get()) && !arrived.deliveries.empty())
            node->voice().tell(u"canary.delivery"_s, {arrived});
        if (stored.contains(node.get()) && m_present.contains(node->target()))
            node->voice().tell(u"canary.file"_s, {m_ledger.fileStoreOf(node->target())});
        if (deaf.contains(node.get()))
            node->dropSocket();
    }
    const bool hasTime = m_context.clock.now() + TimeToClear + ShortestWait < m_context.endBy;
    if (!m_context.isOneRound) {
        end();
    } else if (m_stage == Stage::Posting && !m_doubts.empty() && hasTime) {
        m_stage = Stage::Confirming;
        prepareAll();
    } else {
        logOutAll();
    }
}

void Rounds::logOutAll()
{
    m_stage = Stage::LoggingOut;
    m_preparing = static_cast<int>(m_nodes.size());
    for (const auto &node : m_nodes) {
        node->logOut([this] {
            if (--m_preparing == 0)
                end();
        });
    }
    if (m_nodes.empty())
        end();
}

void Rounds::end()
{
    m_stage = Stage::Resting;
    if (m_context.isOneRound) {
        endIfOver();
        return;
    }
    askAgainSoon();
    const TimePoint now = m_context.clock.now();
    TimePoint next = std::min(m_turnAt, m_againAt);
    if (m_present.empty())
        next = now + m_context.file->interval;
    m_timer->startAt(std::max(next, now + 1s));
}

/// Watching: while something fails, decides when to try it again.
void Rounds::askAgainSoon()
{
    const bool isLoss = std::any_of(m_doubts.begin(), m_doubts.end(), [](const Doubt &doubt) { return doubt.isLoss; });
    const bool isFailing = !m_doubts.empty() || std::any_of(m_nodes.begin(), m_nodes.end(), [](const auto &node) {
        return node->voice().isComplaining();
    });
    if (!isFailing) {
        m_againAt = TimePoint::max();
        m_againAfter = 0ms;
        return;
    }
    if (m_againAt != TimePoint::max() && m_againAfter > 0ms)
        return; // a turn came in between
    const Milliseconds first = std::max<Milliseconds>(m_context.file->retryAfter, 1s);
    const Milliseconds longest = isLoss ? LongestAfterLoss : m_context.file->canary->interval;
    if (!isLoss && m_againAfter >= longest)
        return; // it lasts, and the turns will show its end
    m_againAfter = std::max(first, std::min(2 * m_againAfter, longest));
    m_againAt = m_context.clock.now() + m_againAfter;
}

/// One round: finishes once no activity is left.
void Rounds::endIfOver()
{
    const bool isOver =
        m_stage == Stage::Resting && !m_timer->isActive() && m_calls.isEmpty() && !(m_proxy && m_proxy->isTrying());
    if (m_context.isOneRound && isOver && m_context.finished)
        std::exchange(m_context.finished, nullptr)();
}

} // namespace rollcall::mattermost::canary

namespace rollcall::mattermost {

std::unique_ptr<CanaryMonitor> makeCanary(CanaryContext context)
{
    if (!context.file->canary)
        return nullptr;
    auto rounds = std::make_unique<canary::Rounds>(std::move(context));
    return rounds->isNeeded() ? std::move(rounds) : nullptr;
}

QString canaryRemark(const ClusterFile &file)
{
    bool isAble = false;
    for (std::size_t i = 0; i < file.nodes.size(); ++i) {
        const TargetSettings settings = file.settings(TargetId{static_cast<int>(i)});
        isAble = isAble || (settings.product == "mattermost"_L1 && (settings.token || settings.login));
    }
    if (!isAble)
        return u"it needs a token or a login; nothing is posted"_s;
    const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(file.canary->interval).count();
    const auto aDay = std::max<qint64>(86400 / std::max<qint64>(seconds, 1), 1);
    return u"1 message and 1 file of 1 KiB every %1 s in channel %2, deleted afterwards; "
           "Mattermost keeps what is deleted in its database and file store: %3 of each a day; "
           "a bot account is recommended; "
           "it needs create_post, upload_file, delete_post, read_channel, join_public_channels"_s.arg(
               QString::number(seconds), file.canary->channel, QString::number(aDay));
}

} // namespace rollcall::mattermost
