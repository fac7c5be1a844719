// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/guide/GuideDraft.h"
#include "guide/procedure/WantedSettings.h"

#include "base/TypedText.h"
#include "cluster/Roles.h"
#include "guide/plan/PluginSearch.h"
#include "guide/run/KeptFetch.h"
#include "guide/run/LoginCheck.h"
#include "health/model/SiteShape.h"
#include "platform/BackgroundTask.h"
#include "ui/models/Words.h"
#include "ui/models/guide/GuideWords.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

const QString GuideDraft::Audit = u"audit"_s;

namespace {

/// For larger clusters, checks and steps are made in the background.
constexpr std::size_t MostNodesAtOnce = 30;

const QString UpgradeWithDowntime = u"upgrade-with-downtime"_s;

} // namespace

GuideDraft::GuideDraft(QObject *parent) : QObject(parent) {}

GuideDraft::~GuideDraft() = default;

void GuideDraft::setState(ClusterKey cluster, const ClusterStatePtr &state, std::optional<TrialResult> trial,
                          std::vector<PastRollback> rollbacks, const std::vector<PastTimes> &times)
{
    if (state != m_state) {
        const PlanInput input = fromCluster(*state);
        const std::optional<Version> before = std::exchange(m_running, runningVersion(input));
        if (isUpgrade() && before && m_running > before && m_running == Version::parse(request().to))
            m_isVersionChosen = false; // it is reached, so the next one is due
        m_halfDone = halfDoneVersion(input);
    }
    if (trial && m_running && Version::parse(trial->release) == m_running) // it has served its purpose
        trial.reset();
    const bool isSamePast = trial == m_request.trial && rollbacks == m_request.rollbacks && times == m_request.times;
    if (cluster == m_cluster && state == m_state && isSamePast) {
        Q_EMIT changed();
        return;
    }
    const bool isOther = !m_state || cluster != m_cluster || m_product != state->file->product;
    if (isOther || !isSamePast || m_state->file != state->file)
        ++m_revision;
    m_cluster = cluster;
    m_state = state;
    if (isOther) {
        m_product = state->file->product;
        m_rules = std::make_shared<const GuideRules>(GuideRules::load(m_product));
        m_request = {};
        m_request.choices.procedure = procedures().front().id;
        m_fetch.reset();
        m_isFetching = false;
        m_keptFetch.reset();
        m_passwords.clear();
        m_pasted.clear();
        m_affirmed.clear();
        m_prepared.reset();
        m_done.clear();
        m_isVersionChosen = false;
        m_wayChosenFor.reset();
    }
    m_request.trial = std::move(trial);
    m_request.rollbacks = std::move(rollbacks);
    m_request.times = times;
    chooseDefaults();
    refresh();
}

void GuideDraft::reloadRules()
{
    if (!m_state)
        return;
    m_rules = std::make_shared<const GuideRules>(GuideRules::load(m_product));
    chooseDefaults();
    revise();
}

QString GuideDraft::offerToFinish() const
{
    const PlanReason *half = reason(PlanReason::Kind::HalfDone);
    return half ? tr("Bring %1 to %2…").arg(Wording::plain(half->values[u"nodes"_s]), half->values[u"to"_s])
                : QString();
}

const UpgradeData *GuideDraft::upgrades() const
{
    return m_rules && m_rules->upgrades ? &m_rules->upgrades.value().data : nullptr;
}

const ProcedureBook *GuideDraft::book() const
{
    return m_rules && m_rules->book ? &m_rules->book.value() : nullptr;
}

std::vector<VersionOffer> GuideDraft::offers() const
{
    return upgrades() ? versionOffers(*upgrades(), m_running.value_or(Version()), m_state->utc.date(), words::wording(),
                                      m_request.rollbacks)
                      : std::vector<VersionOffer>();
}

void GuideDraft::chooseDefaults()
{
    if (request().kind().isRollingUpgrade() && isSingleServer(*m_state)) // known only once it has answered
        setProcedure(UpgradeWithDowntime);
    if (request().kind().isRollingUpgrade() && !m_isVersionChosen && !m_halfDone && upgrades() &&
        std::exchange(m_wayChosenFor, m_running) != m_running && needsInterruption(*upgrades(), fromCluster(*m_state)))
        setProcedure(UpgradeWithDowntime);
    if (request().kind().disablesPlugin() && !m_isPluginChosen) {
        const PluginSearch search = PluginSearch::of(*m_state, {}, m_request.changes, m_request.times);
        const QString first = search.candidates.empty() ? QString() : search.candidates.front().id;
        m_revision += std::exchange(m_request.choices.values[PluginKey], first) != first ? 1 : 0;
    }
    if (m_isVersionChosen || hasOwnVersion() || (!m_running && !m_request.choices.to.isEmpty()))
        return;
    const std::optional<Version> wanted = likelyVersion();
    if (wanted && std::exchange(m_request.choices.to, wanted->toString()) != wanted->toString()) {
        m_request.allowsUnknownMajor = false;
        ++m_revision;
    }
}

