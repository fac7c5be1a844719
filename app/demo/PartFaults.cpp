// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/PartFaults.h"

#include "demo/DemoNode.h"

namespace rollcall::demo {

/// As seen on Mattermost 11.6, except for search and LDAP, which follow its source and its message catalogue.
const std::vector<PartFault> &partFaults()
{
    constexpr auto Failed = "500 Internal Server Error";
    auto next = [number = int(Trouble::OtherPart)]() mutable { return Trouble(number++); };
    static const std::vector<PartFault> faults{
        {Trouble::S3Down,
         {"s3-down", QT_TRANSLATE_NOOP("Faults", "S3 is down"),
          QT_TRANSLATE_NOOP("Faults", "All nodes switch to S3, where uploads and downloads fail.")},
         "192.0.2.11:443",
         {{"uploadFileStream", Failed, "api.file.write_file.app_error", "Unable to write the file."},
          {"getFile", Failed, "", ""}},
         {{"error", "web/context.go:120", "Unable to write the file.",
           R"("path":"/api/v4/files","err_where":"WriteFile","http_code":500,"error":"WriteFile: Unable to write )"
           R"(the file., unable write the data in the file a.png: Post \"https://s3.example.com/chat/a.png\": %1")"},
          {"warn", "api4/system.go:145", "Unable to test filestore connection.",
           R"("error":"TestConnection: Unable to connect to S3. Verify your Amazon S3 connection authorization )"
           R"(parameters and authentication settings., unable to check if the S3 bucket exists: )"
           R"(Error response code .")"}}},
        {next(),
         {"redis-down", QT_TRANSLATE_NOOP("Faults", "Redis does not answer"),
          QT_TRANSLATE_NOOP("Faults", "Posting fails, while reading and the health check still work.")},
         "192.0.2.12:6379",
         {{"createPost", Failed, "api.post.deduplicate_create_post.cache_error",
           "Failed to cache post after deduplicating a client repeating the same request."},
          {"incomingWebhook", Failed, "", ""}},
         {{"warn", "localcachelayer/layer.go:516", "Error while reading from cache",
           R"("error":"%1","cache_name":"channelById")"},
          {"error", "web/context.go:120",
           "Failed to cache post after deduplicating a client repeating the same request.",
           R"("path":"/api/v4/posts","err_where":"CreatePost","http_code":500,"error":"CreatePost: Failed to cache )"
           R"(post after deduplicating a client repeating the same request., %1")"}}},
        {Trouble::SearchDown,
         {"search-down", QT_TRANSLATE_NOOP("Faults", "Search engine is down"),
          QT_TRANSLATE_NOOP("Faults", "Searches fall back to the database.")},
         "192.0.2.13:9200",
         {},
         {{"warn", "searchlayer/post_layer.go:195", "Encountered error on SearchPostsInTeamForUser.",
           R"("search_engine":"elasticsearch",)"
           R"("error":"Elasticsearch.SearchPosts: Search failed to complete, err=%1")"}}},
        {next(),
         {"ldap-down", QT_TRANSLATE_NOOP("Faults", "LDAP server is down"),
          QT_TRANSLATE_NOOP("Faults", "Every login fails as if its password were wrong.")},
         "192.0.2.14:636",
         {{"login", "401 Unauthorized", "api.user.login.invalid_credentials_email_username",
           "Enter a valid email or username and/or password."},
          {"testLdap", Failed, "ent.ldap.do_login.unable_to_connect.app_error",
           "Unable to connect to AD/LDAP server."}},
         {}},
        {next(),
         {"sso-down", QT_TRANSLATE_NOOP("Faults", "Sign-on provider is down"),
          QT_TRANSLATE_NOOP("Faults", "Logins with OpenID fail at their last step.")},
         "192.0.2.15:443",
         {{"completeOAuth", Failed, "", ""}},
         {{"error", "web/context.go:120", "Token request failed.",
           R"("path":"/signup/openid/complete","err_where":"AuthorizeOAuthUser","http_code":500,)"
           R"("error":"AuthorizeOAuthUser: Token request failed., Post \"https://sso.example.com/token\": %1")"}}},
        {next(),
         {"mail-down", QT_TRANSLATE_NOOP("Faults", "Mail server is down"),
          QT_TRANSLATE_NOOP("Faults", "No mail goes out. Only the log shows it.")},
         "192.0.2.16:465",
         {},
         {{"error", "app/notification_email.go:210", "Error while sending the email",
           R"("path":"/api/v4/posts","error":"unable to connect to the SMTP server through TLS: %1")"}}},
        {Trouble::PushDown,
         {"push-down", QT_TRANSLATE_NOOP("Faults", "Push proxy is down"),
          QT_TRANSLATE_NOOP("Faults", "No push notification goes out.")},
         "192.0.2.17:443",
         {},
         {{"error", "app/notification_push.go:169", "Failed to send to push proxy",
           R"("type":"push","status":"not_sent","reason":"push_proxy_send_error",)"
           R"("error":"Post \"https://push.example.com/api/v1/send_push\": %1")"}}},
        {Trouble::SearchSlow,
         {"search-slow", QT_TRANSLATE_NOOP("Faults", "Search is slow"),
          QT_TRANSLATE_NOOP("Faults", "The search query takes 8 seconds.")}},
        {Trouble::FilestoreSlow,
         {"storage-slow", QT_TRANSLATE_NOOP("Faults", "File store is slow"),
          QT_TRANSLATE_NOOP("Faults", "Uploads take 9 seconds, and downloads 6.")}},
        {Trouble::PluginSlow,
         {"plugin-slow", QT_TRANSLATE_NOOP("Faults", "Plugin is slow"),
          QT_TRANSLATE_NOOP("Faults", "A plugin holds up every post for 3 seconds.")}},
        {Trouble::Flood,
         {"requests-flood", QT_TRANSLATE_NOOP("Faults", "A bot floods the nodes"),
          QT_TRANSLATE_NOOP("Faults", "Channels are read eleven times as often, and all users wait.")}},
        {Trouble::PasswordGuessing,
         {"password-guessing", QT_TRANSLATE_NOOP("Faults", "Somebody guesses passwords"),
          QT_TRANSLATE_NOOP("Faults", "Most logins fail, but users log in as usual. Nothing is broken.")}},
        {Trouble::VersionBreaksUploads,
         {"new-version-breaks-uploads", QT_TRANSLATE_NOOP("Faults", "New version breaks uploads"),
          QT_TRANSLATE_NOOP("Faults", "Once a node is upgraded, every upload fails on it.")},
         "",
         {{"uploadFileStream", Failed, "app.file_info.save.app_error", "Unable to save the file info."}},
         {{"error", "web/context.go:120", "Unable to save the file info.",
           R"("path":"/api/v4/files","err_where":"UploadFileX","http_code":500)"}}},
        {Trouble::VersionSlowsPosts,
         {"new-version-slows-posts", QT_TRANSLATE_NOOP("Faults", "New version slows posting"),
          QT_TRANSLATE_NOOP("Faults", "Once a node is upgraded, posting takes five times as long on it.")}},
        {Trouble::VersionLeaks,
         {"new-version-leaks", QT_TRANSLATE_NOOP("Faults", "New version leaks goroutines"),
          QT_TRANSLATE_NOOP("Faults", "Once a node is upgraded, its goroutines rise steadily.")}},
    };
    return faults;
}

const PartFault::Refusal *refusalOf(const DemoNode &node, QByteArrayView handler)
{
    for (const PartFault &fault : partFaults()) {
        for (const PartFault::Refusal &refusal : fault.refusals) {
            if (QByteArrayView(refusal.handler) == handler && node.has(fault.trouble))
                return &refusal;
        }
    }
    return nullptr;
}

HttpAnswer apiError(const PartFault::Refusal &refusal)
{
    return apiError(refusal.status, refusal.id, refusal.message);
}

} // namespace rollcall::demo
