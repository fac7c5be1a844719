// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/NodePage.h"

#include "diagnosis/Diagnosis.h"
#include "diagnosis/VerdictWording.h"
#include "health/model/WorkInProgress.h"
#include "ui/models/Words.h"
#include "ui/models/node/CopyText.h"
#include "ui/node/NodeActions.h"
#include "ui/node/NodeCharts.h"
#include "ui/node/NodeFiguresCard.h"
#include "ui/node/NodeProblemsCard.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/ItemViews.h"
#include "ui/widgets/JsonView.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/PageHead.h"
#include "ui/widgets/ScrollArea.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/StateMark.h"
#include "ui/widgets/TextTableView.h"
#include "ui/widgets/WrapLayout.h"

#include <QApplication>
#include <QClipboard>
#include <QHBoxLayout>
#include <QJsonArray>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QSplitter>
#include <QTabBar>
#include <QTabWidget>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

NodePage::NodePage(const PageContext &context, QWidget *parent)
    : Page(context, parent),
      m_problems(new NodeProblemsCard(context, this)),
      m_figures(new NodeFiguresCard(m_theme, this)),
      m_charts(new NodeCharts(context, this)),
      m_actions(new NodeActions(*this, context.guide != nullptr))
{
    QVBoxLayout *body = makeBody(1);
    body->addWidget(makeHeader());
    body->addWidget(makeTabs(), 1);
    body->addStretch();

    connect(&m_clusters, &OpenClusters::changed, this, [this](ClusterKey key) {
        if (key == m_cluster && isVisible())
            refresh();
    });
    connect(&m_theme, &Theme::changed, this, &NodePage::restyle);
    restyle();
}

QWidget *NodePage::makeHeader()
{
    auto *header = new QWidget(this);
    auto *layout = new QVBoxLayout(header);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(m_theme.unit());

    m_head = makeHead(u"back"_s, u"nodeName"_s);
    m_mark = &m_head->mark();
    m_probe = makeButton(tr("Chec&k Now"), u"probeNow"_s, {});
    m_curl = makeButton(tr("Copy as &curl"), u"copyCurl"_s,
                        tr("Copy the selected probe as a command; the token stays a variable"));
    QPushButton *markdown =
        makeButton(tr("Copy as &Markdown"), u"copyMarkdown"_s, tr("Copy the state and reasons for a ticket"));
    QPushButton *trends =
        makeButton(tr("T&rends"), u"nodeTrends"_s, tr("Show the charts at the time when the problem began"));
    connect(trends, &QPushButton::clicked, this, &NodePage::showTrends);
    m_compare = makeButton(tr("C&ompare"), u"nodeCompare"_s, tr("Compare settings and software with the other nodes"));
    connect(m_compare, &QPushButton::clicked, this, &NodePage::showCompare);
    for (QPushButton *button : {trends, m_compare, markdown, setButtonRole(m_probe, ButtonRole::Primary)})
        m_head->addAction(button);
    layout->addWidget(m_head);

    m_subtitle = new Label(m_theme, Label::Role::Muted);
    m_subtitle->setObjectName(u"nodeSubtitle"_s);
    m_subtitle->setMinimumWidth(1);
    layout->addWidget(m_subtitle);

    auto *next = new WrapLayout(new QWidget(header));
    next->setContentsMargins(0, 0, 0, 0);
    next->setSpacing(m_theme.unit());
    for (QAction *action : m_actions->all()) {
        QPushButton *button = makeButton(action->text(), action->objectName(), {});
        next->addWidget(button);
        connect(button, &QPushButton::clicked, action, &QAction::trigger);
        connect(action, &QAction::visibleChanged, button, [=] { button->setVisible(action->isVisible()); });
    }
    layout->addWidget(next->parentWidget());

    connect(m_probe, &QPushButton::clicked, this, &NodePage::probeWanted);
    connect(m_curl, &QPushButton::clicked, this,
            [this] { copy(curlText(), tr("Copied the probe as a curl command.")); });
    connect(markdown, &QPushButton::clicked, this, [this] { copy(markdownText(), tr("Copied as Markdown.")); });
    return header;
}

