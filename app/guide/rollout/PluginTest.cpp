// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/PluginTest.h"

#include "guide/plan/PluginSearch.h"

#include <QCoreApplication>
#include <QJsonDocument>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView PluginTestKey("pluginTest");

GuideText evidenceOfTest(const RolloutState &state)
{
    const ProcedurePlan &plan = *state.plan;
    if (plan.isRollback())
        return GuideText::fromJson(QJsonDocument::fromJson(plan.request.values.value(PluginTestKey).toUtf8()).object());
    if (state.phase != RolloutPhase::Completed)
        return {};
    for (const auto &[id, memory] : state.gates) {
        if (const Gate *gate = plan.gate(id); gate && gate->kind == GateKind::CallsJudged)
            return memory.evidence;
    }
    return guideText(QT_TRANSLATE_NOOP("Wording", "A restart ends every goroutine, so this does not show whether "
                                                  "{plugin} held them. See whether the leak returns."),
                     {{u"plugin"_s, plan.request.values.value(PluginKey)}});
}

} // namespace

std::optional<PluginTest> PluginTest::of(const RolloutState &state)
{
    const ProcedureRequest &request = state.plan->request;
    const GuideText evidence = request.kind().disablesPlugin() ? evidenceOfTest(state) : GuideText();
    if (evidence.isEmpty())
        return std::nullopt;
    PluginTest test{request.values.value(PluginKey), PluginCalls::outcomeOf(evidence), evidence};
    if (test.hasCleared())
        test.next = request.values.value(NextPluginKey);
    return test;
}

void PluginTest::keepIn(ProcedureRequest &request) const
{
    request.values.insert(PluginTestKey,
                          QString::fromUtf8(QJsonDocument(evidence.toJson()).toJson(QJsonDocument::Compact)));
}

GuideText PluginTest::headline() const
{
    return guideText(outcome == PluginCalls::Outcome::Released
                         ? QT_TRANSLATE_NOOP("Wording", "Disabling {plugin} released the goroutines.")
                     : hasCleared() ? QT_TRANSLATE_NOOP("Wording", "Disabling {plugin} did not release the goroutines.")
                                    : QT_TRANSLATE_NOOP("Wording", "{plugin} is disabled."),
                     {{u"plugin"_s, plugin}});
}

GuideText PluginTest::advice() const
{
    const char *text =
        outcome == PluginCalls::Outcome::Released
            ? QT_TRANSLATE_NOOP("Wording",
                                "Leave it disabled until you know what it waited for, or have a fixed version.")
        : !hasCleared() ? QT_TRANSLATE_NOOP("Wording", "It stays disabled until you roll back.")
        : next.isEmpty()
            ? QT_TRANSLATE_NOOP("Wording", "Roll back to enable it again. No other plugin is left to test.")
            : QT_TRANSLATE_NOOP("Wording", "Roll back to enable it again. The next candidate is {next}.");
    return guideText(text, {{u"next"_s, next}});
}

} // namespace rollcall
