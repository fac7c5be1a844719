// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/theme/Theme.h"

#include <QHash>
#include <QTextEdit>

class QPushButton;

namespace rollcall {

/// A command or log line in the fixed font on a rounded plate, as tall as its text. Wraps at spaces, and within a word
/// only if that is wider than the block. What is copied has neither the prompt nor the added line breaks.
class CodeBlock final : public QTextEdit
{
    Q_OBJECT

public:
    explicit CodeBlock(const Theme &theme, const QString &code = {}, QWidget *parent = nullptr);

    void setCode(const QString &code);
    const QString &code() const { return m_code; }
    /// In front of the code, such as `app2$` or `212 ×`.
    void setPrompt(const QString &prompt, Tone tone = Tone::Neutral);
    /// Colours the lines that begin with `- ` and `+ `.
    void showDiffs();
    /// Adds a small button in the corner, named `copyCommand`, that emits copyWanted().
    QPushButton *addCopyButton(const QString &accessibleName);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }
    int heightForWidth(int width) const override;

Q_SIGNALS:
    /// The receiver puts it on the clipboard.
    void copyWanted(const QString &code);

protected:
    bool event(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    QMimeData *createMimeDataFromSelection() const override;

private:
    int roomIn(int width) const;
    void restyle();
    void fill();

    const Theme &m_theme;
    QString m_code;
    QString m_prompt; ///< with the space after it
    Tone m_tone = Tone::Neutral;
    bool m_showsDiffs = false;
    QPushButton *m_copy = nullptr;
    mutable QHash<int, int> m_heights; ///< by width, because nested layouts ask many times
};

} // namespace rollcall
