// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/CoverageWording.h"

#include "cluster/ProductProfile.h"
#include "health/model/SiteShape.h"
#include "health/tracking/activities/ActivityLedger.h"
#include "health/wording/Phrases.h"
#include "health/wording/summary/Coverage.h"

#include <QCoreApplication>
#include <QJsonObject>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Also its name in the report.
const char *nameOf(Aspect aspect)
{
    switch (aspect) {
    case Aspect::Health:
        return QT_TRANSLATE_NOOP("Wording", "health");
    case Aspect::Version:
        return QT_TRANSLATE_NOOP("Wording", "version");
    case Aspect::Membership:
        return QT_TRANSLATE_NOOP("Wording", "membership");
    case Aspect::Configuration:
        return QT_TRANSLATE_NOOP("Wording", "configuration");
    case Aspect::Metrics:
        return QT_TRANSLATE_NOOP("Wording", "metrics");
    case Aspect::Proxy:
        return QT_TRANSLATE_NOOP("Wording", "proxy");
    case Aspect::Database:
        return QT_TRANSLATE_NOOP("Wording", "database");
    case Aspect::Jobs:
        return QT_TRANSLATE_NOOP("Wording", "jobs");
    case Aspect::Logs:
        return QT_TRANSLATE_NOOP("Wording", "logs");
    case Aspect::AccessLog:
        return QT_TRANSLATE_NOOP("Wording", "access log");
    }
    Q_UNREACHABLE();
}

struct Explanation
{
    const char *reason;
    const char *remedy = nullptr; ///< null: there is nothing to do, or a finding has the advice
};

const char *metricsRemedyOf(const ClusterState &state)
{
    const bool hasPprof = std::ranges::any_of(state.targets, [](const TargetStatePtr &each) {
        return each->settings.isNode() && profileOf(each->settings.product).hasEnhancedPing;
    });
    return hasPprof ? QT_TRANSLATE_NOOP(
                          "Wording",
                          "enable them on the server and open their port, where Go's pprof also serves goroutine dumps")
                    : QT_TRANSLATE_NOOP("Wording", "enable them on the server and open their port");
}

Explanation accessLogExplanation(const AccessFact &reading)
{
    using enum AccessFact::Status;
    const AccessFact::Status status = reading.status;
    if (status == Sampled)
        return {QT_TRANSLATE_NOOP("Wording", "sampled, so some requests were not counted")};
    if (status == Off && reading.hasOnlyErrors)
        return {QT_TRANSLATE_NOOP("Wording", "the log has next to no successes, so it may hold only errors"),
                QT_TRANSLATE_NOOP("Wording", "let the proxy log all requests, or set proxy.accessLog")};
    if (status == Off)
        return {QT_TRANSLATE_NOOP("Wording", "the proxy does not log all requests"),
                QT_TRANSLATE_NOOP("Wording", "switch its access log on, or set proxy.accessLog")};
    if (status == NotFound)
        return {QT_TRANSLATE_NOOP("Wording", "no log was found"),
                QT_TRANSLATE_NOOP("Wording", "set proxy.accessLog to its path")};
    if (status == NotUnderstood)
        return {QT_TRANSLATE_NOOP("Wording", "the format is not understood"),
                QT_TRANSLATE_NOOP("Wording", "set proxy.accessLog.format")};
    if (status == NoAccess)
        return {QT_TRANSLATE_NOOP("Wording", "access denied"),
                QT_TRANSLATE_NOOP("Wording", "add the user to the log's group, usually adm or docker")};
    if (status == NotAgreed)
        return {QT_TRANSLATE_NOOP("Wording", "its commands are not agreed yet"),
                QT_TRANSLATE_NOOP("Wording", "agree on the Setup page, or run rollcall trust")};
    return {QT_TRANSLATE_NOOP("Wording", "no usable answer")};
}

