// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Utc.h"
#include "bundle/archive/ArchiveReader.h"
#include "bundle/archive/ArchiveWriter.h"
#include "bundle/archive/OpenedFiles.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

namespace rollcall::test {

/// Runs in a process of its own, which may die or have limits.
template <class Work>
int statusOfChild(const Work &work)
{
    const pid_t child = ::fork();
    if (child == 0)
        ::_exit(work());
    int status = 0;
    ::waitpid(child, &status, 0);
    return status;
}

/// A small bundle, ready to be archived.
class ArchiveFixture : public testing::Test
{
protected:
    ArchiveFixture() : staging(stage()) {}

    static BundleFile named(const QString &path)
    {
        BundleFile file;
        file.path = path;
        file.source = QStringLiteral("GET /test");
        file.node = QStringLiteral("app1");
        file.collectedAt = QDateTime::fromMSecsSinceEpoch(1795206221000, Utc);
        return file;
    }

    std::unique_ptr<Staging> stage() const
    {
        const auto redaction = std::make_shared<Redaction>(QByteArray(32, 'k'));
        redaction->learn(Secret("hunter2hunter2"));
        auto made = std::move(Staging::make(stagingFolder.path(), redaction, RedactionMode::Secrets)).value();
        made->add(named(QStringLiteral("nodes/app1/ping.json")), R"({"status":"OK"})");
        made->add(named(QStringLiteral("nodes/app2/mattermost.log")), "a line with hunter2hunter2\n");
        BundleFile refused = named(QStringLiteral("nodes/app1/metrics.txt"));
        refused.source = QStringLiteral("GET /metrics");
        refused.status = BundleFile::Status::Refused;
        refused.reason = QStringLiteral("403");
        made->addMissing(refused);
        BundleFile page = named(QStringLiteral("findings.html"));
        page.node.clear();
        made->add(page, "<p>");
        return made;
    }

    Result<ArchiveSummary> write(const std::function<void(double)> &progress = {})
    {
        ManifestHead head;
        head.cluster = QStringLiteral("production");
        head.createdAt = QDateTime::fromMSecsSinceEpoch(1795206222100, Utc);
        head.from = head.createdAt.addDays(-14);
        head.to = head.createdAt;
        return writeArchive(*staging, head, output, options, isCancelled, progress);
    }

    QStringList filesBeside() const
    {
        return QDir(folder.path()).entryList(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot);
    }
    static QByteArray bytesOf(const QString &path)
    {
        QFile file(path);
        return file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
    }
    static void store(const QString &path, const QByteArray &bytes)
    {
        QFile file(path);
        ASSERT_TRUE(file.open(QFile::WriteOnly | QFile::Truncate));
        file.write(bytes);
    }

    QTemporaryDir folder;
    QTemporaryDir stagingFolder;
    QString output = folder.filePath(QStringLiteral("out.zip"));
    ArchiveOptions options;
    std::atomic<bool> isCancelled = false;
    std::unique_ptr<Staging> staging;
};

} // namespace rollcall::test
