// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/Templates.h"

#include "base/JsonReading.h"
#include "cluster/Operations.h"
#include "guide/procedure/BookFiles.h"
#include "guide/procedure/ScriptFiles.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <algorithm>
#include <set>

namespace rollcall::procedures {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype LargestBook = qsizetype{1024} * 1024;

/// Reads strictly: the first fault is kept with its place, and every key has to be read by somebody.
class Reader
{
public:
    explicit Reader(QString fileName) : m_fileName(std::move(fileName)) {}

    void fault(const QString &path, const QString &message)
    {
        if (!m_fault)
            m_fault = Error{u"procedure.malformed"_s, u"%1: %2: %3"_s.arg(m_fileName, path, message)};
    }
    const std::optional<Error> &fault() const { return m_fault; }

private:
    QString m_fileName;
    std::optional<Error> m_fault;
};

class Object
{
public:
    Object(Reader &reader, const QJsonValue &value, QString path)
        : m_reader(reader), m_object(value.toObject()), m_path(std::move(path))
    {
        if (!value.isObject())
            m_reader.fault(m_path, u"expected an object"_s);
    }
    /// Whoever is done with it has read all that it may hold.
    ~Object()
    {
        for (auto it = m_object.begin(); it != m_object.end(); ++it) {
            if (!m_read.contains(it.key()))
                m_reader.fault(m_path + u'.' + it.key(), u"unknown key"_s);
        }
    }
    Object(const Object &) = delete;
    Object &operator=(const Object &) = delete;

    QString at(const char *key) const { return m_path + u'.' + QLatin1StringView(key); }
    void fault(const char *key, const QString &message) { m_reader.fault(at(key), message); }

    QJsonValue value(const char *key)
    {
        m_read.insert(QString::fromLatin1(key));
        return m_object.value(QLatin1StringView(key));
    }
    bool has(const char *key) const { return m_object.contains(QLatin1StringView(key)); }
    QString text(const char *key, bool isNeeded = false)
    {
        const QJsonValue found = value(key);
        if (!found.isString() || found.toString().isEmpty()) {
            if (isNeeded || !found.isUndefined())
                fault(key, u"expected a text"_s);
            return {};
        }
        return found.toString();
    }
    bool flag(const char *key)
    {
        const QJsonValue found = value(key);
        if (!found.isUndefined() && !found.isBool())
            fault(key, u"expected true or false"_s);
        return found.toBool();
    }
    QStringList texts(const char *key, const QStringList &allowed = {})
    {
        QStringList list;
        const QJsonArray found = array(key);
        for (const auto &each : found) {
            if (!each.isString() || (!allowed.isEmpty() && !allowed.contains(each.toString())))
                fault(key, allowed.isEmpty() ? u"expected texts"_s : u"expected one of "_s + allowed.join(u", "_s));
            list.append(each.toString());
        }
        return list;
    }
    QJsonArray array(const char *key, bool isNeeded = false)
    {
        const QJsonValue found = value(key);
        if (!found.isArray() && (isNeeded || !found.isUndefined()))
            fault(key, u"expected a list"_s);
        return found.toArray();
    }
    template <class T, std::size_t N>
    T word(const char *key, const std::array<std::pair<QLatin1StringView, T>, N> &words, std::optional<T> usual)
    {
        const QJsonValue found = value(key);
        if (found.isUndefined() && usual)
            return *usual;
        QStringList names;
        for (const auto &[name, meaning] : words) {
            if (found.toString() == name)
                return meaning;
            names.append(name);
        }
        fault(key, u"expected one of "_s + names.join(u", "_s));
        return words.front().second;
    }

private:
    Reader &m_reader;
    QJsonObject m_object;
    QString m_path;
    std::set<QString> m_read;
};

constexpr std::array<std::pair<QLatin1StringView, Scope>, 8> Scopes{{{"first"_L1, Scope::First},
                                                                     {"with-source"_L1, Scope::WithSource},
                                                                     {"peers"_L1, Scope::Peers},
                                                                     {"own"_L1, Scope::Own},
                                                                     {"others"_L1, Scope::Others},
                                                                     {"serving"_L1, Scope::Serving},
                                                                     {"changed"_L1, Scope::Changed},
                                                                     {"all"_L1, Scope::All}}};
constexpr std::array<std::pair<QLatin1StringView, Part::For>, 10> Fors{{{"cluster"_L1, Part::For::Cluster},
                                                                        {"each"_L1, Part::For::Each},
                                                                        {"all"_L1, Part::For::All},
                                                                        {"first"_L1, Part::For::First},
                                                                        {"rest"_L1, Part::For::Rest},
                                                                        {"rest-in-turn"_L1, Part::For::RestInTurn},
                                                                        {"others"_L1, Part::For::Others},
                                                                        {"kept"_L1, Part::For::Kept},
                                                                        {"named"_L1, Part::For::Named},
                                                                        {"present"_L1, Part::For::Present}}};
constexpr std::array<std::pair<QLatin1StringView, ProcedureStep::Performer>, 2> Performers{
    {{"person"_L1, ProcedureStep::Performer::Person}, {"program"_L1, ProcedureStep::Performer::Program}}};

bool isKnownOperation(const QString &operation)
{
    const auto has = [&operation](const Operations &each) {
        return each.changing.contains(operation.section(u'.', 1));
    };
    return (operation.startsWith("service."_L1) && std::ranges::any_of(Operations::services(), has)) ||
           (operation.startsWith("proxy."_L1) && std::ranges::any_of(Operations::proxies(), has));
}

class BookReader
{
public:
    explicit BookReader(const QString &fileName) : m_reader(fileName) {}

