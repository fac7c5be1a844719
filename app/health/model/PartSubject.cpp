// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/PartSubject.h"

#include "cluster/NodeAddress.h"
#include "cluster/Roles.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/model/KnownCauses.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

using Sign = PartSubject::Sign;

const PartKind *partOfCode(Code code)
{
    static const std::array<const PartKind *, CodeCount> table = [] {
        std::array<const PartKind *, CodeCount> parts{};
        for (const PartKind &part : partKinds()) {
            for (const Code each : allCodes()) {
                if (std::ranges::any_of(part.codes,
                                        [each](const QString &start) { return codeName(each).startsWith(start); }))
                    parts[std::size_t(each)] = &part;
            }
        }
        return parts;
    }();
    return table[std::size_t(code)];
}

/// What the servers said of the part. An attached error that is merely new may be about anything.
QString saidIn(const Evidence &evidence)
{
    QString words = *evidence.said.message + u'\n' + *evidence.said.error + u'\n' + *evidence.said.logged + u'\n';
    if (const auto &log = evidence.log;
        log && (partOfCode(log->code) || partWith(&PartKind::causes, *log->evidence->logged.known)))
        words += *log->evidence->said.logged;
    return words;
}

bool saysAny(const QString &words, const QStringList &phrases)
{
    return std::ranges::any_of(phrases,
                               [&words](const QString &each) { return words.contains(each, Qt::CaseInsensitive); });
}

PartSubject plainSubjectOf(Code code, const Evidence &evidence)
{
    const Family family = familyOf(code);
    if (const PartKind *part = partOfCode(code))
        return {part, family == Family::Logs                                  ? Sign::Log
                      : family == Family::Database || family == Family::Proxy ? Sign::Own
                                                                              : Sign::Report};
    switch (code) {
    case Code::ComponentFailed:
        if (const PartKind *part = evidence.subject.component->startsWith(u"port ")
                                       ? partWith(&PartKind::components, evidence.said.message->section(u": "_s, -1))
                                       : nullptr)
            return {part, Sign::Report}; // ports can be shifted, so their use names them
        return {evidence.part.kind ? partNamed(*evidence.part.kind)
                                   : partWith(&PartKind::components, *evidence.subject.component),
                evidence.answer.isSymptom ? Sign::Symptom : Sign::Report};
    case Code::ActivityFailing:
    case Code::ActivitySlow:
        return {partNamed(*evidence.part.kind), Sign::Test, *evidence.users.timerOf};
    case Code::ProbeFailed:
        return {partNamed(*evidence.part.kind), Sign::Test};
    case Code::JobFailed:
        return {partWith(&PartKind::jobs, *evidence.subject.name),
                !partReasonIn(evidence).contains(u"text") ? Sign::Symptom : Sign::Test};
    case Code::LogRepeatedError:
    case Code::LogKnownError:
        return {partWith(&PartKind::causes, *evidence.logged.known), Sign::Log};
    default:
        return {family == Family::Load ? partWith(&PartKind::places, *evidence.part.place) : nullptr};
    }
}

} // namespace

PartSubject PartSubject::of(Code code, const Evidence &evidence)
{
    PartSubject subject = plainSubjectOf(code, evidence);
    const bool isOfRequests = isOfActivity(code) || code == Code::ErrorsHigh || code == Code::ErrorsAbovePeers ||
                              (code == Code::ProbeFailed && evidence.answer.isSymptom);
    if (const auto &log = evidence.log; !subject.type && isOfRequests && log)
        subject = {plainSubjectOf(log->code, *log->evidence).type, Sign::Log, *log->evidence->subject.instance, true};
    if (!subject.type && code == Code::ErrorsHigh)
        subject = {partNamed(*evidence.part.kind), Sign::Log, {}, true};
    if (!subject.type || (subject.isFromLog && subject.type->isBackground))
        return {};
    const Stated<QString> &driver = evidence.part.driver;
    for (const PartKind &other : partKinds()) {
        if (driver ? driver == other.id && other.kind == subject.type->kind
                   : other.replaces == subject.type->id && saysAny(saidIn(evidence), other.marks))
            subject.type = &other;
    }
    const Evidence::Subject &named = evidence.subject;
    subject.instance = (subject.type->isEach && named.plugin ? named.plugin : named.instance).valueOr(subject.instance);
    return subject;
}

bool PartSubject::isSamePart(const PartSubject &other) const
{
    return type && other.type &&
           (type == other.type || type->replaces == other.type->id || other.type->replaces == type->id) &&
           (!type->isEach || instance == other.instance || instance.isEmpty() || other.instance.isEmpty());
}

QString partOfProbe(const ClusterFile &file, const QString &name)
{
    const auto found = std::ranges::find_if(
        file.probes, [&](const GenericProbe &each) { return !each.part.isEmpty() && nameOfProbe(file, each) == name; });
    return found == file.probes.end() ? QString() : found->part;
}

