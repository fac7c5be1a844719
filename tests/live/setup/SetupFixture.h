// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "live/gossip/Namespace.h"
#include "platform/SystemClock.h"
#include "secrets/SecretVault.h"
#include "support/WaitFor.h"
#include "ui/setup/SetupDialog.h"

#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QSettings>
#include <QTemporaryDir>
#include <QTextEdit>
#include <gmock/gmock.h>

namespace rollcall {

/// The setup dialog with the real engine, in a network of its own, where the products' usual ports are free.
class SetupFixture : public testing::Test
{
protected:
    void SetUp() override
    {
        ASSERT_EQ(network.fault().toStdString(), "");
        if (!network.refusal().isEmpty())
            GTEST_SKIP() << qPrintable(network.refusal());
        means.sshConfiguration.clear();
    }
    void TearDown() override { delete dialog; }

    void open()
    {
        delete dialog;
        dialog = setup = new SetupDialog(theme, means, vault, folder.path());
        QObject::connect(setup, &SetupDialog::saved, setup, [this](const QString &path) { savedPath = path; });
        dialog->show();
    }
    void open(const QString &text)
    {
        open();
        paste(text);
    }
    void paste(const QString &text)
    {
        setup->enter(text);
        if (usable<QWidget>("understood"))
            press("find");
        settle();
    }
    void settle()
    {
        EXPECT_TRUE(test::waitFor([this] { return !setup || !found().isBusy(); }));
    }
    Discovery &found() { return setup->discovery(); }

    /// Null unless the user can see and use it.
    template <class Widget>
    Widget *usable(const char *name)
    {
        for (Widget *widget : dialog->findChildren<Widget *>(QLatin1StringView(name))) {
            if (widget->isVisible() && widget->isEnabled())
                return widget;
        }
        return nullptr;
    }
    void press(const char *name)
    {
        ASSERT_TRUE(usable<QAbstractButton>(name)) << name << " in\n" << text();
        usable<QAbstractButton>(name)->click();
        settle();
    }
    void type(const char *name, const QByteArray &value)
    {
        ASSERT_TRUE(usable<QLineEdit>(name)) << name << " in\n" << text();
        usable<QLineEdit>(name)->setText(QString::fromUtf8(value));
    }
    std::string text()
    {
        QStringList lines;
        for (const QLabel *label : dialog->findChildren<QLabel *>()) {
            if (label->isVisible())
                lines += label->text();
        }
        for (const QTextEdit *command : dialog->findChildren<QTextEdit *>(QStringLiteral("command"))) {
            if (command->isVisible())
                lines += command->toPlainText().simplified();
        }
        return lines.join(u'\n').toStdString();
    }
    bool comes(const char *words)
    {
        return test::waitFor([&] { return text().find(words) != std::string::npos; });
    }
    ClusterFile save()
    {
        press("next");
        EXPECT_TRUE(test::waitFor([this] { return HasFailure() || !savedPath.isEmpty(); }));
        const Result<ClusterFile> file = ClusterFile::load(savedPath);
        return file ? file.value() : ClusterFile();
    }
    /// For tests/run screens, which sets the variable to a path with %1 for the name.
    void picture(const char *name)
    {
        const QString pattern = qEnvironmentVariable("SETUP_PICTURES");
        if (pattern.isEmpty())
            return;
        for (int i = 0; i < 8; ++i)
            QCoreApplication::processEvents();
        EXPECT_TRUE(dialog->grab().save(pattern.arg(QLatin1StringView(name))));
    }
    static QByteArray contentOf(const QString &path)
    {
        QFile file(path);
        return file.open(QFile::ReadOnly) ? file.readAll().trimmed() : QByteArray();
    }

    test::Namespace network;
    QTemporaryDir folder;
    QSettings settings{folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat};
    Theme theme{*qApp, settings};
    SystemClock clock;
    std::unique_ptr<HttpClient> http = HttpClient::make(clock);
    SecretVault vault{nullptr, folder.filePath(QStringLiteral("secrets"))};
    SetupMeans means{.clock = clock, .http = *http, .secrets = {.keychain = &vault}};
    QPointer<QDialog> dialog;
    QPointer<SetupDialog> setup;
    QString savedPath;
};

} // namespace rollcall
