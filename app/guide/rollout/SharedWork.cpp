// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/SharedWork.h"

#include "base/Utc.h"
#include "cluster/ClusterDigest.h"
#include "cluster/ClusterFile.h"
#include "guide/rollout/OngoingWork.h"
#include "health/model/PlannedWorkJson.h"
#include "platform/SavedFile.h"

#include <QDir>
#include <QJsonDocument>
#include <QSysInfo>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {
namespace {

QString leaseName(const ClusterFile &file, const QString &origin)
{
    return u"%1-%2.lease"_s.arg(clusterDigest(file), origin);
}

QJsonObject contentOfLease(const QString &path)
{
    QFile file(path);
    return QJsonDocument::fromJson(file.open(QFile::ReadOnly) ? file.readAll() : QByteArray()).object();
}

/// Empty once it has expired, or if the clock was set back.
QJsonObject leaseIn(const QString &path, const QDateTime &now)
{
    const QJsonObject json = contentOfLease(path);
    const qint64 until = json[u"until"].toInteger();
    return until > now.toSecsSinceEpoch() && until < now.toSecsSinceEpoch() + 2 * SharedWork::Lease.count()
               ? json
               : QJsonObject();
}

} // namespace

QString thisUser()
{
    return qEnvironmentVariable("USER", QDir::home().dirName()) + u'@' + QSysInfo::machineHostName();
}

SharedWork SharedWork::own(const ClusterFile &file, const QString &folder, const QDateTime &now)
{
    SharedWork all;
    for (OngoingWork::Author &author : OngoingWork::authors(file, folder)) {
        author.work.hold = author.work.stop = {};
        author.about.remove(OngoingWork::StopIfEnded);
        author.about[u"by"] = thisUser();
        if (author.isInForce(file, now))
            all.add({author.work, QJsonArray{author.about}});
    }
    return all;
}

SharedWork SharedWork::told(const ClusterFile &file, const QString &folder, const QDateTime &now, const QString &except)
{
    SharedWork all;
    for (const QFileInfo &each : QDir(folder).entryInfoList({u"*.lease"_s}, QDir::Files, QDir::Name)) {
        if (each.fileName().startsWith(clusterDigest(file)) && each.fileName() != leaseName(file, nameDigest({except})))
            all.add(from(leaseIn(each.filePath(), now)));
    }
    return all;
}

std::vector<SharedWork> SharedWork::abandoned(const ClusterFile &file, const QString &folder, const QDateTime &now)
{
    std::vector<SharedWork> all;
    for (OngoingWork::Author &author : OngoingWork::authors(file, folder)) {
        author.about[u"by"] = thisUser();
        if (!author.isRunning)
            all.push_back({author.work, QJsonArray{author.about}, now});
    }
    for (const QFileInfo &each : QDir(folder).entryInfoList({clusterDigest(file) + u"*.lease"_s}, QDir::Files)) {
        const QJsonObject lease = contentOfLease(each.filePath());
        if (const qint64 until = lease[u"until"].toInteger(); until > 0 && until <= now.toSecsSinceEpoch())
            all.emplace_back(from(lease)).lapsedAt = QDateTime::fromSecsSinceEpoch(until, Utc);
    }
    return all;
}

Result<void> SharedWork::store(const ClusterFile &file, const QString &folder, const QString &origin,
                               const QDateTime &now) const
{
    const QString path = folder + u'/' + leaseName(file, nameDigest({origin}));
    const QJsonObject lease = leaseIn(path, now);
    const SharedWork before = from(lease);
    const QDateTime seenBy =
        now.addMSecs(std::min<std::chrono::milliseconds>(2 * file.interval + file.timeout + 5s, Lease).count());
    SharedWork next = *this;
    for (const auto list : {&PlannedWork::works, &PlannedWork::drains}) {
        for (const PlannedWork::Work &each : before.work.*list) {
            // A node that failed to come back has raised its alarm, which must not look mended.
            if (now < each.until && std::ranges::count(work.*list, each.node, &PlannedWork::Work::node) == 0)
                (next.work.*list).push_back({each.node, std::min(each.until, seenBy), each.dueAt});
        }
    }
    if (work.isEmpty() && !next.work.isEmpty()) {
        next.work.isRolling = before.work.isRolling;
        next.work.upgrade = before.work.upgrade;
        next.work.reconfiguringUntil = before.work.reconfiguringUntil;
    }
    if (next.work.isEmpty() && procedures.isEmpty()) {
        QFile::remove(path);
        return {};
    }
    const qint64 until = now.toSecsSinceEpoch() + Lease.count();
    if (next == before && until - lease[u"until"].toInteger() < 15)
        return {};
    QJsonObject json = next.toJson();
    json[u"until"] = until;
    QDir().mkpath(folder);
    return savePrivateFile(path, QJsonDocument(json).toJson(QJsonDocument::Compact));
}

void SharedWork::add(const SharedWork &other)
{
    OngoingWork::combine(work, other.work);
    for (const QJsonValue each : other.procedures)
        procedures.append(each);
}

QJsonObject SharedWork::toJson() const
{
    return {{u"planned"_s, rollcall::toJson(work)}, {u"procedures"_s, procedures}};
}

SharedWork SharedWork::from(const QJsonObject &json)
{
    return {plannedWorkFrom(json[u"planned"].toObject()), json[u"procedures"].toArray()};
}

} // namespace rollcall
