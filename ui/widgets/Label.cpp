// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/Label.h"

namespace rollcall {

Label::Label(const Theme &theme, Role role, const QString &text, QWidget *parent)
    : QLabel(parent), m_theme(theme), m_role(role)
{
    setTextFormat(Qt::PlainText);
    setWordWrap(true);
    setText(text);
    connect(&theme, &Theme::changed, this, &Label::restyle);
    restyle();
}

void Label::setRole(Role role)
{
    if (std::exchange(m_role, role) != role)
        restyle();
}

void Label::setTone(std::optional<Tone> tone)
{
    if (std::exchange(m_tone, tone) != tone)
        restyle();
}

void Label::setTextOrHide(const QString &text)
{
    setText(text);
    if (text.isEmpty() || parentWidget()) // without a parent it would open as a window
        setVisible(!text.isEmpty());
}

QSize Label::sizeHint() const
{
    if (!wordWrap() || textFormat() != Qt::PlainText)
        return QLabel::sizeHint();
    forgetOutdatedSizes();
    if (m_lineWidth == 0)
        m_lineWidth = fontMetrics().size(0, text()).grownBy(contentsMargins()).width() + 2;
    const int width = std::min({m_lineWidth, maximumWidth(), m_theme.proseWidth()});
    return {width, std::max(fontMetrics().height(), heightForWidth(width))};
}

QSize Label::minimumSizeHint() const
{
    if (!wordWrap() || minimumWidth() == 0)
        return QLabel::minimumSizeHint();
    return QSize(minimumWidth(), fontMetrics().height()).grownBy(contentsMargins());
}

void Label::forgetOutdatedSizes() const
{
    constexpr qsizetype MostWidths = 32;
    const Content content{text(),
                          font(),
                          contentsMargins() + margin(),
                          minimumSize(),
                          indent(),
                          wordWrap(),
                          textInteractionFlags().testFlag(Qt::TextSelectableByMouse)};
    if (std::exchange(m_measured, content) != content || m_heights.size() > MostWidths) {
        m_heights.clear();
        m_lineWidth = 0;
    }
}

int Label::heightForWidth(int width) const
{
    forgetOutdatedSizes();
    if (!m_heights.contains(width))
        m_heights.insert(width, QLabel::heightForWidth(width));
    return m_heights.value(width);
}

QFont Label::fontOf(const Theme &theme, Role role)
{
    switch (role) {
    case Role::Body:
    case Role::Muted:
        break;
    case Role::Strong:
        return theme.font(Theme::Text::Body, true);
    case Role::Caption:
        return theme.font(Theme::Text::Caption);
    case Role::Section: {
        QFont font = theme.font(Theme::Text::Small, true);
        font.setCapitalization(QFont::AllUppercase);
        font.setLetterSpacing(QFont::AbsoluteSpacing, 0.4);
        return font;
    }
    case Role::Title:
        return theme.font(Theme::Text::Title, true);
    case Role::Heading:
        return theme.font(Theme::Text::Heading, true);
    case Role::Mono:
        return theme.font(Theme::Text::Mono);
    }
    return theme.font(Theme::Text::Body);
}

void Label::restyle()
{
    setFont(fontOf(m_theme, m_role));
    const bool isMuted = m_role == Role::Muted || m_role == Role::Caption || m_role == Role::Section;
    QPalette own;
    if (m_tone || isMuted)
        own.setColor(QPalette::WindowText, m_theme.colours().ink(m_tone.value_or(Tone::Neutral)));
    setForegroundRole(QPalette::WindowText);
    setPalette(own);
}

} // namespace rollcall
