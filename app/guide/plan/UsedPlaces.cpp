// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/UsedPlaces.h"

#include <QRegularExpression>
#include <algorithm>

namespace rollcall::usedPlaces {

using namespace Qt::StringLiterals;

namespace {

/// Whether the upgrade moves or deletes what has this name below the program's folder. The steps check that again with
/// the new release's names; see `lib/moved.sh` and `lib/wiped.sh`.
bool isReplaced(const QString &name, const Installation &seen)
{
    static const QRegularExpression Moved(
        uR"(\A(bin|fonts|i18n|prepackaged_plugins|templates|client(?!/plugins/))/)"_s);
    static const QRegularExpression Spared(uR"(\A(config|data|logs|plugins|client/plugins|mmomni)(?=/))"_s);
    const QString path = name + u'/';
    if (seen.isPackage != true)
        return path.contains(Moved);
    const QString spared = Spared.match(path).captured();
    return spared.isEmpty() || seen.strangers.contains(QString(seen.folder + u'/' + spared)); // a link is not spared
}

/// The first few, and how many more there are.
QString someOf(const QStringList &paths)
{
    constexpr qsizetype Most = 12;
    return paths.mid(0, Most).join(u", "_s) + (paths.size() > Most ? u" (+%1)"_s.arg(paths.size() - Most) : QString());
}

} // namespace

QMap<QString, QString> censusValues(const Installation &seen, const QString &mark)
{
    if (seen.used.empty())
        return {};
    QStringList paths;
    std::ranges::transform(seen.used, std::back_inserter(paths), &Installation::Place::path);
    paths.removeDuplicates();
    QMap<QString, QString> values{{u"censusMark"_s, mark}, {u"usedPaths"_s, paths.join(u'|')}};
    const auto uploads = std::ranges::find(seen.used, u"dataFolder"_s, &Installation::Place::kind);
    if (uploads != seen.used.end() && seen.fileStore == "local"_L1)
        values.insert(u"uploadsPath"_s, uploads->path);
    return values;
}

void judgeReplacement(Plan &plan, const QString &node, const QString &folder, const Installation &seen)
{
    const auto isInTheWay = [&](const QString &path) {
        return std::ranges::any_of(QStringList{folder, seen.folder}, [&](const QString &home) {
            return !home.isEmpty() && path.startsWith(QString(home + u'/')) &&
                   isReplaced(path.sliced(home.size() + 1), seen);
        });
    };
    QStringList used;
    for (const Installation::Place &place : seen.used)
        used << place.path << place.real;
    used.removeIf(std::not_fn(isInTheWay));
    used.removeDuplicates();
    const QStringList &named = used.isEmpty() ? seen.strangers : used;
    if (!named.isEmpty())
        addReason(plan, {PlanReason::Kind::InTheWay,
                         used.isEmpty() ? PlanReason::Weight::Remark : PlanReason::Weight::Refusal,
                         {{u"node"_s, node},
                          {u"paths"_s, someOf(named)},
                          {u"folder"_s, folder},
                          {u"install"_s, seen.isPackage == true ? u"package"_s : u"tarball"_s}}});
}

} // namespace rollcall::usedPlaces
