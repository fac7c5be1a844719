// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/archive/Encryption.h"
#include "ArchiveFixture.h"
#include "support/WaitFor.h"

#include <QDir>
#include <QProcess>
#include <QScopeGuard>
#include <csignal>
#include <sys/resource.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

/// With the real GnuPG and keys that exist only here.
class EncryptionTest : public ArchiveFixture
{
protected:
    EncryptionTest()
    {
        qputenv("GNUPGHOME", QFile::encodeName(keys.path()));
        makeKey(u"Support <support@example.org>"_s, u"future-default"_s);
    }
    ~EncryptionTest() override
    {
        run(u"gpgconf"_s, {u"--kill"_s, u"all"_s});
        // The agent removes its sockets after it has answered, and QTemporaryDir fails on a file that vanishes.
        EXPECT_TRUE(waitFor([this] { return QDir(keys.path()).entryList({u"S.*"_s}, QDir::System).isEmpty(); }));
        qunsetenv("GNUPGHOME");
    }

    static QByteArray run(const QString &program, const QStringList &arguments)
    {
        QProcess process;
        process.start(program, arguments);
        EXPECT_TRUE(process.waitForFinished(60000)) << "is " << qPrintable(program) << " installed?";
        EXPECT_EQ(process.exitCode(), 0) << process.readAllStandardError().toStdString();
        return process.readAllStandardOutput();
    }
    static void makeKey(const QString &name, const QString &algorithm, const QString &usage = u"default"_s)
    {
        run(u"gpg"_s, {u"--batch"_s, u"--quiet"_s, u"--pinentry-mode"_s, u"loopback"_s, u"--passphrase"_s, QString(),
                       u"--quick-generate-key"_s, name, algorithm, usage, u"never"_s});
    }

    QTemporaryDir keys;
};

} // namespace

TEST_F(EncryptionTest, WritesOnlyAnEncryptedArchive)
{
    const auto back = qScopeGuard([before = QDir::currentPath()] { QDir::setCurrent(before); });
    QDir::setCurrent(u"/proc"_s); // nothing can be written there
    options.encryptTo = u"support@example.org"_s;
    const Result<ArchiveSummary> written = write();
    ASSERT_TRUE(written.ok()) << qPrintable(written.error().message);
    EXPECT_EQ(written.value().path, output + u".gpg"_s);
    EXPECT_EQ(written.value().size, QFileInfo(written.value().path).size());
    EXPECT_EQ(filesBeside(), QStringList{u"out.zip.gpg"_s});
    const Result<std::unique_ptr<BundleContent>> opened = openFiles({written.value().path});
    ASSERT_FALSE(opened.ok());
    EXPECT_EQ(opened.error().code, u"bundle.encrypted"_s);

    run(u"gpg"_s, {u"--batch"_s, u"--quiet"_s, u"--output"_s, output, u"--decrypt"_s, written.value().path});
    EXPECT_TRUE(verifyArchive(output).ok());
}

TEST_F(EncryptionTest, SaysWhatIsWrongWithAKey)
{
    makeKey(u"Signer <signer@example.org>"_s, u"ed25519"_s, u"sign"_s);
    makeKey(u"Support <support@example.com>"_s, u"future-default"_s);
    const std::pair<const char *, const char *> keys[] = {
        {"nobody@example.org", "no OpenPGP key \"nobody@example.org\" in your keyring; import it first"},
        {"signer@example.org", "cannot be used to encrypt"},
        {"Support", "stands for 2 OpenPGP keys; name one by its fingerprint"},
        {"  ", "no OpenPGP key"},
        {"--version", "no OpenPGP key"},
    };
    for (const auto &[key, reason] : keys) {
        options.encryptTo = QString::fromLatin1(key);
        const Result<ArchiveSummary> written = write();
        ASSERT_FALSE(written.ok()) << key;
        EXPECT_EQ(written.error().code, u"bundle.key"_s);
        EXPECT_TRUE(written.error().message.contains(QString::fromLatin1(reason)))
            << qPrintable(written.error().message);
        EXPECT_TRUE(filesBeside().isEmpty());
    }
    const Result<QString> found = findEncryptionKey(u"support@example.com"_s);
    ASSERT_TRUE(found.ok());
    EXPECT_EQ(findEncryptionKey(found.value()).value(), found.value());
}

TEST_F(EncryptionTest, LeavesNothingPlainWhenItFails)
{
    ASSERT_TRUE(write().ok());
    const auto size = static_cast<rlim_t>(QFileInfo(output).size());
    QFile::remove(output);
    options.encryptTo = u"support@example.org"_s;
    // There is room for the plain archive, but not for the longer encrypted one.
    const int status = statusOfChild([this, size] {
        std::signal(SIGXFSZ, SIG_IGN);
        const Result<ArchiveSummary> written = write([size](double share) {
            const rlimit limit{size, size};
            if (share > 0.6) // it is packed
                ::setrlimit(RLIMIT_FSIZE, &limit);
        });
        return !written.ok() && written.error().code == u"bundle.unwritable"_s ? 0 : 1;
    });
    EXPECT_EQ(status, 0);
    EXPECT_TRUE(filesBeside().isEmpty());
}
