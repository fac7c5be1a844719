// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/OwnLog.h"

#include "base/ProgramVersion.h"

#include <QDateTime>
#include <QSysInfo>
#include <deque>
#include <mutex>

namespace rollcall::ownlog {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t MostLines = 2000;
constexpr qsizetype LongestLine = 2000;

struct Kept
{
    std::mutex mutex;
    std::deque<QByteArray> lines;
    QtMessageHandler before = nullptr;
    std::function<void(const QByteArray &)> print;
};

/// Never destroyed, because other threads may still write while the program ends.
Kept &kept()
{
    static auto *const the = new Kept;
    return *the;
}

const char *nameOf(QtMsgType type)
{
    switch (type) {
    case QtDebugMsg:
        return "debug";
    case QtInfoMsg:
        return "info";
    case QtWarningMsg:
        return "warning";
    case QtCriticalMsg:
        return "critical";
    case QtFatalMsg:
        return "fatal";
    }
    return "";
}

void take(QtMsgType type, const QMessageLogContext &context, const QString &message)
{
    const QByteArray line = QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs).toLatin1() + ' ' +
                            nameOf(type) + ' ' + (context.category ? context.category : "default") + ": " +
                            message.toUtf8().left(LongestLine).replace('\n', ' ');
    std::function<void(const QByteArray &)> print;
    {
        const std::lock_guard lock(kept().mutex);
        print = kept().print;
        kept().lines.push_back(line);
        if (kept().lines.size() > MostLines)
            kept().lines.pop_front();
    }
    // When the peer hangs up, Qt's SOCKS client closes its inner socket before it tells the outer one. A WebSocket that
    // answers a close frame in between causes this warning, which is harmless and cannot be avoided from outside.
    if (message == "QIODevice::write (QTcpSocket): device not open"_L1)
        return;
    if (print && type != QtFatalMsg)
        print(qFormatLogMessage(type, context, message).toUtf8() + '\n');
    else if (kept().before)
        kept().before(type, context, message);
}

} // namespace

void keep()
{
    kept().before = qInstallMessageHandler(&take);
}

void printWith(std::function<void(const QByteArray &)> print)
{
    const std::lock_guard lock(kept().mutex);
    kept().print = std::move(print);
}

QByteArray text()
{
    QByteArray text = "rollcall " + QByteArray(programVersion()) + ", Qt " + QByteArray(qVersion()) + ", " +
                      QSysInfo::prettyProductName().toUtf8() + ", " + QSysInfo::kernelVersion().toUtf8() + ", " +
                      QSysInfo::currentCpuArchitecture().toUtf8() + '\n';
    const std::lock_guard lock(kept().mutex);
    for (const QByteArray &line : kept().lines)
        text += line + '\n';
    return text;
}

} // namespace rollcall::ownlog
