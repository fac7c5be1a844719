// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/incidents/IncidentsModel.h"

#include "guide/rollout/RolloutState.h"
#include "health/wording/Phrases.h"
#include "incidents/IncidentJson.h"
#include "report/IncidentReport.h"
#include "report/ReportPrivacy.h"
#include "ui/models/Words.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QString startOf(const AccountRow &row, const QDate &today)
{
    const QDateTime local = row.begin.toLocalTime();
    const QString time = local.time().toString(u"HH:mm"_s);
    if (local.date() == today)
        return IncidentsModel::tr("Today %1").arg(time);
    if (local.date() == today.addDays(-1))
        return IncidentsModel::tr("Yesterday %1").arg(time);
    return local.date().toString(words::dateFormat()) + u' ' + time;
}

bool isOpenIncident(const IncidentsModel::Item &item)
{
    return item.incident && item.incident->incident.isOpen();
}

} // namespace

IncidentsModel::IncidentsModel(QObject *parent)
    : TextTable({tr("What happened"), tr("Since"), tr("Standing")}, {}, parent)
{}

QString IncidentsModel::standing(const IncidentCase &of, const QDateTime &now)
{
    const Incident &incident = of.incident;
    QStringList parts;
    if (incident.isOpen() && incident.isAcknowledged(now)) {
        const Acknowledgement &known = *incident.acknowledgement;
        const QString reason = Wording::plain(known.reason, 80);
        parts
            << (known.until.isValid()
                    ? tr("acknowledged until %1: %2").arg(words::moment(known.until, now.toLocalTime().date()), reason)
                    : tr("acknowledged: %1").arg(reason));
    }
    if (incident.isInMaintenance)
        parts << tr("in maintenance");
    if (!incident.obstacle.isEmpty())
        parts << tr("no longer checked");
    if (incident.isFlapping)
        parts << tr("comes and goes");
    if (parts.isEmpty())
        parts << (of.isOngoing() ? tr("still open") : words::severity(of.severity()));
    return words::capital(parts.join(u", "));
}

QString IncidentsModel::counts() const
{
    int incidents = 0;
    int upgrades = 0;
    int procedures = 0;
    for (const Item &each : m_items) {
        incidents += each.incident ? 1 : 0;
        procedures += each.procedure ? 1 : 0;
        upgrades += each.procedure && each.procedure->state->plan->kind().isUpgrade() ? 1 : 0;
    }
    const Phrases phrases(words::wording().language(), nullptr);
    const auto counted = [&phrases](const Text &text, int n) {
        return phrases.say(text, n, {{"count", phrases.figure(n)}});
    };
    QStringList parts{counted({QT_TRANSLATE_N_NOOP("Wording", "{count} incident"), "{count} incidents"}, incidents)};
    if (procedures > 0)
        parts << counted(upgrades == procedures
                             ? Text{QT_TRANSLATE_N_NOOP("Wording", "{count} upgrade"), "{count} upgrades"}
                             : Text{QT_TRANSLATE_N_NOOP("Wording", "{count} procedure"), "{count} procedures"},
                         procedures);
    return parts.join(u", ");
}

QVariant IncidentsModel::data(const QModelIndex &index, int role) const
{
    if (role != Qt::AccessibleTextRole || index.column() != What)
        return TextTable::data(index, role);
    // Without the duration, or a screen reader would say the row again every second.
    const QStringList &cells = row(index.row()).cells;
    return QStringList{TextTable::data(index, role).toString(), cells[When].section(u" · "_s, 0, 0), cells[Standing]}
        .join(u". ");
}

QString IncidentsModel::window(const MaintenanceWindow &window, const QDateTime &now)
{
    const auto next = window.next(now);
    const QString who =
        window.targets.isEmpty() ? tr("the whole cluster") : Wording::plain(window.targets.join(u", "), 80);
    if (!next)
        return tr("%1, over: %2").arg(who, Wording::plain(window.reason, 80));
    const QDate today = now.toLocalTime().date();
    // The end only includes the date if it differs from that of the start.
    QString when =
        tr("%1 to %2")
            .arg(words::moment(next->first, today), words::moment(next->second, next->first.toLocalTime().date()));
    switch (window.repeat) {
    case MaintenanceWindow::Repeat::Once:
        break;
    case MaintenanceWindow::Repeat::Daily:
        when = tr("every day, next %1").arg(when);
        break;
    case MaintenanceWindow::Repeat::Weekly:
        when = tr("every week, next %1").arg(when);
        break;
    }
    const QString line = tr("%1, %2: %3").arg(who, when, Wording::plain(window.reason, 80));
    return next->first <= now ? tr("Now: %1").arg(line) : line;
}

