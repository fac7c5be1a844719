// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/Shell.h"

#include "diagnosis/Diagnosis.h"
#include "history/ClusterHistory.h"
#include "ui/Notifications.h"
#include "ui/models/Words.h"
#include "ui/models/board/BoardModel.h"
#include "ui/models/bundle/OpenedBundle.h"
#include "ui/models/shell/LiveTimeline.h"
#include "ui/shell/Header.h"
#include "ui/shell/PastFrame.h"
#include "ui/shell/Rail.h"
#include "ui/widgets/GuideBand.h"
#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/TabOrder.h"
#include "ui/widgets/TimeBar.h"

#include <QAccessible>
#include <QApplication>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QScrollArea>
#include <QStackedWidget>
#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

bool isAmong(const Finding &finding, const ClusterStatePtr &state)
{
    return state && std::ranges::any_of(state->confirmedFindings(), [&finding](const Finding &known) {
               return known.code == finding.code && known.severity == finding.severity &&
                      known.targets == finding.targets && known.since == finding.since;
           });
}

} // namespace

Shell::Shell(OpenClusters &live, Timeline &timeline, const Theme &theme, GuideSessions *guide,
             const Notifications *notifications, const OpenedBundle *file, QWidget *parent)
    : QWidget(parent),
      m_live(live),
      m_timeline(timeline),
      m_theme(theme),
      m_notifications(notifications),
      m_file(file),
      m_stack(new QStackedWidget),
      m_rail(new Rail(live, theme)),
      m_header(new Header(theme)),
      m_past(new NoticeBar(theme)),
      m_alert(new NoticeBar(theme)),
      m_note(new NoticeBar(theme)),
      m_band(new GuideBand(live, theme, guide, m_stack)),
      m_time(new TimeBar(timeline, theme))
{
    const auto flush = [](QBoxLayout *layout) {
        layout->setContentsMargins(0, 0, 0, 0);
        layout->setSpacing(0);
        return layout;
    };
    QBoxLayout *line = flush(new QHBoxLayout(this));
    QBoxLayout *column = flush(new QVBoxLayout);
    line->addWidget(m_rail);
    line->addLayout(column, 1);
    for (QWidget *part : std::initializer_list<QWidget *>{m_header, m_past, m_alert, m_note, m_band, m_time})
        column->addWidget(part, part == m_band ? 1 : 0);
    m_frame = new PastFrame(theme, this);
    m_note->setObjectName(u"clusterNote"_s);
    m_past->setObjectName(u"past"_s);
    m_alert->setObjectName(u"alert"_s);
    m_alert->setAlarming(true);
    for (const NoticeBar *bar : {m_past, m_alert, m_note})
        connect(bar, &NoticeBar::changed, this, &Shell::foldNotices);

    connect(m_rail, &Rail::pageWanted, this, [this](const QString &id) { go({id}); });
    connect(m_rail, &Rail::clusterWanted, this, &Shell::showCluster);
    connect(m_rail, &Rail::newClusterWanted, this, &Shell::newClusterWanted);
    connect(m_note, &NoticeBar::actionWanted, this, &Shell::newClusterWanted);
    connect(m_rail, &Rail::groupWanted, this, &Shell::showGroup);
    connect(m_header, &Header::findWanted, this, &Shell::findWanted);
    connect(m_header, &Header::setupWanted, this, [this] { go({u"setup"_s}); });
    connect(m_header, &Header::guideWanted, this, [this] { go({u"guide"_s}); });
    connect(m_band, &GuideBand::guideWanted, this, [this](ClusterKey cluster) { go({u"guide"_s, cluster}); });
    connect(m_alert, &NoticeBar::actionWanted, this,
            [this] { go({.page = u"board"_s, .cluster = m_alerted, .moment = Link::present()}); });
    connect(&theme, &Theme::changed, this, &Shell::fit);
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget *, QWidget *now) {
        if (now && (now->window()->windowType() == Qt::Popup || (qobject_cast<QLineEdit *>(now) && isAncestorOf(now))))
            now->installEventFilter(this);
    });
    if (guide)
        connect(guide, &GuideSessions::changed, this, &Shell::refresh);
}

