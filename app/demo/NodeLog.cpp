// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/NodeLog.h"

#include "base/Utc.h"
#include "demo/PartFaults.h"

#include <algorithm>

namespace rollcall::demo {

using namespace Qt::StringLiterals;

namespace {

/// Seconds between the lines of a fault that users' requests run into.
constexpr qint64 WithRequests = 1;

struct Line
{
    qint64 at = 0;
    QByteArray text;
};

class Writer
{
public:
    explicit Writer(const NodeStory &story) : m_story(story) {}

    /// `fields`: more members of the object, as JSON.
    void write(const QDateTime &at, const char *level, const char *caller, const QByteArray &message,
               const QByteArray &fields = {})
    {
        const qint64 time = at.toMSecsSinceEpoch();
        QByteArray text;
        if (m_story.release.isRecorded())
            text = "{\"level\":\"" + QByteArray(level) + "\",\"ts\":" + QByteArray::number(time / 1000) + "." +
                   QByteArray::number(time % 1000).rightJustified(3, '0');
        else
            text = "{\"timestamp\":\"" + at.toUTC().toString(u"yyyy-MM-dd hh:mm:ss.zzz"_s).toLatin1() +
                   " Z\",\"level\":\"" + level + "\"";
        const QByteArray where = ",\"caller\":\"" + QByteArray(caller) + "\"";
        const QByteArray what = ",\"msg\":\"" + message + "\"";
        text += m_story.release.isRecorded() ? QByteArray(where + what) : QByteArray(what + where);
        if (!fields.isEmpty())
            text += "," + fields;
        m_lines.push_back({time, text + "}\n"});
    }

    /// To keep the log short, it has one line a minute before the last minute, and not those of days.
    void repeat(const NodeStory::Chapter &chapter, const char *level, const char *caller, const QByteArray &message,
                const QByteArray &fields = {}, qint64 every = 60)
    {
        constexpr qint64 Minute = 60;
        const qint64 length = chapter.since.secsTo(chapter.until);
        for (qint64 at = std::max<qint64>(0, length / Minute - 90) * Minute; at <= length; at += every) {
            if (at % Minute == 0 || length - at < Minute)
                write(chapter.since.addSecs(at), level, caller, message, fields);
        }
    }

    void failRequests(const NodeStory::Chapter &chapter, const QByteArray &where, const QByteArray &message,
                      const QByteArray &error)
    {
        repeat(chapter, "error", "web/context.go:120", message,
               R"("err_where":")" + where + R"(","http_code":500,"error":")" + where + ": " + message + ", " + error +
                   '"',
               WithRequests);
    }

