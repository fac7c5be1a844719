// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What the guide page shows of the search for a plugin: the candidates before a test, and the ways on after it.
#include "guide/plan/PluginSearch.h"
#include "guide/rollout/PluginTest.h"
#include "ui/models/guide/GuideSections.h"
#include "ui/models/guide/GuideWords.h"

#include <QCoreApplication>

namespace rollcall::guide_sections {

using namespace Qt::StringLiterals;

namespace {

struct GuidePlugins
{
    Q_DECLARE_TR_FUNCTIONS(GuidePlugins)
};

} // namespace

GuideSection candidates(const GuideDraft &draft)
{
    const std::shared_ptr<const PluginSearch> &search = draft.prepared()->plugins;
    if (!search)
        return {};
    GuideSection section{
        .id = u"candidates"_s,
        .heading = search->hook.isEmpty() ? GuidePlugins::tr("Enabled plugins")
                                          : GuidePlugins::tr("Which plugin holds the goroutines?"),
        .note = search->hook.isEmpty()
                    ? QString()
                    : GuidePlugins::tr("They wait in %1, and their stacks do not name the plugin. Test one at a time.")
                          .arg(Wording::plain(search->hook))};
    for (const PluginSearch::Candidate &each : search->candidates) {
        const bool isChosen = each.id == draft.prepared()->stage.values.value(PluginKey);
        QStringList reasons;
        std::ranges::transform(search->reasonsFor(each, draft.state()->utc), std::back_inserter(reasons),
                               guide_words::text);
        GuideRow &row =
            section.rows.emplace_back(GuideRow{.id = each.id,
                                               .text = Wording::plain(u"%1 %2"_s.arg(each.id, each.version), 200),
                                               .label = u"%1."_s.arg(section.rows.size() + 1),
                                               .aside = isChosen ? GuidePlugins::tr("chosen") : QString(),
                                               .isCurrent = isChosen});
        if (!reasons.isEmpty())
            row.details << reasons.join(u' ');
        if (!isChosen)
            row.actions = {{u"disable-plugin"_s, GuidePlugins::tr("Choose This One"), {}, true}};
    }
    return section;
}

void offerNextPlugin(GuideSection &result, const RolloutState &state)
{
    const std::optional<PluginTest> test = PluginTest::of(state);
    if (test && !test->next.isEmpty() && state.plan->isRollback() && state.phase == RolloutPhase::Completed) {
        result.rows.back().id = test->next;
        result.rows.back().actions = {
            {u"disable-plugin"_s, GuidePlugins::tr("Test %1…").arg(Wording::plain(test->next, 60))}};
    }
}

} // namespace rollcall::guide_sections
