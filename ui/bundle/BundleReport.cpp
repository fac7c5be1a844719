// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bundle/BundleReport.h"
#include "ui/bundle/BundleList.h"
#include "ui/models/Words.h"
#include "ui/panels/ProblemSheet.h"
#include "ui/panels/ProblemView.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/EmptyState.h"
#include "ui/widgets/ScrollArea.h"
#include "ui/widgets/SegmentedSwitch.h"
#include <QBoxLayout>
#include <QScrollBar>

using namespace Qt::StringLiterals;

namespace rollcall {

BundleReport::BundleReport(FileViewer::Source source, const PageContext &context, QWidget *parent)
    : QWidget(parent),
      m_tabs(new SegmentedSwitch(context.theme, tr("What is listed"), {tr("Findings"), tr("Files")}, parent)),
      m_findingList(new BundleList(m_findings, BundleList::Kind::Sentences, context.theme, this)),
      m_fileList(new BundleList(m_files, BundleList::Kind::Paths, context.theme, this)),
      m_empty(new EmptyState(context.theme)),
      m_finding(new Card(context.theme, {}, this)),
      m_area(new ScrollArea(m_finding)),
      m_view(new ProblemView(context, u"bundle"_s, m_area)),
      m_file(new FileViewer(std::move(source), context.theme, this))
{
    const Theme &theme = context.theme;
    m_area->setObjectName(u"bundleDetails"_s);
    m_area->setAccessibleName(tr("The selected finding"));
    m_area->setFocusPolicy(Qt::TabFocus);
    m_area->body()->addWidget(m_view);
    m_area->body()->addStretch(1);
    m_finding->body()->addWidget(m_area);
    const auto fit = [this, &theme] { m_area->widget()->setMaximumWidth(theme.proseWidth()); };
    fit();
    connect(&theme, &Theme::changed, this, fit);
    m_tabs->setObjectName(u"bundleTabs"_s);
    m_findingList->setObjectName(u"bundleFindings"_s);
    m_findingList->setAccessibleName(tr("Findings"));
    m_fileList->setObjectName(u"bundleFiles"_s);
    m_fileList->setAccessibleName(tr("Files"));
    QPushButton *toLogs = newButton(tr("Read the logs"), u"bundleToLogs"_s, ButtonRole::Link);
    m_empty->addButton(toLogs);
    auto *lists = new Card(theme, {}, this);
    lists->setFlush();
    for (QWidget *each : std::initializer_list<QWidget *>{m_findingList, m_fileList, m_empty})
        lists->body()->addWidget(each, 1);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(theme.gap());
    for (Card *card : std::initializer_list<Card *>{lists, m_finding, m_file}) {
        card->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
        layout->addWidget(card, card == lists ? 1 : 2);
    }
    for (const BundleList *list : {m_findingList, m_fileList})
        connect(list->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &BundleReport::showSelected);
    connect(m_tabs, &SegmentedSwitch::currentChanged, this, &BundleReport::showSelected);
    connect(m_findingList, &QAbstractItemView::activated, this, [this](const QModelIndex &index) {
        if (const FileProblem *problem = m_findings.problem(index.row()); problem && problem->row() >= 0)
            Q_EMIT logWanted(problem->row());
    });
    connect(m_fileList, &QAbstractItemView::activated, m_file, &FileViewer::showAll);
    connect(toLogs, &QPushButton::clicked, this, [this] { Q_EMIT logWanted(0); });
    connect(m_view, &ProblemView::wanted, this, [this](const Link &link) { Q_EMIT logWanted(link.logRow); });
    connect(m_view, &ProblemView::announced, this, &BundleReport::announced);
}

void BundleReport::setContent(const std::vector<FileProblem> &problems, const std::vector<BundleFile> &files,
                              const QString &ifNone)
{
    if (files.empty())
        m_tabs->setCurrentIndex(0);
    m_findings.setProblems(problems);
    m_files.setFiles(files);
    m_empty->setTexts(ifNone.isEmpty() ? tr("No lasting failure found in these files.") : ifNone, {});
    const auto counted = [](const QString &title, std::size_t count) {
        return count == 0 ? title : u"%1 %L2"_s.arg(title).arg(count);
    };
    m_tabs->segment(0)->setText(counted(tr("Findings"), problems.size()));
    m_tabs->segment(1)->setText(counted(tr("Files"), files.size()));
    for (BundleList *list : {m_findingList, m_fileList}) {
        if (!list->currentIndex().isValid())
            list->setCurrentIndex(list->model()->index(0, 0));
    }
    showSelected();
}

QWidget *BundleReport::searchField() const
{
    return m_file->isVisible() ? m_file->searchField() : nullptr;
}

void BundleReport::focusList()
{
    if (m_empty->isHidden())
        (m_fileList->isHidden() ? m_findingList : m_fileList)->setFocus();
    else
        m_tabs->segment(0)->setFocus();
}

void BundleReport::forgetFile()
{
    m_file->setFile({});
}

void BundleReport::showSelected()
{
    const bool showsFiles = m_tabs->currentIndex() == 1;
    const bool showsFindings = !showsFiles && m_findings.rowCount() > 0;
    m_findingList->setVisible(showsFindings);
    m_finding->setVisible(showsFindings);
    m_fileList->setVisible(showsFiles);
    m_file->setVisible(showsFiles);
    m_empty->setVisible(!showsFiles && !showsFindings);
    if (const FileProblem *problem = m_findings.problem(m_findingList->currentIndex().row()))
        showProblem(*problem);
    if (showsFiles && m_fileList->currentIndex().isValid())
        m_file->setFile(m_files.row(m_fileList->currentIndex().row()));
}

void BundleReport::showProblem(const FileProblem &problem)
{
    using Kind = CardLine::Kind;
    ProblemSheet sheet;
    if (problem.story.sentence.size() > BundleFindingsModel::LongestRow) // otherwise the selected row has it
        sheet.why.push_back({Kind::Text, problem.story.sentence});
    sheet.why.push_back({Kind::Note, words::severity(problem.severity) + u" · "_s + problem.cause().name()});
    sheet.add(problem.outline(), {}, {});
    if (!problem.lines().isEmpty())
        sheet.quotes.push_back({Kind::Section, tr("Evidence")});
    for (const QString &line : problem.lines())
        sheet.quotes.push_back({Kind::Quote, words::visible(line)});
    if (problem.row() >= 0)
        sheet.quotes.push_back({.kind = Kind::Link,
                                .text = ProblemSheet::tr("Show in the log"),
                                .link = {.page = u"logs"_s, .logRow = problem.row()}});
    m_view->setSheet({}, sheet, {});
    if (const QString key = m_findings.row(m_findingList->currentIndex().row()).key;
        std::exchange(m_shownKey, key) != key)
        m_area->verticalScrollBar()->setValue(0);
}

} // namespace rollcall
