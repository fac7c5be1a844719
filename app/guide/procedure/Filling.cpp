// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// From templates to the steps of one cluster: whom each is about, and every value in its place.
#include "cluster/Operations.h"
#include "cluster/Roles.h"
#include "guide/procedure/CommandText.h"
#include "guide/procedure/FirstStart.h"
#include "guide/procedure/PlanValues.h"
#include "guide/procedure/Templates.h"
#include "guide/procedure/WantedSettings.h"

#include <algorithm>
#include <set>

namespace rollcall::procedures {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t MostSteps = 20'000;
// Steps that a book may have, and that no procedure names.
constexpr QLatin1StringView TakeCensus("take-census"), CompareCensus("compare-census");

class Filling
{
public:
    Filling(const Book &book, const ProcedureTemplate &procedure, const ClusterFile &file,
            const ProcedureRequest &request)
        : m_book(book), m_procedure(procedure), m_file(file), m_request(request)
    {}

    Result<ProcedurePlan> plan()
    {
        if (Result<void> ready = prepare(); !ready)
            return ready.error();
        ProcedurePlan plan;
        plan.procedure = m_procedure.id;
        plan.strategy = m_procedure.strategy;
        plan.product = m_book.product;
        plan.cluster = m_file.name;
        const bool isOfOne = m_nodes.order.size() == 1 && !m_procedure.titleOfOne.isEmpty();
        plan.title = text(isOfOne ? m_procedure.titleOfOne : m_procedure.title, {});
        plan.from = m_request.from;
        plan.to = m_request.to;
        plan.nodes = m_nodes.order;
        plan.traits = m_procedure.traits;
        plan.request = m_request;
        for (const QString &node : std::as_const(m_nodes.order)) // by these, a journal recognises its cluster
            plan.request.values.insert(node + u".address"_s, m_values->filledText(u"{ip}:{port}"_s, node));
        plan.request.values.insert(RevisionKey, Revision);
        if (m_procedure.needs.contains(u"keys"_s))
            plan.keys = m_request.keys;
        for (const Part &part : m_procedure.parts) {
            for (const QStringList &nodes : m_nodes.groupsOf(part))
                addSteps(part, nodes);
        }
        if (m_steps.empty() && m_request.kind().needsPeer)
            fault("procedure.node", u"%1 gets no users, or no other node could take them"_s.arg(m_request.node));
        if (m_request.undo.isEmpty())
            addCensusAt(std::ranges::find_if(m_steps, &ProcedureStep::round) - m_steps.begin());
        else
            turnBack(plan);
        if (m_fault)
            return *m_fault;
        plan.steps = std::move(m_steps);
        firstStart::addGate(plan);
        return plan;
    }

private:
    static Error refusal(const char *code, const QString &message) { return {QString::fromLatin1(code), message}; }
    void fault(const char *code, const QString &message)
    {
        if (!m_fault)
            m_fault = refusal(code, message);
    }

    /// Who takes part, and whether all that is needed is there.
    Result<void> prepare()
    {
        Result<PlanNodes> nodes = PlanNodes::choose(m_book.product, m_procedure, m_file, m_request);
        if (!nodes)
            return nodes.error();
        m_nodes = std::move(nodes).value();
        m_values.emplace(m_book, m_file, m_request, m_nodes);
        return m_values->check(m_procedure.needs);
    }

    void addSteps(const Part &part, const QStringList &nodes)
    {
        const bool isWork = std::any_of(part.steps.begin(), part.steps.end(), [this](const QString &name) {
            return m_book.steps.at(name).begins.contains(u"work"_s);
        });
        if (isWork)
            ++m_round;
        for (const QString &name : part.steps) {
            if (m_steps.size() >= MostSteps) {
                fault("procedure.node", u"there are too many nodes for this"_s);
                return;
            }
            if (!m_values->holds(m_book.steps.at(name).when, nodes.value(0, m_nodes.order.front())))
                continue;
            addStep(name, variantOf(name, nodes), nodes, isWork ? m_round : 0);
            if (m_effects[u"work"_s].size() < m_steps.back().worked.size() && m_request.undo.isEmpty())
                addComparison(nodes, isWork ? m_round : 0);
        }
    }

