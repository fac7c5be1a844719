// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/WrappedLabel.h"

#include <QEvent>
#include <QPainter>
#include <QRegularExpression>
#include <QTextLayout>

namespace rollcall {

WrappedLabel::WrappedLabel(int mostLines, QWidget *parent) : QLabel(parent), m_mostLines(mostLines)
{
    setTextFormat(Qt::PlainText);
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Minimum);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

void WrappedLabel::setSentence(const QString &sentence)
{
    if (sentence == text())
        return;
    setText(sentence);
    setMinimumHeight(heightForWidth(width())); // the previous text may have been longer
    updateGeometry();
}

QStringList WrappedLabel::lines(int width) const
{
    // An abbreviated unit after a space, in any language.
    static const QRegularExpression BeforeUnit(QStringLiteral(R"(\b\d+\K (?=%|\p{L}{1,3}\b))"),
                                               QRegularExpression::UseUnicodePropertiesOption);
    QStringList result;
    const QString whole = text().replace(u'\n', QChar::LineSeparator).replace(BeforeUnit, QChar(QChar::Nbsp));
    QTextLayout layout(whole, font());
    QTextOption option;
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    layout.setTextOption(option);
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(std::max(1, width));
        if (result.size() + 1 == m_mostLines) {
            result << whole.mid(line.textStart());
            break;
        }
        result << whole.mid(line.textStart(), line.textLength());
    }
    layout.endLayout();
    return result;
}

int WrappedLabel::heightForWidth(int width) const
{
    return std::max<int>(1, static_cast<int>(lines(width).size())) * fontMetrics().lineSpacing();
}

QSize WrappedLabel::sizeHint() const
{
    return QSize(m_mostLines == 1 ? 220 : 320, fontMetrics().lineSpacing());
}

QSize WrappedLabel::minimumSizeHint() const
{
    return QSize(80, fontMetrics().lineSpacing());
}

void WrappedLabel::resizeEvent(QResizeEvent *event)
{
    QLabel::resizeEvent(event);
    // Layouts inside scroll areas and stacks request the height before they know the width.
    setMinimumHeight(heightForWidth(width()));
}

void WrappedLabel::changeEvent(QEvent *event)
{
    QLabel::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        setMinimumHeight(heightForWidth(width()));
}

void WrappedLabel::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setPen(palette().color(foregroundRole()));
    painter.setFont(font());
    const QStringList all = lines(width());
    int y = std::max(0, (height() - static_cast<int>(all.size()) * fontMetrics().lineSpacing()) / 2);
    bool isCut = false;
    for (QString line : all) {
        while (!line.isEmpty() && line.back().isSpace())
            line.chop(1);
        const QString shown = fontMetrics().elidedText(line, Qt::ElideRight, width() + 1);
        isCut = isCut || shown != line;
        painter.drawText(QRect(0, y, width(), fontMetrics().lineSpacing()),
                         Qt::AlignVCenter | Qt::TextSingleLine | (isRightToLeft() ? Qt::AlignRight : Qt::AlignLeft),
                         shown);
        y += fontMetrics().lineSpacing();
    }
    const QString tip =
        isCut ? QString(QStringLiteral("<div>") + text().toHtmlEscaped() + QStringLiteral("</div>")) : QString();
    if (tip != toolTip())
        setToolTip(tip);
}

} // namespace rollcall
