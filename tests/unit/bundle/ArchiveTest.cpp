// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ArchiveFixture.h"
#include "ZipForgery.h"
#include "base/ProgramVersion.h"
#include "bundle/archive/ZipArchive.h"

#include <QProcess>
#include <csignal>
#include <random>
#include <sys/resource.h>
#include <sys/stat.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

class ArchiveTest : public ArchiveFixture
{
protected:
    static QByteArray outputOf(const QString &program, const QStringList &arguments)
    {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(program, arguments);
        EXPECT_TRUE(process.waitForFinished()) << "is " << qPrintable(program) << " installed?";
        EXPECT_EQ(process.exitCode(), 0) << process.peek(2000).toStdString();
        return process.readAll();
    }
};

} // namespace

TEST_F(ArchiveTest, HoldsEveryFileAndAManifest)
{
    ASSERT_TRUE(write().ok());
    const Result<std::unique_ptr<BundleContent>> opened = openFiles({output});
    ASSERT_TRUE(opened.ok()) << qPrintable(opened.error().message);
    const BundleContent &content = *opened.value();
    ASSERT_EQ(content.files().size(), staging->files().size());
    for (size_t i = 0; i < content.files().size(); ++i) {
        const BundleFile &read = content.files()[i];
        const BundleFile &staged = staging->files()[i];
        EXPECT_EQ(read.path, staged.path);
        EXPECT_EQ(read.status, staged.status);
        EXPECT_EQ(read.reason, staged.reason);
        EXPECT_EQ(read.node, staged.node);
        EXPECT_EQ(read.sha256, staged.sha256);
        EXPECT_EQ(read.size, staged.size);
        EXPECT_EQ(read.collectedAt, staged.collectedAt);
        if (staged.hasContent())
            EXPECT_EQ(content.read(read.path).value(), staging->read(staged.path).value());
    }
    EXPECT_TRUE(verifyArchive(output).ok());
}

TEST_F(ArchiveTest, WritesTheManifestAsPromised)
{
    ASSERT_TRUE(write().ok());
    const QByteArray text = openFiles({output}).value()->read(u"manifest.json"_s).value();
    const QJsonObject manifest = QJsonDocument::fromJson(text).object();
    EXPECT_EQ(manifest.value("schema"_L1), 1);
    EXPECT_EQ(manifest.value("rollcall"_L1), QString::fromLatin1(programVersion()));
    EXPECT_EQ(manifest.value("cluster"_L1), u"production"_s);
    EXPECT_EQ(manifest.value("createdAt"_L1), u"2026-11-20T20:23:42.100Z"_s);
    EXPECT_EQ(manifest.value("window"_L1),
              (QJsonObject{{u"from"_s, u"2026-11-06T20:23:42.100Z"_s}, {u"to"_s, u"2026-11-20T20:23:42.100Z"_s}}));
    EXPECT_EQ(manifest.value("redaction"_L1), (QJsonObject{{u"mode"_s, u"secrets"_s}, {u"hidden"_s, 1}}));
    const QJsonArray files = manifest.value("files"_L1).toArray();
    ASSERT_EQ(files.size(), 4);
    EXPECT_EQ(files[1].toObject(), (QJsonObject{{u"path"_s, u"nodes/app1/metrics.txt"_s},
                                                {u"sha256"_s, QJsonValue::Null},
                                                {u"size"_s, 0},
                                                {u"source"_s, u"GET /metrics"_s},
                                                {u"node"_s, u"app1"_s},
                                                {u"collectedAt"_s, u"2026-11-20T20:23:41.000Z"_s},
                                                {u"status"_s, u"refused"_s},
                                                {u"reason"_s, u"403"_s}}));
    const QJsonObject ping = files[2].toObject();
    EXPECT_EQ(ping.value("sha256"_L1).toString().toLatin1(),
              QCryptographicHash::hash(R"({"status":"OK"})", QCryptographicHash::Sha256).toHex());
    EXPECT_EQ(ping.value("size"_L1), 15);
    EXPECT_EQ(ping.value("status"_L1), u"ok"_s);
    EXPECT_TRUE(ping.value("reason"_L1).isNull());
    EXPECT_TRUE(files[0].toObject().value("node"_L1).isNull());
}

TEST_F(ArchiveTest, GivesTheSameBytesForTheSameFiles)
{
    ASSERT_TRUE(write().ok());
    const QByteArray first = bytesOf(output);
    staging = stage();
    ASSERT_TRUE(write().ok());
    EXPECT_EQ(first, bytesOf(output));
}

