// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/Notifications.h"

#include "diagnosis/VerdictWording.h"
#include "ui/models/Words.h"

#include <QCoreApplication>
#include <QGuiApplication>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

const QString TestGroup = u"test"_s;

bool isSame(const ClusterState &first, const ClusterState &second)
{
    return first.file == second.file && first.confirmedState() == second.confirmedState() &&
           first.isOffline == second.isOffline && first.isPaused == second.isPaused &&
           first.isFirstSweep == second.isFirstSweep && first.confirmedFindings() == second.confirmedFindings();
}

} // namespace

Notifications::Notifications(Clock &clock, QSettings &settings, const Theme &theme, const QDBusConnection &bus,
                             QObject *parent)
    : QObject(parent),
      m_clock(clock),
      m_settings(settings),
      m_choices(NotifySettings::load(settings)),
      m_desktop(bus),
      m_command(clock),
      m_tray(theme)
{
    connect(&m_desktop, &DesktopNotices::showWanted, this, &Notifications::showWanted);
    connect(&m_desktop, &DesktopNotices::acknowledgeWanted, this, &Notifications::acknowledgeWanted);
    connect(&m_desktop, &DesktopNotices::fateOf, this,
            [this](const QString &group, DesktopNotices::Fate fate, const QString &detail) {
                if (group == TestGroup)
                    Q_EMIT testFate(fate, detail);
            });
    connect(&m_command, &StateCommand::succeeded, this, &Notifications::commandSucceeded);
    connect(&m_command, &StateCommand::failed, this, &Notifications::commandFailed);
    connect(&m_tray, &Tray::showWanted, this, [this](ClusterKey cluster) { Q_EMIT showWanted(cluster, {}); });
    connect(&m_tray, &Tray::pauseWanted, this, &Notifications::pauseWanted);
    connect(&m_tray, &Tray::quitWanted, this, &Notifications::quitWanted);
    connect(&m_tray, &Tray::acknowledgeWanted, this, [this] {
        for (const auto &[key, channel] : m_channels) {
            const QList<qint64> ids = channel.unacknowledged();
            if (!ids.isEmpty())
                Q_EMIT acknowledgeWanted(key, ids);
        }
    });
    connect(&m_tray, &Tray::availabilityChanged, this, [this](bool isAvailable) {
        applyTray();
        // If the tray disappears, a window hidden in it would be inaccessible.
        if (!isAvailable)
            Q_EMIT trayGone();
    });
    apply();
}

Notifications::~Notifications() = default;

void Notifications::start()
{
    m_desktop.start();
    m_tray.start();
}

void Notifications::clusterChanged(ClusterKey cluster, const ClusterStatePtr &state, IncidentTracker *incidents)
{
    if (incidents)
        m_channels.try_emplace(cluster, cluster, *incidents, m_clock, m_desktop, m_choices.notices, words::wording())
            .first->second.take(state);
    // Snapshots arrive up to ten times a second, and are mostly identical.
    if (const ClusterStatePtr last = std::exchange(m_states[cluster], state); last && isSame(*last, *state))
        return;
    m_tray.setCluster(cluster, state, verdictOf(*state, words::wording()));
    m_command.take(cluster, state);
}

void Notifications::clusterClosed(ClusterKey cluster)
{
    m_states.erase(cluster);
    m_tray.removeCluster(cluster);
    if (auto closed = m_channels.extract(cluster))
        closed.mapped().withdrawAll();
    m_command.forget(cluster);
}

void Notifications::setChoices(const NotifySettings &choices)
{
    m_choices = choices;
    m_choices.save(m_settings);
    apply();
}

void Notifications::apply()
{
    for (auto &[key, channel] : m_channels)
        channel.setOptions(m_choices.notices);
    m_command.setCommand(m_choices.commandList());
    applyTray();
}

void Notifications::applyTray()
{
    QGuiApplication::setQuitOnLastWindowClosed(!(m_choices.keepsInTray && m_tray.isAvailable()));
}

bool Notifications::testCommand(ClusterKey cluster)
{
    if (m_command.command().isEmpty() || m_states.empty())
        return false;
    const auto chosen = m_states.contains(cluster) ? m_states.find(cluster) : m_states.begin();
    m_command.run(chosen->first, chosen->second);
    return true;
}

void Notifications::sendTest()
{
    Notice notice;
    notice.group = TestGroup;
    notice.kind = Notice::Kind::Again;
    notice.title = tr("Rollcall: a test");
    notice.body = tr("Changes look like this. Click to check that clicks arrive.");
    m_desktop.show(notice);
}

} // namespace rollcall