    /// Nodes that are back from a stop are compared with their census, before anything else is changed or deleted.
    void addComparison(const QStringList &nodes, int round)
    {
        QStringList counted = nodes.isEmpty() ? m_nodes.order : nodes;
        counted.removeIf([this](const QString &node) {
            return m_compared.contains(node) || m_values->value(u"censusMark"_s, node).isEmpty();
        });
        if (counted.isEmpty() || !m_book.steps.contains(CompareCensus))
            return;
        m_compared.unite({counted.begin(), counted.end()});
        addStep(CompareCensus, m_book.steps.at(CompareCensus), nodes, round);
    }

    /// The census of all nodes that are compared later. `place` is the index of a step before which nothing is away.
    void addCensusAt(qsizetype place)
    {
        if (m_compared.isEmpty())
            return;
        m_effects.clear();
        addStep(TakeCensus, m_book.steps.at(TakeCensus), inOrder(m_compared), 0);
        std::rotate(m_steps.begin() + place, m_steps.end() - 1, m_steps.end());
        m_names.move(m_names.size() - 1, place);
    }

    const StepTemplate &variantOf(const QString &name, const QStringList &nodes) const
    {
        const StepTemplate &usual = m_book.steps.at(name);
        const auto variant = std::ranges::find_if(usual.variants, [&](const StepTemplate &each) {
            return m_values->holds(each.when, nodes.value(0, m_nodes.order.front()));
        });
        return variant == usual.variants.end() ? usual : *variant;
    }

    /// The way back of `forward` as a step. It leads through the same state, so the same nodes are away meanwhile.
    ProcedureStep undoStep(const ProcedureStep &forward, const StepTemplate &from)
    {
        const QStringList &nodes = forward.nodes;
        ProcedureStep step{.id = forward.id.chopped(forward.name().size()) + u"undo-"_s + forward.name(),
                           .nodes = nodes,
                           .round = forward.round,
                           .title = from.backTitle.isEmpty() ? forward.back.text : text(from.backTitle, nodes),
                           .commands = forward.back.commands,
                           .drained = forward.drained,
                           .worked = forward.worked,
                           .request = text(ofLines(&Operations::Line::request, from.backCommands, nodes), nodes)};
        step.isByHand = forward.isByHand;
        if (forward.traits.has(PlanTrait::BackRestarts))
            step.drained = step.worked = nodes;
        if (forward.traits.has(PlanTrait::RestoresAll))
            step.drained = step.worked = m_nodes.order;
        for (const PlanTrait kept :
             {PlanTrait::Starts, PlanTrait::Downloads, PlanTrait::ReplacesPods, PlanTrait::CutsOff}) {
            if (forward.traits.has(kept))
                step.traits.add(kept);
        }
        if (!forward.back.lost.isEmpty())
            step.why = m_request.kind().copiesData() ? forward.back.lost : forward.back.text;
        step.entry = gates(from.backEntry, step.id + u".before"_s, nodes);
        for (Gate &gate : step.entry) { // on the way back, it is another step that drains
            const QString group = m_nodes.groupName(nodes);
            gate.sinceStep = !gate.sinceStep.isEmpty() && m_request.undo.contains(QString(group + u".undrain"_s))
                                 ? QString(group + u".undo-undrain"_s)
                                 : QString();
        }
        step.exit = gates(from.backExit, step.id, nodes);
        // A proxy whose file was changed but not loaded looks fine, until the next reload.
        const bool mayBeHalfDone =
            forward.id == m_request.values.value(UnfinishedKey) && !forward.commands.empty() &&
            std::ranges::any_of(from.commands, [](const CommandTemplate &each) {
                return each.operation == "proxy.drain"_L1 || each.operation == "proxy.restore"_L1;
            });
        if (step.exit.empty() || mayBeHalfDone || goesOnAfterStart(step, from.backCommands))
            askWhetherDone(step);
        return step;
    }

    static bool startsServer(const CommandTemplate &command)
    {
        return command.operation == "service.restart"_L1 || command.operation == "service.start"_L1;
    }

    /// A server that answers does not show that a script after its start has run.
    static bool goesOnAfterStart(const ProcedureStep &step, const std::vector<CommandTemplate> &from)
    {
        return step.commands.size() > 1 && std::ranges::any_of(from, startsServer) && !from.back().script.isEmpty() &&
               step.commands.back().run.contains(u'\n');
    }

    void askWhetherDone(ProcedureStep &step)
    {
        if (std::ranges::count(step.exit, GateKind::Confirmed, &Gate::kind) == 0)
            step.exit.push_back(
                {.id = step.id + u".confirmed"_s,
                 .question = text(QString::fromUtf8(QT_TRANSLATE_NOOP("Wording", "Is this done?")), step.nodes),
                 .isProvenByRun = true});
    }

