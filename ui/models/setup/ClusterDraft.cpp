// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/setup/ClusterDraft.h"

#include "base/TypedText.h"
#include "cluster/ExtraSettings.h"
#include "cluster/FieldForms.h"
#include "cluster/FileWarnings.h"
#include "cluster/JsonPositions.h"
#include "cluster/TypedJson.h"
#include "ui/models/setup/DatabaseAddress.h"
#include "ui/models/setup/JsonEditing.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QUuid>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto NewCluster = R"({
  "schema": 1,
  "name": "",
  "product": "mattermost",
  "nodes": [
    { "name": "app1", "url": "" }
  ]
}
)";

QStringList stepsOf(QString path)
{
    return path.remove(u']').replace(u'[', u'.').split(u'.', Qt::SkipEmptyParts);
}

struct KeychainMention
{
    qsizetype offset = 0;
    qsizetype length = 0;
    QString name = {};
};

std::vector<KeychainMention> keychainMentions(const QByteArray &text)
{
    const JsonPositions index(text);
    std::vector<KeychainMention> found;
    std::vector<int> parents{0};
    while (!parents.empty()) {
        const int parent = parents.back();
        parents.pop_back();
        for (int entry = index.firstChild(parent); entry >= 0; entry = index.nextSibling(entry)) {
            // Headers and expected values have free-form keys.
            if (index.key(entry) == "keychain"_L1 && index.key(parent) != "headers"_L1) {
                const qsizetype offset = index.valueOffset(entry);
                const qsizetype length = jsonedit::valueEnd(text, offset) - offset;
                found.push_back(
                    {offset, length, jsonedit::parsed(QString::fromUtf8(text.mid(offset, length))).toString()});
            } else if (index.key(entry) != "expectJson"_L1) {
                parents.push_back(entry);
            }
        }
    }
    std::ranges::sort(found, {}, &KeychainMention::offset);
    return found;
}

} // namespace

ClusterDraft::ClusterDraft(const QByteArray &json)
    : m_initial(json.isEmpty() ? QByteArray(NewCluster) : typedJson(json))
{
    adopt(m_initial);
}

void ClusterDraft::adopt(const QByteArray &text)
{
    m_text = text;
    m_object.reset();
    if (const JsonPositions index(text); index.syntaxFault() || !index.duplicates().empty())
        return;
    if (const QJsonDocument document = QJsonDocument::fromJson(text); document.isObject())
        m_object = document.object();
}

/// A continued step starts over from its first text, so a key that is cleared and typed again keeps its place.
void ClusterDraft::beginStep(const QString &subject)
{
    constexpr qsizetype MostSteps = 100;
    if (!subject.isEmpty() && subject == m_subject)
        return adopt(m_undo.last());
    m_subject = subject;
    m_redo.clear();
    m_undo << m_text;
    if (m_undo.size() > MostSteps)
        m_undo.removeFirst();
}

void ClusterDraft::undo()
{
    if (!canUndo())
        return;
    m_subject.clear();
    m_redo << m_text;
    adopt(m_undo.takeLast());
}

void ClusterDraft::redo()
{
    if (!canRedo())
        return;
    m_undo << m_text;
    adopt(m_redo.takeLast());
}

void ClusterDraft::setJson(const QByteArray &json)
{
    beginStep(u"$"_s);
    adopt(typedJson(json));
}

QJsonValue ClusterDraft::value(const QString &path) const
{
    QJsonValue found = m_object.value_or(QJsonObject());
    for (const QString &step : stepsOf(path))
        found = step.front().isDigit() ? std::as_const(found)[step.toInt()] : std::as_const(found)[step];
    return found;
}

void ClusterDraft::setValue(const QString &path, const QJsonValue &wanted)
{
    if (!isObject() || value(path) == wanted)
        return;
    beginStep(path);
    const QJsonValue old = value(path);
    if (old == wanted)
        return;
    QStringList steps = stepsOf(path);
    if (wanted.isUndefined()) {
        // An empty `metrics` or `gossip` still means "on".
        const auto isKept = [](const QString &step) {
            return step.front().isDigit() || step == "metrics"_L1 || step == "gossip"_L1;
        };
        do {
            adopt(jsonedit::without(m_text, steps));
            steps.removeLast();
        } while (!steps.isEmpty() && !isKept(steps.last()) && value(steps.join(u'.')) == QJsonObject());
        return;
    }
    QByteArray text = jsonedit::with(m_text, steps, wanted);
    if (steps.first() == "nodes"_L1 && steps.last() == "name"_L1 && old.isString()) {
        const QJsonArray probes = value(u"probes"_s).toArray();
        for (qsizetype i = 0; i < probes.size(); ++i) {
            if (probes.at(i).toObject().value("node"_L1) == old)
                text = jsonedit::with(text, {u"probes"_s, QString::number(i), u"node"_s}, wanted);
        }
    }
    adopt(text);
}

