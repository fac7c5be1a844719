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
