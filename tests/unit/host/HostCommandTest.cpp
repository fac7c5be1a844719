// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The fixed list, run in a real shell in which each tool only writes down how it was called.
#include "host/HostCommand.h"
#include "base/ScriptLines.h"
#include "host/HostScript.h"

#include "support/PrintTo.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QRegularExpression>
#include <QSet>
#include <QTemporaryDir>
#include <gmock/gmock.h>

using namespace rollcall;
using namespace Qt::StringLiterals;

namespace {

using Kind = InstallSettings::Kind;

HostMachine machine(const QString &product, Kind kind, const QString &path = u"/opt/chat"_s)
{
    return {.node = u"app1"_s,
            .login = u"mm@10.0.0.1"_s,
            .jumpHost = {},
            .product = product,
            .install = {kind, path, u"chat"_s},
            .ports = {8065, 8074},
            .dataFolder = path + u"/data"_s};
}

std::vector<HostMachine> machines(const QString &path = u"/opt/chat"_s)
{
    std::vector<HostMachine> all;
    for (const QString &product : ClusterFile::products()) {
        for (const Kind kind : {Kind::Tarball, Kind::Package, Kind::Docker})
            all.push_back(machine(product, kind, path));
    }
    return all;
}

const HostCommand &named(const std::vector<HostCommand> &commands, const QString &name)
{
    const auto found =
        std::find_if(commands.begin(), commands.end(), [&](const HostCommand &each) { return each.name == name; });
    EXPECT_NE(found, commands.end()) << name.toStdString();
    return found == commands.end() ? commands.front() : *found;
}

/// Every line that may run on these machines, once.
QStringList linesOf(const std::vector<HostMachine> &all)
{
    QStringList lines;
    for (const HostMachine &each : all) {
        for (const HostCommand &command : hostCommands(each))
            lines << command.shell << command.asRoot;
        for (const HostCommand &command : inspectionCommands(each))
            lines << command.shell << command.asRoot;
        for (const HostCommand &command : tailCommands(each))
            lines << command.shell << command.asRoot;
    }
    lines.removeAll(QString());
    lines.removeDuplicates();
    return lines;
}

/// Tools that the commands may use; each only writes down its arguments and prints a number.
class Recorder
{
public:
    static inline const QStringList Tools =
        u"cat chronyc cut df docker findmnt getcap gitlab-ctl grep id journalctl ls nproc ss sudo sysctl tail "
        u"systemctl "
        "tar timedatectl wc find sed sort zcat date stat head ps readlink du dpkg-query uname getconf tr python3 timeout"_s
            .split(u' ');

    Recorder()
    {
        for (const QString &tool : Tools) {
            QFile file(m_tools.filePath(tool));
            EXPECT_TRUE(file.open(QFile::WriteOnly));
            // One write for each call, because the tools of a pipeline run at the same time.
            file.write("#!/bin/sh\nl=${0##*/}; for a; do l=\"$l\037$a\"; done; printf '%s\\n' \"$l\" >> " +
                       m_log.filePath(u"calls"_s).toUtf8() + '\n' +
                       (tool == u"sudo" ? "shift; exec \"$@\"\n" : "echo 7\n"));
            file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        }
    }

    /// The calls of one line, each as tool and arguments.
    std::vector<QStringList> run(const QString &line)
    {
        QFile::remove(m_log.filePath(u"calls"_s));
        QProcess shell;
        QProcessEnvironment environment;
        environment.insert(u"PATH"_s, m_tools.path());
        shell.setProcessEnvironment(environment);
        shell.setWorkingDirectory(m_place.path());
        shell.start(u"/bin/sh"_s, {u"-c"_s, line});
        EXPECT_TRUE(shell.waitForFinished(30000));
        errors = shell.readAllStandardError();
        std::vector<QStringList> calls;
        QFile log(m_log.filePath(u"calls"_s));
        if (log.open(QFile::ReadOnly)) {
            for (const QByteArray &call : log.readAll().split('\n')) {
                if (!call.isEmpty())
                    calls.push_back(QString::fromUtf8(call).split(u'\x1f'));
            }
        }
        return calls;
    }
    QStringList left() const { return QDir(m_place.path()).entryList(QDir::AllEntries | QDir::NoDotAndDotDot); }