    Result<Book> read(const QJsonValue &root)
    {
        {
            Object object(m_reader, root, u"$"_s);
            if (object.value("schema") != ProcedureBook::Schema)
                object.fault("schema", u"expected %1"_s.arg(ProcedureBook::Schema));
            object.text("$schema");
            m_book.product = object.text("product", true);
            if (!ClusterFile::products().contains(m_book.product))
                object.fault("product", u"expected a product"_s);
            readValues(object);
            readSnippets(object);
            readOperations(object);
            readSettings(object);
            readSteps(object);
            readProcedures(object);
        }
        if (m_reader.fault())
            return *m_reader.fault();
        return std::move(m_book);
    }

private:
    /// Every name in braces has to mean something.
    QString checked(Object &object, const char *key, const QString &text)
    {
        for (const QString &name : placeholdersIn(text)) {
            if (!ownPlaceholders().contains(name) && !m_book.values.contains(name) && !m_book.snippets.contains(name))
                object.fault(key, u"nobody knows {%1}"_s.arg(name));
        }
        return text;
    }
    QString templateText(Object &object, const char *key, bool isNeeded = false)
    {
        return checked(object, key, object.text(key, isNeeded));
    }

    void readValues(Object &object)
    {
        const QJsonObject values = object.value("values").toObject();
        for (auto it = values.begin(); it != values.end(); ++it) {
            if ((!it->isString() && !it->isNull()) || ownPlaceholders().contains(it.key()))
                object.fault("values", u"expected texts or null, under names of their own"_s);
            m_book.values.insert(it.key(), it->isNull() ? QString() : it->toString(u""_s));
        }
        for (const QString &value : std::as_const(m_book.values))
            checked(object, "values", value);
    }

    void readSnippets(Object &object)
    {
        const QJsonObject snippets = object.value("snippets").toObject();
        for (const QString &name : snippets.keys())
            m_book.snippets.try_emplace(name);
        for (auto &[name, forms] : m_book.snippets) {
            for (const QJsonValue form : snippets[name].toArray()) {
                Object each(m_reader, form, object.at("snippets") + u'.' + name);
                forms.push_back({readWhen(each), templateText(each, "run", true)});
            }
        }
    }

    void readSettings(Object &object)
    {
        const QJsonObject sections = object.value("clientSettings").toObject();
        for (auto it = sections.begin(); it != sections.end(); ++it) {
            for (const QString &name : it->toString().split(u' '))
                m_book.clientSettings.append(it.key() + u'.' + name);
        }
        const QJsonArray settings = object.array("settings");
        for (qsizetype i = 0; i < settings.size(); ++i) {
            Object setting(m_reader, settings[i], u"%1[%2]"_s.arg(object.at("settings")).arg(i));
            const QString strategy = setting.text("needs", true);
            const QString source = setting.text("source", true);
            for (const QString &key : setting.texts("keys"))
                m_book.settings.push_back({key, strategy, source});
        }
    }

