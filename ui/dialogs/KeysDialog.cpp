// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/dialogs/KeysDialog.h"
#include "ui/dialogs/DialogLayout.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/Mnemonic.h"
#include "ui/widgets/ScrollArea.h"

#include <QAction>
#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>
#include <QScreen>
#include <QVBoxLayout>

namespace rollcall {

KeysDialog::KeysDialog(const Theme &theme, const QList<QAction *> &actions, QWidget *parent) : QDialog(parent)
{
    setObjectName(QStringLiteral("keys"));
    setWindowTitle(tr("Keys"));
    setAttribute(Qt::WA_DeleteOnClose);
    QVBoxLayout *layout = newDialogColumn(theme, this);
    auto *area = new ScrollArea(this);
    area->setFocusPolicy(Qt::StrongFocus);
    area->setObjectName(QStringLiteral("keysArea"));
    area->setAccessibleName(windowTitle());
    auto *sheet = new Card(theme, {}, area);
    auto *grid = new QGridLayout;
    sheet->body()->addLayout(grid);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(theme.unit(2));
    grid->setVerticalSpacing(theme.unit(0.75));
    QList<std::pair<QString, QString>> rows;
    for (const QAction *action : actions) {
        const QString keys = QKeySequence::listToString(action->shortcuts(), QKeySequence::NativeText);
        if (!keys.isEmpty())
            rows << std::pair(QString(keys).replace(QStringLiteral("; "), QStringLiteral(", ")),
                              withoutMnemonic(action->text()).remove(u'…'));
    }
    rows << std::pair(tr("Arrows"), tr("Move between tiles or cells"))
         << std::pair(tr("Home, End"), tr("Go to the first or last tile"))
         << std::pair(tr("Enter"), tr("Open the node of the tile or row"))
         << std::pair(tr("Shift+Enter"), tr("Open the node of the cell's column"))
         << std::pair(tr("Shift+Enter"), tr("All clusters: open the node's cluster"))
         << std::pair(tr("Ctrl+C"), tr("Copy rows of a table, or the matrix, as text"))
         << std::pair(tr("Tab"), tr("To the next control")) << std::pair(tr("←, →"), tr("Trends: move the crosshair"))
         << std::pair(tr("Shift+←, Shift+→"), tr("Trends: earlier, later"))
         << std::pair(tr("+, Backspace"), tr("Trends: zoom in, zoom back"))
         << std::pair(tr("P, N"), tr("Trends: previous or next event"))
         << std::pair(tr("1 … 9, Alt+1 … 9"), tr("Trends: show or hide a node, show it alone"))
         << std::pair(tr("Menu"), tr("Trends: open the chart's menu"))
         << std::pair(QStringLiteral("A"), tr("Incidents: acknowledge"));
    QList<std::pair<QLabel *, QLabel *>> lines;
    for (const auto &[keys, meaning] : rows) {
        lines << std::pair(new QLabel(keys, sheet), new QLabel(meaning, sheet));
        lines.back().first->setFont(theme.font(Theme::Text::Mono, true));
        for (QLabel *label : {lines.back().first, lines.back().second})
            label->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    }
    const auto place = [&](qsizetype height) {
        for (qsizetype i = 0; i < lines.size(); ++i) {
            const int row = static_cast<int>(i % height);
            const int column = static_cast<int>(i / height) * 3;
            grid->addWidget(lines[i].first, row, column);
            grid->addWidget(lines[i].second, row, column + 1);
        }
    };
    // Two columns, so that everything is visible at once.
    place((lines.size() + 1) / 2);
    grid->setColumnMinimumWidth(2, theme.unit(4));
    area->body()->addWidget(sheet);
    layout->addWidget(area);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    layout->addWidget(buttons);
    // With large text: a single column that scrolls, no larger than the parent window.
    const QMargins margins = layout->contentsMargins();
    const QSize beside(margins.left() + margins.right(),
                       margins.top() + margins.bottom() + layout->spacing() + buttons->sizeHint().height());
    const QSize room = (parent ? parent->window()->size() : screen()->availableSize()) - beside;
    QSize wanted = sheet->sizeHint();
    if (wanted.width() > room.width()) {
        place(lines.size());
        grid->setColumnMinimumWidth(2, 0);
        grid->setColumnStretch(1, 1);
        for (const auto &[keys, meaning] : lines)
            meaning->setWordWrap(true);
        wanted = QSize(room.width(), sheet->layout()->totalHeightForWidth(room.width()));
    }
    resize(wanted.boundedTo(room) + beside);
}

} // namespace rollcall
