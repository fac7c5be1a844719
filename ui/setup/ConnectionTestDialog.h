// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "setup/ConnectionTest.h"
#include "setup/LoginTest.h"
#include "trust/Agreements.h"
#include "ui/theme/Theme.h"

#include <QDialog>
#include <functional>

namespace rollcall {

class ConnectionReportView;
class WrappedLabel;

/// Tests the connection to one node, step by step. Starts at once and deletes itself when closed. It asks before it
/// sends a secret to a destination that nobody has agreed to; the answer holds for this dialog only.
class ConnectionTestDialog final : public QDialog
{
    Q_OBJECT

public:
    /// Returns what the user has agreed to by typing it. Called before each attempt.
    using Typed = std::function<std::vector<Agreement>(const Agreements &stored)>;

    /// `file` need not be saved, but its paths must be absolute.
    ConnectionTestDialog(const Theme &theme, const SetupMeans &means, const ClusterFile &file, TargetId target,
                         QWidget *parent = nullptr, Typed typed = {});

Q_SIGNALS:
    /// The user trusts the node's key. The receiver writes `pin` to the node's `tls.pin`.
    void pinAccepted(const QString &pin);
    /// The user wants to add the database servers that the test has learnt of.
    void serversWanted(const QString &servers);

private:
    void start();
    void runTest();
    void refresh();
    void acceptRemedy();

    SetupMeans m_means;
    Typed m_typed;
    ClusterFile m_file;
    TargetId m_target;
    WrappedLabel *m_status;
    ConnectionReportView *m_view;
    std::unique_ptr<JumpRoute> m_route;
    std::unique_ptr<ConnectionTest> m_test;
    std::unique_ptr<LoginTest> m_login; ///< after the node has answered, if it has an ssh login
    bool m_isAgreed = false;
};

} // namespace rollcall
