// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "setup/JumpRoute.h"

namespace rollcall {

/// Walks from the name lookup to the token's rights for one target, with the requests that a watch would make, and
/// stops at the first step that fails. Secrets only go where the agreements allow.
class ConnectionTest final : public QObject
{
    Q_OBJECT

public:
    /// Starts from the event loop. `route` must be settled. `isAgreed`: the user has agreed to send the file's secrets
    /// to this target.
    ConnectionTest(const SetupMeans &means, const ClusterFile &file, TargetId target, const JumpRoute &route,
                   bool isAgreed);
    ~ConnectionTest() override;

    const ConnectionReport &report() const { return m_report; }
    /// What a node that is only known by its address calls itself, as untrusted text; empty if it did not say.
    const QString &hostname() const { return m_hostname; }
    bool isFinished() const { return m_isFinished; }

Q_SIGNALS:
    void changed();

private:
    void begin();
    void reached(const HttpResult &result);
    bool reportMissingSecret();
    void askNextRight();
    void reportRights();
    void askHostname();
    void reportDatabase(const QByteArray &answer);
    void finish();

    struct Private;
    std::unique_ptr<Private> d;
    ConnectionReport m_report;
    QString m_hostname;
    bool m_isFinished = false;
};

} // namespace rollcall
