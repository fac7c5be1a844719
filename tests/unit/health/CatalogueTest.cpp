// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Bench.h"
#include "cluster/ClusterKeys.h"
#include "cluster/RuleSettings.h"
#include "diagnosis/Causes.h"
#include "diagnosis/Diagnosis.h"
#include "health/model/Entry.h"
#include "health/wording/Phrases.h"
#include "support/FindingSamples.h"
#include "support/Places.h"

#include <QFile>
#include <QRegularExpression>
#include <set>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

/// What only an argument leaves behind that nobody gave.
bool hasGap(const QString &text, const EvidencePtr &evidence)
{
    static const QRegularExpression gap(u"\\{[A-Za-z]+\\}|%[1-9n]"_s);
    const QString given = QString::fromUtf8(QJsonDocument(evidenceJson(*evidence)).toJson());
    for (auto it = gap.globalMatch(text); it.hasNext();) {
        if (!given.contains(it.next().captured()))
            return true;
    }
    return false;
}

TEST(Catalogue, EveryCodeHasASentenceAndAShortForm)
{
    std::set<Code> seen;
    for (const auto &[product, finding] : test::findingSamples()) {
        const ClusterFile file = test::sampleFile(product);
        const std::string code =
            codeName(finding.code).toStdString() + " " + test::bytes(evidenceJson(*finding.evidence)).toStdString();
        seen.insert(finding.code);
        const QString message = Wording().message(file, finding);
        EXPECT_TRUE((message.endsWith(u'.') || message.endsWith(u'=')) && message.size() > 10)
            << code << ": " << message.toStdString();
        EXPECT_FALSE(hasGap(message, finding.evidence)) << code << ": " << message.toStdString();
        EXPECT_FALSE(message.contains(u"  "_s) || message.contains(u" ."_s)) << code << ": " << message.toStdString();
        const QString brief = Wording().shortReason(finding);
        EXPECT_FALSE(brief.isEmpty() || hasGap(brief, finding.evidence)) << code << ": " << brief.toStdString();
        EXPECT_LE(brief.size(), 50) << code << ": " << brief.toStdString();
    }
    for (const Code code : allCodes())
        EXPECT_TRUE(seen.contains(code)) << "no sample of " << codeName(code).toStdString();
}

TEST(Catalogue, NamesAreUniqueAndFound)
{
    std::set<QString> names;
    for (const Code code : allCodes()) {
        EXPECT_EQ(entryOf(code).code, code);
        EXPECT_EQ(codeFromName(codeName(code)), code);
        EXPECT_TRUE(names.insert(codeName(code)).second) << codeName(code).toStdString();
    }
    EXPECT_FALSE(codeFromName(u"node.gone"_s));
    const QStringList &words = codeWords(); // those that the cluster file accepts
    EXPECT_EQ(std::set<QString>(words.begin(), words.end()), names);
}

TEST(Catalogue, TheHelpHasEveryCodeWithItsSeverity)
{
    QFile page(test::sourcePath("resources/help/findings.md"));
    ASSERT_TRUE(page.open(QFile::ReadOnly));
    const QString table = QString::fromUtf8(page.readAll());
    static const QRegularExpression row(u"^\\| `([a-z_.]+)` \\| (\\w+) \\| .+ \\|$"_s,
                                        QRegularExpression::MultilineOption);
    QStringList written;
    for (auto it = row.globalMatch(table); it.hasNext();) {
        const auto match = it.next();
        written << match.captured(1) + u' ' + match.captured(2);
    }
    QStringList known;
    for (const Code code : allCodes())
        known << codeName(code) + u' ' + severityName(defaultSeverity(code));
    written.sort();
    known.sort();
    EXPECT_EQ(written, known);
}

TEST(Catalogue, OnlyWhatIsNearerToTheCauseExplains)
{
    for (const Code cause : allCodes()) {
        for (const Code other : allCodes()) {
            EXPECT_FALSE(mayExplain(cause, other) && mayExplain(other, cause))
                << codeName(cause).toStdString() << ", " << codeName(other).toStdString();
        }
        ClusterNeeds explained;
        for (const Code deeper : allCodes())
            explained |= mayExplain(deeper, cause) ? entryOf(deeper).breaks : ClusterNeeds();
        EXPECT_FALSE(entryOf(cause).needs.testAnyFlags(~explained))
            << codeName(cause).toStdString() << " has a need that never counts";
    }
}

