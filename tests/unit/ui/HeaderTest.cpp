// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/Header.h"
#include "diagnosis/ProblemWording.h"
#include "support/FindingSamples.h"
#include "ui/models/Words.h"
#include "unit/ui/WindowFixture.h"

#include <QDialog>
#include <QLabel>
#include <QPushButton>
#include <QTranslator>

using namespace Qt::StringLiterals;

namespace rollcall::test {

class HeaderTest : public WindowTest
{
protected:
    static void expectWhole(const QLabel &label)
    {
        const QRect needed =
            label.fontMetrics().boundingRect(label.rect(), label.wordWrap() ? Qt::TextWordWrap : 0, label.text());
        EXPECT_LE(needed.width(), label.width() + 1) << qPrintable(label.text());
        EXPECT_LE(needed.height(), label.height()) << qPrintable(label.text());
        EXPECT_TRUE(label.parentWidget()->rect().contains(label.geometry())) << qPrintable(label.text());
    }

    void expectEveryFindingFits()
    {
        const ClusterKey key = clusters.add(nodes(3).breakDown(1));
        auto &header = child<Header>("header");
        const auto &title = child<QLabel>("verdict");
        const auto &detail = child<QLabel>("detail");
        Headline line = Headline::of(window().timeline(), key);
        QStringList headlines;
        for (const auto &[product, finding] : findingSamples()) {
            const ClusterFile file = sampleFile(product);
            for (const Problem &problem : diagnose(file, {finding}).problems)
                headlines << headlineOf(file, problem, words::wording());
        }
        headlines.removeDuplicates();
        ASSERT_GT(headlines.size(), 100);
        for (const auto &[size, scale] : {std::pair(QSize(800, 600), 1), {{1280, 800}, 1}, {{1280, 800}, 2}}) {
            theme.setTextScale(scale);
            window().resize(size);
            settle();
            const int height = header.height();
            for (const QString &headline : std::as_const(headlines)) {
                line.title = headline;
                header.setHeadline(line, {});
                EXPECT_EQ(title.text(), headline);
                expectWhole(title);
                expectWhole(detail);
                EXPECT_EQ(header.maximumHeight(), height);
            }
        }
    }
};

TEST_F(HeaderTest, NoFindingIsClipped)
{
    expectEveryFindingFits();
}

TEST_F(HeaderTest, NoFindingIsClippedInGerman)
{
    QTranslator german;
    ASSERT_TRUE(german.load(u":/i18n/rollcall_de.qm"_s));
    QCoreApplication::installTranslator(&german);
    expectEveryFindingFits();
}

TEST_F(HeaderTest, WhatUsersNoticeStaysWithoutItsFigures)
{
    Header header(theme);
    header.fitInto({800, 600}, false);
    header.resize(750, header.height());
    header.show();
    Headline line;
    line.verdict = u"app2 is down."_s;
    line.facts << u"Since 02:10"_s << u"Users get errors: "_s + u"many "_s.repeated(40);
    header.setHeadline(line, {});
    settle();
    EXPECT_EQ(header.findChild<QLabel *>(u"detail"_s)->text(), u"Since 02:10 · Users get errors"_s);
}

TEST_F(HeaderTest, DetailsWithoutRoomAreCountedAndOpenWithTheGaps)
{
    Header header(theme);
    header.fitInto({800, 600}, false);
    header.resize(750, header.height());
    header.show();
    Headline line;
    line.verdict = u"app2 is down; 2 of 3 nodes are serving."_s;
    line.facts << u"long "_s.repeated(40);
    line.unchecked = u"Not checked: logs"_s;
    line.silences << u"paused"_s;
    line.gaps = u"Not checked: logs (no token)."_s;
    header.setHeadline(line, {});
    settle();
    EXPECT_EQ(header.findChild<QLabel *>(u"verdict"_s)->text(), u"app2 is down"_s);
    EXPECT_EQ(header.findChild<QLabel *>(u"detail"_s)->text(), u"2 of 3 nodes are serving · +1"_s);
    EXPECT_EQ(header.findChild<QLabel *>(u"silence"_s)->text(), u"Paused"_s);
    header.findChild<QPushButton *>(u"headerMore"_s)->click();
    QString shown;
    for (const QLabel *label : header.findChild<QDialog *>()->findChildren<QLabel *>())
        shown += label->text();
    for (const QString &part : {line.verdict, line.facts.first(), line.gaps})
        EXPECT_TRUE(shown.contains(part)) << qPrintable(part);
}

TEST_F(HeaderTest, TheNoteOfADemonstrationStaysInTheRailWhileThatHasRoom)
{
    const QString note = u"This is a <b>demonstration</b>."_s;
    clusters.add(nodes(1), {}, note);
    const auto &inRail = child<QLabel>("railNote");
    const auto &banner = child<QWidget>("clusterNote");
    EXPECT_TRUE(inRail.isVisible());
    EXPECT_EQ(inRail.text(), note);
    EXPECT_EQ(inRail.textFormat(), Qt::PlainText);
    EXPECT_FALSE(banner.isVisible());
    window().resize(800, 600);
    settle();
    EXPECT_FALSE(inRail.isVisible());
    ASSERT_TRUE(banner.isVisible());
    EXPECT_EQ(banner.findChild<QLabel *>()->text(), note);
}

TEST_F(HeaderTest, NamesProductionWhenTheRailIsTooNarrowForIt)
{
    clusters.add(nodes(2, u"chat"_s));
    EXPECT_EQ(child<QWidget>("rail.clusters").accessibleName(), u"chat, Production"_s);
    EXPECT_FALSE(child<QLabel>("detail").text().contains(u"Production"));
    window().resize(800, 600);
    settle();
    EXPECT_TRUE(child<QLabel>("detail").text().startsWith(u"chat, Production"));
}

} // namespace rollcall::test