    QByteArray errors;

private:
    QTemporaryDir m_tools;
    QTemporaryDir m_log;
    QTemporaryDir m_place;
};

/// Whether this call cannot change anything.
bool isReading(const QStringList &call)
{
    const QString &tool = call.front();
    const QString first = call.value(1);
    if (tool == u"sudo")
        return first == u"-n" && Recorder::Tools.contains(call.value(2));
    if (tool == u"systemctl" || tool == u"timedatectl")
        return first == u"show";
    if (tool == u"docker")
        return first == u"inspect" || first == u"info" || first == u"ps" || first == u"logs" ||
               (first == u"cp" && call.back() == u"-");
    if (tool == u"python3") // the tests of the installation run its script
        return first == u"-I" && call.value(2) == u"-";
    if (tool == u"timeout")
        return isReading(call.mid(2));
    if (tool == u"gitlab-ctl")
        return first == u"status";
    if (tool == u"chronyc")
        return first == u"tracking";
    if (tool == u"sysctl")
        return first == u"-e" && call.filter(QRegularExpression(u"=|^-[^e]"_s)).isEmpty();
    if (tool == u"sed" && call.size() <= 3) // one substitution in a pipe, with no flag but p
        return (call.size() == 2 || first == u"-n" || first == u"-nE") &&
               call.back().contains(QRegularExpression(uR"(^\d?s(.)(?:(?!\1).)*\1(?:(?!\1).)*\1p?$)"_s));
    if (tool == u"sed")
        return first == u"-n" && call.value(2).endsWith(u"|p") && call.size() == 4;
    if (tool == u"find")
        return call.filter(QRegularExpression(u"^-(?!maxdepth$|name$)"_s)).isEmpty();
    if (tool == u"sort")
        return call.size() == 1 || (call.size() == 2 && first == u"-r");
    if (tool == u"tar")
        return first == u"-xOf" && call.value(2) == u"-";
    if (tool == u"journalctl")
        return call.filter(QRegularExpression(u"vacuum|rotate|flush|sync|update|setup"_s)).isEmpty();
    return tool != u"ss" || !call.contains(u"-K"_s);
}

} // namespace

TEST(HostCommands, OnlyRead)
{
    Recorder recorder;
    for (const QString &line : linesOf(machines())) {
        SCOPED_TRACE(line.toStdString());
        QString shell = QString(line).remove(quotedScript(u"mattermost.py"_s));
        EXPECT_FALSE(shell.remove(u"2>&1"_s).remove(u">/dev/null"_s).contains(u'>')) << "writes a file";
        EXPECT_FALSE(shell.contains(u'\n'));
        for (const QStringList &call : recorder.run(line))
            EXPECT_TRUE(isReading(call)) << call.join(u' ').toStdString();
        EXPECT_FALSE(recorder.errors.contains("not found")) << recorder.errors.toStdString();
    }
    EXPECT_EQ(recorder.left(), QStringList());
}

TEST(HostCommands, PassHostileNamesAsSingleArguments)
{
    Recorder recorder;
    const QString path = u"/opt/it's $(touch a) `touch b` \"; touch c; > d * {data} {sudo}"_s;
    for (const QString &line : linesOf(machines(path))) {
        for (const QStringList &call : recorder.run(line)) {
            EXPECT_TRUE(isReading(call)) << call.join(u' ').toStdString();
            // Where it is, it is whole.
            for (const QString &argument : call) {
                if (argument.contains(u"it's"_s))
                    EXPECT_TRUE(argument.contains(path)) << argument.toStdString();
            }
        }
        EXPECT_FALSE(recorder.errors.contains("not found")) << recorder.errors.toStdString();
    }
    EXPECT_EQ(recorder.left(), QStringList());
    const std::vector<QStringList> calls =
        recorder.run(named(hostCommands(machine(u"mattermost"_s, Kind::Tarball, path)), u"log"_s).shell);
    ASSERT_EQ(calls.size(), 1U);
    EXPECT_EQ(calls.front().back(), QString(path + u"/logs/mattermost.log"_s));
}