std::optional<Version> GuideDraft::likelyVersion() const
{
    if (m_halfDone || !upgrades())
        return m_halfDone;
    if (upgrades()->releases.empty())
        return m_running ? nextRelease(*upgrades(), *m_running) : std::nullopt;
    if (const auto tried = m_request.trial ? Version::parse(m_request.trial->release) : std::nullopt; tried > m_running)
        return tried;
    PlanInput input = fromCluster(*m_state);
    input.way = request().kind().isRollingUpgrade() ? PlanInput::Way::Rolling : PlanInput::Way::Interruption;
    const std::vector<PlanStage> way = recommendedWay(*upgrades(), input);
    return way.empty() ? m_running : way.front().version;
}

std::vector<GuideDraft::Choice> GuideDraft::procedures() const
{
    std::vector<Choice> choices;
    const QStringList known = book() ? book()->procedures() : QStringList();
    for (const ProcedureKind &kind : ProcedureKind::all()) {
        const bool fits = m_state && (kind.isForPods || !m_state->file->kubernetes) &&
                          (!kind.needsPeer || !isSingleServer(*m_state)) &&
                          (!kind.isFailover() || m_state->file->database.servers.size() > 1);
        if (fits && known.contains(kind.id))
            choices.push_back({kind.id, guide_words::procedure(kind.id)});
    }
    if (choices.empty()) // objection() says why it has no steps
        choices.push_back({u"restart"_s, guide_words::procedure(u"restart"_s)});

    return choices;
}

std::vector<GuideDraft::Choice> GuideDraft::strategies() const
{
    const QStringList known = book() ? book()->strategies(m_request.choices.procedure) : QStringList();
    if (known.size() < 2 || (m_state && m_state->file->kubernetes))
        return {};
    std::vector<Choice> choices;
    // Which one fits depends on the settings.
    if (needsKeys() || request().kind().disablesPlugin())
        choices.push_back({{}, guide_words::strategy({})});
    for (const QString &id : known)
        choices.push_back({id, guide_words::strategy(id)});
    return choices;
}

std::vector<GuideDraft::Choice> GuideDraft::versions() const
{
    std::vector<Choice> choices;
    for (const VersionOffer &offer : offers())
        choices.push_back({offer.release.latest.toString(), offer.text});
    return choices;
}

QStringList GuideDraft::nodes() const
{
    QStringList names;
    if (!m_state)
        return names;
    for (const TargetStatePtr &target : m_state->targets) {
        if (request().kind().isFailover() ? target->settings.isDatabase
                                          : target->settings.isNode() && target->settings.product == m_product &&
                                                !nodeRole(target->settings).isWatchedOnly)
            names << target->settings.name;
    }
    return names;
}

void GuideDraft::setProcedure(const QString &id)
{
    if (id == m_request.choices.procedure)
        return;
    const bool hadOwnVersion = hasOwnVersion();
    m_request.choices.procedure = id;
    m_request.choices.strategy.clear();
    m_request.choices.values.remove(u"backup"_s);
    m_request.choices.values.remove(u"backupFolder"_s);
    m_request.choices.values.remove(CleanUp::ChosenKey);
    m_request.choices.values.remove(PluginKey);
    m_isPluginChosen = false;
    offerLastBackup();
    if (hadOwnVersion || hasOwnVersion()) {
        m_request.choices.to.clear();
        m_request.choices.values.remove(u"command"_s);
        m_request.choices.values.remove(u"reboots"_s);
        m_isVersionChosen = false;
    }
    if (m_state && (hadOwnVersion || hasOwnVersion() || request().kind().disablesPlugin()))
        chooseDefaults();
    m_prepared.reset();
    revise();
}

bool GuideDraft::hasOwnVersion() const
{
    return isMaintenance() || request().kind().isDatabaseUpgrade();
}

void GuideDraft::offerLastBackup()
{
    const Installation::Backup *last = m_request.answers.lastBackup();
    if (last && request().kind().isRestore() && !request().values.contains(u"backup"_s))
        m_request.choices.values.insert(u"backup"_s, last->folder);
}

void GuideDraft::setStrategy(const QString &id)
{
    m_request.choices.strategy = id;
    revise();
}