Explanation explanationOf(const ClusterState &state, const Coverage &coverage)
{
    const bool isMetrics = coverage.aspect == Aspect::Metrics;
    if (isMetrics && coverage.gap != Gap::SwitchedOff && isFreeServer(state))
        return {QT_TRANSLATE_NOOP("Wording", "they need a licence")};
    switch (coverage.gap.value_or(Gap::NotAskedYet)) {
    case Gap::NoToken:
        return {QT_TRANSLATE_NOOP("Wording", "no token"), QT_TRANSLATE_NOOP("Wording", "add one to the cluster file")};
    case Gap::NoLogin:
        return {QT_TRANSLATE_NOOP("Wording", "no login"), QT_TRANSLATE_NOOP("Wording", "add one to the cluster file")};
    case Gap::NoDatabaseLogin:
        return {QT_TRANSLATE_NOOP("Wording", "no login, so only reachability"),
                QT_TRANSLATE_NOOP("Wording", "add database.login to the cluster file")};
    case Gap::SecretWithheld:
        return {QT_TRANSLATE_NOOP("Wording", "a secret was not sent"), QT_TRANSLATE_NOOP("Wording", "see the finding")};
    case Gap::NotSent:
        return {QT_TRANSLATE_NOOP("Wording", "cannot be asked from here")};
    case Gap::Rejected:
        return {QT_TRANSLATE_NOOP("Wording", "credentials rejected"), QT_TRANSLATE_NOOP("Wording", "see the finding")};
    case Gap::Forbidden:
        return {QT_TRANSLATE_NOOP("Wording", "access denied"),
                coverage.aspect >= Aspect::Jobs ? nullptr : QT_TRANSLATE_NOOP("Wording", "see the finding")};
    case Gap::NotOffered:
        return {QT_TRANSLATE_NOOP("Wording", "not offered by the server"),
                isMetrics ? metricsRemedyOf(state) : nullptr};
    case Gap::SwitchedOff:
        // Discovery does that for a server at its public address, also when there is no file.
        if (state.file->nodes.size() == 1 && state.file->nodes.front().url == state.file->publicUrl)
            return {QT_TRANSLATE_NOOP("Wording", "not asked through the proxy")};
        return {QT_TRANSLATE_NOOP("Wording", "switched off in the cluster file")};
    case Gap::NoUsableAnswer:
        return {QT_TRANSLATE_NOOP("Wording", "no usable answer"), isMetrics ? metricsRemedyOf(state) : nullptr};
    case Gap::NoMembers:
        return {QT_TRANSLATE_NOOP("Wording", "no other member is listed")};
    case Gap::NoPrimary:
        return {QT_TRANSLATE_NOOP("Wording", "lag is unknown without the primary"),
                std::ranges::count(state.findings, Code::DatabaseReplicaDisconnected, &Finding::code) > 0
                    ? QT_TRANSLATE_NOOP("Wording", "see the finding")
                    : QT_TRANSLATE_NOOP("Wording", "add it to database.servers")};
    case Gap::PartUnreadable:
        return {QT_TRANSLATE_NOOP("Wording", "some parts cannot be read")};
    case Gap::NoLagUnit:
        return {QT_TRANSLATE_NOOP("Wording", "the unit of the replica lag is unknown"),
                QT_TRANSLATE_NOOP("Wording", "add database.lagUnit to the cluster file")};
    case Gap::NoPublicUrl:
        return {QT_TRANSLATE_NOOP("Wording", "no public address"),
                QT_TRANSLATE_NOOP("Wording", "add publicUrl to the cluster file")};
    case Gap::NoLogAccess:
        return {QT_TRANSLATE_NOOP("Wording", "not readable over the API"),
                QT_TRANSLATE_NOOP("Wording", "add an ssh login and agree to its commands")};
    case Gap::LinesMissed:
        return {QT_TRANSLATE_NOOP("Wording", "some lines were missed"),
                QT_TRANSLATE_NOOP("Wording", "log less, or shorten rules.logInterval")};
    case Gap::AccessLogStatus:
        return accessLogExplanation(state.target(state.file->proxyId()).facts.accessLog.orEmpty());
    case Gap::OnDemand:
        return {QT_TRANSLATE_NOOP("Wording", "only read on demand")};
    case Gap::NoNodeAnswers:
        return {QT_TRANSLATE_NOOP("Wording", "no node answers")};
    case Gap::NotAskedYet:
        break;
    }
    return {QT_TRANSLATE_NOOP("Wording", "not asked yet")};
}

