// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Whether a procedure has left the site whole.
#include "guide/gates/DataProofs.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// A script's results. Numbers are kept as numbers, and the last of a name counts unless they are added up.
QJsonObject printedFigures(const QStringList &lines, bool addsUp)
{
    static const QRegularExpression Figure(uR"(\A\s*([a-z]\w{0,31})=(?:(\d{1,15})|([a-z]{1,8}))\s*\z)"_s);
    constexpr qsizetype Most = 32;
    constexpr qint64 Largest = qint64{1} << 60;
    QJsonObject figures;
    for (const QString &line : lines) {
        const QRegularExpressionMatch match = Figure.match(line);
        if (!match.hasMatch() || figures.size() >= Most)
            continue;
        const qint64 earlier = addsUp ? std::min(figures.value(match.captured(1)).toInteger(), Largest) : 0;
        figures.insert(match.captured(1), !match.captured(2).isEmpty()
                                              ? QJsonValue(earlier + match.captured(2).toLongLong())
                                              : QJsonValue(match.captured(3)));
    }
    return figures;
}

class FigureJudge
{
public:
    FigureJudge(const QStringList &lines, bool addsUp) : m_figures(printedFigures(lines, addsUp)) {}

    ProofResult uploads(ProofKind kind, bool areExpected)
    {
        const bool isBackup = kind == ProofKind::SavedUploads;
        if (!areExpected || (!isBackup && m_figures.value(u"uploads") == u"none"_s))
            return says(true, isBackup ? QT_TRANSLATE_NOOP("Wording", "This backup has no uploads.")
                                       : QT_TRANSLATE_NOOP("Wording", "The backup has no uploads, so the current ones "
                                                                      "stay as they are."));
        if (!has(u"named") || !has(u"stored") || (has(u"missing") && (!has(u"lost") || !has(u"newestMissing"))))
            return incomplete();
        m_figures.insert(u"found", number(u"named") - number(u"missing"));
        const bool lacksNewest =
            has(u"missing") ? number(u"newestMissing") > 0 : number(u"newestStored") < number(u"newestNamed");
        if (number(u"lost") > 0)
            return says(false,
                        QT_TRANSLATE_NOOP("Wording", "Uploads that exist, but were left out: {lost} of {named}."));
        // What a restore finds missing at its end was judged before the switch.
        if (lacksNewest && kind != ProofKind::RestoredUploads)
            return says(false, isBackup
                                   ? QT_TRANSLATE_NOOP("Wording", "The newest upload that the database names is "
                                                                  "not in this folder, so it may be the wrong one.")
                                   : QT_TRANSLATE_NOOP("Wording", "The backup lacks the newest upload that its "
                                                                  "database names. To keep the current uploads, "
                                                                  "restore only its database.dump."));
        if (!has(u"missing"))
            return says(true, QT_TRANSLATE_NOOP("Wording", "Uploads that the database names: {named}. Files: {stored}. "
                                                           "They are on different hosts, so no names were compared."));
        if (number(u"missing") > 0)
            return says(true,
                        QT_TRANSLATE_NOOP("Wording", "Warning: only {found} of {named} uploads have their file."));
        return says(true, isBackup ? QT_TRANSLATE_NOOP("Wording", "{found} of {named} uploads are in the backup.")
                                   : QT_TRANSLATE_NOOP("Wording", "{found} of {named} uploads have their file."));
    }

    ProofResult backup(bool hasUploads)
    {
        ProofResult result = uploads(ProofKind::SavedUploads, hasUploads);
        if (result.isGood && m_figures.value(u"superuser") == u"off"_s)
            result.evidence =
                guideText(QT_TRANSLATE_NOOP("Wording", "{uploads} Rollcall would not be able to restore it here, "
                                                       "because no superuser of PostgreSQL may log in."),
                          {{u"uploads"_s, result.evidence.toJson()}});
        return result;
    }

