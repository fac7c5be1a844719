// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/models/bundle/BundleSessions.h"
#include "ui/models/bundle/BundleTables.h"
#include "ui/models/guide/GuideSheet.h"

class QBoxLayout;
class QPlainTextEdit;
class QProgressBar;

namespace rollcall {

class BundleForm;
class BundleReport;
class Card;
class Fold;
class GuideMarkView;
class Label;

/// Collects a troubleshooting bundle of one cluster: first the choices, then the progress, and then what was found and
/// hidden, before anything is saved.
class BundlePage final : public Page
{
    Q_OBJECT

public:
    /// `bundles` must outlive this page.
    BundlePage(const PageContext &context, BundleSessions &bundles, QWidget *parent = nullptr);

    QString id() const override { return QStringLiteral("bundle"); }
    QString title() const override { return tr("Bundle"); }
    QString keywords() const override { return tr("support packet, logs, troubleshooting, diagnostics, zip"); }
    /// A link with a time range, or with `new` as its search, leads to a new bundle of the cluster.
    void reveal(const Link &link) override;
    void showCluster(ClusterKey cluster) override;
    void entered() override;
    void tick() override;
    QWidget *filterField() override;

    /// Chooses the time range, such as that of an incident, if no bundle is being made.
    void setRange(const QDateTime &from, const QDateTime &to);

private:
    void makeHeader(QBoxLayout &layout);
    void makeStatus(QBoxLayout &layout);
    void showWarnings(const QStringList &warnings);
    /// Puts aside a bundle that is already saved.
    void leaveSavedBundle();
    void refresh();
    void showJob(const BundleJob &job);
    void setSummary(GuideMark mark, const QString &text);
    /// What could not be collected; empty if nothing failed.
    static QString gapsText(const BundleJob &job);
    static QString resultText(const BundleJob &job);
    void collect();
    void save();
    void startAgain();
    void showFolder();
    BundleJob *job() const { return m_bundles.of(m_cluster); }

    BundleSessions &m_bundles;
    BundleJob::Phase m_phase = BundleJob::Phase::Idle; ///< shown last
    BundleItemsModel m_items;

    Label *m_title = nullptr;
    Card *m_status = nullptr;
    Fold *m_options = nullptr;
    Card *m_warningsCard = nullptr;
    QPlainTextEdit *m_warnings = nullptr;
    QPushButton *m_open = nullptr;
    QPushButton *m_collect = nullptr;
    QPushButton *m_cancel = nullptr;
    QPushButton *m_save = nullptr;
    QPushButton *m_folder = nullptr;
    QPushButton *m_again = nullptr;
    GuideMarkView *m_mark = nullptr;
    Label *m_summary = nullptr;
    QProgressBar *m_bar = nullptr;
    BundleForm *m_form = nullptr;
    QBoxLayout *m_body = nullptr;
    Card *m_table = nullptr;
    BundleReport *m_report = nullptr;
};

} // namespace rollcall
