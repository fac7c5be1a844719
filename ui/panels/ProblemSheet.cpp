// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/ProblemSheet.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "diagnosis/Diagnosis.h"
#include "diagnosis/checks/DifferentSettings.h"
#include "diagnosis/checks/GoroutineChecks.h"
#include "guide/plan/ConfigSource.h"
#include "guide/plan/PlanInput.h"
#include "guide/plan/PluginSearch.h"
#include "health/model/ActivityCauses.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/FindingText.h"
#include "health/wording/PlaceWording.h"
#include "ui/models/Words.h"
#include "ui/panels/ProblemValues.h"
#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Shows the evidence itself where it can, in place of the sentences about it.
class SheetBuilder
{
public:
    SheetBuilder(const ClusterState &state, const Problem &problem)
        : m_state(state),
          m_problem(problem),
          m_phrases(words::wording().language(), state.file.get()),
          m_story(storyOf(state, problem, words::wording()))
    {}

    ProblemSheet build(const ProblemSheet::Options &options)
    {
        const Finding &cause = m_problem.cause();
        const bool isOnlySymptom = (isOfActivity(cause.code) || cause.code == Code::ErrorsHigh) && !m_problem.part;
        m_sheet.why.push_back(
            {Kind::Title, isOnlySymptom ? ProblemSheet::tr("The cause is not certain") : ProblemSheet::tr("Why")});
        const bool hasFigure = addVersions() || addSettings() || addLock() || addStacks();
        const std::optional<CardLine> toLog = addLog();
        if (!hasFigure && m_story.quotes.empty())
            m_sheet.evidence = ProblemValues::of(m_state, m_problem);
        if (const Family family = familyOf(cause.code); family == Family::Membership || family == Family::Gossip)
            addLink(ProblemSheet::tr("Show who sees whom"), {u"gossip"_s});
        if (familyOf(cause.code) == Family::Consistency && cause.code != Code::ClockSkew && hasPeer(cause))
            addLink(ProblemSheet::tr("Compare the nodes"), {u"compare"_s});
        if (m_sheet.links.empty() && m_story.quotes.empty() && !m_problem.affected().empty())
            addLink(ProblemSheet::tr("Show the details"), {.page = u"node"_s, .target = m_problem.affected().front()});
        QStringList shown = options.shown;
        if (!m_state.isOffline && diagnosisOf(m_state)->problems.front().cause() == cause)
            shown << m_story.headline; // the header names only the worst problem
        ProblemOutline outline = outlineOf(m_story, {shown, true}, words::wording());
        if (hasFigure && familyOf(cause.code) == Family::Load && !outline.lines.empty() &&
            outline.lines.front().kind == ProblemOutline::Kind::Found) // names the function
            outline.lines.front().kind = ProblemOutline::Kind::Cause;
        const int leading = hasFigure ? 0 : m_sheet.evidence.empty() && !options.isBrief ? 2 : 1;
        m_sheet.add(outline, m_state.utc.toLocalTime().date(), options, leading);
        if (m_sheet.evidence.empty() && m_sheet.quotes.empty())
            addAnswer();
        if (toLog && options.isLive)
            (m_sheet.quotes.empty() ? m_sheet.rest : m_sheet.quotes).push_back(*toLog);
        if (m_sheet.why.size() == 1 && m_sheet.evidence.empty() && !isOnlySymptom)
            m_sheet.why.clear();
        if (options.isLive)
            offerGuide();
        return std::move(m_sheet);
    }

private:
    using Kind = CardLine::Kind;

    QString timeOf(const QDateTime &utc) const { return words::moment(utc, m_state.utc.toLocalTime().date()); }
    void addLink(const QString &text, const Link &link)
    {
        m_sheet.links.push_back({.kind = Kind::Link, .text = text, .link = link});
    }
    void addPair(const QString &name, const QString &value, Tone tone = Tone::Neutral)
    {
        if (!value.isEmpty())
            m_sheet.evidence.push_back(
                {.kind = Kind::Pair, .text = Wording::plain(value, 200), .lead = name, .tone = tone});
    }

    /// Compare sets only nodes of one role side by side.
    bool hasPeer(const Finding &cause) const
    {
        return cause.targets.empty() || std::ranges::any_of(m_state.targets, [&](const TargetStatePtr &other) {
                   const TargetState &named = m_state.target(cause.targets.front());
                   return other->id != named.id && other->settings.isNode() &&
                          arePeers(named.settings, other->settings);
               });
    }

