// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/HostFacts.h"

#include <QRegularExpression>
#include <QStringList>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t MostRows = 256; ///< of each kind, as a bound on hostile input
constexpr qsizetype LongestValue = 256;

const QRegularExpression &spaces()
{
    static const QRegularExpression form(u"\\s+"_s);
    return form;
}

std::optional<qint64> whole(QStringView text)
{
    bool isNumber = false;
    const qint64 value = text.toLongLong(&isNumber);
    return isNumber && value >= 0 ? std::optional(value) : std::nullopt;
}

std::optional<int> smallNumber(QStringView text)
{
    const std::optional<qint64> value = whole(text);
    return value && *value <= std::numeric_limits<int>::max() ? std::optional(static_cast<int>(*value)) : std::nullopt;
}

/// `70945M`, `1.5G`, or a number of blocks.
std::optional<qint64> mebibytes(QString text, qint64 blockKiB)
{
    double unitKiB = static_cast<double>(blockKiB);
    static constexpr QLatin1StringView Units = "KMGTP"_L1;
    const qsizetype unit = text.isEmpty() ? -1 : QString(Units).indexOf(text.back().toUpper());
    if (unit >= 0) {
        text.chop(1);
        unitKiB = 1;
        for (qsizetype i = 0; i < unit; ++i)
            unitKiB *= 1024;
    }
    bool isNumber = false;
    const double value = text.toDouble(&isNumber) * unitKiB / 1024;
    return isNumber && value >= 0 && value < 1e15 ? std::optional(static_cast<qint64>(value)) : std::nullopt;
}

std::optional<int> percent(QString text)
{
    if (!text.endsWith(u'%'))
        return std::nullopt;
    text.chop(1);
    const std::optional<int> value = smallNumber(text);
    return value && *value <= 100 ? value : std::nullopt;
}

std::optional<bool> yes(QStringView text)
{
    if (text == u"yes")
        return true;
    return text == u"no" ? std::optional(false) : std::nullopt;
}

bool hasLowPorts(const QString &capabilities)
{
    return capabilities.contains("cap_net_bind_service"_L1, Qt::CaseInsensitive);
}

} // namespace

const HostDisk *HostFacts::diskOf(const QString &path) const
{
    const HostDisk *best = nullptr;
    for (const HostDisk &disk : disks) {
        const bool isAbove = disk.path == path || disk.path == "/"_L1 || path.startsWith(QString(disk.path + u'/'));
        if (isAbove && (!best || disk.path.size() > best->path.size()))
            best = &disk;
    }
    return best;
}

bool HostReader::take(const QString &line)
{
    const QString text = line.trimmed();
    if (text.isEmpty())
        return false;
    if (!text.startsWith("Site."_L1) && takeDisk(text))
        return true;
    m_columns.clear(); // the table has ended
    return m_facts.installation.take(text) || takeProperty(text) || takeLimit(text) || takeKernelValue(text) ||
           takeColon(text) || takeListener(text);
}

bool HostReader::takeProperty(const QString &line)
{
    const qsizetype equals = line.indexOf(u'=');
    if (equals <= 0)
        return false;
    const QStringView key = QStringView(line).first(equals);
    const QString value = line.sliced(equals + 1, std::min(line.size() - equals - 1, LongestValue)).trimmed();
    const auto keep = [](auto &field, auto read) {
        if (read)
            field = read;
        return read.has_value();
    };
    if (key == u"LoadState")
        m_facts.loadState = value;
    else if (key == u"ActiveState")
        m_facts.activeState = value;
    else if (key == u"UnitFileState")
        m_facts.unitFileState = value;
    else if (key == u"NRestarts")
        return keep(m_facts.restarts, smallNumber(value));
    else if (key == u"NTPSynchronized")
        return keep(m_facts.isClockSynchronized, yes(value));
    else if (key == u"OpenFiles")
        return keep(m_facts.openFiles, whole(value));
    else if (key == u"Processors")
        return keep(m_facts.processors, smallNumber(value));
    else if (key == u"AmbientCapabilities" || key == u"Capabilities")
        m_facts.mayUseLowPorts = m_facts.mayUseLowPorts.value_or(false) || hasLowPorts(value);
    else if (key == u"LoadAverage") {
        bool isNumber = false;
        const double load = value.toDouble(&isNumber);
        if (!isNumber || !(load >= 0 && load < 1e6))
            return false;
        m_facts.load = load;
    } else if (key == u"PortsAsked") {
        const QStringList ports = value.split(u' ', Qt::SkipEmptyParts);
        for (const QString &port : ports) {
            const std::optional<int> number = smallNumber(port);
            if (number && m_facts.askedPorts.size() < MostRows)
                m_facts.askedPorts.push_back(*number);
        }
    } else
        return false;
    return true;
}

