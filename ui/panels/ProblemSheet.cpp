// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/ProblemSheet.h"
#include "cluster/ProductProfile.h"
#include "diagnosis/Diagnosis.h"
#include "diagnosis/checks/DifferentSettings.h"
#include "diagnosis/checks/GoroutineChecks.h"
#include "guide/gates/OwnSettings.h"
#include "guide/plan/PlanInput.h"
#include "health/catalogue/AdviceContext.h"
#include "health/wording/PlaceWording.h"
#include "ui/models/Words.h"
#include "ui/panels/Readings.h"
#include <QJsonArray>
#include <QRegularExpression>
#include <set>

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

    ProblemSheet build(bool isLive)
    {
        m_sheet.why.push_back({Kind::Title, ProblemSheet::tr("Why")});
        const Finding &cause = m_problem.cause();
        const bool hasFigure = addVersions() || addSettings() || addLock() || addMatrix() || addStacks();
        if (!addLog(isLive) && !hasFigure)
            m_sheet.evidence = Readings::of(m_state, m_problem);
        if (familyOf(cause.code) == Family::Consistency && cause.code != Code::ClockSkew)
            addLink(ProblemSheet::tr("Compare the nodes"), {u"compare"_s});
        if (m_sheet.links.empty() && !m_problem.affected().empty())
            addLink(ProblemSheet::tr("Show the details"), {.page = u"node"_s, .target = m_problem.affected().front()});
        QString why = beyondHeadline();
        if (hasFigure && familyOf(cause.code) == Family::Load && !m_story.evidence.empty() &&
            m_story.evidence.front().result == ProblemCheck::Result::Found) { // names the function
            why += u' ' + m_story.evidence.front().text;
            m_story.evidence.erase(m_story.evidence.begin());
        }
        if (!why.isEmpty())
            m_sheet.why.push_back({Kind::Text, why.trimmed()});
        m_sheet.addStory(m_story, hasFigure ? 0 : m_sheet.evidence.empty() ? 2 : 1, m_state.utc.toLocalTime().date());
        if (m_sheet.evidence.empty())
            addAnswer();
        if (why.isEmpty() && m_sheet.evidence.empty())
            m_sheet.why.clear();
        if (isLive)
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
    void dropChecksWith(const QString &shown)
    {
        std::erase_if(m_story.evidence, [&shown](const ProblemCheck &check) {
            return check.result == ProblemCheck::Result::Found && check.text.contains(shown);
        });
    }

    /// The cause, without what the header says already. That only names the worst problem.
    QString beyondHeadline() const
    {
        const QString &sentence = m_story.sentence;
        const DiagnosisPtr diagnosis = diagnosisOf(m_state);
        if (sentence.isEmpty() || m_state.isOffline || diagnosis->problems.front().cause() != m_problem.cause())
            return sentence;
        if (m_story.headline.contains(sentence.chopped(1), Qt::CaseInsensitive))
            return {};
        static const QRegularExpression Rest(uR"(^\h?(?:[:;] |：)(.+)[.。]$)"_s);
        const QRegularExpressionMatch rest = Rest.match(sentence.mid(m_story.headline.size()));
        return sentence.startsWith(m_story.headline) && rest.hasMatch() ? m_phrases.sentence({rest.captured(1)})
                                                                        : sentence;
    }

    bool addVersions()
    {
        if (m_problem.cause().code == Code::VersionMismatch)
            m_sheet.evidence = Readings::of(m_state, m_problem);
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
            dropChecksWith(m_phrases.say({"{clause}: {why}"}, {{"clause", setting.key}, {"why", u""_s}}));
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
        const auto lock = std::ranges::find(all, cause.evidence[u"pid"].toVariant().toInt(),
                                            [](const Blockage &each) { return each.root.pid; });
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

    /// The nodes that do not see this one, or that it does not see.
    std::vector<TargetId> atOddsWith(TargetId node, const BeliefBlock &block) const
    {
        const auto misses = [this](TargetId from, TargetId to) {
            return std::ranges::any_of(std::array{BeliefSource::Api, BeliefSource::Gossip}, [&](BeliefSource source) {
                const BeliefRow *row = beliefRow(m_state.target(from), source);
                return row && row->belief(to) != Belief::Seen && row->belief(to) != Belief::Unknown;
            });
        };
        std::vector<TargetId> others = block.nodes;
        std::erase_if(others, [&](TargetId other) { return !misses(other, node) && !misses(node, other); });
        return others;
    }

    /// Up to four nodes: blamed ones, and those at the other ends of their broken links.
    bool addMatrix()
    {
        const Family family = familyOf(m_problem.cause().code);
        if (family != Family::Membership && family != Family::Gossip)
            return false;
        addLink(ProblemSheet::tr("Show who sees whom"), {u"gossip"_s});
        for (BeliefBlock &block : beliefBlocks(m_state)) {
            std::set<TargetId> shown;
            const auto take = [&](const std::vector<TargetId> &nodes, std::size_t upTo, bool areBlamed) {
                for (const TargetId node : nodes) {
                    if (shown.size() < upTo && std::ranges::binary_search(block.nodes, node) &&
                        std::ranges::binary_search(m_problem.blamed, node) == areBlamed)
                        shown.insert(node);
                }
            };
            take(m_problem.blamed, 2, true);
            if (shown.empty())
                continue;
            take(atOddsWith(*shown.begin(), block), 4, false);
            take(block.nodes, 3, false);
            take(m_problem.blamed, 4, true);
            block.nodes.assign(shown.begin(), shown.end());
            m_sheet.matrix = BeliefMatrix::make(m_state, block);
            m_sheet.evidence.push_back({Kind::Note, ProblemSheet::tr("Each row shows whom that node sees.")});
            return true;
        }
        return false;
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
        const double total = std::max(1.0, dump[u"total"].toDouble());
        double rest = total;
        const QList<QJsonObject> places = summedByTitle(dump[u"places"].toArray());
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
        if (const QDateTime at = QDateTime::fromString(dump[u"at"].toString(), Qt::ISODate); at.isValid())
            m_sheet.why.front().note = ProblemSheet::tr("stacks read at %1").arg(timeOf(at));
        if (m_problem.blamed != std::vector{node})
            m_sheet.evidence.insert(m_sheet.evidence.begin(),
                                    {Kind::Note, ProblemSheet::tr("Goroutines of %1").arg(m_phrases.names({node}))});
        addLink(ProblemSheet::tr("Show the stacks"), {.page = u"trends"_s, .target = node, .search = u"goroutines"_s});
        return true;
    }

    QJsonObject logEntry() const
    {
        for (const auto *findings : {&m_problem.roots, &m_problem.effects}) {
            for (const Finding &finding : *findings) {
                if (finding.evidence.contains(u"log"))
                    return finding.evidence[u"log"].toObject();
            }
        }
        return m_problem.cause().evidence;
    }

    bool addLog(bool isLive)
    {
        const QJsonObject entry = logEntry();
        const QString logged = Wording::plain(entry[u"logged"].toString(), 1000);
        const QDateTime at = QDateTime::fromString(entry[u"at"].toString(), Qt::ISODateWithMs);
        std::vector<ServerQuote> &quotes = m_story.quotes;
        if (isLive && (!quotes.empty() || !logged.isEmpty() || m_problem.cause().evidence.contains(u"log")))
            addLink(ProblemSheet::tr("Show in the log"),
                    {.page = u"logs"_s,
                     .from = at.isValid() || quotes.empty() ? at : quotes.front().since,
                     .search = entry[u"node"].toString()});
        if (logged.isEmpty() && (quotes.empty() || !m_sheet.evidence.empty()))
            return false;
        const QString words = logged.isEmpty() ? quotes.front().text : logged;
        m_sheet.evidence.push_back({Kind::Quote, words, timeOf(logged.isEmpty() ? quotes.front().since : at)});
        std::erase_if(quotes, [&words](const ServerQuote &each) { return each.text == words; });
        dropChecksWith(words);
        m_story.sentence.remove(u": "_s + words);
        return true;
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
        for (const auto &[key, name] : fields)
            addPair(name, m_problem.cause().evidence[key].toVariant().toString());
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

    void offerGuide()
    {
        const Finding &cause = m_problem.cause();
        const bool isGuided = profileOf(m_state.file->product).hasSettingsAudit && !m_state.file->kubernetes;
        if (isGuided && cause.code == Code::VersionMismatch)
            offerUpgrade();
        else if (isGuided && isSettingsMismatch(cause.code) && cause.evidence[u"majority"].isString() &&
                 !cause.evidence.contains(u"file") && !cause.targets.empty())
            offerOnNode(u"config-repair"_s, ProblemSheet::tr("Repair %1…"), ProblemSheet::tr("Repair…"));
        else if (advisesRestart())
            offerOnNode(u"restart"_s, ProblemSheet::tr("Restart %1…"), ProblemSheet::tr("Restart…"));
    }

    const ClusterState &m_state;
    const Problem &m_problem;
    Phrases m_phrases;
    ProblemStory m_story;
    ProblemSheet m_sheet;
};

} // namespace

void ProblemSheet::addStory(const ProblemStory &story, int leading, QDate today)
{
    using Kind = CardLine::Kind;
    const std::vector<ServerQuote> quotes = story.furtherQuotes();
    if (!quotes.empty())
        background.push_back({Kind::Section, tr("The server says")});
    for (const ServerQuote &quote : quotes)
        background.push_back({Kind::Event, quote.text, words::count(double(quote.count)) + u'×'});
    if (!story.changes.empty())
        background.push_back({Kind::Section, tr("Changed just before")});
    for (const ChangeLine &change : story.changes)
        background.push_back({Kind::Event, change.text, words::moment(change.at, today)});

    constexpr Tone Marks[] = {Tone::Warning, Tone::Ok, Tone::Unknown};
    bool hasHeading = false;
    for (const ProblemCheck &check : story.evidence) {
        const bool leads = check.result == ProblemCheck::Result::Found && leading-- > 0;
        if (!leads && !std::exchange(hasHeading, true))
            background.push_back({Kind::Section, tr("Also checked")});
        (leads ? evidence : background)
            .push_back({.kind = Kind::Check, .text = check.text, .tone = Marks[int(check.result)]});
    }
    steps = story.advice;
}

ProblemSheet ProblemSheet::of(const ClusterState &state, const Problem &problem, bool isLive)
{
    return SheetBuilder(state, problem).build(isLive);
}

} // namespace rollcall
