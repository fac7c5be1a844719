// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/collect/BundleSource.h"
#include "redaction/Redaction.h"

#include <QTimer>
#include <optional>

namespace rollcall::test {

/// A cluster that answers a bundle as the test says. Each node has two ports: 8065 and 8067.
class FakeSource final : public BundleSource
{
public:
    struct Reply
    {
        int status = 200; ///< 0: no answer, for the reason `failure`
        QByteArray body;
        NetFailure failure = NetFailure::None;
        std::size_t way = 0;
        QByteArray head = {};
        bool hangs = false;
    };
    /// `size`: only the length is asked for.
    using Answer = std::function<Reply(const CollectOffer &offer, const Wish &wish)>;

    explicit FakeSource(int nodes)
    {
        auto file = std::make_shared<ClusterFile>();
        file->name = QStringLiteral("test");
        file->product = QStringLiteral("mattermost");
        auto state = std::make_shared<ClusterState>();
        for (int i = 0; i < nodes; ++i) {
            Node node;
            node.name = QStringLiteral("app%1").arg(i + 1);
            node.url = QUrl(QStringLiteral("http://10.0.0.%1:8065").arg(i + 1));
            file->nodes.push_back(node);
        }
        for (int i = 0; i < nodes; ++i) {
            auto target = std::make_shared<TargetState>();
            target->id = TargetId{i};
            target->settings = file->settings(target->id);
            target->facts.reachability.kind = Reachability::Kind::Answers;
            target->hostname = QStringLiteral("host-%1").arg(i + 1);
            state->targets.push_back(target);
        }
        state->file = file;
        state->utc = QDateTime::currentDateTimeUtc();
        m_state = state;
    }

    void offer(int node, const QString &name, const QString &path, std::vector<CollectOffer::Way> ways,
               CollectOffer::Scope scope = CollectOffer::Scope::Node, int port = 8065)
    {
        m_offers.push_back({.target = TargetId{node},
                            .name = name,
                            .path = path,
                            .ways = std::move(ways),
                            .scope = scope,
                            .origin = QStringLiteral("10.0.0.%1:%2").arg(node + 1).arg(port)});
    }

    void changeNode(int node, const std::function<void(Node &, TargetState &)> &change)
    {
        auto state = std::make_shared<ClusterState>(*m_state);
        auto file = std::make_shared<ClusterFile>(*state->file);
        auto target = std::make_shared<TargetState>(state->target(TargetId{node}));
        change(file->nodes[std::size_t(node)], *target);
        target->settings = file->settings(target->id);
        state->targets[std::size_t(node)] = target;
        state->file = file;
        m_state = state;
    }

    bool isReady() const override { return true; }
    bool isSettled() const override { return true; }
    ClusterStatePtr state() const override { return m_state; }
    std::vector<ShownAnswer> lastAnswers(TargetId) const override { return {}; }
    const std::vector<CollectOffer> &offers() override { return m_offers; }
    LastKnown lastKnown() const override
    {
        return [](const QString &, const QStringList &) { return std::map<QString, QJsonObject>{}; };
    }
    std::shared_ptr<const Redaction> redaction() const override { return known; }

    Secrets secrets() const override { return {}; }

    std::unique_ptr<Exchange> ask(Wish wish) override
    {
        const CollectOffer &offer = m_offers[wish.offer];
        asked.append(offer.origin + QLatin1Char(' ') + offer.name);
        const int now = ++m_running[offer.origin];
        mostAtOnce = std::max(mostAtOnce, now);
        return std::make_unique<Call>(*this, offer.origin, answer(offer, wish), std::move(wish));
    }

    Answer answer;
    std::shared_ptr<Redaction> known = std::make_shared<Redaction>();
    QStringList asked;
    int mostAtOnce = 0; ///< requests to one port

private:
    class Call final : public Exchange
    {
    public:
        Call(FakeSource &source, QString origin, Reply reply, Wish wish)
            : m_source(source), m_origin(std::move(origin)), m_reply(std::move(reply)), m_wish(std::move(wish))
        {
            if (m_reply.hangs)
                return;
            m_timer.setSingleShot(true);
            QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { deliver(); });
            m_timer.start(0);
        }
        ~Call() override { --m_source.m_running[m_origin]; }

    private:
        void deliver()
        {
            HttpResult result;
            result.status = m_reply.status;
            result.head = m_reply.head;
            result.failure = m_reply.failure;
            if (m_reply.status >= 200 && m_reply.status < 300) {
                if (!m_reply.body.isEmpty() && !m_wish.sink(m_reply.way, m_reply.body))
                    result.failure = NetFailure::Cancelled;
            } else {
                result.body = m_reply.body;
            }
            const auto finished = m_wish.finished;
            finished(m_reply.way, std::move(result));
        }

        FakeSource &m_source;
        QString m_origin;
        Reply m_reply;
        Wish m_wish;
        QTimer m_timer;
    };

    ClusterStatePtr m_state;
    std::vector<CollectOffer> m_offers;
    std::map<QString, int> m_running;
};

} // namespace rollcall::test
