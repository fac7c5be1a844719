// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/bundle/BundlePage.h"

#include "health/wording/Wording.h"
#include "trust/AgreementWording.h"
#include "ui/bundle/BundleForm.h"
#include "ui/bundle/BundleReport.h"
#include "ui/models/Words.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/Fold.h"
#include "ui/widgets/GuideMarkView.h"
#include "ui/widgets/HostConsent.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/SegmentedSwitch.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/TextTableView.h"
#include "ui/widgets/WrapLayout.h"

#include <QDesktopServices>
#include <QDir>
#include <QFileInfo>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QStandardPaths>
#include <QUrl>
#include <QVBoxLayout>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

bool hasEnded(const BundleItem &item)
{
    return item.state != BundleItem::State::Waiting && item.state != BundleItem::State::Running;
}

/// A name that is valid on every system: cluster and time.
QString proposedPath(const QString &cluster)
{
    QString name;
    for (const QChar c : cluster.left(40))
        name += c.isLetterOrNumber() && c.unicode() < 128 ? c.toLower() : u'-';
    const QString documents = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    return QDir(QFileInfo(documents).isDir() ? documents : QDir::homePath())
        .filePath(u"%1-%2.zip"_s.arg(name, QDateTime::currentDateTime().toString(u"yyyyMMdd-HHmm"_s)));
}

} // namespace

BundlePage::BundlePage(const PageContext &context, BundleSessions &bundles, QWidget *parent)
    : Page(context, parent), m_bundles(bundles)
{
    QVBoxLayout *whole = makeBody();
    m_body = whole;
    m_report = new BundleReport([this] { return job() ? job()->content() : nullptr; }, context, this);
    makeHeader(*whole);
    makeStatus(*whole);
    m_table = new Card(m_theme, tr("What is collected"), this);
    m_table->setFlush();
    auto *items = new TextTableView(m_items, m_theme, BundleItemsModel::Progress, {24, 40, 0, 16}, m_table);
    items->setObjectName(u"bundleItems"_s);
    items->setAccessibleName(tr("What is collected"));
    items->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored); // gives way to the options
    items->setMinimumHeight(2 * m_theme.rowHeight());
    m_table->body()->addWidget(items);
    whole->addWidget(m_table, 1);
    whole->addWidget(m_report, 1);
    whole->addStretch();
    connect(m_report, &BundleReport::logWanted, this,
            [this](qint64 row) { Q_EMIT wanted({.page = u"logs"_s, .logRow = row}); });
    connect(m_report, &BundleReport::announced, this, &Page::announced);
    connect(&bundles, &BundleSessions::changed, this, [this](ClusterKey cluster) {
        if (isVisible() && cluster == m_cluster)
            refresh();
    });
    connect(m_form, &BundleForm::changed, this, [this] {
        m_options->setTitle(tr("Options: %1").arg(m_form->rangeText()));
        if (m_cluster.isOpen())
            m_bundles.prepare(m_cluster, m_form->options());
    });
}

void BundlePage::makeHeader(QBoxLayout &layout)
{
    auto *tools = new WrapLayout;
    tools->setSpacing(m_theme.unit());
    layout.addLayout(tools);
    m_title = new Label(m_theme, Label::Role::Heading, {}, this);
    m_title->setObjectName(u"bundleHeading"_s);
    m_title->setWordWrap(false);
    tools->addWidget(m_title);
    tools->addWidget(m_report->tabs());
    tools->addStretch();
    const auto add = [this, tools](const QString &text, const QString &name, const QString &tip,
                                   void (BundlePage::*pressed)()) {
        QPushButton *button = makeButton(text, name, tip);
        tools->addWidget(button);
        connect(button, &QPushButton::clicked, this, pressed);
        return button;
    };
    m_open =
        makeButton(tr("&Open…"), u"bundleOpen"_s, tr("Shows what is in a bundle, or in the vendor's support packet"));
    tools->addWidget(m_open);
    connect(m_open, &QPushButton::clicked, this, &Page::openWanted);
    m_folder = add(tr("Show Fol&der"), u"bundleFolder"_s, {}, &BundlePage::showFolder);
    m_again = add(tr("&New Bundle"), u"bundleAgain"_s, tr("Discards what was collected. A saved archive is kept."),
                  &BundlePage::startAgain);
    m_cancel = makeButton(tr("Ca&ncel"), u"bundleCancel"_s, {});
    tools->addWidget(m_cancel);
    connect(m_cancel, &QPushButton::clicked, this, [this] {
        if (BundleJob *running = job())
            running->cancel();
    });
    m_collect = add(tr("&Collect"), u"bundleCollect"_s, tr("Nothing is saved or sent until you have seen it"),
                    &BundlePage::collect);
    m_save =
        add(tr("&Save…"), u"bundleSave"_s, tr("Writes the archive, and searches it for secrets"), &BundlePage::save);
    for (QPushButton *next : {m_collect, m_save})
        setButtonRole(next, ButtonRole::Primary);
}