TEST_F(ArchiveTest, OpensInUnzipAndPython)
{
    ASSERT_TRUE(write().ok());
    EXPECT_TRUE(outputOf(u"unzip"_s, {u"-t"_s, output}).contains("No errors detected"));
    const QByteArray script = "import hashlib, sys, zipfile\n"
                              "z = zipfile.ZipFile(sys.argv[1])\n"
                              "assert z.testzip() is None\n"
                              "data = open(sys.argv[1], 'rb').read()\n"
                              "assert hashlib.sha256(data[:-len(z.comment)]).hexdigest() == z.comment.decode()\n"
                              "print(z.read('nodes/app1/ping.json').decode())\n";
    EXPECT_EQ(outputOf(u"python3"_s, {u"-c"_s, QString::fromLatin1(script), output}).trimmed(), R"({"status":"OK"})");
}

TEST_F(ArchiveTest, IsReadableByItsOwnerAloneAndLeavesNothingElse)
{
    ASSERT_TRUE(write().ok());
    struct stat status = {};
    ASSERT_EQ(::stat(QFile::encodeName(output).constData(), &status), 0);
    EXPECT_EQ(status.st_mode & 0777, 0600);
    EXPECT_EQ(filesBeside(), QStringList{u"out.zip"_s});
}

TEST_F(ArchiveTest, NoticesEveryChangedByte)
{
    ASSERT_TRUE(write().ok());
    const QByteArray whole = bytesOf(output);
    // Each one, with one bit changed; then cut off, and with something appended.
    for (qsizetype i = 0; i < whole.size(); i += 1) {
        QByteArray changed = whole;
        changed[i] = static_cast<char>(changed[i] ^ (1 << (i % 8)));
        store(output, changed);
        ASSERT_FALSE(verifyArchive(output).ok()) << "byte " << i;
    }
    for (const QByteArray &changed :
         {whole.chopped(1), QByteArray(whole + 'x'), QByteArray(whole + whole), QByteArray()}) {
        store(output, changed);
        EXPECT_FALSE(verifyArchive(output).ok()) << changed.size();
    }
    store(output, whole);
    EXPECT_TRUE(verifyArchive(output).ok());
}

TEST_F(ArchiveTest, HidesWhatTheRedactionMissed)
{
    // The redaction of this staging knows nothing of these.
    const QByteArray token = "8k3hqzr1c3f8xq8f5t8e9z1yoh";
    staging->add(named(u"nodes/app1/a.log"_s), "before " + token.toHex() + " after\nand \"" + token + "\" here\n");
    BundleFile file = named(u"nodes/8k3hqzr1c3f8xq8f5t8e9z1yoh/b.log"_s);
    file.reason = u"x 8k3hqzr1c3f8xq8f5t8e9z1yoh y"_s;
    file.status = BundleFile::Status::Partial;
    staging->add(file, "b");
    options.secrets.emplace_back(token);
    const Result<ArchiveSummary> written = write();
    ASSERT_TRUE(written.ok()) << qPrintable(written.error().message);
    EXPECT_EQ(written.value().hidden, 3);
    const auto content = std::move(openFiles({output})).value();
    EXPECT_EQ(content->read(u"nodes/app1/a.log"_s).value(), "before «hidden» after\nand \"«hidden»\" here\n");
    EXPECT_EQ(content->read(u"nodes/hidden/b.log"_s).value(), "b");
    EXPECT_FALSE(content->read(u"manifest.json"_s).value().contains(token));
    EXPECT_TRUE(verifyArchive(output).ok());
}

TEST_F(ArchiveTest, LeavesOutPackedFilesWithSecrets)
{
    const auto packed = [](const QByteArray &text) -> QByteArray {
        const QByteArray head("\x1f\x8b\x08\0\0\0\0\0\0\x03", 10);
        const auto *bytes = reinterpret_cast<const Bytef *>(text.constData());
        return head + deflated(text) + little(crc32(0, bytes, static_cast<uInt>(text.size())), 4) +
               little(static_cast<quint64>(text.size()), 4);
    };
    const QByteArray token = "8k3hqzr1c3f8xq8f5t8e9z1yoh";
    staging->add(named(u"clean.pprof"_s), packed("a log"));
    staging->add(named(u"one.pprof"_s), packed("a log with " + token));
    staging->add(named(u"two.pprof"_s), packed("a log") + packed("another with " + token));
    options.secrets.emplace_back(token);
    ASSERT_TRUE(write().ok());
    const auto content = std::move(openFiles({output})).value();
    EXPECT_TRUE(content->open(u"clean.pprof"_s).ok());
    for (const BundleFile &file : content->files()) {
        if (file.path != u"one.pprof"_s && file.path != u"two.pprof"_s)
            continue;
        EXPECT_EQ(file.status, BundleFile::Status::Skipped);
        EXPECT_FALSE(content->open(file.path).ok());
    }
    EXPECT_TRUE(verifyArchive(output).ok());
}