    bool addVersions()
    {
        if (m_problem.cause().code == Code::VersionMismatch)
            m_sheet.evidence = ProblemValues::of(m_state, m_problem);
        return !m_sheet.evidence.empty();
    }

    bool addSettings()
    {
        constexpr std::size_t MostLines = 6;
        for (const DifferentSetting &setting : differentSettings(m_state, m_problem.cause())) {
            if (setting.sides.empty() || m_sheet.evidence.size() + setting.sides.size() >= MostLines)
                continue;
            m_sheet.evidence.push_back({Kind::Key, Wording::plain(setting.key)});
            for (const DifferentSetting::Side &side : setting.sides) {
                const QString value = side.value.value_or(ProblemSheet::tr("not set"));
                addPair(m_phrases.names(side.nodes, 2), value.isEmpty() ? u"\"\""_s : value,
                        side.nodes.size() < setting.sides.front().nodes.size() ? Tone::Warning : Tone::Neutral);
            }
            std::erase_if(m_story.evidence, [&](const ProblemCheck &check) { return check.setting == setting.key; });
        }
        return !m_sheet.evidence.empty();
    }

    bool addLock()
    {
        const Finding &cause = m_problem.cause();
        if (cause.code != Code::DatabaseBlocked || cause.targets.empty() ||
            cause.targets.front().index() >= m_state.targets.size())
            return false;
        const std::vector<Blockage> &all = m_state.target(cause.targets.front()).facts.databaseTrail.blockages;
        const auto lock =
            std::ranges::find(all, *cause.evidence->pid, [](const Blockage &each) { return each.root.pid; });
        if (lock == all.end() || lock->holder != Blockage::Holder::Client)
            return false;
        QStringList who{lock->root.user, lock->root.application, lock->root.address};
        who.removeAll(QString());
        addPair(ProblemSheet::tr("Session"), QString::number(lock->root.pid));
        addPair(ProblemSheet::tr("Who"), who.join(u", "));
        addPair(ProblemSheet::tr("State"), lock->root.state);
        addPair(ProblemSheet::tr("Table"), lock->table);
        return true;
    }

    /// A bar names no function, so ordinary places with one title are one bar.
    QList<QJsonObject> summedByTitle(const QJsonArray &places) const
    {
        QList<QJsonObject> sums;
        for (const auto &each : places) {
            const QJsonObject place = each.toObject();
            const auto sum = std::ranges::find_if(sums, [&](const QJsonObject &known) {
                return !known[u"excess"].toBool() && placeTitle(m_phrases, known) == placeTitle(m_phrases, place);
            });
            if (sum == sums.end()) {
                sums << place;
                continue;
            }
            for (const auto key : {"waiting"_L1, "onPeer"_L1}) {
                if (place.contains(key))
                    sum->insert(key, sum->value(key).toDouble() + place[key].toDouble());
            }
        }
        return sums;
    }

    bool addStacks()
    {
        const auto [node, dump] = tellingDump(m_state, m_problem);
        if (!node.isValid())
            return false;
        const double total = std::max(1, dump.total);
        double rest = total;
        const QList<QJsonObject> places = summedByTitle(dump.places);
        for (qsizetype i = 0; i < std::min<qsizetype>(2, places.size()); ++i) {
            const QJsonObject &place = places[i];
            const double count = place[u"waiting"].toDouble();
            rest -= count;
            m_sheet.evidence.push_back(
                {.kind = Kind::Bar,
                 .text = words::capital(placeTitle(m_phrases, place)),
                 .lead = words::count(count),
                 .note = place.contains(u"onPeer")
                             ? ProblemSheet::tr("peer %1").arg(words::count(place[u"onPeer"].toDouble()))
                             : QString(),
                 .share = count / total,
                 .node = place[u"excess"].toBool() ? node.value : -1});
        }
        if (rest > 0)
            m_sheet.evidence.push_back({.kind = Kind::Bar,
                                        .text = ProblemSheet::tr("Everything else"),
                                        .lead = words::count(rest),
                                        .share = rest / total});
        if (dump.at.isValid())
            m_sheet.why.front().note = ProblemSheet::tr("stacks read at %1").arg(timeOf(dump.at));
        if (m_problem.blamed != std::vector{node})
            m_sheet.evidence.insert(m_sheet.evidence.begin(),
                                    {Kind::Note, ProblemSheet::tr("Goroutines of %1").arg(m_phrases.names({node}))});
        addLink(ProblemSheet::tr("Show the stacks"),
                {.page = u"trends"_s, .target = node, .from = m_problem.since, .search = u"goroutines"_s});
        return true;
    }

