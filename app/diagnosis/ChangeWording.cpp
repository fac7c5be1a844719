// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ChangeWording.h"
#include "base/Utc.h"
#include "health/model/EvidenceJson.h"
#include "health/wording/ChangePhrases.h"
#include "health/wording/Phrases.h"
#include <algorithm>
#include <span>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

const char *templateOf(const HistoryEvent &event)
{
    const auto lacks = [&event](QLatin1StringView key) { return event.facts.value(key).toString().isEmpty(); };
    switch (event.kind) {
    case HistoryEvent::Kind::Restart:
        return QT_TRANSLATE_NOOP("Wording", "{nodes} restarted");
    case HistoryEvent::Kind::VersionChange:
        return QT_TRANSLATE_NOOP("Wording", "{nodes}: version {from} became {to}");
    case HistoryEvent::Kind::ConfigChange:
        return event.facts.contains("keys"_L1) ? QT_TRANSLATE_NOOP("Wording", "{nodes}: {keys} changed")
                                               : QT_TRANSLATE_NOOP("Wording", "{nodes}: configuration changed");
    case HistoryEvent::Kind::PluginChange:
        if (lacks("from"_L1))
            return QT_TRANSLATE_NOOP("Wording", "{nodes}: plugin {plugin} {to} was installed");
        return lacks("to"_L1) ? QT_TRANSLATE_NOOP("Wording", "{nodes}: plugin {plugin} was removed")
                              : QT_TRANSLATE_NOOP("Wording", "{nodes}: plugin {plugin} went from {from} to {to}");
    case HistoryEvent::Kind::GuidedStep:
        return event.facts.value("step"_L1) == "drain"_L1
                   ? QT_TRANSLATE_NOOP("Wording", "The guide reached the step that drains {nodes}")
                   : QT_TRANSLATE_NOOP("Wording", "The guide began its work on {nodes}");
    case HistoryEvent::Kind::Failover:
        return event.facts.contains("moved"_L1)
                   ? QT_TRANSLATE_NOOP("Wording", "Failover: {nodes} now leads to a new primary")
                   : QT_TRANSLATE_NOOP("Wording", "Failover: {nodes} became the primary");
    case HistoryEvent::Kind::PodReplaced:
        return QT_TRANSLATE_NOOP("Wording", "{nodes}: {to} replaced {from}");
    default:
        return nullptr;
    }
}

/// Whether another event says why the configuration's hash changed.
bool isSaidBetter(const HistoryEvent &event, const std::vector<HistoryEvent> &events)
{
    constexpr qint64 Together = 60'000;
    return event.isOnlyOfHash() && std::ranges::any_of(events, [&event](const HistoryEvent &other) {
               return std::abs(other.at - event.at) < Together && other.explainsHashOf(event.target);
           });
}

QString undatedText(const HistoryEvent &event, const QString &targets, const Phrases &phrases)
{
    const char *text = templateOf(event);
    if (!text)
        return {};
    QJsonObject change = event.facts;
    if (const QJsonValue key = event.facts[u"keys"][0], values = event.facts[u"values"][key.toString()];
        values[0].isString() && values[1].isString() && event.facts[u"keys"][1].isUndefined())
        change = {{u"setting"_s, key}, {u"from"_s, values[0]}, {u"to"_s, values[1]}};
    if (change.contains(u"setting") || change.contains(u"enabled"))
        return phrases.say({QT_TRANSLATE_NOOP("Wording", "{clause}: {why}")},
                           {{"clause", targets}, {"why", changeClause(phrases, *suspectedChangeFrom(change))}});
    const auto fact = [&event](const char *key) {
        return Argument{key, Wording::plain(event.facts.value(QLatin1StringView(key)).toString(), 80)};
    };
    return phrases.say({text}, {{"nodes", targets},
                                fact("from"),
                                fact("to"),
                                fact("plugin"),
                                {"keys", phrases.list(namesIn(event.facts.value("keys"_L1)), 3)}});
}

} // namespace

QString changeText(const HistoryEvent &event, const QString &targets, const Wording &wording)
{
    const Phrases phrases(wording.language(), nullptr);
    QString text = undatedText(event, targets, phrases);
    if (text.isEmpty() || !event.isSeenLate())
        return text;
    return phrases.say({QT_TRANSLATE_NOOP("Wording", "{change} (seen then; it may be up to {span} older)")},
                       {{"change", text}, {"span", phrases.duration(Milliseconds(event.at - event.notBefore))}});
}

QString incidentReason(const HistoryEvent &event, const Wording &wording)
{
    const QString code = event.facts[u"code"].toString();
    const auto known = codeFromName(code);
    if (!known)
        return Wording::plain(code, 120);
    Finding finding;
    finding.code = *known;
    finding.severity = severityFromName(event.facts[u"severity"].toString()).value_or(Severity::Warning);
    finding.evidence = evidenceFrom(event.facts[u"evidence"].toObject());
    return wording.shortReason(finding);
}

std::vector<ChangeLine> changeLines(const std::vector<HistoryEvent> &events, const Wording &wording)
{
    constexpr std::size_t Most = 10;

    std::vector<std::pair<const HistoryEvent *, QStringList>> groups;
    for (const HistoryEvent &event : events) {
        if (isSaidBetter(event, events))
            continue;
        // A setting or plugin changes everywhere at once, but each node is asked at its own time.
        const bool isShared =
            event.kind == HistoryEvent::Kind::ConfigChange || event.kind == HistoryEvent::Kind::PluginChange;
        const qint64 together = isShared ? 120'000 : 2000;
        const auto like = std::ranges::find_if(groups, [&](const auto &group) {
            return group.first->kind == event.kind && event.kind != HistoryEvent::Kind::Failover &&
                   event.at - group.first->at < together && group.first->facts == event.facts &&
                   !group.second.contains(event.target);
        });
        (like == groups.end() ? groups.emplace_back(&event, QStringList()) : *like).second.append(event.target);
    }
    std::vector<ChangeLine> lines;
    for (const auto &[event, targets] : std::span(groups).last(std::min(groups.size(), Most)))
        lines.push_back({QDateTime::fromMSecsSinceEpoch(event->at, Utc),
                         changeText(*event, Phrases(wording.language(), nullptr).list(targets), wording)});
    return lines;
}

} // namespace rollcall