/// `Max open files            49152                49152                files`
bool HostReader::takeLimit(const QString &line)
{
    static const QRegularExpression form(u"^Max (open files|processes)\\s+(unlimited|[0-9]{1,18})\\b"_s);
    const QRegularExpressionMatch match = form.match(line);
    if (!match.hasMatch())
        return false;
    const std::optional<qint64> limit =
        match.capturedView(2) == u"unlimited" ? HostFacts::Unlimited : whole(match.capturedView(2));
    (match.capturedView(1) == u"processes" ? m_facts.processLimit : m_facts.openFileLimit) = limit;
    return true;
}

/// `net.core.somaxconn = 4096`
bool HostReader::takeKernelValue(const QString &line)
{
    static const QRegularExpression form(u"^((?:net|vm|kernel|fs)(?:\\.[a-zA-Z0-9_-]+){1,6})\\s*=\\s*(.*)$"_s);
    const QRegularExpressionMatch match = form.match(line.left(2 * LongestValue));
    if (!match.hasMatch() || m_facts.kernel.size() >= static_cast<qsizetype>(MostRows))
        return false;
    m_facts.kernel.insert(match.captured(1), match.captured(2).left(LongestValue).simplified());
    return true;
}

/// `key: value` lines of `timedatectl`, `chronyc tracking` and /proc/meminfo.
bool HostReader::takeColon(const QString &line)
{
    const qsizetype colon = line.indexOf(u':');
    if (colon <= 0)
        return false;
    const QString key = line.first(colon).trimmed();
    const QString value = line.sliced(colon + 1).trimmed();
    if (key == "System clock synchronized"_L1 || key == "NTP synchronized"_L1) {
        const std::optional<bool> isIt = yes(value);
        if (isIt)
            m_facts.isClockSynchronized = isIt;
        return isIt.has_value();
    }
    if (key == "Leap status"_L1) {
        m_facts.isClockSynchronized = value != "Not synchronised"_L1;
        return true;
    }
    if ((key == "MemTotal"_L1 || key == "MemAvailable"_L1) && value.endsWith(" kB"_L1)) {
        const std::optional<qint64> kib = whole(QStringView(value).chopped(3));
        if (kib)
            (key == "MemTotal"_L1 ? m_facts.memoryMiB : m_facts.availableMemoryMiB) = *kib / 1024;
        return kib.has_value();
    }
    return false;
}

/// `tcp LISTEN 0 4096 *:8065 *:*`, `UNCONN 0 0 0.0.0.0:8074 0.0.0.0:*`; and a line of `getcap`.
bool HostReader::takeListener(const QString &line)
{
    if (line.startsWith(u'/') && hasLowPorts(line)) {
        m_facts.mayUseLowPorts = true;
        return true;
    }
    QStringList words = line.left(4 * LongestValue).split(spaces(), Qt::SkipEmptyParts);
    if (words.value(0) == "tcp"_L1 || words.value(0) == "udp"_L1)
        words.removeFirst();
    const bool isUdp = words.value(0) == "UNCONN"_L1;
    if (words.size() < 5 || (!isUdp && words[0] != "LISTEN"_L1) || m_facts.listeners.size() >= MostRows)
        return false;
    const qsizetype colon = words[3].lastIndexOf(u':');
    const std::optional<int> port = smallNumber(QStringView(words[3]).sliced(colon + 1));
    if (colon <= 0 || !port)
        return false;
    m_facts.listeners.push_back({isUdp, words[3].first(colon), *port});
    return true;
}