    /// Replaces the steps with the way back that the request lists.
    void turnBack(ProcedurePlan &plan)
    {
        const bool isMixed = std::ranges::any_of(
            m_steps, [this](const ProcedureStep &step) { return step.isMixed && m_request.undo.contains(step.id); });
        const bool beginsWithAll = std::ranges::any_of(m_steps, [this](const ProcedureStep &step) {
            return step.traits.has(PlanTrait::ChangesAll) && step.id == m_request.undo.front();
        });
        m_steps.clear();
        m_names.clear();
        m_effects.clear();
        const bool asks =
            m_request.values.value(u"schema"_s, u"same"_s) != u"same" && m_book.steps.contains(u"schema"_s);
        if (asks)
            addStep(u"schema"_s, variantOf(u"schema"_s, {}), {}, 0);
        if (m_book.steps.contains(u"count-since"_s))
            addSteps({.steps = {u"count-since"_s, u"accept-going-back"_s}}, {});
        const std::size_t looking = std::max<std::size_t>(m_steps.size(), beginsWithAll ? 1 : 0);
        for (const QString &id : m_request.undo) {
            const auto step = m_undo.find(id);
            if (step == m_undo.end())
                return fault("procedure.unknown",
                             u"there is no way back for the step %1; undo it by hand"_s.arg(Wording::plain(id)));
            if (step->second.title.isEmpty()) // it leaves nothing to undo
                continue;
            m_steps.push_back(step->second);
            m_names.append(step->second.name());
        }
        for (std::size_t i = 0; i < looking && looking < m_steps.size(); ++i) {
            m_steps[i].drained = m_steps[looking].drained; // the nodes are still as the procedure left them
            m_steps[i].worked = m_steps[looking].worked;
        }
        QSet<QString> stopped;
        for (const ProcedureStep &step : m_steps)
            stopped.unite({step.worked.begin(), step.worked.end()});
        if (!stopped.isEmpty())
            addComparison(inOrder(stopped), 0);
        // A procedure that did not end has left its own census, from before anything changed.
        if (m_request.values.contains(FinishedKey))
            addCensusAt(0);
        // A second attempt finds the schema migrated already, but still changes passwords.
        if ((asks || m_request.values.contains(u"hasLosses"_s)) && m_book.steps.contains(u"passwords"_s))
            addSteps({.steps = {u"passwords"_s}}, {});
        QStringList present = m_nodes.withoutUpgraded(m_nodes.order); // a node that was being added is gone again
        if (m_request.kind().addsNode())
            present.removeAll(m_request.node);
        if (m_book.steps.contains(u"verify-back"_s))
            addStep(u"verify-back"_s, variantOf(u"verify-back"_s, {}),
                    present == m_nodes.order ? QStringList() : present, 0);
        for (ProcedureStep &step : m_steps)
            step.isMixed = isMixed;
        const bool isUpgrade = m_procedure.needs.contains(u"to"_s);
        plan.procedure = u"rollback"_s;
        plan.title = text(QString::fromUtf8(isUpgrade ? QT_TRANSLATE_NOOP("Wording", "Roll back to {from}")
                                                      : QT_TRANSLATE_NOOP("Wording", "Roll back")),
                          {});
        if (isUpgrade)
            std::swap(plan.from, plan.to);
    }

