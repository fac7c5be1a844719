// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/bundle/FileViewer.h"
#include "ui/models/bundle/BundleTables.h"

namespace rollcall {

class BundleList;
class EmptyState;
class ProblemView;
class ScrollArea;
class SegmentedSwitch;

/// What is in a bundle: its findings or its files, as a list beside a viewer.
class BundleReport final : public QWidget
{
    Q_OBJECT

public:
    BundleReport(FileViewer::Source source, const PageContext &context, QWidget *parent);

    /// `ifNone` explains a lack of findings, unless that means that all is well.
    void setContent(const std::vector<FileProblem> &problems, const std::vector<BundleFile> &files,
                    const QString &ifNone = {});
    /// For the page's toolbar.
    SegmentedSwitch *tabs() const { return m_tabs; }
    /// Null unless a file is shown.
    QWidget *searchField() const;
    /// Call when the text of the files may have changed.
    void forgetFile();
    void focusList();

Q_SIGNALS:
    void logWanted(qint64 row);
    void announced(const QString &text);

private:
    void showSelected();
    void showProblem(const FileProblem &problem);

    BundleFindingsModel m_findings;
    BundleFilesModel m_files;
    SegmentedSwitch *m_tabs;
    BundleList *m_findingList;
    BundleList *m_fileList;
    EmptyState *m_empty;
    Card *m_finding;
    ScrollArea *m_area;
    ProblemView *m_view;
    QString m_shownKey;
    FileViewer *m_file;
};

} // namespace rollcall
