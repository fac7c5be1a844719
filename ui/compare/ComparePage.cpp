// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/ComparePage.h"
#include "bundle/findings/BundleLayout.h"
#include "history/ClusterHistory.h"
#include "platform/SavedFile.h"
#include "redaction/PeopleFilter.h"
#include "redaction/ServerNames.h"
#include "ui/compare/CompareCards.h"
#include "ui/models/Words.h"
#include "ui/models/bundle/OpenedBundle.h"
#include "ui/models/compare/TimeComparison.h"
#include "ui/models/node/NodeValues.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/EmptyState.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/SegmentedSwitch.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/WrapLayout.h"
#include <QComboBox>
#include <QFileInfo>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace rollcall {

ComparePage::ComparePage(const PageContext &context, bool hasGuide, QWidget *parent)
    : Page(context, parent),
      m_hasGuide(hasGuide),
      m_reader(context.clusters),
      m_cards(new CompareCards(m_theme, this)),
      m_empty(new EmptyState(m_theme, {}, {}, this))
{
    m_files = makeFiles();
    m_open = newButton(tr("Open…"), u"compareOpen"_s, ButtonRole::Primary);
    m_cancel = newButton(tr("Cancel"), u"compareCancel"_s);
    m_empty->setObjectName(u"compareEmpty"_s);
    m_empty->addButton(m_open);
    m_empty->addButton(m_cancel);
    QVBoxLayout *body = makeBody();
    body->addWidget(makeTools());
    body->addWidget(m_files);
    body->addWidget(m_cards, 1);
    body->addWidget(m_empty, 1);

    connect(m_open, &QPushButton::clicked, this, &Page::openWanted);
    connect(m_cards, &CompareCards::linkPressed, this, &ComparePage::follow);
    connect(m_cancel, &QPushButton::clicked, this, [this] { m_reader.read({Mode::Bundles}); });
    connect(&m_reader, &CompareReader::changed, this, [this] {
        if (m_opened && listProducts()) // the files have told which there are
            read();
        else
            showSheet();
    });
    connect(&m_clusters, &OpenClusters::changed, this, [this](ClusterKey key) {
        if (key != m_cluster || !isVisible() || mode() == Mode::Bundles)
            return;
        if (listProducts() || openedFiles() != m_reader.subject().files)
            return read();
        showNotices();
        m_reader.refresh();
    });
}

QWidget *ComparePage::makeTools()
{
    m_mode = new SegmentedSwitch(m_theme, tr("What to compare"));
    m_mode->addSegment(tr("Between nodes"), u"compareNodes"_s);
    m_mode->addSegment(tr("Over time"), u"compareTime"_s);
    m_mode->addSegment(tr("Two bundles"), u"compareBundles"_s);
    m_scope = new SegmentedSwitch(m_theme, tr("Rows to show"));
    m_scope->addSegment(tr("Differences"), u"compareDifferences"_s);
    m_scope->addSegment(tr("All"), u"compareAll"_s);
    m_product = new QComboBox;
    m_product->setObjectName(u"compareProduct"_s);
    m_product->setAccessibleName(tr("Product"));
    m_product->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_filter = new QLineEdit;
    m_filter->setObjectName(u"compareFilter"_s);
    m_filter->setAccessibleName(tr("Filter"));
    m_filter->setPlaceholderText(tr("Filter"));
    m_filter->setMaximumWidth(m_theme.unit(30));
    m_export = makeButton(tr("Export…"), u"compareExport"_s, tr("Save the rows that are shown as CSV or Markdown"));
    m_fix = newButton(tr("Fix with the Guide…"), u"compareFix"_s, ButtonRole::Primary);

    auto *tools = new QWidget(this);
    auto *line = new WrapLayout(tools);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(m_theme.unit());
    for (QWidget *each : std::initializer_list<QWidget *>{m_mode, m_scope, m_product, m_filter})
        line->addWidget(each);
    line->addStretch();
    auto *actions = new QHBoxLayout(new QWidget(tools));
    actions->setContentsMargins(0, 0, 0, 0);
    actions->setSpacing(m_theme.unit());
    actions->addWidget(m_export);
    actions->addWidget(m_fix);
    line->addWidget(actions->parentWidget());

    connect(m_mode, &SegmentedSwitch::activated, this, &ComparePage::read);
    connect(m_product, &QComboBox::activated, this, &ComparePage::read);
    connect(m_scope, &SegmentedSwitch::activated, this, &ComparePage::showSheet);
    connect(m_filter, &QLineEdit::textChanged, this, &ComparePage::showSheet);
    connect(m_export, &QPushButton::clicked, this, &ComparePage::exportSheet);
    connect(m_fix, &QPushButton::clicked, this,
            [this] { Q_EMIT wanted({.page = u"guide"_s, .search = u"config-repair"_s}); });
    return tools;
}