    LoggedFinding logEntry() const
    {
        for (const auto *findings : {&m_problem.roots, &m_problem.effects}) {
            for (const Finding &finding : *findings) {
                if (finding.evidence->log)
                    return *finding.evidence->log;
            }
        }
        return {.evidence = m_problem.cause().evidence};
    }

    /// Puts the line that names the cause first among the quotes. Returns the link to the log, if that was read.
    std::optional<CardLine> addLog()
    {
        const LoggedFinding entry = logEntry();
        const QString logged = Wording::plain(*entry.evidence->said.logged, 1000);
        const QDateTime &at = *entry.evidence->at;
        std::vector<ServerQuote> &quotes = m_story.quotes;
        if (!logged.isEmpty()) {
            const auto same = std::ranges::find(quotes, logged, &ServerQuote::text);
            if (same == quotes.end()) {
                ServerQuote &quote = *quotes.emplace(quotes.begin());
                quote.text = logged;
                quote.since = at;
            } else {
                std::rotate(quotes.begin(), same, std::next(same));
            }
        }
        if (quotes.empty() && !m_problem.cause().evidence->log)
            return std::nullopt;
        return CardLine{.kind = Kind::Link,
                        .text = ProblemSheet::tr("Show in the log"),
                        .link = {.page = u"logs"_s,
                                 .from = at.isValid() || quotes.empty() ? at : quotes.front().since,
                                 .search = *entry.node}};
    }

    /// What the server said, for a cause with nothing to compare.
    void addAnswer()
    {
        const std::pair<QStringView, QString> fields[] = {
            {u"plugin", ProblemSheet::tr("Plugin")},
            {u"component", ProblemSheet::tr("Component")},
            {u"origin", u"Origin"_s},
            {u"siteUrl", u"SiteURL"_s},
            {u"status", ProblemSheet::tr("Status")},
            {u"error", ProblemSheet::tr("Error")},
            {u"message", ProblemSheet::tr("Message")},
        };
        const FindingText cause(m_phrases, m_problem.cause(), m_problem.cause().targets);
        for (const auto &[key, name] : fields)
            addPair(name, cause.evidence()[key].toVariant().toString());
    }

    /// The guide takes a node out of the proxy first, which only makes sense while it answers.
    bool advisesRestart() const
    {
        const Finding &cause = m_problem.cause();
        if (cause.targets.size() != 1 || !m_state.file->isNode(cause.targets.front()) ||
            cause.code == Code::NodeUnreachable || m_state.file->kubernetes)
            return false;
        const QString command = AdviceContext(m_phrases, cause).step({"", "{service.restart}", Where::Node}).command;
        return !command.isEmpty() && std::ranges::count(m_story.advice, command, &Step::command) > 0;
    }

    void offerUpgrade()
    {
        std::map<TargetId, Version> running;
        Version newest;
        for (const TargetStatePtr &node : m_state.targets) {
            const std::optional<Version> version = releaseIn(node->version.value_or(QString()));
            if (version && node->settings.isNode() && node->settings.product == m_state.file->product) {
                running.emplace(node->id, *version);
                newest = std::max(newest, *version);
            }
        }
        std::vector<TargetId> behind;
        for (const auto &[node, version] : running) {
            if (version < newest)
                behind.push_back(node);
        }
        if (behind.empty()) // only the builds differ
            return;
        constexpr qsizetype LongestNames = 20;
        const QString names = m_phrases.names(behind);
        m_sheet.action = names.size() > LongestNames
                             ? ProblemSheet::tr("Bring All to %1…").arg(newest.toString())
                             : ProblemSheet::tr("Bring %1 to %2…").arg(names, newest.toString());
        m_sheet.guide = {.page = u"guide"_s, .search = u"upgrade "_s + newest.toString()};
    }

    void offerOnNode(const QString &procedure, const QString &named, const QString &unnamed)
    {
        constexpr qsizetype LongestName = 16;
        const TargetId node = m_problem.cause().targets.front();
        const QString name = Wording::plain(m_state.file->targetName(node));
        m_sheet.action = name.size() > LongestName ? unnamed : named.arg(name);
        m_sheet.guide = {.page = u"guide"_s, .target = node, .search = procedure};
    }

