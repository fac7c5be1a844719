// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/logs/LogsPage.h"

#include "history/ClusterHistory.h"
#include "ui/logs/LogBrowser.h"
#include "ui/models/Words.h"
#include "ui/models/bundle/OpenedBundle.h"
#include "ui/models/guide/GuideSessions.h"
#include "ui/models/guide/GuideWords.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/EmptyState.h"
#include "ui/widgets/HostConsent.h"
#include "ui/widgets/WrappedLabel.h"
#include "watch/TailFacts.h"

#include <QComboBox>
#include <QProgressBar>
#include <QPushButton>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

LogsPage::LogsPage(const PageContext &context, BundleSessions *bundles, GuideSessions *guide)
    : Page(context),
      m_bundles(bundles),
      m_guide(guide),
      m_source(new QComboBox(this)),
      m_follow(makeButton(tr("Follow"), u"logsFollow"_s, tr("Keeps showing new entries"))),
      m_allow(newButton(tr("Allow ssh…"), u"logsAllow"_s, ButtonRole::Link, this)),
      m_cancel(makeButton(tr("Cancel"), u"logsCancel"_s, {})),
      m_open(makeButton(tr("Open…"), u"logsOpen"_s, {})),
      m_bar(new QProgressBar(this)),
      m_summary(new WrappedLabel(2, this)),
      m_browser(new LogBrowser(m_theme, this))
{
    makeBody()->addWidget(m_browser);
    m_follow->setCheckable(true);
    m_source->setAccessibleName(tr("Whose logs"));
    m_source->addItems({tr("Cluster"), tr("Bundle")});
    m_bar->setAccessibleName(tr("Progress"));
    m_bar->setTextVisible(false);
    m_summary->setForegroundRole(QPalette::PlaceholderText);
    for (QWidget *each : std::initializer_list<QWidget *>{m_source, m_follow, m_cancel})
        m_browser->addTool(each);
    m_browser->addNote(m_summary, 1);
    m_browser->addNote(m_bar, 1);
    m_browser->addNote(m_allow);
    m_browser->emptyState().addButton(m_open);
    const auto restyle = [this] { m_summary->setFont(m_theme.font(Theme::Text::Caption)); };
    connect(&m_theme, &Theme::changed, this, restyle);
    restyle();
    connect(m_open, &QPushButton::clicked, this, &Page::openWanted);
    connect(m_browser, &LogBrowser::compareWanted, this, [this] { Q_EMIT wanted({.page = u"compare"_s}); });
    connect(m_source, &QComboBox::activated, this, &LogsPage::readLive);
    connect(m_follow, &QPushButton::toggled, this, &LogsPage::refresh);
    connect(m_cancel, &QPushButton::clicked, this, [this] { window()->close(); });
    connect(m_allow, &QPushButton::clicked, this, [this] {
        askForHosts(this, m_prompts, m_clusters, m_clusters.awaitedForHosts(m_cluster), [this] { readLive(); });
    });
    if (m_opened) {
        connect(m_opened, &OpenedBundle::changed, this, &LogsPage::refresh);
        connect(m_opened, &OpenedBundle::grown, this, &LogsPage::refresh);
    }
}

bool LogsPage::hasContent() const
{
    return !m_opened || m_opened->isReading() || m_opened->canGrow() || m_opened->logs()->size() > 0;
}

void LogsPage::showCluster(ClusterKey cluster)
{
    m_follow->setChecked(false);
    if (m_tails)
        m_tails->disconnect(this);
    m_cluster.set(cluster);
    m_tails = m_cluster.isOpen() ? m_clusters.logs(cluster) : nullptr;
    if (m_tails)
        connect(m_tails, &LogTails::changed, this, [this] {
            if (isVisible())
                refresh();
        });
}

void LogsPage::reveal(const Link &link)
{
    const bool hasPlace = link.logRow >= 0 || link.from.isValid();
    if (hasPlace || !link.search.isEmpty())
        m_source->setCurrentIndex(link.logRow >= 0 ? 1 : 0);
    readLive();
    if (hasPlace)
        m_browser->showLine(link.logRow, link.from.toMSecsSinceEpoch(), link.search);
    else
        filterField()->setFocus();
    if (!hasPlace && !link.search.isEmpty())
        m_browser->showNode(link.search);
}

void LogsPage::hideEvent(QHideEvent *)
{
    m_follow->setChecked(false);
}

bool LogsPage::takeEscape()
{
    return m_browser->clearFilters();
}

