// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PatchContents.h"

#include "health/wording/Phrases.h"

#include <QCoreApplication>
#include <QJsonObject>
#include <algorithm>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

PatchContents PatchContents::between(const UpgradeData &data, const Version &from, const Version &to)
{
    const Release *line = data.release(to);
    if (!line || to <= from)
        return {};
    const auto last = std::ranges::find(data.patchStatements, to, &PatchStatement::version);
    const QDate builtAt = last == data.patchStatements.end() ? line->released : last->released;
    PatchContents contents;
    int covered = 0;
    int unchanged = 0;
    for (const PatchStatement &patch : data.patchStatements) {
        // A patch of the old line that came out later may fix what the new version still has.
        const bool isOnTheWay =
            patch.version.isSameRelease(to) || (patch.version.isSameRelease(from) && patch.released <= builtAt);
        if (!isOnTheWay || patch.version <= from || to < patch.version)
            continue;
        ++covered;
        unchanged += patch.keepsSchema ? 1 : 0;
        contents.securityReleases += patch.security == PatchStatement::Severity::None ? 0 : 1;
        contents.highest = std::max(contents.highest, patch.security);
    }
    // The first release of a line never names its fixes.
    contents.isComplete = from.isSameRelease(to) && covered == to.patch - from.patch;
    contents.keepsSchema = contents.isComplete && unchanged == covered;
    for (const Version &patch : line->patchesWithMigrations) {
        if (contents.isComplete && from < patch && patch <= to)
            contents.migrating << patch.toString();
    }
    return contents;
}

QString PatchContents::securityText(const Wording &wording) const
{
    static constexpr std::array Ratings{
        QT_TRANSLATE_NOOP("Wording", "The release notes name no security fix on the way."),
        QT_TRANSLATE_NOOP("Wording", "The worst of them is rated low."),
        QT_TRANSLATE_NOOP("Wording", "The worst of them is rated medium."),
        QT_TRANSLATE_NOOP("Wording", "The worst of them is rated high."),
        QT_TRANSLATE_NOOP("Wording", "The worst of them is rated critical.")};
    const Phrases phrases(wording.language(), nullptr);
    const QString rating = phrases.text({Ratings.at(static_cast<std::size_t>(highest))});
    if (securityReleases == 0)
        return isComplete ? rating : QString();
    const QString count = QString::number(securityReleases);
    return (isComplete
                ? phrases.say({QT_TRANSLATE_N_NOOP("Wording", "This brings the security fixes of {count} release."),
                               "This brings the security fixes of {count} releases."},
                              securityReleases, {{"count", count}})
                : phrases.say(
                      {QT_TRANSLATE_N_NOOP("Wording", "This brings the security fixes of at least {count} release."),
                       "This brings the security fixes of at least {count} releases."},
                      securityReleases, {{"count", count}})) +
           u' ' + rating;
}

QJsonValue PatchContents::securityJson() const
{
    if (securityReleases == 0 && !isComplete)
        return {};
    return QJsonObject{
        {u"releases"_s, securityReleases},
        {u"highest"_s, securityReleases == 0 ? QJsonValue() : PatchStatement::severities().at(qsizetype(highest))},
        {u"complete"_s, isComplete}};
}

} // namespace rollcall
