// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/PartWording.h"

#include "cluster/ProductProfile.h"
#include "health/model/KnownCauses.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QString partNoun(const Phrases &phrases, const PartSubject &subject)
{
    return QString(phrases.text({subject.type->noun.constData()}) + u' ' + Wording::plain(subject.instance, 64))
        .trimmed();
}

/// The server's words from the reason's phrase on.
QString wordsOfReason(const Evidence &evidence)
{
    const QString words = partWordsIn(evidence);
    for (const QJsonValue phrase : partReasonIn(evidence)[u"any"].toArray()) {
        if (const qsizetype at = words.indexOf(phrase.toString(), 0, Qt::CaseInsensitive); at >= 0)
            return words.sliced(at).section(u'\n', 0, 0);
    }
    return words.trimmed();
}

bool isOfProvider(const QString &address)
{
    return std::ranges::any_of(causeData(u"providers").toVariant().toStringList(),
                               [host = address.section(u':', 0, 0)](const QString &end) { return host.endsWith(end); });
}

Steps firstFitting(const std::vector<PartSteps> &rows, const AdviceContext &s, const QString &reason)
{
    const bool isAlone = s.finding().code == Code::ComponentFailed && s.nodeCount() == 1;
    const QString nodes = s.isEveryone() || isAlone           ? u"all"_s
                          : s.hasPeer() && !s.nodes().empty() ? u"some"_s
                                                              : QString();
    for (const PartSteps &row : rows) {
        if ((reason.isEmpty() ? row.reasons.isEmpty() : row.reasons.contains(reason)) &&
            (row.product.isEmpty() || row.product == s.profile().name || row.product == s.profile().family) &&
            (row.nodes.isEmpty() || row.nodes == nodes) &&
            (!row.isHosted || isOfProvider(partAddressIn(*s.finding().evidence))) &&
            std::ranges::none_of(row.values,
                                 [&s](const QString &name) { return partValue(s.finding(), name).isEmpty(); }))
            return row.steps;
    }
    return {};
}

} // namespace

QString partFails(const FindingText &finding)
{
    const PartSubject subject = PartSubject::of(finding.finding());
    if (!subject.failing())
        return {};
    return finding.say({finding.word(u"reason") == u"slow" ? QT_TRANSLATE_NOOP("Wording", "{part} is slow on {nodes}")
                        : familyOf(finding.code()) == Family::Logs
                            ? QT_TRANSLATE_NOOP("Wording", "{part} failed on {nodes}")
                            : QT_TRANSLATE_NOOP("Wording", "{part} fails on {nodes}")},
                       {{"part", partNoun(finding.phrases(), subject)}});
}

QString partBrief(const FindingText &finding)
{
    const PartKind *part = PartSubject::of(finding.finding()).failing();
    if (!part)
        return {};
    if (finding.word(u"reason") == u"slow")
        return finding.say({QT_TRANSLATE_NOOP("Wording", "{part} is slow")},
                           {{"part", partNoun(finding.phrases(), {part})}});
    return finding.say(
        {part->brief.isEmpty() ? QT_TRANSLATE_NOOP("Wording", "{component} failed") : part->brief.constData()},
        {{"component", finding.phrases().text({part->title.constData()})}});
}

QString partCause(const Phrases &phrases, const Finding &finding, bool isPast)
{
    const PartSubject subject = PartSubject::of(finding);
    if (!subject.failing() || subject.sign == PartSubject::Sign::Own || subject.type->isEach || isOver(finding))
        return {};
    const QByteArray reason = partReasonIn(*finding.evidence).value(isPast ? u"past" : u"text").toString().toUtf8();
    if (reason.isEmpty())
        return {};
    const QString address = Wording::plain(partAddressIn(*finding.evidence), 90);
    QString part = partNoun(phrases, {subject.type});
    if (!address.isEmpty() && subject.type->noun.size() + address.size() + reason.size() < 90)
        part =
            phrases.say({QT_TRANSLATE_NOOP("Wording", "{part} at {address}")}, {{"part", part}, {"address", address}});
    return phrases.say({reason.constData()},
                       {{"part", part}, {"words", Wording::plain(wordsOfReason(*finding.evidence), 60)}});
}

Steps stepsForReason(const AdviceContext &situation)
{
    static const std::vector<PartSteps> general = PartSteps::from(causeData(u"reasonSteps"));
    const PartKind *part = PartSubject::of(situation.finding()).failing();
    const QString reason = part ? partReasonIn(*situation.finding().evidence).value(u"id").toString() : QString();
    // A known cause with a meaning of its own says more than the error that it ends in.
    const QString known = situation.evidence()[u"log"][u"known"].toString(situation.word(u"known"));
    if (const KnownCause *cause = knownCause(known);
        !part || reason.isEmpty() || (cause && !cause->meaning.isEmpty() && !cause->isEffect))
        return {};
    const Steps own = firstFitting(part->steps, situation, reason);
    return own.empty() ? firstFitting(general, situation, reason) : own;
}

Steps stepsForPart(const AdviceContext &situation, Steps others)
{
    const PartKind *part = PartSubject::of(situation.finding()).failing();
    const Steps own = part ? firstFitting(part->steps, situation, {}) : Steps();
    return own.empty() ? others : own;
}

QString partHost(const Finding &finding)
{
    const PartKind *part = PartSubject::of(finding).type;
    const QString host = QUrl(u"//"_s + partAddressIn(*finding.evidence)).host();
    return host.isEmpty() && part ? part->id : host;
}

QString partValue(const Finding &finding, QStringView name)
{
    if (name == u"partAddress")
        return partAddressIn(*finding.evidence);
    const PartKind *part = name.endsWith(u"Setting") ? PartSubject::of(finding).type : nullptr;
    QStringList keys;
    for (const QJsonValue row : part ? part->settings : QJsonArray()) {
        if (!finding.evidence->part.setting || finding.evidence->part.setting == row[u"address"].toString())
            keys.append(row[name.chopped(7)].toString());
    }
    keys.removeDuplicates();
    return keys.size() == 1 ? keys.front() : QString();
}

} // namespace rollcall