TEST(HostCommands, AreShownAsTheyRun)
{
    const std::vector<HostCommand> commands = hostCommands(machine(u"mattermost"_s, Kind::Tarball));
    const HostCommand &log = named(commands, u"log"_s);
    EXPECT_EQ(log.shell, u"tail -c 10000000 /opt/chat/logs/mattermost.log"_s);
    EXPECT_EQ(log.asRoot, u"sudo -n tail -c 10000000 /opt/chat/logs/mattermost.log"_s);
    EXPECT_EQ(log.shown, u"[sudo -n] tail -c 10000000 /opt/chat/logs/mattermost.log"_s);
    EXPECT_EQ(log.file, u"host/mattermost.log"_s);
    const HostCommand &mounts = named(commands, u"mounts"_s);
    EXPECT_EQ(mounts.shell, u"findmnt -n -o TARGET,SOURCE,FSTYPE,OPTIONS -T /opt/chat/data"_s);
    EXPECT_EQ(mounts.asRoot, QString());
    EXPECT_EQ(mounts.shown, u"findmnt -n -o TARGET,SOURCE,FSTYPE,OPTIONS -T {data}"_s);
}

TEST(HostCommands, AScriptIsShownWholeAndAgreedAsOneLine)
{
    const std::vector<HostCommand> commands = hostCommands(machine(u"mattermost"_s, Kind::Tarball));
    const HostCommand &places = named(commands, u"installed-places"_s);
    EXPECT_FALSE(places.shown.contains(u'\n'));
    EXPECT_EQ(asReadableLines(places.shown).remove(u"[sudo -n] "_s), places.shell);
    EXPECT_TRUE(places.asRoot.endsWith(u"\n' | sudo -n python3 -I - chat /opt/chat"));
}

TEST(HostCommands, HaveNamesAndFilesOfTheirOwn)
{
    for (const HostMachine &each : machines()) {
        QSet<QString> names;
        QSet<QString> files;
        const std::vector<HostCommand> commands = hostCommands(each);
        for (const HostCommand &command : commands) {
            names.insert(command.name);
            files.insert(command.file);
            EXPECT_FALSE(command.purpose.isEmpty());
            EXPECT_TRUE(command.file.startsWith(u"host/"_s));
        }
        EXPECT_EQ(names.size(), static_cast<qsizetype>(commands.size()));
        EXPECT_EQ(files.size(), static_cast<qsizetype>(commands.size()));
    }
}

TEST(HostCommands, AskAGenericNodeForNoServiceThatNobodyNamed)
{
    const ClusterFile file =
        ClusterFile::parse(R"({ "schema": 1, "name": "x", "product": "generic", "jumpHost": "bastion", "nodes": [
            { "name": "a", "url": "tcp://db1:5432", "ssh": true },
            { "name": "b", "url": "tcp://db2:5432", "ssh": "me@db2", "install": { "service": "postgresql" } } ] })",
                           u"f"_s)
            .value();
    const auto has = [&](int node) {
        const HostMachine each = machineOf(file.settings(TargetId{node}), file.jumpHost);
        EXPECT_EQ(each.jumpHost, u"bastion"_s);
        EXPECT_EQ(each.ports, std::vector<int>{5432});
        const std::vector<HostCommand> commands = hostCommands(each);
        return std::any_of(commands.begin(), commands.end(),
                           [](const HostCommand &command) { return command.name == u"journal"; });
    };
    EXPECT_FALSE(has(0));
    EXPECT_TRUE(has(1));
    EXPECT_EQ(machineOf(file.settings(TargetId{0}), {}).login, u"db1"_s);
}
