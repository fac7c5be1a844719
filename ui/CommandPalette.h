// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/theme/Theme.h"

#include <QDialog>
#include <functional>
#include <vector>

class QLabel;
class QLineEdit;
class QListWidget;

namespace rollcall {

/// Finds pages, nodes, clusters, actions, settings and help by a few letters. Opened with Ctrl+K.
class CommandPalette final : public QDialog
{
    Q_OBJECT

public:
    struct Entry
    {
        QString title;
        QString detail; ///< a node's cluster or an action's shortcut
        std::optional<State> state;
        std::function<void()> run;
        QString keywords = {}; ///< other words that people use for it
        QString text = {};     ///< of a help page, which is listed after all other matches
    };

    CommandPalette(const Theme &theme, std::vector<Entry> entries, QWidget *parent = nullptr);

    /// How well `words` match; higher is better, -1 is no match. Each word must occur in the title, the keywords, the
    /// detail or the text.
    static int score(const Entry &entry, const QString &words);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void find(const QString &text);
    void run();

    std::vector<Entry> m_entries;
    QLineEdit *m_field = nullptr;
    QListWidget *m_list = nullptr;
    QLabel *m_nothing = nullptr;
};

} // namespace rollcall
