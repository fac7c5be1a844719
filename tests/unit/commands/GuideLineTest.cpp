// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/CommandLine.h"
#include "commands/GuideCommand.h"
#include "support/PrintTo.h"
#include "unit/commands/WishOf.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using testing::HasSubstr;

Invocation read(const QStringList &arguments)
{
    const Result<Invocation> invocation = readCommandLine(QStringList{u"guide"_s} + arguments);
    EXPECT_TRUE(invocation.ok()) << invocation.error().message.toStdString();
    return invocation.ok() ? invocation.value() : Invocation();
}

std::string refusal(const QStringList &arguments)
{
    const Result<Invocation> invocation = readCommandLine(QStringList{u"guide"_s} + arguments);
    EXPECT_FALSE(invocation.ok()) << arguments.join(u' ').toStdString();
    return invocation.ok() ? std::string() : invocation.error().message.toStdString();
}

TEST(GuideLine, ReadsTheProcedureAndItsOptions)
{
    const Invocation plan = read({u"a.json"_s, u"upgrade"_s, u"--to"_s, u"10.12.4"_s, u"--json"_s});
    EXPECT_EQ(plan.command, u"guide"_s);
    EXPECT_EQ(plan.file, u"a.json"_s);
    EXPECT_TRUE(plan.isJson);
    EXPECT_EQ(wishOf<GuideCommand>(plan).procedure, u"upgrade"_s);
    EXPECT_EQ(wishOf<GuideCommand>(plan).to, Version::parse(u"10.12.4"_s));
    EXPECT_EQ(wishOf<GuideCommand>(plan).strategy, u"one-at-a-time"_s);
    EXPECT_FALSE(wishOf<GuideCommand>(plan).follows);
    const Invocation walk =
        read({u"--demo"_s, u"upgrade"_s, u"--to=5.36.0"_s, u"--strategy=all-but-one"_s, u"--follow"_s,
              u"--confirm-manual"_s, u"--soak=90s"_s, u"--journal"_s, u"walk.jsonl"_s});
    EXPECT_TRUE(walk.isDemo);
    EXPECT_EQ(walk.file, u""_s);
    EXPECT_EQ(wishOf<GuideCommand>(walk).strategy, u"all-but-one"_s);
    EXPECT_TRUE(wishOf<GuideCommand>(walk).follows);
    EXPECT_TRUE(wishOf<GuideCommand>(walk).confirmsManual);
    EXPECT_EQ(wishOf<GuideCommand>(walk).soak, 90s);
    EXPECT_EQ(wishOf<GuideCommand>(walk).journal, u"walk.jsonl"_s);
}

TEST(GuideLine, ReadsWhatAProcedureIsAbout)
{
    EXPECT_EQ(
        wishOf<GuideCommand>(read({u"a.json"_s, u"config-change"_s, u"LogSettings.EnableFile"_s, u"b"_s})).subjects,
        (QStringList{u"LogSettings.EnableFile"_s, u"b"_s}));
    EXPECT_EQ(wishOf<GuideCommand>(read({u"--demo"_s, u"add-node"_s, u"app4=http://10.0.0.4:8065"_s})).subjects,
              QStringList{u"app4=http://10.0.0.4:8065"_s});
    EXPECT_EQ(wishOf<GuideCommand>(read({u"a.json"_s, u"remove-node"_s, u"app3"_s})).subjects, QStringList{u"app3"_s});
    EXPECT_EQ(wishOf<GuideCommand>(read({u"a.json"_s, u"restart"_s})).procedure, u"restart"_s);
    // The journal says which procedure it is.
    const Invocation resumed = read({u"a.json"_s, u"--resume"_s, u"walk.jsonl"_s});
    EXPECT_EQ(wishOf<GuideCommand>(resumed).resume, u"walk.jsonl"_s);
    EXPECT_TRUE(wishOf<GuideCommand>(resumed).follows);
}

TEST(GuideLine, ConfigurationMayBeInTheDatabase)
{
    EXPECT_FALSE(wishOf<GuideCommand>(read({u"a.json"_s, u"config-change"_s, u"a"_s})).isConfigInDatabase);
    EXPECT_TRUE(wishOf<GuideCommand>(read({u"a.json"_s, u"config-change"_s, u"a"_s, u"--config-in-database"_s}))
                    .isConfigInDatabase);
    EXPECT_THAT(refusal({u"a.json"_s, u"restart"_s, u"--config-in-database"_s}), HasSubstr("only applies"));
}

TEST(GuideLine, RefusesWhatDoesNotFit)
{
    EXPECT_THAT(refusal({}), HasSubstr("one cluster file"));
    EXPECT_THAT(refusal({u"a.json"_s}), HasSubstr("upgrade-with-downtime"));
    EXPECT_THAT(refusal({u"a.json"_s, u"upgarde"_s, u"--to=1.2.3"_s}), HasSubstr("then one of"));
    for (const QStringList &to : {QStringList{u"--to="_s}, {u"--to=10.12"_s}, {u"--to=latest"_s}})
        EXPECT_THAT(refusal(QStringList{u"a.json"_s, u"upgrade"_s} + to), HasSubstr("--to takes the version"));
    EXPECT_THAT(refusal({u"a.json"_s, u"restart"_s, u"--to=1.2.3"_s}), HasSubstr("only applies to upgrades"));
    EXPECT_THAT(refusal({u"a.json"_s, u"upgrade"_s, u"--to=1.2.3"_s, u"--strategy=all"_s}), HasSubstr("--strategy"));
    EXPECT_THAT(refusal({u"a.json"_s, u"upgrade-with-downtime"_s, u"--to=1.2.3"_s, u"--strategy=all-but-one"_s}),
                HasSubstr("--strategy"));
    EXPECT_THAT(refusal({u"a.json"_s, u"upgrade"_s, u"app1"_s, u"--to=1.2.3"_s}), HasSubstr("the other procedures"));
    EXPECT_THAT(refusal({u"a.json"_s, u"add-node"_s, u"app4"_s}), HasSubstr("NAME=URL"));
    EXPECT_THAT(refusal({u"a.json"_s, u"config-change"_s}), HasSubstr("KEYs"));
    for (const QString &option : {u"--confirm-manual"_s, u"--soak=5m"_s, u"--journal=x"_s})
        EXPECT_THAT(refusal({u"a.json"_s, u"restart"_s, option}), HasSubstr("needs --follow"));
    EXPECT_THAT(refusal({u"a.json"_s, u"restart"_s, u"--follow"_s, u"--soak=soon"_s}), HasSubstr("--soak takes"));
}

} // namespace
} // namespace rollcall::test
