// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Program.h"

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

TEST(AddressCheck, FindsTheNodesBehindTheProxyAndReportsOneThatIsDown)
{
    DemoProgram demo;
    demo.file();
    const QString proxy = demo.json().value(u"publicUrl").toString();
    Program healthy({u"check"_s, QString(proxy).replace(u"//"_s, u"//admin:never-shown@"_s), u"--json"_s});
    EXPECT_EQ(healthy.status(), 0) << healthy.out.toStdString();
    EXPECT_EQ(healthy.json().value(u"nodes").toArray().size(), 3);
    EXPECT_FALSE(healthy.out.contains("never-shown") || healthy.errors.contains("never-shown"));

    demo.say("fault node-crash:node2");
    for (const QString &address : {proxy, demo.json().value(u"nodes")[1][u"url"].toString()}) {
        Program broken({u"check"_s, address, u"--json"_s, u"--no-retry"_s});
        EXPECT_EQ(broken.status(), 2) << broken.out.toStdString();
        EXPECT_TRUE(codes(broken.json()).contains(u"node.unreachable"_s));
    }
}

TEST(AddressCheck, BlamesNoClusterFileForWhatAProxyDoesNotPassOn)
{
    DemoProgram demo({u"--product"_s, u"mattermost-free"_s});
    demo.file();
    Program check({u"check"_s, demo.json().value(u"publicUrl").toString()});
    check.status();
    EXPECT_TRUE(check.out.simplified().contains("metrics (not asked through the proxy)")) << check.out.toStdString();
}

TEST(AddressCheck, RefusesAUrlWithoutAHost)
{
    Program check({u"check"_s, u"https://"_s});
    EXPECT_EQ(check.status(), 3);
    EXPECT_TRUE(check.errors.contains("takes an address"));
}
