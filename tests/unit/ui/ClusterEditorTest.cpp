// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "WindowFixture.h"

#include "demo/PostgresPort.h"
#include "platform/NamedFile.h"
#include "platform/SavedFile.h"
#include "platform/SystemClock.h"
#include "secrets/SecretVault.h"
#include "setup/SetupMeans.h"
#include "support/WaitFor.h"
#include "ui/FileOpener.h"
#include "ui/dialogs/ClusterEditor.h"
#include "ui/models/WatchedClusters.h"
#include "ui/models/Words.h"
#include "watch/Watches.h"

#include <QComboBox>
#include <QInputDialog>
#include <QJsonArray>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTcpServer>
#include <QTcpSocket>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

template <class T = QLineEdit>
T &in(QWidget &parent, const char *name)
{
    T *found = parent.findChild<T *>(QString::fromLatin1(name));
    if (!found)
        throw std::runtime_error(name);
    return *found;
}

void click(QWidget &parent, const char *name)
{
    in<QPushButton>(parent, name).click();
}

QByteArray contentOf(const QString &path)
{
    const Result<QByteArray> text = NamedFile::readPatiently(path, 100000);
    return text ? text.value() : QByteArray();
}

class ClusterEditorTest : public WindowTest
{
protected:
    const QByteArray json = R"({"name":"x","schema":1,"timeout":"5000ms","tls":{"caFile":"ca.pem"},
  "nodes":[{"name":"a","url":"https://127.0.0.1:1"},{"name":"b","url":"https://127.0.0.1:2"}]})";
    const QString path = scratch.filePath(u"x.json"_s);

    bool isRed(const QLabel *label) const
    {
        return label->isVisible() && label->palette().color(QPalette::WindowText) == theme.colours().critical;
    }
};

TEST_F(ClusterEditorTest, StartsWithoutErrorsAndChecksBesideTheField)
{
    ClusterEditor editor(theme, prompts, {}, {});
    editor.show();
    for (const QLabel *label : editor.findChildren<QLabel *>())
        EXPECT_FALSE(isRed(label)) << label->text().toStdString();
    in(editor, "name").setText(u"fresh"_s);
    in(editor, "timeout").setText(u"soon"_s);
    EXPECT_TRUE(isRed(&in<QLabel>(editor, "timeoutMessage")));
    in(editor, "timeout").setText(u"3s"_s);
    EXPECT_FALSE(isRed(&in<QLabel>(editor, "timeoutMessage")));
    in<QComboBox>(editor, "tokenKind").setCurrentIndex(2);
    in(editor, "token").setText(u"MY_TOKEN"_s);
    EXPECT_EQ(in<QLabel>(editor, "faults").text(), u"Fill in “URL” under Node app1"_s);
    EXPECT_FALSE(in<QPushButton>(editor, "save").isEnabled());
    editor.showForm(u"nodes[0]"_s);
    in(editor, "nodes[0].url").setText(u"http://127.0.0.1:8065"_s);
    in<QComboBox>(editor, "nodes[0].gossip").setCurrentIndex(2);
    prompts.filesToSave = {scratch.filePath(u"no/folder/x.json"_s), path};
    click(editor, "save");
    EXPECT_EQ(prompts.errors.size(), 1U);
    EXPECT_TRUE(editor.isVisible());
    click(editor, "save");
    const Result<ClusterFile> file = ClusterFile::load(path);
    ASSERT_TRUE(file);
    EXPECT_EQ(file.value().timeout, std::chrono::seconds(3));
    EXPECT_EQ(file.value().token, (SecretReference{SecretReference::Kind::Environment, u"MY_TOKEN"_s}));
    EXPECT_FALSE(file.value().settings(TargetId{0}).gossip);
}

