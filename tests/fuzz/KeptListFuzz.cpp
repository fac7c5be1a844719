// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/Fuzzing.h"
#include "guide/plan/KeptList.h"

#include <algorithm>

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace rollcall;
    const QString node = QStringLiteral("app1");
    KeptList list;
    const QStringList added = list.add(QString::fromUtf8(reinterpret_cast<const char *>(data), qsizetype(size)), node);
    fuzz::require(added.count(node) == added.size() && added.isEmpty() == (list.host(node) == nullptr));
    for (const KeptList::Place &place : added.isEmpty() ? std::vector<KeptList::Place>() : list.host(node)->places) {
        const auto isPlain = [](QChar c) { return c.isLetterOrNumber() || QStringView(u"._-").contains(c); };
        fuzz::require(place.item.front().isLetter() && std::ranges::all_of(place.item, isPlain));
        fuzz::require(place.kiB >= 0 && !place.path.contains(u'\x1b'));
    }
    return 0;
}
