// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/help/Help.h"

#include "ui/help/HelpWindow.h"
#include "ui/theme/Theme.h"

#include <QCoreApplication>
#include <QFile>
#include <QRegularExpression>
#include <QShortcut>

namespace rollcall {

using namespace Qt::StringLiterals;

std::vector<HelpEntry> helpContents()
{
    static const QRegularExpression Line(uR"(^(?:## (.+)|- \[(.+?)\]\((.+?)\.md\)))"_s,
                                         QRegularExpression::MultilineOption);
    std::vector<HelpEntry> entries;
    const QString index = helpMarkdown(u"index"_s);
    for (const QRegularExpressionMatch &line : Line.globalMatch(index))
        entries.push_back({line.captured(line.hasCaptured(1) ? 1 : 2), line.captured(3)});
    return entries;
}

QString helpMarkdown(const QString &topic)
{
    QFile file(u":/help/%1.md"_s.arg(topic));
    return file.open(QFile::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

HelpMatch helpMatch(const QString &markdown, const QString &search, bool isUnfinished)
{
    static const QRegularExpression Unseen(uR"(\]\([^)]*\))"_s);
    static const QRegularExpression Heading(uR"(^```[^`]*```|^(#+) (.+))"_s, QRegularExpression::MultilineOption);
    const QString text = QString(markdown).remove(Unseen);
    const QStringList words = search.split(u' ', Qt::SkipEmptyParts);
    const auto has = [&](const QString &where, const QString &what) {
        const bool isOpen = isUnfinished && what.endsWith(words.last());
        return where.contains(QRegularExpression(u"(?<![a-z0-9])" % QRegularExpression::escape(what) %
                                                     (isOpen ? u""_s : u"(?![a-z0-9])"_s),
                                                 QRegularExpression::CaseInsensitiveOption));
    };
    const auto hasAll = [&](const QString &where) { return std::ranges::all_of(words, std::bind_front(has, where)); };
    if (words.isEmpty() || !hasAll(text))
        return {words.isEmpty() ? HelpMatch::In::Words : HelpMatch::In::Nothing};
    for (const QRegularExpressionMatch &line : Heading.globalMatch(text)) {
        if (hasAll(line.captured(2)))
            return {line.capturedLength(1) == 1 ? HelpMatch::In::Title : HelpMatch::In::Heading, line.captured(2)};
    }
    return {has(text, words.join(u' ')) ? HelpMatch::In::Phrase : HelpMatch::In::Words};
}

void showHelp(QWidget &owner, const QString &topic)
{
    const auto *theme = QCoreApplication::instance()->findChild<Theme *>();
    if (!theme)
        return;
    auto *help = owner.findChild<HelpWindow *>(QString(), Qt::FindDirectChildrenOnly);
    if (!help)
        help = new HelpWindow(*theme, &owner);
    help->show();
    help->showTopic(topic);
    help->raise();
    help->activateWindow();
}

void offerHelp(QWidget &dialog, const QString &topic)
{
    new QShortcut(Qt::Key_F1, &dialog, [&dialog, topic] { showHelp(dialog, topic); });
}

} // namespace rollcall