void BundlePage::makeStatus(QBoxLayout &layout)
{
    m_status = new Card(m_theme, {}, this);
    layout.addWidget(m_status);
    auto *line = new QHBoxLayout;
    line->setSpacing(m_theme.unit(1));
    m_mark = new GuideMarkView(m_theme, this);
    m_summary = new Label(m_theme, Label::Role::Body, {}, this);
    m_summary->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_summary->setMinimumWidth(1);
    m_summary->setObjectName(u"bundleSummary"_s);
    line->addWidget(m_mark, 0, Qt::AlignTop);
    line->addWidget(m_summary, 1);
    m_status->body()->addLayout(line);
    m_bar = new QProgressBar(this);
    m_bar->setObjectName(u"bundleBar"_s);
    m_bar->setAccessibleName(tr("Progress"));
    m_bar->setTextVisible(false);
    m_status->body()->addWidget(m_bar);
    m_form = new BundleForm(m_clusters, m_theme, this);
    m_options = new Fold(m_theme, tr("Options: %1").arg(m_form->rangeText()), this);
    m_options->button()->setObjectName(u"bundleOptions"_s);
    m_options->body()->addWidget(m_form);
    m_status->body()->addWidget(m_options);
    connect(m_options, &Fold::toggled, this, &BundlePage::refresh);

    m_warningsCard = new Card(m_theme, {}, this);
    m_warningsCard->setTone(Tone::Warning);
    m_warningsCard->body()->addWidget(new Label(m_theme, Label::Role::Body,
                                                tr("These lines may contain a secret that Rollcall does not know. Look "
                                                   "at them before you pass the archive on:")));
    m_warnings = new QPlainTextEdit(this);
    m_warnings->setObjectName(u"bundleWarnings"_s);
    m_warnings->setAccessibleName(tr("Text to look at before you pass the archive on"));
    m_warnings->setReadOnly(true);
    m_warnings->setTabChangesFocus(true);
    m_warningsCard->body()->addWidget(m_warnings);
    layout.addWidget(m_warningsCard);
    connect(&m_theme, &Theme::changed, this, [this] {
        if (isVisible())
            refresh();
    });
}

void BundlePage::showWarnings(const QStringList &warnings)
{
    m_warningsCard->setVisible(!warnings.isEmpty());
    m_warnings->setFont(m_theme.font(Theme::Text::Mono));
    m_warnings->setFixedHeight(m_theme.unit(2.5 + 2 * double(std::min<qsizetype>(warnings.size(), 4))));
    if (const QString text = words::visible(warnings.join(u'\n')); text != m_warnings->toPlainText())
        m_warnings->setPlainText(text);
}

void BundlePage::showCluster(ClusterKey cluster)
{
    if (m_cluster.set(cluster))
        m_report->forgetFile();
    m_form->setCluster(m_cluster);
    if (m_cluster.isOpen())
        m_bundles.prepare(m_cluster, m_form->options());
    refresh();
}

void BundlePage::entered()
{
    refresh();
    (m_collect->isVisible() ? m_collect : m_save->isVisible() ? m_save : m_open)->setFocus();
}

void BundlePage::reveal(const Link &link)
{
    if (link.to.isValid())
        setRange(link.from, link.to);
    else if (link.search == u"new")
        leaveSavedBundle();
}

void BundlePage::leaveSavedBundle()
{
    if (job() && job()->phase() == BundleJob::Phase::Finished)
        m_bundles.discard(m_cluster);
    showCluster(m_cluster);
    entered();
}

QWidget *BundlePage::filterField()
{
    return m_report->searchField();
}

void BundlePage::tick()
{
    m_form->tick();
}

void BundlePage::setRange(const QDateTime &from, const QDateTime &to)
{
    leaveSavedBundle();
    m_form->setRange(from, to);
    refresh();
}