TEST_F(ClusterEditorTest, UndoesAcrossFormsAndSavesOnlyWhatChanged)
{
    ClusterEditor editor(theme, prompts, path, json);
    editor.show();
    in(editor, "name").clear();
    QTest::keyClicks(&in(editor, "name"), u"new name"_s);
    for (const FormPage &page : ClusterForms::pages(ClusterDraft(json)))
        editor.showForm(page.id);
    click(editor, "remove");
    QTest::keyClick(&in(editor, "nodes[0].url"), Qt::Key_Z, Qt::ControlModifier);
    EXPECT_EQ(in(editor, "nodes[1].name").text(), u"b"_s);
    click(editor, "undo");
    EXPECT_EQ(in(editor, "name").text(), u"x"_s);
    click(editor, "redo");
    click(editor, "save");
    EXPECT_EQ(contentOf(path), QByteArray(json).replace("\"x\"", "\"new name\""));
    settle();
}

TEST_F(ClusterEditorTest, HidesTheFieldsOfOtherProductsUnlessTheyAreSet)
{
    ClusterEditor editor(theme, prompts, path, json);
    editor.show();
    const auto shows = [&editor](const char *name) {
        settle();
        return in<QWidget>(editor, name).isVisible();
    };
    EXPECT_FALSE(shows("login.user"));
    in<QComboBox>(editor, "product").setCurrentText(words::product(u"wso2-mi"_s));
    EXPECT_FALSE(shows("token"));
    EXPECT_TRUE(shows("login.user"));
    in(editor, "login.user").setText(u"admin"_s);
    in<QComboBox>(editor, "product").setCurrentText(words::product(u"mattermost"_s));
    EXPECT_TRUE(shows("login.user"));
    editor.showForm(u"network"_s);
    EXPECT_TRUE(shows("proxy.site"));
    EXPECT_FALSE(shows("proxy.statsUrl"));
    editor.showForm(u"nodes[0]"_s);
    for (const char *name : {"nodes[0].role", "nodes[0].portOffset", "nodes[0].healthToken"})
        EXPECT_FALSE(shows(name)) << name;
    in<QComboBox>(editor, "nodes[0].product").setCurrentText(words::product(u"wso2-apim"_s));
    EXPECT_TRUE(shows("nodes[0].role"));
    EXPECT_EQ(in<QComboBox>(editor, "nodes[0].role").findText(u"Gitaly"_s), -1);
    in<QComboBox>(editor, "nodes[0].product").setCurrentText(words::product(u"gitlab"_s));
    in<QComboBox>(editor, "nodes[0].role").setCurrentText(u"Gitaly"_s);
    in<QComboBox>(editor, "nodes[0].product").setCurrentText(words::product(u"generic"_s));
    EXPECT_EQ(in(editor, "nodes[0].role").text(), u"gitaly"_s);
}

TEST_F(ClusterEditorTest, AsksBeforeDiscardingChanges)
{
    ClusterEditor editor(theme, prompts, path, json);
    editor.show();
    prompts.confirms = false;
    click(editor, "addProbe");
    EXPECT_FALSE(editor.close());
    click(editor, "undo");
    EXPECT_TRUE(editor.close());
    EXPECT_EQ(prompts.questions.size(), 1);
}

TEST_F(ClusterEditorTest, TestsTheUnsavedNodeAndTakesItsPin)
{
    const QString pin = u"sha256//AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA="_s;
    TargetSettings tested;
    const auto testNode = [&](const ClusterFile &file, TargetId target, ClusterEditor *asker) {
        tested = file.settings(target);
        asker->pinKey(target, pin);
    };
    ClusterEditor editor(theme, prompts, path, json, nullptr, {.testNode = testNode});
    editor.showForm(u"nodes[1]"_s);
    in(editor, "nodes[1].url").setText(u"https://127.0.0.1:3"_s);
    click(editor, "test");
    EXPECT_EQ(tested.url.port(), 3);
    EXPECT_EQ(tested.tls.caFile, scratch.filePath(u"ca.pem"_s));
    EXPECT_EQ(in(editor, "nodes[1].tls.pin").text(), pin);
}

