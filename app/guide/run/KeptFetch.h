// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/CleanUp.h"
#include "guide/plan/KeptList.h"
#include "guide/rollout/StepRunner.h"
#include "host/HostAccess.h"

namespace rollcall {

/// Asks the hosts what procedures have kept there. That measures folders, so only a clean-up does it.
class KeptFetch final : public QObject
{
    Q_OBJECT

public:
    struct Request
    {
        HostMachine machine;
        HostCommand command;
    };
    /// One for each host of the listing that has a login. Each needs an agreement of its own.
    static std::vector<Request> requestsFor(const CleanUp &cleanUp, const ClusterFile &file);

    /// Starts at once. Adds to `list`, which must outlive this object, as `access` must.
    KeptFetch(HostAccess &access, const std::vector<Request> &requests, KeptList &list,
              const SudoPasswords &passwords = {});

    bool isFinished() const { return m_open == 0; }
    /// What could not be had, and why: one English line each.
    const QStringList &problems() const { return m_problems; }
    /// The logins whose sudo wants a password, and got none or a wrong one.
    const QStringList &needPassword() const { return m_needPassword; }

Q_SIGNALS:
    /// Once, from the event loop.
    void finished();

private:
    void ask(HostAccess &access, const Request &request, KeptList &list, const QString &password);
    void countDown();

    std::vector<std::unique_ptr<HostCollection>> m_collections;
    int m_open = 1;
    QStringList m_problems;
    QStringList m_needPassword;
};

/// For GuideRequest::unfinished: those of the journals in the usual folder, and of the procedures that have told of
/// themselves. Reads many files.
std::vector<ProcedureRequest> unfinishedRequests(const ClusterFile &file);

} // namespace rollcall
