// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/guide/ConditionSpeaker.h"
#include "ui/guide/DraftActions.h"
#include "ui/models/guide/GuideSheet.h"

#include <QMap>

namespace rollcall {

class Card;
class GuideActionButton;
class GuideForm;
class GuideMarkView;
class GuideSheetView;
class Label;
class PeriodChart;
class ReleasesButton;
class RepeatGuard;
class RunMap;
class SheetColumn;
class Stepper;

/// Guides through a procedure on one cluster: first the choices and the plan, then step by step, and finally the
/// report.
class GuidePage final : public Page
{
    Q_OBJECT

public:
    /// `guide` must outlive this page.
    GuidePage(const PageContext &context, GuideSessions &guide, QWidget *parent = nullptr);

    QString id() const override { return QStringLiteral("guide"); }
    QString title() const override { return tr("Guide"); }
    QString keywords() const override { return tr("upgrade, update, rolling restart, add node, remove node"); }
    Badge badge(const std::vector<ClusterKey> &clusters) const override;
    void showCluster(ClusterKey cluster) override;
    void entered() override;
    /// `search` names a procedure to choose, and `target` its node. It replaces the report of one that is over. Nothing
    /// is started.
    void reveal(const Link &link) override;
    void tick() override;
    bool takeEscape() override;

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void makeHeader();
    void makeFooter();
    void showControls();
    void copyCommand(const QString &command);
    void focusPrimary();
    QString pasted(const QString &gate) const;
    void refresh();
    void showPlan();
    void showReview(const Review &review);
    /// Without an answer, a run that was halted for it stays halted.
    void closeReview(std::optional<bool> isApproved = {});
    void showOverview(const GuideController &session);
    void dropMap();
    /// Whether it has data.
    bool showChart(const RolloutState &state);
    void showProgress(GuideController &session);
    void showStep();
    void showReport(const GuideController &session);
    void setSummary(const GuideSummary &summary);

    /// A link or button of the sheet; see GuideSections.h.
    void follow(const QString &link, const QString &row);
    void act(const GuideAction &action);
    void rehearse(const QString &step);
    void prove(const QString &gate);
    /// Null: no procedure.
    GuideController *session() const { return m_guide.of(m_cluster); }

    PageContext m_context;
    GuideSessions &m_guide;
    GuideDraft m_draft{this};
    ProcedureDialogs m_dialogs;
    DraftActions m_planning;
    QString m_announced; ///< the step announced last
    ConditionSpeaker m_speaker;

    QVBoxLayout *m_body;
    RepeatGuard *m_guard;
    SheetColumn *m_column;
    struct
    {
        std::shared_ptr<const ClusterFile> file;
        Plan::Decision decision = {};
        bool isBadTime = false;
    } m_reviewed;                   ///< the plan as it stood when its review began
    ReviewView *m_review = nullptr; ///< in place of the column; null: no go-ahead is being asked for
    Stepper *m_stepper = nullptr;
    RunMap *m_map = nullptr; ///< in place of the stepper, while a run goes on by itself
    Card *m_chartCard = nullptr;
    PeriodChart *m_chart = nullptr;
    QPushButton *m_failed = nullptr;
    QPushButton *m_copy = nullptr;
    QDateTime m_passwordAskedFor; ///< the beginning of that stop
    QPushButton *m_start = nullptr;
    QPushButton *m_pause = nullptr;
    QPushButton *m_run = nullptr;
    QPushButton *m_try = nullptr;
    QPushButton *m_change = nullptr;
    QPushButton *m_export = nullptr;
    QPushButton *m_close = nullptr;
    GuideMarkView *m_mark = nullptr;
    Label *m_summary = nullptr;
    Label *m_detail = nullptr;
    Label *m_position = nullptr;
    GuideForm *m_form = nullptr;
    ReleasesButton *m_releases = nullptr;

    GuideSheetView *m_answers = nullptr;
    GuideSheetView *m_question = nullptr; ///< above the button that answers it
    GuideSheetView *m_sheet = nullptr;
    QWidget *m_side = nullptr; ///< beside the step, if there is room
    GuideSheetView *m_conditions = nullptr;
    GuideActionButton *m_primary = nullptr;
    QPushButton *m_rollBack = nullptr;
    QString m_rehearsed; ///< the step that was last done on the built-in cluster
    ClusterKey m_hostsRead;
    bool m_isListingKept = false; ///< a clean-up is being drafted
    bool m_isListingPlugins = false;
    bool m_isChoosing = false; ///< the form is shown
};

} // namespace rollcall