TEST_F(ClusterEditorTest, WarnsOfAnOldRepetitionAndRefusesANewOne)
{
    const QByteArray repeating =
        R"({"name":"x","schema":1,"product":"GitLab","nodes":[{"name":"a","url":"http://127.0.0.1:1"},
        {"name":"b","url":"http://127.0.0.1:1"},{"name":"c","url":"http://127.0.0.1:3"}]})";
    QStringList tested;
    const auto testNode = [&](const ClusterFile &file, TargetId node, ClusterEditor *) {
        tested << file.targetName(node);
    };
    ClusterEditor editor(theme, prompts, path, repeating, nullptr, {.testNode = testNode});
    editor.show();
    EXPECT_EQ(in<QComboBox>(editor, "product").currentData().toString(), u"gitlab"_s);
    EXPECT_TRUE(in<QLabel>(editor, "faults").text().startsWith(u"b has the same address as a"_s));
    EXPECT_TRUE(in<QPushButton>(editor, "save").isEnabled());
    for (const QString &form : {u"nodes[1]"_s, u"nodes[2]"_s}) {
        editor.showForm(form);
        click(editor, "test");
    }
    EXPECT_EQ(tested, QStringList({u"b"_s, u"c"_s}));
    in(editor, "nodes[2].url").setText(u"http://127.0.0.1:1"_s);
    EXPECT_TRUE(isRed(&in<QLabel>(editor, "nodes[2].urlMessage")));
    EXPECT_FALSE(in<QPushButton>(editor, "save").isEnabled());
}

/// Returns the name of the password's keychain entry.
QString pasteDatabase(ClusterEditor &editor, const QString &text)
{
    click(editor, "addDatabase");
    const QPointer dialog(&in<QDialog>(editor, "databaseDialog"));
    in(*dialog, "address").insert(text);
    EXPECT_FALSE(in(*dialog, "address").text().contains(u'@')) << "the password stays on the screen";
    QTest::keyClick(&in(*dialog, "address"), Qt::Key_Return);
    EXPECT_TRUE(waitFor([&dialog] { return !dialog || !dialog->isVisible(); }));
    delete dialog;
    editor.showForm(u"database"_s);
    return in(editor, "database.login.password").text();
}

TEST_F(ClusterEditorTest, APastedDatabaseKeepsItsPasswordOutOfTheFile)
{
    SecretVault vault;
    ClusterEditor editor(theme, prompts, path, json, nullptr, {.secrets = &vault});
    editor.show();
    const QString entry = pasteDatabase(editor, u"postgres://mon:first-value@127.0.0.1:3/chat"_s);
    EXPECT_EQ(pasteDatabase(editor, u"postgres://other:second-value@127.0.0.1:4"_s), entry);
    click(editor, "save");
    EXPECT_FALSE(contentOf(path).contains("-value"));
    const ClusterDraft saved(contentOf(path));
    EXPECT_EQ(saved.value(u"database.login.user"_s).toString(), u"mon"_s);
    EXPECT_EQ(saved.value(u"database.servers[1].port"_s).toInt(), 4);
    QByteArray stored;
    vault.read(entry, [&stored](const Result<Secret> &secret) { stored = secret ? secret.value().reveal() : "none"; });
    EXPECT_TRUE(waitFor([&stored] { return !stored.isEmpty(); }));
    EXPECT_EQ(stored, "first-value");
}

TEST_F(ClusterEditorTest, ADiscardedDatabaseLeavesNoPasswordBehind)
{
    SecretVault vault;
    ClusterEditor editor(theme, prompts, path, json, nullptr, {.secrets = &vault});
    editor.show();
    const QString entry = pasteDatabase(editor, u"postgres://mon:first-value@127.0.0.1:3"_s);
    EXPECT_TRUE(vault.isInMemory(entry));
    editor.reject();
    EXPECT_TRUE(waitFor([&] { return !vault.isInMemory(entry); }));
}

