// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/Languages.h"

#include "WindowFixture.h"
#include "platform/NamedFile.h"
#include "platform/SavedFile.h"
#include "support/ClippedText.h"
#include "support/ScriptedBundle.h"
#include "support/WholeWindow.h"
#include "ui/models/Words.h"
#include "ui/widgets/Mnemonic.h"

#include <QDialog>
#include <QMenuBar>
#include <QTabBar>
#include <QTemporaryDir>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

/// The labels that can have a mnemonic, shown or not.
QStringList labelsIn(const Shell &shell)
{
    QStringList labels;
    for (const Page *page : shell.pages()) {
        for (const QAbstractButton *button : page->findChildren<QAbstractButton *>())
            labels << button->text();
        for (const QLabel *label : page->findChildren<QLabel *>())
            labels << label->text();
        for (const QTabBar *tabs : page->findChildren<QTabBar *>()) {
            for (int i = 0; i < tabs->count(); ++i)
                labels << tabs->tabText(i);
        }
    }
    return labels;
}

class LanguagesTest : public WindowTest
{
protected:
    ~LanguagesTest() override { QLocale::setDefault(before); }

    const QLocale before;
    Languages languages{settings};
};

TEST_F(LanguagesTest, FaultsOfAClusterFileAreTranslated)
{
    const auto faultsIn = [this](const QString &language) {
        languages.setChoice(language);
        std::vector<FileFault> faults;
        EXPECT_FALSE(ClusterFile::parse(R"({"schema": 1, "name": "a", "product": "mattermost", "timeout": "5 apples",
                                            "interval": "101y", "retryAfter": 5, "nodes": [{"name": "a", "url": "a"}]})",
                                        u"a.json"_s, &faults));
        return faults;
    };
    const std::vector<FileFault> english = faultsIn(u"en"_s);
    ASSERT_EQ(english.size(), 4U);
    for (const QString &language : {u"de"_s, u"es"_s, u"fr"_s, u"ja"_s}) {
        const std::vector<FileFault> faults = faultsIn(language);
        for (std::size_t i = 0; i < english.size(); ++i)
            EXPECT_NE(faults.at(i).message, english[i].message);
    }
}

TEST_F(LanguagesTest, ReasonsWhyAFileCannotBeReadAreTranslated)
{
    const QTemporaryDir place;
    const QString large = place.filePath(u"large"_s);
    const QString link = place.filePath(u"link"_s);
    ASSERT_TRUE(saveFile(large, QByteArray(2048, 'x')));
    ASSERT_TRUE(QFile::link(link, link));
    for (const QString &path : {place.filePath(u"missing"_s), place.path(), u"/dev/null"_s, large, link}) {
        QSet<QString> reasons;
        for (const QString &language : Languages::available()) {
            languages.setChoice(language);
            reasons << NamedFile::read(path, 1024).error().message;
        }
        EXPECT_EQ(reasons.size(), Languages::available().size()) << qPrintable(path);
    }
}

TEST_F(LanguagesTest, EachHasItsOwnPluralsNumbersAndDates)
{
    const std::vector<QStringList> rows{
        {u"de"_s, u"Deutsch"_s, u"1 Versuch)"_s, u"2 Versuche)"_s, u"4,5"_s, u"20.11."_s},
        {u"en"_s, u"English"_s, u"1 attempt)"_s, u"2 attempts)"_s, u"4.5"_s, u"2026-11-20"_s},
        {u"es"_s, u"Español"_s, u"1 intento)"_s, u"2 intentos)"_s, u"4,5"_s, u"20/11/"_s},
        {u"fr"_s, u"Français"_s, u"1 tentative)"_s, u"2 tentatives)"_s, u"4,5"_s, u"20/11/"_s},
        {u"ja"_s, u"日本語"_s, u"1回"_s, u"2回"_s, u"4.5"_s, u"2026/11/20"_s}};
    ASSERT_EQ(Languages::available().size(), std::ssize(rows));
    for (const QStringList &row : rows) {
        languages.setChoice(row[0]);
        EXPECT_EQ(Languages::nameOf(row[0]), row[1]);
        Reachability down;
        down.kind = Reachability::Kind::Down;
        QStringList texts;
        for (down.attempts = 1; down.attempts <= 2; ++down.attempts)
            texts << words::reach(down);
        texts << words::latency(4.5) << words::moment({QDate(2026, 11, 20), QTime(12, 0)}, {});
        for (int i = 0; i < texts.size(); ++i)
            EXPECT_THAT(texts[i].simplified().toStdString(), testing::HasSubstr(row[i + 2].toStdString()));
    }
    EXPECT_EQ(withoutMnemonic(u"開く(&O)…"_s), u"開く…"_s);
}

TEST_F(LanguagesTest, AClippedLabelIsNoticed)
{
    QWidget parent;
    QLabel label(u"Einstellungen"_s, &parent);
    parent.resize(300, 100);
    parent.show();
    EXPECT_EQ(clippedTexts(parent), QStringList());
    label.move(280, 0);
    EXPECT_EQ(clippedTexts(parent).size(), 1);
    label.setGeometry(0, 0, 20, 50);
    EXPECT_EQ(clippedTexts(parent).size(), 1);
}

TEST_F(LanguagesTest, NoLabelIsClippedOrTakesAMenusKeyInAnyLanguage)
{
    WholeWindow whole(theme, settings, 3);
    whole.makeBundle = [](const BundleOptions &options) { return std::make_unique<ScriptedBundle>(options); };
    whole.maker.breakDown(0);
    whole.run(std::chrono::minutes(3));
    for (const QString &language : Languages::available()) {
        SCOPED_TRACE(language.toStdString());
        languages.setChoice(language);
        MainWindow &shown = whole.open();
        for (const Page *page : shown.shell().pages()) {
            shown.shell().go({page->id(), whole.key, {0}});
            whole.settle();
            EXPECT_EQ(clippedTexts(shown), QStringList()) << qPrintable(page->id());
        }
        for (const QString &action : {u"new"_s, u"maintenance"_s, u"exportRecordingOf"_s, u"keys"_s, u"help"_s}) {
            shown.findChild<QAction *>(action)->trigger();
            whole.settle();
            const std::unique_ptr<QDialog> dialog(shown.findChild<QDialog *>());
            ASSERT_TRUE(dialog) << qPrintable(action);
            EXPECT_EQ(clippedTexts(*dialog), QStringList()) << qPrintable(action);
        }
        QSet<QKeySequence> keys;
        for (const QAction *menu : shown.menuBar()->actions())
            keys << QKeySequence::mnemonic(menu->text());
        EXPECT_EQ(keys.size(), shown.menuBar()->actions().size()) << "two menus share a key";
        keys << QKeySequence::mnemonic(QCoreApplication::translate("Application", "F&aults"));
        for (const QString &label : labelsIn(shown.shell()))
            EXPECT_FALSE(keys.contains(QKeySequence::mnemonic(label))) << "has a menu's key: " << qUtf8Printable(label);
    }
}

} // namespace
} // namespace rollcall::test