TEST(Catalogue, ACrashedNodeLeadsWithItsCause)
{
    test::Bench bench(3);
    bench.pingAll();
    bench.down(3, NetFailure::Refused);
    for (const int node : {1, 2})
        bench.hold(node,
                   {{1, gossip::MemberState::Alive}, {2, gossip::MemberState::Alive}, {3, gossip::MemberState::Dead}});
    const auto state = bench.state();
    const auto &findings = state->target(bench.id(3)).findings;
    ASSERT_EQ(findings.size(), 2U);
    EXPECT_EQ(findings.front().code, Code::GossipDead) << "the report goes by the alphabet";
    EXPECT_EQ(findingsOf(*state, state->target(bench.id(3))).front()->code, Code::NodeUnreachable);
}

TEST(Catalogue, AWarningThatExplainsLeadsAndNotesComeLast)
{
    const Finding dead{Code::GossipDead, Severity::Critical, {TargetId{0}}, {}, {}};
    const Finding starting{Code::NodeStarting, Severity::Critical, {TargetId{0}}, {}, {}};
    const Finding version{Code::VersionMismatch, Severity::Critical, {TargetId{0}}, {}, {}};
    const Finding metrics{Code::MetricsUnavailable, Severity::Info, {TargetId{0}}, {}, {}};
    ClusterState state;
    state.file = std::make_shared<ClusterFile>(test::sampleFile());
    TargetState target;
    target.findings = state.findings = {dead, starting, version, metrics};
    QStringList codes;
    for (const Finding *finding : findingsOf(state, target))
        codes << codeName(finding->code);
    EXPECT_EQ(codes,
              (QStringList{u"node.starting"_s, u"version.mismatch"_s, u"gossip.dead"_s, u"metrics.unavailable"_s}));
}

TEST(Catalogue, ANodesOwnFaultLeadsWhatFailsEverywhere)
{
    const Finding logins{Code::ActivityFailing,
                         Severity::Critical,
                         {TargetId{0}, TargetId{1}},
                         Evidence{.subject = {.activity = u"login"_s}, .isShared = true},
                         {}};
    const Finding version{Code::VersionMismatch, Severity::Warning, {TargetId{0}}, {}, {}};
    ClusterState state;
    state.file = std::make_shared<ClusterFile>(test::sampleFile());
    TargetState target;
    target.findings = state.findings = {logins, version};
    EXPECT_EQ(findingsOf(state, target).front()->code, Code::VersionMismatch);
}

TEST(Catalogue, SentencesSayWhatWasSeen)
{
    ClusterFile file = test::sampleFile();
    file.nodes.resize(3);
    const auto told = [&file](Code code, std::vector<TargetId> nodes, const Evidence &evidence) {
        return Wording().message(file, {code, Severity::Warning, std::move(nodes), evidence, {}});
    };
    const auto offsets = [](const QJsonObject &nodes) { return Evidence{.details = {{"offsetsMs", nodes}}}; };
    EXPECT_EQ(told(Code::ClockSkew, {TargetId{0}}, offsets({{u"app1"_s, -7199000}})),
              u"The clock of app1 is off by 2 h, as with a wrong time zone."_s);
    EXPECT_EQ(told(Code::ClockSkew, {TargetId{0}, TargetId{1}}, offsets({{u"app1"_s, 3600000}, {u"app2"_s, -3600000}})),
              u"The clocks of app1 and app2 are 2 h apart, as with a wrong time zone."_s);
    const QStringList endpoints{u"GET /api/v4/system/ping"_s};
    EXPECT_EQ(told(Code::AnswerUnexpected, {TargetId{0}},
                   {.answer = {.status = 301, .endpoints = endpoints},
                    .details = {{"redirectTo", u"https://chat.example.com"_s}}}),
              u"app1 redirects GET /api/v4/system/ping to https://chat.example.com."_s);
    EXPECT_EQ(told(Code::AnswerUnexpected, {TargetId{0}},
                   {.answer = {.endpoints = endpoints}, .details = {{"firstBytes", u"<html>"_s}}}),
              u"app1 answers with a web page to GET /api/v4/system/ping."_s);
    EXPECT_EQ(told(Code::PluginMismatch, {TargetId{2}},
                   {.subject = {.plugin = u"playbooks"_s},
                    .compared = {.versions = Evidence::Compared::Groups{{u"1.39.0"_s, {u"app3"_s}},
                                                                        {u"1.40.1"_s, {u"app1"_s, u"app2"_s}}},
                                 .majority = std::optional(u"1.40.1"_s)}}),
              u"Plugin playbooks has different versions: 1.39.0 on app3 and 1.40.1 on the other two."_s);
}

