// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/bundle/BundleTables.h"

#include "health/wording/Wording.h"
#include "ui/models/Words.h"

#include <QLocale>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype LongestText = 400;

QString placeOf(const QString &node)
{
    return node.isEmpty() ? BundleItemsModel::tr("Cluster") : Wording::plain(node, 60);
}

QString dottedLine(QStringList parts)
{
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

QString standingOf(const BundleItem &item)
{
    const auto withReason = [&item](const QString &word) {
        return item.reason.isEmpty() ? word : QString(word + u": "_s + Wording::plain(item.reason, LongestText));
    };
    switch (item.state) {
    case BundleItem::State::Waiting:
        return {};
    case BundleItem::State::Running:
        return BundleItemsModel::tr("Collecting…");
    case BundleItem::State::Done:
        return withReason(BundleItemsModel::tr("Done"));
    case BundleItem::State::Failed:
        return withReason(BundleItemsModel::tr("Not available"));
    case BundleItem::State::Cancelled:
        return BundleItemsModel::tr("Cancelled");
    }
    return {};
}

QString standingOf(const BundleFile &file)
{
    QString word;
    switch (file.status) {
    case BundleFile::Status::Ok:
        return Wording::plain(file.reason, LongestText);
    case BundleFile::Status::Partial:
        word = BundleFilesModel::tr("Incomplete");
        break;
    case BundleFile::Status::Refused:
        word = BundleFilesModel::tr("Refused");
        break;
    case BundleFile::Status::Skipped:
        word = BundleFilesModel::tr("Left out");
        break;
    case BundleFile::Status::Missing:
        word = BundleFilesModel::tr("Not available");
        break;
    }
    return file.reason.isEmpty() ? word : QString(word + u": "_s + Wording::plain(file.reason, LongestText));
}

/// Refused and missing parts may hide the cause, so they are marked.
int severityOf(const BundleFile &file)
{
    const bool isLacking = file.status == BundleFile::Status::Refused || file.status == BundleFile::Status::Missing;
    return isLacking ? static_cast<int>(Severity::Unknown) : -1;
}

} // namespace

QString bundleSize(qint64 bytes)
{
    return QLocale().formattedDataSize(bytes, bytes < 1000 ? 0 : 1, QLocale::DataSizeSIFormat);
}

BundleItemsModel::BundleItemsModel(QObject *parent)
    : TextTable({tr("From"), tr("What"), tr("Progress"), tr("Size")}, {Size}, parent)
{}

void BundleItemsModel::setItems(const std::vector<BundleItem> &items)
{
    std::vector<Row> rows;
    rows.reserve(items.size());
    for (const BundleItem &item : items) {
        Row row;
        row.key = item.node + u'\n' + item.name;
        const bool isOver = item.state == BundleItem::State::Done || item.bytes > 0;
        const QString size = isOver                   ? bundleSize(item.bytes)
                             : item.expectedBytes > 0 ? tr("about %1").arg(bundleSize(item.expectedBytes))
                                                      : QString();
        row.cells = {placeOf(item.node), Wording::plain(item.name, 80), standingOf(item), size};
        row.toolTip = Wording::plain(item.reason, LongestText);
        row.isDim = item.state == BundleItem::State::Cancelled || item.state == BundleItem::State::Failed;
        rows.push_back(std::move(row));
    }
    setRows(std::move(rows));
}

QVariant BundleListModel::data(const QModelIndex &index, int role) const
{
    return role == Qt::AccessibleDescriptionRole && index.isValid() ? row(index.row()).cells.value(1)
                                                                    : TextTable::data(index, role);
}

void BundleFilesModel::setFiles(const std::vector<BundleFile> &files)
{
    std::vector<Row> rows;
    std::vector<Row> complete;
    for (const BundleFile &file : files) {
        Row row;
        row.key = file.path;
        const qint64 hidden = file.hidden.total();
        const QString standing = standingOf(file);
        row.cells = {Wording::plain(file.path, LongestText),
                     dottedLine({standing, file.hasContent() ? bundleSize(file.size) : QString(),
                                 hidden > 0 ? tr("%1 hidden").arg(QLocale().toString(hidden)) : QString()})};
        row.toolTip = Wording::plain(file.source, LongestText);
        row.severity = severityOf(file);
        row.isDim = !file.hasContent();
        (standing.isEmpty() ? complete : rows).push_back(std::move(row));
    }
    rows.insert(rows.end(), complete.begin(), complete.end());
    setRows(std::move(rows));
}

void BundleFindingsModel::setProblems(std::vector<FileProblem> problems)
{
    std::vector<Row> rows;
    rows.reserve(problems.size());
    for (const FileProblem &problem : problems) {
        Row row;
        row.key = QString::number(rows.size()) + problem.cause().name();
        row.severity = static_cast<int>(problem.severity);
        row.cells = {Wording::plain(problem.story.sentence, LongestRow),
                     dottedLine({placeOf(problem.cause().nodes.join(u", "_s)), words::moment(problem.since)})};
        rows.push_back(std::move(row));
    }
    m_problems = std::move(problems);
    setRows(std::move(rows));
}

} // namespace rollcall
