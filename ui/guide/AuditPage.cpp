// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/AuditPage.h"

#include "cluster/ProductProfile.h"
#include "health/model/SiteShape.h"
#include "platform/SavedFile.h"
#include "ui/guide/GuideSheetView.h"
#include "ui/guide/SheetColumn.h"
#include "ui/models/guide/GuideSections.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/GuideMarkView.h"
#include "ui/widgets/HostConsent.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/WrapLayout.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QPushButton>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

AuditPage::AuditPage(const PageContext &context, HostAccess *hosts, QWidget *parent)
    : Page(context, parent),
      m_hosts(hosts),
      m_export(makeButton(tr("&Export…"), u"auditExport"_s, {})),
      m_again(newButton(tr("Check Now"), u"auditAgain"_s, ButtonRole::Primary, this)),
      m_mark(new GuideMarkView(m_theme, this)),
      m_summary(new Label(m_theme, Label::Role::Title, {}, this)),
      m_subject(new Label(m_theme, Label::Role::Muted, {}, this)),
      m_sheet(new GuideSheetView(m_theme, this))
{
    m_subject->setObjectName(u"auditHeading"_s);
    m_summary->setObjectName(u"auditSummary"_s);
    m_sheet->setObjectName(u"auditSheet"_s);
    m_sheet->setAccessibleName(tr("Details"));
    auto *column = new SheetColumn(m_theme, this);
    makeBody()->addWidget(column);
    auto *line = new QHBoxLayout;
    column->top()->body()->addLayout(line);
    line->addWidget(m_mark);
    line->addWidget(m_summary);
    line->addStretch(1);
    line->addWidget(m_subject);
    column->sheets()->addWidget(m_sheet);
    column->buttons()->addWidget(m_export);
    column->buttons()->addStretch();
    column->buttons()->addWidget(m_again);
    connect(m_again, &QPushButton::clicked, this, [this] {
        Q_EMIT probeWanted();
        readHosts();
    });
    connect(&m_draft, &GuideDraft::changed, this, &AuditPage::showChecks);
    connect(m_export, &QPushButton::clicked, this, &AuditPage::exportChecks);
    connect(m_sheet, &GuideSheetView::actionWanted, this, &AuditPage::act);
    connect(m_sheet, &GuideSheetView::copyWanted, this, [this](const QString &command) {
        QGuiApplication::clipboard()->setText(command);
        Q_EMIT announced(tr("Copied the command."));
    });
}

void AuditPage::entered()
{
    // Some checks need settings that are not asked for all the time.
    if (m_cluster.isOpen() && m_clusters.whyNotAsked(m_cluster).isEmpty())
        m_clusters.probeNow(m_cluster, {});
    m_hostsRead = {};
    tick();
    (m_again->isHidden() ? static_cast<QWidget *>(m_sheet) : m_again)->setFocus();
}

void AuditPage::tick()
{
    for (QWidget *each : std::initializer_list<QWidget *>{m_export, m_again, m_mark})
        each->setVisible(m_cluster.isOpen());
    if (!m_cluster.isOpen()) {
        m_subject->setText(title());
        m_summary->setText(tr("No cluster is open"));
        m_sheet->setSections({{.rows = {{.id = u"file"_s, .actions = {{u"open"_s, tr("Open a Cluster…")}}}}}});
        return;
    }
    m_draft.setState(m_cluster, m_clusters.state(m_cluster));
    m_draft.setProcedure(GuideDraft::Audit);
    if (!m_draft.state()->isFirstSweep && std::exchange(m_hostsRead, cluster()) != m_cluster)
        readHosts();
}

void AuditPage::showChecks()
{
    if (!m_draft.isAudit() || !m_cluster.isOpen())
        return;
    m_subject->setText(title() + u" – " + Wording::plain(m_draft.state()->file->name, 80));
    const auto has = [this](Check::Result result) {
        return std::ranges::count(m_draft.checks(), result, &Check::result) > 0;
    };
    const bool isEarly = m_draft.isChecking() || m_draft.state()->isFirstSweep;
    const bool isWhole = profileOf(m_draft.state()->file->product).hasSettingsAudit;
    m_mark->setMark(isEarly                                   ? GuideMark::Waiting
                    : has(Check::Result::Fail)                ? GuideMark::Bad
                    : has(Check::Result::Warn)                ? GuideMark::Warning
                    : has(Check::Result::Unknown) || !isWhole ? GuideMark::Unknown
                                                              : GuideMark::Good);
    const QString ofOne = has(Check::Result::Fail) ? tr("This server fails some checks.")
                          : has(Check::Result::Warn) || has(Check::Result::Unknown)
                              ? tr("No check for a single server failed, but some need a look.")
                              : tr("All checks for a single server passed.");
    m_summary->setText(isEarly                            ? m_draft.objection()
                       : isSingleServer(*m_draft.state()) ? ofOne
                       : has(Check::Result::Fail)         ? tr("This cluster is not ready for high availability.")
                       : has(Check::Result::Warn) || has(Check::Result::Unknown)
                           ? tr("No check for high availability failed, but some need a look.")
                       : !isWhole
                           ? tr("The general checks passed. This product's settings and storage were not checked.")
                           : tr("This cluster is ready for high availability."));
    m_sheet->setSections(guide_sections::plan(m_draft));
}

void AuditPage::act(const QString &action, const QString &row)
{
    if (!m_cluster.isOpen())
        Q_EMIT openWanted();
    else if (action == "output"_L1)
        Q_EMIT announced(m_draft.addOutput(row, m_sheet->fieldText(row)));
    else if (const AgreementRequest request = m_clusters.awaitedForHosts(m_cluster); !request.agreements.empty())
        askForHosts(this, m_prompts, m_clusters, request, [this] { readHosts(); });
    else
        readHosts();
}

void AuditPage::readHosts()
{
    if (m_hosts)
        m_draft.readHosts(*m_hosts);
}

void AuditPage::exportChecks()
{
    m_prompts.askSaveFile(this, title(), u"audit.md"_s, [this, markdown = m_draft.markdown()](const QString &path) {
        if (path.isEmpty())
            return;
        if (const Result<void> saved = savePrivateFile(path, markdown.toUtf8()); !saved)
            m_prompts.showError(this, tr("Cannot write the file"), tr("%1: %2").arg(path, saved.error().message), {});
        else
            Q_EMIT announced(tr("Wrote %1").arg(path));
    });
}

} // namespace rollcall
