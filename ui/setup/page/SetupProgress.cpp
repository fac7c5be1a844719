// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/page/SetupProgress.h"

#include "alerts/ClusterAlerts.h"
#include "base/PlainText.h"
#include "cluster/ExtraSettings.h"
#include "trust/Agreements.h"
#include "trust/ChannelAgreements.h"
#include "trust/HostAgreement.h"
#include "ui/alerts/ChannelSettings.h"

#include <QCryptographicHash>
#include <QFileInfo>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Whether this user has enabled the recording service for that cluster file.
bool hasEnabledService(const QString &path)
{
    const QString folder = QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation);
    const QString name = QFileInfo(path).completeBaseName();
    return path == u"%1/rollcall/clusters/%2.json"_s.arg(folder, name) &&
           QFileInfo::exists(u"%1/systemd/user/default.target.wants/rollcall-record@%2.service"_s.arg(folder, name));
}

} // namespace

SetupProgress::SetupProgress(OpenClusters &clusters, QSettings &settings, const SetupMeans *means)
    : m_clusters(clusters), m_settings(settings), m_means(means)
{
    connect(&clusters, &OpenClusters::closed, this, [this](ClusterKey key) { m_entries.erase(key); });
}

QString SetupProgress::settingOf(ClusterKey cluster) const
{
    return u"setup/declined-" +
           QString::fromLatin1(QCryptographicHash::hash(m_clusters.path(cluster).toUtf8(), QCryptographicHash::Sha256)
                                   .toHex()
                                   .left(16));
}

SetupProgress::Entry &SetupProgress::entryOf(ClusterKey cluster)
{
    Entry &entry = m_entries[cluster];
    const auto file = m_clusters.state(cluster)->file;
    if (std::exchange(entry.file, file) == file)
        return entry;
    const auto follow = [](Logins &logins, const std::vector<Agreement> &agreements) {
        if (std::exchange(logins.agreements, agreements) != agreements)
            logins.test.reset();
    };
    follow(entry.hosts, hostAgreementsFor(*file));
    follow(entry.recorder,
           file->extras->recorder ? std::vector{agreementOn(*file->extras->recorder)} : std::vector<Agreement>());
    entry.hosts.isAgreed = m_clusters.awaitedForHosts(cluster).agreements.empty();
    entry.hasOwnService = hasEnabledService(m_clusters.path(cluster));
    compareRecorder(entry, cluster);
    entry.declined = m_settings.value(settingOf(cluster)).toStringList();
    return entry;
}

QString SetupProgress::recorderNotePath(ClusterKey cluster) const
{
    return u"%1/recorder-%2.json"_s.arg(QFileInfo(m_settings.fileName()).path(), settingOf(cluster).section(u'-', -1));
}

void SetupProgress::compareRecorder(Entry &entry, ClusterKey cluster)
{
    const std::optional<RecorderNote> note = m_means ? RecorderNote::load(recorderNotePath(cluster)) : std::nullopt;
    if (!note)
        return;
    // The keychain is not asked again for each new pod.
    const QDateTime savedAt = QFileInfo(m_clusters.path(cluster)).lastModified();
    if (std::exchange(entry.comparedFile, savedAt) == savedAt && entry.prepared)
        return;
    entry.prepared = std::make_unique<RecorderStanding>(*m_means, *note, m_clusters.path(cluster));
    connect(entry.prepared.get(), &RecorderStanding::changed, this, &SetupProgress::changed, Qt::QueuedConnection);
}

void SetupProgress::renewRecorders()
{
    for (auto &[cluster, entry] : m_entries) {
        if (std::exchange(entry.prepared, nullptr))
            compareRecorder(entry, cluster);
    }
}

void SetupProgress::renew(ClusterKey cluster, std::optional<SetupRow::Kind> saved)
{
    Entry &entry = m_entries[cluster];
    entry.file.reset();
    entry.prepared.reset();
    // Not at each visit: refused logins can get this computer banned.
    for (auto [kind, logins] :
         {std::pair(SetupRow::Kind::Hosts, &entry.hosts), std::pair(SetupRow::Kind::Recorder, &entry.recorder)}) {
        if (saved == kind || m_clusters.now() - logins->testedAt > std::chrono::minutes(5))
            logins->test.reset();
    }
}

bool SetupProgress::isAgreed(const Logins &logins) const
{
    const auto isCovered = [this](const Agreement &each) {
        return m_means && m_means->agreements && m_means->agreements->covers(each);
    };
    return logins.isAgreed || std::ranges::all_of(logins.agreements, isCovered);
}

