// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/Audit.h"
#include "audit/HostFetch.h"
#include "guide/plan/PlanOutline.h"
#include "guide/plan/Preparation.h"
#include "guide/procedure/Procedure.h"
#include "guide/rollout/StepRunner.h"
#include "health/model/ClusterState.h"
#include "ui/models/guide/GuideSheet.h"

#include <QObject>
#include <QSet>
#include <optional>
#include <vector>

namespace rollcall {

class KeptFetch;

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
    /// In place of a procedure: only checks the cluster.
    static const QString Audit;

    explicit GuideDraft(QObject *parent = nullptr);
    ~GuideDraft() override;

    /// Call with each new state, at most once a second. Another cluster or product resets all choices, and reads the
    /// product's upgrade rules.
    void setState(ClusterKey cluster, const ClusterStatePtr &state, std::optional<TrialResult> trial = {},
                  std::vector<PastRollback> rollbacks = {}, const std::vector<PastTimes> &times = {});
    /// After the known releases have changed.
    void reloadRules();
    bool hasTrial() const { return m_request.trial.has_value(); }
    /// The plan's reason or remark of this kind; null if there is none.
    const PlanReason *reason(PlanReason::Kind kind) const { return plan() ? findReason(*plan(), kind) : nullptr; }
    /// `Bring node1 and node3 to 10.12.1…`; empty unless an upgrade is half done.
    QString offerToFinish() const;
    /// Whether the chosen version is that of a half-done upgrade.
    bool isFinishing() const { return plan() && plan()->to == m_halfDone; }
    /// Null before the first state.
    const ClusterStatePtr &state() const { return m_state; }

    std::vector<Choice> procedures() const;
    /// Empty if there is nothing to choose.
    std::vector<Choice> strategies() const;
    /// Newest first; any other version can be typed.
    std::vector<Choice> versions() const;
    QStringList nodes() const;
    /// The lowest version of all nodes.
    const std::optional<Version> &running() const { return m_running; }

    const ProcedureRequest &request() const { return m_request.choices; }
    void setProcedure(const QString &id);
    void setStrategy(const QString &id);
    void setVersion(const QString &version);
    void setNode(const QString &name);
    /// Dotted paths of the settings to be changed.
    void setKeys(const QStringList &keys);
    void setConfigInDatabase(bool isInDatabase);
    /// A value that the commands need; see ProcedureRequest::values. Empty: the usual one.
    void setValue(const QString &name, const QString &value);
    void setSoak(Milliseconds soak);
    /// Empty: the likeliest candidate.
    void setPlugin(const QString &id);
    /// The cluster's events, oldest first, which tell when each plugin was changed.
    void setChanges(std::vector<HistoryEvent> events);

    bool isUpgrade() const;
    bool isAudit() const { return request().procedure == Audit; }
    bool isRepair() const { return request().kind().isRepair(); }
    bool isMaintenance() const { return request().kind().isMaintenance(); }
    bool needsNode() const;
    bool needsKeys() const;

    /// For upgrades, with the user's answers taken into account. Null: no upgrade, or its version is none yet.
    const Plan *plan() const { return m_prepared && m_prepared->hasUpgradePlan ? &m_prepared->plan : nullptr; }
    const std::vector<Check> &checks() const;
    /// Null while isChecking().
    const Preparation *prepared() const { return m_prepared.get(); }
    PlanOutline outline(bool showsQuestions = false) const;
    /// Commands whose output would answer the unknown checks.
    std::vector<OpenQuestion> questions(std::size_t mostNodes = SIZE_MAX) const;
    /// The steps of the first stage. Null: `objection()` says why.
    const ProcedurePlan *steps() const;
    /// Whether the first checks are still being made; until then decision() means nothing.
    bool isChecking() const { return m_state && !m_prepared; }
    Plan::Decision decision() const;
    /// Why it cannot be started, as a sentence; empty if it can.
    QString objection() const;

