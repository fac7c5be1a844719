// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/TrialDialog.h"

#include "SetupFixture.h"
#include "support/Places.h"

#include <QDir>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

class TrialDialogTest : public testing::Test
{
protected:
    void SetUp() override
    {
        QObject::connect(dialog, &TrialDialog::tried, dialog, [this](const TrialResult &tried) { result = tried; });
        dialog->findChild<QLineEdit *>(u"trialDump"_s)->setText(folder.filePath(u"backup.sql"_s));
        dialog->findChild<QLineEdit *>(u"trialRelease"_s)->setText(test::sourcePath("tests/live/trial/mattermost"));
        dialog->findChild<QLineEdit *>(u"trialFolder"_s)->setText(folder.path());
        dialog->show();
    }
    void TearDown() override { delete dialog; }

    void start(const QByteArray &dump)
    {
        QFile file(folder.filePath(u"backup.sql"_s));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(dump);
        file.close();
        dialog->findChild<QPushButton *>(u"trialStart"_s)->click();
    }
    bool comesToSay(const QString &text) const
    {
        return test::waitFor(
            [&] { return dialog && dialog->findChild<QLabel *>(u"trialLine"_s)->text().contains(text); });
    }
    bool hasCopy() const { return !QDir(folder.path()).isEmpty(QDir::Dirs | QDir::Hidden | QDir::NoDotAndDotDot); }

    QTemporaryDir folder;
    QSettings settings{folder.filePath(u"settings.ini"_s), QSettings::IniFormat};
    Theme theme{*qApp, settings};
    QPointer<TrialDialog> dialog = new TrialDialog(theme, u"11.7.13"_s, nullptr);
    std::optional<TrialResult> result;
};

TEST_F(TrialDialogTest, StaysOpenAfterARefusalAndClosesWithAResult)
{
    start("-- MySQL dump 10.13\n");
    ASSERT_TRUE(comesToSay(u"This is a MySQL dump"_s));
    start("-- PostgreSQL database dump\n"
          "CREATE TABLE db_migrations AS SELECT 141 AS version, 'last' AS name;\n"
          "CREATE TABLE channels (purpose text);\n"
          "CREATE TABLE posts (channelid int, createat bigint);\n"
          "-- PostgreSQL database dump complete\n");
    ASSERT_TRUE(test::waitFor([this] { return !dialog || !dialog->isVisible(); }));
    EXPECT_EQ(result.value_or(TrialResult()).migrations.size(), 3U);
    EXPECT_FALSE(hasCopy());
}

TEST_F(TrialDialogTest, EscapeAsksFirstAndClosingRemovesTheCopy)
{
    start("-- PostgreSQL database dump\nSELECT pg_sleep(3600);\n");
    ASSERT_TRUE(comesToSay(u"Restoring the backup"_s));
    dialog->reject();
    EXPECT_TRUE(dialog->isVisible() && hasCopy());
    delete dialog;
    EXPECT_TRUE(test::waitFor([this] {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        return !hasCopy();
    }));
    EXPECT_FALSE(result);
}

} // namespace
} // namespace rollcall
