// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/guide/ProcedureDialogs.h"

namespace rollcall {

/// What the user does to a plan before it starts: reading hosts, a trial, the export.
class DraftActions final : public QObject
{
    Q_OBJECT

public:
    /// All of them must outlive this object.
    DraftActions(const PageContext &context, GuideSessions &guide, GuideDraft &draft, ProcedureDialogs &dialogs,
                 Page &page);

    /// A link or button of the plan; see GuideSections.h.
    void follow(const QString &link, const QString &row);
    /// `then` is called once they are read.
    void readHosts(bool mayAsk, const std::function<void()> &then = {});
    /// Reads the hosts that are still unread, with consent and the password of sudo. Then it begins the review.
    void run(Milliseconds soak, bool mayAskForConsent = true);
    /// Without rows unless sudo wants a password.
    GuideSection passwordSection() const;
    /// Fetches when the plugins were changed.
    void readChanges();
    void tryOnCopy();
    void exportPlan();

private:
    /// Shows the script that lists what is kept, and runs it once that is agreed.
    void askForKept();
    void askForPassword(const std::function<void()> &then);
    QString whoNeedsPassword() const;
    QString whyNoRun() const;
    void openTrial();
    void forgetTrial();
    /// By the time a trial ends, another cluster may be shown, or this one closed.
    std::function<void(const std::optional<TrialResult> &)> trialKeeper();

    OpenClusters &m_clusters;
    Theme &m_theme;
    Prompts &m_prompts;
    GuideSessions &m_guide;
    GuideDraft &m_draft;
    ProcedureDialogs &m_dialogs;
    Page &m_page;
    Job m_changes;
    std::function<void()> m_afterReading;
};

} // namespace rollcall
