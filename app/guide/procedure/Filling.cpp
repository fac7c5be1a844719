// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// From templates to the steps of one cluster: whom each is about, and every value in its place.
#include "base/ShellQuoting.h"
#include "guide/procedure/Templates.h"

#include <QHostAddress>
#include <QRegularExpression>
#include <algorithm>
#include <set>

namespace rollcall::procedures {

using namespace Qt::StringLiterals;

namespace {

constexpr int DeepestValue = 4; // values that name other values
constexpr std::size_t MostSteps = 20'000;

QString withoutBrackets(QString host)
{
    return host.remove(u'[').remove(u']');
}

/// Where a node is reached, as `host` and port.
std::pair<QString, int> placeOf(const TargetSettings &settings)
{
    const qsizetype colon = settings.connectTo.lastIndexOf(u':');
    if (colon > 0)
        return {withoutBrackets(settings.connectTo.first(colon)), settings.connectTo.sliced(colon + 1).toInt()};
    return {withoutBrackets(settings.url.host()), settings.url.port(settings.url.scheme() == "https"_L1 ? 443 : 80)};
}

QString bracketed(const QString &host)
{
    return host.contains(u':') ? QString(u'[' + host + u']') : host;
}

/// For sed -E. The dots of an IPv4 address need no care: no other address fits the pattern.
QString patternOf(const QString &host)
{
    QHostAddress address;
    if (address.setAddress(host) && address.protocol() == QAbstractSocket::IPv4Protocol)
        return host;
    QString pattern;
    for (const QChar c : bracketed(host)) {
        if (c == u'.')
            pattern += u"[.]"_s;
        else if (c == u'[' || c == u']')
            pattern += QString(u'\\') + c;
        else
            pattern += c;
    }
    return pattern;
}

QString kindName(const InstallSettings &install)
{
    switch (install.kind.value_or(InstallSettings::Kind::Tarball)) {
    case InstallSettings::Kind::Tarball:
        return u"tarball"_s;
    case InstallSettings::Kind::Package:
        return u"package"_s;
    case InstallSettings::Kind::Docker:
        return u"docker"_s;
    }
    return {};
}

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
        plan.title = text(m_procedure.title, {});
        plan.from = m_request.from;
        plan.to = m_request.to;
        plan.nodes = m_order;
        if (m_procedure.needs.contains(u"keys"_s))
            plan.keys = m_request.keys;
        for (const Part &part : m_procedure.parts) {
            for (const QStringList &nodes : groupsOf(part))
                addSteps(part, nodes);
        }
        if (m_fault)
            return *m_fault;
        plan.steps = std::move(m_steps);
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
        QStringList known;
        for (int i = 0; i < static_cast<int>(m_file.nodes.size()); ++i) {
            const TargetSettings settings = m_file.settings(TargetId{i});
            if (settings.product == m_book.product) {
                known.append(settings.name);
                m_settings.insert(settings.name, settings);
            }
        }
        const QString named = m_procedure.needs.contains(u"node"_s) ? m_request.node : QString();
        for (const QString &name : QStringList(m_request.order + QStringList{m_request.keep, named})) {
            if (!name.isEmpty() && !known.contains(name))
                return refusal("procedure.node", u"the cluster file has no %1 node %2"_s.arg(m_book.product, name));
        }
        m_order = m_request.order;
        m_order.removeDuplicates();
        for (const QString &name : std::as_const(known)) {
            if (!m_order.contains(name))
                m_order.append(name);
        }
        if (m_order.size() < m_procedure.leastNodes)
            return refusal(
                "procedure.node",
                u"this takes %1 nodes at least, and there are %2"_s.arg(m_procedure.leastNodes).arg(m_order.size()));
        m_kept = m_request.keep.isEmpty() ? m_order.back() : m_request.keep;
        if (hasPart(Part::For::Kept)) {
            m_order.removeAll(m_kept);
            m_order.append(m_kept);
        }
        return checkNeeds();
    }

    Result<void> checkNeeds() const
    {
        static const QRegularExpression Form(u"\\A[A-Za-z0-9][A-Za-z0-9.+~_-]{0,63}\\z"_s);
        for (const QString &need : m_procedure.needs) {
            const bool isThere = need == "from"_L1   ? Form.match(m_request.from).hasMatch()
                                 : need == "to"_L1   ? Form.match(m_request.to).hasMatch()
                                 : need == "keys"_L1 ? !m_request.keys.isEmpty()
                                                     : !m_request.node.isEmpty();
            if (!isThere)
                return refusal("procedure.value", need == "keys"_L1   ? u"which settings change has to be said"_s
                                                  : need == "node"_L1 ? u"which node it is about has to be said"_s
                                                                      : u"a version is missing or is none"_s);
        }
        return {};
    }

