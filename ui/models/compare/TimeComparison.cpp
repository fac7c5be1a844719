// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/compare/TimeComparison.h"
#include "diagnosis/ChangeWording.h"
#include "guide/procedure/WantedSettings.h"
#include "ui/models/Words.h"

using namespace Qt::StringLiterals;

namespace rollcall {

TextGrid::Row TimeComparison::headingOf(const ChangeEntry &entry, const QDate &today, const ClusterState *undoable)
{
    const auto moment = [&today](qint64 at) { return words::moment(QDateTime::fromMSecsSinceEpoch(at), today); };
    const QString when =
        entry.notBefore == 0 ? moment(entry.at)
        : entry.wasUnwatched
            ? tr("Between %1 and %2, while nothing was watching").arg(moment(entry.notBefore), moment(entry.at))
            : tr("Between %1 and %2").arg(moment(entry.notBefore), moment(entry.at));
    TextGrid::Row row{.cells = {{when}, {}, {}, {}}, .spans = 3, .isHeading = true};
    if (const QStringList settings = undoable ? wantedsettings::undoing(entry, *undoable) : QStringList();
        !settings.isEmpty())
        row.cells.back() = {.text = tr("Undo…"), .link = UndoLink + wantedsettings::line(settings)};
    return row;
}

TextGrid::Row TimeComparison::rowOf(const ChangeEntry::Row &change)
{
    using enum ChangeEntry::Row::Kind;
    using Look = TextGrid::Cell::Look;
    const CompareWords::Kind kind = change.kind == Version                                ? CompareWords::Kind::Version
                                    : change.kind == Plugin || change.kind == PluginState ? CompareWords::Kind::Plugin
                                                                                          : CompareWords::Kind::Setting;
    const auto side = [&](const QJsonValue &value, const QString &hidden, Look look) -> TextGrid::Cell {
        if (value.isUndefined())
            return {hidden, Look::Muted};
        if (value.isBool())
            return {value.toBool() ? tr("enabled") : tr("disabled"), look};
        return {CompareWords::value(kind, value), look, kind == CompareWords::Kind::Setting};
    };
    const QString name = CompareWords::name(kind, change.kind == Hash ? u"configHash"_s : change.key);
    return {.cells = {{name, Look::Plain, change.kind == Setting},
                      side(change.before, tr("hidden"), Look::Muted),
                      side(change.after, tr("hidden, changed"), Look::Plain),
                      CompareWords::list(change.nodes)},
            .severity = Severity::Info};
}

CompareSheet TimeComparison::of(const std::vector<HistoryEvent> &events, const QDate &today,
                                const ClusterState *undoable)
{
    constexpr std::size_t Most = 1000;
    CompareSheet sheet;
    sheet.settings.columns = {{tr("Change"), 1.9}, {tr("Before")}, {tr("After")}, {tr("Nodes"), 0.9}};
    sheet.noDifference = tr("No change of versions, plugins or settings was seen.");
    sheet.gaps << tr("Values that may be secret or personal are hidden, as are lists and long texts.");
    std::vector<TextGrid::Row> &rows = sheet.settings.rows;
    for (const ChangeEntry &entry : changeHistory(events)) {
        if (rows.size() >= Most) {
            sheet.gaps << tr("Only the latest %1 changes are listed.").arg(sheet.settings.notable());
            break;
        }
        const auto add = [&, first = rows.size()](TextGrid::Row row) {
            row.key = u"%1 %2"_s.arg(entry.at).arg(rows.size() - first);
            rows.push_back(std::move(row));
        };
        const auto addLine = [&add](const TextGrid::Cell &cell) { add({.cells = {cell, {}, {}, {}}, .spans = 4}); };
        add(headingOf(entry, today, undoable));
        for (const ChangeEntry::Row &change : entry.rows)
            add(rowOf(change));
        if (entry.moreSettings > 0)
            addLine({tr("and %n more setting(s)", nullptr, entry.moreSettings), TextGrid::Cell::Look::Muted});
        if (const auto &incident = entry.incident)
            addLine({.text = tr("%1 later, an incident began: %2")
                                 .arg(words::age(Milliseconds(incident->at - entry.at)),
                                      incidentReason(*incident, words::wording())),
                     .link = IncidentLink + QString::number(incident->at)});
    }
    return sheet;
}

} // namespace rollcall
