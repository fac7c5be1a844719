// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/Command.h"
#include "trust/Agreements.h"

#include <QByteArray>
#include <functional>
#include <memory>

class QSocketNotifier;

namespace rollcall {

/// Whether a person can answer: standard input and standard error are both terminals.
bool hasTerminal();

/// Describes for a terminal what would go where, with a paragraph for each group.
QString trustText(const std::vector<AgreementGroup> &groups);
/// The same for the commands that may run, which trustText() leaves out. Empty if there are none.
QString commandsText(const std::vector<AgreementGroup> &groups);

/// Asks one question at the terminal. Waits on the event loop; destroying it cancels the question.
class TrustQuestion final : public QObject
{
    Q_OBJECT

public:
    /// Asks for the agreements in `awaited`. `answered` gets whether the person agreed, but is never called from within
    /// ask(). After agreeing, the person is told where that is stored. Returns null if there is nothing to ask, or
    /// nobody to ask (always with `--json`).
    static std::unique_ptr<TrustQuestion> ask(const std::vector<Agreement> &awaited, Agreements &agreements,
                                              const Invocation &invocation, Terminal terminal,
                                              std::function<void(bool)> answered);
    /// Whether the person agreed, and that outlasts this run.
    bool isStored() const { return m_isStored; }

private:
    TrustQuestion(std::vector<Agreement> awaited, Agreements &agreements, Terminal terminal,
                  std::function<void(bool)> answered);
    void read();

    std::vector<Agreement> m_awaited;
    Agreements &m_agreements;
    Terminal m_terminal;
    std::function<void(bool)> m_answered;
    QSocketNotifier *m_notifier = nullptr;
    QByteArray m_line;
    bool m_isStored = false;
};

} // namespace rollcall
