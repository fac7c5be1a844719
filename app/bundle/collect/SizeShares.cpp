// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/SizeShares.h"

#include "bundle/Staging.h"

#include <algorithm>
#include <limits>
#include <map>
#include <numeric>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The recording has a limit of its own.
bool staysWhole(const QString &path)
{
    return path == "report.json"_L1 || path == "cluster.json"_L1 || path.startsWith("recording/"_L1);
}

bool isOfLines(const QString &path)
{
    return path.endsWith(".log"_L1) || path.endsWith(".txt"_L1) || path.endsWith(".csv"_L1);
}

void fitFiles(Staging &staging, std::vector<BundleFile> &files, qint64 room)
{
    std::ranges::stable_sort(files, {}, &BundleFile::size);
    auto left = static_cast<qint64>(files.size());
    for (const BundleFile &file : files) {
        const qint64 share = room / left--;
        const qint64 kept = file.size <= share ? file.size : isOfLines(file.path) ? share : 0;
        staging.shorten(file.path, kept);
        room -= kept;
    }
}

} // namespace

std::vector<qint64> fairShares(const std::vector<qint64> &sizes, qint64 total)
{
    const auto wanted = [&sizes](std::size_t i) {
        return sizes[i] > 0 ? sizes[i] : std::numeric_limits<qint64>::max();
    };
    std::vector<std::size_t> order(sizes.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return wanted(a) < wanted(b); });
    std::vector<qint64> shares(sizes.size());
    auto left = static_cast<qint64>(sizes.size());
    for (const std::size_t i : order) {
        shares[i] = std::min(wanted(i), std::max<qint64>(total / left, 1));
        total -= std::min(shares[i], total);
        --left;
    }
    return shares;
}

void fitInto(Staging &staging, qint64 most)
{
    std::map<QString, std::vector<BundleFile>> nodes;
    for (const BundleFile &file : staging.files()) {
        if (staysWhole(file.path))
            most -= file.size;
        else if (file.size > 0)
            nodes[file.node].push_back(file);
    }
    std::vector<qint64> sizes;
    for (const auto &[node, files] : nodes) {
        sizes.push_back(0);
        for (const BundleFile &file : files)
            sizes.back() += file.size;
    }
    const std::vector<qint64> shares = fairShares(sizes, std::max<qint64>(most, 0));
    auto share = shares.begin();
    for (auto &[node, files] : nodes)
        fitFiles(staging, files, *share++);
}

} // namespace rollcall