void GuideDraft::setVersion(const QString &version)
{
    m_request.choices.to = typedValue(version);
    m_isVersionChosen = true;
    m_request.allowsUnknownMajor = false;
    revise();
}

void GuideDraft::setNode(const QString &name)
{
    m_request.choices.node = name;
    revise();
}

void GuideDraft::setKeys(const QStringList &keys)
{
    const ProcedureRequest before = m_request.choices;
    wantedsettings::put(m_request.choices, keys);
    if (m_request.choices != before)
        revise();
}

void GuideDraft::setConfigInDatabase(bool isInDatabase)
{
    m_request.choices.isConfigInDatabase = isInDatabase;
    revise();
}

void GuideDraft::setValue(const QString &name, const QString &value)
{
    if (value.isEmpty())
        m_request.choices.values.remove(name);
    else
        m_request.choices.values.insert(name, value);
    revise();
}

void GuideDraft::setSoak(Milliseconds soak)
{
    if (std::exchange(m_soak, soak) != soak)
        Q_EMIT changed();
}

void GuideDraft::setPlugin(const QString &id)
{
    m_isPluginChosen = !id.isEmpty();
    m_request.choices.values.insert(PluginKey, id);
    chooseDefaults();
    revise();
}

void GuideDraft::setChanges(std::vector<HistoryEvent> events)
{
    m_request.changes = std::move(events);
    chooseDefaults();
    revise();
}

bool GuideDraft::isUpgrade() const
{
    return request().kind().isUpgrade();
}

bool GuideDraft::needsNode() const
{
    return request().kind().needsName() || m_request.choices.strategy == "one"_L1;
}

bool GuideDraft::needsKeys() const
{
    return request().kind().subject == ProcedureKind::Subject::Keys;
}

void GuideDraft::revise()
{
    ++m_revision;
    refresh();
}

void GuideDraft::refresh()
{
    if (!m_state)
        return;
    using Prepared = std::shared_ptr<const Preparation>;
    const auto work = [seen = m_state, asked = m_request, rules = m_rules, wording = words::wording(),
                       earlier = m_prepared] {
        return std::make_shared<const Preparation>(prepare(*seen, asked, *rules, wording, earlier.get()));
    };
    if (m_state->file->nodes.size() <= MostNodesAtOnce) {
        m_prepared = work();
        m_preparedRevision = m_revision;
    } else if (++m_refreshes == 1) {
        runInBackground<Prepared>(this, work, [this, revision = m_revision](Prepared &&prepared) {
            if (revision == m_revision) {
                m_prepared.swap(prepared);
                m_preparedRevision = revision;
            }
            // Freeing the steps for a thousand nodes takes up to half a second.
            runInBackground(
                this, [unused = std::move(prepared)]() mutable { unused.reset(); }, [] {});
            if (std::exchange(m_refreshes, 0) > 1)
                refresh();
            else
                Q_EMIT changed();
        });
    }
    Q_EMIT changed();
}

const std::vector<Check> &GuideDraft::checks() const
{
    static const std::vector<Check> none;
    return m_prepared ? m_prepared->checks : none;
}

const ProcedurePlan *GuideDraft::steps() const
{
    return isCurrent() && m_prepared->steps->ok() ? &m_prepared->steps->value() : nullptr;
}

QString GuideDraft::whyNoSteps() const
{
    if (isAudit() || steps())
        return {};
    if (!m_rules->hasSteps(m_request.choices.procedure))
        return tr("There are no steps for %1 yet; the plan is for doing it by hand.").arg(words::product(m_product));
    if (!isCurrent())
        return tr("Preparing the steps…");
    if (needsKeys() && m_request.choices.keys.isEmpty())
        return tr("Enter the settings that are to be changed.");
    if (needsNode() && m_request.choices.node.isEmpty())
        return tr("Choose the node.");
    if (!m_running && (isUpgrade() || request().kind().change == ProcedureKind::Change::Members))
        return tr("No node says which version it runs.");
    return m_prepared->steps->error().message;
}

std::vector<OpenQuestion> GuideDraft::questions(std::size_t mostNodes) const
{
    return m_state ? openQuestions(*m_state, checks(), mostNodes) : std::vector<OpenQuestion>();
}

PlanOutline GuideDraft::outline(bool showsQuestions) const
{
    return m_prepared ? outlineOf(*m_prepared, {m_soak, showsQuestions, m_affirmed, showsQuestions}, words::wording())
                      : PlanOutline();
}

Plan::Decision GuideDraft::decision() const
{
    return m_prepared ? m_prepared->decision : Plan::Decision::Go;
}

