// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trust/Agreements.h"

#include "base/JsonReading.h"
#include "platform/FileLock.h"
#include "platform/OpenFile.h"
#include "platform/Process.h"
#include "platform/SavedFile.h"
#include "trust/OwnChange.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <map>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int Schema = 1;
constexpr qint64 LargestFile = qint64{32} * 1024 * 1024;
/// Beyond this number, the oldest are dropped and must be agreed again.
constexpr std::size_t MostKept = 50'000;
/// Another process writes for a few milliseconds. Do not wait forever for one that was suspended meanwhile.
constexpr std::chrono::seconds LongestWaitForLock{10};
const QString DemoFile = u"agreements.json"_s;
const QString DemoFolder = u"rollcall-demo-"_s;

struct Content
{
    std::vector<Agreement> agreements;
    QString trouble;      ///< what is wrong with the file or a part of it; empty: nothing
    bool isNewer = false; ///< written by a newer version, so it must not be overwritten
};

std::optional<Agreement::Kind> kindNamed(const QString &name)
{
    using Kind = Agreement::Kind;
    for (const Kind kind : {Kind::File, Kind::Environment, Kind::Keychain, Kind::Request, Kind::Canary, Kind::Commands,
                            Kind::Kubernetes}) {
        if (kindName(kind) == name)
            return kind;
    }
    return std::nullopt;
}

/// The command as 0.2.0 had it. Leaving out the containers of `compose run` only narrows what was agreed then.
QString withoutOneOffFilter(QString command)
{
    return command.remove(" | xargs -I@ [sudo -n] docker ps -aq -f id=@ -f label=com.docker.compose.oneoff=False"_L1);
}

/// Returns false if part of the entry is not in the format of toBytes().
bool readEntry(const QJsonObject &entry, std::vector<Agreement> &agreements)
{
    const auto kind = kindNamed(entry.value("kind"_L1).toString());
    const auto name = json::someText(entry, "name"_L1);
    if (!kind || !name || !entry.value("to"_L1).isArray())
        return false;
    bool isGood = true;
    const QJsonArray destinations = entry.value("to"_L1).toArray();
    for (const auto &each : destinations) {
        if (const auto destination = destinationFrom(each.toObject()))
            agreements.push_back({*kind, *name, *destination});
        else
            isGood = false;
    }
    return isGood;
}

Content parse(const QByteArray &bytes)
{
    Content content;
    const Result<QJsonValue> document = json::parse(bytes);
    if (!document) {
        content.trouble = document.error().message;
        return content;
    }
    const QJsonObject object = document.value().toObject();
    const auto schema = json::integer(object, "schema"_L1);
    if (schema && *schema > Schema) {
        content.trouble = u"it was written by a newer version of rollcall"_s;
        content.isNewer = true;
        return content;
    }
    bool isGood = schema == Schema && object.value("agreements"_L1).isArray();
    const QJsonArray entries = isGood ? object.value("agreements"_L1).toArray() : QJsonArray();
    for (const auto &entry : entries)
        isGood = readEntry(entry.toObject(), content.agreements) && isGood;
    if (!isGood)
        content.trouble = u"it is damaged"_s;
    return content;
}

QByteArray toBytes(const std::vector<Agreement> &agreements)
{
    // Grouped by secret or request, because a secret of a large cluster has many destinations.
    std::vector<std::pair<Agreement, QJsonArray>> things;
    std::map<std::pair<Agreement::Kind, QString>, std::size_t> places;
    for (const Agreement &agreement : agreements) {
        const auto [place, isNew] = places.try_emplace({agreement.kind, agreement.name}, things.size());
        if (isNew)
            things.push_back({agreement, {}});
        things[place->second].second.append(toJson(agreement.to));
    }
    QJsonArray entries;
    for (const auto &[thing, destinations] : things)
        entries.append(
            QJsonObject{{u"kind"_s, kindName(thing.kind)}, {u"name"_s, thing.name}, {u"to"_s, destinations}});
    return QJsonDocument(QJsonObject{{u"schema"_s, Schema}, {u"agreements"_s, entries}}).toJson();
}

