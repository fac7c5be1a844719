// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bundle/FindingViewer.h"
#include "ui/models/BundleTables.h"
#include "ui/models/Words.h"
#include "ui/parts/ButtonRole.h"
#include "ui/parts/CodeBlock.h"
#include <QClipboard>
#include <QGuiApplication>
#include <QScrollBar>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

FindingViewer::FindingViewer(const Theme &theme, QWidget *parent)
    : Card(theme, {}, parent),
      m_theme(theme),
      m_area(new ScrollArea(this)),
      m_toLog(newButton(tr("Show in the Log"), u"bundleLog"_s, ButtonRole::Link, this))
{
    m_area->setObjectName(u"bundleDetails"_s);
    m_area->setAccessibleName(tr("The selected finding"));
    m_area->setFocusPolicy(Qt::TabFocus);
    m_area->body()->setSpacing(theme.unit());
    m_area->widget()->setMaximumWidth(theme.proseWidth());
    body()->addWidget(m_area);
    connect(&theme, &Theme::changed, this, [this] { m_area->widget()->setMaximumWidth(m_theme.proseWidth()); });
    connect(m_toLog, &QPushButton::clicked, this, [this] { Q_EMIT logWanted(m_row); });
}

void FindingViewer::setProblem(const FileProblem &problem)
{
    m_row = problem.row();
    const ProblemStory &story = problem.story;
    const QString kind = words::severity(problem.severity) + u" · "_s + problem.cause().name();
    const QStringList lines = problem.lines();
    const QStringList texts = QStringList{story.sentence, kind} + problem.details() + lines;
    if (std::exchange(m_shown, texts) == texts)
        return;
    QVBoxLayout *column = m_area->body();
    while (const QLayoutItem *item = column->takeAt(0)) {
        if (item->widget() != m_toLog)
            delete item->widget();
        delete item;
    }
    if (story.sentence.size() > BundleFindingsModel::LongestRow) // otherwise the selected row has it
        addText(Label::Role::Title, story.sentence);
    addText(Label::Role::Caption, kind);
    for (const QString &detail : problem.details())
        addText(Label::Role::Body, detail);
    if (!lines.isEmpty())
        addText(Label::Role::Section, tr("Evidence"));
    for (const QString &line : lines) {
        auto *quote = new CodeBlock(m_theme, words::visible(line));
        quote->setAccessibleName(tr("Evidence"));
        column->addWidget(quote);
    }
    column->addWidget(m_toLog, 0, Qt::AlignLeft);
    m_toLog->setVisible(m_row >= 0);
    if (!story.advice.empty())
        addText(Label::Role::Section, tr("What to do"));
    int number = 0;
    for (const Step &step : story.advice)
        addStep(++number, step);
    column->addStretch(1);
    m_area->verticalScrollBar()->setValue(0);
}

void FindingViewer::addText(Label::Role role, const QString &text)
{
    auto *label = new Label(m_theme, role, words::visible(text));
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    label->setMinimumWidth(1);
    if (role == Label::Role::Section)
        m_area->body()->addSpacing(m_theme.unit());
    m_area->body()->addWidget(label);
}

void FindingViewer::addStep(int number, const Step &step)
{
    addText(Label::Role::Body, u"%1. "_s.arg(number) + step.text);
    if (step.command.isEmpty())
        return;
    auto *block = new CodeBlock(m_theme, words::visible(step.command));
    block->setPrompt(words::visible(step.host) + u'$');
    block->setAccessibleName(tr("Command"));
    block->addCopyButton(tr("Copy the command of step %1").arg(number));
    connect(block, &CodeBlock::copyWanted, this, [this](const QString &command) {
        QGuiApplication::clipboard()->setText(command);
        Q_EMIT announced(tr("Copied the command."));
    });
    m_area->body()->addWidget(block);
}

} // namespace rollcall
