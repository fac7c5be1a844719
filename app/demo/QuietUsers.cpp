// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/QuietUsers.h"

#include "demo/DemoNode.h"
#include "demo/UserLoad.h"

#include <QFile>

namespace rollcall::demo {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 SecondsApart = 5;
constexpr auto AccessLogName = "access.log"_L1;

struct QuietRequest
{
    char letter;
    const char *handler;
    const char *line; ///< `@` stands for an id
    int status;
};

constexpr std::array QuietRequests{
    QuietRequest{'r', "getPostsForChannel", "GET /api/v4/channels/@/posts?page=0&per_page=30", 200},
    QuietRequest{'p', "createPost", "POST /api/v4/posts", 201},
    QuietRequest{'l', "login", "POST /api/v4/users/login", 200},
    QuietRequest{'u', "uploadFileStream", "POST /api/v4/files", 201},
    QuietRequest{'d', "getFile", "GET /api/v4/files/@", 200}};
/// A fixed order, so that each fault shows in a known time. Nobody searches.
constexpr std::string_view QuietRound = "lrprudrprrprudrprrupdrr";

} // namespace

QuietUsers::QuietUsers(Stage &stage, const DemoNode &node, const DemoProxy &proxy)
    : m_stage(stage), m_node(node), m_proxy(proxy), m_later(stage.clock)
{}

QString QuietUsers::logPath() const
{
    return m_stage.pathOf(AccessLogName);
}

Result<void> QuietUsers::start()
{
    QByteArrayList past;
    for (qint64 ago = 600; m_stage.load > 0 && ago > 0; ago -= SecondsApart)
        past << nextLine(m_stage.clock.utc().addSecs(-ago), ago <= 180);
    Result<void> kept = m_stage.keep(AccessLogName, past.join('\n'));
    if (kept && m_stage.load > 0)
        visit();
    return kept;
}

void QuietUsers::visit()
{
    constexpr qint64 LargestLog = 4'000'000;
    QFile log(logPath());
    const QFile::OpenMode mode = log.size() > LargestLog ? QFile::WriteOnly : QFile::Append;
    if (!m_proxy.isStopped() && log.open(mode | QFile::ExistingOnly))
        log.write(nextLine(m_stage.clock.utc(), true) + '\n');
    m_later.after(std::chrono::seconds(SecondsApart), [this] { visit(); });
}

QByteArray QuietUsers::nextLine(const QDateTime &utc, bool hasFaults)
{
    const char letter = QuietRound[m_requests++ % QuietRound.size()];
    const QuietRequest &request = *std::ranges::find(QuietRequests, letter, &QuietRequest::letter);
    const int status = hasFaults ? statusOf(request.handler, request.status) : request.status;
    return "192.0.2." + QByteArray::number(10 + m_requests % 7) + " - - [" +
           utc.toUTC().toString(u"dd/MMM/yyyy:HH:mm:ss").toLatin1() + " +0000] \"" +
           QByteArray(request.line).replace('@', newId(m_stage.random)) + " HTTP/1.1\" " + QByteArray::number(status) +
           (status == 499 ? " 0" : " 512") + R"log( "-" "Mozilla/5.0 (X11; Linux x86_64)")log";
}

int QuietUsers::statusOf(const QByteArray &handler, int usual)
{
    if (!m_node.isUp() || !m_node.isInRotation() || m_proxy.has(u"proxy-502"_s) ||
        (m_proxy.has(u"proxy-flaky"_s) && m_requests % 3 == 0))
        return 502;
    if (m_proxy.has(u"proxy-astray"_s))
        return 401;
    if (m_node.isLimiting())
        return 429;
    const RequestEffect effect = effectOn(m_node, handler);
    if (m_node.has(Trouble::Hang) || effect.load <= 0)
        return 499; // the user gave up
    return std::bernoulli_distribution(effect.share)(m_stage.random) ? effect.status : usual;
}

} // namespace rollcall::demo
