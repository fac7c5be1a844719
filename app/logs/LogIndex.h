// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "logs/LogBlocks.h"
#include "logs/LogPhrases.h"

#include <QMap>
#include <QStringList>
#include <deque>
#include <map>
#include <memory>

namespace rollcall {

class Redaction;

/// What is known of an entry without reading its text.
struct LogEntry
{
    qint64 at = 0; ///< as in LogLine; an entry without a time has that of the one before
    quint32 block = 0;
    quint32 offset = 0;
    quint32 length = 0;
    quint32 line = 0;    ///< in its file, from 1
    quint32 digest = 0;  ///< of what it says
    quint32 pattern = 0; ///< 0: there were too many different ones
    quint16 file = 0;
    quint16 node = 0;
    quint16 status = 0;
    qint16 cause = -1;
    quint16 plugin = 0; ///< a hash of its id; 0: none
    quint16 job = 0;    ///< the number of its type; 0: none
    quint16 route = 0;  ///< see LogRoute
    LogFailure axes = {};
    quint8 service = 0;
    LogPhrases::Failure failure = LogPhrases::Failure::None;
    RunEvent event = RunEvent::None;
    LogLine::Level level = LogLine::Level::Unknown;
    LogLine::Form form = LogLine::Form::Plain;
    bool hasWorked : 1 = false; ///< as in LogPhrases
    bool hasRecovered : 1 = false;
    bool isFinal : 1 = false;      ///< as in LogLine
    bool isUnderstood : 1 = false; ///< it can be told whether it reports an error
    bool lacksZone : 1 = false;    ///< its time is taken as UTC
    bool isBare : 1 = false;       ///< it only gives the status of a request

    const KnownCause *known() const { return cause < 0 ? nullptr : &knownCauses()[std::size_t(cause)]; }
    /// Healthy servers log it too: an expired session, a failed login, a request for what is not there.
    bool isEveryday() const;
    bool isHangUp() const { return cause >= 0 && known()->kind == u"hang-up"; }
    /// Of something that runs now and then, so that silence proves little.
    bool isSeldom() const
    {
        return job != 0 || (axes.least != 0 && !axes.what().text.isEmpty()) ||
               (known() && known()->code == Code::LogSmtpFailed);
    }
    bool isAside() const { return service < logServices().size() && logServices()[service].isAside; }
    bool isOfDependency() const { return service < logServices().size() && logServices()[service].isDependency; }
};

/// The logs of all nodes, merged by time. Made by LogIndexer, then immutable and shared between threads.
struct LogIndex
{
    QStringList nodes;
    QStringList products; ///< by node, as far as its entries show
    QStringList services; ///< those of logServices(), then other programs
    QStringList files;
    std::deque<LogEntry> stored; ///< as they were read
    std::vector<quint32> order;  ///< into `stored`: by time, each once. A place in this list is called a row
    LogBlocks texts;
    quint32 patterns = 1;
    std::shared_ptr<const Redaction> redaction;

    std::size_t size() const { return order.size(); }
    const LogEntry &operator[](std::size_t row) const { return stored[order[row]]; }
    /// The first row that is not earlier; size() if there is none.
    std::size_t rowAt(qint64 at) const;
    /// The time of the newest entry that has one.
    qint64 end() const;
    /// The files with times whose zone is unknown, by the name that they give it. That is empty if they give none.
    QMap<QString, QStringList> filesWithoutZone() const;
};
using LogIndexPtr = std::shared_ptr<const LogIndex>;

/// The way to the text of entries, which hides their secrets. One for each thread.
class LogTexts
{
public:
    explicit LogTexts(const LogIndex &index) : m_index(index) {}

    /// As it stands in its file, without terminal sequences and what LogUnwrapper removes.
    QByteArray text(std::size_t row);
    LogLine line(std::size_t row, QJsonObject *fields = nullptr) { return LogLine::read(text(row), 0, fields); }

private:
    const LogIndex &m_index;
    std::map<quint32, QByteArray> m_blocks; ///< those used lately
    qsizetype m_bytes = 0;                  ///< of these
};

} // namespace rollcall
