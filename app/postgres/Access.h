// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "net/HttpClient.h"

#include <QStringList>

namespace rollcall::postgres {

/// How to log in to a server.
struct Access
{
    QString database;
    QString user;
    std::optional<Secret> password = {}; ///< absent: only find out whether the server answers, as pg_isready does
    std::optional<TlsTrust> tls = {};    ///< absent: TLS where offered, without verifying the server
    QString certificateName = {};        ///< empty: the host
};

/// libpq's connection string for `host`, reached through a loopback `port`. It leaves libpq nothing to take from the
/// home folder or the environment: its variables are removed from this process, except for PGPASSWORD, which is
/// overridden because a secret reference may name it.
Secret connectionString(const Access &access, const QString &host, int port, const QString &keyFile);

/// A shell command that asks for a password, creates the monitoring role and lets it read `tables`. An existing role
/// gets the rights and keeps its password, because it may be the product's own. `asAdmin` stands before each tool.
QString roleCommand(const QString &user, const QString &database, const QStringList &tables, const QString &asAdmin);

} // namespace rollcall::postgres
