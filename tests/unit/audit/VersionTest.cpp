// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/Version.h"

#include <gtest/gtest.h>

namespace rollcall {
namespace {

TEST(Version, ComparesByNumbersNotByText)
{
    EXPECT_LT(*Version::parse(u"10.9.0"), *Version::parse(u"10.11.2"));
    EXPECT_LT(*Version::parse(u"10.11.2"), *Version::parse(u"10.11.10"));
    EXPECT_EQ(Version::parse(u"10.11.2")->toString(), u"10.11.2");
    EXPECT_EQ(Version::parse(u"10.11.2")->release(), u"10.11");
    EXPECT_EQ(Version::parse(u"v10.11.2"), (Version{10, 11, 2}));
    EXPECT_TRUE(Version::parse(u"10.11.2")->isSameRelease({10, 11, 17}));
}

TEST(Version, AnythingElseIsNone)
{
    for (const QStringView text : {u"", u"10.11", u"10.11.2-rc1", u" 10.11.2", u"10.11.2\n", u"vv10.11.2", u"1.2.3.4",
                                   u"10.11.9999999", u"-1.0.0", u"dev"})
        EXPECT_EQ(Version::parse(text), std::nullopt) << text.toString().toStdString();
}

} // namespace
} // namespace rollcall
