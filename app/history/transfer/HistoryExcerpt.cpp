// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/transfer/HistoryExcerpt.h"

#include "history/CborMap.h"
#include "history/StoredHistory.h"
#include "history/samples/SampleFile.h"
#include "history/samples/SampleLines.h"
#include "incidents/IncidentJson.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Added keys need no new format.
constexpr int ExcerptFormat = 1;

/// Keeps an excerpt at about 500 node-hours, sampled every 15 seconds.
qint64 partLengthFor(const ClusterFile &file)
{
    const qint64 targets = file.kubernetes ? 40 : std::max(1, file.targetCount());
    return std::clamp<qint64>(600 * std::min<qint64>(file.interval.count(), 15'000) / 15'000 / targets, 1, 24) * HourMs;
}

template <class Row, class Convert>
QJsonArray excerptRows(const std::vector<Row> &rows, Convert convert)
{
    QJsonArray array;
    for (const Row &row : rows)
        array.append(convert(row));
    return array;
}

/// Skips what a newer version may have added, and what lies outside the range.
void readExcerptRows(const QJsonObject &json, HistoryExcerpt &into)
{
    const auto each = [&json](QStringView key, qsizetype most, const auto &take) {
        const QJsonArray rows = json[key].toArray();
        for (qsizetype i = 0; i < std::min(most, rows.size()); ++i)
            take(rows.at(i));
    };
    const auto text = [](const QJsonValue &value) {
        return value.toString().isEmpty() ? u""_s : value.toString();
    }; // SQL takes a null string for NULL
    const auto bytes = [](const QJsonValue &value) { return QByteArray::fromBase64(value.toString().toLatin1()); };
    const auto isWithin = [&into](const QJsonValue &at) {
        return at.toInteger(-1) >= into.partFrom && at.toInteger() < into.to;
    };
    const auto isUpTo = [](const QJsonValue &value, auto last) { return unsigned(value.toInt(-1)) <= unsigned(last); };
    each(u"incidents", HistoryExcerpt::MostIncidents, [&](const QJsonValue &row) {
        std::optional<Incident> incident = incidentFrom(row.toObject());
        const qint64 opened = incident ? incident->openedAt.toMSecsSinceEpoch() : -1;
        if (incident && opened >= 0 && opened <= into.to && incident->times < 1'000'000'000)
            into.incidents.push_back(*std::move(incident));
    });
    each(u"uptime", 100'000, [&](const QJsonValue &row) {
        if (auto span = uptimeSpanFrom(row.toObject()))
            into.uptime.push_back(*std::move(span));
    });
    into.uptime = spansWithin(std::move(into.uptime), into.partFrom, into.to);
    each(u"figures", 100'000, [&](const QJsonValue &row) {
        if (isUpTo(row[2], Tier::Hour))
            into.samples.lines.push_back({{text(row[0]), text(row[1])}, Tier(row[2].toInt()), bytes(row[3])});
    });
    each(u"events", 20'000, [&](const QJsonValue &row) {
        if (isWithin(row[0]) && isUpTo(row[1], HistoryEvent::Kind::PluginChange))
            into.samples.events.push_back({row[0].toInteger(), HistoryEvent::Kind(row[1].toInt()), text(row[2]),
                                           row[3].toObject(),
                                           std::max<qint64>(0, std::min(row[4].toInteger(), row[0].toInteger()))});
    });
    each(u"changes", ChangeRows::Most, [&](const QJsonValue &row) {
        if (const QByteArray content = bytes(row[3]); isWithin(row[0]) && !content.isEmpty())
            into.changes.rows.push_back({row[0].toInteger(), text(row[1]), text(row[2]), content});
    });
}

} // namespace

QStringList HistoryExcerpt::marksOf(const ClusterFile &file)
{
    if (file.kubernetes)
        return {u"%1 %2 %3"_s.arg(file.name, file.kubernetes->space, file.kubernetes->selector)};
    QStringList all;
    for (const Node &node : file.nodes) {
        for (const QUrl &url : {node.url, file.publicUrl}) {
            if (!url.isEmpty())
                all += u"%1 %2"_s.arg(node.name, url.authority());
        }
    }
    return all.isEmpty() ? QStringList{file.name} : all;
}

