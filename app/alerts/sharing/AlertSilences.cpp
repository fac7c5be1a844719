// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/sharing/AlertSilences.h"

#include "alerts/AlertFiles.h"
#include "cluster/ClusterDigest.h"
#include "cluster/ClusterFile.h"
#include "diagnosis/ProblemFaults.h"
#include "health/model/Entry.h"
#include "incidents/IncidentJson.h"
#include "incidents/IncidentStory.h"
#include "platform/FileLock.h"

#include <QDir>
#include <QJsonArray>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {
namespace {

bool isCoveredBy(const Incident &now, const Incident &then)
{
    const auto isOutage = [](const Incident &incident) {
        return std::ranges::any_of(incident.harms, [](const Harm &each) {
            return each.isOpen && each.span.level == UptimeSpan::Level::Outage;
        });
    };
    const bool hasOtherCause = !now.key.isEmpty() && now.key == then.key && now.code != then.code;
    const bool hasSpread =
        !isShared(now.code) && !isOfFailedRequests(now.code) &&
        std::ranges::any_of(now.targets, [&then](const QString &each) { return !then.targets.contains(each); });
    const bool isWorse =
        now.severity > then.severity ||
        (worstLevelOf(now) == UserImpact::Level::Outage && worstLevelOf(then) < UserImpact::Level::Outage) ||
        (isOutage(now) && !isOutage(then) && !then.harms.empty() && !now.isFlapping);
    return !isWorse && (hasOtherCause || (!hasSpread && kinOf(now.causes()).intersects(kinOf(then.causes()))));
}

/// Only what recognises the fault, in the form that it has once it is stored.
std::optional<Incident> briefly(Incident incident)
{
    incident.problem = {.impact = incident.problem.impact};
    incident.faults = incident.causes();
    incident.usual = {};
    incident.first.reset();
    incident.effects.clear();
    incident.changes.clear();
    return incidentFrom(toJson(incident));
}

void addServers(MaintenanceWindow &window, const QStringList &servers)
{
    (window.servers += servers).sort();
    window.servers.removeDuplicates();
}

} // namespace

QStringList serverDigestsOf(const ClusterFile &file)
{
    if (const auto &pods = file.kubernetes)
        return {nameDigest({pods->context, pods->space})};
    QStringList digests;
    for (const Node &node : file.nodes) // private addresses repeat behind different jump hosts
        digests << nameDigest({file.jumpHost, node.url.authority(), node.connectTo});
    if (!file.publicUrl.isEmpty())
        digests << nameDigest({file.publicUrl.host(), QString::number(file.publicUrl.port())});
    return digests;
}

std::optional<Acknowledgement> AlertSilences::acknowledgementOf(const Incident &incident) const
{
    std::optional<Acknowledgement> last;
    for (const Incident &each : acknowledged) {
        if (each.acknowledgement && each.acknowledgement->at >= (last ? last->at : incident.openedAt) &&
            isCoveredBy(incident, each))
            last = each.acknowledgement;
    }
    return last;
}

bool AlertSilences::merge(const AlertSilences &other, const QDateTime &now)
{
    const AlertSilences before = *this;
    const QDateTime oldest = now.addDays(-90);
    (removed += other.removed).sort();
    removed.removeDuplicates();
    for (const MaintenanceWindow &window : other.maintenance) {
        const auto own = std::ranges::find(maintenance, window.id, &MaintenanceWindow::id);
        if (own == maintenance.end()) {
            maintenance.push_back(window);
            continue;
        }
        const QStringList servers = own->servers + window.servers;
        if (std::tie(window.from, own->to, window.zone) > std::tie(own->from, window.to, own->zone))
            *own = window;
        addServers(*own, servers);
    }
    std::erase_if(maintenance,
                  [&](const MaintenanceWindow &each) { return removed.contains(each.id) || !each.next(oldest); });
    std::ranges::sort(maintenance, {}, [](const MaintenanceWindow &each) { return std::tie(each.from, each.id); });

    for (const Incident &incident : other.acknowledged) {
        // One click can acknowledge several incidents.
        const auto isSame = [&incident](const Incident &each) {
            return each.acknowledgement == incident.acknowledgement &&
                   ((!each.key.isEmpty() && each.key == incident.key) ||
                    kinOf(each.causes()).intersects(kinOf(incident.causes())));
        };
        if (!incident.acknowledgement || std::ranges::any_of(acknowledged, isSame))
            continue;
        if (std::optional<Incident> brief = briefly(incident))
            acknowledged.push_back(*std::move(brief));
    }
    std::erase_if(acknowledged, [&oldest](const Incident &each) {
        return !each.acknowledgement || each.acknowledgement->at < oldest;
    });
    return *this != before;
}

