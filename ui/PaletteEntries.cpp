// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/PaletteEntries.h"

#include "ui/FileOpener.h"
#include "ui/Languages.h"
#include "ui/MainWindow.h"
#include "ui/help/Help.h"
#include "ui/models/Words.h"
#include "ui/pages/SettingsPage.h"
#include "ui/shell/Shell.h"
#include "ui/widgets/Mnemonic.h"

#include <QAction>
#include <QFileInfo>

namespace rollcall {

namespace {

void addExtras(std::vector<CommandPalette::Entry> &entries, const QString &menu, const ExtraAction &parent)
{
    for (const ExtraAction &action : parent.children) {
        if (!action.children.empty())
            addExtras(entries, menu, action);
        else if (action.triggered)
            entries.push_back(
                {parent.title.isEmpty() ? action.title : CommandPalette::tr("%1: %2").arg(parent.title, action.title),
                 action.isChecked ? CommandPalette::tr("%1, on").arg(menu) : menu, std::nullopt, action.triggered,
                 parent.toolTip + u' ' + action.toolTip});
    }
}

} // namespace

std::vector<CommandPalette::Entry> paletteEntries(MainWindow &window, const QList<QAction *> &actions)
{
    std::vector<CommandPalette::Entry> entries;
    Shell &shell = window.shell();
    const auto follow = [&shell](const Link &to) { return [&shell, to] { shell.go(to); }; };
    QList<QAction *> others = actions;
    for (const Page *page : shell.pages()) {
        const auto action = std::ranges::find(actions, page->id(), &QAction::objectName);
        if (action == actions.end() || !(*action)->isEnabled())
            continue;
        others.removeOne(*action);
        entries.push_back({page->title(), (*action)->shortcut().toString(QKeySequence::NativeText), std::nullopt,
                           follow({page->id()}), page->keywords()});
    }
    const OpenClusters &clusters = window.timeline();
    QSet<QString> groups{QString()};
    for (const ClusterKey key : clusters.worstFirst()) {
        const ClusterStatePtr state = clusters.state(key);
        const QString &group = state->file->group;
        if (!groups.contains(group.toCaseFolded()))
            entries.push_back({Wording::plain(group, 80), CommandPalette::tr("group of clusters"),
                               state->confirmedState(), [&shell, group] { shell.showGroup(group); }});
        groups.insert(group.toCaseFolded());
        const QString name = Wording::plain(state->file->name, 80);
        entries.push_back({name, CommandPalette::tr("cluster"), state->confirmedState(),
                           follow({QStringLiteral("board"), key}), group});
        for (const TargetStatePtr &target : state->targets) {
            QStringList keywords{target->settings.url.host(), target->version.value_or(QString()), group};
            for (const Finding &finding : target->findings)
                keywords << codeName(finding.code) << words::wording().message(*state->file, finding);
            const QString title =
                target->settings.isProxy ? CommandPalette::tr("Proxy") : Wording::plain(target->settings.name, 80);
            entries.push_back({title,
                               (target->settings.isNode() ? CommandPalette::tr("node of %1, %2")
                                                          : CommandPalette::tr("part of %1, %2"))
                                   .arg(name, words::stateWord(target->state)),
                               target->state, follow({QStringLiteral("node"), key, target->id}), keywords.join(u' ')});
        }
    }
    for (QAction *action : std::as_const(others)) {
        if (action->isEnabled())
            entries.push_back({withoutMnemonic(action->text()), action->shortcut().toString(QKeySequence::NativeText),
                               std::nullopt, [action] { action->trigger(); }, action->whatsThis()});
    }
    const auto *settings = window.findChild<SettingsPage *>();
    for (const SettingsPage::Section &section : settings->sections())
        entries.push_back({section.title, settings->title(), std::nullopt,
                           follow({.page = settings->id(), .search = section.title}), section.keywords});
    if (Languages *languages = window.parts().languages) {
        for (const QString &code : Languages::available())
            entries.push_back({Languages::nameOf(code), SettingsPage::tr("Language"), std::nullopt,
                               [languages, code] { languages->setChoice(code); },
                               QLocale::languageToString(QLocale(code).language())});
    }
    for (const ExtraMenu &menu : window.parts().extraMenus) {
        ExtraAction root;
        if (window.offers(menu))
            root.children = menu.actions();
        addExtras(entries, withoutMnemonic(menu.title), root);
    }
    for (const QString &path : window.files().recentFiles())
        entries.push_back({QFileInfo(path).fileName(), CommandPalette::tr("open %1").arg(path), std::nullopt,
                           [&window, path] { window.files().openFile(path); }});
    for (const HelpEntry &page : helpContents()) {
        if (!page.topic.isEmpty())
            entries.push_back({page.title, CommandPalette::tr("Help"), std::nullopt,
                               [&window, page] { showHelp(window, page.topic); }, page.topic,
                               helpMarkdown(page.topic)});
    }
    return entries;
}

} // namespace rollcall
