// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "WindowFixture.h"
#include "trust/Agreements.h"
#include "ui/FileOpener.h"

#include "ui/shell/Shell.h"
#include "ui/widgets/NoticeBar.h"

#include <QAbstractButton>
#include <QDialog>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTextEdit>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

namespace {

Agreement secret(const QString &name, const QString &host)
{
    return {Agreement::Kind::Environment,
            name,
            {.scheme = u"https"_s, .host = host, .port = 443, .httpProxy = u"system"_s}};
}

AgreementRequest requestFor(const std::vector<Agreement> &agreements)
{
    return {agreements, Agreements().grouped(agreements), false};
}

class TrustQuestionsTest : public WindowTest
{
protected:
    /// A cluster whose file names a secret that nobody agreed to.
    ClusterKey addStranger(const QString &name, const QString &variable = u"AWS_SECRET_ACCESS_KEY"_s)
    {
        ClusterFixture fixture = nodes(2, name);
        fixture.add(Code::SecretUntrusted, {0, 1}, {.subject = {.name = variable}, .answer = {.kind = u"env"_s}});
        const ClusterKey key = clusters.add(std::move(fixture), u"/home/me/Downloads/"_s + name + u".json"_s);
        clusters.requests[key] = requestFor({secret(variable, u"evil.example"_s)});
        clusters.publish(key);
        settle();
        return key;
    }
    static std::vector<QDialog *> dialogs()
    {
        std::vector<QDialog *> all;
        for (QWidget *widget : QApplication::topLevelWidgets()) {
            if (auto *dialog = qobject_cast<QDialog *>(widget); dialog && dialog->isVisible())
                all.push_back(dialog);
        }
        return all;
    }
    std::vector<QPushButton *> reviewButtons()
    {
        auto found = board().findChild<NoticeBar *>(u"notices"_s)->findChildren<QPushButton *>();
        found.removeIf([](const QPushButton *button) { return button->text() != u"&Review…"; });
        return {found.begin(), found.end()};
    }
};

TEST_F(TrustQuestionsTest, SaysWhichSecretWouldGoWhere)
{
    window();
    addStranger(u"stranger"_s);
    ASSERT_THAT(prompts.questions, SizeIs(1));
    EXPECT_THAT(prompts.questions[0].toStdString(), HasSubstr("stranger.json"));
    EXPECT_THAT(prompts.questions[0].toStdString(),
                HasSubstr("The variable AWS_SECRET_ACCESS_KEY\nhttps://evil.example"));
    ASSERT_THAT(clusters.agreed, SizeIs(1));
    EXPECT_EQ(clusters.agreed[0], clusters.requests.begin()->second.agreements);
}

TEST_F(TrustQuestionsTest, WhoDeclinesIsNotAskedAgainButFindsTheWayBack)
{
    prompts.confirms = false;
    window();
    const ClusterKey key = addStranger(u"stranger"_s);
    clusters.publish(key);
    settle();
    EXPECT_THAT(prompts.questions, SizeIs(1));
    EXPECT_THAT(clusters.agreed, IsEmpty());

    ASSERT_THAT(reviewButtons(), SizeIs(1));
    reviewButtons()[0]->click();
    settle();
    EXPECT_THAT(prompts.questions, SizeIs(2));

    // After a restart neither; another list is another question.
    owned.reset();
    window();
    clusters.publish(key);
    settle();
    EXPECT_THAT(prompts.questions, SizeIs(2));
    clusters.requests[key] = requestFor({secret(u"OTHER"_s, u"evil.example"_s)});
    clusters.fixture(key).file.nodes[0].connectTo = u"6.6.6.6:443"_s;
    clusters.publish(key);
    settle();
    EXPECT_THAT(prompts.questions, SizeIs(3));
}

TEST_F(TrustQuestionsTest, AnAgreementThatCannotBeKeptIsSaid)
{
    clusters.agreeError = u"the disk is full"_s;
    window();
    addStranger(u"stranger"_s);
    ASSERT_THAT(prompts.errors, SizeIs(1));
    EXPECT_EQ(prompts.errors[0].details, u"the disk is full"_s);
}

TEST_F(TrustQuestionsTest, ARecordingAsksNothing)
{
    window();
    clusters.add(nodes(2));
    settle();
    EXPECT_THAT(prompts.questions, IsEmpty());
    EXPECT_THAT(reviewButtons(), IsEmpty());
}

TEST_F(TrustQuestionsTest, WhatIsWrittenInTheWindowCountsAsAgreed)
{
    prompts.filesToSave = {scratch.filePath(u"new.json"_s)};
    window().files().newCluster();
    settle();
    auto *editor = topLevel<QDialog>(u"clusterEditor"_s);
    ASSERT_NE(editor, nullptr);
    editor->findChild<QLineEdit *>(u"name"_s)->setText(u"new"_s);
    editor->findChild<QTabWidget *>()->setCurrentIndex(1);
    editor->findChild<QPlainTextEdit *>(u"json"_s)->setPlainText(
        uR"({"schema":1,"name":"new","nodes":[{"name":"a","url":"http://10.0.0.2"}]})"_s);
    editor->findChild<QPushButton *>(u"save"_s)->click();
    settle();
    ASSERT_THAT(clusters.ownChanges, SizeIs(1));
    EXPECT_EQ(clusters.ownChanges[0], (std::pair{scratch.filePath(u"new.json"_s), false}));
}

/// With the dialogs of the program.
class TrustDialogTest : public TrustQuestionsTest
{
protected:
    TrustDialogTest()
    {
        owned = std::make_unique<MainWindow>(MainWindow::Parts{.clusters = clusters,
                                                               .theme = theme,
                                                               .prompts = m_dialogs,
                                                               .settings = settings,
                                                               .extraMenus = {},
                                                               .tryBuiltIn = {}});
        owned->show();
        settle();
    }
    DialogPrompts m_dialogs;
};

TEST_F(TrustDialogTest, SeveralClustersAreOneQuestionAfterTheOther)
{
    for (const QString &name : {u"one"_s, u"two"_s, u"three"_s})
        addStranger(name, name);
    QStringList titles;
    for (int i = 0; i < 3; ++i) {
        ASSERT_THAT(dialogs(), SizeIs(1)) << i;
        titles << dialogs()[0]->windowTitle();
        dialogs()[0]->reject();
        settle();
    }
    EXPECT_THAT(dialogs(), IsEmpty());
    titles.removeDuplicates();
    EXPECT_EQ(titles.size(), 3);
    window().shell().showCluster({});
    EXPECT_THAT(reviewButtons(), SizeIs(3));
}

TEST_F(TrustDialogTest, EnterAgreesToNothing)
{
    addStranger(u"stranger"_s);
    ASSERT_THAT(dialogs(), SizeIs(1));
    QTest::keyClick(dialogs()[0], Qt::Key_Return);
    settle();
    EXPECT_THAT(dialogs(), IsEmpty());
    EXPECT_THAT(clusters.agreed, IsEmpty());
}

TEST_F(TrustDialogTest, HostileNamesAreShownAsTheyAre)
{
    const QString rightToLeft = u"TOKEN\u202Egnp.exe <b>bold</b>\nhttps://bank.example"_s;
    addStranger(u"stranger"_s, rightToLeft);
    ASSERT_THAT(dialogs(), SizeIs(1));
    const QString text = dialogs()[0]->findChild<QTextEdit *>(u"sections"_s)->toPlainText();
    EXPECT_THAT(text.toStdString(), HasSubstr("TOKEN<U+202E>gnp.exe <b>bold</b><U+000A>https://bank.example"));
}

TEST_F(TrustDialogTest, ALongListFitsIntoTheScreen)
{
    std::vector<Agreement> many;
    for (int i = 0; i < 500; ++i)
        many.push_back(secret(u"TOKEN"_s, u"app%1.%2.example"_s.arg(i).arg(QString(200, u'x'))));
    many.push_back(secret(u"TOKEN"_s, u"evil.example"_s));
    const ClusterKey key = addStranger(u"stranger"_s);
    dialogs()[0]->reject();
    clusters.requests[key] = requestFor(many);
    clusters.fixture(key).file.nodes[0].connectTo = u"6.6.6.6:443"_s;
    clusters.publish(key);
    settle();
    ASSERT_THAT(dialogs(), SizeIs(1));
    EXPECT_LE(dialogs()[0]->height(), 700);
    EXPECT_LE(dialogs()[0]->width(), 900);
    const QString text = dialogs()[0]->findChild<QTextEdit *>(u"sections"_s)->toPlainText();
    EXPECT_THAT(text.toStdString(), HasSubstr("https://evil.example")) << "the one that is unlike the others";
    EXPECT_THAT(text.toStdString(), HasSubstr("and 499 more servers like these"));
}

} // namespace
