// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/InspectionReaders.h"
#include "base/JsonReading.h"
#include "cluster/ProductProfile.h"
#include "logs/LogLine.h"
#include <QDir>
#include <QHostAddress>
#include <QJsonArray>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QRegularExpression linePattern(const QString &pattern)
{
    return QRegularExpression(pattern, QRegularExpression::MultilineOption);
}

QMap<QString, QString> propertiesIn(const QString &output)
{
    static const QRegularExpression pair = linePattern(uR"(^(\w+)=(.*)$)"_s);
    QMap<QString, QString> values;
    for (const QRegularExpressionMatch &match : pair.globalMatch(output))
        values.insert(match.captured(1), match.captured(2));
    return values;
}

QJsonObject serviceIn(const QString &output)
{
    const QMap<QString, QString> values = propertiesIn(output);
    if (!values.contains(u"ActiveState"_s))
        return {};
    return {
        {u"state"_s, values[u"SubState"_s].startsWith(u"auto-restart") ? u"restarting"_s : values[u"ActiveState"_s]},
        {u"status"_s, values.value(u"ExecMainStatus"_s, values[u"ExitCode"_s])},
        {u"restarts"_s, values.value(u"NRestarts"_s, u"0"_s)},
        {u"load"_s, values[u"LoadState"_s]},
        {u"result"_s, values[u"Result"_s]},
        {u"enabled"_s, values[u"UnitFileState"_s]},
        {u"started"_s, values[u"ExecMainStartTimestamp"_s].section(u' ', 1)},
        {u"outOfMemory"_s, values[u"Result"_s] == u"oom-kill" || values[u"OOMKilled"_s] == u"true"}};
}

QJsonObject detailsIn(const QString &output)
{
    const QMap<QString, QString> values = propertiesIn(output);
    if (values.isEmpty())
        return {};
    const qint64 limit = values[u"MemoryMax"_s].toLongLong() >> 20;
    const Result<QJsonValue> error = json::parse(u"[%1]"_s.arg(values[u"Error"_s]).toUtf8());
    return {{u"code"_s, values[u"ExecMainCode"_s]},
            {u"limit"_s, limit > 0 ? u"%1 MiB"_s.arg(limit) : QString()},
            {u"error"_s, error ? error.value()[0].toString().simplified() : QString()}};
}

/// Why systemd refused the last start, which its properties do not show, and the server's last words.
QJsonObject journalIn(const QString &output)
{
    QJsonObject result{{u"unread"_s, output.trimmed().isEmpty()}};
    const QStringList lines = output.split(u'\n', Qt::SkipEmptyParts);
    for (const QString &text : lines.mid(std::max<qsizetype>(lines.size() - 30, 1))) { // the first may be cut
        const LogLine line = LogLine::read(text.toUtf8());
        if (line.origin.program != "systemd") {
            if (line.hasOwnTime)
                result.insert(u"step", QString::fromUtf8(line.message).remove(u"..."_s));
        } else if (line.message.startsWith("Start")) {
            result = {{u"unread"_s, false}};
        } else if (text.contains(u"request repeated too quickly")) {
            result.insert(u"refusal", u"start-limit-hit"_s);
        } else if (text.contains(u"failed with result 'dependency'")) {
            result.insert(u"refusal", u"dependency"_s);
        }
    }
    return result;
}

/// runit's lines. A service that is down without being "normally up" was turned off.
QJsonObject ownServicesIn(const QString &output)
{
    static const QRegularExpression row = linePattern(uR"(^(run|down|fail): ([\w-]{1,40}): ([^;\n]*))"_s);
    QStringList up;
    QStringList down;
    for (const QRegularExpressionMatch &match : row.globalMatch(output)) {
        if (match.captured(1) != u"down" || match.captured(3).contains(u" up"))
            (match.captured(1) == u"run" ? up : down).append(match.captured(2));
    }
    return up.isEmpty() && down.isEmpty() ? QJsonObject()
                                          : QJsonObject{{u"up"_s, up.join(u", ")}, {u"down"_s, down.join(u", ")}};
}