QWidget *ComparePage::makeFiles()
{
    auto *files = new QWidget(this);
    auto *line = new QHBoxLayout(files);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(m_theme.gap());
    const auto add = [&](QString *path, const QString &name, const QString &title, const QString &question) {
        auto *card = new Card(m_theme, title);
        auto *label = new Label(m_theme, Label::Role::Muted, tr("No file chosen"));
        label->setMinimumWidth(1);
        QPushButton *choose = newButton(tr("Choose…"), name);
        choose->setAccessibleName(question);
        card->addHeadWidget(choose);
        card->body()->addWidget(label);
        line->addWidget(card, 1);
        const auto take = [this, path, label](const QString &chosen) {
            if (chosen.isEmpty())
                return;
            *path = chosen;
            label->setText(Wording::plain(QFileInfo(chosen).fileName()).replace(u'_', u"_\u200b"_s));
            label->setRole(Label::Role::Body);
            read();
        };
        connect(choose, &QPushButton::clicked, this,
                [this, question, take] { m_prompts.askOpenFile(this, question, take); });
    };
    add(&m_before, u"compareBefore"_s, tr("Before"), tr("Choose the earlier bundle"));
    add(&m_after, u"compareAfter"_s, tr("After"), tr("Choose the later bundle"));
    return files;
}

ComparePage::Mode ComparePage::mode() const
{
    return static_cast<Mode>(m_mode->currentIndex());
}

bool ComparePage::hasContent() const
{
    if (Page::hasContent() || m_opened->isReading())
        return Page::hasContent();
    const auto isConfiguration = [](const BundleFile &file) {
        return file.hasContent() && BundleLayout::isNamedLikeConfiguration(file.path);
    };
    // A node without a log or a dump is known from a file of settings.
    const auto isComparable = [](const BundleNode &node) {
        return !node.version.isEmpty() || (!node.logFrom.isValid() && node.goroutines.isEmpty());
    };
    return std::ranges::count_if(m_opened->judgement().nodes, isComparable) > 1 ||
           std::ranges::any_of(m_opened->content()->files(), isConfiguration);
}

QStringList ComparePage::openedFiles() const
{
    const auto *timeline = qobject_cast<const Timeline *>(&m_clusters);
    return m_opened && mode() == Mode::Nodes && !timeline->canGoOn() ? m_opened->paths() : QStringList();
}

QWidget *ComparePage::filterField()
{
    return m_filter;
}

bool ComparePage::takeEscape()
{
    const bool hadText = !m_filter->text().isEmpty();
    m_filter->clear();
    return hadText;
}

bool ComparePage::listProducts()
{
    QStringList products;
    if (const ClusterStatePtr state = m_reader.stateOf(m_cluster)) {
        for (const TargetStatePtr &target : state->targets) {
            if (target->settings.isNode() && !products.contains(NodeValues::groupOf(target->settings)))
                products << NodeValues::groupOf(target->settings);
        }
    }
    if (std::exchange(m_products, products) == products)
        return false;
    m_product->clear();
    for (const QString &product : std::as_const(products)) {
        const QString name = words::product(product.section(u'/', 0, 0));
        const QString role = product.section(u'/', 1);
        m_product->addItem(role.isEmpty() ? name : u"%1 · %2"_s.arg(name, words::role(role)), product);
    }
    return true;
}

