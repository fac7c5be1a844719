// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/page/SetupPage.h"

#include "health/wording/CoverageWording.h"
#include "health/wording/summary/Coverage.h"
#include "ui/alerts/ChannelSettings.h"
#include "ui/models/Words.h"
#include "ui/setup/page/HostsForm.h"
#include "ui/setup/page/MissingSecretsCard.h"
#include "ui/setup/page/RecorderForm.h"
#include "ui/setup/page/ServerForms.h"
#include "ui/setup/page/SetupRowView.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/ScrollArea.h"
#include "ui/widgets/Speech.h"

#include <QEvent>
#include <QPointer>
#include <QScrollBar>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace rollcall {

SetupPage::SetupPage(const PageContext &context, QSettings &settings, const SetupMeans *means, ClusterSecrets *secrets,
                     Notifications *notifications)
    : Page(context),
      m_means(means),
      m_secrets(secrets),
      m_notifications(notifications),
      m_progress(std::make_unique<SetupProgress>(m_clusters, settings, means))
{
    connect(&m_clusters, &OpenClusters::changed, this, [this] {
        if (isVisible())
            tick();
    });
    connect(m_progress.get(), &SetupProgress::changed, this, &SetupPage::progressed);
    if (secrets)
        connect(&secrets->vault(), &SecretVault::changed, m_progress.get(), &SetupProgress::renewRecorders);
}

QString SetupPage::keywords() const
{
    return tr("token, canary, access log, metrics, proxy, database, PostgreSQL, ssh, alerts, channels, chat, Slack, "
              "e-mail, webhook, "
              "heartbeat, recorder, secrets, not checked");
}

void SetupPage::build()
{
    (new QVBoxLayout(this))->addWidget(m_area = new ScrollArea);
    layout()->setContentsMargins({});
    // The last row can grow before there is room to scroll to it.
    connect(m_area->verticalScrollBar(), &QScrollBar::rangeChanged, this, &SetupPage::revealOpenRow,
            Qt::QueuedConnection);
    auto *sheet = new QWidget;
    const auto fit = [this, sheet] { sheet->setMaximumWidth(m_theme.proseWidth()); };
    connect(&m_theme, &Theme::changed, this, fit);
    fit();
    auto *centre = new QHBoxLayout;
    centre->setContentsMargins(QMargins() + m_theme.gap());
    centre->addWidget(sheet);
    m_area->body()->addLayout(centre);
    auto *column = new QVBoxLayout(sheet);
    column->setContentsMargins({});
    column->setSpacing(m_theme.gap());
    if (m_secrets) {
        column->addWidget(m_missing = new MissingSecretsCard(m_theme, *m_secrets));
        for (const auto signal : {&SecretVault::wanted, &SecretVault::changed})
            connect(&m_secrets->vault(), signal, this, &SetupPage::showSecrets, Qt::QueuedConnection);
        connect(
            &m_secrets->vault(), &SecretVault::changed, this,
            [this] {
                if (isVisible() && m_cluster.isOpen())
                    m_clusters.probeNow(m_cluster, {});
            },
            Qt::QueuedConnection);
    }
    auto *sight = new Card(m_theme, tr("What Rollcall can see"));
    sight->titleLabel()->setRole(Label::Role::Heading);
    sight->body()->addWidget(m_intro = new Label(m_theme, Label::Role::Muted));
    sight->body()->addWidget(m_new = newButton(tr("Add Your Cluster…"), u"setupNew"_s, ButtonRole::Primary), 0,
                             Qt::AlignLeft);
    connect(m_new, &QPushButton::clicked, this, &SetupPage::newWanted);
    column->addWidget(sight);
    column->addWidget(m_away = new Card(m_theme, tr("When you are away")));
    for (int kind = 0; kind <= int(SetupRow::Kind::Recorder); ++kind)
        addRow(kind < int(SetupRow::Kind::Alerts) ? *sight : *m_away);
    column->addWidget(m_gaps = new Label(m_theme, Label::Role::Muted));
    m_gaps->setObjectName(u"gaps"_s);
    m_gaps->setContentsMargins(m_theme.padding(), 0, m_theme.padding(), 0);
    column->addStretch(1);
    m_area->show(); // now, so that a row can take the focus
}

