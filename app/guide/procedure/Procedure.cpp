// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/Procedure.h"

#include "base/JsonReading.h"
#include "guide/procedure/BookFiles.h"
#include "guide/procedure/PlanValues.h"
#include "guide/procedure/Templates.h"
#include "guide/soak/Aside.h"
#include "health/model/SiteShape.h"
#include <QJsonDocument>

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

struct ProcedureBook::Private
{
    procedures::Book book;
};

namespace {

constexpr qsizetype MostSteps = 20'000;
constexpr qsizetype MostInStep = 10'000;

QJsonArray toJson(const std::vector<ProcedureCommand> &commands)
{
    QJsonArray array;
    for (const ProcedureCommand &command : commands)
        array.append(QJsonObject{{u"host"_s, command.host}, {u"run"_s, command.run}});
    return array;
}

QJsonArray toJson(const std::vector<Gate> &gates)
{
    QJsonArray array;
    for (const Gate &gate : gates) {
        QJsonObject object{{u"id"_s, gate.id}, {u"gate"_s, gateKindName(gate.kind)}};
        if (!gate.nodes.isEmpty())
            object.insert(u"nodes"_s, QJsonArray::fromStringList(gate.nodes));
        if (!gate.expected.isEmpty())
            object.insert(u"expected"_s, gate.expected);
        if (gate.takesOutput())
            object.insert(u"proof"_s, proofKindName(gate.proof));
        if (!gate.question.isEmpty())
            object.insert(u"question"_s, gate.question.toJson());
        if (!gate.sinceStep.isEmpty())
            object.insert(u"since"_s, gate.sinceStep);
        if (gate.isProvenByRun)
            object.insert(u"byRun"_s, true);
        array.append(object);
    }
    return array;
}

QJsonObject stepToJson(const ProcedureStep &step)
{
    QJsonObject object{{u"id"_s, step.id},
                       {u"by"_s, performerName(step.by)},
                       {u"title"_s, step.title.toJson()},
                       {u"entry"_s, toJson(step.entry)},
                       {u"exit"_s, toJson(step.exit)}};
    const auto addText = [&object](const QString &key, const GuideText &text) {
        if (!text.isEmpty())
            object.insert(key, text.toJson());
    };
    const auto addNames = [&object](const QString &key, const QStringList &names) {
        if (!names.isEmpty())
            object.insert(key, QJsonArray::fromStringList(names));
    };
    addText(u"why"_s, step.why);
    addText(u"request"_s, step.request);
    addText(u"expected"_s, step.expected);
    addText(u"back"_s, step.back.text);
    addText(u"lost"_s, step.back.lost);
    addNames(u"nodes"_s, step.nodes);
    addNames(u"settles"_s, step.settles);
    addNames(u"covers"_s, step.covers);
    addNames(u"drained"_s, step.drained);
    addNames(u"worked"_s, step.worked);
    addNames(u"traits"_s, step.traits.names());
    if (step.isByHand)
        object.insert(u"byHand"_s, true);
    if (!step.commands.empty())
        object.insert(u"commands"_s, toJson(step.commands));
    if (!step.back.commands.empty())
        object.insert(u"backCommands"_s, toJson(step.back.commands));
    if (step.round != 0)
        object.insert(u"round"_s, step.round);
    if (!step.source.isEmpty())
        object.insert(u"source"_s, step.source);
    if (step.isSoak)
        object.insert(u"soak"_s, true);
    if (step.isMixed)
        object.insert(u"mixed"_s, true);
    return object;
}

QJsonObject requestToJson(const ProcedureRequest &request)
{
    QJsonObject values;
    for (auto it = request.values.begin(); it != request.values.end(); ++it)
        values.insert(it.key(), it.value());
    return {{u"procedure"_s, request.procedure},
            {u"strategy"_s, request.strategy},
            {u"from"_s, request.from},
            {u"to"_s, request.to},
            {u"node"_s, request.node},
            {u"order"_s, QJsonArray::fromStringList(request.order)},
            {u"keep"_s, request.keep},
            {u"keys"_s, QJsonArray::fromStringList(request.keys)},
            {u"configInDatabase"_s, request.isConfigInDatabase},
            {u"undo"_s, QJsonArray::fromStringList(request.undo)},
            {u"values"_s, values}};
}

/// Reads what toJson() writes; the first thing that it does not write makes the whole no plan.
class PlanReader
{
public:
    std::optional<ProcedurePlan> read(const QJsonObject &object)
    {
        ProcedurePlan plan;
        plan.procedure = word(object, "procedure"_L1);
        plan.strategy = word(object, "strategy"_L1);
        plan.product = word(object, "product"_L1);
        plan.cluster = word(object, "cluster"_L1);
        plan.title = GuideText::fromJson(object.value("title"_L1).toObject());
        plan.from = object.value("from"_L1).toString();
        plan.to = object.value("to"_L1).toString();
        plan.nodes = names(object, "nodes"_L1);
        plan.keys = names(object, "keys"_L1);
        plan.traits = PlanTraits::fromNames(names(object, "traits"_L1));
        const QJsonArray steps = object.value("steps"_L1).toArray();
        expect(!steps.isEmpty() && steps.size() <= MostSteps);
        for (const auto &each : steps) {
            if (!m_isGood)
                break;
            plan.steps.push_back(step(each.toObject()));
        }
        plan.request = request(object.value("request"_L1).toObject());
        return m_isGood ? std::optional(std::move(plan)) : std::nullopt;
    }

private:
    void expect(bool isSo) { m_isGood = m_isGood && isSo; }

