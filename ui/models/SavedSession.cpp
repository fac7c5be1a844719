// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/SavedSession.h"

#include "platform/BackgroundTask.h"

#include <QFile>
#include <QSettings>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto OpenKey = "session/open"_L1;
/// Of these, what has not had its first round in this run.
constexpr auto StartingKey = "session/starting"_L1;
constexpr auto EmptiedKey = "session/emptied"_L1;

} // namespace

SavedSession::SavedSession(OpenClusters &clusters, QSettings &settings, QObject *parent)
    : QObject(parent), m_clusters(clusters), m_settings(settings), m_others(lastOpen())
{
    connect(&clusters, &OpenClusters::opened, this, [this] { m_settings.remove(EmptiedKey); });
    connect(&clusters, &OpenClusters::changed, this, [this] { save(false); });
    connect(&clusters, &OpenClusters::closed, this, [this] {
        m_settings.setValue(EmptiedKey, m_clusters.keys().empty());
        save(false);
    });
}

SavedSession::~SavedSession()
{
    save(true);
}

QStringList SavedSession::lastOpen() const
{
    return m_settings.value(OpenKey).toStringList();
}

bool SavedSession::wasEmptied() const
{
    return m_settings.value(EmptiedKey).toBool();
}

SavedSession::Files SavedSession::restore()
{
    QStringList paths = lastOpen();
    QStringList suspects;
    for (const QString &path : m_settings.value(StartingKey).toStringList()) {
        if (paths.removeAll(path) > 0)
            suspects.append(path);
    }
    const std::function<QStringList()> findThere = [there = paths]() mutable {
        there.removeIf([](const QString &path) { return !QFile::exists(path); });
        return there;
    };
    m_restored = runWithTimeout(findThere, AtOnce).value_or(paths);
    m_others.clear();
    m_settings.setValue(OpenKey, m_restored);
    m_settings.setValue(StartingKey, m_restored);
    m_settings.sync();
    return {m_restored, suspects};
}

/// A file that crashes or blocks the program must not be opened at every start: new ones are remembered after their
/// first round, and restored ones are marked until then.
void SavedSession::save(bool isEnd)
{
    QStringList open;
    QStringList starting = m_settings.value(StartingKey).toStringList();
    starting.removeIf([this](const QString &path) { return !m_others.contains(path); });
    for (const ClusterKey key : m_clusters.keys()) {
        const QString path = m_clusters.path(key);
        if (path.isEmpty())
            continue;
        m_others.removeAll(path);
        const bool isStarting = !isEnd && m_clusters.state(key)->isFirstSweep;
        if (!isStarting || m_restored.contains(path))
            open.append(path);
        if (isStarting)
            starting.append(path);
    }
    open += m_others;
    if (lastOpen() != open)
        m_settings.setValue(OpenKey, open);
    if (m_settings.value(StartingKey).toStringList() != starting)
        m_settings.setValue(StartingKey, starting);
}

} // namespace rollcall
