// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/collect/BundleSource.h"
#include "platform/Job.h"
#include "stacks/DumpReader.h"
#include <map>

namespace rollcall {

/// One round of requests for goroutine dumps, which are read as they arrive. Destroying it ends them.
class DumpFetch
{
public:
    struct Reading
    {
        StackDump dump;  ///< redacted; without groups if there is none
        QString failure; ///< `HTTP 404`, `timeout`; empty without a dump: the node has no pprof address
    };

    /// `done` runs once, from the event loop, and may destroy this object. It never runs if isDone() from the start.
    DumpFetch(std::unique_ptr<BundleSource> source, const QStringList &nodes, bool isFull, Milliseconds timeout,
              std::function<void()> done);
    DumpFetch(const DumpFetch &) = delete;
    DumpFetch &operator=(const DumpFetch &) = delete;

    /// The cheap dumps of these nodes, as a job. `source` may be null. `done` always runs from the event loop.
    static Job start(std::unique_ptr<BundleSource> source, const QStringList &nodes,
                     std::function<void(std::map<QString, StackDump> &&)> done);

    bool isDone() const { return m_open == 0; }

    std::map<QString, Reading> readings; ///< by node

private:
    void take(const QString &node, StackDump dump, const HttpResult &result);

    std::unique_ptr<BundleSource> m_source;
    std::shared_ptr<const Redaction> m_redaction;
    std::function<void()> m_done;
    int m_open = 0;
    std::vector<std::unique_ptr<BundleSource::Exchange>> m_exchanges;
};

} // namespace rollcall
