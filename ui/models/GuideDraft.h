// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/Audit.h"
#include "guide/plan/Plan.h"
#include "guide/procedure/Procedure.h"
#include "health/state/ClusterState.h"

#include <QObject>
#include <QSet>
#include <optional>
#include <vector>

namespace rollcall {

/// What the user chooses before a procedure begins, and what follows from it: the plan, the checks and the steps.
class GuideDraft final : public QObject
{
    Q_OBJECT

public:
    struct Choice
    {
        QString id;
        QString text;
        bool operator==(const Choice &) const = default;
    };
    /// An additional choice of procedure that only checks the cluster.
    static const QString Audit;

    explicit GuideDraft(QObject *parent = nullptr);

    /// Call with each new state, at most once a second. Another cluster or product resets all choices, and reads the
    /// product's upgrade rules.
    void setState(ClusterKey cluster, const ClusterStatePtr &state);
    /// Null before the first state.
    const ClusterStatePtr &state() const { return m_state; }

    std::vector<Choice> procedures() const;
    /// Empty if there is nothing to choose.
    std::vector<Choice> strategies() const;
    /// Newest first; any other version can be typed.
    std::vector<Choice> versions() const;
    QStringList nodes() const;

    const ProcedureRequest &request() const { return m_request; }
    void setProcedure(const QString &id);
    void setStrategy(const QString &id);
    void setVersion(const QString &version);
    void setNode(const QString &name);
    /// Dotted paths of the settings to be changed.
    void setKeys(const QStringList &keys);
    void setConfigInDatabase(bool isInDatabase);
    /// A value that the commands need; see ProcedureRequest::values. Empty: the usual one.
    void setValue(const QString &name, const QString &value);

    bool isUpgrade() const;
    bool isAudit() const { return m_request.procedure == Audit; }
    bool needsNode() const;
    bool needsKeys() const;

    /// For upgrades, with the user's answers taken into account. Absent: no upgrade, or its version is none yet.
    const std::optional<Plan> &plan() const { return m_plan; }
    const std::vector<Check> &checks() const { return m_checks; }
    /// Commands whose output would answer the unknown checks.
    std::vector<OpenQuestion> questions(std::size_t mostNodes = SIZE_MAX) const;
    /// The steps of the first stage. Null: `objection()` says why.
    const ProcedurePlan *steps() const { return m_steps; }
    /// Whether the first checks are still being made; until then decision() means nothing.
    bool isChecking() const { return m_checksWanted > 0 && m_checks.empty(); }
    Plan::Decision decision() const;
    /// Why it cannot be started, as a sentence; empty if it can.
    QString objection() const;

    /// Conditions that only the user can judge. Denied ones no longer count.
    QStringList conditions() const;
    bool isDenied(const QString &condition) const { return m_denied.contains(condition); }
    void setDenied(const QString &condition, bool isDenied);
    /// Whether the user has ticked a task as done, by the id of its note.
    bool isDone(const QString &note) const { return m_done.contains(note); }
    void setDone(const QString &note, bool isDone);
    /// Tasks before the upgrade that are not ticked.
    int openTasks() const;
    /// Takes in the output of a question's command. Returns what was understood, or a problem, as a sentence.
    QString addOutput(const QString &host, const QString &text);

    /// Plan, checks and steps for a change ticket.
    QString markdown() const;

Q_SIGNALS:
    void changed();

private:
    void loadData();
    void chooseDefaults();
    void refresh();
    void makeTheChecks();
    void makeThePlan();
    void makeTheSteps();
    Result<ProcedurePlan> *stepsFor(const ProcedureRequest &request);

    ClusterKey m_cluster;
    ClusterStatePtr m_state;
    std::optional<Version> m_running;    ///< the lowest version of all nodes in m_state
    std::optional<ProcedureBook> m_book; ///< absent: there are no procedures for this product
    QString m_product;                   ///< of m_book and m_data
    std::optional<UpgradeData> m_data;   ///< absent: there is none
    QString m_complaint;                 ///< about the upgrade rules
    ProcedureRequest m_request;
    HostAnswers m_answers;
    std::optional<Plan> m_whole; ///< before the user's answers
    std::optional<Plan> m_plan;
    std::vector<Check> m_checks;
    std::pair<ClusterKey, QString> m_checked; ///< the cluster and procedure of m_checks
    int m_checksWanted = 0;                   ///< since those in the background were begun; 0: none run
    /// The steps depend only on the file and the request, and take long for many nodes.
    struct Filled
    {
        std::shared_ptr<const ClusterFile> file;
        ProcedureRequest request;
        std::optional<Result<ProcedurePlan>> steps; ///< absent: they are being made
    };
    Filled m_filled;
    const ProcedurePlan *m_steps = nullptr; ///< in m_filled
    QString m_refusal;                      ///< why there are no steps
    QSet<QString> m_denied;
    QSet<QString> m_done;
};

} // namespace rollcall