Shell::~Shell()
{
    qApp->disconnect(this); // the focus still moves while the pages are destroyed
}

void Shell::addPage(Page *page)
{
    // Scrolls only if the window is too small, so that no page makes it larger than the screen.
    auto *area = new QScrollArea(m_stack);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidgetResizable(true);
    area->setWidget(page);
    page->setObjectName(page->id());
    m_stack->addWidget(area);
    m_pages.push_back(page);
    if (page->notices())
        connect(page->notices(), &NoticeBar::changed, this, &Shell::foldNotices);
    connect(page, &Page::wanted, this, &Shell::go);
    connect(page, &Page::nodeWanted, this, [this](ClusterKey cluster, TargetId target) {
        go({u"node"_s, cluster, target});
    });
    connect(page, &Page::backWanted, this, &Shell::goBack);
}

/// Connects after the pages, so that they know of a change before they are asked about it.
void Shell::start()
{
    for (const ClusterKey cluster : m_live.keys())
        follow(cluster);
    connect(&m_live, &OpenClusters::opened, this, [this](ClusterKey cluster) {
        follow(cluster);
        showCluster(cluster);
    });
    connect(&m_live, &OpenClusters::closed, this, &Shell::leave);
    connect(&m_live, &OpenClusters::changed, this, &Shell::refresh);
    if (m_file) {
        m_rail->setFile(m_file->name());
        connect(m_file, &OpenedBundle::changed, this, &Shell::refresh);
        connect(m_file, &OpenedBundle::grown, this, &Shell::refresh);
    }
    connect(&m_timeline, &Timeline::shown, this, [this] {
        if (m_timeline.isRewound() && !m_cluster.isValid()) // only one cluster can be rewound
            showCluster(currentCluster());
        refresh();
    });
    reset();
    fit();
}

void Shell::reset()
{
    m_visits.clear();
    enter({firstPage()});
}

QString Shell::firstPage() const
{
    return m_pages.front()->hasContent() ? m_pages.front()->id() : u"bundle"_s;
}

void Shell::follow(ClusterKey cluster)
{
    if (const ClusterHistory *history = m_live.history(cluster)) {
        connect(history, &ClusterHistory::incidentsChanged, this, &Shell::tick, Qt::UniqueConnection);
        connect(history, &ClusterHistory::maintenanceChanged, this, &Shell::tick, Qt::UniqueConnection);
    }
}

void Shell::leave(ClusterKey closed)
{
    std::erase_if(m_visits, [closed](const Visit &visit) { return visit.place.cluster == closed; });
    if (closed == m_cluster || !m_cluster.isValid())
        enter({currentPage()->id() == u"node" ? m_pages.front()->id() : currentPage()->id()});
    refresh();
}

Page *Shell::currentPage() const
{
    return m_pages[static_cast<std::size_t>(m_stack->currentIndex())];
}

ClusterKey Shell::currentCluster() const
{
    for (const ClusterKey key : {m_cluster, m_pages.front()->cluster()}) {
        if (m_live.contains(key))
            return key;
    }
    const std::vector<ClusterKey> keys = m_live.worstFirst();
    return keys.empty() ? ClusterKey{} : keys.front();
}

void Shell::showCluster(ClusterKey cluster)
{
    if (cluster == m_cluster)
        return;
    if (m_live.keys().size() > 1)
        remember(m_cluster.isValid());
    enter(
        {!cluster.isValid() || currentPage()->id() == u"node" ? m_pages.front()->id() : currentPage()->id(), cluster});
}

void Shell::showGroup(const QString &group)
{
    showCluster({});
    go({.page = m_pages.front()->id(), .search = group.isEmpty() ? u""_s : BoardModel::groupFilter(group)});
}

