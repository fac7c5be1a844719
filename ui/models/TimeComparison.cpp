// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/TimeComparison.h"
#include "diagnosis/ChangeWording.h"
#include "ui/models/Words.h"
#include <QJsonArray>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

void TimeComparison::addRows(TextGrid &grid, const HistoryEvent &event, const QStringList &targets, const QDate &today)
{
    using Kind = CompareWords::Kind;
    using Cell = TextGrid::Cell;
    const Cell nodes = CompareWords::list(targets);
    const Cell when{words::moment(QDateTime::fromMSecsSinceEpoch(event.at), today), Cell::Look::Muted};
    const auto add = [&](const Cell &what, const Cell &before, const Cell &after, std::optional<Severity> severity) {
        grid.rows.push_back(
            {QString::number(event.at) + what.text + event.target, {what, before, after, nodes, when}, severity});
    };
    const auto addValues = [&](Kind kind, const QString &key) {
        const auto side = [&](QStringView name, Cell::Look look) {
            const QString text = event.facts.value(name).toString();
            return Cell{CompareWords::value(kind, text.isEmpty() ? QJsonValue() : QJsonValue(text)), look,
                        kind == Kind::Setting};
        };
        add({CompareWords::name(kind, key)}, side(u"from", Cell::Look::Plain), side(u"to", Cell::Look::Odd),
            Severity::Info);
    };
    if (event.kind == HistoryEvent::Kind::VersionChange) {
        addValues(Kind::Version, {});
    } else if (event.kind == HistoryEvent::Kind::PluginChange) {
        addValues(Kind::Plugin, event.facts.value(u"plugin").toString());
    } else if (event.kind != HistoryEvent::Kind::ConfigChange) {
        add({changeText(event, nodes.text, words::wording())}, {}, {}, std::nullopt);
    } else if (!event.facts.contains(u"keys")) {
        addValues(Kind::Setting, u"configHash"_s);
    } else {
        for (const QJsonValue key : event.facts.value(u"keys").toArray()) {
            const QJsonValue values = event.facts[u"values"][key.toString()];
            const auto side = [&values](int place, Cell::Look look) {
                return Cell{CompareWords::value(Kind::Setting, values[place]), look, true};
            };
            const Cell name{CompareWords::name(Kind::Setting, key.toString()), Cell::Look::Plain, true};
            if (values.isArray())
                add(name, side(0, Cell::Look::Plain), side(1, Cell::Look::Odd), Severity::Info);
            else
                add(name, {tr("hidden"), Cell::Look::Muted}, {tr("hidden, changed"), Cell::Look::Muted},
                    Severity::Info);
        }
    }
}

CompareSheet TimeComparison::of(const std::vector<HistoryEvent> &events, const QDate &today)
{
    constexpr qint64 Together = 120'000;
    constexpr std::size_t Most = 1000;
    std::vector<std::pair<const HistoryEvent *, QStringList>> groups;
    for (const HistoryEvent &event : events) {
        if (changeText(event, {}, words::wording()).isEmpty())
            continue;
        const auto recent = std::ranges::partition_point(
            groups, [&event](const auto &group) { return event.at - group.first->at >= Together; });
        const auto like = std::find_if(recent, groups.end(), [&event](const auto &group) {
            return group.first->kind == event.kind && group.first->facts == event.facts &&
                   !group.second.contains(event.target);
        });
        (like == groups.end() ? groups.emplace_back(&event, QStringList()) : *like).second.append(event.target);
    }
    CompareSheet sheet;
    sheet.settings.columns = {{tr("Change"), 1.7}, {tr("Before")}, {tr("After")}, {tr("Nodes")}, {tr("Seen at")}};
    for (; !groups.empty() && sheet.settings.rows.size() < Most; groups.pop_back())
        addRows(sheet.settings, *groups.back().first, groups.back().second, today);
    sheet.noDifference = tr("No change of versions, plugins or settings was seen while Rollcall was watching. This "
                            "goes back %1 days at most.")
                             .arg(Days);
    sheet.gaps
        << tr("Changes made while Rollcall was not watching are missing, as are those older than %1 days.").arg(Days)
        << tr("Values that may be secret or personal are hidden, as are lists and long texts.");
    if (!groups.empty())
        sheet.gaps << tr("Only the latest %1 changes are listed.").arg(sheet.settings.rows.size());
    return sheet;
}

} // namespace rollcall
