// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/UserLoad.h"

#include "demo/DemoNode.h"
#include "demo/PartFaults.h"

namespace rollcall::demo {

std::span<const UserEndpoint> userEndpoints()
{
    static const UserEndpoint endpoints[] = {
        {"completeOAuth", "GET", 307, 0.0015, 0.14},
        {"createPost", "POST", 201, 0.024, 0.041, "PostStore.Save"},
        {"getFile", "GET", 200, 0.05, 0.012, "FileInfoStore.Get"},
        {"getPost", "GET", 200, 0.06, 0.008, "PostStore.GetSingle"},
        {"getPostsForChannel", "GET", 200, 0.33, 0.028, "PostStore.GetPosts"},
        {"getUser", "GET", 200, 0.5179, 0.002},
        {"getUserByUsername", "GET", 404, 0.002, 0.003},
        {"incomingWebhook", "POST", 200, 0.003, 0.045, "PostStore.Save"},
        {"login", "POST", 200, 0.002, 0.24},
        {"login", "POST", 401, 0.0001, 0.22},
        {"searchPostsInTeam", "POST", 200, 0.0045, 0.02, "PostStore.SearchPostsForUser"},
        {"uploadFileStream", "POST", 201, 0.005, 0.06},
    };
    return endpoints;
}

RequestEffect effectOn(const DemoNode &node, const QByteArray &handler, bool isPast)
{
    using enum RequestEffect::Timer;
    constexpr double QueryTimeout = 30;
    static const QByteArrayList posts{"createPost", "getPost", "getPostsForChannel", "incomingWebhook"};
    // Caches answer a few requests without the database.
    static const RequestEffect effects[] = {
        {Trouble::FilestoreUnhealthy, {"uploadFileStream"}, 500, 1},
        {Trouble::FilestoreUnhealthy, {"getFile"}, 404, 1},
        {.trouble = Trouble::FilestoreHangs, .handlers = {"getFile", "uploadFileStream"}, .load = 0}, // they never end
        {Trouble::PrimaryDown, {}, 500, 0.9},
        {Trouble::DatabaseUnhealthy, {}, 500, 0.9},
        {Trouble::DatabaseHangs, {}, 500, 0.9, QueryTimeout, Store},
        {Trouble::PostsLocked, posts, 500, 1, QueryTimeout, Store},
        {Trouble::RequestsFail, {}, 500, 0.7},
        {Trouble::ConnectionsUsedUp, {}, 500, 0.2},
        {Trouble::ReplicaPaused, {"getPost", "getFile"}, 404, 0.95},
        {Trouble::VersionMismatch, posts, 500, 0.12},
        {Trouble::SearchSlow, {"searchPostsInTeam"}, 0, 0, 8, Store},
        {Trouble::FilestoreSlow, {"uploadFileStream"}, 0, 0, 9},
        {Trouble::FilestoreSlow, {"getFile"}, 0, 0, 6},
        {Trouble::PluginSlow, {"createPost", "incomingWebhook"}, 0, 0, 3, Hook},
        {Trouble::VersionSlowsPosts, {"createPost"}, 0, 0, 4 * 0.041, Store},
        {Trouble::Flood, {"getPostsForChannel"}, 0, 0, 4, Store, 11},
        {Trouble::Flood, {}, 0, 0, 3, Store},
        {Trouble::PasswordGuessing, {"login"}, 401, 0.9, 0, None, 10},
    };
    if (const auto *refusal = isPast ? nullptr : refusalOf(node, handler))
        return {{}, {}, refusal->status.left(3).toInt(), 1};
    const auto *found = std::ranges::find_if(effects, [&](const RequestEffect &each) {
        return node.has(each.trouble) && (!isPast || each.trouble == Trouble::VersionMismatch) &&
               (each.handlers.isEmpty() || each.handlers.contains(handler));
    });
    RequestEffect effect = found == std::end(effects) ? RequestEffect() : *found;
    if (effect.status == 500 && !isPast && node.lacksDatabase() && !handler.startsWith("get"))
        effect.share = 1;
    // These two mask their errors: as a wrong password, and as no results.
    if (effect.status == 500)
        effect.status = handler == "login" ? 401 : handler == "searchPostsInTeam" ? 200 : 500;
    return effect;
}

QByteArray monitorHandlerOf(const HttpQuestion &question)
{
    static const std::map<QByteArray, QByteArray> handlers{
        {"/api/v4/system/ping", "getSystemPing"},
        {"/api/v4/cluster/status", "getClusterStatus"},
        {"/api/v4/config", "getConfig"},
        {"/api/v4/config/client", "getClientConfig"},
        {"/api/v4/license/client", "getClientLicense"},
        {"/api/v4/plugins/statuses", "getPluginStatuses"},
        {"/api/v4/system/schema/version", "getAppliedSchemaMigrations"},
        {"/api/v4/logs", "getLogs"}};
    const auto handler = handlers.find(question.path());
    if (handler != handlers.end())
        return handler->second;
    return question.path().startsWith("/api/v4/jobs/type/") ? "getJobsByType" : "";
}

QByteArray userHandlerOf(const HttpQuestion &question)
{
    // The start of the request, its end, and the handler.
    static constexpr std::array<const char *, 3> Routes[] = {
        {"POST /api/v4/users/login", "", "login"},
        {"POST /api/v4/users/logout", "", "logout"},
        {"POST /api/v4/users/search", "", "searchUsers"},
        {"GET /api/v4/users/me/teams", "", "getTeamsForUser"},
        {"GET /api/v4/users/me", "", "getUser"},
        {"GET /api/v4/teams/", "", "getChannelByName"},
        {"POST /api/v4/teams/", "/search", "searchChannelsForTeam"},
        {"POST /api/v4/channels/", "/members", "addChannelMember"},
        {"GET /api/v4/channels/", "/posts", "getPostsForChannel"},
        {"POST /api/v4/posts", "", "createPost"},
        {"DELETE /api/v4/posts/", "", "deletePost"},
        {"GET /api/v4/posts/", "", "getPost"},
        {"POST /api/v4/files", "", "uploadFileStream"},
        {"GET /api/v4/files/", "", "getFile"}};
    const QByteArray line = question.method + ' ' + question.path();
    for (const auto &[start, end, handler] : Routes) {
        if (line.startsWith(start) && line.endsWith(end))
            return handler;
    }
    return {};
}

} // namespace rollcall::demo
