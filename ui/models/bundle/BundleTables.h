// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/BundleJob.h"
#include "ui/models/TextTable.h"

namespace rollcall {

/// What is collected from which node, with its progress. Before collecting, the expected sizes.
class BundleItemsModel final : public TextTable
{
    Q_OBJECT

public:
    enum Column { Node, What, Progress, Size };

    explicit BundleItemsModel(QObject *parent = nullptr);
    void setItems(const std::vector<BundleItem> &items);
};

/// A list whose rows have two cells, of which the second is shown below the first.
class BundleListModel : public TextTable
{
    Q_OBJECT

public:
    explicit BundleListModel(const QString &title) : TextTable({title}, {}, nullptr) {}

    /// The second cell is the accessible description.
    QVariant data(const QModelIndex &index, int role) const override;
};

/// The files of a bundle: first those that are missing something, then the others, with what was hidden in them.
class BundleFilesModel final : public BundleListModel
{
    Q_OBJECT

public:
    BundleFilesModel() : BundleListModel(tr("File")) {}

    void setFiles(const std::vector<BundleFile> &files);
};

/// The problems in a bundle's files, worst first.
class BundleFindingsModel final : public BundleListModel
{
    Q_OBJECT

public:
    static constexpr qsizetype LongestRow = 140;

    BundleFindingsModel() : BundleListModel(tr("What the files show")) {}

    void setProblems(std::vector<FileProblem> problems);
    /// Null if there is no such row.
    const FileProblem *problem(int row) const
    {
        return row < 0 || row >= std::ssize(m_problems) ? nullptr : &m_problems[std::size_t(row)];
    }

private:
    std::vector<FileProblem> m_problems;
};

/// A size in bytes, formatted for the locale: `12.4 MB`.
QString bundleSize(qint64 bytes);

} // namespace rollcall
