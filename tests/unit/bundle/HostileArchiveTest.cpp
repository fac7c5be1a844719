// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ArchiveFixture.h"
#include "ZipForgery.h"
#include "bundle/archive/OpenedFiles.h"

#include <random>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

class HostileArchiveTest : public ArchiveFixture
{
protected:
    /// Both ways in refuse it, with a reason that contains this text.
    void expectRefused(const QByteArray &archive, const char *reason)
    {
        store(output, archive);
        for (const Error &error : {openError(), verifyError()}) {
            EXPECT_EQ(error.code, u"bundle.malformed"_s) << reason;
            EXPECT_TRUE(error.message.startsWith(output)) << qPrintable(error.message);
            EXPECT_TRUE(error.message.contains(QString::fromUtf8(reason)))
                << qPrintable(error.message) << " not " << reason;
            for (const QChar c : error.message)
                EXPECT_TRUE(c.isPrint()) << reason;
        }
        EXPECT_EQ(filesBeside(), QStringList{u"out.zip"_s});
    }
    /// The files that it opens with, as `path=content`.
    QStringList filesOf(const QByteArray &archive)
    {
        store(output, archive);
        const Result<std::unique_ptr<BundleContent>> opened = openFiles({output});
        if (!opened)
            return {opened.error().message};
        QStringList files;
        for (const BundleFile &file : opened.value()->files())
            files << file.path + u'=' + QString::fromUtf8(opened.value()->read(file.path).value());
        return files;
    }
    Error openError() const
    {
        const Result<std::unique_ptr<BundleContent>> opened = openFiles({output});
        return opened ? Error{} : opened.error();
    }
    Error verifyError() const
    {
        const Result<void> verified = verifyArchive(output);
        return verified ? Error{} : verified.error();
    }
};

} // namespace

TEST_F(HostileArchiveTest, OpensASupportPacket)
{
    store(output, forgedZip({{.name = "app1/", .mode = 040755},
                             {.name = "app1/mattermost.log", .content = QByteArray(5000, 'x'), .isDeflated = true},
                             {.name = "app2/mattermost.log", .content = "two"},
                             {.name = "manifest.json", .content = "{\"version\": 2}"},
                             {.name = "größe.txt", .content = ""}}));
    const Result<std::unique_ptr<BundleContent>> opened = openFiles({output});
    ASSERT_TRUE(opened.ok()) << qPrintable(opened.error().message);
    const std::vector<BundleFile> &files = opened.value()->files();
    ASSERT_EQ(files.size(), 4);
    EXPECT_EQ(files[0].path, u"app1/mattermost.log"_s);
    EXPECT_EQ(files[0].node, u"app1"_s);
    EXPECT_EQ(files[0].size, 5000);
    EXPECT_EQ(files[3].node, QString());
    EXPECT_EQ(opened.value()->read(files[0].path).value(), QByteArray(5000, 'x'));
    EXPECT_EQ(opened.value()->read(files[0].path, 100).error().code, u"bundle.too_large"_s);
    EXPECT_EQ(opened.value()->open(u"app1/other.log"_s).error().code, u"bundle.unreadable"_s);
    EXPECT_EQ(verifyError().code, u"bundle.changed"_s);
    store(output, forgedZip({{.name = "a.log", .content = "a"}}));
    EXPECT_EQ(verifyError().code, u"bundle.foreign"_s);
}

TEST_F(HostileArchiveTest, NamesThatDoHarmBecomeHarmless)
{
    const std::pair<const char *, const char *> names[] = {
        {"../evil", "evil"},
        {"a/../../evil", "a/evil"},
        {"/etc/passwd", "etc/passwd"},
        {"C:evil", "C-evil"},
        {"a\\..\\b", "a/b"},
        {"a\nb", "a-b"},
        {"a\x1b[31mb", "a←[31mb"},
        {"a\xe2\x80\xaegpj.exe", "a-gpj.exe"},
        {"..", "unnamed"},
    };
    for (const auto &[name, path] : names)
        EXPECT_EQ(filesOf(forgedZip({{.name = name, .content = "x"}})), QStringList{QString::fromUtf8(path) + u"=x"_s});
}

TEST_F(HostileArchiveTest, FilesOfOneNameAreBothRead)
{
    EXPECT_EQ(filesOf(forgedZip({{.name = "a", .content = "1"}, {.name = "a", .content = "2"}})),
              (QStringList{u"a=1"_s, u"a-2=2"_s}));
    EXPECT_EQ(filesOf(forgedZip({{.name = "README", .content = "1"}, {.name = "Readme", .content = "2"}})),
              (QStringList{u"README=1"_s, u"Readme-2=2"_s}));
}

