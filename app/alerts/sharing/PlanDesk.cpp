// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/sharing/PlanDesk.h"

#include "alerts/sharing/OtherSender.h"
#include "cluster/ClusterDigest.h"
#include "cluster/ClusterFile.h"
#include "cluster/ExtraSettings.h"
#include "history/transfer/HistoryExcerpt.h"
#include "trust/ChannelAgreements.h"

#include <QSysInfo>

using namespace Qt::StringLiterals;

namespace rollcall {

QString PlanDesk::folderOf(const ClusterFile &file) const
{
    return alertFolder + u'/' + clusterDigest(file);
}

QString PlanDesk::origin() const
{
    static const QString machine = QString::fromLatin1(QSysInfo::machineUniqueId());
    return nameDigest({machine, QSysInfo::machineHostName(), alertFolder});
}

void PlanDesk::keep(const ClusterFile &file, AlertSilences news, const QDateTime &now)
{
    const bool hasNews = news != AlertSilences();
    const bool hasChannels = !channelsOf(file).empty();
    news.merge(bridge.read(alertFolder, clusterPath, file), now);
    silences.visit(folderOf(file), news, hasChannels, now);
    if (AlertSilences bound = silences.content; bound.bindTo(file, now))
        silences.visit(folderOf(file), bound, hasChannels, now);
    bridge.write(silences.content, clusterDigest(file), hasChannels, hasNews, now);
}

QJsonObject PlanDesk::servedChannels(const ClusterFile &file, const QDateTime &now) const
{
    QJsonObject served = OtherSender::servedIn(folderOf(file), now);
    for (const QString &former : bridge.folders()) {
        if (served.isEmpty())
            served = OtherSender::servedIn(alertFolder + u'/' + former, now);
    }
    return served;
}

void PlanDesk::visit(const ClusterFile &file, const AlertSilences &news, const QJsonObject &answer,
                     const QDateTime &now)
{
    const AlertSilences before = silences.content;
    keep(file, news, now);
    if (answer.contains(u"work")) {
        others = SharedWork::from(answer[u"work"].toObject());
        std::ignore =
            others.store(file, workFolder, u"recorder"_s, now); // on a full disk, that work looks like a fault
    } else {
        others = SharedWork::told(file, workFolder, now);
    }
    if (!file.extras->recorder) {
        message = {};
        return;
    }
    if (message.isEmpty() || silences.content != before)
        message[u"silences"] = silences.content.stored();
    message[u"origin"] = origin();
    message[u"marks"] = QJsonArray::fromStringList(HistoryExcerpt::marksOf(file));
    message[u"work"] = SharedWork::own(file, workFolder, now).toJson();
}

Result<QJsonObject> PlanDesk::answerTo(const QJsonObject &theirs, const ClusterFile &file, const QDateTime &now)
{
    const QStringList marks = theirs[u"marks"].toVariant().toStringList();
    if (std::ranges::find_first_of(marks, HistoryExcerpt::marksOf(file)) == marks.end())
        return Error{u"share.other_cluster"_s, u"this is another cluster: no node has the same name and address"_s};
    QJsonArray nodes;
    for (const Node &node : file.nodes)
        nodes.append(node.name);
    QJsonObject answer{{u"format"_s, 1}, {u"now"_s, now.toMSecsSinceEpoch()}, {u"nodes"_s, nodes}};
    const QString from = theirs[u"origin"].toString();
    if (from == origin()) // the window has these very files, and would wait for itself to send
        return answer;

    const bool isNews = std::exchange(message, theirs).value(u"silences") != theirs[u"silences"];
    keep(file, isNews ? AlertSilences::fromPeer(theirs[u"silences"].toObject(), file) : AlertSilences(), now);
    const Result<void> stored = SharedWork::from(theirs[u"work"].toObject()).store(file, workFolder, from, now);
    SharedWork work = SharedWork::own(file, workFolder, now);
    work.add(SharedWork::told(file, workFolder, now, from));
    answer[u"unsaved"] = silences.isUnsaved || !stored;
    answer[u"silences"] = silences.content.stored();
    answer[u"work"] = work.toJson();
    const QJsonObject channels = servedChannels(file, now);
    answer[u"channels"] = channels;
    answer[u"mute"] = channels.isEmpty() && !file.extras->notify.empty();
    return answer;
}

} // namespace rollcall
