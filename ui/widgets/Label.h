// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/theme/Theme.h"

#include <QHash>
#include <QLabel>
#include <optional>

namespace rollcall {

/// Plain text that wraps and follows the theme. For a short text in a row of widgets, call setWordWrap(false).
class Label : public QLabel
{
    Q_OBJECT

public:
    enum class Role {
        Body,
        Strong, ///< semibold
        Muted,
        Caption, ///< smaller and muted
        Section, ///< small muted capitals; pass the text in normal case
        Title,
        Heading,
        Mono,
    };

    explicit Label(const Theme &theme, Role role = Role::Body, const QString &text = {}, QWidget *parent = nullptr);
    void setRole(Role role);
    /// Colours the text; without a tone it has the colour of its role.
    void setTone(std::optional<Tone> tone);
    /// Sets the text, and hides the label while that is empty.
    void setTextOrHide(const QString &text);
    /// Prefers a single line.
    QSize sizeHint() const override;
    /// With a minimum width, wrapped text is not measured for its longest word.
    QSize minimumSizeHint() const override;
    /// Remembered, because nested layouts ask many times, and QLabel shapes its text anew for each.
    int heightForWidth(int width) const override;

    /// For delegates and other painted text.
    static QFont fontOf(const Theme &theme, Role role);

private:
    /// What its sizes depend on.
    struct Content
    {
        QString text;
        QFont font;
        QMargins margins;
        QSize minimum;
        int indent = 0;
        bool wraps = false;
        bool isSelectable = false;
        bool operator==(const Content &) const = default;
    };

    void forgetOutdatedSizes() const;
    void restyle();

    const Theme &m_theme;
    Role m_role;
    std::optional<Tone> m_tone;
    mutable Content m_measured;
    mutable int m_lineWidth = 0;       ///< of m_measured; 0: not known
    mutable QHash<int, int> m_heights; ///< of m_measured, by width
};

} // namespace rollcall