QJsonObject openFilesIn(const QString &output)
{
    static const QRegularExpression figures(uR"(\A(\d{1,10})\nMax open files +(\d{1,10}) )"_s);
    const QRegularExpressionMatch match = figures.match(output);
    if (!match.hasMatch())
        return {};
    return {{u"open"_s, match.captured(1)},
            {u"most"_s, match.captured(2)},
            {u"full"_s, match.captured(1).toDouble() >= 0.99 * match.captured(2).toDouble()}};
}

/// The tightest limits of the process's control groups, and in `lack` the one that holds it back now.
QJsonObject limitsIn(const QString &output)
{
    static const QRegularExpression row =
        linePattern(uR"(^(?:Group=(.*)|([\w.]+:(?:nr_\w+|some)?)(?: avg10=| )?([\d.]{1,20})(?: (\d+))?))"_s);
    QMap<QString, QMap<QString, QList<double>>> groups;
    QString name;
    for (const QRegularExpressionMatch &match : row.globalMatch(output)) {
        name = match.hasCaptured(1) ? match.captured(1) : name;
        groups[name][match.captured(2)] << match.captured(3).toDouble() / std::max(1.0, match.captured(4).toDouble());
    }
    QJsonObject result;
    double leastCores = 1e6, leastBytes = 1e18;
    for (const auto &group : std::as_const(groups)) {
        const auto figure = [&group](const QString &key, double otherwise = 0) {
            return group[key].value(0, otherwise);
        };
        const auto growth = [&](const QString &key) { return group[key].value(1, figure(key)) - figure(key); };
        const double cores =
            figure(u"cpu.max:"_s, figure(u"cpu.cfs_quota_us:"_s) / std::max(1.0, figure(u"cpu.cfs_period_us:"_s)));
        const double throttled = growth(u"cpu.stat:nr_throttled"_s) / std::max(1.0, growth(u"cpu.stat:nr_periods"_s));
        const QString quota = QString::number(cores, 'g', 3);
        if (cores > 0 && throttled >= 0.5)
            return {{u"lack"_s, u"cpu"_s}, {u"cores"_s, quota}, {u"used"_s, qRound(100 * std::min(throttled, 1.0))}};
        const double bytes = std::min({figure(u"memory.max:"_s, 1e18), figure(u"memory.high:"_s, 1e18),
                                       figure(u"memory.limit_in_bytes:"_s, 1e18)});
        const QString limit = u"%1 MiB"_s.arg(qint64(bytes) >> 20);
        // The page cache fills any limit, so only waiting for memory counts.
        const double pressure = figure(u"memory.pressure:some"_s);
        if (figure(u"memory.current:"_s, figure(u"memory.usage_in_bytes:"_s)) >= 0.9 * bytes &&
            (pressure >= 10 || growth(u"memory.failcnt:"_s) >= 100))
            return {{u"lack"_s, u"memory"_s}, {u"memory"_s, limit}};
        if (cores > 0 && cores < std::exchange(leastCores, std::min(leastCores, cores)))
            result.insert(u"cores", quota);
        if (bytes < std::exchange(leastBytes, std::min(leastBytes, bytes)))
            result.insert(u"memory", limit);
        if (group.size() > 1) // the process's own group comes after those above it
            result.insert(u"used", qRound(std::min(pressure, 100.0)));
    }
    return result;
}

QJsonObject ageIn(const QString &output, const HostMachine &machine)
{
    const std::chrono::seconds age(propertiesIn(output).value(u"Seconds"_s, u"-1"_s).toInt());
    if (age.count() < 0)
        return {{u"path"_s, machine.install.path}};
    return {{u"path"_s, machine.install.path},
            {u"seconds"_s, int(age.count())},
            {u"young"_s, age < profileOf(machine.product).startupGrace}};
}

/// Of the lines of `ss -l`. The host of a wildcard may be empty.
QList<QUrl> localAddressesIn(const QString &output)
{
    static const QRegularExpression row(uR"(LISTEN +\d+ +\d+ +\[?([^\s\]%]{1,45})\S{0,20}:(\d{1,5}) )"_s);
    QList<QUrl> all;
    for (const QRegularExpressionMatch &match : row.globalMatch(output)) {
        QUrl &address = all.emplace_back();
        address.setHost(QHostAddress(match.captured(1)).toString());
        address.setPort(match.captured(2).toUShort());
    }
    return all;
}