void SetupPage::addRow(Card &card)
{
    SetupRowView *view = m_rows.emplace_back(new SetupRowView(m_theme));
    card.body()->addWidget(view);
    view->installEventFilter(this);
    connect(view, &SetupRowView::openWanted, this, [this, view](bool usesFound) { open(*view, usesFound); });
    connect(view, &SetupRowView::declineWanted, this, [this, view] {
        if (view == m_open)
            takeEscape();
        m_progress->decline(m_cluster, view->row(), true);
        focusNext();
    });
}

bool SetupPage::isEditable() const
{
    return m_means && m_secrets && m_cluster.isOpen() && !m_clusters.path(m_cluster).isEmpty();
}

Badge SetupPage::badge(const std::vector<ClusterKey> &clusters) const
{
    if (m_clusters.path(clusters.front()).isEmpty())
        return {title()};
    const std::vector<SetupRow> rows = m_progress->rows(clusters.front());
    return {tr("Setup: %1 of %2").arg(std::ranges::count_if(rows, &SetupRow::isSettled)).arg(rows.size())};
}

QStringList SetupPage::declined(ClusterKey cluster) const
{
    return m_progress->declined(cluster);
}

void SetupPage::showCluster(ClusterKey cluster)
{
    if (m_cluster.set(cluster))
        takeEscape();
}

void SetupPage::entered()
{
    if (!m_area)
        build();
    if (m_cluster.isOpen())
        m_progress->renew(m_cluster);
    showSecrets();
    tick();
    focusNext();
}

void SetupPage::showSecrets()
{
    if (!m_missing)
        return;
    const bool hadFocus = m_missing->isAncestorOf(window()->focusWidget());
    m_missing->showCluster(m_cluster, m_cluster.isOpen() ? *m_cluster.state()->file : ClusterFile());
    if (hadFocus && !qobject_cast<QLineEdit *>(window()->focusWidget()))
        focusNext();
}

void SetupPage::focusNext()
{
    const auto next = isEditable() ? SetupRow::next(m_progress->rows(m_cluster)) : std::nullopt;
    QWidget *target = m_missing ? m_missing->findChild<QLineEdit *>() : nullptr;
    if (!target)
        target = !isEditable() ? m_new : (m_open ? m_open : m_rows[next ? std::size_t(*next) : 0])->action();
    target->setFocus(Qt::TabFocusReason);
}

void SetupPage::reveal(const Link &link)
{
    for (SetupRowView *view : m_rows) {
        if (isEditable() && !view->isHidden() && view != m_open && view->row().id() == link.search)
            open(*view, false);
    }
}

void SetupPage::tick()
{
    if (!m_area)
        return;
    const ClusterStatePtr state = m_cluster.state();
    if (isEditable() && !state->isPaused)
        m_progress->testLogins(m_cluster);
    m_intro->setText(isEditable() ? tr("Each row is optional, and is tested when you save it.")
                                  : tr("Add a cluster of your own to set it up here."));
    m_new->setVisible(!isEditable());
    m_away->setVisible(state != nullptr);
    m_gaps->setText(state ? gapsLine(words::wording(), *state, SetupRow::wantedCoverage(*state, declined(m_cluster)))
                          : QString());
    const std::vector<SetupRow> rows = state ? m_progress->rows(m_cluster) : std::vector<SetupRow>();
    const auto next =
        m_open || (m_missing && m_missing->findChild<QLineEdit *>()) ? std::nullopt : SetupRow::next(rows);
    for (std::size_t kind = 0; kind < m_rows.size(); ++kind) {
        const auto row = std::ranges::find(rows, SetupRow::Kind(kind), &SetupRow::kind);
        if (row != rows.end())
            m_rows[kind]->setRow(*row, *state->file, isEditable(), row->kind == next);
        m_rows[kind]->setVisible(row != rows.end());
    }
}

