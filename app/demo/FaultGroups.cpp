// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/FaultGroups.h"

#include <QRegularExpression>
#include <array>

namespace rollcall::demo {

namespace {

struct Group
{
    const char *title;
    const char *pattern;
};

constexpr std::array Groups{
    Group{QT_TRANSLATE_NOOP("Faults", "Node"), "^node-"},
    Group{QT_TRANSLATE_NOOP("Faults", "Database and Disks"), "database|file(?!-not-shared)"},
    Group{QT_TRANSLATE_NOOP("Faults", "Other Parts"),
          "^(s3|storage|search|sso|mail|push)-|redis|gitaly|registry|clair|ldap|component|capp"},
    Group{QT_TRANSLATE_NOOP("Faults", "Gossip and Delivery"), "gossip|delivery|not-shared|addresses"},
    Group{QT_TRANSLATE_NOOP("Faults", "Proxy and Ports"), "proxy|websocket|port-"},
    Group{QT_TRANSLATE_NOOP("Faults", "Versions and Settings"), "mismatch|clock|licence|metrics-off|plugin|site-url"},
    Group{QT_TRANSLATE_NOOP("Faults", "Access"), "token|guessing|login|allowed|certificate|rate-|factor"},
    Group{QT_TRANSLATE_NOOP("Faults", "Answers"), "malformed|pages|html|json|endless|requests|^slow"},
    Group{QT_TRANSLATE_NOOP("Faults", "Upgrade"),
          "migration|new-version|start-fails|version-stays|not-copied|drain-ignored"}};

} // namespace

QStringList faultGroups()
{
    QStringList titles;
    for (const Group &group : Groups)
        titles << QString::fromLatin1(group.title);
    return titles;
}

QString faultGroupOf(const QString &fault)
{
    const auto found = std::ranges::find_if(Groups, [&fault](const Group &group) {
        return fault.contains(QRegularExpression(QString::fromLatin1(group.pattern)));
    });
    return QString::fromLatin1((found == Groups.end() ? Groups.front() : *found).title);
}

} // namespace rollcall::demo
