// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/Patience.h"
#include "support/Places.h"
#include "support/WaitFor.h"
#include "support/WaitingTime.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QTimer>
#include <algorithm>
#include <functional>
#include <gtest/gtest.h>
#include <memory>
#include <optional>
#include <vector>

namespace rollcall::test {

inline constexpr std::chrono::seconds ProgramTimeout{60};

/// waitFor() with patience for whole programs.
inline bool waitUntil(const std::function<bool()> &holds, std::chrono::milliseconds limit = ProgramTimeout)
{
    return waitFor(holds, limit);
}

/// The built program as a process of its own, without a display. Ended with the object.
class Program
{
public:
    /// For who prepares `process` before start().
    Program() = default;
    explicit Program(const QStringList &arguments, const QStringList &environment = {})
    {
        start(arguments, environment);
    }
    void start(const QStringList &arguments, const QStringList &environment = {})
    {
        QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
        for (const char *name : {"DISPLAY", "WAYLAND_DISPLAY", "QT_QPA_PLATFORM", "NO_COLOR"})
            variables.remove(QString::fromLatin1(name));
        // What the person who runs the tests has agreed to counts for nothing here.
        static const QTemporaryDir settings;
        variables.insert(QStringLiteral("XDG_CONFIG_HOME"), settings.path());
        for (const QString &each : environment)
            variables.insert(each.section(u'=', 0, 0), each.section(u'=', 1));
        process.setProcessEnvironment(variables);
        QObject::connect(&process, &QProcess::readyReadStandardOutput, &process,
                         [this] { out += process.readAllStandardOutput(); });
        QObject::connect(&process, &QProcess::readyReadStandardError, &process,
                         [this] { errors += process.readAllStandardError(); });
        QStringList all = launcher + QStringList{path()} + arguments;
        // The tests of a program share a home, where a watch would continue the history of the test before.
        const bool hasOwnData = std::ranges::any_of(environment, [](const QString &each) {
            return each.startsWith(u"HOME=") || each.startsWith(u"XDG_DATA_HOME=");
        });
        if (arguments.value(0) == u"watch" && !arguments.contains(u"--keep") && !hasOwnData)
            all << QStringLiteral("--no-keep");
        process.start(all.front(), all.mid(1));
    }
    ~Program()
    {
        if (process.state() != QProcess::NotRunning) {
            process.terminate();
            if (!process.waitForFinished(10000))
                process.kill();
            process.waitForFinished();
        }
    }
    Program(const Program &) = delete;
    Program &operator=(const Program &) = delete;

    static QString path() { return qEnvironmentVariable("ROLLCALL_PROGRAM", programPath()); }

    /// From now on waited() counts. `peers`: whose answers it may wait for.
    void measure(const std::vector<const Program *> &peers = {})
    {
        std::vector<qint64> processes{process.processId()};
        for (const Program *peer : peers)
            processes.push_back(peer->process.processId());
        m_waiting.emplace(std::move(processes));
        m_tick.callOnTimeout([this] { m_waiting->look(); });
        m_tick.start(std::chrono::milliseconds(10));
    }
    /// What it has spent waiting since measure(), to its end at most.
    std::chrono::milliseconds waited()
    {
        m_tick.stop();
        return m_waiting->waited();
    }

    bool isFinished() const { return process.state() == QProcess::NotRunning; }
    /// The exit status; -1 when it did not end by itself in time, or crashed.
    int status(std::chrono::milliseconds limit = ProgramTimeout)
    {
        if (!waitForEnd(limit) || process.exitStatus() != QProcess::NormalExit)
            return -1;
        out += process.readAllStandardOutput();
        errors += process.readAllStandardError();
        return process.exitCode();
    }
    QJsonObject json() const { return QJsonDocument::fromJson(out).object(); }
    /// Complete lines of standard output.
    QList<QByteArray> lines() const
    {
        QList<QByteArray> list = out.split('\n');
        list.removeLast();
        return list;
    }

    QStringList launcher; ///< what starts it, with its own arguments; empty: nothing does
    QProcess process;
    QByteArray out;
    QByteArray errors;

private:
    /// Beside other tests, a replay may get a tenth of a core. So a program gets more time while it only computes.
    bool waitForEnd(std::chrono::milliseconds limit) const
    {
        const auto hasEnded = [this] { return isFinished(); };
        if (waitUntil(hasEnded, limit))
            return true;
        WaitingTime idle({process.processId()});
        const QDeadlineTimer last(3 * limit);
        while (!waitUntil(hasEnded, std::chrono::milliseconds(200))) {
            if (idle.waited() > std::chrono::seconds(5) || last.hasExpired())
                return false;
        }
        return true;
    }

    std::optional<WaitingTime> m_waiting;
    QTimer m_tick;
};

/// `rollcall demo` as a process, and its cluster file on disk.
class DemoProgram : public Program
{
public:
    explicit DemoProgram(const QStringList &arguments = {}) : Program(QStringList{QStringLiteral("demo")} + arguments)
    {}

    bool isServing() const { return out.endsWith("}\n"); }
    /// The path of its cluster file, withPatience(); waits for it.
    QString file()
    {
        awaitFile();
        return save(QStringLiteral("demo.json"), QJsonDocument(withPatience(json())).toJson());
    }
    /// Writes a line of input and waits for its answer.
    QByteArray say(const QByteArray &line)
    {
        errors.clear();
        process.write(line + "\n");
        EXPECT_TRUE(waitUntil([this] { return errors.endsWith('\n'); }));
        return errors.trimmed();
    }
    QByteArray token() const
    {
        QFile secret(json().value(QStringLiteral("token")).toObject().value(QStringLiteral("file")).toString());
        EXPECT_TRUE(secret.open(QFile::ReadOnly));
        return secret.readAll().trimmed();
    }

private:
    void awaitFile()
    {
        EXPECT_TRUE(waitUntil([this] { return isServing() || isFinished(); })) << errors.toStdString();
    }
    QString save(const QString &name, const QByteArray &content) const
    {
        QFile file(m_folder.filePath(name));
        EXPECT_TRUE(file.open(QFile::WriteOnly | QFile::Truncate));
        file.write(content);
        return file.fileName();
    }

    QTemporaryDir m_folder;
};

/// Codes of the report's findings that weigh anything, sorted, each once.
inline QStringList codes(const QJsonObject &report)
{
    QStringList list;
    for (const QJsonValue &finding : report.value(QStringLiteral("findings")).toArray()) {
        if (finding[QStringLiteral("severity")] != QStringLiteral("info"))
            list.append(finding[QStringLiteral("code")].toString());
    }
    list.sort();
    list.removeDuplicates();
    return list;
}

} // namespace rollcall::test
