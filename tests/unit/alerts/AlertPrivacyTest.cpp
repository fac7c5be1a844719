// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AlertPrivacy.h"

#include "unit/health/Bench.h"

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

std::string causeInAlert(const char *cause)
{
    Bench bench(1);
    bench.file.nodes.front().url = QUrl(u"http://10.9.0.1:8065"_s);
    const QJsonObject alert = withoutPeople({{u"cause"_s, QString::fromUtf8(cause)}}, *bench.state());
    EXPECT_EQ(withoutPeople(alert, *bench.state()), alert);
    return alert["cause"_L1].toString().toStdString();
}

TEST(AlertPrivacy, HidesPeopleAndFreeText)
{
    const std::pair<const char *, const char *> rows[]{
        {"550 <jörg@bücher.example> unknown", "550 <«e-mail»> unknown"},
        {"no mail to joe@exa…", "no mail to «e-mail»…"},
        {"write tcp 10.9.0.1:8065->203.0.113.9:51234: broken pipe",
         "write tcp 10.9.0.1:8065->«address»:51234: broken pipe"},
        {"too many requests from 2001:db8::7", "too many requests from «address»"},
        {"failed to find User with username=joe", "failed to find User with username=«user»"},
        {"Session 7 (joe, psql, 192.0.2.4, idle)", "Session 7 («user», psql, «address», idle)"},
        {"Session 7 (postgres, Report for Joe, idle in transaction)",
         "Session 7 (postgres, «user», idle in transaction)"},
        {"TeamSettings.SiteName: Chat on app1 | Joe's on app2.", "TeamSettings.SiteName: differs, hidden."},
        {"Setting gitlab_rails.gitlab_email_display_name: Joe on app1 | GitLab on app2.",
         "Setting gitlab_rails.gitlab_email_display_name: differs, hidden."},
        {R"(pq: invalid input syntax for type json: "a post's text")",
         R"(pq: invalid input syntax for type json: "«hidden»")"},
        {"open data/teams/noteam/channels/…/users/…/…/Letter to Joe.txt: disk full",
         "open data/teams/noteam/channels/…/users/…/…/«hidden»: disk full"},
        {"failed to search with term=joe's salary: timeout", "failed to search with term=«hidden»: timeout"},
        {"no SMS to +1 202 555 0147", "no SMS to «hidden»"},
        {"SupportSettings.SupportEmail: joe@example.com on app1", "SupportSettings.SupportEmail: «e-mail» on app1"},
    };
    for (const auto &[cause, expected] : rows)
        EXPECT_EQ(causeInAlert(cause), expected);
}

TEST(AlertPrivacy, KeepsServersAndReasons)
{
    for (const char *cause :
         {"10.9.0.1 does not answer", "dial tcp 10.0.5.5:15432: refused (10.0.5.5:15432)",
          "lookup db.example.com on 10.0.0.2:53: no such host", "failed to get user: context deadline exceeded",
          "password authentication failed for user \"mmuser\"", "SqlSettings.MaxOpenConns: 300 on app1 | 20 on app2.",
          "EmailSettings.SMTPServer: 10.0.7.7 on app1 | empty on app2."})
        EXPECT_EQ(causeInAlert(cause), cause);
}

TEST(AlertPrivacy, LeavesOutACommandThatNamesAUser)
{
    const QJsonObject harmless{{u"command"_s, u"ssh deploy@app1.example.com uptime"_s}};
    const QJsonObject alert{{u"advice"_s, QJsonArray{QJsonObject{{u"command"_s, u"psql -U joe"_s}}, harmless}},
                            {u"cause"_s, u"role \"joe\" does not exist"_s}};
    const QJsonObject kept{{u"command"_s, QString()}, {u"commandHidden"_s, true}};
    EXPECT_EQ(withoutPeople(alert, *Bench(1).state()).value("advice"_L1).toArray(), (QJsonArray{kept, harmless}));
}

} // namespace
} // namespace rollcall::test
