// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/setup/DatabaseAddress.h"
#include "support/PrintTo.h"
#include "ui/models/setup/ClusterDraft.h"
#include <gtest/gtest.h>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

DatabaseAddress addressIn(const char *text)
{
    return DatabaseAddress::read(QString::fromUtf8(text)).value_or(DatabaseAddress());
}

TEST(DatabaseAddressTest, ReadsHostsWithAndWithoutPorts)
{
    EXPECT_EQ(addressIn(" db.test\n").hosts(), u"db.test:5432"_s);
    EXPECT_EQ(addressIn("db:5433, [::1]:6432,::2").hosts(), u"db:5433, [::1]:6432, [::2]:5432"_s);
    EXPECT_EQ(addressIn("host=a,b port=1,2").hosts(), u"a:1, b:2"_s);
    EXPECT_FALSE(addressIn("postgres://db/chat?sslmode=disable").requiresTls);
}

TEST(DatabaseAddressTest, ReadsEachFormOfConnectionString)
{
    for (const char *text : {"postgres://mon:p%40s%20'@db:5433/chat?sslmode=require",
                             "\"postgresql://mon:p@s%20%27@db:5433/chat?connect_timeout=10\\u0026sslmode=verify-ca\",",
                             "jdbc:postgresql://db:5433/chat?user=mon&password=p@s%20'&ssl=true",
                             "host=db port = 5433 dbname=chat user=mon password='p@s \\'' sslmode=verify-full"}) {
        SCOPED_TRACE(text);
        const DatabaseAddress address = addressIn(text);
        EXPECT_EQ(address.hosts(), u"db:5433"_s);
        EXPECT_EQ(address.database, u"chat"_s);
        EXPECT_EQ(address.user, u"mon"_s);
        EXPECT_EQ(address.password.reveal(), "p@s '");
        EXPECT_TRUE(address.requiresTls);
    }
}

TEST(DatabaseAddressTest, RefusesWhatItCouldMisread)
{
    for (const char *text :
         {"", "db:0", "db:70000", "db,", "db:word", "two words", "mysql://mon:word@db/chat",
          "mon:word@tcp(db:3306)/chat", "postgres:///chat", "host=/run/postgresql", "postgres://mon:12/word@db/chat",
          "postgres://mon:12?a=word@db", "postgres://db/chat&password=word", "host=db user= password=word",
          "host=db;password=word", "host=db password='word"})
        EXPECT_FALSE(DatabaseAddress::read(QString::fromUtf8(text))) << text;
}

TEST(DatabaseAddressTest, JoinsADraftInOneStepWithoutThePassword)
{
    ClusterDraft draft(R"({"schema":1,"name":"x","nodes":[{"name":"a","url":"http://127.0.0.1:1"}]})");
    EXPECT_EQ(draft.addDatabase(addressIn("postgres://mon:hidden@one,two:5433/chat?sslmode=require"), u"entry"_s),
              u"database.servers[0]"_s);
    EXPECT_FALSE(draft.toJson().contains("hidden"));
    const DatabaseSettings wanted{u"chat"_s,
                                  Login{u"mon"_s, {SecretReference::Kind::Keychain, u"entry"_s}},
                                  TlsSettings(),
                                  {{u"db1"_s, u"one"_s}, {u"db2"_s, u"two"_s, 5433}}};
    EXPECT_TRUE(draft.check({}).file.value_or(ClusterFile()).database == wanted) << draft.toJson().constData();
    draft.undo();
    EXPECT_FALSE(draft.isModified());
}

} // namespace

} // namespace rollcall
