// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bundle/OpenedBundlePage.h"

#include "bundle/findings/Readme.h"
#include "ui/bundle/BundleReport.h"
#include "ui/models/Words.h"
#include "ui/models/bundle/OpenedBundle.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/SegmentedSwitch.h"

#include <QBoxLayout>
#include <QProgressBar>
#include <QPushButton>
#include <algorithm>
#include <utility>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// One that leads to a line of a log has more to give than the board.
bool isOnBoard(const FileFinding &finding, const ClusterState &board)
{
    return finding.row < 0 && std::ranges::any_of(board.confirmedFindings(), [&](const Finding &shown) {
               QStringList others = finding.nodes;
               for (const TargetId target : shown.targets)
                   others.removeAll(board.file->targetName(target));
               return finding.is(shown.code) && shown.severity >= finding.severity && others.isEmpty();
           });
}

} // namespace

OpenedBundlePage::OpenedBundlePage(const PageContext &context, const Timeline &timeline)
    : Page(context),
      m_report(new BundleReport([this] { return m_opened->content(); }, context, this)),
      m_summary(new Label(m_theme, Label::Role::Body, {}, this)),
      m_bar(new QProgressBar(this)),
      m_cancel(makeButton(tr("Ca&ncel"), u"bundleCancel"_s, {}))
{
    m_summary->setObjectName(u"bundleSummary"_s);
    m_summary->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_summary->setMinimumWidth(1);
    m_bar->setAccessibleName(tr("Progress"));
    m_bar->setTextVisible(false);
    QVBoxLayout *body = makeBody();
    body->addWidget(m_summary);
    body->addWidget(m_bar);
    body->addWidget(m_cancel, 0, Qt::AlignLeft);
    body->addWidget(m_report->tabs(), 0, Qt::AlignLeft);
    body->addWidget(m_report, 1);
    body->addStretch();
    connect(m_cancel, &QPushButton::clicked, this, [this] { window()->close(); });
    connect(m_report, &BundleReport::logWanted, this,
            [this](qint64 row) { Q_EMIT wanted({.page = u"logs"_s, .logRow = row}); });
    connect(m_report, &BundleReport::announced, this, &Page::announced);
    connect(m_opened, &OpenedBundle::grown, m_report, &BundleReport::forgetFile);
    connect(m_opened, &OpenedBundle::grown, this, &OpenedBundlePage::refresh);
    connect(m_opened, &OpenedBundle::changed, this, [this] {
        refresh();
        if (m_opened->content() && isVisibleTo(window()))
            m_report->focusList();
    });
    const auto takeBoard = [this, &timeline](ClusterKey key) {
        if (timeline.shownMoment() != timeline.end())
            return;
        m_board = timeline.state(key);
        refresh();
    };
    connect(&timeline, &OpenClusters::opened, this, takeBoard);
    connect(&timeline, &OpenClusters::changed, this, takeBoard);
}

Badge OpenedBundlePage::badge(const std::vector<ClusterKey> &) const
{
    const State worst = worstState(m_listed);
    return worst == State::Ok ? Badge() : Badge{QString::number(m_listed.size()), worst};
}

void OpenedBundlePage::entered()
{
    refresh();
    if (m_opened->content())
        m_report->focusList();
    else
        m_cancel->setFocus();
}

QWidget *OpenedBundlePage::filterField()
{
    return m_report->searchField();
}

void OpenedBundlePage::refresh()
{
    const BundleContent *content = m_opened->content();
    m_bar->setValue(m_opened->percent());
    for (QWidget *each : std::initializer_list<QWidget *>{m_bar, m_cancel})
        each->setVisible(!content);
    for (QWidget *each : std::initializer_list<QWidget *>{m_summary, m_report->tabs(), m_report})
        each->setVisible(content);
    if (!content) { // if it takes a while, there are lines to read meanwhile
        if (m_opened->logs() && isVisible() && !std::exchange(m_hasShownLines, true))
            Q_EMIT wanted({.page = u"logs"_s, .logRow = 0});
        return;
    }
    const BundleJudgement &judgement = m_opened->judgement();
    m_listed.clear();
    bool isRest = false;
    for (const FileProblem &problem : judgement.problems) {
        if (!m_board || !isOnBoard(problem.cause(), *m_board)) {
            m_listed.push_back(problem);
            continue;
        }
        isRest = true;
        for (const FileFinding &finding : problem.findings) {
            if (!isOnBoard(finding, *m_board))
                m_listed.push_back(FileProblem::alone(finding));
        }
    }
    QString summary = (QStringList{judgement.atEnd.text} + errorLines(judgement, words::wording())).join(u"\n• ");
    const auto wasChecked = [](const BundleNode &node) { return !node.state.isEmpty(); };
    if (isRest)
        summary += u'\n' + tr("What the Board shows is not repeated here.");
    else if (!m_opened->hasRecording() && std::ranges::any_of(judgement.nodes, wasChecked))
        summary += u'\n' + tr("There is no Board, because this bundle has no usable recording of the cluster.");
    m_summary->setText(summary);
    const bool isJudged = judgement.state != State::Unknown && (!judgement.hasErrors || judgement.atEnd.works == true);
    m_report->setContent(m_listed, content->files(),
                         isRest      ? tr("The files add nothing to the Board.")
                         : !isJudged ? tr("These files are not enough for a verdict.")
                                     : QString());
}

} // namespace rollcall
