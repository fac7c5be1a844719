// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

#include <QMap>
#include <map>
#include <vector>

namespace rollcall {

/// How one kind of service or proxy is handled, from `resources/services/` and `resources/proxies/`. The commands are
/// templates: filledCommand() puts in the values and quotes them.
struct Operations
{
    struct Line
    {
        QString on; ///< `node`, `source`, `proxy` or `here`, as in a procedure
        QString run;
        QString expected = {}; ///< what it prints, if the procedure cannot know
        QString request = {};  ///< instead of a command: what to ask of whoever runs the proxy
        QString script = {};   ///< instead of `run`, with values of its own, as in a procedure
        QMap<QString, QString> given = {};
    };
    /// What a bundle or the audit reads of a service over ssh.
    struct Collected
    {
        QString name;
        QString log; ///< its file in a bundle; empty: it is no log
        QString purpose;
        QString run;
    };

    QString name;
    QStringList installations;     ///< of a service: the values of `install.kind` that it serves
    QMap<QString, QString> values; ///< of a proxy: its keys in the cluster file with their defaults; null: none
    QMap<QString, QString> reading;
    /// Never used by host collection. An operation without lines has nothing to do; an absent one cannot be done.
    std::map<QString, std::vector<Line>> changing;
    std::vector<Collected> collected;
    bool hasStatistics = false; ///< of a proxy: it takes `statsUrl`

    /// Replaces each `{service.NAME}` with that operation. Empty if one is missing.
    QString expanded(QString command) const;

    static const std::vector<Operations> &services();
    /// The default comes first.
    static const std::vector<Operations> &proxies();
    static QStringList proxyKinds();
    /// Both have no operations for an unknown kind: nothing falls back to systemd or nginx.
    static const Operations &ofService(const InstallSettings &install);
    static const Operations &ofProxy(const QString &kind); ///< empty: the default
};

/// The value of `install.kind`, or `compose`.
QString installationOf(const InstallSettings &install);
/// Replaces `{compose}` in a command's template by Docker Compose with the installation's files.
QString withCompose(QString command, const InstallSettings &install);

} // namespace rollcall
