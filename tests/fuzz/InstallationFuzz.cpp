// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/HostAnswers.h"
#include "fuzz/Fuzzing.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace rollcall;
    const QString node = QStringLiteral("app1");
    HostAnswers answers;
    answers.add(node, QString::fromUtf8(reinterpret_cast<const char *>(data), qsizetype(size)));
    if (const HostFacts *host = answers.host(node)) {
        const Installation &seen = host->installation;
        QStringList words{seen.databaseHost, seen.databaseName, seen.postgres, seen.glibc};
        for (const Installation::Server &server : seen.servers)
            words << server.unit << server.user << server.group;
        for (const Installation::Cluster &cluster : seen.clusters)
            words << cluster.version << cluster.name;
        words += seen.imageTags.values();
        const QString folder = seen.mounted(QStringLiteral("mattermost"), QStringLiteral("/mattermost/data"));
        fuzz::require(folder.isEmpty() || folder.startsWith(u'/'));
        for (const QString &word : std::as_const(words))
            fuzz::require(!word.startsWith(u'-') && !word.contains(u' ') && !word.contains(u'/'));
    }
    return 0;
}
