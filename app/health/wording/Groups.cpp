// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/Groups.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

std::size_t placeOf(const ClusterFile &file, const QString &name)
{
    const auto found =
        std::find_if(file.nodes.begin(), file.nodes.end(), [&](const Node &node) { return node.name == name; });
    return static_cast<std::size_t>(found - file.nodes.begin());
}

} // namespace

Groups::Groups(const FindingText &subject, QStringView key) : m_subject(subject)
{
    const ClusterFile &file = *subject.phrases().file();
    const QJsonObject groups = subject.evidence().value(key).toObject();
    const QJsonValue majority = subject.evidence().value("majority"_L1);
    std::size_t all = 0;
    for (auto entry = groups.begin(); entry != groups.end(); ++entry) {
        const QStringList nodes = namesIn(entry.value());
        all += static_cast<std::size_t>(nodes.size());
        if (majority.isString() && entry.key() == majority.toString()) {
            m_common = Wording::plain(entry.key(), 64);
            m_commonCount = static_cast<int>(nodes.size());
        } else {
            m_odd.push_back({nodes, Wording::plain(entry.key(), 64)});
        }
    }
    m_isEveryone = all == file.nodes.size();
    std::stable_sort(m_odd.begin(), m_odd.end(), [&file](const Group &a, const Group &b) {
        return placeOf(file, a.nodes.value(0)) < placeOf(file, b.nodes.value(0));
    });
}

QString Groups::listed() const
{
    constexpr qsizetype MostGroups = 5;
    const Phrases &phrases = m_subject.phrases();
    QStringList parts;
    for (const Group &group : m_odd)
        parts.append(phrases.say({QT_TRANSLATE_NOOP("Wording", "{value} on {nodes}")},
                                 {{"value", group.value}, {"nodes", phrases.list(group.nodes)}}));
    if (m_common)
        parts.append(phrases.say({m_isEveryone ? QT_TRANSLATE_NOOP("Wording", "{value} on the other {count}")
                                               : QT_TRANSLATE_NOOP("Wording", "{value} on {count} others")},
                                 {{"value", *m_common}, {"count", phrases.number(m_commonCount)}}));
    return phrases.list(parts, MostGroups);
}

} // namespace rollcall
