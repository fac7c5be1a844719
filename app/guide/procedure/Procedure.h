// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "cluster/ClusterFile.h"
#include "guide/gates/Gate.h"
#include "guide/procedure/PlanTraits.h"
#include "guide/procedure/ProcedureKind.h"

#include <QMap>
#include <QStringList>
#include <memory>
#include <vector>

namespace rollcall {

/// A command for a person to run. Ready to be pasted into a shell: every value is quoted.
struct ProcedureCommand
{
    QString host = {}; ///< a node's name, `proxy` or `database`; empty: this computer
    QString run = {};
    GuideText title = {}; ///< what it and the untitled ones after it do; not kept in journals
    bool operator==(const ProcedureCommand &other) const { return host == other.host && run == other.run; }
};

/// How a step is undone.
struct WayBack
{
    GuideText text = {}; ///< empty: nothing has to be undone
    std::vector<ProcedureCommand> commands = {};
    GuideText lost = {}; ///< what cannot be brought back by then; empty: nothing
    bool operator==(const WayBack &) const = default;
};

/// One step, filled in for its cluster.
struct ProcedureStep
{
    enum class Performer { Person, Program };

    QString id = {};        ///< unique within the plan, stable: `app2.stop`
    QStringList nodes = {}; ///< whom it changes; empty: the cluster as a whole
    int round = 0;          ///< steps with the same number change the same nodes one after the other; 0: none
    Performer by = Performer::Person;
    GuideText title = {};
    GuideText why = {};
    std::vector<ProcedureCommand> commands = {};
    GuideText expected = {}; ///< what the output should look like
    std::vector<Gate> entry = {};
    std::vector<Gate> exit = {};
    WayBack back = {};
    QStringList settles = {}; ///< ids of steps whose other half this is: directly after them it takes them back
    QStringList covers = {};  ///< ids of steps that this one's way back undoes, too
    QString source = {};      ///< document and heading; empty: none says it
    bool isSoak = false;      ///< it is done only after a quiet time
    // What is done on purpose while this step is in hand; see PlannedWork.
    QStringList drained = {}; ///< the proxy should send nothing to them
    QStringList worked = {};  ///< stopped, changed, started
    bool isMixed = false;     ///< two versions may run at the same time
    GuideText request = {};   ///< to send to whoever runs the proxy; empty: none
    PlanTraits traits = {};
    bool isByHand = false; ///< Rollcall shows its commands, but never runs them
    QStringList diff = {}; ///< a file's name, then the lines that its commands remove and add; not kept in journals

    /// The id without its nodes: `stop`.
    QString name() const { return id.section(u'.', -1); }
    bool operator==(const ProcedureStep &) const = default;
};
QString performerName(ProcedureStep::Performer performer); ///< `person`, `program`

/// A value of each plan's request: which steps and which layout on the hosts it has. See FormerJournals.h.
inline constexpr QLatin1StringView RevisionKey("revision");
inline constexpr QLatin1StringView Revision("7");
/// A value of a rollback's request: the id of the step that was given up halfway.
inline constexpr QLatin1StringView UnfinishedKey("unfinished");

/// A value of a rollback's request: `yes` if the procedure that it undoes had come to its end.
inline constexpr QLatin1StringView FinishedKey("wasFinished");
/// A value of a rollback's request: where the procedure that it undoes put its dump.
inline constexpr QLatin1StringView DumpKey("madeDump");

/// What a plan is made for.
struct ProcedureRequest
{
    QString procedure = {}; ///< `upgrade`, `upgrade-with-downtime`, `config-change`, `restart`, `add-node`, …
    QString strategy = {};  ///< one of those that the procedure has; empty: its first, or as the changed keys need it
    QString from = {};      ///< the running version
    QString to = {};        ///< the wanted version
    QString node = {};      ///< add-node, remove-node: its name; it stands in the cluster file in both cases
    QStringList order = {}; ///< of the nodes; those that are not named follow in the order of the file
    QString keep = {};      ///< the node that goes on serving, or whose configuration is copied; empty: the usual one
    QStringList keys = {};  ///< config-change: dotted paths
    bool isConfigInDatabase = false;
    /// Whatever else stands in commands, where it is not as usual: `user`, `site`, `dbName`, `sha256`, …; for one node
    /// alone as `app2.ip`.
    QMap<QString, QString> values = {};
    QStringList undo = {}; ///< ids of steps: the plan is their way back, in this order

