// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Entry.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/Groups.h"
#include "health/wording/Reasons.h"

#include <QCoreApplication>
#include <QJsonArray>

namespace rollcall {

/// The texts of a plugin that differs between nodes, or has failed.
class PluginTexts
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static QString pluginState(const FindingText &s, const QString &state)
    {
        static constexpr std::array words{QT_TR_NOOP("not running"),    QT_TR_NOOP("starting"),
                                          QT_TR_NOOP("running"),        QT_TR_NOOP("failed to start"),
                                          QT_TR_NOOP("keeps crashing"), QT_TR_NOOP("stopping")};
        const auto known = state.toUInt();
        return known < words.size() ? s.say({words[known]}) : state;
    }

    static QString plugin(const FindingText &s)
    {
        if (!s.has(u"missing"))
            return pluginSpread(s);
        const Argument name{"plugin", s.word(u"plugin", 64)};
        const bool isRare = s.names(u"installed").size() < s.names(u"missing").size();
        const QString presence = s.say({s.count() == 0 ? QT_TR_NOOP("plugin {plugin} is missing on some nodes")
                                        : isRare       ? QT_TR_NOOP("plugin {plugin} is installed only on {installed}")
                                                       : QT_TR_NOOP("plugin {plugin} is missing on {missing}")},
                                       {name});
        return s.has(u"versions") || s.has(u"states") ? s.phrases().joined({presence, pluginSpread(s)}) : presence;
    }

    static QString pluginSpread(const FindingText &s)
    {
        const Argument name{"plugin", s.word(u"plugin", 64)};
        if (s.count() == 0) // reported only by cluster ids that match no node
            return s.has(u"versions")
                       ? s.say({QT_TR_NOOP("plugin {plugin} has different versions on different nodes")}, {name})
                       : s.say({QT_TR_NOOP("plugin {plugin} is in different states on different nodes")}, {name});
        if (s.has(u"versions"))
            return s.say({QT_TR_NOOP("plugin {plugin} has different versions: {versions}")},
                         {name, {"versions", Groups(s, u"versions").listed()}});
        const Evidence::Compared &compared = s.finding().evidence->compared;
        Evidence::Compared::Groups states;
        for (const auto &[number, nodes] : compared.states->asKeyValueRange())
            states.insert(pluginState(s, number), nodes);
        const auto majority = compared.majority->transform([&s](const QString &each) { return pluginState(s, each); });
        const Evidence inWords{.compared = {.states = states, .majority = majority}};
        const Finding finding{s.code(), Severity::Warning, {}, inWords, {}};
        const FindingText same(s.phrases(), finding, s.nodes());
        return s.say({QT_TR_NOOP("plugin {plugin} is in different states: {states}")},
                     {name, {"states", Groups(same, u"states").listed()}});
    }

    static QString pluginBrief(const FindingText &s)
    {
        return s.say({QT_TR_NOOP("plugin {plugin} differs")}, {{"plugin", s.word(u"plugin", 30)}});
    }

    static QString pluginFailed(const FindingText &s)
    {
        const bool crashes = s.number(u"state") == 4;
        Text text{crashes ? QT_TR_NOOP("plugin {plugin} keeps crashing on {nodes}")
                          : QT_TR_NOOP("plugin {plugin} failed to start on {nodes}")};
        if (s.count() == 0)
            text = {crashes ? QT_TR_NOOP("plugin {plugin} keeps crashing")
                            : QT_TR_NOOP("plugin {plugin} failed to start")};
        else if (s.count() > 1 && s.nodes().size() == s.phrases().file()->nodes.size())
            text = {crashes ? QT_TR_NOOP("plugin {plugin} keeps crashing on all nodes")
                            : QT_TR_NOOP("plugin {plugin} failed to start on all nodes")};
        return withWords(s, s.say(text, {{"plugin", s.word(u"plugin", 64)}}), s.word(u"error", 160));
    }

    static QString pluginFailedBrief(const FindingText &s)
    {
        return s.say({QT_TR_NOOP("plugin {plugin} failed")}, {{"plugin", s.word(u"plugin", 30)}});
    }

    static constexpr StepText otherPlugin[] = {
        {QT_TR_NOOP("Compare the plugins in the file store with those on {peer}.\nDifferent plugins: the nodes do not "
                    "share one file store; the same plugins: go to the next step."),
         "ls -l {installPath}/data/plugins",
         Where::Node,
         {docs::Availability, "Plugins and High Availability"}},
        {QT_TR_NOOP("Its log names the reason: a signature, no space, or the rights."), serviceCommand::Log,
         Where::Node},
        {QT_TR_NOOP("Restart {node}: it fetches its plugins when it starts, and cuts its users off."),
         serviceCommand::Restart, Where::Node},
    };
    static constexpr StepText crashingPlugin[] = {
        {QT_TR_NOOP("Its log says why it does not run there."), otherPlugin[1].command, Where::Node},
        {QT_TR_NOOP("Switch the plugin off and on again. This affects all nodes, and interrupts what it does."),
         "mmctl plugin disable {plugin} && mmctl plugin enable {plugin}",
         Where::Here,
         {docs::Plugins, "Enable or disable a plugin"}},
    };
    static constexpr StepText deniedPlugin[] = {
        {QT_TR_NOOP(
            "On {node}, give the plugins folder to {serviceUser}, and make sure that it is not mounted with noexec.")},
        crashingPlugin[1]};
    static Steps failedPluginAdvice(const AdviceContext &s)
    {
        return s.word(u"error").contains(u"permission denied") ? Steps(deniedPlugin) : crashingPlugin;
    }
    static Steps pluginAdvice(const AdviceContext &s)
    {
        return s.has(u"states") && !s.has(u"versions") && !s.has(u"missing") ? Steps(crashingPlugin) : otherPlugin;
    }
};

} // namespace rollcall