    ProofResult copy(const QString &version)
    {
        if (!has(u"postgresql"))
            return incomplete();
        m_figures.insert(u"expected", version);
        if (number(u"postgresql") != version.toInt())
            return says(false,
                        QT_TRANSLATE_NOOP("Wording", "The database runs PostgreSQL {postgresql}, not {expected}."));
        if (!has(u"tables") || !has(u"rows") || !has(u"roles") || !has(u"extensions"))
            return says(true, QT_TRANSLATE_NOOP("Wording", "The database runs PostgreSQL {postgresql}."));
        return says(true, QT_TRANSLATE_NOOP("Wording", "PostgreSQL {postgresql} has the old server's rows ({rows}), "
                                                       "tables ({tables}), roles ({roles}), extensions and settings. "
                                                       "Nothing was written since the count."));
    }

    ProofResult connection() const
    {
        if (!has(u"connections") || m_figures.value(u"written") != u"yes"_s)
            return incomplete();
        if (number(u"connections") == 0)
            return says(false, QT_TRANSLATE_NOOP("Wording", "Mattermost is not connected to this database. Check "
                                                            "which one its data source names."));
        if (number(u"changed") > 0)
            return says(false, QT_TRANSLATE_NOOP("Wording", "Files beside the configuration, such as certificates or "
                                                            "variables, differ from those before the restore."));
        return says(true,
                    QT_TRANSLATE_NOOP("Wording", "The database accepts writes. Connections to it: {connections}."));
    }

    /// Each host prints one of `changed`, `unchanged` and `unchecked`.
    ProofResult census()
    {
        m_figures.insert(u"found", number(u"sampled") - number(u"gone"));
        if (has(u"changed"))
            return says(
                false,
                QT_TRANSLATE_NOOP(
                    "Wording", "The site's files are not where they were before the change. The output says which."));
        if (has(u"unchecked"))
            return says(true, QT_TRANSLATE_NOOP(
                                  "Wording",
                                  "The site's files were not checked, because nothing was noted before the change."));
        if (!has(u"unchanged") || !has(u"places"))
            return incomplete();
        if (number(u"unsure") > 0)
            return says(true, QT_TRANSLATE_NOOP("Wording",
                                                "Warning: only {found} of {sampled} sampled uploads are still there, "
                                                "and it could not be checked whether users deleted the rest."));
        if (number(u"sampled") == 0)
            return says(true, QT_TRANSLATE_NOOP(
                                  "Wording",
                                  "The site's folders and files are in place ({places}). No uploads were compared."));
        return says(true,
                    number(u"gone") > 0
                        ? QT_TRANSLATE_NOOP("Wording",
                                            "The site's folders and files are in place ({places}), and so are {found} "
                                            "of {sampled} sampled uploads. The database no longer names the rest.")
                        : QT_TRANSLATE_NOOP("Wording", "The site's folders and files are in place ({places}), and so "
                                                       "are {found} of {sampled} sampled uploads."));
    }

private:
    bool has(QStringView name) const { return m_figures.value(name).isDouble(); }
    qint64 number(QStringView name) const { return m_figures.value(name).toInteger(); }
    ProofResult says(bool isGood, const char *text) const
    {
        QJsonObject named;
        for (auto it = m_figures.begin(); it != m_figures.end(); ++it) {
            if (QLatin1StringView(text).contains(QString(u'{' + it.key() + u'}')))
                named.insert(it.key(), *it);
        }
        return {isGood, guideText(text, named)};
    }
    ProofResult incomplete() const
    {
        return says(false, QT_TRANSLATE_NOOP("Wording", "This is not the whole output of the step's scripts."));
    }

    QJsonObject m_figures;
};

} // namespace

bool isOfFigures(ProofKind kind)
{
    return kind >= ProofKind::SavedUploads;
}

ProofResult judgeFigures(ProofKind kind, const QStringList &lines, const QString &expected)
{
    FigureJudge judge(lines, kind == ProofKind::Census);
    if (kind == ProofKind::Census)
        return judge.census();
    return kind == ProofKind::SavedUploads   ? judge.backup(expected != "no"_L1)
           : kind == ProofKind::DatabaseCopy ? judge.copy(expected)
           : kind == ProofKind::Connection   ? judge.connection()
                                             : judge.uploads(kind, true);
}

} // namespace rollcall
