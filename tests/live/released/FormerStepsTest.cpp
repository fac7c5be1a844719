// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What a release's own commands left on a disk, half way, is finished or undone by today's.
#include "StoredFixture.h"

#include "guide/rollout/Rollout.h"
#include "support/CommandBench.h"

#include <QRegularExpression>

namespace rollcall::test {
namespace {

class FormerSteps : public StoredFixture, protected CommandBench
{
protected:
    /// With the bench's folders, owner and download in place of the journal's.
    void runHere(std::span<const ProcedureCommand> commands) const
    {
        static const QRegularExpression Archive(uR"(mattermost-[\d.]+-linux)"_s);
        static const QRegularExpression Downloads(uR"((?<= )/tmp\b)"_s);
        for (const ProcedureCommand &command : commands) {
            QString text = command.run;
            text.replace(Downloads, path(u"down"_s)).replace(u"/opt/mattermost"_s, path(u"opt/mattermost"_s));
            text.replace(Archive, u"mattermost-10.12.0-linux"_s);
            text.replace(u"mattermost:mattermost"_s, u"%1:%2"_s.arg(::geteuid()).arg(::getegid()));
            if (command.host == u"node1" && !text.contains(u"wget ") && !text.contains(u"sha256sum "))
                run(text);
        }
    }
};
INSTANTIATE_TEST_SUITE_P(Release, FormerSteps, testing::ValuesIn(releasesSince("0.1.0", "0.6.0")), releaseName);

TEST_P(FormerSteps, ASwitchThatWasCutOffIsFinishedOrUndone)
{
    const QString journal = files.copy(u"half-done.journal"_s);
    const auto former = rolloutFrom(Journal::read(journal).value()).value().plan;
    const auto rollout = Rollout::continueFrom(journal, cluster(), clock, {});
    const ProcedurePlan own =
        ProcedureBook::builtIn(u"mattermost"_s).value().plan(cluster(), rollout.value()->state().plan->request).value();
    const std::span was(former->step(u"node1.replace"_s)->commands);
    const ProcedureStep &step = *own.step(u"node1.replace"_s);

    for (std::size_t done = 0; done < was.size(); ++done) {
        for (const bool finishes : {true, false}) {
            run(u"rm -rf opt/* storage down/*"_s);
            packRelease();
            install();
            run(u"mv 'opt/matter most' opt/mattermost"_s);
            const QMap<QString, QByteArray> before = installation(u"opt/mattermost"_s);
            m_mayFail = true;
            runHere(former->step(u"all.prepare"_s)->commands);
            runHere(was.first(done));
            program(u"cp"_s, "exit 1\n");
            runHere(was.subspan(done, 1));
            run(u"rm bin/cp"_s);
            m_mayFail = false;
            if (finishes) {
                runHere(step.commands);
                EXPECT_EQ(content(u"opt/mattermost/bin/mattermost"_s), server("10.12.0")) << done;
                EXPECT_EQ(content(u"opt/mattermost/client/root.html"_s), "new") << done;
            }
            runHere(step.back.commands);
            QMap<QString, QByteArray> after = installation(u"opt/mattermost"_s);
            after.removeIf([](const auto &file) { return file.key().endsWith(u"/.keep"); }); // some copied the vendor's
            EXPECT_EQ(after, before) << done;
        }
    }
}

} // namespace
} // namespace rollcall::test