/// Reads an open file completely. Only this user may have write access to it.
Content readOpen(int file)
{
    const std::optional<FileStatus> status = fileStatus(file);
    if (!status || !status->isRegular)
        return {{}, u"it is not a regular file"_s};
    if (status->canOthersWrite())
        return {{}, u"other users can write it"_s};
    if (status->size > LargestFile)
        return {{}, u"it is too large"_s};
    QFile reader;
    if (!reader.open(file, QFile::ReadOnly, QFile::DontCloseHandle))
        return {{}, reader.errorString()};
    const QByteArray bytes = reader.read(LargestFile + 1);
    if (reader.error() != QFile::NoError || bytes.size() > LargestFile)
        return {{}, u"it cannot be read to its end"_s};
    return parse(bytes);
}

/// A missing file counts as empty.
Content readFile(const QString &path)
{
    const OpenFile file = OpenFile::forReading(path);
    if (!file)
        return errno == ENOENT || errno == ENOTDIR ? Content{} : Content{{}, qt_error_string(errno)};
    return readOpen(file.descriptor());
}

/// The folders of demonstrations that contain one of these secrets.
std::set<QString> demoFolders(const std::vector<Agreement> &agreements)
{
    std::set<QString> folders;
    for (const Agreement &agreement : agreements) {
        if (agreement.kind != Agreement::Kind::File)
            continue;
        const QString folder = QFileInfo(agreement.name).path();
        if (QFileInfo(folder).fileName().startsWith(DemoFolder))
            folders.insert(folder);
    }
    return folders;
}

} // namespace

QString Agreements::usualPath()
{
    const QString wanted = qEnvironmentVariable("XDG_CONFIG_HOME");
    const QString settings = QDir::isAbsolutePath(wanted) ? wanted : QString(homeOfUser() + u"/.config"_s);
    return settings + u"/rollcall/agreements.json"_s;
}

Agreements::Agreements(QString path) : m_path(std::move(path))
{
    refresh();
}

void Agreements::refresh()
{
    m_ofDemo.clear();
    if (m_path.isEmpty())
        return;
    Content content = readFile(m_path);
    m_trouble = content.trouble.isEmpty()
                    ? QString()
                    : u"what was agreed before cannot be read from %1, so it has to be agreed again: %2"_s.arg(
                          m_path, content.trouble);
    m_kept = {content.agreements.begin(), content.agreements.end()};
}

bool Agreements::covers(const Agreement &agreement) const
{
    if (agreement.kind == Agreement::Kind::Commands) {
        QStringList waiting = agreement.name.split(u'\n');
        for (const std::set<Agreement> *agreed : {&m_kept, &m_ofThisRun}) {
            for (const Agreement &each : *agreed) {
                if (each.kind != agreement.kind || each.to != agreement.to)
                    continue;
                for (const QString &command : each.name.split(u'\n'))
                    waiting.removeIf(
                        [&](const QString &one) { return one == command || withoutOneOffFilter(one) == command; });
            }
        }
        return waiting.isEmpty();
    }
    return m_kept.contains(agreement) || m_ofThisRun.contains(agreement) || m_ofDemo.contains(agreement);
}

std::optional<Destination> Agreements::agreedBefore(const Agreement &agreement) const
{
    const auto differences = [&agreement](const Destination &other) {
        const Destination &to = agreement.to;
        return int(other.scheme != to.scheme) + int(other.port != to.port) + int(other.connectTo != to.connectTo) +
               int(other.httpProxy != to.httpProxy) + int(other.jumpHost != to.jumpHost) + int(other.pin != to.pin) +
               int(other.caFile != to.caFile) + int(other.user != to.user);
    };
    const Destination *nearest = nullptr;
    for (const std::set<Agreement> *agreed : {&m_kept, &m_ofThisRun}) {
        for (auto it = agreed->lower_bound({agreement.kind, agreement.name, {}});
             it != agreed->end() && it->isSameThing(agreement); ++it) {
            if (it->to.host == agreement.to.host && (!nearest || differences(it->to) < differences(*nearest)))
                nearest = &it->to;
        }
    }
    return nearest && *nearest != agreement.to ? std::optional(*nearest) : std::nullopt;
}

