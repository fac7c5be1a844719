// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QPlainTextEdit>

namespace rollcall {

/// Takes an address or a whole list: typed, pasted, or dropped as text or as a file.
class AddressField final : public QPlainTextEdit
{
    Q_OBJECT

public:
    explicit AddressField(QWidget *parent = nullptr);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

Q_SIGNALS:
    /// Enter was pressed. Pasting alone contacts nobody.
    void submitted();
    /// What was dropped is a cluster file or not text, so it is no list of addresses.
    void fileDropped(const QString &path);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void insertFromMimeData(const QMimeData *source) override;
};

} // namespace rollcall
