// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/LastingChanges.h"

#include "guide/plan/UpgradeNotes.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

std::vector<GuideText> readLastingChanges(const ProcedurePlan &upgrade, bool mayHaveMigrated)
{
    const Result<LoadedUpgradeData> loaded = loadUpgradeData(upgrade.product);
    const std::optional<Version> from = Version::parse(upgrade.request.from);
    const std::optional<Version> to = Version::parse(upgrade.request.to);
    if (!loaded || !from || !to || loaded.value().data.releases.empty())
        return {};
    const UpgradeData &data = loaded.value().data;
    std::vector<GuideText> changes;
    for (const UpgradeNote *note : NoteIndex(data.notes).between(*from, *to)) {
        if (note->isIrreversible && (mayHaveMigrated || note->kind != "migration"_L1))
            changes.push_back({.text = u"{note}"_s, .values = {{u"note"_s, note->title}}});
    }
    const Release *line = data.release(*to);
    if (mayHaveMigrated && (!line || line->described < to || from < data.notesCompleteFrom))
        changes.push_back({QString::fromUtf8(QT_TRANSLATE_NOOP(
            "Wording",
            "It is unknown whether migrations deleted anything: the release data does not cover this upgrade."))});
    return changes;
}

} // namespace

std::vector<GuideText> lastingChangesOf(const ProcedurePlan &upgrade, bool mayHaveMigrated)
{
    // The window asks every second, and the data is read from a file.
    thread_local std::tuple<QString, QString, QString, bool> asked;
    thread_local std::vector<GuideText> changes;
    const std::tuple now(upgrade.product, upgrade.request.from, upgrade.request.to, mayHaveMigrated);
    if (std::exchange(asked, now) != now)
        changes = readLastingChanges(upgrade, mayHaveMigrated);
    return changes;
}

} // namespace rollcall