std::vector<AgreementGroup> Agreements::grouped(const std::vector<Agreement> &agreements) const
{
    std::vector<AgreementGroup> things;
    std::map<std::pair<Agreement::Kind, QString>, std::size_t> places;
    for (const Agreement &agreement : agreements) {
        const auto [place, isNew] = places.try_emplace({agreement.kind, agreement.name}, things.size());
        if (isNew)
            things.push_back({{{agreement.kind, agreement.name, {}}}, {}});
        things[place->second].to.push_back({agreement.to, agreedBefore(agreement)});
    }
    std::vector<AgreementGroup> groups;
    std::map<std::vector<WantedDestination>, std::size_t> known;
    for (AgreementGroup &thing : things) {
        const auto [place, isNew] = known.try_emplace(thing.to, groups.size());
        if (isNew)
            groups.push_back(std::move(thing));
        else
            groups[place->second].things.push_back(std::move(thing.things.front()));
    }
    return groups;
}

Result<void> Agreements::agree(const std::vector<Agreement> &agreements)
{
    agreeForThisRun(agreements);
    if (m_path.isEmpty())
        return {};
    if (!QDir().mkpath(QFileInfo(m_path).path()))
        return Error{u"agreements.unwritable"_s, u"%1 cannot be made"_s.arg(QFileInfo(m_path).path())};
    const auto lock = FileLock::take(m_path + u".lock"_s, LongestWaitForLock);
    if (!lock)
        return Error{u"agreements.locked"_s, u"%1 cannot be written: %2"_s.arg(m_path, lock.error().message)};
    // Read the file again, so that agreements stored by other processes are kept.
    Content content = readFile(m_path);
    if (content.isNewer)
        return Error{u"agreements.newer"_s, u"%1 was written by a newer version of rollcall"_s.arg(m_path)};
    std::vector<Agreement> &all = content.agreements;
    const std::set<Agreement> given(agreements.begin(), agreements.end());
    std::erase_if(all, [&given](const Agreement &known) { return given.contains(known); });
    all.insert(all.end(), given.begin(), given.end());
    if (all.size() > MostKept)
        all.erase(all.begin(), all.end() - static_cast<std::ptrdiff_t>(MostKept));
    if (const Result<void> saved = savePrivateFile(m_path, toBytes(all)); !saved)
        return Error{u"agreements.unwritable"_s, u"%1 cannot be written: %2"_s.arg(m_path, saved.error().message)};
    m_trouble.clear();
    m_kept = {all.begin(), all.end()};
    return {};
}

void Agreements::agreeForThisRun(const std::vector<Agreement> &agreements)
{
    m_ofThisRun.insert(agreements.begin(), agreements.end());
}

void Agreements::agreeToRunningDemo(const std::vector<Agreement> &wanted)
{
    m_ofDemo.clear();
    for (const QString &folder : demoFolders(wanted)) {
        const QString path = folder + u'/' + DemoFile;
        const OpenFile file = OpenFile::forReading(path, Links::Refused);
        if (!file)
            continue;
        // If the lock is free, the demonstration has ended.
        if (isLockedElsewhere(file.descriptor())) {
            for (Agreement &agreement : readOpen(file.descriptor()).agreements) {
                // A demonstration may only agree for its own secrets, whoever wrote the file. It runs no commands.
                if (agreement.kind < Agreement::Kind::Commands &&
                    (!agreement.isSecret() || demoFolders({agreement}).contains(folder)))
                    m_ofDemo.insert(std::move(agreement));
            }
        }
    }
}

Result<void> Agreements::agreeToOwnChange(const ClusterFile *before, const ClusterFile &after)
{
    const std::vector<Agreement> made = agreementsOfOwnChange(*this, before, after);
    return made.empty() ? Result<void>() : agree(made);
}

Result<std::unique_ptr<DemoAgreements>> DemoAgreements::publish(const std::vector<Agreement> &agreements)
{
    const std::set<QString> folders = demoFolders(agreements);
    if (folders.empty())
        return std::unique_ptr<DemoAgreements>(new DemoAgreements(OpenFile()));
    const QString path = *folders.begin() + u'/' + DemoFile;
    const auto failed = [&path] {
        return Error{u"demo.no_folder"_s, u"%1 cannot be written: %2"_s.arg(path, qt_error_string(errno))};
    };
    OpenFile file = OpenFile::createPrivate(path);
    if (!file)
        return failed();
    if (!file.writeAll(toBytes(agreements)) || !tryLock(file.descriptor()))
        return failed();
    return std::unique_ptr<DemoAgreements>(new DemoAgreements(std::move(file)));
}

} // namespace rollcall
