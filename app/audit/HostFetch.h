// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/HostAnswers.h"
#include "host/HostAccess.h"

#include <QHash>
#include <QObject>
#include <map>
#include <memory>
#include <vector>

namespace rollcall {

/// Gets the answers for the audit from the hosts themselves, so that nobody has to paste them: from all nodes to which
/// the cluster file allows ssh and whose answers are not there yet.
class HostFetch final : public QObject
{
    Q_OBJECT

public:
    /// Adds to `answers`, which must outlive this object, as `access` must.
    HostFetch(HostAccess &access, const ClusterState &state, HostAnswers &answers, QObject *parent = nullptr);

    /// `passwords`: those of sudo, by login.
    void start(const QHash<QString, QString> &passwords = {});
    /// The logins whose sudo wants a password, and got none or a wrong one.
    const QStringList &needPassword() const { return m_needPassword; }
    /// What could not be had, and why: one English line each.
    const QStringList &problems() const { return m_problems; }

Q_SIGNALS:
    /// Once, never from within start().
    void finished();

private:
    struct Host
    {
        std::unique_ptr<HostCollection> collection;
        QByteArray output;
        bool hasAnswered = false;
        QString reason; ///< of the first command that gave nothing
        QStringList refused;
    };
    void take(Host &host);

    HostAnswers &m_answers;
    std::vector<std::unique_ptr<Host>> m_hosts;
    std::size_t m_finished = 0;
    std::map<QString, QStringList> m_failures; ///< nodes without any answer, by the reason
    QStringList m_problems;
    QStringList m_needPassword;
};

} // namespace rollcall
