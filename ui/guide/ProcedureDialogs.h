// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/guide/ReviewView.h"
#include "ui/models/guide/GuideDraft.h"
#include "ui/models/guide/GuideSessions.h"

#include <set>

namespace rollcall {

/// Asks what has to be asked before a procedure starts or is acted on, and then has its controller do it.
class ProcedureDialogs final : public QObject
{
    Q_OBJECT

public:
    /// It acts on the cluster that `page` shows. Both must outlive this object.
    ProcedureDialogs(const PageContext &context, GuideSessions &guide, Page &page);

    /// With `runs`, asks for one go-ahead; otherwise the user goes step by step.
    void start(const GuideDraft &draft, Milliseconds soak, bool runs);
    void act(const ProcedureAction &wanted);
    /// For sudo. `lines` say who needs it.
    void askForPassword(QStringList lines, std::function<void(const QString &)> done, std::function<void()> refused);
    void exportReport();
    void exportScripts(const ProcedurePlan &plan);

    /// A production cluster's name, unless it was typed for this procedure; else empty.
    QString nameToType() const;
    void forgetName() { m_named.erase(m_page.cluster()); }
    /// Asks where to save a file, and proposes `name`. `content` gets its path.
    void save(const QString &title, const QString &name, std::function<QByteArray(const QString &)> content);
    /// Shows an error, if it is one.
    void report(const Result<void> &result);

Q_SIGNALS:
    void reviewWanted(const rollcall::Review &review);

private:
    using Question = Prompts::Confirmation;

    void askForGoAhead(Review review, const ProcedurePlan &plan, const RunScope &scope);
    /// Nothing if the action needs none.
    std::optional<Question> questionFor(const GuideController &guide, const ProcedureAction &action) const;
    Question beforeStep(const GuideController &guide, const ProcedureAction &action) const;
    Question beforeRollback(const GuideController &guide, const ProcedureAction &action) const;

    OpenClusters &m_clusters;
    Prompts &m_prompts;
    GuideSessions &m_guide;
    Page &m_page;
    std::set<ClusterKey> m_named; ///< whose name was typed for the procedure under way
};

} // namespace rollcall
