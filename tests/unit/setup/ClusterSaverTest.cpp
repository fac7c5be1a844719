// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "setup/ClusterSaver.h"
#include "support/WaitFor.h"

#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

class Saving : public testing::Test
{
protected:
    void save(const QString &path)
    {
        QObject::connect(&m_vault, &SecretVault::changed, [this](const QString &entry) { m_entry = entry; });
        const auto file =
            ClusterFile::parse(R"({"schema":1,"name":"a/b","nodes":[{"name":"n","url":"http://n"}]})", {});
        m_saver.save(file.value(), path, {.secret = Secret("typed")}, SecretVault::Place::Keychain);
    }
    bool keepsSecret()
    {
        EXPECT_TRUE(waitFor([this] { return !m_entry.isEmpty(); }));
        return m_vault.isInMemory(m_entry);
    }

    QTemporaryDir m_folder;
    QString m_path = m_folder.filePath(u"new/chat.json"_s);
    QString m_entry;
    SecretVault m_vault;
    ClusterSaver m_saver{m_vault};
};

TEST_F(Saving, TheFileNamesTheEntry)
{
    save(m_path);
    EXPECT_TRUE(keepsSecret());
    EXPECT_EQ(ClusterFile::load(m_path).value().token, (SecretReference{SecretReference::Kind::Keychain, m_entry}));
}

TEST_F(Saving, OnlyASingleServerAtAnIpAddressIsNamedAfterTheCluster)
{
    const auto savedName = [this](const QByteArray &cluster, const QByteArray &node) {
        const QByteArray text =
            R"({"schema":1,"name":")" + cluster + R"(","nodes":[{"name":")" + node + R"(","url":"http://n"}]})";
        m_saver.save(ClusterFile::parse(text, {}).value(), m_path, {}, SecretVault::Place::Keychain);
        return ClusterFile::load(m_path).value().nodes.at(0).name;
    };
    EXPECT_EQ(savedName("Team chat", "10.0.0.20"), u"Team-chat"_s);
    EXPECT_EQ(savedName("Team chat", "app1"), u"app1"_s);
    EXPECT_EQ(savedName("Proxy", "10.0.0.20"), u"10.0.0.20"_s);
}

TEST_F(Saving, AFileThatCannotBeWrittenLeavesNoSecret)
{
    QString complaint;
    QObject::connect(&m_saver, &ClusterSaver::fileFailed, [&complaint](const QString &text) { complaint = text; });
    save(m_folder.path());
    EXPECT_FALSE(keepsSecret());
    EXPECT_FALSE(complaint.isEmpty());
}

TEST_F(Saving, CancellingLeavesNothing)
{
    save(m_path);
    m_saver.cancel();
    EXPECT_FALSE(keepsSecret());
    EXPECT_FALSE(QFile::exists(m_path));
}

} // namespace

} // namespace rollcall::test