    void addStep(const QString &name, const StepTemplate &from, const QStringList &nodes, int round)
    {
        const QStringList touched = nodes.isEmpty() ? m_nodes.order : nodes;
        for (const QString &effect : from.begins)
            m_effects[effect].unite(QSet<QString>(touched.begin(), touched.end()));
        ProcedureStep step;
        step.id = nodes.isEmpty() ? name : m_nodes.groupName(nodes) + u'.' + name;
        if (!m_ids.insert(step.id).second)
            fault("procedure.node", u"two steps would have the same id: %1"_s.arg(step.id));
        step.nodes = nodes;
        step.round = round;
        step.by = from.by;
        step.title = text(from.title, nodes);
        step.why = text(from.why, nodes);
        const QString expected = ofLines(&Operations::Line::expected, from.commands, nodes);
        step.expected = text(expected.isEmpty() ? from.expected : expected, nodes);
        step.request = text(ofLines(&Operations::Line::request, from.commands, nodes), nodes);
        step.commands = commands(from.commands, nodes);
        step.entry = gates(from.entry, step.id + u".before"_s, nodes);
        step.exit = gates(from.exit, step.id, nodes);
        if (goesOnAfterStart(step, from.commands))
            askWhetherDone(step);
        step.back = {text(from.backText, nodes), commands(from.backCommands, nodes), text(from.backLost, nodes)};
        step.source = from.source;
        for (const QString &line : from.diff)
            step.diff << m_values->filledText(line, touched.front());
        step.isSoak = from.isSoak;
        step.drained = inOrder(m_effects[u"drain"_s] + m_effects[u"work"_s]);
        step.worked = inOrder(m_effects[u"work"_s]);
        step.isMixed = !m_request.to.isEmpty() && !m_effects[u"mix"_s].isEmpty();
        step.isByHand = from.isByHand;
        step.traits = from.traits;
        if (cutsOff(step))
            step.traits.add(PlanTrait::CutsOff);
        if (step.worked.isEmpty() && std::ranges::any_of(from.backCommands, startsServer))
            step.traits.add(PlanTrait::BackRestarts);
        step.settles = earlier(from.settles, touched);
        if (from.settles.contains(name))
            step.settles.append(step.id);
        step.covers = earlier(from.covers, touched);
        if (!from.commands.empty() && step.commands.empty() && step.request.isEmpty())
            fault("procedure.install",
                  u"this cannot be guided yet where install.kind is %1: there are no commands for \"%2\""_s.arg(
                      m_values->value(u"install"_s, touched.front()), step.title.english()));
        if (step.exit.empty())
            fault("procedure.node", u"nothing would prove the step %1"_s.arg(step.id));
        if (m_request.undo.contains(step.id))
            m_undo.emplace(step.id, undoStep(step, from));
        m_steps.push_back(std::move(step));
        m_names.append(name);
        for (const QString &effect : from.ends)
            m_effects[effect].subtract(QSet<QString>(touched.begin(), touched.end()));
    }

    /// Whether users lose something during the step, although not all nodes are away.
    bool cutsOff(const ProcedureStep &step) const
    {
        return step.drained.size() < m_nodes.order.size() && std::ranges::any_of(step.worked, [&](const QString &node) {
                   return !m_nodes.hasPeer(node, step.drained) || m_request.values.contains(node + u".carries"_s);
               });
    }

    QStringList inOrder(const QSet<QString> &names) const
    {
        QStringList list;
        std::copy_if(m_nodes.order.begin(), m_nodes.order.end(), std::back_inserter(list),
                     [&names](const QString &name) { return names.contains(name); });
        return list;
    }

    /// Earlier steps by these names that were about these nodes alone.
    QStringList earlier(const QStringList &names, const QStringList &nodes) const
    {
        QStringList ids;
        for (std::size_t i = 0; i < m_steps.size(); ++i) {
            const QStringList &of = m_steps[i].nodes;
            if (names.contains(m_names[static_cast<qsizetype>(i)]) &&
                std::all_of(of.begin(), of.end(), [&](const QString &node) { return nodes.contains(node); }))
                ids.append(m_steps[i].id);
        }
        return ids;
    }

    QStringList within(Scope scope, const QStringList &nodes) const
    {
        if (scope == Scope::Own && nodes.size() == 1 && m_nodes.order.contains(nodes.front()))
            return nodes;
        const QStringList own = nodes.isEmpty() ? m_nodes.order : nodes;
        if (scope == Scope::First)
            return own.mid(0, 1);
        if (scope == Scope::WithSource)
            return own.contains(m_nodes.kept) ? own : QStringList(own + QStringList{m_nodes.kept});
        const QSet<QString> away = m_effects.value(u"drain"_s) + m_effects.value(u"work"_s);
        const QSet<QString> changed = m_effects.value(u"mix"_s) + QSet<QString>(own.begin(), own.end());
        const TargetSettings &first = m_nodes[own.front()];
        QStringList result;
        for (const QString &name : m_nodes.order) {
            const bool isIn = scope == Scope::All       ? true
                              : scope == Scope::Own     ? own.contains(name)
                              : scope == Scope::Others  ? !own.contains(name)
                              : scope == Scope::Serving ? !away.contains(name)
                              : scope == Scope::Peers   ? !away.contains(name) && standsIn(m_nodes[name], first)
                                                        : changed.contains(name);
            if (isIn)
                result.append(name);
        }
        return result;
    }

