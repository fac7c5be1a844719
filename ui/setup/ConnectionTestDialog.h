// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "setup/SetupMeans.h"
#include "ui/theme/Theme.h"

#include <QDialog>

namespace rollcall {

/// Tests the connection to one node, step by step. Starts at once and deletes itself when closed. It asks before it
/// sends a secret to a destination that nobody has agreed to; the answer holds for this dialog only.
class ConnectionTestDialog final : public QDialog
{
    Q_OBJECT

public:
    /// `file` need not be saved, but its paths must be absolute.
    ConnectionTestDialog(const Theme &theme, const SetupMeans &means, const ClusterFile &file, TargetId target,
                         QWidget *parent = nullptr);

Q_SIGNALS:
    /// The user trusts the node's key. The receiver writes `pin` to the node's `tls.pin`.
    void pinAccepted(const QString &pin);
};

} // namespace rollcall
