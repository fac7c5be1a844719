// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/CardLinesView.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/CodeBlock.h"
#include "ui/widgets/MarkedLine.h"
#include "ui/widgets/Prose.h"
#include <QBoxLayout>
#include <QPainter>

using namespace Qt::StringLiterals;

namespace rollcall {

/// The widgets of one line.
class CardRow final : public QWidget
{
public:
    CardRow(const Theme &theme, CardLine::Kind kind, CardLinesView &view)
        : QWidget(&view), m_theme(theme), m_line{kind}, m_row(new QHBoxLayout(this))
    {
        m_row->setSpacing(theme.unit());
        pad(0, 0.75);
        build();
        if (m_button) // the link is copied, because following it may replace this row
            connect(m_button, &QPushButton::clicked, this, [this, &view] { Q_EMIT view.wanted(Link(m_line.link)); });
    }

    CardLine::Kind kind() const { return m_line.kind; }

    void setLine(const CardLine &line)
    {
        const auto looks = [](const CardLine &of) {
            return std::tie(of.text, of.lead, of.note, of.tone, of.share, of.node);
        };
        const bool isSame = looks(line) == looks(m_line);
        m_line = line;
        if (isSame)
            return;
        if (m_text)
            setProse(*m_text, line.text);
        if (auto *marked = qobject_cast<MarkedLine *>(m_text))
            marked->setMark(line.tone);
        else if (kind() == Kind::Pair)
            m_text->setRole(line.tone == Tone::Neutral ? Role::Body : Role::Strong);
        if (m_lead && m_lead->wordWrap())
            setProse(*m_lead, line.lead);
        else if (m_lead)
            m_lead->setText(line.lead);
        if (m_note)
            m_note->setTextOrHide(line.note);
        if (m_quote) {
            m_quote->setPrompt(line.lead, Tone::Critical);
            m_quote->setCode(line.text);
        }
        if (m_button) {
            m_button->setText(m_text ? line.lead : line.text);
            m_button->setAccessibleDescription(m_text ? line.text : QString());
            m_button->setObjectName(u"to."_s + line.link.page);
        }
        update();
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        const Colours &colours = m_theme.colours();
        QPainter painter(this);
        if (kind() == Kind::Pair)
            painter.fillRect(0, height() - m_row->contentsMargins().bottom() / 2, width(), 1, colours.line);
        if (kind() != Kind::Bar)
            return;
        const double thickness = m_row->contentsMargins().bottom() / 3.5;
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_line.node < 0 ? colours.secondary : colours.chartLine(m_line.node));
        painter.drawRoundedRect(
            QRectF(0, height() - 3 * thickness, std::max(thickness, m_line.share * width()), thickness), thickness / 2,
            thickness / 2);
    }

private:
    using Kind = CardLine::Kind;
    using Role = Label::Role;

    void pad(double above, double below) { m_row->setContentsMargins(0, m_theme.unit(above), 0, m_theme.unit(below)); }

    /// Without a stretch it stays on one line.
    Label *add(Role role, int stretch)
    {
        auto *label = new Label(m_theme, role, {}, this);
        label->setWordWrap(stretch > 0);
        label->setAlignment(Qt::AlignTop | Qt::AlignLeading);
        m_row->addWidget(label, stretch);
        return label;
    }

    void addMarked()
    {
        m_text = new MarkedLine(m_theme, Tone::Neutral, {}, this);
        m_note = new Label(m_theme, Role::Caption, {}, this);
        m_note->setContentsMargins(m_text->contentsMargins());
        m_note->hide();
        auto *column = new QVBoxLayout;
        column->setSpacing(2);
        column->addWidget(m_text);
        column->addWidget(m_note);
        m_row->addLayout(column, 1);
        pad(0.25, 1);
    }

    void addButton()
    {
        m_button = newButton({}, {}, ButtonRole::Link, this);
        m_row->addWidget(m_button, 0, Qt::AlignTop | Qt::AlignLeading);
    }

    void build()
    {
        switch (kind()) {
        case Kind::Title:
            m_text = add(Role::Title, 1);
            m_note = add(Role::Caption, 0);
            return pad(0, 1);
        case Kind::Section:
            m_text = add(Role::Section, 1);
            return pad(1.25, 1);
        case Kind::Text:
        case Kind::Note:
            m_text = add(kind() == Kind::Text ? Role::Body : Role::Muted, 1);
            return pad(0, 1);
        case Kind::Check:
            return addMarked();
        case Kind::Key:
            m_text = add(Role::Mono, 1);
            return pad(0.25, 0.5);
        case Kind::Pair:
            m_lead = add(Role::Muted, 2);
            m_text = add(Role::Body, 3);
            return pad(0, 1.5);
        case Kind::Event:
            m_lead = add(Role::Muted, 0);
            m_text = add(Role::Body, 1);
            return;
        case Kind::Moment:
            addMarked();
            return addButton();
        case Kind::Quote:
            m_quote = new CodeBlock(m_theme, {}, this);
            m_quote->setAccessibleName(CardLinesView::tr("Log entry"));
            return m_row->addWidget(m_quote);
        case Kind::Bar:
            m_text = add(Role::Body, 1);
            m_lead = add(Role::Strong, 0);
            m_note = add(Role::Muted, 0);
            return pad(0.25, 1.75);
        case Kind::Remedy:
            addButton();
            return m_row->setContentsMargins(m_theme.unit(2.5), 0, 0, m_theme.unit());
        case Kind::Link:
            addButton();
            return pad(0.25, 0.25);
        }
    }

    const Theme &m_theme;
    CardLine m_line;
    QHBoxLayout *m_row;
    Label *m_lead = nullptr;
    Label *m_text = nullptr;
    Label *m_note = nullptr;
    CodeBlock *m_quote = nullptr;
    QPushButton *m_button = nullptr;
};

CardLinesView::CardLinesView(const Theme &theme, const QString &name, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_layout(new QVBoxLayout(this))
{
    setObjectName(name);
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(0);
    hide();
}

void CardLinesView::setLines(const CardLines &lines)
{
    std::vector<CardRow *> spare = std::exchange(m_rows, {});
    for (const CardLine &line : lines) {
        const auto kept = std::ranges::find(spare, line.kind, &CardRow::kind);
        CardRow *row = kept == spare.end() ? new CardRow(m_theme, line.kind, *this) : *kept;
        std::erase(spare, row);
        row->setLine(line);
        if (const int place = int(m_rows.size()); m_layout->indexOf(row) != place) {
            m_layout->removeWidget(row);
            m_layout->insertWidget(place, row);
            row->show();
        }
        m_rows.push_back(row);
    }
    for (CardRow *row : spare) { // its button may be handling a click
        row->hide();
        row->deleteLater();
    }
    setVisible(!lines.empty());
}

} // namespace rollcall