    /// One server has no others to agree with, and its proxy can only lead to it.
    std::vector<GateTemplate> forThisSite(std::vector<GateTemplate> gates) const
    {
        if (m_file.kubernetes || m_nodes.settings.size() > 1)
            return gates;
        const auto reached = std::ranges::find_if(gates, [this](const GateTemplate &each) {
            return each.kind == GateKind::InProxy && each.of == Scope::Own &&
                   m_values->holds(each.when, m_nodes.order.front());
        });
        if (reached != gates.end() && m_file.hasProxy() &&
            std::ranges::count(gates, GateKind::ProxyUp, &GateTemplate::kind) == 0)
            reached->kind = GateKind::ProxyUp;
        std::erase_if(gates, [](const GateTemplate &each) { return needsPeers(each.kind); });
        return gates;
    }

    std::vector<Gate> gates(const std::vector<GateTemplate> &from, const QString &prefix, const QStringList &nodes)
    {
        std::vector<Gate> made;
        for (const GateTemplate &each : forThisSite(from)) {
            const auto isFor = [&](const QString &node) { return m_values->holds(each.when, node); };
            if (std::ranges::none_of(nodes.isEmpty() ? m_nodes.order : nodes, isFor) ||
                (!each.since.isEmpty() && lastOf(each.since, nodes).isEmpty()))
                continue;
            Gate gate;
            const bool isPersons = each.kind == GateKind::Confirmed || each.kind == GateKind::Proved;
            const bool isProxys = each.kind == GateKind::ProxyUp || each.kind == GateKind::ProxyDown;
            gate.id = prefix + u'.' + gateKindName(each.kind);
            if (each.of != Scope::Own)
                gate.id += u'.' + scopeName(each.of);
            if (each.kind == GateKind::Proved)
                gate.id += u'.' + proofKindName(each.proof);
            gate.kind = each.kind;
            if (!isPersons && !isProxys && !gate.takesOutput() && !isOfDatabase(each.kind)) {
                gate.nodes = within(each.of, nodes);
                if (each.kind == GateKind::SameConfiguration && !nodes.isEmpty()) // not those that are started later
                    gate.nodes.removeIf([&](const QString &node) {
                        return m_effects[u"work"_s].contains(node) && !nodes.contains(node);
                    });
                if (each.kind == GateKind::InProxy || each.kind == GateKind::OutOfProxy ||
                    each.kind == GateKind::UsersServed)
                    gate.nodes.removeIf([this](const QString &node) { return !nodeRole(m_nodes[node]).servesUsers; });
                if (gate.nodes.isEmpty())
                    continue; // nobody is left whom it could be about
            }
            const QString first = nodes.isEmpty() ? m_nodes.order.front() : nodes.front();
            gate.expected = m_values->filledText(each.expected, first);
            gate.proof = each.proof;
            gate.isProvenByRun = each.isProvenByRun;
            gate.question = text(each.question, nodes);
            gate.sinceStep = each.since.isEmpty() ? QString() : lastOf(each.since, nodes);
            if (!m_ids.insert(gate.id).second)
                fault("procedure.node", u"two gates would have the same id: %1"_s.arg(gate.id));
            made.push_back(std::move(gate));
        }
        return made;
    }

    /// The last step by that name that was about these nodes, too.
    QString lastOf(const QString &name, const QStringList &nodes) const
    {
        for (auto i = static_cast<qsizetype>(m_steps.size()) - 1; i >= 0; --i) {
            const ProcedureStep &step = m_steps[static_cast<std::size_t>(i)];
            const bool isShared = step.nodes.isEmpty() || nodes.isEmpty() ||
                                  std::any_of(nodes.begin(), nodes.end(),
                                              [&step](const QString &node) { return step.nodes.contains(node); });
            if (m_names[i] == name && isShared)
                return step.id;
        }
        return {};
    }

    /// The command itself, or the lines of its operation for this node. A missing operation refuses the plan.
    std::vector<Operations::Line> linesOf(const CommandTemplate &command, const QString &node)
    {
        if (!m_values->holds(command.when, node))
            return {};
        if (command.operation.isEmpty())
            return {{.on = command.on, .run = command.run, .script = command.script, .given = command.given}};
        const Operations &of = command.operation.startsWith("proxy."_L1) ? m_values->proxy()
                                                                         : Operations::ofService(m_nodes[node].install);
        if (const auto found = of.changing.find(command.operation.section(u'.', 1)); found != of.changing.end())
            return found->second;
        fault("procedure.install", u"%1: this procedure cannot be done with %2 yet: there is no command for %3"_s.arg(
                                       node, of.name.isEmpty() ? u"this proxy"_s : of.name, command.operation));
        return {};
    }

