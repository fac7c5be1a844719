// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/desktop/Notice.h"

#include <QDBusConnection>
#include <QHash>
#include <QObject>
#include <QStringList>
#include <map>
#include <optional>

class QDBusPendingCallWatcher;

namespace rollcall {

/// Desktop notifications through org.freedesktop.Notifications on the session bus. All calls are asynchronous. Without
/// a notification daemon, the latest notices wait until one appears.
class DesktopNotices final : public QObject, public NoticeSink
{
    Q_OBJECT

public:
    /// The outcome of one notice, for the self-test.
    enum class Fate { Accepted, Refused, Clicked, Dismissed, Expired };
    Q_ENUM(Fate)

    explicit DesktopNotices(const QDBusConnection &bus, QObject *parent = nullptr);
    ~DesktopNotices() override;

    /// Queries the daemon's capabilities and emits availabilityChanged(). Starts the daemon if the bus can activate it.
    /// Notices shown before this call wait. Calling it again repeats the query.
    void start();
    void show(const Notice &notice) override;
    void withdraw(const QString &group) override;

    bool isAvailable() const { return m_capabilities.has_value(); }
    /// As reported by the daemon (`actions`, `body-markup`, …); empty without one.
    QStringList capabilities() const { return m_capabilities.value_or(QStringList()); }
    /// Why no daemon is available, in English; empty if there is one.
    QString trouble() const { return m_trouble; }

Q_SIGNALS:
    void showWanted(rollcall::ClusterKey cluster, const QList<qint64> &incidents);
    void acknowledgeWanted(rollcall::ClusterKey cluster, const QList<qint64> &incidents);
    /// Also emitted if only the reason or the capabilities have changed.
    void availabilityChanged(bool isAvailable);
    /// `detail`: the reason if it was refused.
    void fateOf(const QString &group, rollcall::DesktopNotices::Fate fate, const QString &detail);

private Q_SLOTS:
    void onActionInvoked(uint id, const QString &action);
    void onClosed(uint id, uint reason);

private:
    struct Shown
    {
        Notice notice;
        uint id = 0;             ///< 0: the daemon has not replied yet
        bool isUnwanted = false; ///< withdrawn before the reply
        bool isSending = false;
        std::optional<Notice> next; ///< arrived before the reply
    };

    void askCapabilities();
    void onCapabilities(QDBusPendingCallWatcher &answer);
    void onOwner(bool isThere);
    void lose(const QString &reason);
    void send(const Notice &notice);
    void onSent(const QString &group, QDBusPendingCallWatcher &answer);
    void close(uint id);
    QString groupOf(uint id) const;
    QString body(const QString &plain) const;
    QStringList actions(const Notice &notice) const;

    QDBusConnection m_dbus;
    std::optional<QStringList> m_capabilities;
    bool m_isListening = false;
    bool m_isAsking = false;
    QString m_trouble;
    std::map<QString, Shown> m_shown;
    std::map<QString, Notice> m_waiting; ///< waiting for a daemon
    int m_generation = 0;                ///< new for each daemon, so that replies from the previous one are ignored
};

} // namespace rollcall
