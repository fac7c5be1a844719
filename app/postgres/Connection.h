// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "platform/MemoryFile.h"
#include "postgres/Access.h"
#include "postgres/Bridge.h"
#include "postgres/Link.h"

#include <QSocketNotifier>

struct pg_conn;

namespace rollcall::postgres {

/// One connection through libpq's asynchronous interface.
class Connection final : public QObject, public Link
{
public:
    Connection(const TcpRequest &to, const Access &access, Replied opened);
    ~Connection() override;

    bool isReady() const override { return m_phase == Phase::Open && !m_replied; }
    void query(const QByteArray &statements, Replied replied) override;
    QString peerAddress() const override { return m_bridge.peerAddress(); }

private:
    enum class Phase { Opening, Open, Ended };

    void await(QSocketNotifier::Type type);
    void continueOpening();
    void readResults();
    void end(Reply reply);
    void deliver();

    Bridge m_bridge;
    std::optional<MemoryFile> m_key;
    pg_conn *m_connection = nullptr;
    QSocketNotifier m_readable{QSocketNotifier::Read};
    QSocketNotifier m_writable{QSocketNotifier::Write};
    Phase m_phase = Phase::Opening;
    Replied m_replied;
    Reply m_reply;
};

} // namespace rollcall::postgres