bool AlertSilences::bindTo(const ClusterFile &file, const QDateTime &now)
{
    if (maintenance.empty())
        return false;
    const QStringList servers = serverDigestsOf(file);
    AlertSilences changes;
    for (MaintenanceWindow window : maintenance) {
        const auto span = window.next(now);
        if (!span)
            continue;
        if (window.servers.isEmpty() || std::ranges::find_first_of(window.servers, servers) != window.servers.end()) {
            addServers(window, servers);
            changes.maintenance.push_back(window);
            continue;
        }
        if (span->first <= now)
            changes.maintenance.push_back(endedEarly(window, now).back());
        if (now < span->first || window.repeat != MaintenanceWindow::Repeat::Once)
            changes.removed << window.id;
    }
    return merge(changes, now);
}

QJsonObject AlertSilences::stored() const
{
    QJsonArray windows;
    for (const MaintenanceWindow &window : maintenance)
        windows.append(toStoredJson(window));
    QJsonArray incidents;
    for (const Incident &incident : acknowledged)
        incidents.append(toJson(incident));
    return {{u"maintenance"_s, windows},
            {u"acknowledged"_s, incidents},
            {u"removed"_s, QJsonArray::fromStringList(removed)}};
}

AlertSilences AlertSilences::from(const QJsonObject &json)
{
    AlertSilences silences{.removed = json[u"removed"].toVariant().toStringList()};
    for (const QJsonValue each : json["maintenance"_L1].toArray()) {
        if (const auto window = maintenanceFrom(each.toObject()))
            silences.maintenance.push_back(*window);
    }
    for (const QJsonValue each : json["acknowledged"_L1].toArray()) {
        if (const auto incident = incidentFrom(each.toObject()))
            silences.acknowledged.push_back(*incident);
    }
    return silences;
}

AlertSilences AlertSilences::fromPeer(const QJsonObject &json, const ClusterFile &file)
{
    AlertSilences silences = from(json);
    const QStringList servers = serverDigestsOf(file);
    for (MaintenanceWindow &window : silences.maintenance)
        addServers(window, servers);
    return silences;
}

std::vector<MaintenanceWindow> endedEarly(const MaintenanceWindow &window, const QDateTime &now)
{
    const auto running = window.next(now);
    if (!running || running->first > now)
        return {window};
    std::vector<MaintenanceWindow> parts{window};
    if (const auto next = window.next(running->second)) {
        std::tie(parts.back().from, parts.back().to) = *next;
        parts.emplace_back(window).id += u'-' + QString::number(running->first.toSecsSinceEpoch());
    }
    MaintenanceWindow &past = parts.back();
    past.repeat = MaintenanceWindow::Repeat::Once;
    past.from = running->first;
    past.to = std::max(now, past.from.addMSecs(1));
    return parts;
}

void SilenceFile::visit(const QString &folder, const AlertSilences &news, bool hasChannels, const QDateTime &now)
{
    const QFileInfo info(silencesIn(folder));
    const std::pair version(info.lastModified(), info.size());
    const bool hasMoved = std::exchange(m_path, info.filePath()) != info.filePath();
    AlertSilences own = isUnsaved || hasMoved ? content : AlertSilences();
    own.merge(news, now);
    const bool hasNews = own != AlertSilences();
    if (std::exchange(m_version, version) == version && !hasNews && !hasMoved)
        return;
    const AlertSilences known = std::exchange(content, {});
    isUnreadable = false;
    if (!hasNews && !info.exists())
        return;
    QDir().mkpath(folder);
    // Without the lock it goes on: a suspended process must not keep others from planning.
    const auto lock = FileLock::take(m_path + u".edit"_s, 1s);
    const Result<QJsonObject> stored = readAlertFile(m_path);
    const bool isOutdated = stored && !hasChannels && !stored.value().contains(u"removed");
    if (stored && !isOutdated)
        content = AlertSilences::from(stored.value());
    if (!stored)
        own.merge(known, now);
    const bool isChanged = content.merge(own, now) || isOutdated;
    isUnsaved = isChanged && !writeAlertFile(m_path, content.stored());
    isUnreadable = !stored && !isChanged;
    wasUnreadable = wasUnreadable || !stored;
}

} // namespace rollcall
