// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Figures.h"
#include "platform/SavedFile.h"
#include "support/Places.h"

#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <cstdio>

// The window on an X server, over five nodes with a proxy, metrics and gossip: it must not be noticed.
namespace rollcall::bench {

using namespace Qt::StringLiterals;

namespace {

/// A program that keeps its files in `home`, and ends with this object.
class Child final : public QProcess
{
public:
    Child(const QString &home, const QString &program, const QStringList &arguments, const QString &display = {})
    {
        QProcessEnvironment variables;
        for (const QString &name : {u"HOME"_s, u"XDG_RUNTIME_DIR"_s})
            variables.insert(name, home);
        variables.insert(u"DISPLAY"_s, display);
        variables.insert(u"DBUS_SESSION_BUS_ADDRESS"_s, u"disabled:"_s);
        setProcessEnvironment(variables);
        start(program, arguments);
    }
    ~Child() override
    {
        terminate();
        waitForFinished(5000);
    }
};

/// How often its threads went to sleep, and so were woken.
qint64 wakeUpsOf(qint64 process)
{
    static const QRegularExpression Line(u"\nvoluntary_ctxt_switches:\\s*(\\d+)"_s);
    qint64 sum = 0;
    for (const QFileInfo &thread :
         QDir(u"/proc/%1/task"_s.arg(process)).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        QFile status(thread.filePath() + u"/status"_s);
        if (status.open(QFile::ReadOnly))
            sum += Line.match(QString::fromLatin1(status.readAll())).captured(1).toLongLong();
    }
    return sum;
}

} // namespace

std::vector<Figure> idleFigures()
{
    const QString program = test::programPath();
    const QTemporaryDir home;
    Child server(home.path(), u"Xvfb"_s, {u"-displayfd"_s, u"1"_s, u"-screen"_s, u"0"_s, u"1280x800x24"_s});
    Child cluster(home.path(), program, {u"demo"_s, u"--nodes"_s, u"5"_s});
    if (!server.waitForReadyRead() || !cluster.waitForReadyRead()) {
        std::fprintf(stderr, "benchmarks: Xvfb or %s does not start\n", qPrintable(program));
        return {};
    }
    runFor(std::chrono::seconds(1));
    QJsonObject file = QJsonDocument::fromJson(cluster.readAll()).object();
    file.insert("interval"_L1, "15s"_L1);
    const QString path = home.filePath(u"cluster.json"_s);
    if (!file.contains("nodes"_L1) || !saveFile(path, QJsonDocument(file).toJson()))
        return {};
    const Child window(home.path(), program, {u"--trust"_s, path},
                       u':' + QString::fromLatin1(server.readAll().trimmed()));
    runFor(std::chrono::seconds(15)); // the start is measured elsewhere
    const auto before = processorTimeOf(window.processId());
    const qint64 woken = wakeUpsOf(window.processId());
    constexpr int Seconds = 60;
    runFor(std::chrono::seconds(Seconds));
    if (window.state() != QProcess::Running)
        return {};
    const auto spent = processorTimeOf(window.processId()) - before;
    return {
        {u"idle window on five nodes, part of a core"_s, double(spent.count()) / 1e9 / Seconds * 100, u"%"_s, 1, {}},
        {u"idle window on five nodes, wake-ups of all threads"_s,
         double(wakeUpsOf(window.processId()) - woken) / Seconds,
         u"/s"_s,
         10,
         {}}};
}

} // namespace rollcall::bench