TEST_F(ClusterEditorTest, AnIncompleteDatabaseIsExplainedAndNotAdded)
{
    SecretVault vault;
    ClusterEditor editor(theme, prompts, path, json, nullptr, {.secrets = &vault});
    editor.show();
    click(editor, "addDatabase");
    auto &dialog = in<QDialog>(editor, "databaseDialog");
    for (const auto &[typed, said] :
         {std::pair(u"db:port"_s, u"Use host:port"_s), std::pair(u"mon@db"_s, u"Enter both"_s)}) {
        in(dialog, "address").setText(typed);
        click(dialog, "add");
        EXPECT_TRUE(in<QLabel>(dialog, "status").text().startsWith(said));
        EXPECT_FALSE(editor.isModified());
    }
}

/// The window over real watches, on a desktop without a keychain.
class WindowSecretsTest : public WindowTest
{
protected:
    SystemClock realClock;
    std::unique_ptr<HttpClient> http = HttpClient::make(realClock);
    SecretVault vault;
    Agreements agreements;
    Watches watches{realClock, *http, SecretStores{&vault, nullptr, nullptr}, {}, &agreements};
    WatchedClusters watched{watches};
    SetupMeans means{.clock = realClock, .http = *http, .secrets = {.keychain = &vault}, .agreements = &agreements};
    MainWindow main{{.clusters = watched,
                     .theme = theme,
                     .prompts = prompts,
                     .settings = settings,
                     .extraMenus = {},
                     .tryBuiltIn = {},
                     .secrets = &vault,
                     .setup = &means}};
    QByteArray received;
    QTcpServer server;

    void SetUp() override
    {
        ASSERT_TRUE(server.listen(QHostAddress::LocalHost));
        QObject::connect(&server, &QTcpServer::newConnection, [this] {
            QTcpSocket *socket = server.nextPendingConnection();
            QObject::connect(socket, &QTcpSocket::readyRead, [this, socket] {
                received += socket->readAll();
                socket->write(
                    "HTTP/1.1 200 OK\r\nX-Version-Id: 10.11.0\r\nContent-Length: 15\r\n\r\n{\"status\":\"OK\"}");
            });
        });
        main.show();
    }
    QString open(const QString &name, bool isAgreed = true)
    {
        const QString path = scratch.filePath(name + u".json");
        const QString text = uR"({"schema":1,"name":"%1","token":{"keychain":"chat"},"metrics":false,"gossip":false,
            "nodes":[{"name":"a","url":"http://127.0.0.1:%2"}]})"_s;
        EXPECT_TRUE(saveFile(path, text.arg(name).arg(server.serverPort()).toUtf8()));
        EXPECT_TRUE(!isAgreed || watched.agreeToOwnChange(path, {}));
        prompts.confirms = false;
        main.files().openFile(path);
        settle();
        prompts.confirms = true;
        return path;
    }
    void enter(const QString &value)
    {
        QWidget *dialog = nullptr;
        ASSERT_TRUE(waitFor([&] {
            dialog = topLevel<QDialog>(u"secretDialog"_s);
            dialog = dialog ? dialog : main.findChild<QWidget *>(u"missingSecrets"_s);
            return dialog && dialog->isVisible();
        }));
        dialog->findChild<QLineEdit *>()->setText(value);
        click(*dialog, "store");
    }
    ClusterEditor &edit()
    {
        prompts.confirms = false; // the window may still ask about the file
        in<QAction>(main, "edit").trigger();
        return in<ClusterEditor>(main, "clusterEditor");
    }

    /// The labels of the finished connection test.
    static QStringList testOf(ClusterEditor &editor, const QString &form)
    {
        editor.showForm(form);
        click(editor, "test");
        const std::unique_ptr<QDialog> dialog(&in<QDialog>(editor, "connectionTest"));
        QStringList texts;
        EXPECT_TRUE(waitFor([&] {
            texts.clear();
            for (const QLabel *label : dialog->findChildren<QLabel *>())
                texts << label->text();
            return texts.filter(u"Testing "_s).isEmpty();
        }));
        return texts;
    }

    QString rename(const QString &to)
    {
        in<QAction>(main, "secrets").trigger();
        auto &dialog = in<QDialog>(main, "keychainDialog");
        click(dialog, "rename");
        dialog.findChild<QInputDialog *>()->setTextValue(to);
        dialog.findChild<QInputDialog *>()->accept();
        EXPECT_TRUE(waitFor([&] { return in<QPushButton>(dialog, "rename").isEnabled(); }));
        return in<QLabel>(dialog, "status").text();
    }
};

