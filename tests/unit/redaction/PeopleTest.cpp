// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What stays and what goes where only people are hidden.
#include "redaction/CommandOutput.h"
#include "redaction/PeopleFilter.h"
#include "redaction/Redaction.h"
#include "redaction/RedactionStream.h"
#include "redaction/SettingValues.h"

#include <gmock/gmock.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using testing::AllOf;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

std::string withoutPeople(const char *text, TextSource source = TextSource::ServerLog)
{
    const Redaction redaction;
    Pseudonyms pseudonyms(true);
    pseudonyms.keep({u"app1"_s, u"app2.example.com"_s, u"10.9.0.1"_s});
    RedactionStream stream(redaction, &pseudonyms, source);
    const QByteArray start = stream.take(text);
    return QByteArray(start + stream.finish()).toStdString();
}

TEST(People, GetPseudonymsWhileServersStay)
{
    const std::pair<const char *, const char *> rows[]{
        {"write tcp 10.9.0.1:8065->203.0.113.9:51234", "write tcp 10.9.0.1:8065->ip-1:51234"},
        {"203.0.113.9 - greta [31/Dec/2026:10:00:00 +0000]", "ip-1 - user-1 [31/Dec/2026:10:00:00 +0000]"},
        {"mail.example.com refused greta@example.org", "mail.example.com refused user-1@example.invalid"},
        {"client 203.0.113.9:443 left", "client ip-1:443 left"},
        {"GET /api/v4/teams/name/legal/channels/name/quill-case", "GET /api/v4/teams/name/user-1/channels/name/user-2"},
        {"ssh greta@app1 and greta@app2.example.com", "ssh user-1@app1 and user-1@app2.example.com"},
        {R"({"by":"greta@laptop","steps":[{"by":"person"}]})", R"({"by":"user-1","steps":[{"by":"person"}]})"},
    };
    for (const auto &[text, expected] : rows)
        EXPECT_EQ(withoutPeople(text), expected);
    for (const char *text : {"dial tcp 10.0.5.5:15432: refused", R"(upstream: "http://10.0.5.6:18065/")",
                             "ssh deploy@app1 and deploy@app2.example.com", R"(failed for user "mmuser")"})
        EXPECT_EQ(withoutPeople(text), text);
    EXPECT_EQ(withoutPeople("server 10.0.5.7;", sourceOfFile(u"proxy/host/nginx.conf"_s)), "server 10.0.5.7;");
}

TEST(People, LoseWhatTheyWroteInASentence)
{
    for (const QString &text :
         {u"No space: open /data/teams/noteam/channels/…/users/…/…/Letter to Quill.txt: no space left"_s,
          u"Cannot decode image Quill at the beach.jpg: no space left"_s,
          u"failed to search with term=quill lawyer: no space left"_s,
          uR"({"msg":"Mail failed","subject":"Quill","error":"no space left"})"_s}) {
        const QString shown = PeopleFilter().text(text);
        EXPECT_THAT(shown.toStdString(), AllOf(Not(ContainsRegex("[Qq]uill|lawyer")), HasSubstr("no space left")));
        EXPECT_EQ(PeopleFilter().text(shown), shown);
    }
    const QString advice = u"Set Restart=always in the unit, and MM_LOGSETTINGS_FILELEVEL=DEBUG."_s;
    EXPECT_EQ(PeopleFilter().text(advice), advice);
}

TEST(People, IncludeTheHolderOfTheLicence)
{
    const QByteArray given = R"({"Name":"Greta Quill","PhoneNumber":"555 0100","SkuName":"Enterprise"})";
    EXPECT_THAT(exportedClientConfiguration(given, Redaction()).toStdString(),
                AllOf(Not(ContainsRegex("Quill|555 0100")), HasSubstr("Enterprise")));
}

TEST(EnvironmentErrors, RepeatNoPartOfAPassword)
{
    for (const QString &message :
         {uR"(level=warning msg="The \"Lark71Fern\" variable is not set. Defaulting to a blank string.")"_s,
          uR"(failed to read /srv/.env: line 2: unterminated quoted value "Lark 71Fern)"_s,
          uR"(failed to read /srv/.env: line 2: unexpected character "!" in variable name "Lark71!Fern")"_s,
          uR"({"reason":"line 2: unterminated quoted value \"Lark71Fern","next":1})"_s,
          uR"(mattermost.service: Ignoring invalid environment assignment 'Lark71Fern': /etc/mm.env)"_s}) {
        const QString shown = Redaction().text(message);
        EXPECT_THAT(shown.toStdString(),
                    AllOf(Not(ContainsRegex("Lark|Fern")), HasSubstr(message.left(20).toStdString())));
        EXPECT_EQ(shown.endsWith(uR"(","next":1})"), message.endsWith(u'}'));
        EXPECT_EQ(Redaction().text(shown), shown);
    }
    for (const QString &message : {uR"(The "MATTERMOST_IMAGE_TAG" variable is not set.)"_s, uR"(The "posts" table)"_s})
        EXPECT_EQ(Redaction().text(message), message);
}

TEST(CommandOutput, KeepsNoRowOfTheDatabase)
{
    const QString output = u"pg_restore: error: ERROR:  null value in column \"id\" violates not-null constraint\n"
                           "DETAIL:  Failing row contains (null, Dear Quill,\nyou are fired, 17).\n"
                           "CONTEXT:  COPY posts, line 7: \"Dear Quill\"\n"
                           "DETAIL:  Key (email)=(quill@example.org) is duplicated.\n"
                           "pg_restore: warning: errors ignored on restore: 2\n"_s;
    const QString kept = outputWithoutRows(output);
    EXPECT_THAT(kept.toStdString(), AllOf(Not(ContainsRegex("[Qq]uill|fired")), HasSubstr("column \"id\""),
                                          HasSubstr("Key (email)="), HasSubstr("errors ignored on restore: 2")));
    EXPECT_EQ(kept.count(u'\n'), output.count(u'\n'));
    EXPECT_EQ(outputWithoutRows(kept), kept);
}

TEST(CommandOutput, ShowsOthersOnlyQuotationsThatAreKnownToBeHarmless)
{
    EXPECT_EQ(outputForOthers(u"tool: cannot parse 'Lark71' near \"Fern\"\ndone"_s),
              u"tool: cannot parse «hidden»\ndone"_s);
    const QString harmless = u"tar: can't open '/opt/mattermost/data'\nERROR:  database \"chat\" is in use"_s;
    EXPECT_EQ(outputForOthers(harmless), harmless);
}

TEST(PluginSettings, KeepOnlyTheNamesThatAPluginDeclares)
{
    const Redaction redaction;
    const QByteArray given =
        R"({"PluginSettings":{"Plugins":{"com.example.calls":{"pin":7301,"rooms":12,)"
        R"("oauth2client":true,"byUser":{"quill":true},"list":[{"quill":1}],"Lark71Fern9":true}}}})";
    const QByteArray shown = exportedConfiguration(given, redaction).bytes;
    EXPECT_THAT(shown.toStdString(),
                AllOf(Not(ContainsRegex(":7301|quill|Lark")), HasSubstr(R"("rooms":12)"),
                      HasSubstr("com.example.calls"), HasSubstr("byUser"), HasSubstr("oauth2client")));
    EXPECT_EQ(exportedConfiguration(shown, redaction).hidden, 0);
}

} // namespace
} // namespace rollcall
