// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/Stepper.h"

#include "ui/widgets/GuideMarkView.h"
#include "ui/widgets/Label.h"

#include <QBoxLayout>
#include <QFrame>
#include <QPainter>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The line from one mark to the next. As a frame, it is mere decoration to a screen reader.
class StepLink final : public QFrame
{
public:
    StepLink(const Theme &theme, bool isPassed, QWidget *parent) : QFrame(parent), m_theme(theme), m_isPassed(isPassed)
    {}

protected:
    void paintEvent(QPaintEvent *) override
    {
        const Colours &colours = m_theme.colours();
        QPainter(this).fillRect(0, height() / 2 - 1, width(), 2, m_isPassed ? colours.okShape : colours.line);
    }

private:
    const Theme &m_theme;
    bool m_isPassed;
};

} // namespace

Stepper::Stepper(const Theme &theme, QWidget *parent) : QWidget(parent), m_theme(theme)
{
    setObjectName(u"guideStepper"_s);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    (new QVBoxLayout(this))->setContentsMargins(0, 0, 0, 0);
}

QLayout *Stepper::lineOf(const StepperRow &row) const
{
    constexpr std::size_t MostWithWords = 8;
    auto *line = new QHBoxLayout;
    line->setSpacing(m_theme.unit(0.75));
    for (const StepperRow::Step &step : row.steps) {
        if (line->count() > 0)
            line->addWidget(new StepLink(m_theme, step.isCurrent || step.mark != GuideMark::Waiting, m_content), 1);
        auto *mark = new GuideMarkView(m_theme, m_content);
        mark->setMark(step.mark, !step.isCurrent);
        mark->setToolTip(u"<qt>%1</qt>"_s.arg(step.title.toHtmlEscaped()));
        line->addWidget(mark);
        if (step.word.isEmpty() || row.steps.size() > MostWithWords)
            continue;
        auto *word =
            new Label(m_theme, step.isCurrent ? Label::Role::Strong : Label::Role::Muted, step.word, m_content);
        word->setWordWrap(false);
        line->addWidget(word);
    }
    if (row.steps.size() == 1)
        line->addStretch(1);
    return line;
}

void Stepper::setRows(std::vector<StepperRow> rows)
{
    if (rows == m_rows)
        return;
    m_rows = std::move(rows);
    delete std::exchange(m_content, new QWidget(this));
    auto *grid = new QGridLayout(m_content);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(m_theme.unit(3));
    grid->setVerticalSpacing(m_theme.unit(0.75));
    grid->setColumnStretch(1, 1);
    int number = 0;
    for (const StepperRow &row : m_rows) {
        auto *label = new Label(m_theme, Label::Role::Strong, row.label, m_content);
        label->setWordWrap(false);
        grid->addWidget(label, number, 0);
        grid->addLayout(lineOf(row), number++, 1);
    }
    layout()->addWidget(m_content);
    m_content->show();
}

} // namespace rollcall