void Shell::go(const Link &link)
{
    Link place = link;
    if (!place.cluster.isValid())
        place.cluster = m_cluster;
    else if (!m_live.contains(place.cluster))
        return;
    const auto page = std::ranges::find(m_pages, place.page, &Page::id);
    if (page == m_pages.end() || !(*page)->hasContent() || (place.page == u"node" && m_live.keys().empty()))
        return;
    if (place.page != currentPage()->id() || place.cluster != m_cluster ||
        (place.target.isValid() && place.target != currentPage()->target()))
        remember(place.moment.isValid() || place.cluster != m_cluster);
    enter(place);
}

void Shell::remember(bool isLeavingItsTime)
{
    constexpr std::size_t Most = 50;
    if (m_visits.size() == Most)
        m_visits.pop_front();
    const QDateTime moment = !isLeavingItsTime         ? QDateTime()
                             : m_timeline.isRecorded() ? m_timeline.moment()
                                                       : Link::present();
    // Nodes go by name, because their ids change with the cluster file.
    m_visits.push_back(
        {{.page = currentPage()->id(), .cluster = m_cluster, .moment = moment, .search = currentPage()->subject()},
         ViewState(*m_stack->currentWidget())});
}

void Shell::goBack()
{
    const Link *last = m_visits.empty() ? nullptr : &m_visits.back().place;
    if (last && (last->cluster == m_cluster || !last->cluster.isValid()))
        retrace();
    else if (currentPage()->id() != firstPage())
        enter({firstPage(), m_cluster});
    else if (m_timeline.isRewound())
        m_timeline.toEnd();
}

void Shell::retrace()
{
    if (m_visits.empty())
        return goBack();
    const Visit visit = std::move(m_visits.back());
    m_visits.pop_back();
    enter(visit.place);
    visit.view.restore();
}

void Shell::enter(const Link &place)
{
    const auto found = std::ranges::find(m_pages, place.page, &Page::id);
    const bool canShowAll = found == m_pages.begin() && m_live.keys().size() > 1;
    m_cluster = m_live.contains(place.cluster) ? place.cluster : canShowAll ? ClusterKey{} : currentCluster();
    if (!m_cluster.isValid() && m_timeline.endsLive())
        m_timeline.toEnd();
    m_timeline.select(currentCluster());
    if (place.moment.isValid())
        m_timeline.setMoment(place.moment);
    Page *page = *found;
    page->showCluster(m_cluster);
    m_stack->setCurrentIndex(static_cast<int>(found - m_pages.begin()));
    page->entered();
    page->reveal(place);
    refresh();
    // What the eye takes in first is text, where the focus never gets. Most pages have read theirs after a moment.
    if (QAccessible::isActive()) {
        QTimer::singleShot(150, this, [this, page] {
            if (page != currentPage() || QApplication::activeModalWidget())
                return;
            QStringList parts{page == m_pages.front() ? QString() : page->title()};
            if (page == m_pages.front()) {
                parts << (m_isWall || m_rail->isNarrow() ? QString() : m_rail->choice());
                parts << (m_header->isVisible() ? speech::textIn(*m_header) : QString());
                for (const NoticeBar *bar : findChildren<NoticeBar *>())
                    parts << (bar->isVisible() ? speech::textIn(*bar) : QString());
            }
            speech::say(*this, speech::sentences(parts << speech::textIn(*page)));
        });
    }
}

void Shell::setWall(bool isWall)
{
    m_isWall = isWall;
    if (isWall)
        go({.page = m_pages.front()->id(), .moment = m_timeline.endsLive() ? Link::present() : QDateTime()});
    m_rail->setVisible(!isWall);
    for (Page *page : m_pages)
        page->setWall(isWall);
    fit();
}

void Shell::tick()
{
    currentPage()->tick();
    refresh();
}