    QByteArray text()
    {
        std::stable_sort(m_lines.begin(), m_lines.end(), [](const Line &a, const Line &b) { return a.at < b.at; });
        QByteArray text;
        for (const Line &line : m_lines) {
            if (line.at <= m_story.now.toMSecsSinceEpoch() + 5000)
                text += line.text;
        }
        return text;
    }

private:
    const NodeStory &m_story;
    std::vector<Line> m_lines;
};

void writeStart(Writer &log, const NodeStory &story)
{
    const QDateTime &start = story.startedAt;
    log.write(start, "info", "app/server.go:245", "Server is initializing...", R"("go_version":"go1.22.6")");
    log.write(start.addMSecs(12), "info", "sqlstore/store.go:282", "Pinging SQL", R"("database":"master")");
    log.write(start.addMSecs(840), "info", "app/server.go:431",
              "Current version is " + story.release.version() + (story.isFree ? " (team)" : " (enterprise)"));
    if (!story.isFree) {
        log.write(start.addMSecs(1210), "info", "cluster/cluster.go:118", "Starting clustering on " + story.hostname);
        log.write(start.addMSecs(1630), "info", "app/server.go:454",
                  "Cluster leader changed. Determining if job schedulers should be running:", R"("isLeader":false)");
    }
    log.write(start.addMSecs(2400), "info", "app/server.go:702", "Starting Server...");
    log.write(start.addMSecs(2410), "info", "app/server.go:776", "Server is listening on " + story.address,
              "\"address\":\"" + story.address + "\"");
}

QByteArray refusedBy(const QByteArray &address)
{
    return R"("error":"dial tcp )" + address + R"(: connect: connection refused")";
}

void writeTrouble(Writer &log, const NodeStory &story, const NodeStory::Chapter &chapter)
{
    constexpr auto NotSaved = "Unable to save the Post.";
    constexpr auto NotRead = "Unable to get the posts for the channel.";
    if (const auto fault = std::ranges::find(partFaults(), chapter.trouble, &PartFault::trouble);
        fault != partFaults().end()) {
        const QByteArray refused = "dial tcp " + QByteArray(fault->address) + ": connect: connection refused";
        for (const PartFault::LogLine &line : fault->lines)
            log.repeat(chapter, line.level, line.caller, line.message, QByteArray(line.fields).replace("%1", refused),
                       WithRequests);
        // The only sign that mail works again.
        if (QByteArrayView(fault->row.name) == "mail-down" && chapter.until < story.now)
            log.repeat({chapter.trouble, chapter.until.addSecs(1), story.now}, "info", "mail/mail.go:243",
                       "sending mail", R"("to":"user@example.com")", 10);
    }
    switch (chapter.trouble) { // NOLINT: most faults leave no trace in a log
    case Trouble::DatabaseUnhealthy:
    case Trouble::PrimaryDown:
        log.failRequests(chapter, "CreatePost", NotSaved,
                         "begin_transaction: dial tcp " + story.databases.value(0) + ": connect: connection refused");
        log.repeat(chapter, "error", "app/health.go:31", "Unable to write to database.",
                   refusedBy(story.databases.value(0)));
        return;
    case Trouble::ReplicaDown:
        log.repeat(chapter, "warn", "sqlstore/store.go:512", "Failed to setup connection. Skipping..",
                   R"("db":"replica-0",)" + refusedBy(story.databases.value(1)), 5);
        return;
    case Trouble::PostsLocked:
        log.failRequests(chapter, "CreatePost", NotSaved,
                         "failed to save Post: pq: canceling statement due to user request");
        log.failRequests(chapter, "GetPostsPage", NotRead,
                         "failed to find Posts: pq: canceling statement due to user request");
        return;
    case Trouble::DatabaseHangs:
        return log.failRequests(chapter, "GetPostsPage", NotRead, "failed to find Posts: context deadline exceeded");
    case Trouble::ConnectionsUsedUp:
        return log.failRequests(chapter, "CreatePost", NotSaved,
                                "begin_transaction: pq: sorry, too many clients already");
    case Trouble::PluginFails:
        log.write(chapter.since, "error", "app/plugin.go:159", "Unable to activate plugin",
                  R"("plugin_id":"github","error":"unable to start plugin: permission denied")");
        return;
    case Trouble::FilestoreUnhealthy:
        log.failRequests(chapter, "WriteFile", "Unable to write the file.",
                         "mkdir /opt/mattermost/data: stale NFS file handle");
        log.repeat(chapter, "error", "app/health.go:52", "Unable to test filestore connection.",
                   R"("error":"open /opt/mattermost/data/testfile: stale NFS file handle")");
        return;
    case Trouble::GoroutinesOverThreshold:
        log.repeat(chapter, "warn", "app/health.go:19", "The number of running goroutines is over the health threshold",
                   R"("goroutines":9503,"health_threshold":6500)");
        return;
    case Trouble::GossipSplit:
    case Trouble::GossipAlone:
    case Trouble::GossipOneWay:
        log.repeat(chapter, "error", "mlog/log.go:233", "memberlist: Push/Pull with a member failed: i/o timeout");
        return;
    case Trouble::GossipSuspect:
        log.repeat(chapter, "warn", "mlog/log.go:233", "memberlist: Refuting a suspect message (from: mm-node-1)");
        return;
    case Trouble::Slow:
        log.repeat(chapter, "warn", "app/web_conn.go:385", "websocket.slow: dropping message",
                   R"("user_id":"","conn_id":"")");
        return;
    default:
        return;
    }
}

/// Everyday requests, so that the log is as long as wanted.
QByteArray requests(const NodeStory &story)
{
    Random random(story.seed);
    const QByteArray user = newId(random);
    QByteArray text;
    text.reserve(story.leastBytes + 512);
    const qint64 span = std::max<qint64>(story.startedAt.msecsTo(story.now), 1);
    const qint64 first = story.startedAt.toMSecsSinceEpoch();
    const QByteArray filler = R"(,"method":"GET","url":"/api/v4/channels/)" + newId(random) +
                              R"(/posts?page=0&per_page=60","user_id":")" + user + R"(","status_code":"200"})" + '\n';
    while (text.size() < story.leastBytes) {
        const qint64 at = first + 3000 + qint64(double(span - 3000) * double(text.size()) / double(story.leastBytes));
        text += "{\"timestamp\":\"" +
                QDateTime::fromMSecsSinceEpoch(at, Utc).toString(u"yyyy-MM-dd hh:mm:ss.zzz"_s).toLatin1() +
                R"( Z","level":"debug","msg":"Received HTTP request","caller":"web/handlers.go:176","request_id":")" +
                newId(random) + '"' + filler;
    }
    return text;
}

} // namespace