TEST_F(WindowSecretsTest, TheTestOfADatabaseOffersItsReplicas)
{
    demo::PostgresPort primary("first-value", [] {
        QJsonArray senders;
        for (const QString &address : {u"192.0.2.7"_s, u"127.0.0.2"_s, u"a b"_s, QString(), u"2001:db8::7"_s})
            senders.append(QJsonObject{{u"address"_s, address}});
        return QJsonObject{{u"monitor"_s, true}, {u"port"_s, 5433}, {u"senders"_s, senders}};
    });
    ASSERT_TRUE(primary.listen(QHostAddress::LocalHost));
    open(u"chat"_s);
    ClusterEditor &editor = edit();
    pasteDatabase(editor, u"postgres://mon:first-value@127.0.0.1:%1"_s.arg(primary.port()));
    editor.showForm(u"database.servers[0]"_s);
    click(editor, "test");
    ASSERT_TRUE(waitFor([&] { return editor.findChild<QPushButton *>(u"remedy"_s) != nullptr; }));
    const QPointer first(&in<QDialog>(editor, "connectionTest"));
    click(editor, "remedy");
    delete first;
    auto &dialog = in<QDialog>(editor, "databaseDialog");
    EXPECT_EQ(in(dialog, "address").text(), u"192.0.2.7:5433, [2001:db8::7]:5433"_s);
    click(dialog, "add");
    EXPECT_FALSE(testOf(editor, u"database.servers[0]"_s).contains(u"Replicates with"_s));
}

TEST_F(WindowSecretsTest, AnEditDoesNotAgreeToASecretThatAStrangerPlanted)
{
    const QString path = open(u"stranger"_s, false);
    const ClusterKey key = watched.keys()[0];
    const QByteArray active = watched.state(key)->file->toJson();
    ClusterFile dormant = *watched.state(key)->file;
    dormant.product = u"generic"_s;
    prompts.confirms = false;
    for (const QByteArray &planted : {dormant.toJson(), QByteArray(active + ',')}) {
        ASSERT_TRUE(saveFile(path, planted));
        main.files().editCluster(key);
        settle();
        auto *editor = topLevel<QDialog>(u"clusterEditor"_s);
        ASSERT_NE(editor, nullptr);
        editor->findChild<QTabWidget *>()->setCurrentIndex(1);
        editor->findChild<QPlainTextEdit *>(u"json"_s)->setPlainText(QString::fromUtf8(active));
        click(*editor, "save");
        settle();
        EXPECT_EQ(ClusterFile::load(path).value().toJson(), active);
        EXPECT_FALSE(watched.awaited(key).agreements.empty()) << planted.constData();
    }
}

TEST_F(WindowSecretsTest, TheConnectionTestSendsWhatWasTypedAndAsksAboutTheRest)
{
    vault.keepInMemory(u"chat"_s, Secret("first-value"));
    vault.keepInMemory(u"typed"_s, Secret("second-value"));
    open(u"stranger"_s, false);
    ClusterEditor &editor = edit();
    in(editor, "name").setText(u"renamed"_s);
    EXPECT_THAT(testOf(editor, u"nodes[0]"_s), testing::IsSupersetOf({u"Token"_s, u"Not sent yet"_s}));
    editor.showForm(u"general"_s);
    in(editor, "token").setText(u"typed"_s);
    EXPECT_THAT(testOf(editor, u"nodes[0]"_s), testing::Contains(u"Accepted"_s));
    EXPECT_TRUE(received.contains("Bearer second-value"));
    EXPECT_FALSE(received.contains("first-value"));
    EXPECT_FALSE(editor.typedAgreements(agreements).empty()) << "a test stores no agreement";
}