QWidget *NodePage::makeOverview()
{
    auto *measured = new QVBoxLayout;
    measured->addWidget(m_figures);
    measured->addWidget(m_charts, 1);
    m_overview = new QBoxLayout(QBoxLayout::LeftToRight);
    m_overview->addWidget(m_problems, 4);
    m_overview->addLayout(measured, 5);
    auto *area = new ScrollArea;
    area->body()->addLayout(m_overview);

    connect(m_charts, &NodeCharts::wanted, this, &Page::wanted);
    connect(m_problems, &NodeProblemsCard::trendsWanted, this, &NodePage::showTrends);
    connect(m_problems, &NodeProblemsCard::wanted, this, &Page::wanted);
    connect(m_problems, &NodeProblemsCard::announced, this, &Page::announced);
    connect(m_problems, &NodeProblemsCard::chosen, this, &NodePage::followEvidence);
    connect(m_problems, &NodeProblemsCard::answerWanted, this, [this] {
        followEvidence();
        m_tabs->setCurrentIndex(Details);
        m_probesView->setFocus();
    });
    return area;
}

QWidget *NodePage::makeAnswer()
{
    auto *answer = new Card(m_theme, tr("Answer"));
    m_answerTitle = new Label(m_theme, Label::Role::Caption);
    m_answerTitle->setMinimumWidth(1);
    m_raw = makeButton(tr("Raw"), u"rawAnswer"_s, tr("Show the answer as it came, with its headers"));
    m_raw->setCheckable(true);
    connect(m_raw, &QPushButton::toggled, this, &NodePage::showAnswerForm);
    m_answer = new QPlainTextEdit(answer);
    m_answer->setObjectName(u"answer"_s);
    m_answer->setAccessibleName(tr("Raw answer"));
    m_answer->setReadOnly(true);
    m_answer->setUndoRedoEnabled(false);
    m_json = new JsonView(answer);
    m_answer->setFrameShape(QFrame::NoFrame);
    styleItemView(*m_json, m_theme);
    answer->addHeadWidget(m_raw);
    answer->addHeadWidget(m_curl);
    answer->body()->addWidget(m_answerTitle);
    answer->body()->addWidget(m_answer, 1);
    answer->body()->addWidget(m_json, 1);
    return answer;
}

QWidget *NodePage::inCard(QWidget *content, bool isFlush)
{
    auto *card = new Card(m_theme);
    card->setFlush(isFlush);
    card->body()->addWidget(content);
    return card;
}

QWidget *NodePage::makeProbes()
{
    auto *splitter = new QSplitter(Qt::Horizontal, this);
    splitter->setChildrenCollapsible(false);
    m_probesView = new TextTableView(m_probes, m_theme, ProbeTableModel::Probe, {0, 0, 24, 8, 10, 0, 8}, this);
    m_probesView->setObjectName(u"probes"_s);
    m_probesView->setAccessibleName(tr("Probes"));
    // The answer shows these two in full.
    m_probesView->setColumnHidden(ProbeTableModel::Endpoint, true);
    m_probesView->setColumnHidden(ProbeTableModel::Phases, true);
    m_probesView->setExpendable({ProbeTableModel::LastAnswer, ProbeTableModel::Status, ProbeTableModel::Latency});
    m_probesView->setLeastPart(0.4);

    splitter->setHandleWidth(m_theme.gap());
    splitter->addWidget(inCard(m_probesView, true));
    splitter->addWidget(makeAnswer());
    splitter->setSizes({600, 600});
    connect(m_probesView->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this] {
        showAnswer();
        if (!m_isSelecting)
            m_chosenProbe = m_shownProbe;
    });
    return splitter;
}

