// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDateTime>
#include <QJsonObject>
#include <optional>

namespace rollcall {

class Phrases;
struct BundleJudgement;
struct LogJudgement;

/// Whether the service works at the end of opened files.
struct StateAtEnd
{
    std::optional<bool> works; ///< empty: the files do not show it
    QString text;              ///< one sentence
    QDateTime since = {};      ///< when it began to fail, if that is known

    static StateAtEnd of(const BundleJudgement &judgement, const LogJudgement &logged, const Phrases &phrases);
    QJsonObject toJson() const;
};

} // namespace rollcall