    QMap<QString, QStringList> readWhen(Object &object)
    {
        QMap<QString, QStringList> conditions;
        const QJsonObject when = object.value("when").toObject();
        for (auto it = when.begin(); it != when.end(); ++it) {
            checked(object, "when", u'{' + it.key() + u'}');
            QStringList values;
            const QJsonArray allowed = it->toArray();
            for (const auto &value : allowed)
                values.append(value.toString());
            if (values.isEmpty())
                object.fault("when", u"expected a list of values"_s);
            conditions.insert(it.key(), values);
        }
        return conditions;
    }

    void readOperations(Object &object)
    {
        const QJsonObject operations = object.value("operations").toObject();
        std::map<QString, std::vector<CommandTemplate>> read; // within these, `do` is still the service's own
        for (const QString &name : operations.keys()) {
            Object each(m_reader, operations[name], object.at("operations") + u'.' + name);
            read.emplace(name, readCommands(each, "commands"));
        }
        m_operations = std::move(read);
    }

    void readShell(Object &object, CommandTemplate &command)
    {
        command.on = object.text("on", true);
        static const QStringList Places = u"node source proxy database oldPrimary newPrimary here api"_s.split(u' ');
        if (!Places.contains(command.on))
            object.fault("on", u"expected one of "_s + Places.join(u", "_s));
        command.script = object.text("script");
        if (command.script.isEmpty())
            command.run = templateText(object, "run", true);
        else if (!isScriptFile(command.script))
            object.fault("script", u"there is no such file"_s);
        const QJsonObject given = object.value("with").toObject();
        for (auto it = given.begin(); it != given.end(); ++it)
            command.given.insert(it.key(), checked(object, "with", it->toString(u""_s)));
    }

    std::vector<CommandTemplate> readCommands(Object &object, const char *key)
    {
        std::vector<CommandTemplate> commands;
        const QJsonArray list = object.array(key);
        for (qsizetype i = 0; i < list.size(); ++i) {
            Object each(m_reader, list[i], u"%1[%2]"_s.arg(object.at(key)).arg(i));
            CommandTemplate command;
            command.title = templateText(each, "title");
            command.operation = each.text("do");
            const auto own = m_operations.find(command.operation);
            if (command.operation.isEmpty())
                readShell(each, command);
            else if (own == m_operations.end() && !isKnownOperation(command.operation))
                each.fault("do", u"no service or proxy has this operation"_s);
            command.each = each.word("each", Scopes, std::optional(Scope::Own));
            command.isOptional = each.flag("optional");
            command.when = readWhen(each);
            if (own == m_operations.end())
                commands.push_back(std::move(command));
            else
                std::ranges::transform(own->second, std::back_inserter(commands), [&command](CommandTemplate part) {
                    part.title = part.title.isEmpty() ? command.title : part.title;
                    part.when.insert(command.when);
                    return part;
                });
        }
        return commands;
    }

    std::vector<GateTemplate> readGates(Object &object, const char *key)
    {
        std::vector<GateTemplate> gates;
        const QJsonArray list = object.array(key);
        for (qsizetype i = 0; i < list.size(); ++i) {
            Object each(m_reader, list[i], u"%1[%2]"_s.arg(object.at(key)).arg(i));
            GateTemplate gate;
            const std::optional<GateKind> kind = gateKindFromName(each.text("gate", true));
            if (!kind)
                each.fault("gate", u"no such gate"_s);
            gate.kind = kind.value_or(GateKind::Confirmed);
            gate.of = each.word("of", Scopes, std::optional(Scope::Own));
            gate.expected = templateText(each, "expect", gate.kind == GateKind::Version);
            const bool isProof = gate.kind == GateKind::Proved || gate.kind == GateKind::BackgroundMigrations;
            gate.question = templateText(each, "ask", gate.kind == GateKind::Confirmed || isProof);
            gate.since = each.text("since");
            gate.when = readWhen(each);
            gate.isProvenByRun = each.flag("byRun");
            const QString proof = each.text("proof", isProof);
            if (isProof && !proofKindFromName(proof))
                each.fault("proof", u"no such proof"_s);
            gate.proof = proofKindFromName(proof).value_or(ProofKind::DatabaseBackup);
            gates.push_back(std::move(gate));
        }
        return gates;
    }

