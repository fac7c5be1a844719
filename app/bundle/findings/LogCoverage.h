// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ServerQuote.h"
#include "health/wording/Phrases.h"
#include "logs/LogIndex.h"

namespace rollcall {

/// How much of the logs a judgement rests on, and what they hold if they show no problem.
class LogCoverage
{
public:
    explicit LogCoverage(const LogIndex &index, Wording wording = {});

    /// So little was understood that finding nothing means nothing.
    bool isTooThin() const;
    /// What was not understood and what was assumed, as clauses.
    QStringList notes() const;
    /// The largest groups of errors and frequent warnings.
    std::vector<ServerQuote> frequentErrors() const;
    /// The verdict if there is no finding. It quotes the first of frequentErrors().
    QString quietVerdict(const std::vector<ServerQuote> &frequent) const;
    qint64 errorCount() const { return m_errors; }
    qint64 notUnderstood() const { return m_all.others; }

private:
    struct Count
    {
        qint64 understood = 0;
        qint64 others = 0;
        qint64 failures = 0; ///< others that mention one
    };

    bool isWorthQuoting(const LogEntry &entry) const;
    QString errorVerdict(const std::vector<ServerQuote> &frequent) const;

    Phrases phrases() const { return {m_wording.language(), nullptr}; }

    const LogIndex &m_index;
    Wording m_wording;
    std::map<quint32, int> m_warnings; ///< by pattern
    qint64 m_errors = 0;
    bool m_hasWarnings = false;
    Count m_all;
    std::vector<Count> m_nodes;
    std::optional<std::size_t> m_example;
};

/// `… (3 times on app1)`.
QString errorLine(const ServerQuote &error, const Wording &wording);

} // namespace rollcall
