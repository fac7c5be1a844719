// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/ReadingAids.h"

#include "bundle/archive/Manifest.h"
#include "bundle/archive/SuspiciousText.h"
#include "bundle/collect/ConfigComparison.h"
#include "bundle/collect/SizeShares.h"
#include "bundle/findings/Judging.h"
#include "bundle/findings/Readme.h"

#include <QJsonDocument>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

BundleFile describe(const QString &path)
{
    BundleFile file;
    file.path = path;
    file.source = u"rollcall"_s;
    file.collectedAt = QDateTime::currentDateTimeUtc();
    return file;
}

void addConfigDifferences(Staging &staging)
{
    std::map<QString, QJsonObject> nodes;
    for (const BundleFile &file : staging.files()) {
        if (file.status != BundleFile::Status::Ok || !file.path.startsWith("nodes/"_L1) ||
            !file.path.endsWith("/config.json"_L1))
            continue;
        if (const Result<QByteArray> content = staging.read(file.path))
            nodes[file.node] = QJsonDocument::fromJson(content.value()).object();
    }
    if (nodes.size() < 2)
        return;
    staging.addDerived(describe(u"config-differences.json"_s), QJsonDocument(compareConfigurations(nodes)).toJson());
}

qint64 sizeOf(const Staging &staging)
{
    qint64 size = 0;
    for (const BundleFile &file : staging.files())
        size += file.size;
    return size;
}

/// With the digests and the entries that are still to come.
qint64 manifestSize(const Staging &staging)
{
    return Manifest{{}, 0, staging.files()}.toJson().size() + 80 * qint64(staging.files().size()) + 1500;
}

} // namespace

ReadingAids addReadingAids(Staging &staging, qint64 mostBytes, const Wording &wording)
{
    addConfigDifferences(staging);
    BundleJudgement judgement;
    QByteArray page;
    QByteArray readme;
    // These count towards the limit, too, and they describe the files as they are after shortening.
    constexpr int MostAttempts = 4;
    qint64 reserve = std::min<qint64>(mostBytes / 100, 200'000);
    for (int attempt = 0; attempt < MostAttempts; ++attempt) {
        fitInto(staging, mostBytes - manifestSize(staging) - reserve);
        judgement = judgeContent(staging);
        page = findingsPage(judgement, staging.files());
        readme = bundleReadme(judgement, staging.files(), staging.mode());
        if (sizeOf(staging) + manifestSize(staging) + page.size() + readme.size() <= mostBytes)
            break;
        reserve = (page.size() + readme.size()) * 5 / 4;
    }
    if (ReadProgress progress; !isEnglish(wording))
        judgement = judgeContent(staging, progress, wording);
    staging.addDerived(describe(u"findings.html"_s), page);
    staging.addDerived(describe(u"README.txt"_s), readme);
    return {judgement.problems, suspiciousFiles(staging, false), judgement.logs};
}

} // namespace rollcall
