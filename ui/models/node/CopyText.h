// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "watch/Watch.h"

#include <QString>

namespace rollcall {

/// Text versions of the node page's content. They never contain a secret; a variable takes its place.
namespace copy_text {

/// The evidence of a finding as `key: value · key: value`, cut if too long.
QString evidence(const Evidence &evidence, qsizetype longest = 300);
/// A node's state, findings and probes as Markdown, for a ticket.
QString markdown(const ClusterState &cluster, const TargetState &target, TimePoint now);
/// A raw answer as plain text: status, headers and body. Control characters and text direction controls are made
/// visible; cut after 256 KiB.
QString answer(const ShownAnswer &answer);

} // namespace copy_text

} // namespace rollcall