bool Shell::hasPast() const
{
    const RecordingOutline &outline = m_timeline.outline();
    const RecordingGap *before = outline.gapAt(outline.begin.addMSecs(1));
    const QDateTime first = before ? before->end : outline.begin;
    const qint64 leastSeconds = outline.changes.size() > 1 ? 30 : 300;
    return !m_timeline.isOneMoment() && (m_timeline.isRecorded() || first.secsTo(m_timeline.end()) >= leastSeconds);
}

void Shell::refresh()
{
    if (m_pages.empty() || (m_cluster.isValid() && !m_live.contains(m_cluster)))
        return; // leave() follows
    const ClusterKey current = currentCluster();
    m_timeline.select(current);
    const QString page = currentPage()->id();
    const bool showsFiles = m_file && (!current.isValid() || currentPage()->showsFiles());
    m_rail->refresh(m_cluster, page == u"node" ? m_pages.front()->id() : page);
    m_band->setShownPage(m_cluster, page == u"guide");
    const auto [position, step] = m_band->stepOf(page == u"guide" ? ClusterKey{} : m_cluster);
    m_header->setStep(position, step);
    m_header->setVisible(showsFiles || current.isValid());
    // While the header shows the past, the strip is the way back on every page.
    const bool isTimed = (currentPage()->follows(m_timeline) && hasPast()) || m_timeline.isRewound();
    m_time->setVisible(!showsFiles && isTimed && m_timeline.end().isValid() && (!m_isWall || m_timeline.isRecorded()));
    m_frame->setVisible(m_timeline.isRewound());
    if (showsFiles) {
        m_header->setHeadline(m_file->headline(), {});
    } else if (current.isValid()) {
        const ClusterStatePtr state = m_timeline.state(current);
        const QDateTime now =
            state->utc.addMSecs(std::chrono::duration_cast<Milliseconds>(m_timeline.now() - state->at).count());
        const auto setup = std::ranges::find(m_pages, u"setup"_s, &Page::id);
        const bool hasSetup = setup != m_pages.end() && m_cluster.isValid() && !m_timeline.isRecorded();
        Headline headline =
            Headline::of(m_timeline, m_cluster, hasSetup ? (*setup)->declined(m_cluster) : QStringList());
        if (m_notifications && !m_timeline.isRecorded()) {
            const auto &notices = m_notifications->choices().notices;
            if (!notices.isOn)
                headline.silences << tr("notifications are off");
            else if (notices.quiet.holds(now.toLocalTime()))
                headline.silences << tr("quiet hours until %1").arg(notices.quiet.to.toString(u"HH:mm"_s));
        }
        if (hasSetup)
            headline.setup = (*setup)->badge({m_cluster}).text;
        if (m_isWall || m_rail->isNarrow())
            headline.facts.prepend(m_rail->choice());
        m_header->setHeadline(std::move(headline), now);
        m_time->setCaption(m_cluster.isValid() ? QString() : Wording::plain(state->file->name, 24));
    }
    showNote();
    showAlerts();
    Q_EMIT changed();
}

/// Says what would otherwise be out of sight: that this is the past, and what is critical now or in another cluster.
void Shell::showAlerts()
{
    std::vector<NoticeBar::Notice> past;
    std::vector<NoticeBar::Notice> alerts;
    if (m_timeline.isRewound() && m_cluster.isValid()) {
        const QString moment = words::fullMoment(m_timeline.shownMoment());
        past.push_back(
            {currentPage()->follows(m_timeline)
                 ? tr("You are looking at the past: %1").arg(moment)
                 : tr("The verdict is from the past (%1). The page below it shows the present.").arg(moment)});
        if (const auto *live = qobject_cast<const LiveTimeline *>(&m_timeline); live && !live->fetchNote().isEmpty())
            past.back().text += u'\n' + live->fetchNote();
        const ClusterStatePtr now = m_live.state(m_cluster);
        const DiagnosisPtr diagnosis = diagnosisOf(*now);
        const auto isNew = [this](const Finding &each) {
            return each.severity == Severity::Critical && !isAmong(each, m_lastLive);
        };
        for (const Problem &problem : diagnosis->problems) {
            const auto root = std::ranges::find_if(problem.roots, isNew);
            const Finding *finding = root == problem.roots.end() ? &problem.cause() : &*root;
            if (alerts.empty() && (root != problem.roots.end() || std::ranges::any_of(problem.effects, isNew))) {
                alerts.push_back(
                    {tr("New, right now: %1").arg(words::wording().message(*now->file, *finding)), tr("Show")});
                m_alerted = m_cluster;
            }
        }
    } else if (const ClusterKey current = currentCluster(); current.isValid()) {
        m_lastLive = m_live.state(current);
    }
    for (const ClusterKey key : m_cluster.isValid() ? m_live.keys() : std::vector<ClusterKey>()) {
        const ClusterStatePtr state = m_live.state(key);
        if (key != m_cluster && state->confirmedState() == State::Critical && alerts.empty()) {
            alerts.push_back(
                {tr("Another cluster is critical: %1").arg(Wording::plain(state->file->name, 60)), tr("Show")});
            m_alerted = key;
        }
    }
    m_past->setNotices(past);
    m_alert->setNotices(alerts);
    foldNotices();
}

