// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLabel>

namespace rollcall {

/// Plain text with a limited number of lines. Longer texts end with an ellipsis, and are shown in full on hover. Screen
/// readers treat it as a label.
class WrappedLabel : public QLabel
{
    Q_OBJECT

public:
    explicit WrappedLabel(int mostLines, QWidget *parent = nullptr);
    void setSentence(const QString &text);
    /// Wraps the text to this width, but not at the space in "15 s". The last line contains the remainder.
    QStringList lines(int width) const;
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    int m_mostLines;
};

} // namespace rollcall
