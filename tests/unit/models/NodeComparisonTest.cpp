// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/compare/NodeComparison.h"

#include "health/model/FileSettings.h"
#include "support/NodeConfigs.h"
#include "support/PrintTo.h"
#include "ui/models/node/NodeFigures.h"

#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

class NodeComparisonTest : public testing::Test
{
protected:
    CompareSheet compare() { return NodeComparison::of(*fixture.state(), u"mattermost"_s); }

    /// Odd cells have a `!` in front.
    static std::string rowIn(const TextGrid &grid, const QString &filter)
    {
        const TextGrid found = grid.filtered(filter, false);
        QStringList texts;
        for (const TextGrid::Cell &cell : found.rows.at(0).cells)
            texts << (cell.look == TextGrid::Cell::Look::Odd ? u"!%1"_s.arg(cell.text) : cell.text);
        return texts.join(u'|').toStdString();
    }

    FakeClock clock;
    ClusterFixture fixture = withOddMailServer({u"production"_s, 3, clock});
};

TEST_F(NodeComparisonTest, SettingsFilesAreComparedWithinARole)
{
    for (int node = 0; node < 3; ++node) {
        TargetState &target = fixture.target(node);
        target.settings.product = u"gitlab"_s;
        target.settings.role = node == 2 ? u"gitaly"_s : QString();
        target.facts.config = Boxed<Known<ConfigFact>>();
        const FileSettings file{u"gitlab.rb"_s, true, {{u"a.b"_s, node}, {u"puma.listen"_s, node}}, {}, {7}};
        target.facts.settingsFile = file;
    }
    const CompareSheet sheet = NodeComparison::of(*fixture.state(), u"gitlab"_s);
    EXPECT_EQ(rowIn(sheet.settings, {}), "a.b|!0|!1|differs");
    EXPECT_EQ(rowIn(sheet.expected, {}), "puma.listen|0|1|differs");
    EXPECT_EQ(sheet.gaps.filter(u"not understood: 7").size(), 1);
}

TEST_F(NodeComparisonTest, DifferencesComeFirstAndOwnAddressesAreNone)
{
    for (int node = 0; node < 3; ++node)
        fixture.target(node).facts.plugins = {
            {{{u"calls"_s, {}, u"1.0"_s, node == 0 ? 4 : 2}}}, clock.now(), u"plugins"_s};
    const CompareSheet sheet = compare();
    EXPECT_EQ(sheet.settings.notable(), 1);
    EXPECT_EQ(rowIn(sheet.settings, {}),
              "EmailSettings.SMTPServer|smtp.example.com|!mail.example.com|smtp.example.com|differs");
    EXPECT_EQ(rowIn(sheet.settings, u"idle"_s), "SqlSettings.MaxIdleConns|20|20|20|same");
    EXPECT_EQ(rowIn(sheet.expected, {}), "ServiceSettings.ListenAddress|:8065|:8066|:8067|differs");
    EXPECT_EQ(rowIn(sheet.software, {}), "Plugin calls|!1.0, not running|1.0|1.0|differs");
}

TEST_F(NodeComparisonTest, SecretsAreHiddenAndMaskedOnesAreNotCalledTheSame)
{
    for (int node = 0; node < 3; ++node)
        configure(fixture, node, R"("SMTPPassword":")" + secretNamed(node == 1 ? "-other" : "-usual") + '"');
    const CompareSheet sheet = compare();
    EXPECT_EQ(rowIn(sheet.settings, {}), "EmailSettings.SMTPPassword|hidden|!hidden, different|hidden|differs");
    EXPECT_EQ(rowIn(sheet.settings, u"DataSource"_s), "SqlSettings.DataSource|hidden|hidden|hidden|not fully compared");
    EXPECT_FALSE(sheet.toCsv().toUtf8().contains(SecretCore));
    EXPECT_TRUE(sheet == compare()) << "or the page would repaint all the time";
}

TEST_F(NodeComparisonTest, WhatWasNotReadIsNeitherDifferentNorTheSame)
{
    fixture.oldVersion(1, u"9.5.0"_s).breakDown(1).target(2).facts.config.reset();
    const CompareSheet sheet = compare();
    EXPECT_EQ(sheet.settings.notable() + sheet.software.notable(), 0);
    EXPECT_EQ(rowIn(sheet.settings, u"idle"_s), "SqlSettings.MaxIdleConns|20|not read|not read|not fully compared");
    EXPECT_EQ(rowIn(sheet.software, {}), "Version|10.11.2|last known: 9.5.0|10.11.2|not fully compared");
    EXPECT_THAT(sheet.gaps,
                testing::IsSupersetOf({u"Nothing could be read from app2."_s, u"Configuration: not read from app3."_s,
                                       u"Licence: not read from app1 and app3."_s}));
}

TEST_F(NodeComparisonTest, AHashCountsOnlyIfNoSettingExplainsIt)
{
    fixture.add(Code::ConfigMismatch, {1}).target(1).configHash = u"77"_s;
    EXPECT_EQ(compare().settings.notable(), 1);
    configure(fixture, 1);
    EXPECT_THAT(rowIn(compare().settings, {}),
                testing::AllOf(testing::StartsWith("Configuration hash|"), testing::HasSubstr("|!77|")));
}

TEST_F(NodeComparisonTest, OtherProductsAreLeftOutAndATieFavoursNobody)
{
    fixture.oldVersion(2, u"17.0"_s).target(2).settings.product = u"gitlab"_s;
    const CompareSheet sheet = compare();
    EXPECT_EQ(sheet.software.notable(), 0);
    EXPECT_EQ(rowIn(sheet.settings, {}), "EmailSettings.SMTPServer|!smtp.example.com|!mail.example.com|differs");
}

TEST_F(NodeComparisonTest, OfAThousandNodesThoseThatAgreeShareAColumn)
{
    fixture = withOddMailServer({u"large"_s, 1000, clock}).breakDown(700);
    const TextGrid grid = compare().settings;
    EXPECT_EQ(rowIn(grid, {}), "EmailSettings.SMTPServer|smtp.example.com|!mail.example.com|not read|differs");
    EXPECT_EQ(grid.columns.at(1).details.split(u',').size(), 998);
    EXPECT_EQ(grid.columns.at(3).title, fixture.target(700).settings.name);

    for (int node = 0; node < 50; ++node)
        fixture.target(node).version = u"9.%1.0"_s.arg(node);
    const TextGrid varied = compare().software;
    EXPECT_EQ(varied.columns.size(), 14U);
    EXPECT_TRUE(varied.toCsv().contains(u"9.49.0"_s));
}

TEST_F(NodeComparisonTest, AFigureStandsOutOnlyIfARuleSaysSo)
{
    const ClusterStatePtr state = fixture.clockSkew(0).state();
    const std::vector<NodeFigure> figures = NodeFigure::of(*state, state->target({0}));
    EXPECT_EQ(figures.at(1).peers, u"peers 407 to 424"_s);
    for (const NodeFigure &figure : figures)
        EXPECT_EQ(figure.severity.has_value(), figure.name == u"Clock");
}

} // namespace