void SetupProgress::testLogins(ClusterKey cluster)
{
    Entry &entry = entryOf(cluster);
    for (Logins *logins : {&entry.hosts, &entry.recorder}) {
        if (!m_means || logins->test || logins->agreements.empty() || !isAgreed(*logins))
            continue;
        logins->test = logins == &entry.hosts ? std::make_unique<LoginTest>(*m_means, machinesWithSsh(*entry.file))
                                              : std::make_unique<LoginTest>(*m_means, *entry.file);
        logins->testedAt = m_clusters.now();
        connect(logins->test.get(), &LoginTest::finished, this, &SetupProgress::changed, Qt::QueuedConnection);
    }
}

void SetupProgress::judge(SetupRow &row, const Logins &logins) const
{
    using Status = SetupRow::Status;
    if (row.status != Status::Unproven)
        return;
    if (!isAgreed(logins))
        row = {row.kind, Status::Trouble, tr("Needs your consent")};
    else if (logins.test && !logins.test->isFinished())
        row.text = tr("Testing…");
    else if (logins.test && logins.test->report().hasFailed())
        row = {row.kind, Status::Trouble, plainText(logins.test->report().lines.back().text, 400)};
    else if (logins.test)
        row.status = Status::Done;
}

void SetupProgress::judgeRecorder(SetupRow &row, const Entry &entry) const
{
    using Status = SetupRow::Status;
    const RecorderStanding *own = entry.prepared.get();
    const bool isLocal = own && own->isLocal();
    if (own && own->isOutdated())
        row = {.kind = row.kind,
               .status = Status::Trouble,
               .text = tr("The cluster file or a secret has changed"),
               .isOutdated = true};
    else if (row.status != Status::Open)
        judge(row, entry.recorder);
    else if (isLocal && !own->survey())
        row = {row.kind, Status::Unproven, tr("Testing…")};
    else if (isLocal && !own->survey()->isActive)
        row = {row.kind, Status::Trouble, tr("Its service is not running")};
    else if (isLocal || entry.hasOwnService)
        row = {row.kind, Status::Done, tr("Its service is enabled on this computer")};
    if (row.status == Status::Done && own && !own->warnings().isEmpty())
        row = {row.kind, Status::Trouble, plainText(own->warnings().join(u' '), 400)};
}

void SetupProgress::judgeAlerts(SetupRow &row, ClusterKey cluster) const
{
    const ClusterAlerts *alerts = m_clusters.alerts(cluster);
    const auto file = m_clusters.state(cluster)->file;
    QStringList channels;
    for (const AlertChannel &channel : file->extras->notify) {
        channels << ChannelSettings::summaryOf(channel, channel.to.join(u", "));
        for (const Agreement &each : agreementsOfChannel(channel, file->httpProxy))
            row.awaitsConsent = row.awaitsConsent || (alerts && !alerts->means().agreements.covers(each));
    }
    row.text = channels.join(u'\n');
    if (row.awaitsConsent || (alerts && !alerts->troubles().isEmpty())) {
        row.status = SetupRow::Status::Trouble;
        row.text = row.awaitsConsent ? tr("Needs your consent") : tr("A channel needs a look");
    }
}

std::vector<SetupRow> SetupProgress::rows(ClusterKey cluster)
{
    using Kind = SetupRow::Kind;
    using Status = SetupRow::Status;
    const Entry &entry = entryOf(cluster);
    std::vector<SetupRow> all = SetupRow::of(*m_clusters.state(cluster));
    for (SetupRow &row : all) {
        if (row.kind == Kind::Recorder) {
            judgeRecorder(row, entry);
        } else if (row.kind == Kind::Hosts) {
            judge(row, entry.hosts);
            row.addAccessLog(*m_clusters.state(cluster), entry.declined);
        } else if (row.kind == Kind::Alerts && row.status != Status::Open) {
            judgeAlerts(row, cluster);
        }
        row.isDeclined = !row.isSettled() && entry.declined.contains(row.id());
    }
    return all;
}

void SetupProgress::decline(ClusterKey cluster, const SetupRow &row, bool isDeclined)
{
    QStringList &declined = entryOf(cluster).declined;
    declined.removeAll(row.id());
    if (isDeclined)
        declined << row.id();
    if (declined.isEmpty())
        m_settings.remove(settingOf(cluster));
    else
        m_settings.setValue(settingOf(cluster), declined);
    Q_EMIT changed();
}

} // namespace rollcall
