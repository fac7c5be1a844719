// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/findings/BundleLayout.h"
#include "bundle/findings/LooseFiles.h"
#include "redaction/Redaction.h"
#include "stacks/StackDump.h"

namespace rollcall {

/// The dumps of one process, oldest first; at least one.
struct NodeDumps
{
    QString name;
    std::vector<StackDump> dumps;
    QString role = {}; ///< only nodes with the same one are compared
};

struct FoundDumps
{
    std::vector<NodeDumps> nodes;
    QStringList unread; ///< files or nodes, each with the reason
};

struct FileDumps
{
    std::map<QString, StackDump> byNode;
    QString fault;      ///< why a dump in it was not read
    bool isLog = false; ///< it is a log too
};

/// By its name or its beginning. A file that is named like a log is a dump only if it cannot be a crash.
LooseKind kindOfFile(const BundleContent &content, const BundleLayout &layout, const BundleFile &file);
/// The dump is that of `owner`, unless the file has those of several hosts.
FileDumps dumpsOfFile(const BundleContent &content, const BundleFile &file, const QString &owner,
                      const Redaction &redaction);
/// Roughly, in bytes.
qint64 memoryOfDump(const StackDump &dump);
/// Also looks for crashes in the logs of nodes that have no dump file.
FoundDumps findDumps(const BundleContent &content);

} // namespace rollcall