bool HostReader::takeDiskHeader(const QStringList &words)
{
    if (words.isEmpty() || words.front() != "Filesystem"_L1)
        return false;
    m_columns.clear();
    m_blockKiB = 1;
    for (const QString &word : words) {
        if (word == "on"_L1)
            continue; // "Mounted on"
        if (word == "Filesystem"_L1) {
            m_columns.push_back(Column::Source);
        } else if (word == "Type"_L1) {
            m_columns.push_back(Column::Type);
        } else if (word.endsWith("-blocks"_L1)) {
            m_columns.push_back(Column::Ignored);
            if (word == "1M-blocks"_L1 || word == "1048576-blocks"_L1)
                m_blockKiB = 1024;
            else if (word == "1G-blocks"_L1)
                m_blockKiB = qint64{1024} * 1024;
        } else if (word == "Avail"_L1 || word == "Available"_L1) {
            m_columns.push_back(Column::Free);
        } else if (word == "Use%"_L1 || word == "Capacity"_L1) {
            m_columns.push_back(Column::Percent);
        } else if (word == "IUse%"_L1) {
            m_columns.push_back(Column::InodePercent);
        } else if (word == "Mounted"_L1 || word == "File"_L1) {
            m_columns.push_back(Column::Path);
        } else {
            m_columns.push_back(Column::Ignored);
        }
    }
    if (m_columns.back() != Column::Path)
        m_columns.clear();
    return !m_columns.empty();
}

bool HostReader::takeDisk(const QString &line)
{
    const QStringList words = line.left(8 * LongestValue).split(spaces(), Qt::SkipEmptyParts);
    if (takeDiskHeader(words))
        return true;
    const auto count = static_cast<qsizetype>(m_columns.size());
    if (count == 0 || words.size() < count)
        return false;
    HostDisk disk;
    for (qsizetype i = 0; i < count; ++i) {
        const QString &word = words[i];
        switch (m_columns[static_cast<std::size_t>(i)]) {
        case Column::Source:
            disk.source = word;
            break;
        case Column::Type:
            disk.type = word;
            break;
        case Column::Free:
            disk.freeMiB = mebibytes(word, m_blockKiB);
            break;
        case Column::Percent:
            disk.usedPercent = percent(word);
            break;
        case Column::InodePercent:
            disk.usedInodesPercent = percent(word);
            break;
        case Column::Ignored:
            break;
        case Column::Path:
            disk.path = words.sliced(i).join(u' ').left(4 * LongestValue);
            break;
        }
    }
    // Paths in a container are reached through /proc.
    static const QRegularExpression inContainer(u"^/proc/[0-9]+/root(?=/)"_s);
    disk.path.remove(inContainer);
    if (!disk.path.startsWith(u'/') || m_facts.disks.size() >= MostRows)
        return false;
    // The inode table comes separately.
    const auto known = std::find_if(m_facts.disks.begin(), m_facts.disks.end(),
                                    [&](const HostDisk &d) { return d.path == disk.path; });
    if (known == m_facts.disks.end()) {
        m_facts.disks.push_back(disk);
        return true;
    }
    known->source = disk.source;
    if (!disk.type.isEmpty())
        known->type = disk.type;
    known->freeMiB = disk.freeMiB ? disk.freeMiB : known->freeMiB;
    known->usedPercent = disk.usedPercent ? disk.usedPercent : known->usedPercent;
    known->usedInodesPercent = disk.usedInodesPercent ? disk.usedInodesPercent : known->usedInodesPercent;
    return true;
}

} // namespace rollcall
