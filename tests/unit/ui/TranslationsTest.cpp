// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/FindingSamples.h"
#include "support/Places.h"
#include "support/PrintTo.h"
#include "ui/models/Words.h"
#include "ui/pages/BoardPage.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QRegularExpression>
#include <QTranslator>
#include <QXmlStreamReader>
#include <gtest/gtest.h>

using namespace rollcall;
using namespace Qt::StringLiterals;

namespace {

/// `%1`, `%n`, `{name}` of a text, sorted, each once.
QStringList placeholders(const QString &text)
{
    static const QRegularExpression pattern(u"%(?:L?n|\\d)|\\{\\w+\\}"_s);
    QStringList found;
    for (auto it = pattern.globalMatch(text); it.hasNext();)
        found << it.next().captured(0);
    found.removeDuplicates();
    found.sort();
    return found;
}

class Installed
{
public:
    explicit Installed(const QString &language)
    {
        EXPECT_TRUE(m_texts.load(QLocale(language), u"rollcall"_s, u"_"_s, u":/i18n"_s));
        QCoreApplication::installTranslator(&m_texts);
    }
    ~Installed() { QCoreApplication::removeTranslator(&m_texts); }
    Installed(const Installed &) = delete;
    Installed &operator=(const Installed &) = delete;

private:
    QTranslator m_texts;
};

TEST(TranslationsTest, EveryTextKeepsItsPlaceholders)
{
    const QDir folder(test::sourcePath("translations"));
    const QStringList names = folder.entryList({u"*.ts"_s});
    ASSERT_GE(names.size(), 2);
    for (const QString &name : names) {
        QFile file(folder.filePath(name));
        ASSERT_TRUE(file.open(QIODevice::ReadOnly));
        QXmlStreamReader xml(&file);
        QString source;
        int texts = 0;
        while (!xml.atEnd()) {
            if (xml.readNext() != QXmlStreamReader::StartElement)
                continue;
            if (xml.name() == u"source") {
                source = xml.readElementText();
            } else if (xml.name() == u"numerusform" ||
                       (xml.name() == u"translation" && xml.attributes().value("type"_L1) != u"unfinished")) {
                const bool isPlural = xml.name() == u"numerusform";
                const QString text = xml.readElementText(QXmlStreamReader::IncludeChildElements).trimmed();
                if (text.isEmpty())
                    continue;
                ++texts;
                QStringList wanted = placeholders(source);
                QStringList found = placeholders(text);
                // "One node" needs no figure.
                if (isPlural) {
                    wanted.removeAll(u"%n"_s);
                    found.removeAll(u"%n"_s);
                }
                EXPECT_EQ(found, wanted) << name.toStdString() << ": " << source.toStdString();
            }
        }
        EXPECT_FALSE(xml.hasError()) << name.toStdString();
        EXPECT_GT(texts, 10) << name.toStdString();
    }
}

TEST(TranslationsTest, GermanReachesTheWindowTheModelsAndTheWording)
{
    const Installed german(u"de"_s);
    EXPECT_EQ(words::stateWord(State::Critical), u"Kritisch"_s);
    EXPECT_EQ(words::severity(Severity::Info), u"Hinweis"_s);
    EXPECT_EQ(BoardPage::tr("Board"), u"Übersicht"_s);
    Reachability reachability;
    reachability.kind = Reachability::Kind::Down;
    reachability.attempts = 2;
    EXPECT_EQ(words::reach(reachability), u"antwortet nicht (2 Versuche)"_s);
}

TEST(TranslationsTest, FiguresInSentencesAreThoseOfTheLocale)
{
    const Installed german(u"de"_s);
    const QLocale before;
    QLocale::setDefault(QLocale(u"de_DE"_s));
    const Finding finding{Code::NodeGoroutinesOverThreshold,
                          Severity::Warning,
                          {TargetId{0}},
                          Evidence{.figures = {.goroutines = 12345}, .details = {{"threshold", 10000}}},
                          {}};
    EXPECT_EQ(words::wording().shortReason(finding), u"12.345 Goroutinen, über dem Schwellenwert"_s);
    EXPECT_EQ(words::wording().duration(std::chrono::milliseconds(4500)), u"4,5 s"_s);
    QLocale::setDefault(before);
}

TEST(TranslationsTest, EveryFindingIsToldInGerman)
{
    const Installed german(u"de"_s);
    static const QRegularExpression gap(u"(?<![%{$.])\\{[A-Za-z]+\\}"_s);
    const Wording english;
    for (const auto &[product, finding] : test::findingSamples()) {
        const ClusterFile file = test::sampleFile(product);
        const std::string code = codeName(finding.code).toStdString();
        // Where a node's own words hold braces, English has the same.
        const auto isTold = [](const QString &text, const QString &source) {
            return !text.isEmpty() && text != source && text.count(gap) == source.count(gap);
        };
        const QString message = words::wording().message(file, finding);
        EXPECT_TRUE(isTold(message, english.message(file, finding))) << code << ": " << message.toStdString();
        EXPECT_FALSE(words::wording().shortReason(finding).isEmpty()) << code;
        const std::vector<Step> steps = words::wording().advice(file, finding);
        const std::vector<Step> sources = english.advice(file, finding);
        ASSERT_EQ(steps.size(), sources.size()) << code;
        for (std::size_t i = 0; i < steps.size(); ++i) {
            EXPECT_TRUE(isTold(steps[i].text, sources[i].text)) << code << ": " << steps[i].text.toStdString();
            EXPECT_EQ(steps[i].results.isEmpty(), sources[i].results.isEmpty()) << steps[i].text.toStdString();
            EXPECT_EQ(steps[i].command, sources[i].command) << "commands are the same in every language";
        }
    }
}

TEST(TranslationsTest, GermanSentencesAreGerman)
{
    const Installed german(u"de"_s);
    const ClusterFile file = test::sampleFile();
    const auto told = [&file](Code code, std::vector<TargetId> nodes, const Evidence &evidence) {
        return words::wording().message(file, {code, Severity::Warning, std::move(nodes), evidence, {}});
    };
    const Evidence::Compared::Groups versions{{u"5.36.1"_s, {u"app2"_s}},
                                              {u"5.35.4"_s, {u"app1"_s, u"app3"_s, u"app4"_s}}};
    EXPECT_EQ(told(Code::VersionMismatch, {TargetId{1}},
                   {.compared = {.versions = versions, .majority = std::optional(u"5.35.4"_s)}}),
              u"app2 läuft mit 5.36.1, die anderen drei mit 5.35.4."_s);
    EXPECT_EQ(told(Code::GossipDead, {TargetId{1}},
                   {.links = {.reportedBy = QStringList{u"app1"_s, u"app3"_s}}, .details = {{"answers", true}}}),
              u"app1 und app3 melden app2 als tot, obwohl er antwortet."_s);
    EXPECT_EQ(told(Code::ClockSkew, {TargetId{0}}, {.details = {{"offsetsMs", QJsonObject{{u"app1"_s, 7199000}}}}}),
              u"Die Uhr von app1 geht um 2 h falsch, wie bei einer falschen Zeitzone."_s);
}

TEST(TranslationsTest, TheCanaryIsToldAsAUser)
{
    const Evidence evidence{
        .subject = {.probe = u"channel join"_s}, .said = {.got = u"HTTP 500"_s}, .details = {{"canary", true}}};
    const Finding finding{Code::ProbeFailed, Severity::Critical, {TargetId{0}}, evidence, {}};
    EXPECT_EQ(Wording().message(test::sampleFile(), finding),
              u"A test user cannot join a channel on app1 (HTTP 500)."_s);
    const Installed german(u"de"_s);
    EXPECT_TRUE(words::wording().message(test::sampleFile(), finding).contains(u"keinem Kanal beitreten"));
}

TEST(TranslationsTest, EnglishInTheWindowIsThatOfTheCommands)
{
    const Installed english(u"en"_s);
    for (const auto &[product, finding] : test::findingSamples()) {
        const ClusterFile file = test::sampleFile(product);
        const QLocale before;
        QLocale::setDefault(QLocale::c());
        EXPECT_EQ(words::wording().message(file, finding).remove(u','), Wording().message(file, finding).remove(u','));
        QLocale::setDefault(before);
    }
}

TEST(TranslationsTest, EnglishHasPlurals)
{
    const Installed english(u"en"_s);
    Reachability reachability;
    reachability.kind = Reachability::Kind::Down;
    reachability.attempts = 1;
    EXPECT_EQ(words::reach(reachability), u"does not answer (1 attempt)"_s);
}

} // namespace