QString GuideDraft::objection() const
{
    if (!m_state || m_state->isFirstSweep || isChecking())
        return tr("The first check of this cluster has not finished yet.");
    if (isUpgrade() && !Version::parse(m_request.choices.to))
        return tr("Enter the full version to upgrade to (x.y.z).");
    if (isUpgrade() && !upgrades())
        return m_rules->upgrades.error().message;
    if (reason(PlanReason::Kind::NothingToDo))
        return outline().verdict;
    if (m_prepared->cleanUp && isCurrent() && !steps())
        return whyNoCleanUp();
    if (decision() == Plan::Decision::Refuse)
        return tr("The plan is refused for the reasons below.");
    return whyNoSteps();
}

std::vector<PlanQuestion> GuideDraft::conditions() const
{
    return m_prepared ? m_prepared->questions : std::vector<PlanQuestion>();
}

void GuideDraft::setDenied(const QString &condition, bool isDenied)
{
    if (isDenied)
        m_request.denied.insert(condition);
    else
        m_request.denied.remove(condition);
    revise();
}

GuideAnswer GuideDraft::answer(const QString &condition) const
{
    return isDenied(condition)              ? GuideAnswer::No
           : m_affirmed.contains(condition) ? GuideAnswer::Yes
                                            : GuideAnswer::Unknown;
}

void GuideDraft::setAnswer(const QString &condition, GuideAnswer answer)
{
    m_affirmed.remove(condition);
    if (answer == GuideAnswer::Yes)
        m_affirmed.insert(condition);
    setDenied(condition, answer == GuideAnswer::No);
}

void GuideDraft::allowUnknownMajor()
{
    m_request.allowsUnknownMajor = true;
    revise();
}

bool GuideDraft::lacksInstallation() const
{
    return std::ranges::any_of(m_state->targets, [this](const TargetStatePtr &target) {
        const HostFacts *host = m_request.answers.host(target->settings.name);
        return target->settings.isNode() && !target->settings.ssh.isEmpty() &&
               (!host || host->installation == Installation());
    });
}

void GuideDraft::readHosts(HostAccess &hosts)
{
    m_fetch.reset();
    m_keptFetch.reset();
    m_isPasswordWrong = false;
    m_fetched = {};
    m_fetch = std::make_unique<HostFetch>(hosts, *m_state, m_fetched);
    connect(m_fetch.get(), &HostFetch::finished, this, [this, &hosts] {
        m_isFetching = false;
        forgetWrongPasswords();
        m_request.answers = m_fetched;
        for (auto it = m_pasted.cbegin(); it != m_pasted.cend(); ++it)
            it.key() == "proxy"_L1 ? m_request.answers.addProxy(*it) : m_request.answers.add(it.key(), *it);
        offerLastBackup();
        revise();
        readKept(hosts);
    });
    m_isFetching = true;
    m_fetch->start(m_passwords);
}

QStringList GuideDraft::needPassword() const
{
    QStringList logins = m_fetch ? m_fetch->needPassword() : QStringList();
    logins += m_keptFetch ? m_keptFetch->needPassword() : QStringList();
    logins.removeDuplicates();
    return logins;
}

void GuideDraft::setPassword(const QString &password)
{
    for (const QString &login : needPassword())
        m_passwords.insert(login, password);
}

void GuideDraft::forgetWrongPasswords()
{
    for (const QString &login : needPassword())
        m_isPasswordWrong |= m_passwords.remove(login);
}

bool GuideDraft::runsOnUnreadHost() const
{
    return steps() && !unreadNodes(*steps(), m_request.answers).isEmpty();
}

void GuideDraft::setDone(const QString &note, bool isDone)
{
    if (isDone)
        m_done.insert(note);
    else
        m_done.remove(note);
    Q_EMIT changed();
}

QString GuideDraft::addOutput(const QString &host, const QString &text)
{
    if (request().kind().isCleanUp())
        return addKept(host, text);
    const bool isProxy = host == "proxy"_L1;
    m_pasted.insert(host, text);
    const HostAnswers::Taken taken = isProxy ? m_request.answers.addProxy(text) : m_request.answers.add(host, text);
    revise();
    if (!taken.proxyFault.isEmpty())
        return tr("The configuration of nginx cannot be read: %1").arg(taken.proxyFault);
    if (!taken.incomplete.isEmpty())
        return tr("This output is incomplete: it was cut short, or its lines were wrapped. Paste it again.");
    if (!taken.hasProxy && taken.lines == 0)
        return tr("This is not the output of the command.");
    return tr("The checks now use this output.");
}

QString GuideDraft::markdown() const
{
    return guide_words::markdown(*this);
}

} // namespace rollcall