QByteArray logOf(const NodeStory &story)
{
    Writer log(story);
    writeStart(log, story);
    const qsizetype start = log.text().size();
    for (qint64 at = 600; at < story.startedAt.secsTo(story.now); at += 3600)
        log.write(story.startedAt.addSecs(at), "info", "jobs/base_workers.go:70", "SimpleWorker: Job is complete",
                  R"("worker":"ExpiryNotify")");
    log.write(std::max(story.startedAt.addSecs(60),
                       story.now.addMSecs(-story.now.toMSecsSinceEpoch() % 600'000).addSecs(-1200)),
              "error", "web/context.go:120", "Invalid or expired session, please login again.",
              R"("path":"/api/v4/users/me?access_token=)" + story.token +
                  R"(","ip_addr":"10.10.10.77","status_code":401)");
    for (const NodeStory::Chapter &chapter : story.troubles)
        writeTrouble(log, story, chapter);
    for (const auto &[peer, since] : story.lostPeers) {
        log.write(since.addSecs(1), "info", "mlog/log.go:233",
                  "memberlist: Suspect " + peer + " has failed, no acks received");
        log.write(since.addSecs(5), "info", "mlog/log.go:233",
                  "memberlist: Marking " + peer + " as failed, suspect timeout reached (1 peer confirmations)");
    }
    for (const auto &[error, at] : story.gossipErrors)
        log.write(at, "error", "mlog/log.go:233", "memberlist: " + error);
    const QByteArray own = log.text();
    // The everyday follows the start: what matters is at the end, where a long log is cut last.
    return story.leastBytes > own.size() ? QByteArray(own.first(start) + requests(story) + own.sliced(start)) : own;
}

QByteArray journalOf(const QByteArray &hostname, const QDateTime &at, const QByteArray &error)
{
    const QByteArray prefix = at.toUTC().toString(Qt::ISODateWithMs).toLatin1() + ' ' + hostname;
    const QByteArray exited = prefix + " systemd[1]: mattermost.service: Main process exited, ";
    if (error.isEmpty())
        return exited + "code=killed, status=9/KILL\n";
    return prefix + " systemd[1]: Stopped mattermost.service - Mattermost.\n" + prefix +
           " systemd[1]: Starting mattermost.service - Mattermost...\n" + prefix +
           " mattermost[4100]: Error: " + error + '\n' + exited + "code=exited, status=1/FAILURE\n";
}

} // namespace rollcall::demo