    const ProcedureKind &kind() const { return ProcedureKind::of(procedure); }
    bool operator==(const ProcedureRequest &) const = default;
};

/// A procedure with everything filled in. A value; a journal holds the whole of it.
struct ProcedurePlan
{
    QString procedure = {};
    QString strategy = {};
    QString product = {};
    QString cluster = {}; ///< its name
    GuideText title = {};
    QString from = {};
    QString to = {};
    QStringList nodes = {}; ///< all that take part, in the order in which they are changed
    QStringList keys = {};  ///< config-change: the settings that change
    std::vector<ProcedureStep> steps;
    ProcedureRequest request = {}; ///< what it was made for: the same program makes the same plan of it again
    PlanTraits traits = {};

    /// A rollback has none; its `request` has that of what it undoes.
    const ProcedureKind &kind() const { return ProcedureKind::of(procedure); }
    bool isRollback() const { return !request.undo.isEmpty(); }
    const ProcedureStep *step(const QString &id) const;
    /// The first with this trait; null if there is none.
    const ProcedureStep *step(PlanTrait trait) const;
    const Gate *gate(const QString &id) const;
    /// Whether users are cut off during this step, or during any.
    bool isDowntime(const ProcedureStep &during) const
    {
        return during.drained.size() >= nodes.size() || during.traits.has(PlanTrait::CutsOff);
    }
    bool hasDowntime() const;
    QString addedNode() const { return request.kind().addsNode() ? request.node : QString(); }
    QJsonObject toJson() const;
    /// Strict and bounded: `plan.malformed`.
    static Result<ProcedurePlan> fromJson(const QJsonObject &object);
    bool operator==(const ProcedurePlan &) const = default;
};

/// The procedures of one product, as a file of `resources/procedures/` has them.
class ProcedureBook
{
public:
    static constexpr int Schema = 1;

    /// Those that come with the program. `procedure.none`: there are none for this product.
    static Result<ProcedureBook> builtIn(const QString &product);
    /// Products with a file of their own, which extends that of `generic`.
    static QStringList builtInProducts();
    /// Strict: an unknown key, gate, placeholder or step refuses the whole, with the place.
    static Result<ProcedureBook> parse(const QByteArray &json, const QString &fileName);

    const QString &product() const;
    QStringList procedures() const;
    /// In the order of the file; the first is the usual one.
    QStringList strategies(const QString &procedure) const;
    /// For `config-change`: the strategy that these keys need, and the key that needs it.
    struct Need
    {
        QString strategy; ///< `reload`, `restart`, `interruption`
        QString key;      ///< empty: none needs more than the usual
        QString source;
    };
    Need needOf(const QStringList &keys) const;
    /// Those of the settings that the servers pass on to apps.
    QStringList seenByClients(QStringList keys) const;

    /// Refuses what cannot be filled in: `procedure.unknown`, `procedure.strategy`, `procedure.node`,
    /// `procedure.value` (one that is missing or cannot be used), `procedure.install`.
    Result<ProcedurePlan> plan(const ClusterFile &file, const ProcedureRequest &request) const;
    /// The step of this name for all nodes together, outside any procedure. `procedure.unknown`: there is none.
    Result<ProcedureStep> stepAlone(const QString &name, const ClusterFile &file, ProcedureRequest request) const;

private:
    struct Private;
    explicit ProcedureBook(std::shared_ptr<const Private> content) : d(std::move(content)) {}
    std::shared_ptr<const Private> d;
};

} // namespace rollcall
