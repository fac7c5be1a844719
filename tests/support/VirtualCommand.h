// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/Command.h"
#include "demo/DemoCluster.h"
#include "support/Settle.h"
#include "support/VirtualTime.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryFile>
#include <gtest/gtest.h>

namespace rollcall::test {

/// The built-in cluster in virtual time, with its cluster file on disk.
class VirtualDemo : public VirtualTime
{
public:
    /// `fault`: `NAME` or `NAME:NODE`; may be empty.
    explicit VirtualDemo(const QString &fault, DemoCluster::Options options = {})
        : cluster(withClock(std::move(options)))
    {
        EXPECT_TRUE(fault.isEmpty() || cluster.injectAll({fault}).ok());
        EXPECT_TRUE(cluster.start().ok());
        EXPECT_TRUE(m_file.open() && m_file.write(cluster.clusterFile()) > 0 && m_file.flush());
    }
    QString file() const { return m_file.fileName(); }

    DemoCluster cluster;

private:
    DemoCluster::Options withClock(DemoCluster::Options options)
    {
        options.clock = &clock;
        return options;
    }

    QTemporaryFile m_file;
};

/// A command line that runs in this process and in virtual time, so that a busy machine cannot make it pass a limit.
class VirtualCommand
{
public:
    explicit VirtualCommand(const QStringList &arguments) : m_time(m_ownTime) { start(arguments); }
    /// The cluster's file is added to the arguments.
    VirtualCommand(VirtualDemo &demo, const QStringList &arguments) : m_time(demo)
    {
        start(arguments + QStringList{demo.file(), QStringLiteral("--trust")});
    }

    VirtualCommand(VirtualTime &time, HttpClient &http, const QStringList &arguments) : m_time(time)
    {
        start(arguments, &http);
    }

    bool runUntil(const std::function<bool()> &holds, Milliseconds longest = std::chrono::minutes(1))
    {
        const auto isDone = [&] {
            for (int idle = 0; idle < 3;) { // a chain of requests takes no time
                m_time.clock.advance(Milliseconds(0));
                idle = QAbstractEventDispatcher::instance()->processEvents(QEventLoop::AllEvents) ? 0 : idle + 1;
            }
            settle();
            out = m_out.text();
            errors = m_errors.text();
            return holds();
        };
        // Small steps, because a check has less than a second to spare.
        return m_time.runUntil(longest, isDone, Milliseconds(20));
    }
    /// The exit status; -1 if it does not end.
    int status()
    {
        runUntil([this] { return m_status >= 0; });
        m_command.reset();
        return m_status;
    }
    Milliseconds waited() const { return std::chrono::duration_cast<Milliseconds>(m_time.clock.now() - m_begun); }
    QJsonObject json() const { return QJsonDocument::fromJson(out).object(); }
    QByteArrayList lines() const { return out.split('\n').first(out.count('\n')); }

    QByteArray out;
    QByteArray errors;

private:
    struct Stream
    {
        QTemporaryFile file;
        Output output{file.open() ? file.handle() : -1};
        QByteArray text() const
        {
            QFile reader(file.fileName());
            return reader.open(QFile::ReadOnly) ? reader.readAll() : QByteArray();
        }
    };

    void start(const QStringList &arguments, HttpClient *http = nullptr)
    {
        Result<Invocation> read = readCommandLine(arguments);
        ASSERT_TRUE(read.ok()) << read.error().message.toStdString();
        read.value().clock = &m_time.clock;
        read.value().http = http ? http : &m_time.http;
        m_command = read.value().make(read.value(), {m_out.output, m_errors.output});
        QObject::connect(m_command.get(), &Command::finished, m_command.get(), [this](int given) { m_status = given; });
        const Result<void> started = m_command->start();
        ASSERT_TRUE(started.ok()) << started.error().message.toStdString();
    }

    VirtualTime m_ownTime;
    VirtualTime &m_time;
    TimePoint m_begun = m_time.clock.now();
    Stream m_out;
    Stream m_errors;
    int m_status = -1;
    std::unique_ptr<Command> m_command;
};

} // namespace rollcall::test