TEST(Catalogue, AClockThatLostItsTimeIsToldByItsDate)
{
    test::Bench bench(3);
    bench.pingAll();
    bench.clock(1, 0);
    bench.clock(2, 0);
    bench.answer(3, u"clock"_s, {ClockFact{Milliseconds(-bench.utc().toMSecsSinceEpoch() + 86400000)}});
    EXPECT_EQ(bench.verdict(), u"The clock of app3 stands at 1970-01-02; app1 and app2 are healthy on 10.11.2."_s);
}

TEST(Catalogue, OnlyAThresholdThatIsExceededIsNamed)
{
    test::Bench bench(2);
    bench.file.rules->goroutineThreshold = 2000;
    bench.pingAll();
    bench.goroutines(1, 714);
    HealthFact ill;
    ill.healthy = false;
    ill.isDeep = true;
    ill.components = {{u"database"_s, true, {}}, {u"filestore"_s, true, {}}};
    bench.answer(1, u"ping.enhanced"_s, {ill});
    EXPECT_EQ(bench.verdict(), u"app1 has 714 goroutines, over its own threshold; app2 is healthy on 10.11.2."_s);
    bench.goroutines(1, 2001);
    EXPECT_EQ(bench.verdict(), u"app1 has 2001 goroutines, over the threshold of 2000; app2 is healthy on 10.11.2."_s);
}

TEST(Phrases, ArgumentsStandWhereTheTextHasThemAndStayText)
{
    const Wording::Language language{[](const char *source, int) { return QString::fromUtf8(source); }};
    const ClusterFile file;
    const Phrases phrases(language, &file);
    EXPECT_EQ(phrases.say({"{b} before {a}, {b} again, {c} stays"}, {{"a", u"{b}"_s}, {"b", u"%1"_s}}),
              u"%1 before {b}, %1 again, {c} stays"_s);
    EXPECT_EQ(phrases.say({"{ {a} } {"}, {{"a", u"x"_s}}), u"{ x } {"_s);
    EXPECT_EQ(phrases.say({"({a})"}, {{"a", QString()}}), u"()"_s);
}

TEST(Phrases, DurationsAreRoundedToTheNearest)
{
    const Wording wording;
    EXPECT_EQ(wording.duration(std::chrono::minutes(119) + std::chrono::seconds(59)), u"2 h"_s);
    EXPECT_EQ(wording.duration(std::chrono::seconds(119)), u"119 s"_s);
    EXPECT_EQ(wording.duration(std::chrono::hours(71)), u"71 h"_s);
    EXPECT_EQ(wording.duration(std::chrono::hours(100)), u"4 days"_s);
    EXPECT_EQ(wording.duration(std::chrono::milliseconds(4540)), u"4.5 s"_s);
}

TEST(Catalogue, WhateverCanBecomeAnIncidentCanBeToldInThePast)
{
    for (const Code code : allCodes()) {
        const Entry &entry = entryOf(code);
        // Logs are told in the past anyway, activities by their loss, and settings files are not watched.
        const bool needsNone = entry.severity == Severity::Info || familyOf(code) == Family::Logs ||
                               entry.stageOf == StageOf::Activity ||
                               (familyOf(code) == Family::Settings && entry.shownIn == ShownIn::Settings);
        EXPECT_TRUE(needsNone || entry.past.one) << qPrintable(codeName(code));
    }
}

} // namespace
} // namespace rollcall
