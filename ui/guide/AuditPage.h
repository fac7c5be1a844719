// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/models/guide/GuideDraft.h"

namespace rollcall {

class GuideMarkView;
class GuideSheetView;
class Label;

/// Whether a cluster is ready for high availability: failures first, then warnings and what is unknown.
class AuditPage final : public Page
{
    Q_OBJECT

public:
    /// `hosts` must outlive the page; null: no host is asked.
    AuditPage(const PageContext &context, HostAccess *hosts, QWidget *parent = nullptr);

    QString id() const override { return QStringLiteral("audit"); }
    QString title() const override { return tr("Audit"); }
    QString keywords() const override { return tr("Check for high availability"); }
    void entered() override;
    void tick() override;

private:
    void showChecks();
    void act(const QString &action, const QString &row);
    void readHosts();
    void exportChecks();

    HostAccess *m_hosts;
    GuideDraft m_draft;
    ClusterKey m_hostsRead;
    QPushButton *m_export;
    QPushButton *m_again;
    GuideMarkView *m_mark;
    Label *m_summary;
    Label *m_subject;
    GuideSheetView *m_sheet;
};

} // namespace rollcall