/// What a live cluster says of itself, such as that it is a demonstration, never changes and so keeps out of the page.
void Shell::showNote()
{
    QStringList notes;
    for (const ClusterKey key : m_cluster.isValid() ? std::vector{m_cluster} : m_live.keys()) {
        if (const QString note = m_timeline.endsLive() ? m_live.notice(key) : QString(); !note.isEmpty())
            notes << (m_cluster.isValid() ? note
                                          : tr("%1: %2").arg(Wording::plain(m_live.state(key)->file->name, 60), note));
    }
    const bool isBuiltIn = !notes.isEmpty() && m_cluster.isValid() && m_live.path(m_cluster).isEmpty();
    const QString offer = isBuiltIn && !m_isWall ? tr("Add Your Cluster…") : QString();
    const bool isInRail = m_rail->showNote(notes.join(u'\n'), offer) && !m_isWall;
    std::vector<NoticeBar::Notice> notices;
    for (const QString &note : isInRail || currentPage() != m_pages.front() ? QStringList() : notes)
        notices.push_back({note, m_rail->isNarrow() ? offer : QString()});
    m_note->setNotices(notices);
}

void Shell::foldNotices()
{
    // Only news of this cluster matters more than that the window shows its past.
    const bool isOwn = m_alerted == m_cluster;
    NoticeBar::fold({isOwn ? m_alert : m_past, isOwn ? m_past : m_alert, currentPage()->notices(), m_note});
}

void Shell::fit()
{
    m_rail->fitInto(width());
    m_frame->setGeometry(rect());
    m_header->fitInto(size(), m_isWall);
    for (NoticeBar *bar : {m_past, m_alert})
        bar->setFont(m_theme.font(Theme::Text::Body, true, m_isWall ? 2.4 / m_theme.textScale() : 1));
    refresh();
}

void Shell::resizeEvent(QResizeEvent *)
{
    fit();
}

/// Decides who gets a key that both the focused control and the window have a use for.
bool Shell::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::ShortcutOverride)
        return false;
    const QKeyCombination keys = static_cast<QKeyEvent *>(event)->keyCombination();
    // An open list closes without claiming the key, so the window would go back as well.
    if (keys.key() == Qt::Key_Escape && QApplication::activePopupWidget())
        event->accept();
    static const QList<QKeyCombination> OfPages{Qt::CTRL | Qt::Key_D, Qt::CTRL | Qt::Key_U};
    static const QList<QKeyCombination> ToEnd{Qt::Key_End, Qt::KeypadModifier | Qt::Key_End, Qt::CTRL | Qt::Key_E};
    const auto *field = qobject_cast<QLineEdit *>(watched);
    return field && (OfPages.contains(keys) || (field->text().isEmpty() && ToEnd.contains(keys)));
}

bool Shell::focusNextPrevChild(bool next)
{
    return moveFocus(*this, next);
}

} // namespace rollcall