QWidget *NodePage::makeTabs()
{
    m_tabs = new QTabWidget(this);
    m_tabs->setObjectName(u"nodeTabs"_s);
    m_tabs->setDocumentMode(true);
    m_tabs->tabBar()->setExpanding(false);
    m_tabs->tabBar()->setAccessibleName(tr("Node"));
    m_factsView = new TextTableView(m_facts, m_theme, FactsModel::Value, {34, 0, 18, 8}, m_tabs);
    m_factsView->setObjectName(u"facts"_s);
    m_factsView->setAccessibleName(tr("Facts"));
    m_factsView->setExpendable({FactsModel::Source, FactsModel::Age});
    auto *details = new QSplitter(Qt::Vertical, m_tabs);
    details->setChildrenCollapsible(false);
    details->setHandleWidth(m_theme.gap());
    details->addWidget(makeProbes());
    details->addWidget(inCard(m_factsView, true));
    details->setSizes({600, 400});
    const auto add = [this](QWidget *content, const QString &title) {
        auto *layout = new QVBoxLayout(new QWidget(m_tabs));
        layout->setContentsMargins(0, m_theme.gap(), 0, 0);
        layout->addWidget(content);
        m_tabs->addTab(layout->parentWidget(), title);
    };
    add(makeOverview(), tr("Ov&erview"));
    add(details, tr("&Details"));
    return m_tabs;
}

void NodePage::resizeEvent(QResizeEvent *)
{
    arrange();
}

