// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/QueueFile.h"
#include "alerts/AlertFiles.h"
#include "platform/SystemClock.h"
#include <QDir>
#include <QJsonArray>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall {

QJsonObject mergedQueues(QJsonObject own, const QJsonObject &other)
{
    const auto idOf = [](const QJsonValue &entry) {
        return entry["id"_L1].toString(entry["incident"_L1]["problem"_L1]["id"_L1].toString());
    };
    for (const QLatin1StringView key : {"told"_L1, "ended"_L1, "queue"_L1, "unconfirmed"_L1}) {
        const QJsonArray mine = own.value(key).toArray();
        QJsonArray all;
        for (const QJsonValue theirs : other[key].toArray()) {
            if (std::none_of(mine.begin(), mine.end(),
                             [&](const QJsonValue &each) { return idOf(each) == idOf(theirs); }))
                all.append(theirs);
        }
        for (const QJsonValue each : mine)
            all.append(each);
        own.insert(key, all);
    }
    if (own.value("step"_L1).toObject().isEmpty())
        own.insert("step"_L1, other["step"_L1]);
    if (!own.contains("receiver"_L1))
        own.insert("receiver"_L1, other["receiver"_L1]);
    return own;
}

QJsonObject QueueFile::read(const QString &path)
{
    const Result<QJsonObject> stored = readAlertFile(path);
    m_trouble = stored ? QString() : stored.error().message;
    return stored ? stored.value() : QJsonObject();
}

void QueueFile::save()
{
    if (!m_isSender || !m_unsaved)
        return;
    const Result<void> written = writeAlertFile(m_path, *m_unsaved);
    m_trouble = written ? QString() : written.error().message;
    if (written)
        m_unsaved.reset();
    else
        m_readVersion = QFileInfo(m_path).lastModified();
}

/// Removes the former queue, once its content and its silences are stored in the new place.
void QueueFile::retireFormer()
{
    if (!m_formerLock || m_unsaved)
        return;
    const QString path = silencesIn(QFileInfo(m_path).path());
    const Result<QJsonObject> silences = readAlertFile(silencesIn(QFileInfo(m_former).path()));
    if (silences && !silences.value().isEmpty() && !QFileInfo::exists(path) && !writeAlertFile(path, silences.value()))
        return;
    if (QFile::remove(m_former) || !QFileInfo::exists(m_former))
        m_formerLock.reset();
}

void QueueFile::release()
{
    m_isSender = false;
    m_lock.reset();
    m_formerLock.reset();
}

bool QueueFile::isClaimed(const QueuePlace &place) const
{
    QFile claim(place.path + u".claim"_s);
    if (!place.isPreferred)
        return claim.exists() &&
               std::abs(QFileInfo(claim).lastModified().secsTo(SystemClock().utc())) < 2 * VisitInterval.count();
    if (m_isSender)
        claim.remove();
    else if (claim.open(QFile::WriteOnly, QFile::ReadOwner | QFile::WriteOwner))
        claim.setFileTime(SystemClock().utc(), QFile::FileModificationTime);
    return false;
}

bool QueueFile::takeTurn()
{
    constexpr int MostStillVisits = 7;
    const QString path = m_path + u".lock"_s;
    QDir().mkpath(QFileInfo(path).path());
    const qint64 pulse = QFileInfo(path).size();
    m_stillVisits = std::exchange(m_pulse, pulse) == pulse ? m_stillVisits + 1 : 0;
    if (m_stillVisits >= MostStillVisits)
        QFile::remove(path);
    Result<std::unique_ptr<FileLock>> lock = FileLock::take(path);
    // Without any lock it sends all the same: twice is better than never.
    m_isSender = lock || lock.error().code != FileLock::Held;
    if (lock)
        m_lock = std::move(lock).value();
    return m_isSender;
}

/// False while another process still sends from the former queue.
bool QueueFile::lockFormer(const QString &trail)
{
    static const QRegularExpression form(uR"(\A\w+/\w+\.json\z)"_s);
    const Result<QJsonObject> stored = readAlertFile(trail);
    const QString name = stored ? stored.value()["queue"_L1].toString() : QString();
    m_former = QFileInfo(trail).dir().filePath(name);
    if (!name.contains(form) || QFileInfo(m_former) == QFileInfo(m_path) || !QFileInfo::exists(m_former))
        return true;
    if (Result<std::unique_ptr<FileLock>> lock = FileLock::take(m_former + u".lock"_s))
        m_formerLock = std::move(lock).value();
    return m_formerLock != nullptr;
}

QueueFile::Visit QueueFile::visit(const QueuePlace &place, const std::optional<QJsonObject> &content, bool wantsToSend)
{
    constexpr int MostWaitedVisits = 8; // for that process to notice the edit, too
    if (m_lock && !m_lock->isHeld()) {
        release();
        return {}; // what it remembers is outdated
    }
    if (m_isSender && content)
        m_unsaved = content;
    save();
    retireFormer();
    wantsToSend = wantsToSend && !(isClaimed(place) && !m_unsaved);
    if (m_path != place.path)
        m_unsaved.reset(); // the outbox brings it along
    if (std::exchange(m_path, place.path) != place.path || !wantsToSend) {
        release();
        m_isTrailDone = false;
    }
    if (!wantsToSend)
        return {};
    Visit result;
    const bool mayInherit = !m_isTrailDone && !m_formerLock && lockFormer(place.trail);
    if (!m_isSender) {
        const bool isTaken = (m_isTrailDone || mayInherit || ++m_waitedVisits > MostWaitedVisits) && takeTurn();
        const QDateTime version = QFileInfo(m_path).lastModified();
        const bool isChanged = std::exchange(m_readVersion, version) != version;
        if (isChanged)
            m_unsaved.reset(); // another sender knows better
        if (isChanged || isTaken)
            result.content = m_unsaved ? *m_unsaved : read(m_path);
    }
    if (m_lock)
        QFile::resize(m_path + u".lock"_s, m_pulse = m_pulse % 100 + 1);
    if (m_isSender && mayInherit && m_formerLock) {
        m_unsaved = result.content = mergedQueues(m_unsaved ? *m_unsaved : read(m_path), read(m_former));
        save();
        retireFormer();
    }
    if (mayInherit && !m_formerLock) // the queue reports a folder that cannot be written
        m_isTrailDone =
            writeAlertFile(place.trail, {{u"queue"_s, QFileInfo(place.trail).dir().relativeFilePath(m_path)}}).ok();
    if (!m_isSender)
        m_formerLock.reset();
    result.isSender = m_isSender;
    result.trouble = m_trouble;
    return result;
}

} // namespace rollcall
