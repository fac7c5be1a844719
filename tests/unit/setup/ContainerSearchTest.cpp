// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/ContainerSearch.h"

#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

const QString SeenServer = u"container=mm-1|mattermost/mattermost-team-edition:10.11|running|chat|/mm/a.yml"_s;
const QString SeenPostgres = u"container=pg-1|postgres:13|running|postgres|/mm/a.yml"_s;

ContainerSite siteIn(const QStringList &lines, const QStringList &namedFiles = {})
{
    Installation seen;
    for (const QString &line : QStringList{u"containers=listed"_s} + lines)
        EXPECT_TRUE(seen.take(u"Site."_s + line));
    return ContainerSite::of(seen, {.composeFiles = namedFiles});
}

TEST(ContainerSite, HasOnlyServicesOfTheServersOwnProject)
{
    EXPECT_EQ(siteIn({SeenServer, u"container=other|postgres:13|running|postgres|/other/a.yml"_s,
                      u"container=web|nginx|running|nginx|/mm/a.yml"_s,
                      u"container=mm-nginx-run-1f|nginx|exited|nginx|/mm/a.yml"_s}),
              (ContainerSite{.service = u"chat"_s, .composeFiles = {u"/mm/a.yml"_s}, .proxyContainer = u"web"_s}));
}

TEST(ContainerSite, HasTheProjectAndTheVariablesOfTheLabels)
{
    EXPECT_EQ(siteIn({SeenServer + u"|team|/etc/chat.env"_s, SeenPostgres + u"|mm|"_s}),
              (ContainerSite{u"chat"_s, {u"/mm/a.yml"_s}, u"team"_s, u"/etc/chat.env"_s}));
    EXPECT_EQ(siteIn({SeenServer + u"|mm|/mm/.env"_s}), (ContainerSite{u"chat"_s, {u"/mm/a.yml"_s}}));
}

TEST(ContainerSite, IsEmptyIfItIsNotCertainWhichServerIsMeant)
{
    EXPECT_EQ(siteIn({SeenServer, u"server=mattermost.service|mm|mm|/opt/mattermost/bin/mattermost"_s}),
              ContainerSite());
    EXPECT_EQ(siteIn({SeenPostgres}), ContainerSite());
}

TEST(ContainerSite, TheServersDataSourceOverrulesTheUsualName)
{
    const QStringList files{u"/mm/a.yml"_s};
    EXPECT_EQ(siteIn({SeenServer, SeenPostgres}).databaseService, u"postgres"_s);
    EXPECT_EQ(siteIn({SeenServer, SeenPostgres, u"database=db|mm|"_s, u"postgres=17.5"_s}, files).databaseService,
              u"db"_s);
    const ContainerSite managed = siteIn({SeenServer, SeenPostgres, u"database=db.example.com|mm|"_s}, files);
    EXPECT_TRUE(managed.isDatabaseElsewhere);
    EXPECT_EQ(managed.databaseService, QString());
}

} // namespace
} // namespace rollcall