void NodePage::arrange()
{
    m_overview->setSpacing(m_theme.gap());
    m_overview->setDirection(width() >= m_theme.unit(88) ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

bool NodePage::isThere() const
{
    if (!m_cluster.isOpen())
        return false;
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    return m_target.index() < state->targets.size() && state->target(m_target).settings.name == m_targetName;
}

QString NodePage::title() const
{
    return m_target.isValid() ? Wording::plain(m_targetName, 80) : tr("Node");
}

void NodePage::showCluster(ClusterKey cluster)
{
    m_cluster.set(cluster);
    m_target = {};
}

void NodePage::reveal(const Link &link)
{
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    m_target = link.target;
    // An incident names its node, because ids change with the cluster file.
    m_targetName = m_target.index() < state->targets.size() ? state->target(m_target).settings.name : link.search;
    m_since = link.from;
    m_shownProbe.clear();
    m_shownAt = {};
    m_chosenProbe.clear();
    m_problems->forgetChoice();
    m_problems->hide(); // until it is filled, or each new line would lay out the page again
    refresh();
    m_tabs->setCurrentIndex(Overview);
    m_tabs->tabBar()->setFocus();
    if (const std::optional<Finding> finding = selectedFinding())
        speech::say(*this, words::wording().message(*state->file, *finding));
    else if (isThere())
        speech::say(*this, speech::textIn(*m_figures));
}

std::optional<Finding> NodePage::selectedFinding() const
{
    const Finding *finding = isThere() ? m_problems->selected() : nullptr;
    return finding ? std::optional(*finding) : std::nullopt;
}

void NodePage::followEvidence()
{
    m_chosenProbe.clear();
    selectEvidence();
}

void NodePage::selectEvidence()
{
    const QScopedValueRollback selecting(m_isSelecting, true);
    const std::optional<Finding> finding = selectedFinding();
    const int row = finding ? m_probes.evidenceOf(*finding, m_clusters.state(m_cluster)->target(m_target)) : 0;
    m_probesView->setCurrentIndex(m_probes.index(row, 0));
}

void NodePage::showTrends()
{
    const std::optional<Finding> finding = selectedFinding();
    const bool isOfFinding = finding && (m_problems->hasChoice() || !m_since.isValid());
    Q_EMIT wanted({.page = u"trends"_s, .from = isOfFinding ? finding->since : m_since});
}

void NodePage::showCompare()
{
    Q_EMIT wanted({.page = u"compare"_s, .target = m_target});
}

void NodePage::tick()
{
    refresh();
}

void NodePage::refresh()
{
    if (!m_cluster.isOpen())
        return;
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    const auto named = std::ranges::find_if(
        state->targets, [this](const TargetStatePtr &each) { return each->settings.name == m_targetName; });
    m_tabs->setVisible(named != state->targets.end());
    if (named == state->targets.end()) {
        m_target = {};
        for (QAction *action : m_actions->all())
            action->setVisible(false);
        m_mark->setState(State::Unknown, true);
        m_head->setTitle(Wording::plain(m_targetName, 120));
        m_subtitle->setText(tr("This node is not in the cluster file at this time."));
        return;
    }
    const QScopedValueRollback selecting(m_isSelecting, true);
    if (!isThere())
        m_target = (*named)->id;
    const TargetState &target = state->target(m_target);
    m_answers = m_clusters.lastAnswers(m_cluster, m_target);
    const TimePoint now = m_clusters.now();

    showHeader(*state, target);
    m_actions->setTarget(m_clusters, m_cluster, m_target);
    m_problems->setTarget(m_cluster, state, m_target);
    m_problems->setVisible(m_problems->selected() != nullptr);
    m_figures->setContent(verdictOn(*state, target), NodeFigure::of(*state, target));
    m_charts->follow(m_cluster, target.settings.seriesName());
    m_probes.setTarget(target, m_answers, now);
    m_facts.setTarget(*state, target, now);
    // The probes of a past moment arrive after its board.
    if (const int chosen = m_probes.rowOf(m_chosenProbe); chosen < 0)
        selectEvidence();
    else if (chosen != m_probesView->currentIndex().row())
        m_probesView->setCurrentIndex(m_probes.index(chosen, 0));
    showAnswer();
}

void NodePage::showHeader(const ClusterState &state, const TargetState &target)
{
    m_compare->setVisible(target.settings.isNode());
    m_notices->setNotices(m_clusters.notice(m_cluster).isEmpty() ? QStringList()
                                                                 : QStringList{m_clusters.notice(m_cluster)});
    const QString whyNot = m_clusters.whyNotAsked(m_cluster);
    m_probe->setEnabled(whyNot.isEmpty());
    m_probe->setToolTip(whyNot.isEmpty() ? tr("Run every probe now (F5)") : whyNot);
    const bool isPlanned = isOnlyPlanned(state, target);
    m_mark->setState(target.state, state.isOffline || state.isPaused, isPlanned);
    const QString name = target.settings.isProxy ? tr("Proxy") : Wording::plain(m_targetName, 120);
    const QString word = isPlanned ? words::plannedWord() : words::stateWord(target.state);
    m_head->setTitle(name + u" – " + word);
    QStringList subtitle{words::product(target.settings.product) +
                         (target.version ? QString(u' ' + Wording::plain(*target.version, 60)) : QString())};
    if (!target.settings.role.isEmpty())
        subtitle << words::role(target.settings.role);
    subtitle << Wording::plain(target.settings.url.toString(QUrl::RemoveUserInfo), 100);
    const QDate today = state.utc.toLocalTime().date();
    if (target.isPresumedLeader)
        subtitle << tr("presumed leader");
    if (target.facts.reachability.kind == Reachability::Kind::Down)
        subtitle << (target.facts.reachability.lastContactUtc.isValid()
                         ? tr("last seen %1").arg(words::moment(target.facts.reachability.lastContactUtc, today))
                         : tr("never seen"));
    else if (target.hasAnswered)
        subtitle << tr("last answer %1 ago")
                        .arg(words::age(std::chrono::duration_cast<Milliseconds>(m_clusters.now() - target.updatedAt)));
    if (state.isPaused)
        subtitle << tr("paused");
    m_subtitle->setText(subtitle.join(u" · "));
}

QString NodePage::verdictOn(const ClusterState &state, const TargetState &target) const
{
    if (state.isOffline)
        return verdictOf(state, words::wording());
    if (const auto findings = findingsOf(state, target);
        !findings.empty() && findings.front()->severity != Severity::Info)
        return {};
    if (isOnlyPlanned(state, target))
        return verdictOf(state, words::wording());
    if (const auto waived = std::ranges::find_if(target.findings, isWaived); waived != target.findings.end())
        return words::wording().message(*state.file, *waived);
    if (target.facts.reachability.kind == Reachability::Kind::Doubtful)
        return tr("It did not answer and is being asked again.");
    if (target.hasAnswered)
        return tr("Nothing indicates a problem.");
    return m_clusters.isRecorded() ? tr("Nothing is known about it at this time.") : tr("It has not been probed yet.");
}

void NodePage::showAnswerForm()
{
    const bool isJson = m_json->topLevelItemCount() > 0;
    m_raw->setVisible(isJson);
    m_json->setVisible(isJson && !m_raw->isChecked());
    m_answer->setVisible(!isJson || m_raw->isChecked());
}

const ProbeInfo *NodePage::selectedProbe() const
{
    const QModelIndex at = m_probesView->currentIndex();
    if (!at.isValid() || !isThere())
        return nullptr;
    const auto &specs = m_clusters.state(m_cluster)->target(m_target).facts.specs;
    const auto found = specs.find(m_probes.row(at.row()).key);
    return found == specs.end() ? nullptr : found->second.get();
}

const ShownAnswer *NodePage::selectedAnswer() const
{
    const ProbeInfo *probe = selectedProbe();
    const auto found = std::ranges::find_if(
        m_answers, [probe](const ShownAnswer &answer) { return probe != nullptr && answer.probe->id == probe->id; });
    return found == m_answers.end() ? nullptr : &*found;
}

void NodePage::showAnswer()
{
    const ProbeInfo *probe = selectedProbe();
    const ShownAnswer *found = selectedAnswer();
    m_curl->setEnabled(found != nullptr);
    const QString id = probe != nullptr ? probe->id : QString();
    const bool isNew = found == nullptr || found->utc != m_shownAt || m_shownProbe != id;
    if (!isNew)
        return;
    const bool isOther = m_shownProbe != id;
    m_shownProbe = id;
    m_json->setJson(found != nullptr && found->http() ? found->http()->body : QByteArray(), !isOther);
    showAnswerForm();
    if (found == nullptr) {
        m_shownAt = {};
        m_answerTitle->setText(probe != nullptr ? Wording::plain(probe->endpoint) : QString());
        m_answer->setPlainText(tr("This probe has no answer yet."));
        return;
    }
    m_shownAt = found->utc;
    QString title = Wording::plain(probe->endpoint) + u", " +
                    words::moment(found->utc, m_clusters.state(m_cluster)->utc.toLocalTime().date());
    if (const HttpResult *http = found->http()) {
        const QString phases = ProbeTableModel::phases(http->timings);
        if (!phases.isEmpty())
            title += u'\n' + tr("%1 in all: %2").arg(words::latency(http->timings.total), tr("%1 ms").arg(phases));
    }
    m_answerTitle->setText(title);
    const int scrolled = m_answer->verticalScrollBar()->value();
    m_answer->setPlainText(copy_text::answer(*found));
    if (!isOther)
        m_answer->verticalScrollBar()->setValue(scrolled);
}

QString NodePage::curlText() const
{
    const ShownAnswer *answer = selectedAnswer();
    return answer != nullptr ? answer->command : QString();
}

QString NodePage::markdownText() const
{
    if (!isThere())
        return {};
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    return copy_text::markdown(*state, state->target(m_target), m_clusters.now());
}

void NodePage::copy(const QString &text, const QString &what)
{
    if (text.isEmpty())
        return;
    QApplication::clipboard()->setText(text);
    Q_EMIT announced(what);
}

void NodePage::restyle()
{
    m_answer->setFont(m_theme.font(Theme::Text::Mono));
    arrange();
}

} // namespace rollcall