void ComparePage::reveal(const Link &link)
{
    listProducts();
    if (link.search != subject() && m_cluster.isOpen()) // Back finds the page as it was
        showMismatch(link.target);
    read();
    m_mode->segment(m_mode->currentIndex())->setFocus();
}

/// Nothing that was chosen earlier may hide the differences that the user came for.
void ComparePage::showMismatch(TargetId target)
{
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    const auto mismatch = std::ranges::find_if(state->findings, isMismatch);
    if (!target.isValid() && mismatch == state->findings.end())
        return;
    if (!target.isValid() && !mismatch->targets.empty())
        target = mismatch->targets.front();
    if (target.index() < state->targets.size())
        m_product->setCurrentIndex(
            std::max(0, m_product->findData(NodeValues::groupOf(state->target(target).settings))));
    m_mode->setCurrentIndex(static_cast<int>(Mode::Nodes));
    m_scope->setCurrentIndex(0);
    m_filter->clear();
}

void ComparePage::read()
{
    listProducts();
    const ClusterStatePtr state = m_cluster.state();
    const bool isAlone = state && state->file->nodes.size() == 1 && !m_clusters.isOneMoment();
    QAbstractButton *nodes = m_mode->segment(int(Mode::Nodes));
    if (mode() != Mode::Bundles && (isAlone || nodes->isHidden()))
        m_mode->setCurrentIndex(int(isAlone ? Mode::Time : Mode::Nodes));
    nodes->setHidden(isAlone);
    m_reader.read({mode(), m_cluster, m_product->currentData().toString(), m_before, m_after, openedFiles(),
                   m_hasGuide && !m_clusters.isRecorded()});
    m_isAwaited = true;
    showSheet();
    askForSettings();
}

/// Of a single server, or of very many, the watch seldom reads whole configurations by itself.
void ComparePage::askForSettings()
{
    if (mode() == Mode::Bundles || !m_cluster.isOpen() || !m_clusters.whyNotAsked(m_cluster).isEmpty())
        return;
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    const auto isDue = [now = m_clusters.now()](const TargetStatePtr &target) {
        const TargetFacts &facts = target->facts;
        const auto last = facts.outcomes.find(u"config"_s);
        return facts.specs.contains(u"config"_s) &&
               (last == facts.outcomes.end() || now - last->second.at > std::chrono::minutes(1));
    };
    if (!state->isPaused && std::ranges::any_of(state->targets, isDue))
        m_clusters.probeNow(m_cluster, {});
}

void ComparePage::showNotices()
{
    QStringList notices;
    if (mode() != Mode::Bundles && m_cluster.isOpen())
        notices << m_clusters.notice(m_cluster);
    notices.removeAll(QString());
    m_notices->setNotices(notices);
    m_fix->setVisible(m_hasGuide && m_reader.sheet().isSettingMismatch && !m_clusters.isRecorded());
}

CompareSheet ComparePage::shownSheet() const
{
    CompareSheet sheet = m_reader.sheet();
    const QString filter = m_filter->text().trimmed();
    const TextGrid matching = sheet.settings.filtered(filter, false);
    sheet.settings = matching.filtered({}, mode() != Mode::Time && m_scope->currentIndex() == 0);
    sheet.expected = sheet.expected.filtered(filter, false);
    sheet.software = sheet.software.filtered(filter, false);
    if (!filter.isEmpty())
        sheet.noDifference = matching.rows.empty()
                                 ? tr("No rows here match the filter.")
                                 : tr("No difference matches the filter, but there are matches under All.");
    if (mode() == Mode::Nodes && m_clusters.isRecorded() && openedFiles().isEmpty())
        sheet.gaps << tr("Whole configurations are never recorded, so the past has only a few settings.");
    return sheet;
}

