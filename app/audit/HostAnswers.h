// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/HostFacts.h"
#include "audit/NginxSite.h"
#include "health/model/ClusterState.h"
#include "host/HostCommand.h"

#include <QString>
#include <QStringList>
#include <map>
#include <optional>

namespace rollcall {

/// Facts that cannot be seen from outside, read from pasted command output. Any text is accepted; lines that are not
/// recognised are ignored.
class HostAnswers
{
public:
    /// What was recognised in one text.
    struct Taken
    {
        QStringList hosts;      ///< hosts with at least one recognised line, in order of appearance
        int lines = 0;          ///< recognised lines
        bool hasProxy = false;  ///< contained a readable nginx configuration
        QString proxyFault;     ///< English; why the nginx configuration could not be read
        QStringList others;     ///< hosts whose output was skipped: the text was to be from another one
        bool isWithout = false; ///< contained recognised lines, but nothing says which host they belong to
        QStringList incomplete; ///< hosts whose output was cut short or wrapped; their installation stays unknown
    };

    /// Adds command output, from one host or from several in a row. The marker lines that hostCommand() prints assign
    /// the text to nodes. If `node` is not empty, the text is that node's alone: output marked as another one's is
    /// skipped, because one host must not speak for the others. Text without a marker belongs to `node`, or is skipped
    /// if `node` is empty. Complete new output of a host replaces the old one. Reads at most 4 MiB.
    Taken add(const QString &node, const QString &text);
    /// Adds an nginx configuration: the output of `nginx -T`, or a single file.
    Taken addProxy(const QString &text);

    /// Null if there is no output of this host.
    const HostFacts *host(const QString &node) const;
    /// The newest that Rollcall made and that is still there; null if no host has one.
    const Installation::Backup *lastBackup() const;
    const std::optional<NginxSite> &proxy() const { return m_proxy; }
    bool isEmpty() const { return m_hosts.empty() && !m_proxy; }
    /// The node's name as hostCommand() prints it and as Taken::hosts contains it.
    static QString printedName(const QString &node);

private:
    std::map<QString, HostFacts> m_hosts;
    std::optional<NginxSite> m_proxy;
};

/// The node's machine, with the data folder that its configuration names.
HostMachine machineOf(const TargetState &node, const QString &jumpHost);

/// A bash command for the node's host that prints everything the audit needs from it. It only reads, works without
/// root and prints no secrets.
QString hostCommand(const TargetState &node);

/// The same for the proxy's host if it runs nginx. Prints its configuration without what looks like a secret.
QString proxyCommand();

/// The node's data directory: from its configuration if known, otherwise the default.
QString dataPathOf(const TargetState &node);

} // namespace rollcall