Result<HistoryExcerpt> HistoryExcerpt::read(const QString &folder, const ClusterFile &file, qint64 from, qint64 to,
                                            qint64 now)
{
    // The spans come first, so that everything else is at least as new.
    const auto spans = storedhistory::uptime(folder, 0, LatestUtc);
    if (!spans)
        return spans.error();
    const std::vector<UptimeSpan> watched = spansWithin(spans.value(), 0, now);
    if (watched.empty())
        return Error{u"history.empty"_s, u"the cluster has not been seen from here yet"_s};
    const qint64 part = std::max(from, beginOf(to - 1, partLengthFor(file)));
    // An incident that ended just before the gap may still be open in the other history.
    auto found = storedhistory::incidents(folder, from - 5 * MinuteMs, to, MostIncidents);
    const auto figures = SampleFile::open(storedhistory::samplesIn(folder), {}, {}, Database::Mode::ReadOnly);
    auto rows = ChangeRows::read(storedhistory::recordingIn(folder), part, to);
    if (!found || !figures || !rows)
        return !found ? found.error() : !figures ? figures.error() : rows.error();
    return HistoryExcerpt{.from = from,
                          .to = to,
                          .partFrom = part <= watched.front().from ? from : part,
                          .now = now,
                          .watchedSince = watched.front().from,
                          .watchedUntil = watched.back().to,
                          .marks = marksOf(file),
                          .incidents = std::move(found).value(),
                          .uptime = spansWithin(watched, part, to),
                          .samples = figures.value()->excerpt(part, to),
                          .changes = std::move(rows).value()};
}

QByteArray HistoryExcerpt::toLine() const
{
    const auto text = [](const QByteArray &bytes) { return QString::fromLatin1(bytes.toBase64()); };
    const auto whole = [](const auto &row) { return toJson(row); };
    const auto figure = [&](const SampleExcerpt::Line &row) {
        return QJsonArray{row.key.target, row.key.metric, int(row.tier), text(row.packed)};
    };
    const auto event = [](const HistoryEvent &row) {
        QJsonArray fields{row.at, int(row.kind), row.target, row.facts};
        if (row.notBefore > 0)
            fields.append(row.notBefore);
        return fields;
    };
    const auto change = [&](const ChangeRows::Row &row) {
        return QJsonArray{row.utc, row.state, row.verdict, text(row.content)};
    };
    const QJsonObject json{{u"format"_s, ExcerptFormat},
                           {u"from"_s, partFrom},
                           {u"now"_s, now},
                           {u"watchedSince"_s, watchedSince},
                           {u"watchedUntil"_s, watchedUntil},
                           {u"marks"_s, QJsonArray::fromStringList(marks)},
                           {u"incidents"_s, excerptRows(incidents, whole)},
                           {u"uptime"_s, excerptRows(uptime, whole)},
                           {u"figures"_s, excerptRows(samples.lines, figure)},
                           {u"events"_s, excerptRows(samples.events, event)},
                           {u"changes"_s, excerptRows(changes.rows, change)}};
    return QJsonDocument(QJsonObject{{u"history"_s, json}}).toJson(QJsonDocument::Compact).append('\n');
}

Result<HistoryExcerpt> HistoryExcerpt::parse(const QByteArray &line, qint64 from, qint64 to)
{
    const Error damaged{u"history.damaged"_s, u"the excerpt cannot be read"_s};
    const QJsonObject json = QJsonDocument::fromJson(line).object().value(u"history").toObject();
    if (json[u"format"].toInt() > ExcerptFormat)
        return Error{u"history.too_new"_s, u"the excerpt has a newer format"_s};
    const auto time = [&json](QStringView key) { return std::clamp<qint64>(json[key].toInteger(), 0, LatestUtc); };
    const qint64 part = time(u"from");
    // Each excerpt must get on by an hour, or the asking would never end.
    if (json[u"format"].toInt() != ExcerptFormat || part < from || part > std::max(from, beginOf(to - 1, HourMs)))
        return damaged;
    HistoryExcerpt excerpt{.from = from,
                           .to = to,
                           .partFrom = part,
                           .now = time(u"now"),
                           .watchedSince = time(u"watchedSince"),
                           .watchedUntil = time(u"watchedUntil"),
                           .marks = json[u"marks"].toVariant().toStringList().mid(0, 20'000),
                           .samples = {part, to},
                           .changes = {part, to}};
    readExcerptRows(json, excerpt);
    if (!excerpt.samples.isSound())
        return damaged;
    return excerpt;
}

} // namespace rollcall
