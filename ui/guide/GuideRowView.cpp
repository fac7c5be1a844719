// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/GuideRowView.h"
#include "health/wording/Wording.h"
#include "ui/guide/SheetLine.h"
#include "ui/models/guide/GuideWords.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/CodeBlock.h"
#include "ui/widgets/GuideMarkView.h"
#include "ui/widgets/OutputBox.h"
#include "ui/widgets/SegmentedSwitch.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/WrapLayout.h"
#include <QBoxLayout>
#include <QCheckBox>
#include <QPainter>
#include <QPlainTextEdit>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace rollcall {

GuideRowView::GuideRowView(const Theme &theme, const GuideRow &row, bool isCondition, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_isCondition(isCondition), m_column(new QVBoxLayout)
{
    auto *line = new QHBoxLayout(this);
    line->setContentsMargins(0, row.answer ? theme.unit(1.25) : 0, 0, 0);
    line->setSpacing(theme.unit());
    if (row.mark != GuideMark::None) {
        m_mark = new GuideMarkView(theme, this);
        line->addWidget(m_mark, 0, Qt::AlignTop);
    }
    if (row.tick) {
        m_tick = new QCheckBox(this);
        m_tick->setObjectName(u"tick:"_s + row.id);
        line->addWidget(m_tick, 0, Qt::AlignTop);
        // A screen reader toggles it without a click.
        connect(m_tick, &QCheckBox::toggled, this, [this, id = row.id](bool isTicked) { Q_EMIT ticked(id, isTicked); });
    }
    m_column->setSpacing(theme.unit(0.25));
    line->addLayout(m_column, 1);
    if (!row.label.isEmpty())
        addLabel(row, *line);
    addTexts(row);
    addControls(row);
    if (row.answer)
        addAnswers(row);
    if (row.isLarge)
        m_column->addStretch();
    if (row.bar)
        addBar(row, *line);
    else if (!row.cells.isEmpty())
        addCells(row, *line);
    setRow(row);
}

GuideRow GuideRowView::frameOf(GuideRow row)
{
    row.mark = row.mark == GuideMark::None ? GuideMark::None : GuideMark::Good;
    for (QString *text : {&row.text, &row.label})
        *text = text->isEmpty() ? QString() : u"-"_s;
    row.aside.clear();
    row.isCurrent = false;
    row.details.fill({});
    row.cells.fill({});
    if (row.tick)
        row.tick = false;
    if (row.output)
        row.output->clear();
    if (row.answer)
        row.answer = GuideAnswer::Unknown;
    return row;
}

QString GuideRowView::fieldName(const QString &row)
{
    return u"field:"_s + row;
}

void GuideRowView::setRow(const GuideRow &row)
{
    if (m_mark)
        m_mark->setMark(row.mark, (m_isCondition || m_aside) && !row.isCurrent);
    if (m_tick) {
        const QSignalBlocker quiet(m_tick);
        m_tick->setChecked(row.tick.value_or(false));
    }
    if (m_output)
        m_output->setOutput(row.output.value_or(QString()));
    if (m_answer)
        m_answer->setCurrentIndex(static_cast<int>(row.answer.value_or(GuideAnswer::Unknown)));
    for (qsizetype i = 0; i < m_details.size(); ++i)
        m_details[i]->setText(row.details[i]);
    for (qsizetype i = 0; i < m_cells.size(); ++i)
        m_cells[i]->setText(row.cells[i]);
    if (m_label)
        m_label->setText(row.label);
    if (m_aside)
        m_aside->setText(row.aside);
    if (!m_cells.isEmpty() || m_aside) {
        m_isWorse = row.mark == GuideMark::Bad;
        m_isCurrent = row.isCurrent;
        update();
    }
    if (!m_text)
        return;
    m_text->setText(row.text);
    // A row is heard as one line: its mark, its text and its details.
    QWidget *line = m_tick ? static_cast<QWidget *>(m_tick) : m_text;
    const QString name = speech::sentences(QStringList{guideMarkWord(row.mark), row.label, row.text, row.aside} +
                                           row.cells + row.details);
    if (line->accessibleName() != name)
        line->setAccessibleName(name);
}

void GuideRowView::addLabel(const GuideRow &row, QBoxLayout &line)
{
    m_label = new SheetLine(m_theme, row.isLarge ? Label::Role::Caption : Label::Role::Strong, this);
    m_label->setProperty(IsReadWithRow, true);
    if (row.isLarge)
        return m_column->addWidget(m_label);
    line.setContentsMargins(m_theme.unit(), m_theme.unit(0.875), m_theme.unit(), m_theme.unit(0.875));
    m_label->setFixedWidth(std::max(m_theme.unit(13), 6 * fontMetrics().height()));
    line.insertWidget(line.count() - 1, m_label, 0, Qt::AlignTop);
    m_aside = new SheetLine(m_theme, Label::Role::Muted, this);
    m_aside->setProperty(IsReadWithRow, true);
    m_aside->setWordWrap(false);
    line.addWidget(m_aside, 0, Qt::AlignTop);
}

void GuideRowView::addTexts(const GuideRow &row)
{
    if (!row.text.isEmpty()) {
        m_text = new SheetLine(m_theme, row.isLarge ? Label::Role::Heading : Label::Role::Body, this);
        m_text->setProperty(IsReadWithRow, m_tick != nullptr);
        m_column->addWidget(m_text);
        if (m_tick) // which cannot wrap a text of its own
            connect(m_text, &SheetLine::clicked, m_tick, &QCheckBox::click);
    }
    while (m_details.size() < row.details.size()) {
        m_details << new SheetLine(m_theme, Label::Role::Caption, this);
        m_details.last()->setProperty(IsReadWithRow, m_text != nullptr);
        m_column->addWidget(m_details.last());
    }
    if (!row.code.isEmpty()) {
        auto *code = new CodeBlock(m_theme, row.code, this);
        code->setAccessibleName(tr("Quotation"));
        code->showDiffs();
        m_column->addWidget(code);
    }
    int number = 0;
    for (const HostScript &script : scriptsOf(row.commands))
        addScript(script.host.isEmpty() ? tr("On this computer") : tr("On %1").arg(Wording::plain(script.host, 400)),
                  script, tr("Copy command %1").arg(++number));
    if (!row.message.isEmpty())
        addScript(tr("Send this to whoever runs the proxy:"), {{}, row.message, {{.run = row.message}}}, tr("Copy"));
    if (row.output) {
        m_output = new OutputBox(m_theme, this);
        m_column->addSpacing(m_theme.unit(0.5));
        m_column->addWidget(m_output);
    }
}

void GuideRowView::addScript(const QString &caption, const HostScript &script, const QString &copyName)
{
    QPushButton *copy = newButton(tr("Copy"), u"copyCommand"_s, ButtonRole::Link, this);
    copy->setAccessibleName(copyName);
    copy->setAccessibleDescription(caption + u' ' + script.run);
    connect(copy, &QPushButton::clicked, this, [this, text = script.run] { Q_EMIT copyWanted(text); });
    auto *head = new QHBoxLayout;
    head->setContentsMargins(0, m_column->count() > 0 ? m_theme.unit() : 0, 0, m_theme.unit(0.25));
    head->addWidget(new Label(m_theme, Label::Role::Muted, caption, this), 1);
    head->addWidget(copy);
    m_column->addLayout(head);
    for (const ProcedureCommand &part : script.parts) {
        if (!part.title.isEmpty()) {
            auto *title = new SheetLine(m_theme, Label::Role::Body, this);
            title->setText(guide_words::text(part.title));
            m_column->addSpacing(&part == script.parts.data() ? 0 : m_theme.unit(0.75));
            m_column->addWidget(title);
        }
        auto *code = new CodeBlock(m_theme, part.run, this);
        code->setObjectName(u"script"_s);
        code->setAccessibleName(caption);
        code->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
        code->setFocusPolicy(Qt::StrongFocus);
        code->setTabChangesFocus(true);
        m_column->addWidget(code);
    }
}

void GuideRowView::addControls(const GuideRow &row)
{
    if (!row.field.isEmpty()) {
        auto *field = new QPlainTextEdit(this);
        field->setObjectName(fieldName(row.id));
        field->setPlaceholderText(row.field);
        field->setAccessibleName(row.field);
        field->setAccessibleDescription(row.text);
        field->setTabChangesFocus(true);
        field->setFixedHeight(m_theme.unit(9));
        m_column->addSpacing(m_theme.unit(0.5));
        m_column->addWidget(field);
        connect(field, &QPlainTextEdit::textChanged, this, &GuideRowView::fieldChanged);
    }
    if (row.actions.empty())
        return;
    auto *box = new QWidget(this);
    auto *buttons = new WrapLayout(box);
    buttons->setContentsMargins(0, m_theme.unit(0.5), 0, 0);
    buttons->setSpacing(m_theme.unit());
    for (const GuideRow::Action &action : row.actions) {
        QPushButton *button = newButton(action.text, action.id + u':' + row.id,
                                        action.isLink ? ButtonRole::Link : ButtonRole::Plain, box);
        button->setToolTip(action.toolTip);
        button->setAccessibleDescription(row.text);
        connect(button, &QPushButton::clicked, this,
                [this, id = action.id, about = row.id] { Q_EMIT actionWanted(id, about); });
        buttons->addWidget(button);
    }
    m_column->addWidget(box);
}

void GuideRowView::addAnswers(const GuideRow &row)
{
    m_answer = new SegmentedSwitch(m_theme, row.text, {}, this);
    m_answer->setToolTip(tr("After No, the tasks and warnings that depend on this no longer count."));
    for (const QString &text : {tr("Yes"), tr("No"), tr("Don't know")})
        m_answer->addSegment(text, u"answer%1:"_s.arg(m_answer->count()) + row.id)->setAccessibleDescription(row.text);
    connect(m_answer, &SegmentedSwitch::activated, this,
            [this, id = row.id](int index) { Q_EMIT answered(id, static_cast<GuideAnswer>(index)); });
    layout()->addWidget(m_answer);
}

void GuideRowView::addCells(const GuideRow &row, QBoxLayout &line)
{
    line.setContentsMargins(m_theme.unit(), m_theme.unit(0.75), m_theme.unit(), m_theme.unit(0.75));
    if (!m_text) { // the headings keep the room of a mark and a text
        auto *blank = new GuideMarkView(m_theme, this);
        blank->setMark(GuideMark::None);
        line.insertWidget(0, blank);
        m_column->addWidget(new QWidget(this));
    }
    line.setStretchFactor(m_column, 4);
    m_column->itemAt(0)->widget()->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    while (m_cells.size() < row.cells.size()) {
        const bool isRemark = m_cells.size() + 1 == row.cells.size();
        m_cells << new SheetLine(m_theme, m_text && !isRemark ? Label::Role::Body : Label::Role::Muted, this);
        m_cells.last()->setProperty(IsReadWithRow, m_text != nullptr || isRemark);
        m_cells.last()->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        line.addWidget(m_cells.last(), isRemark ? 4 : 7);
    }
}

void GuideRowView::addBar(const GuideRow &row, QBoxLayout &line)
{
    m_bar = row.bar.value_or(GuideRow::Bar());
    line.setContentsMargins(m_theme.unit(), m_theme.unit(0.5), m_theme.unit(), m_theme.unit(0.5));
    line.setSpacing(m_theme.unit(2));
    line.setStretchFactor(m_column, 8);
    line.addStretch(3);
    m_barRoom = line.itemAt(line.count() - 1);
    while (m_cells.size() < row.cells.size()) {
        m_cells << new SheetLine(m_theme, m_text ? Label::Role::Body : Label::Role::Caption, this);
        m_cells.last()->setProperty(IsReadWithRow, m_text != nullptr);
        line.addWidget(m_cells.last(), m_cells.size() == 1 ? 2 : 14);
    }
    m_cells.first()->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
}

void GuideRowView::paintEvent(QPaintEvent *)
{
    if (m_bar.share > 0) {
        const QRectF room = m_barRoom->geometry();
        const Colours &colours = m_theme.colours();
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(QPen(m_bar.isWarning ? colours.warningShape : colours.secondary, m_theme.unit(0.75),
                            Qt::SolidLine, Qt::RoundCap));
        painter.drawLine(QLineF(0, 0, room.width() * m_bar.share, 0).translated(room.left(), height() / 2.0));
    }
    if (m_isWorse || m_isCurrent)
        QPainter(this).fillRect(rect(), m_isWorse ? m_theme.colours().criticalSoft : m_theme.colours().accentSoft);
    if (!m_cells.isEmpty() || m_aside)
        QPainter(this).fillRect(0, height() - 1, width(), 1, m_theme.colours().line);
    if (m_answer)
        QPainter(this).fillRect(0, 0, width(), 1, m_theme.colours().line);
}

} // namespace rollcall
