// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/recording/RecordedPeople.h"

#include "diagnosis/KnownServers.h"
#include "health/model/EvidenceJson.h"
#include "redaction/PeopleFilter.h"
#include "redaction/RedactionStream.h"
#include "redaction/ServerNames.h"
#include "redaction/UserTextFilter.h"

#include <QCborArray>
#include <QCborMap>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QByteArray compact(const QJsonValue &value)
{
    return (value.isArray() ? QJsonDocument(value.toArray()) : QJsonDocument(value.toObject()))
        .toJson(QJsonDocument::Compact);
}

} // namespace

RecordedPeople::RecordedPeople(Pseudonyms *pseudonyms)
    : m_own(pseudonyms ? nullptr : std::make_unique<Pseudonyms>(true)), m_pseudonyms(pseudonyms ? *pseudonyms : *m_own)
{}

RecordedPeople::~RecordedPeople() = default;

void RecordedPeople::keep(const QStringList &servers)
{
    QStringList fresh;
    for (const QString &server : servers) {
        if (!server.isEmpty() && !m_servers.contains(server)) {
            m_servers.insert(server);
            fresh << server;
        }
    }
    if (!fresh.isEmpty())
        m_pseudonyms.keep(fresh);
}

QByteArray RecordedPeople::replaced(const QByteArray &bytes, TextSource source)
{
    RedactionStream stream(m_redaction, &m_pseudonyms, source);
    QByteArray out = stream.take(bytes);
    out += stream.finish();
    m_hidden += stream.counts().identities;
    return stream.counts().identities > 0 ? out : bytes;
}

QByteArray RecordedPeople::clusterFile(const QByteArray &json)
{
    static const QRegularExpression Server(uR"re("(?:name|ssh|jumpHost|proxy|database)": *"(?:[^"@]*@)?([^":]+))re"_s);
    QStringList servers = addressesOfServers(QJsonDocument::fromJson(json).object());
    for (const QRegularExpressionMatch &match : Server.globalMatch(QString::fromUtf8(json)))
        servers << match.captured(1);
    keep(servers);
    return replaced(json, TextSource::Servers);
}

QByteArray RecordedPeople::body(const QString &probe, const QByteArray &bytes)
{
    // Metrics are most of a recording, and only a label can name somebody.
    const bool isImpersonal =
        probe == "metrics"_L1 && !bytes.contains('@') && !bytes.contains("user=\"") && !bytes.contains("username=\"");
    if (bytes.isEmpty() || isImpersonal || probe.startsWith("gossip"_L1) || bytes.contains('\0'))
        return bytes;
    const TextSource source = sourceOfFile(probe);
    const bool isJson = bytes.startsWith('{') || bytes.startsWith('[');
    if (source == TextSource::Servers || !isJson) {
        if (probe.startsWith("cluster"_L1))
            keep(addressesOfServers(QJsonDocument::fromJson(bytes).array()));
        return replaced(bytes, source);
    }
    if (probe == "status"_L1) { // of a database: only its sessions may be a person's
        QJsonObject status = QJsonDocument::fromJson(bytes).object();
        for (const QJsonValue session : status.take(u"sessions").toArray()) {
            const QString title = session[u"application"].toString(); // of several words, if somebody chose it
            if (title.contains(u' ') && m_pseudonyms.names()->at(title.toUtf8(), 0).size == 0)
                m_pseudonyms.learnUsers({title});
        }
        status.remove(u"clients");
        keep(addressesOfServers(status));
    }
    UserTextFilter texts(m_redaction, m_pseudonyms,
                         source == TextSource::ServerLog ? UserTextScope::Log : UserTextScope::Quotations);
    QByteArray out = texts.take(replaced(bytes, source));
    out += texts.finish();
    m_hidden += texts.hidden();
    return out;
}

QJsonValue RecordedPeople::filteredJson(const QJsonValue &value)
{
    PeopleFilter people(m_servers.values());
    QJsonValue result = people.json(value);
    m_hidden += people.hidden();
    return result;
}

/// The keys are those of AnswerCodec and ObservationCodec.
QCborValue RecordedPeople::filtered(const QCborValue &value, const QString &key)
{
    if (key == "findings"_L1 || key == "result"_L1) {
        const QJsonValue given = value.toJsonValue();
        if (key == "result"_L1) // of an inspection of the hosts
            keep(serverAddressesIn(given));
        const QJsonValue shown = filteredJson(given);
        return shown == given ? value : QCborValue::fromJsonValue(shown);
    }
    if (value.isArray()) {
        QCborArray items;
        for (const QCborValue item : value.toArray())
            items.append(filtered(item, key));
        return items;
    }
    if (value.isMap() && key != "gossip"_L1) {
        QCborMap members = value.toMap();
        for (auto it = members.begin(); it != members.end(); ++it) {
            if (const QCborValue member = it.value(); !member.isInteger())
                it.value() = filtered(member, it.key().toString());
        }
        return members;
    }
    if (key == "peer"_L1 || key == "local"_L1)
        keep({value.toString()});
    else if (key == "first"_L1 && value.isByteArray())
        return body({}, value.toByteArray());
    else if (!value.toString().isEmpty() && (key == "d"_L1 || key == "message"_L1 || key == "got"_L1 || key == "to"_L1))
        return filteredJson(value.toString()).toString();
    return value;
}

QByteArray RecordedPeople::entry(const QByteArray &cbor)
{
    const QCborValue given = QCborValue::fromCbor(cbor);
    const QCborValue shown = filtered(given, {});
    return shown == given ? cbor : shown.toCbor();
}

QByteArray RecordedPeople::work(const QByteArray &json)
{
    return replaced(json, TextSource::Other);
}

QByteArray RecordedPeople::change(const QByteArray &json, QString &verdict)
{
    const QJsonDocument document = QJsonDocument::fromJson(json);
    QJsonObject outline = document.object();
    // The first version stored only the findings.
    const QJsonArray findings = document.isArray() ? document.array() : outline.value(u"findings").toArray();
    for (const QJsonValue finding : findings) {
        if (const std::optional<Code> code = codeFromName(finding[u"code"].toString()))
            keep(knownServers(*code, *evidenceFrom(finding[u"evidence"].toObject())));
    }
    const QJsonArray shown = filteredJson(QJsonArray{findings, verdict}).toArray();
    verdict = shown.at(1).toString();
    if (document.isArray())
        return compact(shown.at(0));
    outline.insert(u"findings", shown.at(0));
    if (outline.contains(u"work"))
        outline.insert(u"work", QJsonDocument::fromJson(work(compact(outline.value(u"work")))).object());
    return compact(outline);
}

} // namespace rollcall