TEST_F(ArchiveTest, WritesNothingIfASecretCannotBeRemoved)
{
    // Part of every manifest, in front of the first file.
    options.secrets.emplace_back("\"files\": [");
    const Result<ArchiveSummary> written = write();
    ASSERT_FALSE(written.ok());
    EXPECT_EQ(written.error().code, u"bundle.secret_found"_s);
    EXPECT_TRUE(written.error().message.contains(u"manifest.json, byte "_s)) << qPrintable(written.error().message);
    EXPECT_FALSE(written.error().message.contains(u"files\""_s));
    EXPECT_TRUE(filesBeside().isEmpty());
}

TEST_F(ArchiveTest, IsNotStoppedByASecretThatIsAWordOfItsOwn)
{
    for (const char *word : {"rollcall", "collectedAt", "redaction", "manifest"})
        options.secrets.emplace_back(word);
    EXPECT_TRUE(write().ok());
}

TEST_F(ArchiveTest, KeepsTheOldArchiveUntilTheNewOneIsWhole)
{
    store(output, "old");
    const auto killed = [this](double at) {
        return statusOfChild([this, at] {
            static_cast<void>(write([at](double share) {
                if (share >= at)
                    ::kill(::getpid(), SIGKILL);
            }));
            return 0;
        });
    };
    for (const double at : {0.0, 0.3, 0.61}) {
        EXPECT_TRUE(WIFSIGNALED(killed(at)));
        EXPECT_EQ(bytesOf(output), "old");
        EXPECT_EQ(filesBeside().size(), 2); // a leftover; that of the time before is gone
    }
    ASSERT_TRUE(write().ok());
    EXPECT_EQ(filesBeside(), QStringList{u"out.zip"_s});
    EXPECT_TRUE(verifyArchive(output).ok());
}

TEST_F(ArchiveTest, RemovesItsFilesWhenCancelled)
{
    for (const double at : {0.0, 0.3, 0.7}) {
        isCancelled = false;
        const Result<ArchiveSummary> written = write([this, at](double share) { isCancelled = share >= at; });
        ASSERT_FALSE(written.ok());
        EXPECT_EQ(written.error().code, u"bundle.cancelled"_s);
        EXPECT_TRUE(filesBeside().isEmpty());
    }
}

TEST_F(ArchiveTest, LeavesNothingOnAFullDisk)
{
    QByteArray noise(300000, Qt::Uninitialized);
    std::mt19937 random(1);
    for (char &c : noise)
        c = static_cast<char>(random());
    staging->add(named(u"noise.bin"_s), noise);
    const int status = statusOfChild([this] {
        std::signal(SIGXFSZ, SIG_IGN);
        const rlimit limit{100000, 100000};
        ::setrlimit(RLIMIT_FSIZE, &limit);
        const Result<ArchiveSummary> written = write();
        return !written.ok() && written.error().code == u"bundle.unwritable"_s ? 0 : 1;
    });
    EXPECT_EQ(status, 0);
    EXPECT_TRUE(filesBeside().isEmpty());
}

TEST_F(ArchiveTest, SaysWhyATargetCannotBeWritten)
{
    for (const QString &path : {folder.path(), u"/dev/null"_s, u"/proc/out.zip"_s, u"/nowhere/out.zip"_s}) {
        output = path;
        const Result<ArchiveSummary> written = write();
        ASSERT_FALSE(written.ok()) << qPrintable(path);
        EXPECT_EQ(written.error().code, u"bundle.unwritable"_s);
        EXPECT_FALSE(written.error().message.isEmpty());
    }
}

TEST_F(ArchiveTest, ReplacesWhatALinkLeadsTo)
{
    const QString file = output;
    store(file, "old");
    output = folder.filePath(u"link.zip"_s);
    ASSERT_TRUE(QFile::link(file, output));
    ASSERT_TRUE(write().ok());
    EXPECT_TRUE(QFileInfo(output).isSymLink());
    EXPECT_TRUE(verifyArchive(file).ok());
}
