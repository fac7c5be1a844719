// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "guide/procedure/Procedure.h"

#include <map>

namespace rollcall::procedures {

// A file of procedures as it was read, before anything is filled in. ProcedureBook is what others use.

/// Whom a gate or a command is about, seen from its step.
enum class Scope {
    Own,        ///< the step's nodes
    Others,     ///< all but those
    Serving,    ///< those that users are sent to just then
    Changed,    ///< those that already run what is new, the step's included
    Peers,      ///< those that serve and can stand in for the step's nodes
    First,      ///< the first of the step's nodes
    WithSource, ///< the step's nodes, and the one whose configuration they get
    All,
};
QString scopeName(Scope scope);

struct CommandTemplate
{
    QString on; ///< `node`, `source` (a server that has the configuration), `proxy`, `database`, `here`
    QString run;
    QString script;               ///< instead of `run`: a file; see scriptCommand()
    QMap<QString, QString> given; ///< values of that script alone
    QString title;
    QString operation;               ///< instead of those two: `service.stop`, `proxy.drain`; see Operations
    Scope each = Scope::Own;         ///< once for each of them, where it names something of a node
    QMap<QString, QStringList> when; ///< only where each of these values is one of those; `*` is any but none
    bool isOptional = false;         ///< left out where a value is not known
};

struct GateTemplate
{
    GateKind kind = GateKind::Confirmed;
    Scope of = Scope::Own;
    QString expected;
    ProofKind proof = {};
    QString question;
    QString since;                   ///< name of an earlier step
    QMap<QString, QStringList> when; ///< as of a command
    bool isProvenByRun = false;
};

struct StepTemplate
{
    QString title;
    QString why;
    QString expected;
    ProcedureStep::Performer by = ProcedureStep::Performer::Person;
    std::vector<CommandTemplate> commands;
    std::vector<GateTemplate> entry;
    std::vector<GateTemplate> exit;
    QString backText;
    QString backLost;
    std::vector<CommandTemplate> backCommands;
    QString backTitle; ///< as a step of a rollback; empty: `backText`
    std::vector<GateTemplate> backEntry;
    std::vector<GateTemplate> backExit;
    QStringList settles; ///< with its own name: once it is done, nothing is left to undo
    QStringList covers;
    QStringList diff;
    QString source;
    bool isSoak = false;
    bool isByHand = false;
    PlanTraits traits;
    QStringList begins; ///< `drain`, `work`, `mix`
    QStringList ends;
    QMap<QString, QStringList> when; ///< of a variant; a step for which it does not hold is left out
    /// The first whose `when` holds stands in for this step. In the file, a variant has only the keys that differ.
    std::vector<StepTemplate> variants;
};

/// Steps that are done for the same nodes.
struct Part
{
    enum class For {
        Cluster, ///< once, about nobody in particular
        Each,    ///< for each node after the other
        All,     ///< once, for all nodes together
        First,
        Rest, ///< all but the first, together
        RestInTurn,
        Others,  ///< all but the one that goes on serving, together
        Kept,    ///< that one
        Named,   ///< the one that is added or removed
        Present, ///< all but that one, together
    };
    For who = For::Cluster;
    QStringList roles = {}; ///< only nodes with one of them; empty: all
    QStringList steps;
};

struct ProcedureTemplate
{
    QString id;
    QString strategy;
    QString title;
    QString titleOfOne; ///< for a cluster with one node; may be empty
    QStringList needs;  ///< `from`, `to`, `node`, `keys`, `stamp`
    int leastNodes = 1;
    PlanTraits traits;
    /// `kubernetes`, or `container` for a single node in one: there it replaces all others with its id. The latter also
    /// serves any single node for which the usual strategy needs a peer.
    QString site;
    std::vector<Part> parts;
};

/// One form of a piece of shell, or of a script's value, that several commands share.
struct Snippet
{
    QMap<QString, QStringList> when;
    QString run;
};

struct SettingNeed
{
    QString key; ///< a dotted path; ending in a dot: all below it
    QString strategy;
    QString source;
};

struct Book
{
    QString product;
    QMap<QString, QString> values;                    ///< the usual ones; null: there is none
    std::map<QString, std::vector<Snippet>> snippets; ///< the first form whose `when` holds counts
    std::vector<SettingNeed> settings;
    QStringList clientSettings; ///< those that the servers pass on to apps
    std::map<QString, StepTemplate> steps;
    std::vector<ProcedureTemplate> procedures;
};

/// `procedure.malformed`: the place, and what was expected.
Result<Book> readBook(const QByteArray &json, const QString &fileName);

/// The names in `{braces}` of a command or a text.
QStringList placeholdersIn(const QString &text);
/// What is known of a node or of the request, besides a file's own values.
const QStringList &ownPlaceholders();
/// Those of them that differ from node to node.
const QStringList &nodePlaceholders();

Result<ProcedurePlan> fillIn(const Book &book, const ProcedureTemplate &procedure, const ClusterFile &file,
                             const ProcedureRequest &request);

} // namespace rollcall::procedures
