// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/CommandArguments.h"

#include "audit/Version.h"
#include "base/NearestWord.h"
#include "base/PlainText.h"
#include "base/TypedText.h"
#include "commands/SourceKind.h"
#include "demo/DemoCluster.h"
#include "setup/ClusterSaver.h"

#include <QDir>
#include <QRegularExpression>
#include <QStandardPaths>
#include <cmath>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QDir savedClusters()
{
    return {QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation) + u"/rollcall/clusters"_s};
}

} // namespace

QStringList savedClusterNames()
{
    QStringList names;
    for (const QFileInfo &file : savedClusters().entryInfoList({u"*.json"_s}, QDir::Files))
        names.append(file.completeBaseName());
    return names;
}

QString savedClusterFile(const QString &name)
{
    return savedClusters().filePath(name + u".json"_s);
}

OptionRows builtInOptions()
{
    return {
        {"demo"_L1, {}, "use the built-in cluster instead of a cluster file"_L1},
        {"product"_L1, "NAME"_L1, "with --demo: the product to simulate; see rollcall help demo"_L1},
        {"release"_L1, "VERSION"_L1, "with --demo: the Mattermost version to simulate"_L1},
        {"fault"_L1, "NAME[:NODE]"_L1, "with --demo: start with this fault (repeatable)"_L1},
    };
}

OptionRows clusterOptions(const OptionRows &own)
{
    // Only for commands; the window's built-in cluster has a fixed gossip mode.
    const OptionRow gossip{"gossip"_L1, "MODE"_L1, "with --demo: plain, compressed (default), encrypted or off"_L1};
    return builtInOptions() << own << gossip;
}

Error usageError(const QString &message)
{
    return {u"usage"_s, message};
}

std::optional<qint64> parseSize(const QString &text)
{
    static const QRegularExpression form(u"\\A([0-9]{1,12}(?:\\.[0-9]{1,3})?)([kMG]?)B?\\z"_s);
    const QRegularExpressionMatch match = form.match(text);
    if (!match.hasMatch())
        return std::nullopt;
    const QString unit = match.captured(2);
    const double factor = unit == "k"_L1 ? 1e3 : unit == "M"_L1 ? 1e6 : unit == "G"_L1 ? 1e9 : 1;
    return qint64(std::min(std::floor(match.captured(1).toDouble() * factor), 1e18));
}

QStringList CommandArguments::paths() const
{
    // A shell leaves ~ alone in quotes and after =, and a service or a monitoring system may use no shell at all.
    QStringList all = words();
    std::ranges::transform(all, all.begin(), expandHome);
    return all;
}

Result<void> CommandArguments::readBuiltIn(bool isBuiltIn)
{
    if (isSet(u"product"_s)) {
        m_invocation.product = typedValue(value(u"product"_s)).toLower();
        if (!DemoCluster::products().contains(m_invocation.product))
            return usageError(u"--product takes one of "_s + DemoCluster::products().join(u", "_s) +
                              didYouMean(m_invocation.product, DemoCluster::products()));
        if (!isBuiltIn)
            return usageError(u"--product needs --demo; otherwise set product in the cluster file"_s);
    }
    const bool hasMattermost = DemoCluster::hasMattermost(m_invocation.product);
    if (isSet(u"gossip"_s)) {
        m_invocation.gossip = value(u"gossip"_s);
        if (!DemoCluster::gossipModes().contains(m_invocation.gossip))
            return usageError(u"--gossip takes one of "_s + DemoCluster::gossipModes().join(u", "_s) +
                              didYouMean(m_invocation.gossip, DemoCluster::gossipModes()));
        if (!isBuiltIn)
            return usageError(u"--gossip needs --demo; otherwise set gossip in the cluster file"_s);
        if (!hasMattermost)
            return usageError(u"--gossip needs --product mattermost or mixed"_s);
    }
    if (isSet(u"release"_s)) {
        m_invocation.release = typedValue(value(u"release"_s));
        if (const std::optional<Version> version = Version::parse(m_invocation.release))
            m_invocation.release = version->toString();
        if (!DemoCluster::isRelease(m_invocation.release))
            return usageError(u"--release takes a version of Mattermost such as "_s +
                              DemoCluster::releases().join(u", "_s));
        if (!isBuiltIn)
            return usageError(u"--release needs --demo"_s);
        if (!hasMattermost)
            return usageError(u"--release needs --product mattermost or mixed"_s);
    }
    if (isSet(u"fault"_s)) {
        if (!isBuiltIn)
            return usageError(u"--fault needs --demo"_s);
        m_invocation.faults = values(u"fault"_s);
    }
    return {};
}

Result<void> CommandArguments::readCluster(const QStringList &files)
{
    if (Result<void> builtIn = readBuiltIn(m_invocation.isDemo); !builtIn)
        return builtIn;
    if (const QStringList saved = savedClusterNames(); files.isEmpty() && !m_invocation.isDemo && !saved.isEmpty())
        return usageError(u"%1 takes one cluster file, --demo, or one of the saved clusters: %2"_s.arg(
            m_invocation.command, plainText(saved.join(u", "), 1000)));
    if (files.size() != (m_invocation.isDemo ? 0 : 1) || files.contains(QString()))
        return usageError(m_invocation.command + u" takes one cluster file, or --demo"_s);
    m_invocation.file = resolved(files, SavedNames::AfterFiles).value(0);
    return {};
}

QStringList CommandArguments::resolved(QStringList paths, SavedNames names)
{
    for (QString &path : paths) {
        if (names == SavedNames::No || path.isEmpty() || path == u"-" || path.contains(u'/'))
            continue;
        const QStringList saved = savedClusterNames();
        const QFileInfo here(path);
        if (saved.isEmpty() || (here.exists() && (!here.isDir() || names == SavedNames::AfterFolders)))
            continue;
        const QString name = saved.contains(path) || isBareAddress(path) ? path : ClusterSaver::fileNameOf(path);
        if (saved.contains(name))
            path = savedClusterFile(name);
        else if (paths.size() == 1 && !isBareAddress(path))
            m_savedNameHint = didYouMean(path, saved);
    }
    return paths;
}

void CommandArguments::takeFiles(SavedNames names)
{
    m_invocation.files = resolved(paths(), names);
    m_invocation.file = m_invocation.files.value(0);
}

bool CommandArguments::takeOneFile(SavedNames names)
{
    takeFiles(names);
    return m_invocation.files.size() == 1 && !m_invocation.file.isEmpty();
}

} // namespace rollcall
