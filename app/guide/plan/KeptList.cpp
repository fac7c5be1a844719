// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/KeptList.h"

#include "audit/HostAnswers.h"
#include "base/PlainText.h"
#include "base/TypedText.h"

#include <QRegularExpression>
#include <optional>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype LongestList = qsizetype{4} * 1024 * 1024;
constexpr qsizetype LongestKeptPath = 400;
constexpr qsizetype MostContent = 24;

std::optional<KeptList::Place> keptPlaceIn(const QString &line)
{
    static const QRegularExpression Form(
        uR"(\A((?:backup|before|restored|program|postgresql|settings)-[A-Za-z0-9._-]{1,150})\|(\d{8}T\d{6}Z))"
        uR"(\|(free|unlisted|used|newest|unfinished|uploads)\|(\d{1,13})\|(.+)\z)"_s);
    const QRegularExpressionMatch match = Form.match(line);
    if (!match.hasMatch())
        return std::nullopt;
    const QString stamp = match.captured(2);
    const QDateTime madeAt =
        QDateTime::fromString(u"%1-%2-%3:%4:%5"_s.arg(stamp.first(4), stamp.sliced(4, 2), stamp.sliced(6, 5),
                                                      stamp.sliced(11, 2), stamp.sliced(13)),
                              Qt::ISODate);
    const QString need = match.captured(3);
    const bool isUnlisted = need == "unlisted"_L1;
    return KeptList::Place{match.captured(1),
                           madeAt,
                           isUnlisted || need == "free"_L1 ? QString() : need,
                           match.captured(4).toLongLong(),
                           plainText(match.captured(5), LongestKeptPath),
                           isUnlisted};
}

/// Returns false if the line is damaged. It may have been the one that says that something is needed.
bool takeKeptLine(KeptList::Host &host, const QString &key, const QString &value)
{
    host.isLocked |= key == "Kept.locked"_L1;
    host.hasListedDatabases |= key == "Kept.databases"_L1;
    if (key == "Kept.holds"_L1 && !host.places.empty() && host.places.back().content.size() < MostContent)
        host.places.back().content << plainText(value, LongestKeptPath);
    if (key != "Kept.item"_L1)
        return true;
    const std::optional<KeptList::Place> place = keptPlaceIn(value);
    if (place)
        host.places.push_back(*place);
    return place.has_value();
}

} // namespace

QStringList KeptList::add(const QString &text, const QString &only)
{
    const QString whole = typedText(QStringView(text).left(LongestList));
    QStringList added;
    QString name;
    Host read;
    for (const QStringView each : QStringView(whole).tokenize(u'\n')) {
        const QString line = each.trimmed().toString();
        const QString key = line.section(u'=', 0, 0);
        const QString value = line.section(u'=', 1);
        if (key == "Kept.host"_L1) {
            name = only.isEmpty() || value == HostAnswers::printedName(only) ? value : QString();
            read = {};
        } else if (key == "Kept.end"_L1 && value == name && !name.isEmpty()) {
            m_hosts.insert(name, read);
            added << std::exchange(name, {});
        } else if (!takeKeptLine(read, key, value)) {
            name.clear();
        }
    }
    return added;
}

const KeptList::Host *KeptList::host(const QString &name) const
{
    const auto found = m_hosts.constFind(HostAnswers::printedName(name));
    return found == m_hosts.cend() ? nullptr : &*found;
}

} // namespace rollcall