QJsonObject socketsIn(const QString &output)
{
    QJsonArray ports;
    for (const QUrl &each : localAddressesIn(output).mid(0, 20))
        ports << each.port();
    return ports.isEmpty() ? QJsonObject() : QJsonObject{{u"ports"_s, ports}};
}

QJsonObject listenerIn(const QString &output, const HostMachine &machine)
{
    static const QRegularExpression user(uR"-(\("([^"\n]{1,32})",pid=([1-9]\d{0,8}),)-"_s);
    // These may listen on the server's behalf.
    static const QStringList fronts =
        u"apache2 caddy conmon docker-proxy envoy haproxy httpd nginx openresty pasta rootlesskit rootlessport sshd stunnel stunnel4 systemd traefik"_s
            .split(u' ');
    QJsonObject result{{u"port"_s, QString::number(machine.ports.front())}};
    QMap<QString, QString> pids;
    for (const QRegularExpressionMatch &match : user.globalMatch(output))
        pids.insert(match.captured(1), match.captured(2));
    if (pids.isEmpty())
        return output.trimmed() == u"Listeners:" ? result : QJsonObject();
    const QString own = profileOf(machine.product).host.program.section(u'/', -1);
    const QString program = pids.firstKey();
    result.insert(u"program"_s, program);
    result.insert(u"pid"_s, pids.first());
    // Connections arrive, so no firewall is in the way, but nobody accepts them.
    static const QRegularExpression queued(uR"(LISTEN +[1-9])"_s);
    result.insert(u"waiting"_s, output.contains(queued));
    result.insert(u"own"_s, program == own);
    // One that is bound to other addresses does not get this computer's connections.
    const QList<QUrl> bound = localAddressesIn(output);
    const auto isOther = [asked = QHostAddress(machine.address)](const QUrl &each) {
        const QHostAddress address(each.host());
        return !asked.isNull() && !address.isNull() && address != asked && address != QHostAddress::AnyIPv4 &&
               address != QHostAddress::AnyIPv6;
    };
    if (!bound.isEmpty() && std::ranges::all_of(bound, isOther))
        result.insert(u"only"_s, bound.front().host());
    result.insert(u"foreign"_s, pids.size() == 1 && !own.isEmpty() && program != own && !fronts.contains(program));
    return result;
}

/// The fullest one, by space or by inodes.
QJsonObject diskIn(const QString &output)
{
    static const QRegularExpression row = linePattern(uR"( (\d{1,3})% +(?:/proc/\d+/root)?(/.{0,200})$)"_s);
    QJsonObject fullest;
    for (const QRegularExpressionMatch &match : row.globalMatch(output)) {
        const int used = match.captured(1).toInt();
        if (used <= fullest.value(u"used").toInt(-1))
            continue;
        fullest = {{u"used"_s, used}, {u"path"_s, match.captured(2)}};
        if (output.first(match.capturedStart()).contains(u"IUse%"))
            fullest.insert(u"inodes"_s, true);
    }
    return fullest;
}

QJsonObject memoryKillIn(const QString &output)
{
    constexpr double RecentSeconds = 1800;
    static const QRegularExpression killed =
        linePattern(uR"(^(\d{1,12})\..{0,200}Killed process \d+ \((.{1,32}?)\))"_s);
    const double now = output.section(u'\n', 0, 0).toDouble();
    if (now <= 0)
        return {};
    const QRegularExpressionMatch match = killed.match(output);
    const bool isRecent = match.hasMatch() && now - match.captured(1).toDouble() <= RecentSeconds;
    const double oldest = propertiesIn(output).value(u"Oldest"_s).toDouble();
    return {{u"program"_s, isRecent ? match.captured(2) : QString()},
            {u"ofHost"_s, isRecent && match.captured().contains(u"Out of memory")},
            {u"complete"_s, oldest > 0 && now - oldest >= RecentSeconds}};
}

/// The other Compose project that has containers from the node's files, if any.
QJsonObject projectsIn(const QString &output, const InstallSettings &install)
{
    static const QRegularExpression container = linePattern(uR"(^Project=([\w-]{1,128})\|(.*)$)"_s);
    if (!output.trimmed().endsWith(u"Listed"))
        return {};
    const QString own = propertiesIn(output).value(u"Own"_s, install.composeProject).remove(u'"');
    QJsonObject result{{u"listed"_s, true}};
    for (const QRegularExpressionMatch &match : container.globalMatch(output)) {
        const QString file = match.captured(2).section(u',', 0, 0);
        if (match.captured(1) != own && QDir::cleanPath(file) == QDir::cleanPath(install.composeFiles.value(0)))
            result.insert(u"other"_s, match.captured(1));
    }
    return result;
}

/// Who holds the server's stop; nothing if nobody does. A person who follows a procedure by hand takes no lock.
QJsonObject holdIn(const QString &output, const InstallSettings &install)
{
    const QMap<QString, QString> values = propertiesIn(output);
    const QStringList holds = values[u"Holds"_s].split(u' ');
    // All sites of a host share the folder, so systemd says whose unit is meant.
    const bool isHeld = install.kind == InstallSettings::Kind::Docker
                            ? holds.contains(u"logins")
                            : holds.contains(u"unit") && (!values.contains(u"DropInPaths"_s) ||
                                                          values[u"DropInPaths"_s].contains(u"/rollcall-hold.conf"));
    if (!isHeld)
        return {};
    QJsonObject result{{u"held"_s, true}};
    for (const QString &key : {u"owner"_s, u"procedure"_s, u"step"_s, u"time"_s})
        result.insert(key, values[key]);
    return result;
}

QJsonObject variablesIn(const QString &output)
{
    static const QRegularExpression name(uR"(\b([A-Z0-9_]{1,120})=)"_s);
    QJsonArray names;
    for (const QRegularExpressionMatch &match : name.globalMatch(output))
        names.append(match.captured(1));
    return names.isEmpty() ? QJsonObject() : QJsonObject{{u"names"_s, names}};
}

} // namespace

QJsonObject readInspection(const QString &command, const QString &output, const HostMachine &machine)
{
    if (command == u"unit")
        return serviceIn(output);
    if (command == u"details")
        return detailsIn(output);
    if (command == u"projects")
        return projectsIn(output, machine.install);
    if (command == u"journal")
        return journalIn(output);
    if (command == u"services")
        return ownServicesIn(output);
    if (command == u"limits")
        return limitsIn(output);
    if (command == u"files")
        return openFilesIn(output);
    if (command == u"age" && output.startsWith(u"Installed"))
        return ageIn(output, machine);
    if (command == u"listener")
        return listenerIn(output, machine);
    if (command == u"sockets")
        return socketsIn(output);
    if (command.endsWith(u"disks"))
        return diskIn(output);
    if (command == u"memory-kills")
        return memoryKillIn(output);
    if (command == u"hold")
        return holdIn(output, machine.install);
    if (command == u"variables")
        return variablesIn(output);
    // Of several mounts on one folder, the last one counts. Its options may hold a login.
    const QStringList words = output.trimmed().section(u'\n', -1).split(u' ', Qt::SkipEmptyParts);
    if (command == u"mounts" && words.size() >= 4)
        return {{u"path"_s, machine.dataFolder},
                {u"type"_s, words[words.size() - 2].left(40)},
                {u"readOnly"_s, words.back().split(u',').contains(u"ro")}};
    if (command == u"owner" && words.size() == 2 && words[1].size() == 10)
        return {{u"path"_s, machine.dataFolder}, {u"owner"_s, words[0].left(40)}, {u"mode"_s, words[1]}};
    return {};
}

bool showsNoContainer(const QString &output, const QString &error)
{
    return output == u"LoadState=not-found\n" || error.contains(u"no such object", Qt::CaseInsensitive) ||
           error.contains(u"requires at least 1 argument");
}

QJsonObject readPodEvents(const QByteArray &answer, const QString &pod)
{
    const Result<QJsonValue> parsed = json::parse(answer);
    if (!parsed || !parsed.value()[u"items"].isArray())
        return {};
    QString newest;
    QString warning;
    for (const QJsonValue event : parsed.value()[u"items"].toArray()) {
        const QString at = event[u"lastTimestamp"].toString(event[u"eventTime"].toString());
        if (event[u"type"] == "Warning"_L1 && event[u"involvedObject"][u"name"] == pod && at >= newest) {
            newest = at;
            warning = event[u"message"].toString();
        }
    }
    return {{u"warning"_s, warning}};
}

} // namespace rollcall
