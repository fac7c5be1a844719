// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/ReviewView.h"

#include "ui/guide/GuideSheetView.h"
#include "ui/guide/SheetColumn.h"
#include "ui/help/Help.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/ItemViews.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/WrapLayout.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QLineEdit>
#include <QListWidget>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

std::vector<GuideRow> rowsOfScripts(const RunListing::Step &step)
{
    std::vector<GuideRow> rows;
    for (const RunListing::Script &script : step.scripts) {
        rows.push_back({.commands = {{script.hosts, script.run}}});
        for (const RunListing::Variant &variant : script.variants)
            rows.push_back({.details = {variant.heading}, .code = variant.values.join(u'\n')});
    }
    return rows;
}

} // namespace

ReviewView::ReviewView(const Theme &theme, Review review, QWidget *parent)
    : QWidget(parent),
      m_theme(theme),
      m_review(std::move(review)),
      m_answers(new GuideSheetView(theme, this)),
      m_list(new QListWidget(this)),
      m_scripts(new GuideSheetView(theme, this)),
      m_name(new QLineEdit(this)),
      m_run(newButton(m_review.question.confirm, u"reviewRun"_s,
                      m_review.question.destroys ? ButtonRole::Destructive : ButtonRole::Primary, this))
{
    const Prompts::Confirmation &question = m_review.question;
    setObjectName(u"guideReview"_s);
    offerHelp(*this, u"run-all-steps"_s);
    auto *column = new SheetColumn(theme, this);
    column->setWidth(SheetColumn::Width::Full);
    auto *whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->addWidget(column);

    QVBoxLayout *top = column->top()->body();
    column->top()->setTitle(question.title);
    auto *text = new Label(theme, Label::Role::Body, {}, this);
    top->addWidget(text);
    text->setTextOrHide(question.text.trimmed());
    m_answers->setObjectName(u"reviewAnswers"_s);
    m_answers->setAccessibleName(tr("In short"));
    top->addWidget(m_answers);
    m_answers->setSections({m_review.answers}, GuideSheetView::Look::Bare);
    m_answers->setVisible(!m_review.answers.rows.empty());

    m_scripts->setObjectName(u"reviewScripts"_s);
    m_scripts->setAccessibleName(tr("Details"));
    connect(m_scripts, &GuideSheetView::copyWanted, this, &ReviewView::copyWanted);
    auto *right = new QVBoxLayout;
    right->setSpacing(theme.gap());
    right->addWidget(m_scripts, 1);
    addQuestions(*right);
    column->sheets()->addWidget(makeSteps(), 1);
    column->sheets()->addLayout(right, 2);

    WrapLayout *buttons = column->buttons();
    QPushButton *back = newButton(tr("Back"), u"reviewBack"_s, ButtonRole::Plain, this);
    QPushButton *save = newButton(tr("Export Scripts…"), u"reviewExport"_s, ButtonRole::Plain, this);
    auto *prompt =
        new Label(theme, Label::Role::Muted, tr("Type %1 to confirm").arg(Wording::plain(question.typed)), this);
    prompt->setWordWrap(false);
    m_name->setObjectName(u"reviewName"_s);
    m_name->setFixedWidth(theme.unit(22));
    m_name->setAccessibleName(prompt->text());
    buttons->addWidget(back);
    buttons->addWidget(save);
    buttons->addStretch();
    for (QWidget *each : std::initializer_list<QWidget *>{prompt, m_name, m_run})
        buttons->addWidget(each);
    prompt->setVisible(!question.typed.isEmpty());
    m_name->setVisible(!question.typed.isEmpty());
    connect(back, &QPushButton::clicked, this, [this] { Q_EMIT answered(false); });
    connect(save, &QPushButton::clicked, this, [this] { m_review.exported(); });
    connect(m_run, &QPushButton::clicked, this, [this] { Q_EMIT answered(true); });
    connect(m_name, &QLineEdit::textChanged, this, &ReviewView::updateButton);
    connect(m_name, &QLineEdit::returnPressed, m_run, &QPushButton::click);
    updateButton();
    setFocusProxy(m_list); // so that no key approves what has not been read
}