    QString word(const QJsonObject &object, QLatin1StringView key)
    {
        const auto text = json::someText(object, key);
        expect(text.has_value());
        return text.value_or(QString());
    }

    QStringList names(const QJsonObject &object, QLatin1StringView key)
    {
        QStringList list;
        const QJsonArray array = object.value(key).toArray();
        expect(array.size() <= MostInStep);
        for (const auto &name : array) {
            if (!m_isGood)
                break;
            expect(name.isString());
            list.append(name.toString());
        }
        return list;
    }

    ProcedureRequest request(const QJsonObject &object)
    {
        ProcedureRequest read;
        read.procedure = object.value("procedure"_L1).toString();
        read.strategy = object.value("strategy"_L1).toString();
        read.from = object.value("from"_L1).toString();
        read.to = object.value("to"_L1).toString();
        read.node = object.value("node"_L1).toString();
        read.order = names(object, "order"_L1);
        read.keep = object.value("keep"_L1).toString();
        read.keys = names(object, "keys"_L1);
        read.undo = names(object, "undo"_L1);
        read.isConfigInDatabase = object.value("configInDatabase"_L1).toBool();
        const QJsonObject values = object.value("values"_L1).toObject();
        expect(values.size() <= MostInStep);
        for (auto it = values.begin(); it != values.end() && m_isGood; ++it)
            read.values.insert(it.key(), it.value().toString());
        return read;
    }

    std::vector<ProcedureCommand> commands(const QJsonObject &object, QLatin1StringView key)
    {
        std::vector<ProcedureCommand> list;
        const QJsonArray array = object.value(key).toArray();
        expect(array.size() <= MostInStep);
        for (const auto &each : array) {
            if (!m_isGood)
                break;
            list.push_back({each.toObject().value("host"_L1).toString(), word(each.toObject(), "run"_L1)});
        }
        return list;
    }

    std::vector<Gate> gates(const QJsonObject &object, QLatin1StringView key)
    {
        std::vector<Gate> list;
        const QJsonArray array = object.value(key).toArray();
        expect(array.size() <= MostInStep);
        for (const auto &each : array) {
            if (!m_isGood)
                break;
            const QJsonObject from = each.toObject();
            Gate gate;
            gate.id = word(from, "id"_L1);
            const auto kind = gateKindFromName(word(from, "gate"_L1));
            expect(kind.has_value());
            gate.kind = kind.value_or(GateKind::Confirmed);
            gate.nodes = names(from, "nodes"_L1);
            gate.expected = from.value("expected"_L1).toString();
            if (gate.takesOutput()) {
                const auto proof = proofKindFromName(word(from, "proof"_L1));
                expect(proof.has_value());
                gate.proof = proof.value_or(ProofKind::DatabaseBackup);
            }
            gate.question = GuideText::fromJson(from.value("question"_L1).toObject());
            gate.sinceStep = from.value("since"_L1).toString();
            gate.isProvenByRun = from.value("byRun"_L1).toBool();
            list.push_back(std::move(gate));
        }
        return list;
    }

