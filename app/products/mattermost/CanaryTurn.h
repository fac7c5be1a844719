// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "products/mattermost/CanaryNode.h"

#include <functional>
#include <map>
#include <set>
#include <vector>

namespace rollcall::mattermost::canary {

/// One post on one node: uploads a file, waits for the post at all listening nodes, reads the file there, and always
/// deletes the post. The full variant also runs searches and loads the login page, as a user would.
class Turn
{
public:
    struct Plan
    {
        NodeSession *sender = nullptr;
        std::vector<NodeSession *> receivers; ///< the listening nodes, including the sender; must outlive the turn
        std::vector<NodeSession *> deleters;  ///< nodes that may delete the post if the sender cannot
        Milliseconds wait{5000};              ///< how long the message may take to arrive
        bool isWhole = true;                  ///< with file, searches and login page; otherwise only the message
    };
    /// The results. A missing latency means that the message did not arrive in time.
    struct Outcomes
    {
        bool wasPosted = false;
        std::map<TargetId, std::optional<std::chrono::microseconds>> arrivals;
        std::map<TargetId, QString> files; ///< error by reader, empty on success; for the sender: the upload
        std::set<TargetId> unanswered;     ///< an upload or download there was refused, or got no answer
    };
    /// Runs once, when everything has finished. May destroy the turn.
    using Done = std::function<void(Turn &)>;

    Turn(const CanaryContext &context, Plan plan, Done done);

    void start();
    /// Called when a node's WebSocket reports a post.
    void heard(TargetId at, const Event &event);
    const Plan &plan() const { return m_plan; }
    const Outcomes &outcomes() const { return m_outcomes; }

private:
    void upload();
    void post();
    void tellUnanswered(NodeSession &node, const Outcome &outcome);
    void posted(const HttpResult &http);
    void readFiles();
    void search(const QString &probe, const QString &name, const QString &path, const QString &term, int minimum);
    void stopWaiting();
    void clearUp(std::size_t deleter);
    void explainRefusal();
    void proceed();
    bool isWaiting() const { return m_isWaiting; }

    const CanaryContext &m_context;
    Plan m_plan;
    Done m_done;
    Calls m_calls;
    Outcomes m_outcomes;
    QString m_message;
    QByteArray m_bytes; ///< content of the file
    QString m_fileId;
    QString m_postId;
    TimePoint m_sentAt;
    bool m_isWaiting = false;
    bool m_isPosting = false;
    bool m_hasDeleted = false;
    int m_refusals = 0;
    bool m_isPostVisible = false;
    std::unique_ptr<Timer> m_retry;
    bool m_isDeleting = false;
    int m_open = 0; ///< pending exchanges, except creating and deleting the post
    std::unique_ptr<Timer> m_timer;
};

} // namespace rollcall::mattermost::canary
