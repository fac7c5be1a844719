// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/BundleFile.h"
#include "ui/models/TextTable.h"
#include "ui/widgets/Card.h"
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <functional>

namespace rollcall {

/// One text file of a bundle, with its secrets hidden, to read and to search. Of a long file it shows only the start at
/// first, so that stepping through a list stays quick.
class FileViewer final : public Card
{
    Q_OBJECT

public:
    /// Returns null while the files cannot be read.
    using Source = std::function<const BundleContent *()>;

    FileViewer(Source source, const Theme &theme, QWidget *parent);

    /// A row of BundleFilesModel; an empty one clears the viewer.
    void setFile(const TextTable::Row &file);
    void showAll();
    QWidget *searchField() const { return m_search; }

private:
    QString read(qint64 most);
    void load(qint64 most);
    void findNext();

    Source m_source;
    TextTable::Row m_file;
    bool m_isCut = false;
    Label *m_remarks;
    QLineEdit *m_search;
    Label *m_missing;
    QPlainTextEdit *m_text;
    Label *m_cut;
    QPushButton *m_all;
};

} // namespace rollcall
