// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/StartSetup.h"

#include "ui/FileOpener.h"
#include "ui/MainWindow.h"
#include "ui/setup/SetupDialog.h"

namespace rollcall {

using namespace Qt::StringLiterals;

SetupDialog *startSetup(MainWindow &window)
{
    const MainWindow::Parts &parts = window.parts();
    if (!parts.setup || !parts.secrets)
        return nullptr;
    auto *dialog = new SetupDialog(parts.theme, *parts.setup, *parts.secrets,
                                   QFileInfo(parts.settings.fileName()).dir().filePath(u"clusters"_s), &window);
    for (const ClusterKey key : parts.clusters.keys()) {
        if (parts.clusters.path(key).isEmpty() && !parts.clusters.state(key)->file->kubernetes)
            dialog->setBuiltInAddress(parts.clusters.state(key)->file->nodes.front().url);
    }
    QObject::connect(dialog, &SetupDialog::saved, &window, [&window](const QString &path) {
        const Result<void> kept = window.parts().clusters.agreeToOwnChange(path, std::nullopt);
        Q_UNUSED(kept) // on failure, the user is asked to agree again
        window.files().openCluster(path);
        window.showPage(u"setup"_s);
    });
    dialog->open();
    return dialog;
}

} // namespace rollcall
