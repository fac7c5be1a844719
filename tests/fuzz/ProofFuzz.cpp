// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/Fuzzing.h"
#include "guide/gates/Proof.h"

using namespace rollcall;
using namespace rollcall::fuzz;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    const QString pasted = QString::fromUtf8(reinterpret_cast<const char *>(data), static_cast<qsizetype>(size));
    const QString expected = QStringLiteral("!Unfinished:\nAll finished.");
    require(!judgeProof(ProofKind::Output, pasted, expected, {}).evidence.isEmpty());
    require(!judgeProof(ProofKind::Output, QStringLiteral("Unfinished: A\n") + pasted, expected, {}).isGood);
    for (const ProofKind kind : {ProofKind::Losses, ProofKind::SavedUploads, ProofKind::StagedUploads,
                                 ProofKind::DatabaseCopy, ProofKind::Connection})
        require(!judgeProof(kind, pasted, {}, {}).evidence.isEmpty());
    return 0;
}
