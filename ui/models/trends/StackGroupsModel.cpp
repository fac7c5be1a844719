// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/trends/StackGroupsModel.h"
#include "health/wording/Phrases.h"
#include "stacks/Places.h"
#include "ui/models/Words.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

TextTable::Row rowOfPlace(const QJsonObject &place)
{
    const Phrases phrases(words::wording().language(), nullptr);
    const double count = place[u"waiting"].toDouble();
    const double growth = count - place[u"before"].toDouble();
    const QString sign = growth > 0 ? u"+"_s : QString();
    const QString function = place[u"function"].toString();
    TextTable::Row row;
    row.key = placeKeyOf(place);
    row.toolTip = Wording::plain(function, 300);
    row.severity = place[u"excess"].toBool() ? static_cast<int>(Severity::Warning) : -1;
    row.cells = {words::capital(phrases.text({placeKindNamed(place[u"place"].toString()).title.constData()})),
                 Wording::plain(shortFunction(function, false), 120), words::count(count),
                 place.contains(u"onPeer") ? words::count(place[u"onPeer"].toDouble()) : QString(),
                 place.contains(u"before") ? QString(sign + words::count(growth)) : QString()};
    return row;
}

} // namespace

StackGroupsModel::StackGroupsModel(QObject *parent)
    : TextTable({tr("Group"), tr("Function"), tr("Goroutines"), tr("Peer"), tr("Growth")}, {Now, Peer, Growth}, parent)
{}

void StackGroupsModel::setSummary(const DumpSummary &summary)
{
    m_places = summary.places;
    std::vector<Row> rows;
    double rest = summary.total;
    for (const auto each : std::as_const(m_places)) {
        Row row = rowOfPlace(each.toObject());
        while (std::ranges::count(rows, row.key, &Row::key) > 0) // redaction can make two functions alike
            row.key += u'+';
        rows.push_back(std::move(row));
        rest -= each.toObject().value(u"waiting").toDouble();
    }
    if (rest > 0 && !rows.empty())
        rows.push_back({u"rest"_s, {tr("Everything else"), {}, words::count(rest), {}, {}}, {}, -1, true});
    setRows(std::move(rows));
    const std::chrono::seconds period(summary.beforeAt.secsTo(summary.at)); // 0 if one is invalid
    setHeader(Growth, period.count() > 0 ? tr("In %1").arg(words::age(period)) : tr("Growth"));
}

std::vector<StackGroupsModel::Frame> StackGroupsModel::stack(int row) const
{
    const QJsonValue place = m_places.at(row);
    std::vector<Frame> frames;
    for (const auto each : place[u"stack"].toArray())
        frames.push_back({Wording::plain(each.toString(), 300),
                          Wording::plain(place[u"sources"][std::ssize(frames)].toString(), 120)});
    return frames;
}

} // namespace rollcall
