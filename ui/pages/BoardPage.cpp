// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/BoardPage.h"

#include "cluster/ExtraSettings.h"
#include "history/ClusterHistory.h"
#include "trust/HostAgreement.h"
#include "ui/models/Words.h"
#include "ui/node/NodeActions.h"
#include "ui/panels/BoardArea.h"
#include "ui/panels/BoardTools.h"
#include "ui/setup/AddressField.h"
#include "ui/tiles/BoardView.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/WrapLayout.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSettings>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto DensityKey = "look/density";

int clampedDensity(const QVariant &value)
{
    const int density = value.toInt();
    return density == static_cast<int>(Density::List) ? density : static_cast<int>(Density::Desk);
}

} // namespace

BoardPage::BoardPage(const PageContext &context, QSettings &settings, QWidget *parent)
    : Page(context, parent), m_model(context.clusters), m_settings(settings)
{
    // Not a stacked layout, which would be as large as the larger of the two.
    auto *both = new QVBoxLayout(this);
    both->setContentsMargins(0, 0, 0, 0);
    m_empty = new EmptyBoard(m_theme, this);
    m_board = new QWidget(this);
    both->addWidget(m_empty);
    both->addWidget(m_board);

    auto *layout = new QVBoxLayout(m_board);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    m_notices = new NoticeBar(m_theme, m_board);
    layout->addWidget(m_notices);
    connect(m_notices, &NoticeBar::actionWanted, this,
            [this](int notice) { Q_EMIT agreementWanted(m_noticed[static_cast<std::size_t>(notice)]); });

    m_area = new BoardArea(context, m_model, *this);
    m_view = &m_area->view();
    m_filter = &m_area->tools().filter();
    layout->addWidget(m_area, 1);
    setFocusProxy(m_view);

    connect(m_view, &BoardView::tileOpened, this, &Page::nodeWanted);
    auto *actions = new NodeActions(*this, context.guide != nullptr);
    auto *menu = new QMenu(this);
    menu->setObjectName(u"tileMenu"_s);
    menu->addActions(actions->all());
    connect(m_view, &BoardView::tileMenuWanted, this, [=, this](ClusterKey key, TargetId target, const QPoint &at) {
        actions->setTarget(m_clusters, key, target);
        if (!menu->isEmpty())
            menu->popup(at);
    });
    connect(&m_model, &BoardModel::summaryChanged, this, &BoardPage::refresh);
    connect(m_view, &BoardView::clusterOpened, this, [this](ClusterKey key) { Q_EMIT wanted({id(), key}); });
    connect(m_empty, &EmptyBoard::openWanted, this, &Page::openWanted);
    connect(m_filter, &QLineEdit::textChanged, &m_model, &BoardModel::setFilter);
    connect(m_filter, &QLineEdit::returnPressed, this, [this] { m_view->setFocus(Qt::TabFocusReason); });
    connect(&m_area->tools(), &BoardTools::densityChosen, this, [this](Density density) {
        m_area->setToolsWanted(true); // they must not vanish under the pointer
        setDensity(density);
    });
    setDensity(static_cast<Density>(clampedDensity(m_settings.value(QLatin1StringView(DensityKey)))));
    refresh();
}

ClusterKey BoardPage::cluster() const
{
    const QModelIndex at = m_view->currentIndex();
    return at.isValid() ? m_model.cluster(at.row()) : ClusterKey{};
}

TargetId BoardPage::target() const
{
    const QModelIndex at = m_view->currentIndex();
    return at.isValid() ? m_model.target(at.row()) : TargetId{};
}

void BoardPage::showCluster(ClusterKey cluster)
{
    if (cluster == m_model.only())
        return;
    if (m_filter->text().startsWith(BoardModel::groupFilter({})))
        m_filter->clear();
    m_area->closePart();
    m_model.showOnly(cluster);
    // The selection decides which of all clusters the pages and the time strip are about, so it starts at the worst.
    m_view->setCurrentIndex(m_model.index(1));
}

void BoardPage::entered()
{
    m_area->setToolsWanted(!m_filter->text().isEmpty());
    tick();
    setFocus();
}

void BoardPage::reveal(const Link &link)
{
    if (!link.search.isNull())
        m_filter->setText(link.search);
    if (link.problem >= 0)
        m_area->showProblem(link.problem);
}

void BoardPage::tick()
{
    m_model.tick();
    m_area->refresh();
}

bool BoardPage::takeEscape()
{
    if (m_filter->text().isEmpty() && !m_filter->hasFocus())
        return m_area->closePart();
    m_filter->clear();
    m_view->setFocus();
    m_area->setToolsWanted(false);
    return true;
}

QWidget *BoardPage::filterField()
{
    m_area->setToolsWanted(true);
    return m_filter->isVisible() ? m_filter : nullptr;
}

void BoardPage::setWall(bool isWall)
{
    if (isWall == m_isWall)
        return;
    m_isWall = isWall;

    if (isWall) {
        m_area->closePart();
        m_densityBeforeWall = density();
        m_view->setDensity(Density::Wall);
    } else {
        m_view->setDensity(m_densityBeforeWall);
    }
    m_area->updateGeometry();
    m_area->refresh();
}

Density BoardPage::density() const
{
    return m_view->density();
}

