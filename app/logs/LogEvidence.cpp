// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogEvidence.h"

#include "base/PlainText.h"
#include "health/model/EvidenceJson.h"
#include "health/model/PartKind.h"
#include "logs/LogPattern.h"
#include "redaction/Redaction.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Which replica or migration a start was busy with, if the entry that failed does not say so itself.
QByteArray subjectBefore(const LogIndex &index, std::size_t row, const LogLine &line, LogTexts &texts)
{
    const QString said = QString::fromUtf8(line.message) + QString::fromUtf8(line.error);
    if (!said.contains("ping DB"_L1) && !said.contains("migration"_L1))
        return {};
    static const QRegularExpression migration(uR"((?|db_migrations.{1,40}VALUES \(\d+, '(\w+)'|\b(\w+): migrating))"_s);
    if (const auto own = migration.match(said); own.hasMatch())
        return own.captured(1).toUtf8();
    for (std::size_t before = row; before-- > 0 && row - before < 1000;) {
        if (index[before].node != index[row].node)
            continue;
        const LogLine earlier = texts.line(before);
        return earlier.message == "Pinging SQL" && said.contains("ping DB"_L1)
                   ? earlier.subject
                   : migration.match(QString::fromUtf8(earlier.message)).captured(1).toUtf8();
    }
    return {};
}

/// Adds the link of the chain of errors that has one of the phrases, if the summary has lost it.
QString withTellingLink(const QString &summary, const LogLine &line, const QByteArrayList &phrases)
{
    const auto tells = [&phrases](const QString &text) {
        return std::ranges::any_of(phrases, [&](const QByteArray &each) {
            return text.contains(QString::fromUtf8(each.trimmed()), Qt::CaseInsensitive);
        });
    };
    const QStringList links =
        QString::fromUtf8((line.error.isEmpty() ? line.message : line.error).left(4000)).split(u": "_s);
    const auto link = tells(summary) ? links.end() : std::ranges::find_if(links, tells);
    return link == links.end() ? summary : u"%1 (%2)"_s.arg(summary, plainText(link->simplified(), 200));
}

void addAxes(const LogIndex &index, const LogEntry &entry, const LogLine &line, Evidence &evidence)
{
    const LogFailure &axes = entry.axes;
    const KnownCause *cause = entry.known();
    if (entry.isEveryday() || axes.what().isIgnored)
        return;
    if (axes.feature != 0)
        evidence.logged.feature = axes.what().id;
    if (entry.job != 0 && entry.level >= LogLine::Level::Error)
        evidence.logged.job = plainText(QString::fromUtf8(line.job));
    if (axes.reason != 0)
        evidence.said.reason = axes.why().id;
    // A feature's settings cure neither a bug nor what it only suffers from.
    const bool isOwn = axes.part != 0 || !cause ||
                       (axes.reason != 0 && (cause->isEffect || (!cause->code && cause->meaning.isEmpty())));
    const QString settings =
        settingsFor(logFeatures()[axes.part == 0 ? axes.feature : axes.part], axes.why(), index.products[entry.node]);
    if (isOwn && !settings.isEmpty() && (axes.reason != 0 || entry.plugin == 0))
        evidence.logged.settings = settings;
}

} // namespace

QString serviceNameOf(const LogIndex &index, const LogEntry &entry)
{
    return entry.service == 0 || serviceNamed(index.nodes[entry.node]) == entry.service
               ? QString()
               : index.redaction->text(index.services[entry.service]);
}

bool isFromContainer(const LogLine &line)
{
    static const QByteArrayList paths = causePhrases(u"inImage"_s);
    return line.origin.isContainer || std::ranges::any_of(paths, [&line](const QByteArray &path) {
               return line.message.contains(path) || line.error.contains(path);
           });
}

Evidence logEvidence(const LogIndex &index, std::size_t row, LogTexts &texts)
{
    const KnownCause *cause = index[row].known();
    QJsonObject fields;
    LogLine line = texts.line(row, cause && !cause->fields.isEmpty() ? &fields : nullptr);
    for (const QString &key : cause ? cause->fields : QStringList()) {
        if (fields.contains(key))
            line.error += u" %1=%2"_s.arg(key, fields.value(key).toVariant().toString()).toUtf8();
    }
    if (line.subject.isEmpty())
        line.subject = subjectBefore(index, row, line, texts);
    const LogReason &reason = index[row].axes.why();
    const bool isGeneral = cause && !cause->code && cause->meaning.isEmpty() && (cause->isLasting || cause->isTaken);
    Evidence evidence{.said = {.logged = withTellingLink(logSummary(line), line,
                                                         isGeneral ? cause->any
                                                         : reason.least == 1 && reason.id != u"certificate"
                                                             ? reason.any
                                                             : QByteArrayList{"had an error"})}};
    if (line.status >= 500)
        evidence.answer.status = line.status;
    addAxes(index, index[row], line, evidence);
    evidence.said.innermost = innermostReason(line);
    if (!cause)
        return evidence;
    const qint16 explained = cause->meaning.isEmpty() ? LogPhrases::of(line).explained : index[row].cause;
    const KnownCause &adviser = explained < 0 ? *cause : knownCauses()[std::size_t(explained)];
    evidence.logged.known = cause->isOfFeature ? cause->id : adviser.id;
    if (cause->isOfFeature && explained >= 0)
        evidence.details.set({"alsoKnown", adviser.id});
    if (!cause->kind.isEmpty())
        evidence.answer.kind = cause->kind;
    if (!cause->detail.isEmpty())
        evidence.said.detail = cause->detail;
    const QByteArray words = QByteArrayList{line.subject, line.message.left(2000), line.error.left(2000)}.join('\n');
    if (const PartKind *part = partWith(&PartKind::causes, adviser.id); part && !part->instance.isEmpty())
        evidence.subject.instance = QRegularExpression(part->instance).match(QString::fromUtf8(words)).captured(1);
    addEvidence(evidence, adviser.valuesIn(QString::fromUtf8(words), QString::fromUtf8(addressIn(words))));
    return evidence;
}

} // namespace rollcall
