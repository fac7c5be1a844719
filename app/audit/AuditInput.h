// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/Check.h"
#include "audit/HostAnswers.h"
#include "health/model/ClusterState.h"
#include "health/model/Steps.h"
#include "health/wording/Phrases.h"
#include "health/wording/Wording.h"

#include <array>
#include <initializer_list>
#include <optional>
#include <span>
#include <vector>

namespace rollcall {

/// Short name; `Result` is taken by Result<T>.
using Grade = Check::Result;

/// The outcome of a check.
struct Verdict
{
    Check::Result result = Check::Result::Unknown;
    QString message; ///< one sentence
    QJsonObject evidence = {};
    std::vector<TargetId> nodes = {}; ///< see Check::nodes
};

/// What is needed to resolve an unknown check; `needs` in its evidence.
enum class Needs {
    Answer, ///< an answer from the target
    Token,  ///< a token with permission to read it
    Host,   ///< the output of hostCommand()
    Proxy,  ///< the output of proxyCommand()
};

/// The input of the checks. Keeps references to its arguments.
class AuditInput
{
public:
    AuditInput(const ClusterState &state, const HostAnswers &answers, const Wording &wording);

    void leaveOut(const QString &node);
    /// Nodes that are down then fail only `nodes.answer`, provided that at least this many others run.
    void setAsideDown(std::size_t fewestLive);
    const std::vector<TargetId> &setAside() const { return m_setAside; }
    bool isSetAside(TargetId node) const;
    /// Whether it only says again that such nodes are down.
    bool isSetAside(const Finding &finding) const;
    /// The findings that these checks have as their verdict then count as told.
    void setTold(const std::vector<Check> &checks);
    /// Whether a check reports it with this result, or a worse one.
    bool isTold(const Finding &finding, Check::Result result) const;

    const ClusterState &state() const { return m_state; }
    const ClusterFile &file() const { return *m_state.file; }
    const Phrases &phrases() const { return m_phrases; }
    /// The nodes that run the cluster's default product, or all nodes if none does.
    const std::vector<const TargetState *> &nodes() const { return m_nodes; }
    std::vector<const TargetState *> liveNodes() const;
    const TargetState *proxy() const; ///< null if the file has no publicUrl
    const HostFacts *host(const TargetState &node) const { return m_answers.host(node.settings.name); }
    const Installation::Backup *lastBackup() const { return m_answers.lastBackup(); }
    const std::optional<NginxSite> &nginx() const { return m_answers.proxy(); }
    /// The current value of a product setting on this node; absent if unknown.
    std::optional<QString> setting(const TargetState &node, QLatin1StringView key) const;

    /// Creates a verdict from one sentence.
    Verdict say(Check::Result result, const Text &text, Arguments arguments = {}, QJsonObject evidence = {}) const;
    Verdict unknown(Needs needs, const Text &text, Arguments arguments = {}) const;
    /// The worst open finding with one of these codes, as a verdict. Absent if there is none; ignores planned work.
    std::optional<Verdict> found(std::initializer_list<Code> codes) const;

private:
    const ClusterState &m_state;
    const HostAnswers &m_answers;
    const Wording &m_wording;
    Phrases m_phrases;
    std::vector<const TargetState *> m_nodes;
    std::vector<TargetId> m_setAside;
    QHash<QString, Check::Result> m_told; ///< by message
};

/// Combines per-node results into one verdict. The worst result counts, and the message names the nodes.
class Tally
{
public:
    /// What is said of the nodes with each result, one clause each. `{nodes}` lists them, with what was seen in
    /// brackets.
    struct Texts
    {
        Text pass;
        Text unknown;
        Text warn = {};
        Text fail = {};
        Needs needs = Needs::Answer;
    };

    explicit Tally(const AuditInput &input) : m_input(input) {}

    /// `shown` appears in the message, `seen` in the evidence (default: the same text).
    void add(const TargetState &node, Check::Result result, const QString &shown = {}, const QJsonValue &seen = {});
    /// Adds Pass for true, `otherwise` for false, Unknown if absent.
    void add(const TargetState &node, std::optional<bool> holds, Check::Result otherwise, const QString &shown = {});
    Verdict verdict(const Texts &texts, Arguments arguments = {}) const;

private:
    struct Entry
    {
        const TargetState *node;
        Check::Result result;
        QString shown;
        QJsonValue seen;
    };
    const AuditInput &m_input;
    std::vector<Entry> m_entries;
};

/// The procedures of the guide, as flags.
enum Procedure : unsigned {
    Upgrade = 1,
    UpgradeWithDowntime = 2,
    ConfigChange = 4,
    AddNode = 8,
    RemoveNode = 16,
    Restart = 32,
    Capture = 64,
    DatabaseFailover = 128, ///< starts from a broken cluster, so it is not part of AnyProcedure
                            /// Procedures that take one node out of service while the others continue.
    OneAway = Upgrade | Restart | RemoveNode | ConfigChange,
    AnyProcedure = 127,
};

/// A check in the audit table.
struct AuditRow
{
    const char *id; ///< stable, because it appears in reports
    Source source;
    Verdict (*judge)(const AuditInput &input);
    unsigned matters = 0;       ///< procedures whose pre-flight includes it
    unsigned blocks = 0;        ///< procedures that its failure blocks
    bool isOfMattermost = true; ///< otherwise it applies to every product
    bool isOffline = false;     ///< see Check::isOffline
    Text remedy = {};           ///< a whole sentence; required if `isOffline`
};

// One function per file in `checks/`.
std::span<const AuditRow> nodeChecks();
std::span<const AuditRow> clusterChecks();
std::span<const AuditRow> samenessChecks();
std::span<const AuditRow> dataChecks();
std::span<const AuditRow> databaseChecks();                          ///< only if the file names servers
std::span<const AuditRow> workloadChecks(const ClusterState &state); ///< those that apply to what Kubernetes reports
std::span<const AuditRow> proxyChecks();
std::span<const AuditRow> nginxChecks();
std::span<const AuditRow> hostChecks();

} // namespace rollcall