TEST_F(HostileArchiveTest, SkipsLinksAndDevices)
{
    EXPECT_EQ(filesOf(forgedZip({{.name = "link", .content = "/etc/passwd", .mode = 0120777},
                                 {.name = "device", .mode = 0020644},
                                 {.name = "a.log", .content = "x"}})),
              QStringList{u"a.log=x"_s});
    store(output, forgedZip({{.name = "a.log", .content = "/var/log/a.log", .mode = 0120777}}));
    EXPECT_EQ(openFiles({output}).error().message, output + u": it holds no regular files"_s);
}

TEST_F(HostileArchiveTest, SaysWhatCannotBeRead)
{
    expectRefused(forgedZip({{.name = "a", .content = "x", .flags = 1}}), "a is encrypted");
    expectRefused(forgedZip({{.name = "a", .content = "x", .method = 77}}), "method 77");
}

TEST_F(HostileArchiveTest, RefusesBombs)
{
    const QByteArray zeros(1 << 20, '\0');
    expectRefused(forgedZip({{.name = "a", .content = zeros, .isDeflated = true, .size = 3'000'000'000}}), "too large");
    // The same bytes many times over.
    std::vector<ForgedEntry> entries{{.name = "0", .content = zeros, .isDeflated = true}};
    for (int i = 1; i < 300; ++i)
        entries.push_back({.name = QByteArray::number(i), .content = zeros, .isDeflated = true, .sharedWith = 0});
    expectRefused(forgedZip(entries), "too large");
}

TEST_F(HostileArchiveTest, RefusesSizesAndChecksumsThatLie)
{
    const QByteArray text(5000, 'x');
    std::vector<ForgedEntry> entries{{.name = "a", .content = text, .isDeflated = true, .checksum = 1}};
    for (const qint64 size : {4999, 5001})
        entries.push_back({.name = "a", .content = text, .isDeflated = true, .size = size});
    for (const ForgedEntry &entry : entries) {
        store(output, forgedZip({entry}));
        const Result<QByteArray> read = openFiles({output}).value()->read(u"a"_s);
        ASSERT_FALSE(read.ok()) << entry.size;
        EXPECT_EQ(read.error().message, u"a: it is damaged"_s);
        EXPECT_FALSE(verifyError().code.isEmpty());
    }
}

TEST_F(HostileArchiveTest, RefusesWhatIsNoArchive)
{
    expectRefused("", "no ZIP archive");
    expectRefused("text", "no ZIP archive");
    expectRefused("\x89PNG", "no ZIP archive");
    expectRefused(forgedZip({{.name = "a", .content = "1"}}).chopped(1), "not a whole one");
    expectRefused(QByteArray(100000, 'P'), "no ZIP archive");
    store(output, "\x85\x02\x0c");
    EXPECT_EQ(openError().code, u"bundle.encrypted"_s);
    output = folder.filePath(u"none.zip"_s);
    EXPECT_EQ(openError().code, u"file.missing"_s);
    EXPECT_EQ(openError().message, output + u" does not exist"_s);
    output = folder.path();
    EXPECT_EQ(verifyError().code, u"file.not_regular"_s);
}

TEST_F(HostileArchiveTest, SurvivesAnyBytes)
{
    const QByteArray whole = forgedZip({{.name = "a/b.log", .content = QByteArray(300, 'x'), .isDeflated = true},
                                        {.name = "c.log", .content = "text"}},
                                       "comment");
    std::mt19937 random(1);
    int opened = 0;
    for (int round = 0; round < 3000; ++round) {
        QByteArray changed = whole;
        for (auto changes = 1 + random() % 4; changes > 0; --changes)
            changed[static_cast<qsizetype>(random() % static_cast<size_t>(changed.size()))] =
                static_cast<char>(random());
        store(output, changed);
        const Result<std::unique_ptr<BundleContent>> content = openFiles({output});
        const auto isWhole = [&content](const BundleFile &file) { return content.value()->read(file.path).ok(); };
        opened += content.ok() && std::ranges::all_of(content.value()->files(), isWhole) ? 1 : 0;
    }
    EXPECT_LT(opened, 1500); // times, versions and the comment may be anything
}
