// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What needs no server. The part `databases` has the real one.
#include "postgres/Access.h"

#include <gtest/gtest.h>
#include <libpq-fe.h>
#include <map>

namespace rollcall::postgres {
namespace {

using namespace Qt::StringLiterals;

/// The settings as libpq itself reads them.
std::map<std::string, std::string> settingsOf(const Access &access)
{
    const Secret text = connectionString(access, u"db1.example.com"_s, 5432, {});
    const std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)> options(
        PQconninfoParse(text.reveal().constData(), nullptr), &PQconninfoFree);
    std::map<std::string, std::string> settings;
    for (const PQconninfoOption *option = options.get(); option && option->keyword; ++option) {
        if (option->val)
            settings[option->keyword] = option->val;
    }
    return settings;
}

TEST(DatabaseAccess, NoValueBecomesASetting)
{
    auto settings = settingsOf(
        {.database = u"chat' hostaddr='192.0.2.1"_s, .user = u"a b"_s, .password = Secret(QByteArray("ends in \\"))});
    EXPECT_EQ(settings["hostaddr"], "127.0.0.1");
    EXPECT_EQ(settings["dbname"], "chat' hostaddr='192.0.2.1");
    EXPECT_EQ(settings["user"], "a b");
    EXPECT_EQ(settings["password"], "ends in \\");
}

TEST(DatabaseAccess, TlsVerifiesTheNameThatWasGiven)
{
    Access access{.database = u"chat"_s, .user = u"rollcall"_s};
    EXPECT_EQ(settingsOf(access)["sslmode"], "prefer");
    access.tls = TlsTrust();
    EXPECT_EQ(settingsOf(access)["sslmode"], "verify-full");
    EXPECT_EQ(settingsOf(access)["host"], "db1.example.com");
    access.certificateName = u"db.example.com"_s;
    EXPECT_EQ(settingsOf(access)["host"], "db.example.com");
}

TEST(DatabaseAccess, TakesNothingFromTheEnvironmentOrTheHomeFolder)
{
    qputenv("PGSERVICE", "other");
    auto settings = settingsOf({.database = u"chat"_s, .user = u"rollcall"_s});
    EXPECT_FALSE(qEnvironmentVariableIsSet("PGSERVICE"));
    for (const char *file : {"passfile", "sslcert", "sslkey", "sslrootcert"})
        EXPECT_EQ(settings[file], "/dev/null/none") << file;
}

} // namespace
} // namespace rollcall::postgres
