// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/HttpServer.h"
#include "demo/SharedState.h"

namespace rollcall::demo {

/// What a node gives to a bundle: logs, profiles and the support packet.
class NodeDiagnostics
{
public:
    NodeDiagnostics(DemoNode &node, SharedState &world) : m_node(node), m_world(world) {}

    HttpAnswer downloadedLog(const HttpQuestion &question) const;
    HttpAnswer listedLog(const HttpQuestion &question) const;
    HttpAnswer queriedLog() const;
    HttpAnswer environment() const;
    HttpAnswer supportPacket(const HttpQuestion &question) const;
    std::optional<HttpAnswer> profile(const HttpQuestion &question) const;
    /// How long it works on the answer.
    Milliseconds workTime(const HttpQuestion &question) const;

private:
    QByteArray ownLog() const;

    DemoNode &m_node;
    SharedState &m_world;
};

} // namespace rollcall::demo