    ProcedureStep step(const QJsonObject &object)
    {
        const auto text = [&object](QLatin1StringView key) {
            return GuideText::fromJson(object.value(key).toObject());
        };
        ProcedureStep step;
        step.id = word(object, "id"_L1);
        const QString by = word(object, "by"_L1);
        expect(by == "person"_L1 || by == "program"_L1);
        step.by = by == "program"_L1 ? ProcedureStep::Performer::Program : ProcedureStep::Performer::Person;
        step.title = text("title"_L1);
        step.why = text("why"_L1);
        step.request = text("request"_L1);
        step.expected = text("expected"_L1);
        step.nodes = names(object, "nodes"_L1);
        step.round = static_cast<int>(std::clamp<qint64>(json::integer(object, "round"_L1).value_or(0), 0, MostSteps));
        step.commands = commands(object, "commands"_L1);
        step.entry = gates(object, "entry"_L1);
        step.exit = gates(object, "exit"_L1);
        expect(!step.exit.empty());
        step.back = {text("back"_L1), commands(object, "backCommands"_L1), text("lost"_L1)};
        step.settles = names(object, "settles"_L1);
        step.covers = names(object, "covers"_L1);
        step.drained = names(object, "drained"_L1);
        step.worked = names(object, "worked"_L1);
        step.traits = PlanTraits::fromNames(names(object, "traits"_L1));
        step.isByHand = object.value("byHand"_L1).toBool();
        step.source = object.value("source"_L1).toString();
        step.isSoak = object.value("soak"_L1).toBool();
        step.isMixed = object.value("mixed"_L1).toBool();
        return step;
    }

    bool m_isGood = true;
};

/// Whether two dotted paths are the same, or one lies below the other.
bool doPathsOverlap(const QString &one, const QString &other)
{
    const auto closed = [](const QString &path) { return path.endsWith(u'.') ? path : QString(path + u'.'); };
    return closed(one).startsWith(closed(other), Qt::CaseInsensitive) ||
           closed(other).startsWith(closed(one), Qt::CaseInsensitive);
}

/// People also type a setting without its section, or as its variable.
bool isOtherNameOf(const QString &typed, QString path)
{
    const QString bare = path.section(u'.', -1);
    return QStringList{bare, path.replace(u'.', u'_').prepend("MM_"_L1)}.contains(typed, Qt::CaseInsensitive);
}

/// The strategy of a configuration change. Journals know the vendor's order as `reload` and `restart`.
Result<QString> changeStrategy(const QString &wanted, const ProcedureBook::Need &need, bool isInDatabase)
{
    if (wanted == "all-but-one"_L1) {
        if (isInDatabase)
            return Error{u"procedure.strategy"_s, u"all-but-one only applies to a configuration in files"_s};
        return need.strategy == "reload"_L1 ? need.strategy : u"restart"_s;
    }
    if (wanted == "one-at-a-time"_L1 && need.strategy == "interruption"_L1)
        return Error{u"procedure.strategy"_s,
                     u"%1 cannot change one node at a time, because the nodes must not differ in it"_s.arg(
                         Wording::plain(need.key))};
    if (wanted == "one-at-a-time"_L1 || (wanted.isEmpty() && need.strategy == "restart"_L1))
        return isInDatabase ? u"restart-in-database"_s : u"one-at-a-time"_s;
    if (!wanted.isEmpty())
        return wanted;
    return isInDatabase ? QString(need.strategy + u"-in-database"_s) : need.strategy;
}

} // namespace

QString performerName(ProcedureStep::Performer performer)
{
    switch (performer) {
    case ProcedureStep::Performer::Person:
        return u"person"_s;
    case ProcedureStep::Performer::Program:
        return u"program"_s;
    }
    return {};
}

const ProcedureStep *ProcedurePlan::step(const QString &id) const
{
    const auto found = std::find_if(steps.begin(), steps.end(), [&id](const auto &each) { return each.id == id; });
    return found == steps.end() ? nullptr : &*found;
}

const ProcedureStep *ProcedurePlan::step(PlanTrait trait) const
{
    const auto found = std::ranges::find_if(steps, [trait](const auto &each) { return each.traits.has(trait); });
    return found == steps.end() ? nullptr : &*found;
}