void BundlePage::setSummary(GuideMark mark, const QString &text)
{
    m_mark->setVisible(mark != GuideMark::None);
    m_mark->setMark(mark);
    m_summary->setText(text);
    m_status->setVisible(!text.isEmpty());
}

void BundlePage::refresh()
{
    const BundleJob *const shown = job();
    const BundleJob::Phase phase = shown ? shown->phase() : BundleJob::Phase::Idle;
    const bool isIdle = shown && phase == BundleJob::Phase::Idle;
    const bool isBusy = phase == BundleJob::Phase::Collecting || phase == BundleJob::Phase::Writing;
    const bool isFinished = phase == BundleJob::Phase::Finished;
    m_open->setVisible(!isBusy);
    m_collect->setVisible(isIdle);
    m_cancel->setVisible(isBusy);
    m_save->setVisible(phase == BundleJob::Phase::Collected);
    m_again->setVisible(phase == BundleJob::Phase::Collected || isFinished);
    m_folder->setVisible(isFinished && !shown->result().output.isEmpty());
    m_bar->setVisible(isBusy);
    m_options->setVisible(isIdle);
    m_table->setVisible(isIdle ? m_options->isOpen() : phase == BundleJob::Phase::Collecting);
    m_report->setVisible(shown && !isIdle && phase != BundleJob::Phase::Collecting);
    m_body->setStretch(m_body->count() - 1, m_table->isHidden() && m_report->isHidden() ? 1 : 0);
    m_report->tabs()->setHidden(m_report->isHidden());
    m_title->setVisible(m_report->isHidden());
    m_title->setText(shown ? tr("Collect a bundle") : tr("Bundle"));
    if (m_report->isHidden())
        m_report->setContent({}, {});
    if (shown && phase != m_phase)
        m_report->forgetFile();
    showWarnings(shown ? shown->warnings() : QStringList());

    if (shown)
        showJob(*shown);
    else
        setSummary(GuideMark::None, m_cluster.isOpen()
                                        ? tr("Nothing can be collected here, because the cluster is not being watched.")
                                        : tr("No cluster is open. A bundle collects logs, figures and configurations "
                                             "of all nodes in one archive, without secrets."));
    if (std::exchange(m_phase, phase) == phase || !shown)
        return;
    if (phase != BundleJob::Phase::Collecting || !shown->items().empty()) // not "0 of 0"
        speech::say(*this, m_summary->text());
    // The button that had the focus is hidden now.
    for (QPushButton *next : {m_cancel, m_save, m_folder, m_collect}) {
        if (next->isVisible()) {
            next->setFocus();
            break;
        }
    }
}

void BundlePage::showJob(const BundleJob &job)
{
    const std::vector<BundleItem> &items = job.items();
    switch (job.phase()) {
    case BundleJob::Phase::Idle: {
        qint64 expected = 0;
        for (const BundleItem &item : items)
            expected += item.expectedBytes;
        m_items.setItems(items);
        const QString what = tr("One archive of all nodes for whoever helps you, without secrets.");
        setSummary(GuideMark::None,
                   expected > 0 ? what + u' ' + tr("About %1 before compression.").arg(bundleSize(expected)) : what);
        break;
    }
    case BundleJob::Phase::Collecting: {
        qint64 bytes = 0;
        for (const BundleItem &item : items)
            bytes += item.bytes;
        const auto done = static_cast<int>(std::ranges::count_if(items, hasEnded));
        m_items.setItems(items);
        m_bar->setRange(0, static_cast<int>(items.size()));
        m_bar->setValue(done);
        setSummary(GuideMark::Waiting, tr("Collecting: %1 of %n done, %2.", nullptr, static_cast<int>(items.size()))
                                           .arg(done)
                                           .arg(bundleSize(bytes)));
        break;
    }
    case BundleJob::Phase::Collected: {
        qint64 hidden = 0;
        for (const BundleFile &file : job.files())
            hidden += file.hidden.total();
        m_report->setContent(job.problems(), job.files());
        const QString collected = hidden > 0
                                      ? tr("Collected, but not saved yet. Secrets and personal details hidden: %1.")
                                            .arg(words::count(double(hidden)))
                                      : tr("Collected, but not saved yet. There was nothing to hide.");
        const QString gaps = gapsText(job);
        setSummary(job.warnings().isEmpty() && gaps.isEmpty() ? GuideMark::Good : GuideMark::Warning,
                   gaps.isEmpty() ? collected : QString(gaps + u'\n' + collected));
        break;
    }
    case BundleJob::Phase::Writing:
        m_bar->setRange(0, 0);
        m_report->setContent(job.problems(), job.files());
        setSummary(GuideMark::Waiting, tr("Writing the archive, and searching it for secrets…"));
        break;
    case BundleJob::Phase::Finished: {
        const BundleResult &result = job.result();
        m_report->setContent(result.problems, result.files);
        setSummary(result.output.isEmpty() ? GuideMark::Bad
                   : result.isComplete     ? GuideMark::Good
                                           : GuideMark::Warning,
                   resultText(job));
        break;
    }
    }
}

