// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "setup/recorder/RecorderMachine.h"
#include "ui/setup/page/SetupForm.h"
#include "ui/widgets/ButtonRole.h"

#include <QCheckBox>

namespace rollcall {

class Fold;
class WrapLayout;

/// Looks at a machine, shows what would be copied there, and then prepares, updates or removes its recorder. It can
/// also just connect to one that exists.
class RecorderForm final : public SetupForm
{
    Q_OBJECT

public:
    /// `path`: of the cluster file. `notePath`: of its RecorderNote.
    RecorderForm(const Parts &parts, QString path, QString notePath);

Q_SIGNALS:
    /// The recorder has changed, and the form stays open.
    void prepared();

private:
    RecorderPlace place() const;
    bool isOwn() const { return m_note && m_note->place.isSameService(place()); }
    QString apply() override;
    void test(const ClusterFile &file) override;
    void passed() override;
    std::vector<Agreement> agreements(const ClusterFile &file) const override;

    void startOver();
    void noteStanding(bool isVerified);
    void offerChoices();
    void readSecrets();
    void review();
    void listCopies();
    void prepare();
    void verify();
    void offerRemoval();
    void remove();

    /// Replaces the lines and buttons below the fields.
    void beginStep(bool isEditable);
    void showBusy(const QString &text);
    void showFailure(const QString &text);
    void addLine(const QString &text, std::optional<Tone> mark = {});
    void offer(const QString &text, const QString &name, const std::function<void()> &act,
               ButtonRole role = ButtonRole::Plain);

    ClusterStatePtr m_state;
    QString m_path;
    QString m_notePath;
    std::optional<RecorderNote> m_note;
    bool m_onlyConnects = false;
    RecorderSurvey m_survey;
    std::unique_ptr<RecorderMachine> m_machine;
    std::unique_ptr<RecorderCopy> m_copy;
    QCheckBox *m_isHere;
    QLineEdit *m_login = nullptr;
    QLineEdit *m_name = nullptr;
    QLineEdit *m_page = nullptr;
    Fold *m_fold;
    CodeBlock *m_commands;
    QWidget *m_step = nullptr;
    QVBoxLayout *m_lines = nullptr;
    WrapLayout *m_buttons = nullptr;
};

} // namespace rollcall