QJsonObject partReasonIn(const Evidence &evidence)
{
    const QString words = saidIn(evidence);
    const Evidence::Said &inLog = evidence.log->evidence->said;
    // The rules ask for the same few texts again and again, and each is searched for hundreds of phrases.
    thread_local QHash<QStringList, QJsonObject> known;
    const QStringList key{words, evidence.said.reason.valueOr(u"?"_s), *inLog.reason, *inLog.logged};
    if (const auto found = known.constFind(key); found != known.cend())
        return *found;
    if (known.size() > 200)
        known.clear();
    for (const QJsonValue row : causeData(u"reasons").toArray()) {
        if (!row[u"text"].isString() && !row[u"advice"].isString())
            continue;
        const bool isSaid = (inLog.reason == row[u"id"].toString() && words.endsWith(*inLog.logged)) ||
                            (row[u"of"].isUndefined() && saysAny(words, row[u"any"].toVariant().toStringList()));
        if (evidence.said.reason ? evidence.said.reason == row[u"id"].toString() : isSaid)
            return known[key] = row.toObject();
    }
    return known[key];
}

QString partWordsIn(const Evidence &evidence)
{
    return saidIn(evidence);
}

QString partAddressIn(const Evidence &evidence)
{
    static const QRegularExpression address(
        uR"((?:dial tcp |->| \(|Redis on |rediss?://)((?:\w[\w.-]{0,80}|\[[\w:.]{2,45}\]):\d{2,5})(?![^\s:)/]))"_s);
    return evidence.part.address ? *evidence.part.address : address.match(saidIn(evidence)).captured(1);
}

bool isFailedRequest(const Finding &finding)
{
    return familyOf(finding.code) == Family::Components && finding.evidence->answer.isSymptom;
}

bool isPartToBlame(const ClusterFile &file, const Finding &finding)
{
    const PartSubject subject = PartSubject::of(finding);
    return subject.failing() && subject.sign != Sign::Own &&
           (finding.targets.empty() || finding.evidence->isShared == true ||
            (finding.targets.size() > 1 && finding.targets.size() >= servingNodeCount(file)));
}

std::optional<bool> partExplains(const ClusterFile &file, const Finding &cause, const Finding &effect)
{
    if (isOfActivity(cause.code) || isOfActivity(effect.code))
        return activityExplains(cause, effect);
    const PartSubject from = PartSubject::of(cause);
    if (!from.failing() || familyOf(cause.code) == Family::Proxy)
        return std::nullopt;
    const PartSubject to = PartSubject::of(effect);
    if (from.isFromLog)
        return !to.isFromLog && to.sign >= Sign::Log && from.isSamePart(to) ? std::optional(true) : std::nullopt;
    if (to.sign == Sign::Own)
        return std::nullopt;
    // A node's own pool or link harms only that node.
    if (!cause.targets.empty() && !effect.targets.empty() && file.isNode(cause.targets.front()) &&
        !isPartToBlame(file, cause) &&
        std::ranges::find_first_of(effect.targets, cause.targets) == effect.targets.end())
        return false;
    // Of a server's warnings, a lock stops requests and a lag falsifies them. A replica that is down does neither.
    const Entry &entry = entryOf(cause.code);
    if (from.sign == Sign::Own && !from.type->isOptional) {
        if (cause.code == Code::DatabaseUnreachable && to.type && to.type != from.type &&
            to.type->kind == from.type->kind)
            return cause.severity < Severity::Critical;
        const bool isAwaited = cause.code == Code::DatabaseConnections && effect.evidence->part.place;
        if (entry.scope != Scope::Database ||
            (cause.severity < Severity::Critical && cause.code != Code::DatabaseBlocked && !isAwaited))
            return false;
    }
    if (to.isFromLog && to.type && from.type->kind != to.type->kind && !from.type->probes.contains(u"*"))
        return false;
    // Until a node has dropped a replica, its errors differ from the primary's only by the address.
    if (to.sign == Sign::Log && to.type && to.type != from.type && to.type->kind == from.type->kind &&
        from.type->isOptional && from.sign == Sign::Log)
        return !partAddressIn(*cause.evidence).isEmpty() &&
               partAddressIn(*cause.evidence) == partAddressIn(*effect.evidence);
    if (isFailedRequest(effect))
        return from.sign <= Sign::Report &&
               (from.type->probes.contains(u"*") ||
                from.type->probes.contains(effect.evidence->subject.probe.valueOr(u"file"_s)));
    if (!to.isFromLog && from.isSamePart(to))
        return from.sign < to.sign || (from.sign == to.sign && entry.rank < entryOf(effect.code).rank);
    if (to.type && !to.isFromLog) { // a reason of its own shows that it fails by itself
        const QJsonValue reason = partReasonIn(*effect.evidence).value(u"id");
        return from.sign <= Sign::Report && to.type->needs.contains(from.type->id) &&
               (reason.isUndefined() || reason == "silent"_L1);
    }
    if (effect.code == Code::ComponentFailed) // a node cannot always tell which of two parts hangs
        return from.sign == Sign::Own && effect.evidence->subject.component->startsWith(from.type->id);
    if (from.type->isOptional && entry.breaks == Need::Parts) // few requests need it
        return !from.type->isBackground &&
               (to.isFromLog || effect.code == Code::ErrorsAbovePeers ||
                (effect.code == Code::ErrorsHigh && *effect.evidence->figures.share < 0.25));
    if (cause.code == Code::SearchFallback)
        return effect.evidence->subject.setting == "searchBackend"_L1;
    if (familyOf(effect.code) == Family::Delivery && from.sign <= Sign::Report)
        return from.type->probes.contains(u"*");
    return std::nullopt;
}

} // namespace rollcall
