// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/CommandLine.h"
#include "platform/SocketFolder.h"

#include <QDeadlineTimer>
#include <QFile>
#include <QLocalServer>
#include <QLocalSocket>
#include <QTimer>
#include <functional>

namespace rollcall {

/// Keeps to one window for each profile and display. The first process locks a file, which ends with the process
/// however it dies, and writes into it the path of a socket that only this user can reach.
class SingleInstance final : public QObject
{
public:
    struct Handlers
    {
        /// This process is the first, or the first has not answered for ten seconds. May be called from start().
        std::function<void()> openWindow;
        /// Called instead if the running window has taken the arguments.
        std::function<void()> handedOver;
        /// Another process has handed over its arguments, with absolute paths. Only after `openWindow`.
        std::function<void(const Invocation &)> startedAgain;
    };

    /// `folder` holds the profile's settings.
    SingleInstance(const QString &folder, Handlers handlers);

    void start(const Invocation &invocation);

private:
    void attempt();
    void onAnswer();
    void listen();
    void receive(QLocalSocket &socket);

    Handlers m_handlers;
    QByteArray m_message;
    QDeadlineTimer m_deadline;
    QTimer m_retry;
    QLocalSocket m_toFirst;
    QFile m_lock;
    std::unique_ptr<SocketFolder> m_folder;
    QLocalServer m_server;
};

} // namespace rollcall
