// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/HistoryEvent.h"
#include "health/wording/Wording.h"

namespace rollcall {

struct ChangeLine
{
    QDateTime at;
    QString text;
    bool operator==(const ChangeLine &) const = default;
};

/// `targets` names where it happened, and must be safe to display. Empty for events that are no change of the cluster.
QString changeText(const HistoryEvent &event, const QString &targets, const Wording &wording);
/// The latest ten, oldest first. The same change on several targets is one line.
std::vector<ChangeLine> changeLines(const std::vector<HistoryEvent> &events, const Wording &wording);

/// A short description of the finding behind an incident's event; its code if this version does not know it.
QString incidentReason(const HistoryEvent &event, const Wording &wording);

} // namespace rollcall
