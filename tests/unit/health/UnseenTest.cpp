// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What could not be seen is part of the verdict, with its reason.
#include "Bench.h"

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using testing::HasSubstr;

TEST(Unseen, ABrokenWayIsNamedBesideSomethingWorse)
{
    Bench bench(2);
    bench.down(1, NetFailure::Refused);
    bench.down(2, NetFailure::ProxyFailed);
    EXPECT_THAT(bench.verdict().toStdString(), HasSubstr("; this computer cannot ask app2"));
}

TEST(Unseen, AProxyThatAnswersIsNotUnheardOfForLackOfAToken)
{
    Bench bench(2, true);
    MissingSecret secret;
    secret.kind = u"env"_s;
    secret.name = u"TOKEN"_s;
    for (const int target : {0, 1, 2}) {
        bench.ping(target);
        bench.answer(target, u"secrets"_s, {SecretsFact{{secret}}});
    }
    EXPECT_THAT(bench.verdict().toStdString(), testing::EndsWith("; app1 and app2 answer."));
}

TEST(Unseen, AThoroughPingThatHasNotAnsweredYetIsNoHealth)
{
    Bench bench(2);
    bench.pingAll();
    bench.at(5);
    bench.fail(2, NetFailure::Timeout, u"ping.enhanced"_s);
    EXPECT_EQ(bench.findings(), lines("warning answer.slow app2")) << "a check may end before the second attempt";
}
