// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/theme/Theme.h"

#include <QWidget>

class QHBoxLayout;
class QVBoxLayout;

namespace rollcall {

class Label;

/// A card's surface and outline. Accent, Warning and Critical tint it.
void paintCard(QPainter &painter, const QRectF &rect, const Colours &colours, Tone tone = Tone::Neutral,
               int radius = Theme::CardRadius);

/// A rounded surface. Its head has a title, a muted caption beside it and widgets at the right, and takes no room while
/// it is empty.
class Card : public QWidget
{
    Q_OBJECT

public:
    explicit Card(const Theme &theme, const QString &title = {}, QWidget *parent = nullptr);

    /// Also sets the accessible name.
    void setTitle(const QString &title);
    Label *titleLabel() const { return m_title; }
    void setCaption(const QString &caption);
    /// At the right, after the earlier ones.
    void addHeadWidget(QWidget *widget);
    /// Takes all height below the head; end it with a stretch to keep the content at the top.
    QVBoxLayout *body() const { return m_body; }
    /// For tables and lists: the body comes within 6 px of the outline, so that the text of cells lines up with the
    /// title.
    void setFlush(bool isFlush = true);
    void setTone(Tone tone);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void arrange();

    const Theme &m_theme;
    Label *m_title;
    Label *m_caption;
    QHBoxLayout *m_head;
    QVBoxLayout *m_body;
    Tone m_tone = Tone::Neutral;
    bool m_isFlush = false;
    bool m_hasHeadWidgets = false;
};

} // namespace rollcall
