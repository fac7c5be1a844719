// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/DelayedCalls.h"
#include "demo/ProductCluster.h"

namespace rollcall::demo {

class DemoNode;

/// The few users of a small site, as its nginx logs them in the format `combined`.
class QuietUsers
{
public:
    QuietUsers(Stage &stage, const DemoNode &node, const DemoProxy &proxy);

    /// Writes the last minutes, and goes on from there. Faults that are on have lasted for three of them.
    Result<void> start();
    QString logPath() const;

private:
    void visit();
    QByteArray nextLine(const QDateTime &utc, bool hasFaults);
    int statusOf(const QByteArray &handler, int usual);

    Stage &m_stage;
    const DemoNode &m_node;
    const DemoProxy &m_proxy;
    DelayedCalls m_later;
    std::size_t m_requests = 0;
};

} // namespace rollcall::demo
