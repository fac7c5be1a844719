// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/BundleLayout.h"

#include "health/model/FileSettings.h"
#include "logs/LogIndexer.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

BundleLayout::BundleLayout(const std::vector<BundleFile> &files, QMap<QString, QString> hosts)
    : m_hosts(std::move(hosts))
{
    static const std::set<QString> marks{u"sanitized_config.json"_s, u"mattermost.log"_s, u"goroutines"_s,
                                         u"support_packet.yaml"_s, u"heap.prof"_s};
    for (const BundleFile &file : files) {
        const QString name = file.path.section(u'/', -1);
        const QString folder = namingFolder(file.path);
        m_isBundle = m_isBundle || file.path.startsWith("nodes/"_L1) || file.path == "report.json"_L1;
        m_isPacket = m_isPacket || name == "sanitized_config.json"_L1;
        if (marks.contains(name))
            m_marked.insert(folder);
        if (name == "wso2carbon.log"_L1 || name.endsWith("_json.log"_L1) || name == "current"_L1)
            m_installations.insert(folder);
        if (isNamedLikeConfiguration(name) || SettingsFormat::named(name))
            m_configured.insert(folder);
        if (isNamedLikeLog(name))
            m_withLogs.insert(folder);
    }
}

bool BundleLayout::isOfInnerPacket(const BundleFile &file) const
{
    return m_isBundle && file.path.startsWith("support-packet/"_L1);
}

QString BundleLayout::ownerOf(const BundleFile &file) const
{
    if (file.path.startsWith("nodes/"_L1))
        return file.source.isEmpty() || file.node.isEmpty() ? file.path.section(u'/', 1, 1) : file.node;
    const QString folder = namingFolder(file.path);
    if (isOfInnerPacket(file)) // it names the nodes by their hosts, or not at all
        return m_hosts.value(folder);
    if (m_isBundle || !(m_marked.contains(folder) || (m_marked.empty() && file.path.endsWith("diagnostics.yaml"_L1))))
        return {};
    return folder.isEmpty() ? QString(LogIndexer::Unnamed) : folder;
}

QString BundleLayout::ownerOfLog(const BundleFile &file) const
{
    QString stem = namingStem(file.path);
    // Beside a `mattermost.log`, `app2.log` is of another node, but `ldap.log` is not.
    if (!m_isBundle && !m_isPacket && m_withLogs.size() <= 1 && !stem.isEmpty() && stem.back().isDigit())
        return stem;
    if (QString owner = ownerOf(file);
        !owner.isEmpty() || m_isPacket || (m_isBundle && !file.path.startsWith("logs/"_L1)))
        return owner;
    const QString folder = namingFolder(file.path);
    if (!stem.isEmpty() && !m_installations.contains(folder) && (folder.isEmpty() || m_withLogs.size() <= 1))
        return stem;
    return folder.isEmpty() ? QString(LogIndexer::Unnamed) : folder;
}

QString BundleLayout::ownerOfDump(const BundleFile &file) const
{
    static const QRegularExpression subject(u"^(goroutines?|thread.?dump|threads|jstack|dump)[^a-z]*(txt)?$"_s);
    if (m_isBundle || m_isPacket || !file.path.section(u'/', -1).contains(subject))
        return ownerOfLog(file);
    const QString folder = namingFolder(file.path);
    return folder.isEmpty() ? QString(LogIndexer::Unnamed) : folder;
}

QString BundleLayout::ownerOfConfiguration(const BundleFile &file) const
{
    static const QRegularExpression subject(uR"(([-_./]config)?\.(json|txt)$|\bconfig[-_.](?!json|txt))"_s);
    const QString folder = namingFolder(file.path);
    const bool isUsual = isNamedLikeConfiguration(file.path);
    const bool isCopy = !isUsual && m_configured.contains(folder);
    if (isCopy && (!m_withLogs.empty() || m_configured.size() > 1))
        return {};
    if (QString owner = ownerOf(file);
        (!owner.isEmpty() && !isCopy) || m_isBundle || (m_isPacket && !m_withLogs.empty()))
        return owner;
    return isUsual && (!folder.isEmpty() || !m_withLogs.empty()) ? folder : QString(file.path).remove(subject);
}

QString BundleLayout::ownerOfSettings(const BundleFile &file, bool isScrape) const
{
    static const QRegularExpression subject(
        uR"(([-_./](gitlab|deployment|metrics))?\.(rb|toml|txt|prom)$|^(gitlab\.rb|deployment\.toml)[-_.](?!txt))"_s);
    QString folder = namingFolder(file.path);
    const bool isUsual =
        SettingsFormat::named(file.path) || file.path.section(u'/', -1).section(u'.', 0, 0) == u"metrics";
    if (!isUsual && !isScrape && !m_configured.empty() && (hasLogs() || m_configured.size() > 1))
        return {};
    if (isUsual && !folder.isEmpty())
        return folder;
    return isUsual && !m_withLogs.empty() ? QString(LogIndexer::Unnamed) : QString(file.path).remove(subject);
}

bool BundleLayout::isNamedLikeConfiguration(const QString &path)
{
    const QString name = path.section(u'/', -1);
    return name == "config.json"_L1 || name == "sanitized_config.json"_L1;
}

bool BundleLayout::isNamedLikeLog(const QString &path)
{
    static const QRegularExpression log(
        uR"(\.(log|out|err|jsonl|ndjson)($|[-._])|(?<!\.)journal|^(syslog|messages|current)\b|^@[0-9a-f]{24}\.[su])"_s,
        QRegularExpression::CaseInsensitiveOption);
    return path.section(u'/', -1).contains(log);
}

} // namespace rollcall
