// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/page/SetupForm.h"

#include "base/PlainText.h"
#include "trust/Agreements.h"
#include "trust/OwnChange.h"
#include "ui/dialogs/DialogLayout.h"
#include "ui/models/Words.h"
#include "ui/setup/ConnectionReportView.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/CodeBlock.h"
#include "ui/widgets/Fold.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/WrapLayout.h"

#include <QCheckBox>
#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>

using namespace Qt::StringLiterals;

namespace rollcall {

SetupForm::SetupForm(const Parts &parts, const QString &action)
    : m_theme(parts.theme),
      m_means(parts.means),
      m_change(parts.change),
      m_body(new QVBoxLayout),
      m_submit(newButton(action, u"submit"_s, ButtonRole::Primary)),
      m_status(new Label(m_theme)),
      m_view(new ConnectionReportView(m_theme, false)),
      m_anyway(newButton(tr("Save Anyway"), u"saveAnyway"_s)),
      m_inMemory(newButton(tr("Keep in &Memory"), u"keep"_s))
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(m_theme.unit());
    column->addLayout(m_body);
    column->addWidget(m_status);
    column->addWidget(m_view);
    auto *buttons = new WrapLayout;
    buttons->setSpacing(m_theme.unit());
    column->addLayout(buttons);
    for (QPushButton *button : {m_submit, m_anyway, m_inMemory})
        buttons->addWidget(button);
    buttons->addStretch();
    connect(m_submit, &QPushButton::clicked, this, &SetupForm::submit);
    connect(m_anyway, &QPushButton::clicked, this, [this] { save(SecretVault::Place::Keychain); });
    connect(m_inMemory, &QPushButton::clicked, this, [this] { save(SecretVault::Place::Memory); });
    connect(m_view, &ConnectionReportView::remedyAccepted, this, &SetupForm::acceptRemedy);
    SetupForm::forgetTest();
}

Label *SetupForm::addText(const QString &text, Label::Role role)
{
    auto *label = new Label(m_theme, role, text);
    m_body->addWidget(label);
    m_fields = nullptr; // later fields go below it
    return label;
}

QLineEdit *SetupForm::addField(const QString &label, const QString &name, const QString &text, const QString &hint)
{
    if (!m_fields)
        m_body->addLayout(m_fields = newDialogForm(m_theme));
    auto *field = new QLineEdit(text);
    field->setObjectName(name);
    field->setPlaceholderText(hint);
    m_fields->addRow(label, field);
    if (Fold *fold = m_fold) {
        fold->setOpen(fold->isOpen() || !text.isEmpty());
        connect(field, &QLineEdit::textChanged, fold, [fold] { fold->setOpen(true); });
    }
    return field;
}

void SetupForm::foldFields(const QString &title)
{
    m_body->addWidget(m_fold = new Fold(m_theme, title));
    m_fold->body()->addLayout(m_fields = newDialogForm(m_theme));
}

void SetupForm::addRow(QWidget *row)
{
    m_fields->addRow(row);
}

CodeBlock *SetupForm::newCode(const QString &code)
{
    auto *block = new CodeBlock(m_theme, code);
    block->setAccessibleName(tr("Commands"));
    block->addCopyButton(tr("Copy"));
    connect(block, &CodeBlock::copyWanted, this,
            [](const QString &text) { QGuiApplication::clipboard()->setText(text); });
    return block;
}

void SetupForm::keyPressEvent(QKeyEvent *event)
{
    auto *button = qobject_cast<QPushButton *>(focusWidget());
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        QWidget::keyPressEvent(event);
    else if (!event->isAutoRepeat()) // the key that opened the row must not agree as well
        (button ? button : m_submit)->click();
}

void SetupForm::tell(const QString &text, std::optional<Tone> tone)
{
    m_status->setTone(tone);
    m_status->show();
    speech::setStatus(*m_status, words::capital(plainText(text, 400)));
}

void SetupForm::forgetTest()
{
    m_test.reset();
    m_canaryTest.reset();
    m_canaryNode = {};
    m_route.reset();
    m_logins.reset();
    for (QWidget *part : QWidgetList{m_status, m_view, m_anyway, m_inMemory}) {
        if (part->isAncestorOf(focusWidget()))
            m_submit->setFocus();
        part->hide();
    }
}

std::optional<ClusterFile> SetupForm::entered()
{
    if (m_isSaving)
        return std::nullopt;
    forgetTest();
    m_change->restart();
    const QString fault = apply();
    const Result<ClusterFile> file = fault.isEmpty() ? m_change->after() : Error{{}, fault};
    if (file)
        return file.value();
    tell(file.error().message, Tone::Critical);
    return std::nullopt;
}

