// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/help/Help.h"

#include <QDialog>
#include <map>

class QLabel;
class QLineEdit;
class QTreeWidget;

namespace rollcall {

class HelpBrowser;
class Theme;

/// The help pages, with a table of contents from `index.md` and a search of their text.
class HelpWindow final : public QDialog
{
    Q_OBJECT

public:
    HelpWindow(const Theme &theme, QWidget *parent);

    /// `topic`: a page or a section; see ManualPlace.
    void showTopic(const QString &topic);

private:
    void fillContents();
    void search();
    HelpMatch matchIn(const QString &topic) const;
    void openBestMatch();
    void showMatch();
    void followPage();

    std::map<QString, HelpMatch> m_matches; ///< by topic
    QLineEdit *m_search;
    QLabel *m_nothing;
    QTreeWidget *m_contents;
    HelpBrowser *m_browser;
};

} // namespace rollcall
