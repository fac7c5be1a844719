// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/Journal.h"

#include "support/PrintTo.h"
#include "support/WaitFor.h"

#include <QFile>
#include <QTemporaryDir>
#include <gtest/gtest.h>
#include <mutex>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static std::mutex g_journalDisk;

/// Replaces that of the C library, and hangs while a test holds the disk.
extern "C" int fsync(int descriptor)
{
    const std::lock_guard lock(g_journalDisk);
    return static_cast<int>(::syscall(SYS_fsync, descriptor));
}

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

class JournalTest : public testing::Test
{
protected:
    QByteArray bytes() const
    {
        QFile file(m_path);
        EXPECT_TRUE(file.open(QFile::ReadOnly));
        return file.readAll();
    }
    void setBytes(const QByteArray &bytes) const
    {
        QFile file(m_path);
        ASSERT_TRUE(file.open(QFile::WriteOnly));
        file.write(bytes);
    }
    void write(int entries)
    {
        auto journal = Journal::create(m_path);
        ASSERT_TRUE(journal) << journal.error().message.toStdString();
        for (int i = 1; i <= entries; ++i)
            ASSERT_TRUE(journal.value().append({{u"n"_s, i}, {u"text"_s, u"Ünïcode \"%1\"\n"_s.arg(i)}}));
    }

    QTemporaryDir m_folder;
    QString m_path = m_folder.filePath(u"a.journal"_s);
};

TEST_F(JournalTest, IsReadBackAndGoesOn)
{
    write(3);
    struct stat status = {};
    ASSERT_EQ(::stat(QFile::encodeName(m_path).constData(), &status), 0);
    EXPECT_EQ(status.st_mode & 0777, 0600U);
    {
        auto journal = Journal::open(m_path);
        ASSERT_TRUE(journal) << journal.error().message.toStdString();
        ASSERT_EQ(journal.value().entries().size(), 3U);
        EXPECT_EQ(journal.value().entries()[1], (QJsonObject{{u"n"_s, 2}, {u"text"_s, u"Ünïcode \"2\"\n"_s}}));
        ASSERT_TRUE(journal.value().append({{u"n"_s, 4}}));
        const auto second = Journal::open(m_path);
        ASSERT_FALSE(second);
        EXPECT_EQ(second.error().code, u"journal.in_use");
    }
    const auto entries = Journal::read(m_path);
    ASSERT_TRUE(entries) << entries.error().message.toStdString();
    EXPECT_EQ(entries.value().size(), 4U);
}

TEST_F(JournalTest, AnEntryForASilentDiskNeverHappened)
{
    write(1);
    Journal journal = Journal::open(m_path).value();
    {
        const std::lock_guard hanging(g_journalDisk);
        for (const int n : {2, 3}) {
            const Result<void> written = journal.append({{u"n"_s, n}});
            ASSERT_FALSE(written);
            EXPECT_TRUE(written.error().message.endsWith(u"its disk does not answer"));
        }
    }
    ASSERT_TRUE(test::waitFor([] { return !isWorkRunning(); }));
    ASSERT_TRUE(journal.append({{u"n"_s, 4}}));
    const auto entries = Journal::read(m_path);
    ASSERT_TRUE(entries);
    ASSERT_EQ(entries.value().size(), 2U);
    EXPECT_EQ(entries.value().back().value(u"n").toInt(), 4);
}

TEST_F(JournalTest, OneFlippedBitIsFoundAndLocated)
{
    write(3);
    const QByteArray good = bytes();
    for (qsizetype i = 0; i < good.size(); ++i) {
        for (int bit = 0; bit < 8; ++bit) {
            QByteArray bad = good;
            bad[i] = static_cast<char>(bad[i] ^ (1 << bit));
            const auto entries = Journal::parse(bad, u"a.journal"_s);
            ASSERT_FALSE(entries) << "byte " << i << " bit " << bit;
            const qsizetype line = good.first(i).count('\n') + 1;
            EXPECT_TRUE(entries.error().message.contains(u"line %1 "_s.arg(line)))
                << "byte " << i << ": " << entries.error().message.toStdString();
        }
    }
}

TEST_F(JournalTest, LinesCannotBeLeftOutOrMoved)
{
    write(4);
    const QList<QByteArray> lines = bytes().split('\n');
    const auto joined = [&lines](std::initializer_list<int> order) {
        QByteArray text;
        for (const int line : order)
            text += lines[line] + '\n';
        return text;
    };
    EXPECT_TRUE(Journal::parse(joined({0, 1, 2, 3}), u"j"_s));
    EXPECT_TRUE(Journal::parse(joined({0, 1}), u"j"_s)) << "the end may be missing: it is how it was then";
    EXPECT_FALSE(Journal::parse(joined({1, 2, 3}), u"j"_s));
    EXPECT_FALSE(Journal::parse(joined({0, 2, 3}), u"j"_s));
    EXPECT_FALSE(Journal::parse(joined({0, 2, 1, 3}), u"j"_s));
    EXPECT_FALSE(Journal::parse(joined({0, 1, 1}), u"j"_s));
}

TEST_F(JournalTest, ALineThatWasBeingWrittenNeverHappened)
{
    write(3);
    const QByteArray good = bytes();
    const qsizetype lastLine = good.lastIndexOf('\n', -2) + 1;
    for (qsizetype size = lastLine; size < good.size(); ++size) {
        setBytes(good.first(size));
        {
            auto journal = Journal::open(m_path);
            ASSERT_TRUE(journal) << size << journal.error().message.toStdString();
            // All but the end of the line is there: then the entry is.
            EXPECT_EQ(journal.value().entries().size(), size == good.size() - 1 ? 3U : 2U) << size;
            ASSERT_TRUE(journal.value().append({{u"n"_s, 9}}));
        }
        const auto entries = Journal::read(m_path);
        ASSERT_TRUE(entries) << size << entries.error().message.toStdString();
        EXPECT_EQ(entries.value().back().value("n"_L1), 9);
    }
    // Blocks that were reserved and never written.
    setBytes(good.first(lastLine) + QByteArray(4096, '\0'));
    EXPECT_TRUE(Journal::open(m_path));
}

TEST_F(JournalTest, AnythingElseIsRefused)
{
    EXPECT_EQ(Journal::open(m_path).error().code, u"journal.unreadable");
    EXPECT_EQ(Journal::open(m_folder.path()).ok(), false);
    setBytes("{\"a\":1}\n");
    EXPECT_EQ(Journal::open(m_path).error().code, u"journal.damaged");
    EXPECT_EQ(bytes(), "{\"a\":1}\n") << "what is no journal is left as it is";
    EXPECT_EQ(Journal::create(m_path).error().code, u"journal.exists");
    for (const QByteArray &text : {QByteArray("\n"), QByteArray("\n\n"), QByteArray(100, '\n'), QByteArray("}\n{")})
        EXPECT_FALSE(Journal::parse(text, u"j"_s));
}

} // namespace
} // namespace rollcall