const IncidentsModel::Item *IncidentsModel::item(int row) const
{
    return row >= 0 && row < std::ssize(m_items) ? &m_items[std::size_t(row)] : nullptr;
}

int IncidentsModel::rowAbout(const QString &key) const
{
    const auto found = std::ranges::find_if(m_items, [id = key.toLongLong()](const Item &each) {
        return each.incident && std::ranges::count(each.incident->effects, id, &Incident::id) > 0;
    });
    return found == m_items.end() ? rowOf(key) : int(found - m_items.begin());
}

int IncidentsModel::firstOpenRow() const
{
    const auto found = std::ranges::find_if(m_items, isOpenIncident);
    return found == m_items.end() ? -1 : int(found - m_items.begin());
}

void IncidentsModel::setPast(const std::vector<IncidentCase> &cases, const std::vector<ProcedureCase> &procedures,
                             bool hasSummary, const QDateTime &now)
{
    m_items.clear();
    for (const IncidentCase &each : cases)
        m_items.push_back({accountRowOf(each, words::wording()), each});
    for (const ProcedureCase &each : procedures)
        m_items.push_back({accountRowOf(each, words::wording()), {}, each});
    std::ranges::stable_sort(m_items, std::greater(), [](const Item &each) {
        return std::pair(isOpenIncident(each) ? int(each.row.severity) : -1, each.row.begin);
    });
    if (hasSummary)
        m_items.emplace(m_items.begin());
    refresh({}, now);
}

void IncidentsModel::refresh(const std::vector<Incident> &open, const QDateTime &now)
{
    const auto renew = [&open](Incident &known) {
        const auto found = std::ranges::find(open, known.id, &Incident::id);
        if (found != open.end())
            known = *found;
        return found != open.end();
    };
    const QDate today = now.toLocalTime().date();
    std::vector<Row> rows;
    for (Item &each : m_items) {
        Row &shown = rows.emplace_back();
        if (!each.incident && !each.procedure) {
            shown.key = SummaryKey;
            shown.cells = {tr("Summary"), counts(), {}};
            continue;
        }
        if (each.incident && renew(each.incident->incident)) {
            std::ranges::for_each(each.incident->effects, renew);
            each.incident->knownUntil = now;
            each.row = accountRowOf(*each.incident, words::wording());
        }
        shown.key = each.incident ? QString::number(each.row.incident) : each.row.procedure;
        shown.cells = {each.row.title, startOf(each.row, today) + u" · "_s + each.row.length,
                       each.incident ? standing(*each.incident, now) : QString()};
        shown.severity = each.row.isOngoing ? int(each.row.severity) : -1;
    }
    setRows(std::move(rows));
}

QByteArray IncidentsModel::exported(const QString &path, const QString &cluster) const
{
    std::vector<AccountRow> rows;
    std::vector<Incident> incidents;
    const auto add = [&rows](const auto &each) { rows.emplace_back(accountRowOf(each)).json = caseJson(each); };
    for (const Item &each : m_items) {
        if (each.procedure)
            add(*each.procedure);
        if (!each.incident)
            continue;
        add(*each.incident);
        std::ranges::move(withoutPeople(each.incident->incident).rows(), std::back_inserter(incidents));
        std::ranges::transform(each.incident->effects, std::back_inserter(incidents),
                               [](const Incident &effect) { return withoutPeople(effect); });
    }
    if (reportFormatOf(path) == ReportFormat::Markdown)
        return accountTable(cluster, rows);
    if (!path.endsWith(u".json"_s, Qt::CaseInsensitive))
        return toCsv(incidents);
    QJsonArray array;
    for (const Incident &incident : incidents)
        array.append(toJson(incident));
    return QJsonDocument(QJsonObject{{u"cluster"_s, cluster}, {u"incidents"_s, array}}).toJson();
}

} // namespace rollcall
