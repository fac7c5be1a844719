// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "stacks/StackDump.h"
#include "base/PlainText.h"
#include <QHash>

using namespace Qt::StringLiterals;

namespace rollcall {

void cleanTexts(StackDump &dump, const std::function<QString(const QString &)> &clean)
{
    QHash<QString, QString> cleaned;
    const auto change = [&](QString &text) {
        if (!cleaned.contains(text))
            cleaned.insert(text, plainText(clean(text), 300));
        text = cleaned.value(text);
    };
    for (StackGroup &group : dump.groups) {
        std::ranges::for_each(group.stack, change);
        std::ranges::for_each(group.sources, change);
        change(group.function);
        change(group.state);
    }
    std::ranges::for_each(dump.deadlocked, change);
    change(dump.deadlockFunction);
}

QString labelOf(const StackGroup &group, bool isJava)
{
    if (group.stack.isEmpty())
        return u"without a stack"_s;
    const QString title = QString::fromUtf8(group.kind->title);
    return group.kind->isGeneral ? u"%1 in %2"_s.arg(title, shortFunction(group.function, isJava)) : title;
}

} // namespace rollcall
