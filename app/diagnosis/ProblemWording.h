// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/Basis.h"
#include "diagnosis/ChangeWording.h"
#include "diagnosis/checks/Checks.h"
#include "health/model/ServerQuote.h"

namespace rollcall {

/// All that is known of a problem, in words. People get it as a ProblemOutline.
struct ProblemStory
{
    QString headline;                   ///< one clause without a full stop; in English at most 90 characters
    QString sentence;                   ///< the cause in full
    std::vector<ProblemCheck> evidence; ///< the checks, and what else its findings say
    std::vector<ChangeLine> changes;
    std::vector<Step> advice;
    std::vector<ServerQuote> quotes;
    std::optional<Basis> basis; ///< absent in what 0.6.0 and earlier stored
    bool needsChange = false;   ///< nodes come to differ only through a change, so those before are no coincidence
};

ProblemStory storyOf(const ClusterState &state, const Problem &problem, const Wording &wording = {});
QString headlineOf(const ClusterFile &file, const Problem &problem, const Wording &wording = {});
/// That of the worst problem; without one, the verdict.
QString headlineOf(const ClusterState &state, const Wording &wording = {});
bool isEnglish(const Wording &wording);
bool isSaidIn(const QString &text, const QString &sentence);
/// Cuts a sentence where a part of it ends, or else with an ellipsis.
QString asHeadline(const QString &sentence, qsizetype longest = 90);

} // namespace rollcall