QWidget *ReviewView::makeSteps()
{
    auto *card = new Card(m_theme, {}, this);
    card->setFlush();
    auto *effects = new Label(m_theme, Label::Role::Strong, {}, card);
    effects->setObjectName(u"reviewEffects"_s);
    effects->setContentsMargins(cellMargin(m_theme), m_theme.unit(), cellMargin(m_theme), m_theme.unit(0.5));
    card->body()->addWidget(effects);
    effects->setTextOrHide(m_review.listing.effects.join(u'\n'));
    card->body()->addWidget(m_list, 1);
    m_list->setObjectName(u"reviewSteps"_s);
    m_list->setAccessibleName(tr("Steps"));
    m_list->setAccessibleDescription(effects->text());
    m_list->setWordWrap(true);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    styleItemView(*m_list, m_theme);
    const auto add = [this](const QString &text, const RunListing::Step *step) {
        m_steps.push_back(step);
        return new QListWidgetItem(text, m_list);
    };
    add(tr("About this run"), nullptr);
    for (const RunListing::Stage &stage : m_review.listing.stages) {
        QListWidgetItem *heading = add(stage.heading, nullptr);
        heading->setFlags(Qt::NoItemFlags);
        heading->setFont(Label::fontOf(m_theme, Label::Role::Strong));
        for (const RunListing::Step &step : stage.steps)
            add(step.title, &step);
    }
    connect(m_list, &QListWidget::currentRowChanged, this, &ReviewView::showChosen);
    const bool hasRemarks = !m_review.question.sections.empty() || !m_review.listing.remarks.empty();
    const auto first = std::ranges::find_if(m_steps, [](const auto *step) { return step && !step->scripts.empty(); });
    m_list->setCurrentRow(hasRemarks || first == m_steps.end() ? 0 : int(first - m_steps.begin()));
    return card;
}

void ReviewView::addQuestions(QVBoxLayout &layout)
{
    if (m_review.listing.questions.isEmpty())
        return;
    auto *card = new Card(m_theme, {}, this);
    layout.addWidget(card);
    for (const QString &text : std::as_const(m_review.listing.questions)) {
        QCheckBox *tick = m_ticks.emplace_back(new QCheckBox(tr("Yes"), card));
        tick->setAccessibleDescription(text);
        connect(tick, &QCheckBox::toggled, this, &ReviewView::updateButton);
        auto *line = new QHBoxLayout;
        line->addWidget(new Label(m_theme, Label::Role::Body, text, card), 1);
        line->addWidget(tick);
        card->body()->addLayout(line);
    }
}

std::vector<GuideSection> ReviewView::remarks() const
{
    std::vector<GuideSection> sections;
    const auto add = [&sections](const QString &heading, const QStringList &lines) {
        GuideSection &section =
            sections.emplace_back(GuideSection{.id = QString::number(sections.size()), .heading = heading});
        for (const QString &line : lines)
            section.rows.push_back({.text = line});
    };
    if (m_review.listing.isRehearsal)
        add({}, {tr("In a rehearsal, no command is run.")});
    for (const Prompts::Confirmation::Section &each : m_review.question.sections)
        add(each.heading, each.lines);
    for (const RunListing::Remark &each : m_review.listing.remarks)
        add(each.heading, each.lines);
    add(tr("How a run works"), {m_review.listing.lead});
    sections.back().isFolded = sections.size() > 1;
    if (const RunListing::Step &logins = m_review.listing.logins; !logins.scripts.empty())
        sections.push_back(
            {.id = u"logins"_s, .heading = logins.title, .rows = rowsOfScripts(logins), .isFolded = true});
    return sections;
}

void ReviewView::showChosen()
{
    const RunListing::Step *step = m_steps.at(std::size_t(std::max(0, m_list->currentRow())));
    std::vector<GuideSection> sections = step ? std::vector<GuideSection>() : remarks();
    if (step) {
        sections.push_back({.id = u"step"_s, .heading = step->title, .rows = rowsOfScripts(*step)});
        sections.back().rows.insert(sections.back().rows.begin(), {.text = step->why});
    }
    m_scripts->setSections(std::move(sections), GuideSheetView::Look::OneCard);
    m_scripts->toTop();
}

void ReviewView::updateButton()
{
    m_run->setEnabled(m_name->text() == m_review.question.typed && std::ranges::all_of(m_ticks, &QCheckBox::isChecked));
}

void ReviewView::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    m_answers->fitHeight(height() / 4);
}

} // namespace rollcall
