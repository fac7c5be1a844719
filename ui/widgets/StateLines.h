// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"
#include "ui/theme/Theme.h"

#include <QScrollArea>

class QLabel;
class QVBoxLayout;

namespace rollcall {

class StateMark;

/// Sentences one below the other, each with a mark for its severity; the first one is emphasised. A single tab stop,
/// and a single text for screen readers.
class StateLines final : public QScrollArea
{
    Q_OBJECT

public:
    explicit StateLines(const Theme &theme, QWidget *parent = nullptr);
    /// `note` is shown below in a subdued style; empty for none.
    void setLines(const std::vector<BeliefLine> &lines, const QString &note, bool isGrey);
    /// Adds a widget below the sentences. The caller still controls its visibility.
    void addBelow(QWidget *widget);
    /// The height of all sentences at this width, without scrolling.
    int heightOfLines(int width) const;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void restyle();

    struct Line
    {
        QWidget *row = nullptr;
        StateMark *mark = nullptr;
        QLabel *text = nullptr;
    };
    const Theme &m_theme;
    std::vector<BeliefLine> m_lines;
    std::vector<Line> m_rows;
    QVBoxLayout *m_sentences = nullptr;
    QVBoxLayout *m_below = nullptr;
    QLabel *m_note = nullptr;
    bool m_isGrey = false;
};

} // namespace rollcall
