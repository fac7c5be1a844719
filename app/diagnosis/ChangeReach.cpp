// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ChangeReach.h"

#include "diagnosis/ProblemQuotes.h"
#include "health/model/ActivityCauses.h"
#include "health/model/HostRows.h"
#include "health/model/KnownCauses.h"
#include "health/model/LogAxes.h"
#include "health/model/PartKind.h"
#include "health/model/PartSubject.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Whether the finding says that something fails, but not why.
bool isMereSymptom(const Finding &finding)
{
    static constexpr std::array codes{Code::ActivityFailing,  Code::ActivitySlow,  Code::ErrorsHigh,
                                      Code::ErrorsAbovePeers, Code::AuthForbidden, Code::AnswerUnexpected,
                                      Code::LogRepeatedError, Code::LogKnownError, Code::ConfigMismatch};
    const std::optional<Code> logged = finding.evidence->loggedCode();
    return (isFailedRequest(finding) || std::ranges::count(codes, finding.code) > 0) &&
           (!logged || std::ranges::count(codes, *logged) > 0);
}

bool settingMatches(const QString &key, const QJsonValue &pattern)
{
    return rowFits({{u"when"_s, QJsonObject{{u"key"_s, u".*(?:%1).*"_s.arg(pattern.toString())}}}}, {{u"key"_s, key}});
}

} // namespace

ChangeReach::ChangeReach(const ClusterState &state, const Problem &problem)
    : m_reason(partReasonIn(*problem.cause().evidence).value(u"id").toString())
{
    const Finding &cause = problem.cause();
    const PartSubject part = PartSubject::of(cause);
    m_topics << codeName(cause.code) << cause.evidence->loggedCode().transform(codeName).value_or(QString());
    if (problem.part)
        m_topics << problem.part->kind << problem.part->kind + u' ' + m_reason;
    else if (!activityNamed(m_reason))
        m_topics << m_reason;
    m_words = part.instance;
    for (const EvidencePtr &each : {cause.evidence, cause.evidence->log->evidence}) {
        const Evidence::Said &said = each->said;
        m_words +=
            u'\n' +
            QStringList{*said.logged, *said.message, *said.error, *said.detail, *said.got, *each->logged.settings}.join(
                u'\n');
        if ((!problem.part || problem.part->isEach) && cause.code != Code::PluginMismatch)
            m_words += u'\n' + *each->subject.plugin;
    }
    if (problem.part || !isMereSymptom(cause))
        return;
    for (const auto *findings : {&problem.roots, &problem.effects})
        std::ranges::for_each(*findings, std::bind_front(&ChangeReach::addSymptom, this));
    // The other errors of that time may belong to another problem.
    if (m_topics.contains(u"requests"_s) && diagnosisOf(state)->problems.size() == 1) {
        for (const ServerQuote &quote : quotesOf(state, problem))
            m_words += u'\n' + quote.text;
    }
}

void ChangeReach::addSymptom(const Finding &finding)
{
    const Evidence &evidence = *finding.evidence;
    if (familyOf(finding.code) == Family::Logs) {
        m_topics << u"errors"_s << logFeature(*evidence.logged.feature).activity;
        return;
    }
    // The proxy found no node, which is not the work of a setting.
    if (evidence.users.proxyStatus == 502 || evidence.users.proxyStatus == 503)
        return;
    if (finding.code == Code::ErrorsHigh || finding.code == Code::ErrorsAbovePeers)
        m_topics << u"requests"_s << u"server errors"_s;
    if (finding.code == Code::ActivityFailing)
        m_failing << *evidence.subject.activity;
    if (finding.code == Code::ActivitySlow)
        m_topics << u"slow"_s;
    for (const Activity &activity : allActivities()) {
        const QString probe = activity.row[u"probes"][0].toString(u"?"_s);
        if (evidence.subject.activity == activity.id ||
            evidence.answer.probes->contains(QString(u"canary."_s + probe)) ||
            (isFailedRequest(finding) && evidence.subject.probe.valueOr(u"file"_s) == probe))
            m_topics << activity.id << u"requests"_s;
    }
}

bool ChangeReach::touches(const QJsonValue &topics) const
{
    return std::ranges::any_of(topics.toVariant().toStringList(),
                               [this](const QString &each) { return m_topics.contains(each); });
}

bool ChangeReach::names(const QString &word) const
{
    return m_words.contains(word) &&
           m_words.contains(QRegularExpression(uR"((?<![\w-])%1(?![\w-]))"_s.arg(QRegularExpression::escape(word))));
}

ChangeReach::Fit ChangeReach::fitOfSetting(const QString &key, const QString &value) const
{
    static const QRegularExpression compound(u"[A-Z].*[A-Z].*[a-z]|[a-z][A-Z]"_s);
    const QJsonValue data = causeData(u"changes");
    if (key.isEmpty())
        return touches(data[u"hidden"]) ? Fit::Broad : Fit::None;
    if (key.startsWith(u"PluginSettings.Plugins."))
        return key.count(u'.') < 3 ? Fit::None : fitOf({.plugin = key.section(u'.', 2, -2), .isEnabled = true});
    if (settingMatches(key, data[u"harmless"]) || (data[u"connection"][u"reasons"].toArray().contains(m_reason) &&
                                                   !settingMatches(key, data[u"connection"][u"settings"])))
        return Fit::None;
    // A single word, such as Enable, may stand in any message.
    if (const QString name = key.section(u'.', -1); names(name.contains(compound) ? name : key))
        return Fit::Named;
    QStringList reached;
    for (const QJsonValue row : data[u"settings"].toArray()) {
        if (settingMatches(key, row[u"match"]))
            reached += row[u"touches"].toVariant().toStringList();
    }
    if (reached.isEmpty())
        return m_failing.isEmpty() ? Fit::None : Fit::Unlisted;
    // What breaks only uploads does not explain why reading fails too.
    if (!reached.contains(u"requests") &&
        std::ranges::any_of(m_failing, [&reached](const QString &each) { return !reached.contains(each); }))
        return Fit::None;
    for (const QJsonValue row : data[u"settings"].toArray()) {
        if (touches(row[u"touches"]) && settingMatches(key, row[u"match"]))
            return value.size() > 5 && names(value)      ? Fit::Named
                   : row[u"touches"][0] == "requests"_L1 ? Fit::Broad
                                                         : Fit::Narrow;
    }
    return Fit::None;
}

ChangeReach::Fit ChangeReach::fitOf(const SuspectedChange &change) const
{
    if (const double from = change.from->toDouble();
        from > 0 && change.to->toDouble() > from && settingMatches(*change.setting, causeData(u"changes")[u"limits"]))
        return Fit::None;
    if (change.setting)
        return fitOfSetting(*change.setting, *change.to);
    if (change.plugin && names(*change.plugin))
        return Fit::Named;
    const QJsonValue data = causeData(u"changes");
    if (data[u"connection"][u"reasons"].toArray().contains(m_reason))
        return Fit::None;
    const bool isOn = change.isEnabled.value_or(!change.to->isEmpty());
    return touches(data[change.isOfVersion ? "version"_L1
                        : isOn             ? "plugin"_L1
                                           : "pluginOff"_L1])
               ? Fit::Broad
               : Fit::None;
}

} // namespace rollcall