    StepTemplate readStep(const QJsonValue &json, const QString &path)
    {
        static const QStringList Effects{u"drain"_s, u"work"_s, u"mix"_s};
        Object each(m_reader, json, path);
        StepTemplate step;
        step.title = templateText(each, "title", true);
        step.why = templateText(each, "why", true);
        step.expected = templateText(each, "expected");
        step.by = each.word("by", Performers, std::optional(ProcedureStep::Performer::Person));
        step.commands = readCommands(each, "commands");
        step.entry = readGates(each, "entry");
        step.exit = readGates(each, "exit");
        if (step.exit.empty())
            each.fault("exit", u"a step without an exit gate would be over before it began"_s);
        if (step.by == ProcedureStep::Performer::Program && !step.commands.empty())
            each.fault("commands", u"the program runs no commands"_s);
        if (each.has("back")) {
            Object back(m_reader, each.value("back"), each.at("back"));
            step.backText = templateText(back, "text", true);
            step.backLost = templateText(back, "lost");
            step.backCommands = readCommands(back, "commands");
            step.backTitle = templateText(back, "title");
            step.backEntry = readGates(back, "entry");
            step.backExit = readGates(back, "exit");
        }
        step.settles = each.texts("settles");
        step.covers = each.texts("covers");
        step.diff = each.texts("diff");
        step.source = each.text("source");
        step.isSoak = each.flag("soak");
        step.isByHand = each.flag("byHand");
        step.traits = PlanTraits::fromNames(each.texts("traits", PlanTraits::allNames()));
        step.begins = each.texts("begins", Effects);
        step.ends = each.texts("ends", Effects);
        step.when = readWhen(each);
        for (const QJsonValue variant : each.array("variants")) {
            QJsonObject whole = json.toObject();
            whole.remove(u"variants"_s);
            const QJsonObject own = variant.toObject();
            for (auto it = own.begin(); it != own.end(); ++it)
                whole.insert(it.key(), it->isNull() ? QJsonValue(QJsonValue::Undefined) : *it);
            step.variants.push_back(readStep(whole, each.at("variants")));
        }
        return step;
    }

    void readSteps(Object &object)
    {

        static const QRegularExpression Name(u"\\A[a-z][a-z0-9-]{0,63}\\z"_s);
        const QJsonObject steps = object.value("steps").toObject();
        for (auto it = steps.begin(); it != steps.end(); ++it) {
            const QString path = object.at("steps") + u'.' + it.key();
            if (!Name.match(it.key()).hasMatch())
                m_reader.fault(path, u"expected a name of small letters and hyphens"_s);
            m_book.steps.emplace(it.key(), readStep(*it, path));
        }
    }

    void readProcedures(Object &object)
    {
        const QJsonArray list = object.array("procedures", true);
        std::set<std::pair<QString, QString>> seen;
        for (qsizetype i = 0; i < list.size(); ++i) {
            Object each(m_reader, list[i], u"%1[%2]"_s.arg(object.at("procedures")).arg(i));
            ProcedureTemplate procedure;
            procedure.id = each.text("id", true);
            if (ProcedureKind::of(procedure.id).id.isEmpty())
                each.fault("id", u"no such kind of procedure"_s);
            procedure.traits = PlanTraits::fromNames(each.texts("traits", PlanTraits::allNames()));
            procedure.strategy = each.text("strategy", true);
            if (!seen.emplace(procedure.id, procedure.strategy).second)
                each.fault("strategy", u"there is one like this before"_s);
            procedure.site = each.text("site");
            procedure.title = templateText(each, "title", true);
            procedure.titleOfOne = templateText(each, "titleOfOne");
            procedure.needs = each.texts("needs", {u"from"_s, u"to"_s, u"node"_s, u"keys"_s, u"stamp"_s, u"plugin"_s});
            if (each.has("nodes"))
                procedure.leastNodes = each.value("nodes").toInt();
            if (procedure.leastNodes < 1)
                each.fault("nodes", u"expected how many there are at least"_s);
            readParts(each, procedure);
            m_book.procedures.push_back(std::move(procedure));
        }
        if (m_book.procedures.empty())
            object.fault("procedures", u"expected one at least"_s);
    }

