// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/ConnectionTestDialog.h"

#include "ui/dialogs/DialogLayout.h"
#include "ui/help/Help.h"
#include "ui/setup/ConnectionReportView.h"
#include "ui/widgets/ScrollArea.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/WrappedLabel.h"

#include <QDialogButtonBox>
#include <QPushButton>
#include <QScreen>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

using Remedy = ConnectionReport::Remedy;

ConnectionTestDialog::ConnectionTestDialog(const Theme &theme, const SetupMeans &means, const ClusterFile &file,
                                           TargetId target, QWidget *parent, Typed typed)
    : QDialog(parent),
      m_means(means),
      m_typed(std::move(typed)),
      m_file(file),
      m_target(target),
      m_status(setupParts::paragraph()),
      m_view(new ConnectionReportView(theme, false))
{
    setObjectName(u"connectionTest"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Connection test"));
    offerHelp(*this, u"add-cluster"_s);
    m_status->setFont(theme.font(Theme::Text::Title, true));
    auto *area = new ScrollArea;
    QVBoxLayout *column = addDialogCard(theme, *area->body());
    column->addWidget(m_status);
    column->addWidget(m_view);
    column->addStretch(1);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    QPushButton *again = setupParts::button(tr("Try &Again"), "again");
    buttons->addButton(again, QDialogButtonBox::ActionRole);
    QVBoxLayout *outer = newDialogColumn(theme, this);
    outer->addWidget(area);
    outer->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(again, &QPushButton::clicked, this, &ConnectionTestDialog::start);
    connect(m_view, &ConnectionReportView::remedyAccepted, this, &ConnectionTestDialog::acceptRemedy);
    resize(QSize(theme.unit(90), theme.unit(54)).boundedTo(screen()->availableSize() * 0.9));
    start();
}

void ConnectionTestDialog::start()
{
    m_test.reset();
    m_login.reset();
    m_view->setReport({});
    speech::setStatus(*m_status, tr("Testing %1…").arg(m_file.targetName(m_target)));
    m_route = std::make_unique<JumpRoute>(m_means, m_file.isProxy(m_target) ? QString() : m_file.jumpHost);
    connect(m_route.get(), &JumpRoute::settled, this, &ConnectionTestDialog::runTest);
}

void ConnectionTestDialog::runTest()
{
    // A copy, because nothing is stored until the file is saved.
    Agreements agreed = m_means.agreements ? *m_means.agreements : Agreements();
    if (m_typed)
        agreed.agreeForThisRun(m_typed(agreed));
    SetupMeans means = m_means;
    means.agreements = &agreed; // the test copies them
    m_test = std::make_unique<ConnectionTest>(means, m_file, m_target, *m_route, m_isAgreed);
    connect(m_test.get(), &ConnectionTest::changed, this, &ConnectionTestDialog::refresh);
}

void ConnectionTestDialog::refresh()
{
    ConnectionReport report = m_test->report();
    if (report.remedy == Remedy::UseCertifiedName) {
        report.remedy = Remedy::None;
        report.advice = tr("If that name is yours, put it in the node's URL and this address in connectTo.");
    }
    const TargetSettings settings = m_file.settings(m_target);
    if (!m_login && m_test->isFinished() && !report.hasFailed() && settings.isNode() && !settings.ssh.isEmpty()) {
        m_login = std::make_unique<LoginTest>(m_means, std::vector{machineOf(settings, m_file.jumpHost)});
        connect(m_login.get(), &LoginTest::finished, this, &ConnectionTestDialog::refresh);
    }
    if (m_login && m_login->isFinished()) {
        auto lines = report.lines;
        lines.push_back(m_login->report().lines.back());
        if (m_login->report().hasFailed())
            report = m_login->report();
        report.lines = lines;
    }
    m_view->setReport(report);
    if (!m_test->isFinished() || (m_login && !m_login->isFinished()))
        return;
    const QString outcome = report.hasFailed() ? tr("The test of %1 stopped") : tr("%1 is reachable");
    speech::setStatus(*m_status, outcome.arg(m_file.targetName(m_target)));
    speech::say(*this, speech::textIn(*m_view));
}

void ConnectionTestDialog::acceptRemedy()
{
    const ConnectionReport report = m_login ? m_login->report() : m_test->report();
    if (report.remedy == Remedy::AddServers) {
        accept();
        Q_EMIT serversWanted(report.servers);
        return;
    }
    if (!m_login)
        m_isAgreed = report.remedy == Remedy::SendSecret; // another key is another destination
    if (report.remedy == Remedy::AcceptHostKey) {
        if (const Result<void> kept = m_login ? m_login->acceptHostKeys() : m_route->acceptHostKey(); !kept)
            return speech::setStatus(*m_status, kept.error().message);
    } else if (report.remedy == Remedy::TrustCertificate) {
        TlsSettings tls = m_file.settings(m_target).tls;
        tls.pin = report.pin;
        if (m_file.isProxy(m_target))
            m_file.tls = tls;
        else
            m_file.nodes[m_target.index()].tls = tls;
        Q_EMIT pinAccepted(report.pin);
    }
    start();
}

} // namespace rollcall
