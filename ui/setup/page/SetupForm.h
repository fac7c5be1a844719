// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "setup/CanaryConnectionTest.h"
#include "setup/ConnectionTest.h"
#include "setup/JumpRoute.h"
#include "setup/LoginTest.h"
#include "ui/models/setup/ClusterChange.h"
#include "ui/widgets/Label.h"

#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace rollcall {

class CodeBlock;
class Fold;
class ConnectionReportView;

/// What an open row of the Setup page asks for. It tests what was entered, and saves it if the test passes.
class SetupForm : public QWidget
{
    Q_OBJECT

public:
    struct Parts
    {
        const Theme &theme;
        const SetupMeans &means;
        ClusterStatePtr state;
        std::shared_ptr<ClusterChange> change; ///< of a file that could be read
        QString found;                         ///< see SetupRow
    };

    void submit();

Q_SIGNALS:
    void saved();

protected:
    /// `action` is the text of its button.
    SetupForm(const Parts &parts, const QString &action);

    /// Writes the fields into the change. Returns what is wrong with them, or nothing.
    virtual QString apply() = 0;
    /// Calls one of testTargets() and testLogins().
    virtual void test(const ClusterFile &file) = 0;
    /// What the user has read in the form, and agrees to by saving.
    virtual std::vector<Agreement> agreements(const ClusterFile &) const { return {}; }
    /// Lets the form leave out what it shows already, or cannot offer.
    virtual void adapt(ConnectionReport &) const {}
    /// For remedies other than host keys. The test is repeated afterwards.
    virtual void takeRemedy(const ConnectionReport &) {}
    /// After a test without a fault.
    virtual void passed() { save(SecretVault::Place::Keychain); }

    /// One after the other, so that a wrong password counts once. Without any, it saves at once.
    void testTargets(const ClusterFile &file, std::vector<TargetId> targets);
    /// Tests that node, and then lets the canary post there.
    void testCanary(const ClusterFile &file, TargetId node);
    void testLogins(std::unique_ptr<LoginTest> logins);

    const ClusterFile &before() const { return m_change->before().value(); }
    Label *addText(const QString &text, Label::Role role = Label::Role::Body);
    QLineEdit *addField(const QString &label, const QString &name, const QString &text = {}, const QString &hint = {});
    /// Later fields and rows go into this fold, which opens as soon as one of them has a text.
    void foldFields(const QString &title);
    void addRow(QWidget *row);
    /// With a button that copies it.
    CodeBlock *newCode(const QString &code);
    /// Drops the running test and its outcome, which are about what was entered before.
    virtual void forgetTest();
    void tell(const QString &text, std::optional<Tone> tone = {});
    void keyPressEvent(QKeyEvent *event) override;

    const Theme &m_theme;
    const SetupMeans &m_means;
    std::shared_ptr<ClusterChange> m_change;
    QVBoxLayout *m_body;
    QPushButton *m_submit;

private:
    std::optional<ClusterFile> entered();
    void testNext();
    void take(ConnectionReport report);
    void acceptRemedy();
    void save(SecretVault::Place place);

    QFormLayout *m_fields = nullptr;
    Fold *m_fold = nullptr;
    Label *m_status;
    ConnectionReportView *m_view;
    QPushButton *m_anyway;
    QPushButton *m_inMemory;
    bool m_isSaving = false;
    ClusterFile m_tested;
    std::vector<TargetId> m_targets; ///< the first is being tested
    ConnectionReport m_report;
    std::unique_ptr<JumpRoute> m_route;
    std::unique_ptr<ConnectionTest> m_test;
    std::unique_ptr<LoginTest> m_logins;
    TargetId m_canaryNode; ///< invalid: no test post is due
    std::unique_ptr<CanaryConnectionTest> m_canaryTest;
};

} // namespace rollcall
