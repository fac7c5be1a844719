// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/UpgradeData.h"

#include "cluster/TypedJson.h"
#include "guide/plan/ReleaseFeed.h"
#include "platform/NamedFile.h"

#include <QFile>
#include <QStandardPaths>
#include <algorithm>

// Outside every namespace, because the macro declares a function: a static library's resources are not registered by
// themselves.
static void registerUpgradeData()
{
    Q_INIT_RESOURCE(upgrade);
}

namespace rollcall {

using namespace Qt::StringLiterals;

bool contains(const VersionRanges &ranges, const Version &version)
{
    return ranges.empty() || std::any_of(ranges.begin(), ranges.end(), [&version](const VersionRange &range) {
               return range.first <= version && version <= range.last;
           });
}

const Release *UpgradeData::release(const Version &version) const
{
    const auto isBelow = [](const Release &release, const Version &minor) { return release.minor < minor; };
    const Version minor{version.major, version.minor, 0};
    const auto found = std::lower_bound(lines().begin(), lines().end(), minor, isBelow);
    return found == lines().end() || found->minor != minor ? nullptr : &*found;
}

bool UpgradeData::mayLackPatches(const Version &version, const QDate &today) const
{
    constexpr int PatchedLines = 12; // GitLab has patched its stops long after their support had ended
    const Release *line = release(version);
    if (!line || versionsAsOf().daysTo(today) <= DaysUntilOld)
        return false;
    if (!stops.empty())
        return &patches.back() - line < PatchedLines;
    return !line->supportEnds.isValid() || versionsAsOf() <= line->supportEnds;
}

QMap<QString, QString> UpgradeData::downloadValues(const Version &version, const QString &edition) const
{
    QMap<QString, QString> values;
    if (edition == "team"_L1)
        values.insert(u"edition"_s, u"team-"_s);
    const Release *row = release(version);
    if (row && row->described == version && row->sha256.contains(edition))
        values.insert(u"sha256"_s, row->sha256.value(edition));
    if (const QString key = downloads.value(u"fingerprint"_s); !key.isEmpty())
        values.insert(u"fingerprint"_s, key.toUpper().remove(u' '));
    return values;
}

const QStringList &PatchStatement::severities()
{
    static const QStringList names{u"none"_s, u"low"_s, u"medium"_s, u"high"_s, u"critical"_s};
    return names;
}

QString upgradeDataFolder()
{
    // Not the application's own location: that differs between the window and the commands.
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + u"/rollcall/upgrade"_s;
}

Result<LoadedUpgradeData> loadUpgradeData(const QString &product, const QString &folder)
{
    constexpr qint64 LargestFile = 4 << 20;
    registerUpgradeData();
    const QString name = u'/' + product + u".json"_s;
    QFile builtIn(u":/upgrade"_s + name);
    if (product.contains(u'/') || !builtIn.open(QFile::ReadOnly))
        return Error{u"upgrade.no_data"_s, u"there are no upgrade rules for this product"_s};
    Result<UpgradeData> own = parseUpgradeData(builtIn.readAll());
    if (!own)
        return own.error();
    LoadedUpgradeData loaded{std::move(own).value()};
    if (folder.isEmpty())
        return loaded;

    const QString path = folder + name;
    const Result<QByteArray> text = NamedFile::readPatiently(path, LargestFile);
    if (!text) {
        if (text.error().code != "file.missing"_L1)
            loaded.complaint = path + u' ' + text.error().message;
    } else {
        Result<UpgradeData> newer = parseUpgradeData(typedJson(text.value()));
        if (!newer)
            loaded.complaint = path + u": "_s + newer.error().message;
        else if (newer.value().product != product)
            loaded.complaint = path + u": product: expected "_s + product;
        else if (newer.value().asOf > loaded.data.asOf)
            loaded.data = std::move(newer).value();
    }
    if (!loaded.complaint.isEmpty())
        loaded.complaint +=
            u"; the built-in upgrade rules of %1 are used"_s.arg(loaded.data.asOf.toString(Qt::ISODate));

    const QString feedPath = ReleaseFeed::pathIn(folder, product);
    const Result<QByteArray> stored = NamedFile::readPatiently(feedPath, ReleaseFeed::Largest);
    if (const Result<ReleaseFeed> feed = stored ? ReleaseFeed::parse(stored.value(), product) : stored.error())
        feed.value().applyTo(loaded.data);
    else if (feed.error().code != "file.missing"_L1 && loaded.complaint.isEmpty())
        loaded.complaint = u"%1: %2; run rollcall releases --update"_s.arg(feedPath, feed.error().message);
    return loaded;
}

} // namespace rollcall