QString lineOfGaps(const Wording &wording, const ClusterState &state, const std::vector<Coverage> &covered,
                   bool hasRemedies)
{
    if (state.isFirstSweep || state.isOffline)
        return {};
    const Phrases phrases(wording.language(), state.file.get());
    std::vector<std::pair<QString, QStringList>> groups; // aspects with the same explanation
    for (const Coverage &coverage : covered) {
        if (!coverage.gap)
            continue;
        const Explanation explanation = explanationOf(state, coverage);
        QString why = phrases.text({explanation.reason});
        // Setup cannot mend these by itself.
        if (explanation.remedy && (hasRemedies || coverage.aspect == Aspect::Metrics ||
                                   coverage.gap == Gap::NoLagUnit || coverage.gap == Gap::LinesMissed))
            why = phrases.say({QT_TRANSLATE_NOOP("Wording", "{reason}: {remedy}")},
                              {{"reason", why}, {"remedy", phrases.text({explanation.remedy})}});
        if (coverage.gap == Gap::AccessLogStatus && hasRemedies)
            why = accessLogNote(state.target(state.file->proxyId()).facts.accessLog.orEmpty(), wording);
        if (!coverage.parts.isEmpty()) {
            const QString unread = phrases.say({QT_TRANSLATE_NOOP("Wording", "parts that cannot be read: {parts}")},
                                               {{"parts", phrases.list(coverage.parts, coverage.parts.size())}});
            why = coverage.gap == Gap::PartUnreadable ? unread : phrases.joined({why, unread});
        }
        QString what = phrases.text({nameOf(coverage.aspect)});
        if (!coverage.nodes.empty())
            what = phrases.say({QT_TRANSLATE_NOOP("Wording", "{aspect} of {nodes}")},
                               {{"aspect", what}, {"nodes", phrases.names(coverage.nodes, 3)}});
        if (!coverage.jobTypes.isEmpty())
            what = phrases.say({QT_TRANSLATE_NOOP("Wording", "jobs of type {types}")},
                               {{"types", phrases.list(coverage.jobTypes)}});
        const auto group = std::ranges::find(groups, why, &std::pair<QString, QStringList>::first);
        if (group == groups.end())
            groups.emplace_back(why, QStringList{what});
        else
            group->second.append(what);
    }
    QStringList clauses;
    for (const auto &[why, aspects] : groups)
        clauses.append(phrases.say({QT_TRANSLATE_NOOP("Wording", "{clause} ({words})")},
                                   {{"clause", phrases.list(aspects, aspects.size())}, {"words", why}}));
    if (const QString blind = blindSpotOf(state, state.file->product, phrases); hasRemedies && !blind.isEmpty())
        clauses.append(blind);
    if (clauses.isEmpty())
        return {};
    return phrases.say({QT_TRANSLATE_NOOP("Wording", "Not checked: {gaps}.")}, {{"gaps", phrases.joined(clauses)}});
}

} // namespace

QString blindSpotOf(const ClusterState &state, const QString &product, const Phrases &phrases)
{
    const QByteArray &text = profileOf(product).blindSpot;
    return text.isEmpty() || (state.activities && state.activities->log) ? QString() : phrases.text({text.constData()});
}

QString coverageLine(const Wording &wording, const ClusterState &state)
{
    return lineOfGaps(wording, state, coverageOf(state), true);
}