void ComparePage::showSheet()
{
    const CompareSheet &whole = m_reader.sheet();
    const CompareSheet shown = shownSheet();
    const bool isEmpty = !whole.emptyTitle.isEmpty();
    const bool isOfBundles = mode() == Mode::Bundles;
    const int differences = whole.settings.notable() + whole.software.notable();
    const std::size_t all = whole.settings.rows.size() + whole.expected.rows.size() + whole.software.rows.size();
    m_scope->segment(0)->setText(differences == 0 ? tr("Differences")
                                                  : tr("Differences %1").arg(words::count(differences)));
    m_scope->segment(1)->setText(all == 0 ? tr("All") : tr("All %1").arg(words::count(static_cast<double>(all))));
    m_mode->segment(int(Mode::Time))->setVisible(Page::hasContent());
    m_scope->setVisible(mode() == Mode::Nodes);
    m_product->setVisible(mode() == Mode::Nodes && m_product->count() > 1);
    m_files->setVisible(isOfBundles);
    m_export->setEnabled(!isEmpty);
    m_open->setVisible(!isOfBundles && !m_cluster.isOpen() && !m_opened);
    m_cancel->setVisible(isOfBundles && isReading());
    m_empty->setTexts(whole.emptyTitle, whole.emptyText);
    m_empty->setVisible(isEmpty);
    m_cards->setSheet(shown);
    m_cards->setVisible(!isEmpty);
    showNotices();
    if (isVisible() && !isReading() && std::exchange(m_isAwaited, false)) {
        const QString result = differences > 0 ? m_scope->segment(0)->text() : whole.noDifference;
        speech::say(*this, speech::sentences(QStringList{whole.emptyTitle, whole.emptyText, result} + shown.gaps));
    }
}

void ComparePage::follow(const QString &link)
{
    const QString subject = link.section(u' ', 1);
    if (link.startsWith(TimeComparison::UndoLink))
        return Q_EMIT wanted({.page = u"guide"_s, .search = u"config-change "_s + subject});
    const qint64 began = subject.toLongLong();
    const auto show = [this, began](std::vector<Incident> &&incidents) {
        const auto found = std::ranges::find_if(incidents, [began](const Incident &each) {
            return each.isRoot() && each.openedAt.toMSecsSinceEpoch() == began;
        });
        Q_EMIT wanted({.page = u"incidents"_s, .incident = found == incidents.end() ? 0 : found->id});
    };
    if (ClusterHistory *history = m_clusters.history(m_cluster))
        m_findingIncident = history->readIncidents(began, began + 1, 100, show);
    else
        show({});
}

void ComparePage::exportSheet()
{
    const QString heading =
        mode() == Mode::Bundles ? u"%1 → %2"_s.arg(QFileInfo(m_before).fileName(), QFileInfo(m_after).fileName())
        : !m_cluster.isOpen()   ? m_opened->name()
                                : u"%1, %2"_s.arg(m_clusters.state(m_cluster)->file->name,
                                                  words::fullMoment(m_clusters.state(m_cluster)->utc));
    const auto save = [this, heading, sheet = shownSheet()](const QString &path) {
        if (path.isEmpty())
            return;
        const QString text =
            path.endsWith(u".md", Qt::CaseInsensitive) ? sheet.toMarkdown(Wording::plain(heading, 400)) : sheet.toCsv();
        const QString shared = PeopleFilter(addressesOfServers(text)).command(text);
        if (const Result<void> saved = savePrivateFile(path, shared.toUtf8()); saved)
            Q_EMIT announced(tr("Exported to %1.").arg(path));
        else
            m_prompts.showError(this, tr("Cannot export the comparison"), tr("%1: %2").arg(path, saved.error().message),
                                {});
    };
    m_prompts.askSaveFile(this, tr("Export the comparison"), u"comparison.csv"_s, save);
}

} // namespace rollcall