    /// What the plan depends on. Conditions that the user denies no longer count.
    std::vector<PlanQuestion> conditions() const;
    bool isDenied(const QString &condition) const { return m_request.denied.contains(condition); }
    void setDenied(const QString &condition, bool isDenied);
    GuideAnswer answer(const QString &condition) const;
    void setAnswer(const QString &condition, GuideAnswer answer);
    void allowUnknownMajor();
    /// Whether a node with an ssh login has told nothing of its installation.
    bool lacksInstallation() const;
    /// Gets what the checks need from the hosts to which ssh was agreed. `hosts` must outlive this object.
    void readHosts(HostAccess &hosts);
    QStringList hostProblems() const { return m_fetch ? m_fetch->problems() : QStringList(); }
    /// The logins whose sudo wanted a password at the last reading, and got none or a wrong one.
    QStringList needPassword() const;
    /// For those logins, from the next reading on.
    void setPassword(const QString &password);
    /// A run takes them over.
    const SudoPasswords &passwords() const { return m_passwords; }
    void forgetPasswords() { m_passwords.clear(); }
    /// Whether sudo has refused a password at the last reading.
    bool isPasswordWrong() const { return m_isPasswordWrong; }
    /// Whether the steps would run on a host that sudo kept Rollcall from reading.
    bool runsOnUnreadHost() const;
    /// Whether the user has ticked a task as done, by the id of its note.
    bool isDone(const QString &note) const { return m_done.contains(note); }
    void setDone(const QString &note, bool isDone);
    /// Takes in the output of a question's command. Returns what was understood, or a problem, as a sentence.
    QString addOutput(const QString &host, const QString &text);

    // Of a clean-up. readHosts() also reads its list, and addOutput() takes it.
    /// Drops the list and what was chosen from it.
    void forgetKept();
    void readKept(HostAccess &hosts);
    bool isReadingKept() const;
    QStringList keptProblems() const;
    /// Ticks an item of the list, by its name.
    void choose(const QString &name, bool isChosen);

    /// Plan, checks and steps for a change ticket.
    QString markdown() const;

Q_SIGNALS:
    void changed();

private:
    const UpgradeData *upgrades() const;
    const ProcedureBook *book() const;
    std::vector<VersionOffer> offers() const;
    void chooseDefaults();
    /// Whether its version is optional, and none of the product's releases.
    bool hasOwnVersion() const;
    void offerLastBackup();
    std::optional<Version> likelyVersion() const;
    /// After a change that outdates the steps.
    void revise();
    void refresh();
    bool isCurrent() const { return m_prepared && m_preparedRevision == m_revision; }
    QString whyNoSteps() const;
    QString whyNoCleanUp() const;
    QString addKept(const QString &host, const QString &text);
    void findUnfinished();
    void forgetWrongPasswords();

    ClusterKey m_cluster;
    ClusterStatePtr m_state;
    std::optional<Version> m_running; ///< the lowest version of all nodes in m_state
    std::optional<Version> m_halfDone;
    bool m_isVersionChosen = false;        ///< by the user; until then it follows the cluster
    std::optional<Version> m_wayChosenFor; ///< once for each running version, so that the user can choose another
    bool m_isPluginChosen = false;         ///< likewise
    QString m_product;                     ///< of m_rules
    std::shared_ptr<const GuideRules> m_rules;
    GuideRequest m_request;
    /// Always for this cluster and procedure, but for a large cluster it may lag behind the other choices.
    std::shared_ptr<const Preparation> m_prepared;
    int m_revision = 0; ///< counts the changes to the request and the cluster file
    int m_preparedRevision = 0;
    int m_refreshes = 0; ///< asked for since the one in the background began; 0: none runs
    Milliseconds m_soak = PlanOutline::Options().soak;
    QSet<QString> m_done;
    QSet<QString> m_affirmed;
    QMap<QString, QString> m_pasted; ///< by host
    HostAnswers m_fetched;           ///< filled by m_fetch
    std::unique_ptr<HostFetch> m_fetch;
    bool m_isFetching = false;
    SudoPasswords m_passwords;
    bool m_isPasswordWrong = false;
    std::unique_ptr<KeptFetch> m_keptFetch;
};

} // namespace rollcall
