// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/Operations.h"
#include "guide/procedure/PlanNodes.h"

namespace rollcall::procedures {

bool isConfigInDatabase(const ClusterFile &file, const ProcedureRequest &request);
/// The service that holds a single Compose server's database, by the cluster file alone; empty if none does.
QString databaseServiceOf(const ClusterFile &file);
/// What a rebuilt database server calls itself and its replication slot.
QString replicaName(const QString &server);
/// `procedure.value` unless the user's own command can be shown as it is, and kept in a journal.
Result<void> checkOwnCommand(const QString &command);

/// What the names in braces stand for in one plan: the request's value, else the cluster file's, else the usual one.
class PlanValues
{
public:
    /// The references must outlive this object.
    PlanValues(const Book &book, const ClusterFile &file, const ProcedureRequest &request, const PlanNodes &nodes);

    /// Null: not known.
    QString value(const QString &name, const QString &node, int depth = 0) const;
    /// Values within a text, unquoted.
    QString filledText(const QString &text, const QString &node, int depth = 0) const;
    bool holds(const QMap<QString, QStringList> &when, const QString &node) const;
    /// Puts in the book's pieces of shell. Unlike values, they are not quoted, and never come from the request.
    QString withSnippets(QString command, const QString &node, int depth = 0) const;
    /// `procedure.value` unless the values of a backup, a restore or a database's upgrade are safe within SQL and sed.
    Result<void> checkDataValues() const;
    /// Whether the request has all that a procedure `needs`.
    Result<void> check(const QStringList &needs) const;
    /// Whose configuration a node gets: that of the one where it is edited; a new one, that of any other.
    QString sourceFor(const QString &node) const;
    /// The node on whose host the database is, or else `database`.
    QString databaseHost() const;
    const Operations &proxy() const;
    /// What the user runs in a maintenance. No node has one of its own, since only this one is checked.
    QString ownCommand() const { return m_request.values.value(QStringLiteral("command")); }

private:
    QString ofNode(const QString &name, const TargetSettings &node) const;
    QString ofRequest(const QString &name, const QString &node) const;
    QString ofRole(const QString &name, const QString &node) const;
    QString ofConfiguration(const QString &name, const QString &node) const;

    const Book &m_book;
    const ClusterFile &m_file;
    const ProcedureRequest &m_request;
    const PlanNodes &m_nodes;
};

} // namespace rollcall::procedures