const Gate *ProcedurePlan::gate(const QString &id) const
{
    for (const ProcedureStep &step : steps) {
        for (const auto *gates : {&step.entry, &step.exit}) {
            for (const Gate &gate : *gates) {
                if (gate.id == id)
                    return &gate;
            }
        }
    }
    return nullptr;
}

bool ProcedurePlan::hasDowntime() const
{
    return std::ranges::any_of(steps, [this](const ProcedureStep &each) { return isDowntime(each); });
}

QJsonObject ProcedurePlan::toJson() const
{
    QJsonArray list;
    for (const ProcedureStep &each : steps)
        list.append(stepToJson(each));
    return {{u"procedure"_s, procedure},
            {u"strategy"_s, strategy},
            {u"product"_s, product},
            {u"cluster"_s, cluster},
            {u"title"_s, title.toJson()},
            {u"from"_s, from},
            {u"to"_s, to},
            {u"nodes"_s, QJsonArray::fromStringList(nodes)},
            {u"keys"_s, QJsonArray::fromStringList(keys)},
            {u"traits"_s, QJsonArray::fromStringList(traits.names())},
            {u"steps"_s, list},
            {u"request"_s, requestToJson(request)}};
}

Result<ProcedurePlan> ProcedurePlan::fromJson(const QJsonObject &object)
{
    std::optional<ProcedurePlan> plan = PlanReader().read(object);
    if (!plan)
        return Error{u"plan.malformed"_s, u"this is no plan that this version of rollcall can read"_s};
    return std::move(*plan);
}

QStringList ProcedureBook::builtInProducts()
{
    QStringList products;
    const QStringList files = QDir(procedures::bookFolder()).entryList({u"*.json"_s}, QDir::Files, QDir::Name);
    for (const QString &file : files)
        products.append(file.chopped(5));
    return products;
}

Result<ProcedureBook> ProcedureBook::builtIn(const QString &product)
{
    if (!ClusterFile::products().contains(product))
        return Error{u"procedure.none"_s, u"there are no procedures for %1 yet"_s.arg(product)};
    const QString name = product + u".json"_s;
    QFile file(procedures::bookFolder() + u'/' + name);
    const bool hasOwn = product != procedures::genericBook()[u"product"].toString() && file.open(QFile::ReadOnly);
    return parse(hasOwn ? file.readAll()
                        : QJsonDocument(QJsonObject{{u"schema"_s, Schema}, {u"product"_s, product}}).toJson(),
                 name);
}

Result<ProcedureBook> ProcedureBook::parse(const QByteArray &json, const QString &fileName)
{
    Result<procedures::Book> book = procedures::readBook(json, fileName);
    if (!book)
        return book.error();
    return ProcedureBook(std::make_shared<const Private>(Private{std::move(book).value()}));
}

const QString &ProcedureBook::product() const
{
    return d->book.product;
}

QStringList ProcedureBook::procedures() const
{
    QStringList names;
    for (const ProcedureKind &kind : ProcedureKind::all()) {
        if (!strategies(kind.id).isEmpty())
            names.append(kind.id);
    }
    return names;
}

QStringList ProcedureBook::strategies(const QString &procedure) const
{
    QStringList names;
    for (const auto &each : d->book.procedures) {
        if (each.id == procedure && each.site.isEmpty())
            names.append(each.strategy);
    }
    return names;
}

ProcedureBook::Need ProcedureBook::needOf(const QStringList &keys) const
{
    static const QStringList Ascending{u"reload"_s, u"restart"_s, u"interruption"_s};
    Need most{Ascending.front(), {}, {}};
    for (const QString &key : keys) {
        const auto listed = std::ranges::find_if(d->book.settings, [&key](const auto &setting) {
            return doPathsOverlap(key, setting.key) ||
                   (setting.strategy == "interruption"_L1 && isOtherNameOf(key, setting.key));
        });
        // A node that reloads a setting which it reads only at startup reports the new value and uses the old one.
        const Need need = listed == d->book.settings.end() ? Need{u"restart"_s, key, {}}
                                                           : Need{listed->strategy, key, listed->source};
        if (Ascending.indexOf(need.strategy) > Ascending.indexOf(most.strategy))
            most = need;
    }
    return most;
}