    void offerPluginSearch()
    {
        m_sheet.action = ProblemSheet::tr("Find the Plugin…");
        m_sheet.guide = {.page = u"guide"_s, .search = u"disable-plugin"_s};
    }

    void offerGuide()
    {
        const Finding &cause = m_problem.cause();
        const bool isGuided = profileOf(m_state.file->product).hasSettingsAudit && !m_state.file->kubernetes;
        if (isGuided && cause.code == Code::VersionMismatch)
            offerUpgrade();
        else if (isGuided && isRepairable(m_state, cause))
            offerOnNode(u"config-repair"_s, ProblemSheet::tr("Repair %1…"), ProblemSheet::tr("Repair…"));
        else if (isGuided && !PluginSearch::hookOf(tellingDump(m_state, m_problem).second.firstPlace()).isEmpty())
            offerPluginSearch();
        else if (advisesRestart())
            offerOnNode(u"restart"_s, ProblemSheet::tr("Restart %1…"), ProblemSheet::tr("Restart…"));
        else if (cause.targets.size() == 1 &&
                 (cause.evidence->host.cause == "stopped"_L1 || cause.evidence->host.cause == "killed"_L1))
            offerOnNode(u"start"_s, ProblemSheet::tr("Start %1…"), ProblemSheet::tr("Start…"));
    }

    const ClusterState &m_state;
    const Problem &m_problem;
    Phrases m_phrases;
    ProblemStory m_story;
    ProblemSheet m_sheet;
};

} // namespace

void ProblemSheet::leadToOwnGuide()
{
    steps.assign(1, Step());
    steps.front().text = tr("Open the guide to go on or roll back.");
    action = tr("Open the Guide");
    guide = {.page = u"guide"_s};
}

void ProblemSheet::add(const ProblemOutline &outline, QDate today, const Options &options, int leading)
{
    using Kind = CardLine::Kind;
    CardLines said;
    CardLines changed;
    for (const ProblemOutline::Line &line : outline.lines) {
        switch (line.kind) {
        case ProblemOutline::Kind::Cause:
            why.push_back({Kind::Text, line.text});
            break;
        case ProblemOutline::Kind::Detail:
            evidence.push_back({Kind::Note, line.text});
            break;
        case ProblemOutline::Kind::Found:
            (leading-- > 0 ? evidence : rest)
                .push_back({.kind = Kind::Check, .text = line.text, .tone = Tone::Warning});
            break;
        case ProblemOutline::Kind::Quote:
            said.push_back({Kind::Quote, options.isBrief && said.empty() ? Wording::plain(line.text, 200) : line.text,
                            line.count > 1 ? QString(words::count(double(line.count)) + u" ×") : QString()});
            break;
        case ProblemOutline::Kind::Change:
            changed.insert(changed.begin(), {Kind::Event, line.text, words::moment(line.at, today)});
            break;
        case ProblemOutline::Kind::Step:
            steps.push_back(line.step);
            break;
        case ProblemOutline::Kind::RuledOut:
        case ProblemOutline::Kind::Unknown:
            rest.push_back({.kind = Kind::Check,
                            .text = line.text,
                            .tone = line.kind == ProblemOutline::Kind::Unknown ? Tone::Unknown : Tone::Ok});
        }
        if (options.isLive && !line.lacks.isEmpty())
            rest.push_back(
                {.kind = Kind::Remedy, .text = tr("Open Setup"), .link = {.page = u"setup"_s, .search = line.lacks}});
    }
    // The first lines stand in `part`, and the others in the rest, each under the heading.
    const auto divide = [this, most = options.isBrief ? 1U : 2U](CardLines &part, const QString &heading,
                                                                 const CardLines &lines) {
        for (std::size_t i = 0; i < lines.size(); ++i) {
            CardLines &to = i < most ? part : rest;
            if (i == 0 || i == most)
                to.push_back({Kind::Section, heading});
            to.push_back(lines[i]);
        }
    };
    divide(quotes, tr("The server says"), said);
    divide(changes, tr("Changed just before"), changed);
}

ProblemSheet ProblemSheet::of(const ClusterState &state, const Problem &problem, const Options &options)
{
    return SheetBuilder(state, problem).build(options);
}

} // namespace rollcall
