// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <optional>
#include <vector>

namespace rollcall {

/// An address as somebody wrote it. What was not written is empty or zero.
struct PastedNode
{
    QString host = {};
    int port = 0;
    QString scheme = {};
    QString path = {};
    QString name = {};
    int metricsPort = 0;
    int gossipPort = 0;
    bool isOff = false; ///< commented out or marked as down
};

constexpr std::size_t MostPastedNodes = 100;
constexpr qsizetype LongestPaste = qsizetype{256} * 1024;

/// `host`, `host:port` or an HTTP URL. User, password and query are dropped, because they may be secret.
std::optional<PastedNode> readPastedAddress(const QString &word);

/// The nodes in an nginx `upstream` block, an HAProxy backend, Prometheus targets, the output of
/// `kubectl get pods -o wide`, a hosts file or a plain list. Accepts any text, up to the limits above.
std::vector<PastedNode> readPastedNodes(const QString &text);

} // namespace rollcall
