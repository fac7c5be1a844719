// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/UpgradeNotes.h"

#include <algorithm>

namespace rollcall {

NoteIndex::NoteIndex(const std::vector<UpgradeNote> &notes)
{
    for (const UpgradeNote &note : notes) {
        Ports &ports = m_ports[note.id];
        if (ports.empty())
            m_order.push_back(note.id);
        ports.push_back(&note);
    }
}

bool NoteIndex::has(const Version &version, const Ports &ports)
{
    bool isInLine = false;
    bool isBelow = false;
    bool isAbove = false;
    bool isFromTheStart = false; // of a lower line: then every later line was made with it
    for (const UpgradeNote *note : ports) {
        if (note->release.isSameRelease(version)) {
            isInLine = true;
            if (note->since <= version)
                return true;
        } else if (note->release < version) {
            isBelow = true;
            isFromTheStart = isFromTheStart || note->since.patch == 0;
        } else {
            isAbove = true;
        }
    }
    return !isInLine && isBelow && (!isAbove || isFromTheStart);
}

bool NoteIndex::has(const Version &version, const QString &id) const
{
    return has(version, m_ports.value(id));
}

std::vector<const UpgradeNote *> NoteIndex::between(const Version &from, const Version &to) const
{
    std::vector<const UpgradeNote *> notes;
    for (const QString &id : m_order) {
        const Ports &ports = *m_ports.constFind(id);
        if (!has(to, ports) || has(from, ports))
            continue;
        const UpgradeNote *newest = nullptr;
        for (const UpgradeNote *note : ports) {
            if (note->since <= to && (!newest || newest->since < note->since))
                newest = note;
        }
        notes.push_back(newest);
    }
    return notes;
}

std::vector<const UpgradeNote *> changelogBetween(const UpgradeData &data, const Version &from, const Version &to)
{
    QMap<QString, QString> origins;
    for (const UpgradeNote &entry : data.changelog) {
        if (!entry.sameAs.isEmpty())
            origins.insert(entry.id, entry.sameAs);
    }
    // What was brought to another line counts together with where it came from.
    std::vector<UpgradeNote> all = data.changelog;
    for (auto origin = origins.cbegin(); origin != origins.cend(); ++origin) {
        for (const UpgradeNote &note : data.notes) {
            if (note.id != origin.value())
                continue;
            all.push_back(note);
            all.back().id = origin.key();
        }
    }
    const std::vector<const UpgradeNote *> shown = NoteIndex(data.notes).between(from, to);
    std::vector<const UpgradeNote *> result;
    for (const UpgradeNote *found : NoteIndex(all).between(from, to)) {
        const auto own = std::find_if(data.changelog.begin(), data.changelog.end(), [found](const UpgradeNote &entry) {
            return entry.id == found->id && entry.since == found->since;
        });
        const bool isShown =
            own == data.changelog.end() ||
            std::any_of(shown.begin(), shown.end(), [own](const UpgradeNote *note) { return note->id == own->sameAs; });
        if (!isShown)
            result.push_back(&*own);
    }
    return result;
}

} // namespace rollcall
