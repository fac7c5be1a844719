// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <vector>

class QWidget;

namespace rollcall {

/// A line of the manual's table of contents.
struct HelpEntry
{
    QString title;
    QString topic; ///< empty for the heading of a section
};

std::vector<HelpEntry> helpContents();
/// Markdown; empty if there is no such page.
QString helpMarkdown(const QString &topic);
/// How well a page answers a search.
struct HelpMatch
{
    enum class In { Nothing, Words, Phrase, Heading, Title };
    In in = In::Nothing;
    QString heading = {}; ///< the one that has all the words
};
/// Searches for whole words. With `isUnfinished`, the last may also be the start of one.
HelpMatch helpMatch(const QString &markdown, const QString &search, bool isUnfinished = false);
/// Opens a page or section of the manual in a window that belongs to `owner`, so that it can be used beside a modal
/// dialog.
void showHelp(QWidget &owner, const QString &topic);
/// Makes F1 open that page while `dialog` is active.
void offerHelp(QWidget &dialog, const QString &topic);

} // namespace rollcall
