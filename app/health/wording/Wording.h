// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "health/model/ClusterState.h"
#include "health/model/DifferentSetting.h"
#include "health/model/Finding.h"
#include "health/model/StepCommand.h"
#include "health/tracking/BeliefBlocks.h"

#include <QString>
#include <functional>

namespace rollcall {

/// One sentence beside the belief matrix, with its severity.
struct BeliefLine
{
    State state = State::Ok;
    QString text;
    bool operator==(const BeliefLine &) const = default;
};

/// One thing that a person can do about a finding, with the details of its nodes filled in.
struct Step
{
    QString text;    ///< what to do
    QString results; ///< what each result means; empty: self-explanatory
    QString command; ///< for bash, ready to paste; empty: none
    QString host;    ///< where to run it: a node's name, `proxy` or `database`; empty: this computer
    QString source;  ///< heading in the vendor's documentation; empty: not covered there
    Does does = Does::Other;
    bool operator==(const Step &) const = default;
};

/// Makes text for people from states and findings, using the sentences of the catalogue. English by default, as in JSON
/// and the terminal; the window passes a translator. Text from a node is sanitized first: control and bidirectional
/// characters are shown as their codes, and long text is cut.
class Wording
{
public:
    /// Translates a source text (context `Wording`) with the number for plural forms (-1: none). A null string means
    /// that there is no translation; the English source with its own plurals is used instead.
    using Translate = std::function<QString(const char *source, int n)>;
    /// Formats a number with the given decimals for the reader's locale.
    using Figure = std::function<QString(double value, int decimals)>;
    /// In machine format: `12345.6`.
    static QString bare(double value, int decimals);
    struct Language
    {
        Translate translate;
        Figure figure = bare;
    };

    Wording();
    explicit Wording(Language language);
    const Language &language() const { return m_language; }

    /// One finding as a sentence.
    QString message(const ClusterFile &file, const Finding &finding) const;
    /// The main reason on a tile: a few words, without the node's name.
    QString shortReason(const Finding &finding) const;
    /// What to do about it now: one to three steps, in order.
    std::vector<Step> advice(const ClusterFile &file, const Finding &finding) const;
    /// The values side by side: `20 on app1 and app2 | 50 on app3`.
    QString values(const ClusterFile &file, const DifferentSetting &setting) const;
    /// What is unknown and why (no token, a missing permission, an old version); empty if nothing is.
    QStringList unknowns(const ClusterState &state, TargetId target) const;
    QString stateWord(State state) const;

    /// Summarizes the member lists of some nodes, worst first: who is cut off, who is reported dead, which members
    /// are no nodes of the file, where a node's API and its gossip layer differ. The number of lines is bounded.
    /// Only current lists count.
    std::vector<BeliefLine> beliefs(const ClusterState &state, const BeliefBlock &block) const;
    /// Which member lists are currently unknown and why; one sentence for each reason.
    std::vector<BeliefLine> beliefGaps(const ClusterState &state, const std::vector<TargetId> &nodes) const;
    /// The general limits of what member lists can show.
    QString beliefNote() const;
    /// `40 s`, `7 min`.
    QString duration(Milliseconds duration) const;

    /// One cell as a sentence. Both names must be safe to display.
    QString belief(const QString &from, const QString &to, Belief belief) const;
    /// `not seen`.
    QString beliefWord(Belief belief) const;

    /// Makes text from a node safe to display as one line of plain text.
    static QString plain(QStringView text, qsizetype longest = 160);

private:
    Language m_language;
};

} // namespace rollcall