void BoardPage::setDensity(Density density)
{
    m_densityBeforeWall = density;
    if (!m_isWall)
        m_view->setDensity(density);
    m_area->tools().setDensity(density);
    m_area->refresh();
    m_settings.setValue(QLatin1StringView(DensityKey), static_cast<int>(density));
    Q_EMIT densityChanged(density);
}

void BoardPage::refresh()
{
    const std::vector<ClusterKey> keys =
        m_clusters.contains(m_model.only()) ? std::vector{m_model.only()} : m_clusters.keys();
    m_empty->setVisible(keys.empty());
    m_board->setVisible(!keys.empty());
    setFocusProxy(keys.empty() ? m_empty : static_cast<QWidget *>(m_view));
    if (keys.empty())
        return;

    std::vector<NoticeBar::Notice> notices;
    m_noticed.clear();
    const auto say = [&](ClusterKey key, const QString &text, const QString &action = {}) {
        // Only the first is in sight, so one that needs an answer goes there.
        notices.insert(action.isEmpty() ? notices.end() : notices.begin(), {text, action});
        m_noticed.insert(action.isEmpty() ? m_noticed.end() : m_noticed.begin(), key);
    };
    for (const ClusterKey key : keys) {
        const ClusterStatePtr state = m_clusters.state(key);
        const QString prefix = keys.size() > 1 ? QString(Wording::plain(state->file->name, 60) + u": ") : QString();
        const QString notice = m_clusters.notice(key);
        if (!notice.isEmpty())
            say(key, prefix + notice);
        for (const QString &error : m_clusters.secretErrors(key))
            say(key, prefix + error);
        if (m_clusters.awaitsAgreement(key))
            say(key,
                prefix + (state->file->extras->recorder && m_clusters.awaited(key).agreements ==
                                                               std::vector{agreementOn(*state->file->extras->recorder)}
                              ? tr("Sharing history and planned work with the recorder needs your consent.")
                              : tr("Some secrets of this cluster's file need your consent before they are sent.")),
                tr("&Review…"));
        if (const ClusterHistory *history = m_clusters.history(key); history && !history->fetchNote().isEmpty())
            say(key, prefix + history->fetchNote());
        // A probe with its own URL belongs to no node, so no tile can show it.
        for (const Finding &finding : state->findings) {
            if (finding.code == Code::ProbeFailed && finding.targets.empty())
                say(key, prefix + words::wording().message(*state->file, finding));
        }
    }
    // One locked keychain would otherwise bury fifty clusters under their notices.
    if (constexpr int Most = 3; keys.size() > 1 && notices.size() > Most + 1) {
        notices[Most] = {
            tr("%n more notice(s). Choose a cluster to see its own.", nullptr, int(notices.size()) - Most)};
        notices.resize(Most + 1);
    }
    m_notices->setNotices(notices);
    m_area->refresh();
}

EmptyBoard::EmptyBoard(const Theme &theme, QWidget *parent) : QWidget(parent)
{
    auto *card = new Card(theme, {}, this);
    auto *centre = new QGridLayout(this);
    centre->addWidget(card, 1, 1);
    centre->setRowStretch(0, 2);
    centre->setRowStretch(2, 3);
    centre->setColumnStretch(0, 1);
    centre->setColumnStretch(2, 1);

    const auto button = [card](const QString &label, const QString &name, ButtonRole role, const QString &tip) {
        return setButtonRole(Page::makeButton(card, label, name, tip), role);
    };
    m_builtIn = button(tr("Try the &built-in cluster"), u"tryBuiltIn"_s, ButtonRole::Plain,
                       tr("A cluster inside Rollcall, with faults to try out"));
    QPushButton *open = button(tr("&Open a cluster file…"), u"openFile"_s, ButtonRole::Plain,
                               tr("A JSON file that describes a cluster"));
    QPushButton *create = button(tr("Find &nodes"), u"newCluster"_s, ButtonRole::Primary,
                                 tr("Shows what it finds before anything is saved"));
    auto *address = new AddressField(card);
    address->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    setFocusProxy(address);

    QVBoxLayout *body = card->body();
    body->setSpacing(theme.gap());
    body->addWidget(new Label(theme, Label::Role::Heading, tr("No cluster is open")));
    body->addWidget(new Label(theme, Label::Role::Muted,
                              tr("Paste the address of any node or of the site. Rollcall recognises the product and "
                                 "looks for the other nodes.")));
    body->addWidget(address);
    auto *row = new WrapLayout;
    body->addLayout(row);
    row->setSpacing(theme.unit());
    row->addWidget(create);
    row->addStretch();
    row->addWidget(m_builtIn);
    row->addWidget(open);

    connect(m_builtIn, &QPushButton::clicked, this, &EmptyBoard::builtInWanted);
    connect(open, &QPushButton::clicked, this, &EmptyBoard::openWanted);
    connect(create, &QPushButton::clicked, this, [this, address] {
        Q_EMIT newWanted(address->toPlainText());
        address->clear();
    });
    connect(address, &AddressField::submitted, create, &QPushButton::click);
    connect(address, &AddressField::fileDropped, this, &EmptyBoard::fileDropped);
}

void EmptyBoard::setBuiltInOffered(bool isOffered)
{
    m_builtIn->setVisible(isOffered);
}

} // namespace rollcall
