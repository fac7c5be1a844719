// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/ClusterAlerts.h"
#include "cluster/ExtraSettings.h"
#include "demo/DemoCluster.h"
#include "live/setup/SetupFixture.h"
#include "platform/SavedFile.h"
#include "support/ScriptedPrompts.h"
#include "support/Settle.h"
#include "support/SshServer.h"
#include "trust/Agreements.h"
#include "ui/FileOpener.h"
#include "ui/MainWindow.h"
#include "ui/models/WatchedClusters.h"
#include "ui/setup/page/SetupRowView.h"
#include "ui/widgets/Fold.h"
#include "watch/Watches.h"

#include <QTest>

namespace rollcall {

using namespace Qt::StringLiterals;

/// The window over real watches of the built-in nodes, whose hosts are a real sshd with unknown keys.
class SetupPageTest : public SetupFixture
{
protected:
    void SetUp() override
    {
        SetupFixture::SetUp();
        if (IsSkipped() || HasFailure())
            return;
        ASSERT_TRUE(demo.start().ok());
        served = ClusterFile::parse(demo.clusterFile(), {}).value();
        QByteArray hosts = sshd.read(u"ssh.conf"_s).replace("Host bastion", "Host *");
        for (const QByteArray &host : {"127.0.0.2"_ba, "127.0.0.3"_ba, "127.0.0.4"_ba})
            hosts.prepend(QByteArray("Host " + host + "\nHostKeyAlias " + host + '\n'));
        sshd.write(u"ssh.conf"_s, hosts);
        means.sshProgram = sshd.wrapper();
        means.agreements = &agreements;
        clusters.sendAlerts({clock, *http, {&vault}, agreements, folder.path()});
        window.resize(1280, 800);
        window.show();
    }

    /// Opens the nodes with these further keys, as a file that somebody else wrote.
    void openFile(const QByteArray &keys = {})
    {
        ASSERT_TRUE(saveFile(
            path,
            R"({"schema": 1, "name": "chat", "timeout": "60s", )" + keys +
                R"("nodes": [{"name": "app1", "url": "http://127.0.0.2:8065"}, {"name": "app2", "url": "http://127.0.0.3:8065"}]})"));
        window.files().openCluster(path);
    }

    SetupRowView &row(const QString &id) { return *window.findChild<SetupRowView *>(id + u"Row"); }

    static QString textOf(const QWidget &part)
    {
        QStringList lines;
        for (const QLabel *label : part.findChildren<QLabel *>())
            lines << (label->isVisible() ? label->text() : QString());
        return lines.join(u' ');
    }

    static testing::AssertionResult says(const QWidget &part, const QString &words)
    {
        return testing::AssertionResult(test::waitFor([&] { return textOf(part).contains(words); }))
               << qPrintable(textOf(part));
    }

    testing::AssertionResult isDone(const QString &id)
    {
        return testing::AssertionResult(
                   test::waitFor([&] { return !row(id).form() && row(id).row().status == SetupRow::Status::Done; }))
               << qPrintable(textOf(row(id)));
    }

    void click(const QWidget &part, const QString &name = u"action"_s)
    {
        ++actions;
        auto *button = part.findChildren<QPushButton *>(name).value(0);
        ASSERT_TRUE(button && button->isVisible()) << qPrintable(name);
        button->click();
    }

    /// Into whatever has the focus.
    void write(const QByteArray &typed)
    {
        ++actions;
        auto *field = qobject_cast<QLineEdit *>(window.focusWidget());
        ASSERT_TRUE(field);
        field->selectAll();
        field->insert(QString::fromUtf8(typed));
    }

    void write(const QWidget &part, const QString &name, const QByteArray &typed)
    {
        auto *field = part.findChild<QLineEdit *>(name);
        for (const Fold *fold : part.findChildren<Fold *>()) {
            if (fold->isAncestorOf(field) && !fold->isOpen())
                fold->button()->click();
        }
        field->setFocus();
        write(typed);
    }

    void enter()
    {
        ++actions;
        QTest::keyClick(window.focusWidget(), Qt::Key_Return);
    }

    void takePicture(const QString &name)
    {
        if (const QString pattern = qEnvironmentVariable("SETUP_PICTURES"); !pattern.isEmpty()) {
            test::settle();
            EXPECT_TRUE(window.grab().save(pattern.arg(name)));
        }
    }

    QString count() const { return window.findChild<QPushButton *>(u"headerMore"_s)->text(); }
    ClusterFile saved() const { return ClusterFile::load(path).value(); }

    DemoCluster demo{DemoCluster::Options()};
    ClusterFile served;
    test::SshServer sshd;
    Agreements agreements;
    Watches watches{clock, *http, {&vault}, {}, &agreements};
    WatchedClusters clusters{watches};
    test::ScriptedPrompts prompts;
    MainWindow window{{.clusters = clusters,
                       .theme = theme,
                       .prompts = prompts,
                       .settings = settings,
                       .extraMenus = {},
                       .tryBuiltIn = {},
                       .secrets = &vault,
                       .setup = &means}};
    QString path = folder.filePath(u"chat.json"_s);
    int actions = 0; ///< presses of a button or of Enter, and filled fields
};

} // namespace rollcall
