// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/Goroutines.h"

#include <QByteArray>
#include <QIODevice>
#include <algorithm>
#include <array>
#include <map>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Where goroutines wait on behalf of somebody else.
bool isGosOwn(QByteArrayView function)
{
    static constexpr std::array<QByteArrayView, 13> prefixes{
        "runtime.", "runtime/", "internal/", "syscall.",         "time.", "sync.", "net.", "bufio.", "io.",
        "context.", "os.",      "crypto/",   "golang.org/x/sys/"};
    return std::any_of(prefixes.begin(), prefixes.end(),
                       [function](QByteArrayView prefix) { return function.startsWith(prefix); });
}

class Reader
{
public:
    void take(QByteArrayView line)
    {
        if (line.startsWith("goroutine profile: total ")) {
            m_dump.total = number(line.sliced(25));
        } else if (line.startsWith("goroutine ")) {
            close();
            beginLong(line);
        } else if (const qsizetype at = line.indexOf(" @ "); at > 0 && line.front() >= '0' && line.front() <= '9') {
            close();
            m_isOpen = true;
            m_group.count = number(line.first(at));
        } else if (m_isOpen) {
            takeFrame(line);
        }
    }

    GoroutineDump finish()
    {
        close();
        for (auto &[key, group] : m_groups)
            m_dump.groups.push_back(std::move(group));
        std::stable_sort(m_dump.groups.begin(), m_dump.groups.end(),
                         [](const GoroutineGroup &a, const GoroutineGroup &b) { return a.count > b.count; });
        int sum = 0;
        for (const GoroutineGroup &group : m_dump.groups)
            sum = add(sum, group.count);
        m_dump.total = std::max(m_dump.total, sum);
        return std::move(m_dump);
    }

private:
    /// A dump can claim any numbers.
    static int add(int a, int b) { return std::min(a + b, 1'000'000'000); }

    static int number(QByteArrayView text)
    {
        int result = 0;
        for (qsizetype i = 0; i < std::min(text.size(), qsizetype{9}) && text[i] >= '0' && text[i] <= '9'; ++i)
            result = result * 10 + (text[i] - '0');
        return result;
    }

    /// `goroutine 17 [chan receive, 5 minutes, locked to thread]:`
    void beginLong(QByteArrayView line)
    {
        m_isOpen = true;
        m_group.count = 1;
        if (const qsizetype minutes = line.indexOf(" minutes"); minutes > 0) {
            qsizetype from = minutes;
            while (from > 0 && line[from - 1] >= '0' && line[from - 1] <= '9')
                --from;
            m_group.longestMinutes = number(line.sliced(from));
        }
    }

    /// `#\t0x46aa6e\tos/signal.signal_recv+0x2e\t/usr/…` in the short form, `os/signal.signal_recv()` in the long one.
    void takeFrame(QByteArrayView line)
    {
        QByteArrayView function;
        if (line.startsWith("#\t")) {
            const qsizetype from = line.indexOf('\t', 2) + 1;
            const qsizetype end = line.indexOf('+', from);
            if (from > 0 && end > from)
                function = line.sliced(from, end - from);
        } else if (!line.startsWith('\t') && !line.startsWith("created by ")) {
            const qsizetype end = line.lastIndexOf('(');
            if (end > 0)
                function = line.first(end);
        }
        if (function.isEmpty() || m_isFound)
            return;
        m_group.isLocked =
            m_group.isLocked || function.startsWith("sync.(*Mutex)") || function.startsWith("sync.(*RWMutex)");
        m_isFound = !isGosOwn(function);
        if (m_isFound || m_group.function.isEmpty())
            m_group.function =
                QString::fromUtf8(function.first(std::min(function.size(), qsizetype{200}))).replace("%2e"_L1, "."_L1);
    }

    void close()
    {
        if (m_isOpen && m_group.count > 0 && !m_group.function.isEmpty()) {
            const std::pair key(m_group.function, m_group.isLocked);
            const auto known = m_groups.find(key);
            if (known != m_groups.end()) {
                known->second.count = add(known->second.count, m_group.count);
                known->second.longestMinutes = std::max(known->second.longestMinutes, m_group.longestMinutes);
            } else if (m_groups.size() < GoroutineDump::MostGroups) {
                m_groups.emplace(key, m_group);
            }
        }
        m_group = {};
        m_isOpen = m_isFound = false;
    }

    GoroutineDump m_dump;
    std::map<std::pair<QString, bool>, GoroutineGroup> m_groups;
    GoroutineGroup m_group; ///< of the stack being read
    bool m_isOpen = false;
    bool m_isFound = false; ///< its function is known
};

/// They wait for a free connection, or for an answer of the database.
bool isForDatabase(const QString &function)
{
    static const std::array<QLatin1StringView, 4> drivers{"database/sql.(*DB).conn"_L1, "github.com/lib/pq."_L1,
                                                          "github.com/jackc/pgx"_L1,
                                                          "github.com/go-sql-driver/mysql."_L1};
    // Two goroutines of each pool open and clean up connections.
    return !function.startsWith("database/sql.(*DB).connection"_L1) &&
           std::any_of(drivers.begin(), drivers.end(),
                       [&function](QLatin1StringView driver) { return function.contains(driver); });
}

/// Each user has some, so they grow with the users.
bool isOfClients(const QString &function)
{
    return function.contains("(*WebConn)"_L1) || function.startsWith("net/http.(*conn)"_L1) ||
           function.startsWith("net/http.(*connReader)"_L1) || function.contains("gorilla/websocket"_L1);
}

} // namespace

GoroutineDump readGoroutines(QIODevice &device)
{
    constexpr qint64 LongestLine = 8192;
    Reader reader;
    std::array<char, LongestLine> buffer;
    bool isNew = true; // the rest of a line that is too long is skipped
    while (true) {
        const qint64 length = device.readLine(buffer.data(), LongestLine);
        if (length <= 0)
            break;
        QByteArrayView line(buffer.data(), length);
        const bool isComplete = line.endsWith('\n');
        while (line.endsWith('\n') || line.endsWith('\r'))
            line.chop(1);
        if (isNew && !line.isEmpty())
            reader.take(line);
        isNew = isComplete;
    }
    return reader.finish();
}

std::vector<StuckGoroutines> stuckGoroutines(const std::vector<GoroutineDump> &dumps)
{
    constexpr int Many = 50;
    constexpr int Growth = 100;
    constexpr int Crowd = 1000;
    std::vector<StuckGoroutines> stuck;
    if (dumps.empty())
        return stuck;
    for (GoroutineGroup group : dumps.back().groups) {
        int before = 0;
        for (const GoroutineGroup &old : dumps.front().groups) {
            if (old.function == group.function && old.isLocked == group.isLocked) {
                before = old.count;
                group.longestMinutes = std::max(group.longestMinutes, old.longestMinutes); // only in the long form
            }
        }
        // Dumps are seconds apart, in which a slow leak adds only a few.
        const bool isLeak =
            group.count >= Crowd && group.count > dumps.back().total / 2 && !isOfClients(group.function);
        const bool isSudden =
            group.count - before >= Growth && group.count >= 2 * before && !isOfClients(group.function);
        const bool isGrowing = isSudden || (isLeak && group.count > before);
        if (isGrowing || isLeak || (group.count >= Many && (group.isLocked || isForDatabase(group.function))))
            stuck.push_back({group, isGrowing ? before : -1});
    }
    std::stable_sort(stuck.begin(), stuck.end(), [](const StuckGoroutines &a, const StuckGoroutines &b) {
        const int growthOfA = a.before < 0 ? 0 : a.group.count - a.before;
        const int growthOfB = b.before < 0 ? 0 : b.group.count - b.before;
        return growthOfA > growthOfB;
    });
    return stuck;
}

} // namespace rollcall