QWidget *LogsPage::filterField()
{
    return m_browser->searchField();
}

LogIndexPtr LogsPage::bundleLogs() const
{
    return m_opened ? m_opened->logs() : job() ? job()->logs() : nullptr;
}

bool LogsPage::showsBundle() const
{
    return m_opened || (m_source->currentIndex() == 1 && bundleLogs());
}

void LogsPage::readLive()
{
    if (m_tails && !showsBundle())
        m_tails->readAll();
    refresh();
}

void LogsPage::refresh()
{
    const bool isLive = !showsBundle() && m_tails && m_cluster.isOpen();
    m_source->setVisible(m_tails && bundleLogs());
    const bool canGrow = m_opened && m_opened->canGrow();
    const bool isReading = m_opened && m_opened->isReading();
    m_follow->setVisible(isLive || canGrow);
    m_open->setVisible(!isLive && !isReading);
    m_allow->setVisible(isLive && !m_clusters.awaitedForHosts(m_cluster).agreements.empty());
    m_cancel->setVisible(isReading);
    m_bar->setVisible(isReading);
    m_summary->setVisible(isLive && m_tails->index());
    if (m_opened) {
        m_bar->setValue(m_opened->percent());
        m_opened->setFollowing(canGrow && m_follow->isChecked());
    }
    m_browser->setFollowing((isLive || canGrow) && m_follow->isChecked());
    if (m_tails)
        m_tails->setFollowing(isLive && m_follow->isChecked());
    isLive ? showLive() : showBundle();
}

QStringList LogsPage::clusterNodes() const
{
    QStringList names;
    if (m_cluster.isOpen()) {
        const ClusterStatePtr state = m_clusters.state(m_cluster);
        for (const auto &node : state->file->nodes)
            names << node.name;
    }
    return names;
}

void LogsPage::showBundle()
{
    m_browser->emptyState().setTexts(
        m_opened && m_opened->isReading() ? m_opened->headline().verdict : tr("No log entries"),
        showsBundle() ? QString() : tr("Open a cluster, or drop a bundle or log files on this window."));
    const BundleJudgement none;
    const BundleJudgement &judgement = m_opened ? m_opened->judgement() : none;
    const QObject *source = job() ? static_cast<const QObject *>(job()) : this;
    m_browser->setLogs(source, showsBundle() ? bundleLogs() : nullptr, judgement.focus, clusterNodes());
    std::map<qint64, QString> marks;
    for (const BundleEvent &event : judgement.timeline) {
        if (event.severity == Severity::Critical)
            marks[event.at.toMSecsSinceEpoch()] = event.text;
    }
    m_browser->histogram().setMarks(std::move(marks));
}

void LogsPage::showLive()
{
    QStringList unread;
    for (const auto &[node, status] : m_tails->results()) {
        if (status != LogFact::Status::Read)
            unread << tr("%1: %2").arg(Wording::plain(node, 64),
                                       status == LogFact::Status::Forbidden ? tr("access denied")
                                       : status == LogFact::Status::Failed
                                           ? m_tails->sshFaults().value(node, tr("no usable answer"))
                                           : tr("needs an ssh login"));
        else if (m_tails->refused().contains(node))
            unread << tr("%1: a log that needs sudo or the group systemd-journal").arg(Wording::plain(node, 64));
    }
    m_browser->emptyState().setTexts(m_tails->index() ? tr("No log entries") : tr("Waiting for the nodes…"), {});
    const QString when =
        tr("The end of each log, read at %1. A bundle reaches further back.").arg(words::moment(m_tails->readAt()));
    m_summary->setSentence(unread.isEmpty() ? when : QString(when + u' ' + tr("Not read: %1").arg(unread.join(u"; "))));
    m_browser->setLogs(m_tails, m_tails->index(), logFocusOf(*m_clusters.state(m_cluster)), clusterNodes());
    std::map<qint64, QString> marks;
    if (const ClusterHistory *history = m_cluster.history()) {
        for (const Incident &incident : history->openIncidents())
            marks[incident.openedAt.toMSecsSinceEpoch()] = incident.message;
    }
    if (const GuideController *session = m_guide ? m_guide->of(m_cluster) : nullptr) {
        const RolloutState &state = session->state();
        for (std::size_t i = 0; i < state.plan->steps.size(); ++i)
            marks[state.times[i].begunAt.toMSecsSinceEpoch()] = guide_words::text(state.plan->steps[i].title);
    }
    m_browser->histogram().setMarks(std::move(marks));
}

} // namespace rollcall
