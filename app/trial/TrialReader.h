// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trial/TrialResult.h"

namespace rollcall {

struct TrialProgress
{
    enum class Stage { Preparing, Restoring, Indexing, Migrating, Undoing, Removing };

    Stage stage = Stage::Preparing;
    QString subject = {}; ///< a table, index or migration
    int percent = -1;     ///< of this stage; -1: not known

    bool operator==(const TrialProgress &) const = default;
};

/// Makes progress and a result of the lines that trial.sh prints.
class TrialReader
{
public:
    void take(const QByteArray &line);

    const TrialProgress &progress() const { return m_progress; }

    /// At the end. `errors` is the sandbox's standard error. The errors are those of TrialRun.
    Result<TrialResult> result(const QString &errors) const;

private:
    void takeMigration(const QJsonObject &json);
    void takeFailure(const QString &word, const QString &line);

    TrialResult m_result;
    TrialProgress m_progress;
    std::optional<Error> m_refusal;
    bool m_hasStarted = false;
    bool m_hasEnded = false;
};

/// The message in a line of error output, without the values that it quotes from a row.
QString withoutRowData(const QString &line);

} // namespace rollcall