QString gapsLine(const Wording &wording, const ClusterState &state, const std::vector<Coverage> &covered)
{
    return lineOfGaps(wording, state, covered, false);
}

QString uncheckedNames(const Wording &wording, const ClusterState &state, const std::vector<Coverage> &covered)
{
    const Phrases phrases(wording.language(), state.file.get());
    QStringList names;
    for (const Coverage &coverage : covered) {
        if (coverage.gap)
            names << phrases.text({nameOf(coverage.aspect)});
    }
    return names.isEmpty() ? QString() : phrases.list(names, 3);
}

QString gapReason(const Wording &wording, const ClusterState &state, const Coverage &coverage)
{
    return Phrases(wording.language(), state.file.get()).text({explanationOf(state, coverage).reason});
}

QString accessLogNote(const AccessFact &reading, const Wording &wording)
{
    if (reading.status == AccessFact::Status::Unread || reading.status == AccessFact::Status::Read)
        return {};
    const Phrases phrases(wording.language(), nullptr);
    const Explanation explanation = accessLogExplanation(reading);
    QString note = phrases.text({explanation.reason});
    if (const QString detail = Wording::plain(reading.detail, 300); !detail.isEmpty())
        note = phrases.say({QT_TRANSLATE_NOOP("Wording", "{clause} ({words})")}, {{"clause", note}, {"words", detail}});
    if (!explanation.remedy)
        return note;
    return phrases.say({QT_TRANSLATE_NOOP("Wording", "{reason}: {remedy}")},
                       {{"reason", note}, {"remedy", phrases.text({explanation.remedy})}});
}

QJsonArray coverageJson(const ClusterState &state)
{
    const auto orNull = [](const char *text) { return text ? QJsonValue(QLatin1StringView(text)) : QJsonValue(); };
    QJsonArray array;
    for (const Coverage &coverage : coverageOf(state)) {
        const Explanation explanation = coverage.gap ? explanationOf(state, coverage) : Explanation{nullptr};
        QJsonObject entry{{u"aspect"_s, orNull(nameOf(coverage.aspect))},
                          {u"checked"_s, !coverage.gap},
                          {u"reason"_s, orNull(explanation.reason)},
                          {u"remedy"_s, orNull(explanation.remedy)}};
        QJsonArray nodes;
        for (const TargetId node : coverage.nodes)
            nodes.append(state.file->targetName(node));
        if (!nodes.isEmpty())
            entry.insert(u"nodes"_s, nodes);
        if (!coverage.jobTypes.isEmpty())
            entry.insert(u"jobTypes"_s, QJsonArray::fromStringList(coverage.jobTypes));
        if (!coverage.parts.isEmpty())
            entry.insert(u"parts"_s, QJsonArray::fromStringList(coverage.parts));
        array.append(entry);
    }
    return array;
}

QString settingsGap(const FileSettings &settings, const Phrases &phrases)
{
    if (settings.file.isEmpty() || (settings.isRead && settings.lines.isEmpty()))
        return {};
    QStringList numbers;
    for (const int line : settings.lines)
        numbers.append(QString::number(line));
    const char *text = QT_TRANSLATE_NOOP("Wording", "reading {file} needs ssh in the cluster file, and rollcall trust");
    if (settings.isRead)
        text = QT_TRANSLATE_NOOP("Wording", "{file} is never run, so these lines were not understood: {lines}");
    else if (!settings.byHand.isEmpty())
        text = QT_TRANSLATE_NOOP(
            "Wording",
            "reading {file} needs root; give copies to rollcall compare, or allow this without a password: {command}");
    else if (!settings.reason.isEmpty())
        text = QT_TRANSLATE_NOOP("Wording", "{file} was not read: {reason}");
    return phrases.say({text}, {{"file", settings.file},
                                {"lines", phrases.list(numbers, 30)},
                                {"command", Wording::plain(settings.byHand, 600)},
                                {"reason", Wording::plain(settings.reason, 300)}});
}

} // namespace rollcall