    bool hasPart(Part::For who) const
    {
        return std::any_of(m_procedure.parts.begin(), m_procedure.parts.end(),
                           [who](const Part &part) { return part.who == who; });
    }

    QStringList groupOf(const Part &part) const
    {
        QStringList nodes;
        for (const QString &name : m_order) {
            if (part.role.isEmpty() || m_settings[name].role == part.role)
                nodes.append(name);
        }
        return nodes;
    }

    /// The nodes for each time that the part is done.
    QList<QStringList> groupsOf(const Part &part) const
    {
        QStringList nodes = groupOf(part);
        QList<QStringList> groups;
        switch (part.who) {
        case Part::For::Cluster:
            return {QStringList()};
        case Part::For::Each:
            for (const QString &name : std::as_const(nodes))
                groups.append(QStringList{name});
            return groups;
        case Part::For::All:
            break;
        case Part::For::First:
            nodes = nodes.mid(0, 1);
            break;
        case Part::For::Rest:
            nodes = nodes.mid(1);
            break;
        case Part::For::Others:
            nodes.removeAll(m_kept);
            break;
        case Part::For::Kept:
            nodes = {m_kept};
            break;
        case Part::For::Named:
            nodes = {m_request.node};
            break;
        case Part::For::Present:
            nodes.removeAll(m_request.node);
            break;
        }
        return nodes.isEmpty() ? groups : QList<QStringList>{nodes};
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
            addStep(name, m_book.steps.at(name), nodes, isWork ? m_round : 0);
        }
    }

    void addStep(const QString &name, const StepTemplate &from, const QStringList &nodes, int round)
    {
        const QStringList touched = nodes.isEmpty() ? m_order : nodes;
        for (const QString &effect : from.begins)
            m_effects[effect].unite(QSet<QString>(touched.begin(), touched.end()));
        ProcedureStep step;
        step.id = nodes.isEmpty() ? name : groupName(nodes) + u'.' + name;
        if (!m_ids.insert(step.id).second)
            fault("procedure.node", u"two steps would have the same id: %1"_s.arg(step.id));
        step.nodes = nodes;
        step.round = round;
        step.by = from.by;
        step.title = text(from.title, nodes);
        step.why = text(from.why, nodes);
        step.expected = text(from.expected, nodes);
        step.commands = commands(from.commands, nodes);
        step.entry = gates(from.entry, step.id + u".before"_s, nodes);
        step.exit = gates(from.exit, step.id, nodes);
        step.back = {text(from.backText, nodes), commands(from.backCommands, nodes), text(from.backLost, nodes)};
        step.source = from.source;
        step.isSoak = from.isSoak;
        step.drained = inOrder(m_effects[u"drain"_s] + m_effects[u"work"_s]);
        step.worked = inOrder(m_effects[u"work"_s]);
        step.isMixed = !m_request.to.isEmpty() && !m_effects[u"mix"_s].isEmpty();
        step.settles = earlier(from.settles, touched);
        step.covers = earlier(from.covers, touched);
        if (!from.commands.empty() && step.commands.empty())
            fault("procedure.install", u"%1: there are no commands for this way of installation"_s.arg(step.id));
        if (step.exit.empty())
            fault("procedure.node", u"nothing would prove the step %1"_s.arg(step.id));
        m_steps.push_back(std::move(step));
        m_names.append(name);
        for (const QString &effect : from.ends)
            m_effects[effect].subtract(QSet<QString>(touched.begin(), touched.end()));
    }

    /// Short, however many there are.
    QString groupName(const QStringList &nodes) const
    {
        if (nodes.size() == 1)
            return nodes.front();
        return nodes.size() == m_order.size() ? u"all"_s : nodes.contains(m_order.front()) ? u"others"_s : u"rest"_s;
    }

    QStringList inOrder(const QSet<QString> &names) const
    {
        QStringList list;
        std::copy_if(m_order.begin(), m_order.end(), std::back_inserter(list),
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
        const QStringList own = nodes.isEmpty() ? m_order : nodes;
        const QSet<QString> away = m_effects.value(u"drain"_s) + m_effects.value(u"work"_s);
        const QSet<QString> changed = m_effects.value(u"mix"_s) + QSet<QString>(own.begin(), own.end());
        QStringList result;
        for (const QString &name : m_order) {
            const bool isIn = scope == Scope::All       ? true
                              : scope == Scope::Own     ? own.contains(name)
                              : scope == Scope::Others  ? !own.contains(name)
                              : scope == Scope::Serving ? !away.contains(name)
                                                        : changed.contains(name);
            if (isIn)
                result.append(name);
        }
        return result;
    }

    static QString scopeName(Scope scope)
    {
        switch (scope) {
        case Scope::Own:
            return {};
        case Scope::Others:
            return u".others"_s;
        case Scope::Serving:
            return u".serving"_s;
        case Scope::Changed:
            return u".changed"_s;
        case Scope::All:
            return u".all"_s;
        }
        return {};
    }

    std::vector<Gate> gates(const std::vector<GateTemplate> &from, const QString &prefix, const QStringList &nodes)
    {
        std::vector<Gate> made;
        for (const GateTemplate &each : from) {
            if (!isMeant(each.when, nodes.isEmpty() ? m_order.front() : nodes.front()))
                continue;
            Gate gate;
            const bool isPersons = each.kind == GateKind::Confirmed || each.kind == GateKind::Proved;
            const bool isProxys = each.kind == GateKind::ProxyUp || each.kind == GateKind::ProxyDown;
            gate.id = prefix + u'.' + gateKindName(each.kind) + scopeName(each.of);
            if (each.kind == GateKind::Proved)
                gate.id += u'.' + proofKindName(each.proof);
            gate.kind = each.kind;
            if (!isPersons && !isProxys) {
                gate.nodes = within(each.of, nodes);
                if (gate.nodes.isEmpty())
                    continue; // nobody is left whom it could be about
            }
            const QString first = nodes.isEmpty() ? m_order.front() : nodes.front();
            gate.expected = filledText(each.expected, first, 0);
            gate.proof = each.proof;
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

    std::vector<ProcedureCommand> commands(const std::vector<CommandTemplate> &from, const QStringList &nodes)
    {
        std::vector<ProcedureCommand> made;
        for (const CommandTemplate &each : from) {
            const QStringList names = placeholdersIn(each.run);
            const bool isOfNode = each.on == "node"_L1 || std::any_of(names.begin(), names.end(), [](const auto &name) {
                                      return nodePlaceholders().contains(name);
                                  });
            QStringList about = within(each.each, nodes);
            if (!isOfNode)
                about = about.mid(0, 1);
            for (const QString &node : std::as_const(about)) {
                if (!isMeant(each.when, node))
                    continue;
                if (const QString run = filled(each, node); !run.isEmpty())
                    made.push_back({hostOf(each.on, node), run});
            }
        }
        return made;
    }

    QString hostOf(const QString &on, const QString &node) const
    {
        if (on == "node"_L1)
            return node;
        if (on == "source"_L1)
            return sourceFor(node);
        return on == "here"_L1 ? QString() : on;
    }

    /// Whose configuration a node gets: that of the one where it is edited; a new one, that of any other.
    QString sourceFor(const QString &node) const { return m_kept == node ? value(u"peer"_s, node, 0) : m_kept; }

    bool isMeant(const QMap<QString, QStringList> &when, const QString &node) const
    {
        for (auto it = when.begin(); it != when.end(); ++it) {
            if (!it->contains(value(it.key(), node, 0)))
                return false;
        }
        return true;
    }

    /// Empty: a value is missing.
    QString filled(const CommandTemplate &command, const QString &node)
    {
        for (const QString &name : placeholdersIn(command.run)) {
            // Empty is a value for those that may be a part of a word; a missing one is null.
            if (!value(name, node, 0).isNull())
                continue;
            if (!command.isOptional)
                fault("procedure.value", u"a command needs {%1}, which is not known"_s.arg(name));
            return {};
        }
        return filledCommand(command.run, [&](QStringView name) { return value(name.toString(), node, 0); });
    }

    /// Values within a text, as they are.
    QString filledText(const QString &text, const QString &node, int depth) const
    {
        QString result = text;
        for (const QString &name : placeholdersIn(text))
            result.replace(u'{' + name + u'}', value(name, node, depth + 1));
        return result;
    }

    GuideText text(const QString &from, const QStringList &nodes) const
    {
        GuideText made{.text = from};
        const QString first = nodes.isEmpty() ? m_order.front() : nodes.front();
        for (const QString &name : placeholdersIn(from)) {
            if (name == "nodes"_L1)
                made.values.insert(name, namesValue(nodes.isEmpty() ? m_order : nodes));
            else if (name == "others"_L1)
                made.values.insert(name, namesValue(within(Scope::Others, nodes)));
            else if (name == "serving"_L1)
                made.values.insert(name, namesValue(within(Scope::Serving, nodes)));
            else if (name == "keys"_L1)
                made.values.insert(name, namesValue(m_request.keys));
            else
                made.values.insert(name, value(name, first, 0));
        }
        return made;
    }

    /// Null: not known.
    QString value(const QString &name, const QString &node, int depth) const
    {
        for (const QString &key : {QString(node + u'.' + name), name}) {
            if (const auto own = m_request.values.find(key); own != m_request.values.end())
                return own->isNull() ? u""_s : *own;
        }
        if (QString own = ofNode(name, m_settings.value(node)); !own.isNull())
            return own;
        if (QString own = ofRequest(name, node); !own.isNull())
            return own;
        const auto usual = m_book.values.find(name);
        if (usual == m_book.values.end() || usual->isNull() || depth > DeepestValue)
            return {};
        return usual->isEmpty() ? u""_s : filledText(*usual, node, depth);
    }

    QString ofNode(const QString &name, const TargetSettings &node) const
    {
        const auto [host, port] = placeOf(node);
        if (name == "node"_L1)
            return node.name;
        if (name == "host"_L1)
            return host;
        // What the proxy's configuration calls it, unless it was said otherwise.
        if (name == "ip"_L1)
            return bracketed(m_request.values.value(node.name + u".ip"_s, host));
        if (name == "ipPattern"_L1)
            return patternOf(m_request.values.value(node.name + u".ip"_s, host));
        if (name == "port"_L1)
            return QString::number(port);
        if (name == "lowPort"_L1)
            return port < 1024 ? u"yes"_s : u"no"_s;
        if (name == "url"_L1)
            return node.url.toString(QUrl::RemoveUserInfo | QUrl::StripTrailingSlash);
        if (name == "service"_L1)
            return node.install.service;
        if (name == "installPath"_L1)
            return node.install.path;
        if (name == "parent"_L1)
            return node.install.path.section(u'/', 0, -2).isEmpty() ? u"/"_s : node.install.path.section(u'/', 0, -2);
        if (name == "install"_L1)
            return kindName(node.install);
        return {};
    }

    QString ofRequest(const QString &name, const QString &node) const
    {
        const auto known = [](const QString &text) { return text.isEmpty() ? QString() : text; };
        if (name == "from"_L1)
            return known(m_request.from);
        if (name == "to"_L1)
            return known(m_request.to);
        if (name == "key"_L1)
            return known(m_request.keys.value(0));
        if (name == "cluster"_L1)
            return m_file.name;
        if (name == "publicUrl"_L1)
            return known(m_file.publicUrl.toString(QUrl::RemoveUserInfo | QUrl::StripTrailingSlash));
        if (name == "configIn"_L1)
            return m_request.isConfigInDatabase ? u"database"_s : u"file"_s;
        // The hash by which servers compare their configurations leaves out this section.
        if (name == "isHashed"_L1)
            return std::all_of(
                       m_request.keys.begin(), m_request.keys.end(),
                       [](const QString &key) { return key.startsWith("ClusterSettings."_L1, Qt::CaseInsensitive); })
                       ? u"no"_s
                       : u"yes"_s;
        if (name == "sourcePath"_L1)
            return value(u"installPath"_s, sourceFor(node), 0);
        if (name == "peer"_L1) {
            const auto peer =
                std::find_if(m_order.begin(), m_order.end(), [&node](const QString &other) { return other != node; });
            return peer == m_order.end() ? QString() : *peer;
        }
        return {};
    }

    const Book &m_book;
    const ProcedureTemplate &m_procedure;
    const ClusterFile &m_file;
    const ProcedureRequest &m_request;
    QMap<QString, TargetSettings> m_settings; ///< by name
    QStringList m_order;
    QString m_kept;
    std::vector<ProcedureStep> m_steps;
    QStringList m_names; ///< of their templates
    std::set<QString> m_ids;
    QMap<QString, QSet<QString>> m_effects; ///< `drain`, `work`, `mix`: the nodes that are in it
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
