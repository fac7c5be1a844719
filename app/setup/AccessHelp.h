// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include <QCoreApplication>
#include <QString>

namespace rollcall {

/// How to get the smallest credential that suffices for a product.
struct AccessHelp
{
    bool needsUser = false; ///< a user and a password rather than a token
    QString purpose;        ///< empty: the product takes no credential
    QString steps;
    QString commands;
    QString grant; ///< what to do if the credential lacks a right
    QString grantCommand;
    QString canary;     ///< what it does and needs; empty: the product has none
    QString metrics;    ///< how to turn them on
    QString notAllowed; ///< what to do about a 404 from its health check; empty: it answers any address

    static AccessHelp of(const QString &product, bool lacksRoles = false, const InstallSettings &install = {});
    /// The commands that let the token's account post in that channel.
    static QString canaryCommands(const TargetSettings &node, const Canary &canary);
    /// The command that creates the read-only role. An empty user or database means the default.
    static QString databaseRole(const ClusterFile &file, const QString &user, const QString &database);
    /// What a probe reads with a credential. Empty if its answer proves nothing about the credential.
    static QString subjectOf(const QString &probe);

    Q_DECLARE_TR_FUNCTIONS(AccessHelp)
};

} // namespace rollcall