    /// The first such text among the lines of these commands.
    QString ofLines(QString Operations::Line::*key, const std::vector<CommandTemplate> &from, const QStringList &nodes)
    {
        for (const CommandTemplate &command : from) {
            for (const Operations::Line &line : linesOf(command, nodes.value(0, m_nodes.order.front()))) {
                if (!(line.*key).isEmpty())
                    return line.*key;
            }
        }
        return {};
    }

    static bool isOfNode(const Operations::Line &line, const CommandTemplate &command)
    {
        const bool isProxysScript = !line.script.isEmpty() && command.operation.startsWith("proxy."_L1);
        return line.on == "node"_L1 || line.on == "api"_L1 || isProxysScript ||
               std::ranges::any_of(placeholdersIn(line.run),
                                   [](const QString &name) { return nodePlaceholders().contains(name); });
    }

    std::vector<ProcedureCommand> commands(const std::vector<CommandTemplate> &from, const QStringList &nodes)
    {
        std::vector<ProcedureCommand> made;
        for (const CommandTemplate &each : from) {
            // Line by line, so that what is about no node runs once, after the lines for all of them.
            std::multimap<std::size_t, ProcedureCommand> byLine;
            const QStringList about = within(each.each, nodes);
            for (const QString &node : about) {
                const std::vector<Operations::Line> lines = linesOf(each, node);
                for (std::size_t i = 0; i < lines.size(); ++i) {
                    if (node != about.front() && !isOfNode(lines[i], each))
                        continue;
                    const CommandText command(*m_values, m_file, m_nodes[node]);
                    const Result<QString> run = command.of(lines[i]);
                    if (run && !run.value().isEmpty())
                        byLine.insert({i, {command.hostOf(lines[i].on), run.value(), text(each.title, nodes)}});
                    else if (!run && !each.isOptional && !m_fault)
                        m_fault = run.error();
                }
            }
            for (const auto &[line, command] : byLine)
                made.push_back(command);
        }
        return made;
    }

    QString placesOf(QStringList nodes) const
    {
        for (QString &node : nodes)
            node = m_values->filledText(u"{node} ({ip}:{trafficPorts})"_s, node);
        return nodes.join(u", "_s);
    }

    GuideText text(const QString &from, const QStringList &nodes) const
    {
        GuideText made{.text = from};
        const QString first = nodes.isEmpty() ? m_nodes.order.front() : nodes.front();
        for (const QString &name : placeholdersIn(from)) {
            if (name == "nodes"_L1)
                made.values.insert(name, namesValue(nodes.isEmpty() ? m_nodes.order : nodes));
            else if (name == "others"_L1)
                made.values.insert(name, namesValue(within(Scope::Others, nodes)));
            else if (name == "serving"_L1)
                made.values.insert(name, namesValue(within(Scope::Peers, nodes)));
            else if (name == "places"_L1)
                made.values.insert(name, placesOf(within(Scope::Own, nodes)));
            else if (name == "keys"_L1)
                made.values.insert(name, wantedsettings::shown(m_request));
            else
                made.values.insert(name, m_values->value(name, first));
        }
        return made;
    }

    const Book &m_book;
    const ProcedureTemplate &m_procedure;
    const ClusterFile &m_file;
    const ProcedureRequest &m_request;
    PlanNodes m_nodes;
    std::optional<PlanValues> m_values; ///< once the order is known
    std::vector<ProcedureStep> m_steps;
    QStringList m_names; ///< of their templates
    std::set<QString> m_ids;
    std::map<QString, ProcedureStep> m_undo; ///< by the id of the step that each takes back
    QMap<QString, QSet<QString>> m_effects;  ///< `drain`, `work`, `mix`: the nodes that are in it
    QSet<QString> m_compared;                ///< the nodes that a step compares with their census
    int m_round = 0;
    std::optional<Error> m_fault;
};

} // namespace

Result<ProcedurePlan> fillIn(const Book &book, const ProcedureTemplate &procedure, const ClusterFile &file,
                             const ProcedureRequest &request)
{
    return Filling(book, procedure, file, request).plan();
}

} // namespace rollcall::procedures
