// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/SafePath.h"

#include <QRegularExpression>
#include <QStringList>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype LongestName = 80;
constexpr qsizetype MostFolders = 6;

/// What is left of the name without its ending: `log` of `log.txt`.
qsizetype endingOf(const QString &path)
{
    const qsizetype dot = path.lastIndexOf(u'.');
    return dot > path.lastIndexOf(u'/') + 1 ? dot : path.size();
}

QString safeName(QString name)
{
    // Marks of redacted text.
    name.remove(u'«').remove(u'»');
    for (QChar &c : name) {
        if (!c.isPrint() || c.isSurrogate() || QStringView(u"\\/:*?\"<>|").contains(c))
            c = u'-';
    }
    if (name.size() > LongestName + 8) { // leaves what uniquePath() made of a cut name as it is
        const QString ending = name.mid(endingOf(name)).left(LongestName / 4);
        name = name.left(LongestName - ending.size()) + ending;
    }
    while (name.endsWith(u'.') || name.endsWith(u' '))
        name.chop(1);
    name = name.trimmed();
    static const QRegularExpression reserved(u"^(con|prn|aux|nul|com\\d|lpt\\d)(\\.|$)"_s,
                                             QRegularExpression::CaseInsensitiveOption);
    return reserved.match(name).hasMatch() ? u'_' + name : name;
}

} // namespace

QString safePath(const QString &path)
{
    QStringList names;
    const QStringList parts = path.normalized(QString::NormalizationForm_C).split(u'/', Qt::SkipEmptyParts);
    for (const QString &part : parts) {
        const QString name = safeName(part);
        if (!name.isEmpty())
            names.append(name);
    }
    if (names.isEmpty())
        return u"unnamed"_s;
    while (names.size() > MostFolders)
        names.removeAt(names.size() - 2);
    return names.join(u'/');
}

QString pathKey(const QString &path)
{
    return path.normalized(QString::NormalizationForm_KC).toCaseFolded();
}

QString uniquePath(const QString &path, std::set<QString> &taken)
{
    QString candidate = path;
    const qsizetype ending = endingOf(path);
    for (int number = 2; !taken.insert(pathKey(candidate)).second; ++number)
        candidate = path.left(ending) + u'-' + QString::number(number) + path.mid(ending);
    return candidate;
}

} // namespace rollcall