QStringList ProcedureBook::seenByClients(QStringList keys) const
{
    keys.removeIf([this](const QString &key) {
        return std::ranges::none_of(d->book.clientSettings,
                                    [&key](const QString &seen) { return doPathsOverlap(key, seen); });
    });
    return keys;
}

Result<ProcedureStep> ProcedureBook::stepAlone(const QString &name, const ClusterFile &file,
                                               ProcedureRequest request) const
{
    if (const auto step = d->book.steps.find(name); step == d->book.steps.end() || !step->second.when.isEmpty())
        return Error{u"procedure.unknown"_s, u"there is no step %1"_s.arg(name)};
    procedures::ProcedureTemplate alone;
    alone.id = request.procedure;
    alone.parts = {{.who = procedures::Part::For::All, .steps = {name}}};
    request.undo.clear();
    const Result<ProcedurePlan> made = procedures::fillIn(d->book, alone, file, request);
    if (!made)
        return made.error();
    return made.value().steps.front();
}

Result<ProcedurePlan> ProcedureBook::plan(const ClusterFile &file, const ProcedureRequest &request) const
{
    const QStringList known = strategies(request.procedure);
    if (known.isEmpty())
        return Error{u"procedure.unknown"_s, u"there is no procedure %1; there are %2"_s.arg(
                                                 Wording::plain(request.procedure), procedures().join(u", "_s))};
    const auto kind = file.settings(TargetId{0}).install.kind;
    const bool needsNoRestart =
        procedures::isConfigInDatabase(file, request) && needOf(request.keys).strategy == "reload"_L1;
    const bool isUsual = !request.keys.isEmpty() && (!request.strategy.isEmpty() || needsNoRestart);
    if (file.kubernetes && request.kind().isForPods && request.strategy == "one"_L1)
        return Error{u"procedure.install"_s, u"on Kubernetes, only a restart of all pods is guided"_s};
    // A proxy that is the only way to the server has to stay up, as it does for a container.
    const bool keepsProxy = isOnlyBehindProxy(file) && request.keys.isEmpty();
    const QString site = file.kubernetes ? u"kubernetes"_s
                         : keepsProxy || (kind == InstallSettings::Kind::Docker && file.nodes.size() == 1 && !isUsual)
                             ? u"container"_s
                             : u"hosts"_s;
    const auto ofSite = [&](const QString &name) {
        const auto found = std::ranges::find_if(
            d->book.procedures, [&](const auto &each) { return each.id == request.procedure && each.site == name; });
        return found == d->book.procedures.end() ? nullptr : &*found;
    };
    if (const auto *own = ofSite(site))
        return soak::withAsides(procedures::fillIn(d->book, *own, file, request), file);
    if (file.kubernetes)
        return Error{u"procedure.install"_s, u"on Kubernetes, only upgrades and restarts are guided"_s};
    if (kind == InstallSettings::Kind::Kubernetes)
        return Error{u"procedure.install"_s,
                     u"add the key kubernetes to the cluster file, so that the pods can be followed"_s};
    if (file.nodes.size() == 1 && request.kind().isRollingUpgrade())
        return Error{u"procedure.node"_s, u"a rolling upgrade takes 2 nodes at least; use upgrade-with-downtime"_s};
    ProcedureRequest resolved = request;
    if (request.kind().isReconfiguration()) {
        const Result<QString> strategy =
            changeStrategy(request.strategy, needOf(request.keys), procedures::isConfigInDatabase(file, request));
        if (!strategy)
            return strategy.error();
        resolved.strategy = strategy.value();
    } else if (request.strategy.isEmpty()) {
        resolved.strategy = known.front();
    }
    for (const auto &each : d->book.procedures) {
        if (each.id != request.procedure || each.strategy != resolved.strategy || !each.site.isEmpty())
            continue;
        const bool lacksPeer = file.nodes.size() == 1 && each.leastNodes > 1 && request.strategy.isEmpty();
        if (const auto *alone = lacksPeer ? ofSite(u"container"_s) : nullptr)
            return procedures::fillIn(d->book, *alone, file, request);
        return soak::withAsides(procedures::fillIn(d->book, each, file, resolved), file);
    }
    return Error{u"procedure.strategy"_s,
                 u"%1 cannot be done as %2, but as %3"_s.arg(request.procedure, Wording::plain(resolved.strategy),
                                                             known.join(u", "_s))};
}

} // namespace rollcall