QString BundlePage::gapsText(const BundleJob &job)
{
    QStringList unreached;
    QStringList reasons;
    bool hasOthers = false;
    for (const BundleItem &item : job.items()) {
        if (item.name != u"machine") {
            hasOthers =
                hasOthers || item.state == BundleItem::State::Failed || item.state == BundleItem::State::Cancelled;
        } else if (item.state == BundleItem::State::Failed && item.bytes == 0) {
            unreached << item.node;
            reasons << item.reason;
        }
    }
    QStringList lacking;
    for (const BundleFile &file : job.files()) {
        if (file.status == BundleFile::Status::Ok || (unreached.contains(file.node) && file.source.startsWith(u"ssh ")))
            continue;
        lacking << Wording::plain(u"%1 (%2)"_s.arg(file.path, file.reason), 300);
        hasOthers = hasOthers || file.status == BundleFile::Status::Refused;
    }
    reasons.removeDuplicates();
    QStringList lines;
    if (!unreached.isEmpty())
        lines << tr("ssh failed on %n node(s): %1", nullptr, int(unreached.size()))
                     .arg(Wording::plain(reasons.join(u"; "), 300));
    const bool isUnexplained = job.phase() == BundleJob::Phase::Finished && lines.isEmpty();
    if ((hasOthers && !lacking.isEmpty()) || isUnexplained)
        lines << (lacking.size() == 1 ? tr("Missing or incomplete: %1").arg(lacking.front())
                                      : tr("%n part(s) are missing or incomplete.", nullptr, int(lacking.size())));
    return lines.join(u'\n');
}

QString BundlePage::resultText(const BundleJob &job)
{
    const BundleResult &result = job.result();
    if (result.output.isEmpty())
        return tr("Nothing was saved: %1").arg(Wording::plain(result.error.message, 600));
    const QString saved = tr("Saved as %1 (%2). None of the secrets that Rollcall knows is in it.")
                              .arg(Wording::plain(result.output, 300), bundleSize(result.size));
    return result.isComplete ? saved : QString(saved + u'\n' + gapsText(job));
}

void BundlePage::collect()
{
    const auto begin = [this, cluster = m_cluster] {
        if (!cluster.isOpen() || cluster != this->cluster())
            return;
        // Anew, because the time range ends now.
        m_bundles.prepare(m_cluster, m_form->options());
        BundleJob *prepared = job();
        if (prepared && prepared->phase() == BundleJob::Phase::Idle)
            prepared->collect();
    };
    const AgreementRequest request =
        m_form->options().asksHosts ? m_clusters.awaitedForHosts(m_cluster) : AgreementRequest{};
    if (request.agreements.empty())
        begin();
    else
        askForHosts(this, m_prompts, m_clusters, request, begin);
}

void BundlePage::save()
{
    m_prompts.askSaveFile(this, tr("Save Bundle"), proposedPath(m_clusters.state(m_cluster)->file->name),
                          [this, cluster = m_cluster](const QString &path) {
                              BundleJob *collected = m_bundles.of(cluster);
                              if (!path.isEmpty() && collected && collected->phase() == BundleJob::Phase::Collected)
                                  collected->write(path);
                          });
}

void BundlePage::startAgain()
{
    if (!job() || job()->phase() != BundleJob::Phase::Collected)
        return leaveSavedBundle();
    m_prompts.confirm(this,
                      {.title = tr("New Bundle"),
                       .text = tr("The collected bundle is not saved yet. Discard it?"),
                       .confirm = tr("&Discard"),
                       .typed = {},
                       .destroys = true},
                      [this, cluster = m_cluster] {
                          m_bundles.discard(cluster);
                          leaveSavedBundle();
                      });
}

void BundlePage::showFolder()
{
    if (const BundleJob *finished = job())
        QDesktopServices::openUrl(QUrl::fromLocalFile(QFileInfo(finished->result().output).absolutePath()));
}

} // namespace rollcall
