// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/LastLetters.h"

#include <gtest/gtest.h>

namespace rollcall {
namespace {

constexpr LastLetters Endings = LastLetters{"password", "qa"} | LastLetters{"loginid"};

TEST(LastLetters, AcceptEverySpellingOfAnEnding)
{
    for (const char *name : {"password", "DB_PASSWORD2", "passwo-r.d", "login_id", "loginID", "qa", "keyQA", "q_a"})
        EXPECT_TRUE(Endings.mayEnd(name)) << name;
}

TEST(LastLetters, RuleOutOtherNames)
{
    for (const char *name : {"", "12", "a", "id", "rd", "request_id", "standard", "passwords", "ord", "record"})
        EXPECT_FALSE(Endings.mayEnd(name)) << name;
}

} // namespace
} // namespace rollcall