QString ClusterDraft::append(const QString &list, const QString &stem, QJsonObject entry)
{
    if (!isObject())
        return {};
    const QJsonArray entries = value(list).toArray();
    QStringList names;
    for (const QJsonValue each : entries)
        names << each["name"_L1].toString();
    QString name;
    for (qsizetype number = entries.size() + 1; name.isEmpty() || names.contains(name); ++number)
        name = stem + QString::number(number);
    entry.insert("name"_L1, name);
    beginStep();
    adopt(entries.isEmpty() ? jsonedit::with(m_text, stepsOf(list), QJsonArray{entry})
                            : jsonedit::with(m_text, stepsOf(list) << QString::number(entries.size()), entry));
    return u"%1[%2]"_s.arg(list).arg(entries.size());
}

QString ClusterDraft::addNode()
{
    return append(u"nodes"_s, u"app"_s, {{u"url"_s, u""_s}});
}

QString ClusterDraft::addDatabase(const DatabaseAddress &address, const QString &keychainName)
{
    ClusterDraft changed(m_text);
    if (!address.database.isEmpty())
        changed.setValue(u"database.name"_s, address.database);
    if (!keychainName.isEmpty()) {
        changed.setValue(u"database.login.user"_s, address.user);
        changed.setValue(u"database.login.password"_s, QJsonObject{{u"keychain"_s, keychainName}});
    }
    if (address.requiresTls && value(u"database.tls"_s).isUndefined())
        changed.setValue(u"database.tls"_s,
                         address.caFile.isEmpty() ? QJsonObject() : QJsonObject{{u"caFile"_s, address.caFile}});
    QStringList added;
    for (const DatabaseServer &server : address.servers) {
        QJsonObject entry{{server.service.isEmpty() ? u"host"_s : u"service"_s,
                           server.service.isEmpty() ? server.host : server.service}};
        if (server.port != DatabaseServer().port)
            entry.insert("port"_L1, server.port);
        added << changed.append(u"database.servers"_s, u"db"_s, entry);
    }
    beginStep();
    adopt(changed.m_text);
    return added.value(0);
}

QString ClusterDraft::addProbe()
{
    return append(u"probes"_s, u"probe"_s, {{u"node"_s, value(u"nodes[0].name"_s).toString()}});
}

void ClusterDraft::addChannel(const AlertChannel &channel)
{
    ClusterFile alone;
    alone.extras->notify = {channel};
    const QJsonValue entry = ClusterDraft(alone.toJson()).value(u"notify[0]"_s);
    const qsizetype count = value(u"notify"_s).toArray().size();
    if (channel.kind == "heartbeat"_L1)
        setValue(u"heartbeat"_s, QJsonObject{{u"url"_s, entry[u"url"]}});
    else if (count == 0)
        setValue(u"notify"_s, QJsonArray{entry});
    else
        setValue(u"notify[%1]"_s.arg(count), entry);
}

void ClusterDraft::removeEntry(const QString &path)
{
    if (path.isEmpty() || value(path).isUndefined())
        return;
    beginStep();
    const QString list = path.section(u'[', 0, 0);
    const bool dropsList = (list == "probes"_L1 || list == "notify"_L1) && value(list).toArray().size() == 1;
    adopt(jsonedit::without(m_text, stepsOf(dropsList ? list : path)));
}

QStringList ClusterDraft::keychainNames() const
{
    QStringList names;
    if (!isObject())
        return names;
    for (const KeychainMention &mention : keychainMentions(m_text))
        names << mention.name;
    names.removeDuplicates();
    return names;
}

QString ClusterDraft::newKeychainName(const QString &purpose) const
{
    return u"%1-%2-%3"_s.arg(value(u"name"_s).toString().left(40), purpose,
                             QUuid::createUuid().toString(QUuid::Id128).left(4));
}

void ClusterDraft::renameKeychainEntry(const QString &from, const QString &to)
{
    if (!isObject())
        return;
    beginStep();
    QByteArray text = m_text;
    const std::vector<KeychainMention> mentions = keychainMentions(text);
    for (auto it = mentions.rbegin(); it != mentions.rend(); ++it) {
        if (it->name == from)
            text.replace(it->offset, it->length, jsonedit::spelled(to));
    }
    adopt(text);
}

ClusterDraft::Check ClusterDraft::check(const QString &fileName) const
{
    Check result;
    const Result<ClusterFile> parsed = ClusterFile::parse(m_text, fileName, &result.faults);
    if (!parsed) {
        if (result.faults.empty())
            result.faults.push_back({0, 0, {}, parsed.error().message});
        return result;
    }
    if (!parsed.value().warnings().isEmpty()) {
        const Result<ClusterFile> before = ClusterFile::parse(m_initial, fileName);
        result.faults = newMistakes(parsed.value(), before ? before.value() : ClusterFile(), nodeNames());
    }
    if (result.faults.empty())
        result.file = parsed.value();
    return result;
}

QStringList ClusterDraft::nodeNames() const
{
    QStringList names;
    for (const QJsonValue node : value(u"nodes"_s).toArray()) {
        const QString name = node["name"_L1].toString();
        names << (isName(name) ? name : typedValue(name));
    }
    return names;
}

} // namespace rollcall