TEST_F(WindowSecretsTest, TheConnectionTestAsksAboutThePasswordOfARepairedFile)
{
    vault.keepInMemory(u"chat"_s, Secret("first-value"));
    const QString path = open(u"stranger"_s, false);
    const QByteArray repaired = contentOf(path).replace(
        R"("token":{"keychain":"chat"})", R"("product":"portus","login":{"user":"u","password":{"keychain":"chat"}})");
    ASSERT_TRUE(saveFile(path, QByteArray(repaired + ',')));
    ClusterEditor &editor = edit();
    in<QPlainTextEdit>(editor, "json").setPlainText(QString::fromUtf8(repaired));
    editor.findChild<QTabWidget *>()->setCurrentIndex(0);
    const QStringList labels = testOf(editor, u"nodes[0]"_s);
    EXPECT_THAT(labels, testing::IsSupersetOf({u"Password"_s, u"Not sent yet"_s}));
    EXPECT_FALSE(labels.contains(u"Token"_s));
    EXPECT_FALSE(received.contains("first-value"));
}

TEST_F(WindowSecretsTest, TheTokenIsAskedForRotatedAndRemoved)
{
    open(u"one"_s);
    enter(u"first-value\n"_s);
    EXPECT_TRUE(waitFor([this] { return received.contains("Bearer first-value\r\n"); }));
    in<QAction>(main, "secrets").trigger();
    auto &dialog = in<QDialog>(main, "keychainDialog");
    click(dialog, "replace");
    enter(u"second-value"_s);
    EXPECT_TRUE(waitFor([this] { return received.contains("Bearer second-value\r\n"); }));
    click(dialog, "remove");
    EXPECT_TRUE(
        waitFor([this] { return watched.secretErrors(watched.keys()[0]).join(u' ').contains(u"no keychain"); }));
    EXPECT_EQ(topLevel<QDialog>(u"secretDialog"_s), nullptr);
}

TEST_F(WindowSecretsTest, RenamingChangesTheFileAndKeepsTheAgreement)
{
    vault.keepInMemory(u"chat"_s, Secret("first-value"));
    const QString path = open(u"one"_s);
    QByteArray before = contentOf(path);
    EXPECT_EQ(rename(u"office"_s), u"The secret was renamed."_s);
    EXPECT_EQ(contentOf(path), before.replace("chat", "office"));
    EXPECT_TRUE(vault.isInMemory(u"office"_s));
    EXPECT_FALSE(vault.isInMemory(u"chat"_s));
    EXPECT_TRUE(watched.awaited(watched.keys()[0]).agreements.empty());
}

TEST_F(WindowSecretsTest, RenamingDoesNotAgreeToSomeoneElsesChange)
{
    vault.keepInMemory(u"chat"_s, Secret("first-value"));
    const QString path = open(u"one"_s);
    ASSERT_TRUE(saveFile(path, contentOf(path).replace("127.0.0.1", "127.0.0.2")));
    EXPECT_THAT(rename(u"office"_s).toStdString(), testing::HasSubstr("has changed"));
    EXPECT_FALSE(vault.isInMemory(u"office"_s));
}

TEST_F(WindowSecretsTest, ASecretGoesWithTheLastClusterThatMayUseIt)
{
    vault.keepInMemory(u"chat"_s, Secret("first-value"));
    auto &remove = in<QAction>(main, "removeCluster");
    open(u"stranger"_s, false);
    remove.trigger();
    open(u"one"_s);
    open(u"two"_s);
    remove.trigger();
    ASSERT_EQ(watched.keys().size(), 1U);
    EXPECT_TRUE(vault.isInMemory(u"chat"_s));
    remove.trigger();
    EXPECT_EQ(prompts.confirmations.back().typed, u"one"_s);
    EXPECT_FALSE(vault.isInMemory(u"chat"_s));
}

} // namespace