bool SetupPage::takeEscape()
{
    if (!m_open)
        return false;
    std::exchange(m_open, nullptr)->setForm(nullptr);
    tick();
    return true;
}

void SetupPage::open(SetupRowView &view, bool usesFound)
{
    const SetupRow row = view.row(); // as the user saw it
    const bool wasOpen = m_open == &view;
    takeEscape();
    if (wasOpen)
        return;
    const auto differs = [](const Node &node) { return node.token || node.login || !node.product.isEmpty(); };
    if (row.awaitsConsent) {
        Q_EMIT agreementWanted(m_cluster);
    } else if (row.kind == SetupRow::Kind::Nodes || (row.kind == SetupRow::Kind::Credential &&
                                                     std::ranges::any_of(m_cluster.state()->file->nodes, differs))) {
        Q_EMIT editWanted(m_cluster);
    } else if (QWidget *opened = newForm(row)) {
        m_open = &view;
        view.setForm(opened);
        speech::say(*this, speech::textIn(*opened)); // it tells what saving agrees to
        tick();
        if (auto *form = qobject_cast<SetupForm *>(opened)) {
            connect(
                form, &SetupForm::saved, this,
                [this, row, alive = QPointer(form)] {
                    if (alive)
                        finish(row);
                },
                Qt::QueuedConnection);
            if (usesFound)
                form->submit();
        }
    }
}

QWidget *SetupPage::newForm(const SetupRow &row)
{
    using Kind = SetupRow::Kind;
    const SetupForm::Parts parts{m_theme, *m_means, m_cluster.state(),
                                 std::make_shared<ClusterChange>(m_clusters, *m_secrets, m_cluster), row.found};
    const QString path = m_clusters.path(m_cluster);
    if (!parts.change->before()) {
        m_prompts.showError(this, tr("Cannot read the cluster file"),
                            tr("%1: %2").arg(path, parts.change->before().error().message), {});
        return nullptr;
    }
    switch (row.kind) {
    case Kind::Credential:
        return newTokenForm(parts);
    case Kind::Canary:
        return newCanaryForm(parts);
    case Kind::Metrics:
    case Kind::Goroutines:
        return newMetricsForm(parts);
    case Kind::Proxy:
        return newProxyForm(parts);
    case Kind::Database:
        return newDatabaseForm(parts);
    case Kind::Hosts:
        return newHostsForm(parts);
    case Kind::Recorder: {
        auto *form = new RecorderForm(parts, path, m_progress->recorderNotePath(m_cluster));
        connect(form, &RecorderForm::prepared, this, [this] { m_progress->renew(m_cluster, Kind::Recorder); });
        return form;
    }
    case Kind::Alerts: {
        auto *channels = new ChannelSettings(m_theme, m_clusters, m_prompts, *m_secrets, m_notifications);
        channels->showCluster(m_cluster);
        return channels;
    }
    case Kind::Nodes:
        break;
    }
    return nullptr;
}

void SetupPage::finish(const SetupRow &row)
{
    m_progress->renew(m_cluster, row.kind);
    m_progress->decline(m_cluster, row, false);
    m_clusters.probeNow(m_cluster, {});
    showSecrets();
    takeEscape();
    if (isVisible())
        focusNext();
    speech::say(*this, tr("Saved: %1").arg(row.title(*m_cluster.state()->file)));
}

void SetupPage::revealOpenRow()
{
    if (m_open && m_open->height() < m_area->height())
        m_area->ensureWidgetVisible(m_open, 0, m_theme.gap());
}

bool SetupPage::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_open && event->type() == QEvent::Resize)
        QTimer::singleShot(0, this, &SetupPage::revealOpenRow);
    return false;
}

} // namespace rollcall