void SetupForm::submit()
{
    for (const QLineEdit *field : findChildren<QLineEdit *>())
        connect(field, &QLineEdit::textEdited, this, &SetupForm::forgetTest, Qt::UniqueConnection);
    for (const QCheckBox *box : findChildren<QCheckBox *>())
        connect(box, &QCheckBox::clicked, this, &SetupForm::forgetTest, Qt::UniqueConnection);
    if (const std::optional<ClusterFile> file = entered()) {
        tell(tr("Testing…"));
        test(*file);
    }
}

void SetupForm::testTargets(const ClusterFile &file, std::vector<TargetId> targets)
{
    m_tested = file;
    m_targets = std::move(targets);
    const bool isDirect = m_targets.empty() || file.isProxy(m_targets.front());
    m_route = std::make_unique<JumpRoute>(m_means, isDirect ? QString() : file.jumpHost);
    connect(
        m_route.get(), &JumpRoute::settled, this,
        [this] {
            if (m_route && m_route->isSettled())
                testNext();
        },
        Qt::QueuedConnection);
}

void SetupForm::testCanary(const ClusterFile &file, TargetId node)
{
    m_canaryNode = node;
    testTargets(file, {node});
}

void SetupForm::testNext()
{
    if (m_targets.empty() && !m_canaryNode.isValid())
        return passed();
    // A copy, because nothing is stored until the file is saved.
    Agreements agreed = m_means.agreements ? *m_means.agreements : Agreements();
    agreed.agreeForThisRun(agreementsOfOwnChange(agreed, &before(), m_tested));
    SetupMeans means = m_means;
    means.agreements = &agreed;
    means.secrets.keychain = m_change.get();
    if (m_targets.empty()) {
        m_canaryTest =
            std::make_unique<CanaryConnectionTest>(means, m_tested, std::exchange(m_canaryNode, {}), *m_route);
        connect(
            m_canaryTest.get(), &CanaryConnectionTest::finished, this,
            [this] {
                if (m_canaryTest && !m_canaryTest->report().lines.empty())
                    take(m_canaryTest->report());
            },
            Qt::QueuedConnection);
        return;
    }
    m_test = std::make_unique<ConnectionTest>(means, m_tested, m_targets.front(), *m_route, false);
    connect(
        m_test.get(), &ConnectionTest::changed, this,
        [this] {
            if (m_test && m_test->isFinished())
                take(std::exchange(m_test, nullptr)->report());
        },
        Qt::QueuedConnection);
}

void SetupForm::testLogins(std::unique_ptr<LoginTest> logins)
{
    m_targets.clear();
    m_logins = std::move(logins);
    connect(
        m_logins.get(), &LoginTest::finished, this,
        [this] {
            if (m_logins && m_logins->isFinished())
                take(m_logins->report());
        },
        Qt::QueuedConnection);
}

void SetupForm::take(ConnectionReport report)
{
    using Offer = ConnectionReport::Remedy;
    // Posting needs none of the rights to read settings.
    const bool mayPost =
        m_canaryNode.isValid() && report.hasFailed() && report.lines.back().step == ConnectionReport::Step::Rights;
    if (mayPost || (!report.hasFailed() && report.remedy == Offer::None)) {
        if (!m_targets.empty())
            m_targets.erase(m_targets.begin());
        return testNext();
    }
    if (report.remedy == Offer::SendSecret || report.remedy == Offer::UseCertifiedName)
        report.remedy = Offer::None;
    if (!m_targets.empty()) // the steps that passed would push the rest out of sight
        report.lines = {report.lines.back()};
    adapt(report);
    m_view->setReport(m_report = report);
    m_view->show();
    m_anyway->show();
    if (!m_targets.empty() && report.hasFailed())
        tell(tr("The test of %1 stopped").arg(m_tested.settings(m_targets.front()).url.authority()), Tone::Critical);
    else
        tell(tr("Not saved yet"));
    speech::say(*this, speech::textIn(*m_view));
}

void SetupForm::acceptRemedy()
{
    if (m_report.remedy != ConnectionReport::Remedy::AcceptHostKey)
        takeRemedy(m_report);
    else if (const Result<void> kept = m_logins ? m_logins->acceptHostKeys() : m_route->acceptHostKey(); !kept)
        return tell(kept.error().message, Tone::Critical);
    submit();
}

void SetupForm::save(SecretVault::Place place)
{
    const std::optional<ClusterFile> file = entered();
    if (!file)
        return;
    m_isSaving = true;
    tell(tr("Saving…"));
    m_change->save(place, agreements(*file), [this](const Result<void> &result) {
        m_isSaving = result.ok();
        if (result) {
            Q_EMIT saved();
            return;
        }
        tell(tr("Not stored: %1").arg(result.error().message), Tone::Critical);
        m_inMemory->setVisible(result.error().code == u"keychain");
    });
}

} // namespace rollcall
