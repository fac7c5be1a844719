// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/StepList.h"

#include "bundle/collect/BundleSource.h"
#include "health/wording/ResultRows.h"
#include "ui/widgets/CodeBlock.h"
#include "ui/widgets/Fold.h"
#include "ui/widgets/HostConsent.h"
#include "ui/widgets/OutputBox.h"
#include "ui/widgets/Prose.h"
#include "ui/widgets/Speech.h"
#include "watch/AdviceCommand.h"

#include <QGridLayout>
#include <QPointer>
#include <QPushButton>
#include <QVBoxLayout>

namespace rollcall {

StepList::StepList(const PageContext &context, QWidget *parent)
    : QWidget(parent), m_context(context), m_theme(context.theme), m_layout(new QVBoxLayout(this))
{
    m_layout->setContentsMargins(0, 0, 0, m_theme.unit(0.5));
    m_layout->setSpacing(m_theme.gap());
}

void StepList::setSteps(ClusterKey cluster, const std::vector<Step> &steps, const QDateTime &began)
{
    const auto asked = !steps.empty() && cluster.isValid() && m_context.hosts && !m_context.clusters.isRecorded()
                           ? m_context.clusters.state(cluster)->file
                           : nullptr;
    const QDateTime since = asked ? began : QDateTime();
    // Only rebuilds after a change, because the user may be selecting text.
    if (steps == m_steps && asked == m_file && since == m_since)
        return;
    m_steps = steps;
    m_cluster.set(cluster);
    m_file = asked;
    m_since = since;
    while (QLayoutItem *item = m_layout->takeAt(0)) {
        delete item->widget();
        delete item;
    }
    // Each row that appears in a visible list would lay out the whole page again.
    const bool wasVisible = isVisible();
    if (wasVisible)
        hide();
    for (std::size_t i = 0; i < steps.size(); ++i)
        addStep(steps[i], i + 1);
    addSources();
    if (wasVisible)
        show();
}

int StepList::heightOfFirst(int width) const
{
    return m_steps.empty() ? 0 : m_layout->itemAt(0)->widget()->heightForWidth(width);
}

Label *StepList::makeLabel(const QString &text, Label::Role role, const char *name)
{
    auto *label = new Label(m_theme, role);
    setProse(*label, text);
    label->setAlignment(Qt::AlignTop | Qt::AlignLeading);
    label->setObjectName(QLatin1StringView(name));
    return label;
}

void StepList::addStep(const Step &step, std::size_t number)
{
    auto *row = new QWidget(this);
    row->setObjectName(QStringLiteral("step%1").arg(number));
    auto *layout = new QVBoxLayout(row);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(m_theme.unit(0.75));
    layout->addWidget(makeLabel(m_steps.size() == 1 ? step.text : QString(QString::number(number) + u". " + step.text),
                                Label::Role::Body));
    if (!step.command.isEmpty())
        addCommand(*layout, step, number);
    if (!step.results.isEmpty())
        addResults(*layout, step.results);
    m_layout->addWidget(row);
}

void StepList::addCommand(QVBoxLayout &layout, const Step &step, std::size_t number)
{
    const QString host = Wording::plain(step.host, 400);
    const QString place = host.isEmpty() ? tr("On this computer:") : tr("On %1:").arg(host);
    auto *code = new CodeBlock(m_theme, step.command);
    if (host.isEmpty() || host.contains(u' '))
        layout.addWidget(makeLabel(place, Label::Role::Caption));
    else
        code->setPrompt(host + u'$');
    code->setAccessibleName(place);
    code->addCopyButton(tr("Copy the command of step %1").arg(number))
        ->setAccessibleDescription(place + u' ' + step.command);
    connect(code, &CodeBlock::copyWanted, this, &StepList::copyWanted);
    layout.addWidget(code);
    offerRun(layout, step);
}

void StepList::addSources()
{
    QStringList sources;
    for (const Step &step : m_steps) {
        if (!step.source.isEmpty() && !sources.contains(step.source))
            sources << step.source;
    }
    if (sources.isEmpty())
        return;
    auto *fold = new Fold(m_theme, tr("Documentation"), this);
    for (const QString &source : std::as_const(sources))
        fold->body()->addWidget(makeLabel(tr("See %1").arg(source), Label::Role::Caption));
    m_layout->addWidget(fold);
}

void StepList::addResults(QVBoxLayout &layout, const QString &results)
{
    const std::vector<ResultRow> rows = resultRows(results);
    if (rows.empty())
        return layout.addWidget(makeLabel(results, Label::Role::Caption));
    auto *table = new QGridLayout;
    auto *fold = new Fold(m_theme, tr("How to read the output"), this);
    fold->body()->addLayout(table);
    layout.addWidget(fold);
    table->setHorizontalSpacing(m_theme.unit(1.5));
    table->setVerticalSpacing(m_theme.unit(0.25));
    table->setColumnStretch(0, 2);
    table->setColumnStretch(1, 3);
    table->addWidget(makeLabel(tr("If you see"), Label::Role::Section), 0, 0);
    table->addWidget(makeLabel(tr("Then"), Label::Role::Section), 0, 1);
    for (const ResultRow &row : rows) {
        const int line = table->rowCount();
        table->addWidget(makeLabel(row.seen, Label::Role::Caption, "seen"), line, 0);
        table->addWidget(makeLabel(row.meaning, Label::Role::Caption, "meaning"), line, 1);
    }
}

void StepList::offerRun(QVBoxLayout &layout, const Step &step)
{
    const std::optional<AdviceCommand> advised = m_file ? AdviceCommand::of(*m_file, step) : std::nullopt;
    if (!advised)
        return;
    const QPointer button = Page::makeButton(layout.parentWidget(), tr("Run"), QStringLiteral("runStep"),
                                             tr("Read this over ssh, with one of the agreed commands"));
    layout.addWidget(button, 0, Qt::AlignLeading);
    auto *output = new OutputBox(m_theme, layout.parentWidget());
    output->setLineWrapMode(QPlainTextEdit::NoWrap);
    output->hide();
    layout.addWidget(output);
    const auto run = [this, button, output, listed = *advised] {
        // The steps may have changed while the user was asked.
        if (!button || !m_cluster.isOpen())
            return;
        output->setOutput(tr("Asking…"));
        output->show();
        output->setFocus();
        button->setEnabled(false);
        const std::unique_ptr<BundleSource> source = m_context.live.bundleSource(m_cluster);
        listed.run(*m_context.hosts, source ? source->redaction() : std::make_shared<const Redaction>(), output,
                   [button, output](const QString &text) {
                       output->setOutput(text);
                       button->setEnabled(true);
                       speech::say(*output, output->accessibleName());
                   });
    };
    connect(button, &QPushButton::clicked, this, [this, run] {
        if (const AgreementRequest request = m_context.live.awaitedForHosts(m_cluster); request.agreements.empty())
            run();
        else
            askForHosts(this, m_context.prompts, m_context.live, request, run);
    });
}

} // namespace rollcall
