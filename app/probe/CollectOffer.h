// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Ids.h"

#include <QString>
#include <vector>

namespace rollcall {

/// One thing that a target can be asked for a bundle. The request itself stays in the watch, because it may carry
/// secrets.
struct CollectOffer
{
    enum class Form {
        Text,
        Json,
        Profile,    ///< binary, in Go's format: compressed with gzip
        Log,        ///< the lines of one node, oldest first
        QueriedLog, ///< JSON: an object with lists of entries, which become lines
        ListedLog,  ///< JSON: a list with the lines of all nodes, one node after the other
        Zip,        ///< unpacked on arrival, because nothing can be redacted inside an archive
    };
    enum class Scope {
        Node,
        Cluster,     ///< any node gives the same answer, so one of them is enough
        MissingLogs, ///< as Cluster, and only if a node's own log could not be had for lack of the endpoint
    };
    /// One request, and the form of its answer.
    struct Way
    {
        QString source; ///< as in BundleFile
        Form form = Form::Json;
    };

    TargetId target;
    QString name; ///< English and short, for progress: `log`
    QString path; ///< in the node's folder; with another scope, in the archive
    /// In order of preference. The next one is used if the server does not know the endpoint.
    std::vector<Way> ways;
    Scope scope = Scope::Node;
    bool isExtra = false; ///< nothing is missing without it: it needs more rights than watching does
    QString origin;       ///< `host:port`; if that is silent, nothing else is asked there

    bool isLog() const { return !ways.empty() && ways.front().form == Form::Log; }
};

} // namespace rollcall