    void readParts(Object &object, ProcedureTemplate &procedure)
    {
        const QJsonArray list = object.array("parts", true);
        QStringList before;
        for (qsizetype i = 0; i < list.size(); ++i) {
            Object each(m_reader, list[i], u"%1[%2]"_s.arg(object.at("parts")).arg(i));
            Part part;
            part.who = each.word("for", Fors, std::optional<Part::For>());
            part.roles = each.texts("roles");
            part.steps = each.texts("steps");
            if (part.steps.isEmpty())
                each.fault("steps", u"expected one at least"_s);
            for (const QString &name : std::as_const(part.steps)) {
                const auto step = m_book.steps.find(name);
                if (step == m_book.steps.end()) {
                    each.fault("steps", u"there is no step "_s + name);
                    continue;
                }
                for (const auto *gates : {&step->second.entry, &step->second.exit}) {
                    for (const GateTemplate &gate : *gates) {
                        if (!gate.since.isEmpty() && gate.when.isEmpty() && !before.contains(gate.since))
                            each.fault("steps",
                                       u"%1 refers to %2, which does not come before it"_s.arg(name, gate.since));
                    }
                }
                before.append(name);
            }
            procedure.parts.push_back(std::move(part));
        }
        if (procedure.parts.empty())
            object.fault("parts", u"expected one at least"_s);
    }

    Reader m_reader;
    Book m_book;
    std::map<QString, std::vector<CommandTemplate>> m_operations; ///< the book's own, which come first
};

} // namespace

QString scopeName(Scope scope)
{
    return std::ranges::find(Scopes, scope, &decltype(Scopes)::value_type::second)->first;
}

Result<Book> readBook(const QByteArray &json, const QString &fileName)
{
    if (json.size() > LargestBook)
        return Error{u"procedure.malformed"_s, u"%1: too large"_s.arg(fileName)};
    const Result<QJsonValue> root = json::parse(json);
    if (!root)
        return Error{u"procedure.malformed"_s, u"%1: %2"_s.arg(fileName, root.error().message)};
    return BookReader(fileName).read(withInherited(root.value().toObject()));
}

QStringList placeholdersIn(const QString &text)
{
    static const QRegularExpression form(u"\\{([A-Za-z][A-Za-z0-9]*)\\}"_s);
    QStringList names;
    for (auto match = form.globalMatch(text); match.hasNext();)
        names.append(match.next().captured(1));
    return names;
}

const QStringList &nodePlaceholders()
{
    static const QStringList names{
        u"node"_s,       u"host"_s,          u"ip"_s,           u"ipPattern"_s,      u"port"_s,
        u"url"_s,        u"service"_s,       u"installPath"_s,  u"parent"_s,         u"install"_s,
        u"lowPort"_s,    u"server"_s,        u"proxyName"_s,    u"upstream"_s,       u"upstreamPattern"_s,
        u"compose"_s,    u"composeFolder"_s, u"composeFiles"_s, u"composeProject"_s, u"envFile"_s,
        u"siteFolder"_s, u"filesFolder"_s};
    return names;
}

const QStringList &ownPlaceholders()
{
    static const QStringList names =
        nodePlaceholders() +
        QStringLiteral("nodes others serving from to keys key cluster peer configIn publicUrl isHashed product places "
                       "hasProxy hasStatistics hasChecksum isFirst role servesUsers hasPeer isAlone stopsProxy "
                       "followsStop "
                       "hasOwnWork kubectl asRoot databaseIn procedure variables strategy isEdited isRepair mendsNode "
                       "setsValues editsByHand valuesToSet source namedSettings ownSettings configFile sourceFile "
                       "rehashesPasswords isDatabaseApart")
            .split(u' ');
    return names;
}

} // namespace rollcall::procedures
