// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/PeopleFilter.h"

#include "redaction/QuotedValues.h"
#include "redaction/SecretScan.h"
#include "redaction/ServerNames.h"
#include "redaction/UserTextReader.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

PeopleFilter::PeopleFilter(const QStringList &servers)
{
    for (const QString &server : servers) {
        if (!server.isEmpty())
            m_names.keep(server.toUtf8());
    }
}

QString PeopleFilter::text(const QString &text)
{
    std::vector<TextRange> labels;
    const QByteArray given = text.toUtf8();
    findListedLabels(given, labels);
    if (!labels.empty()) {
        ++m_places;
        return QString::fromUtf8(given.first(labels.front().begin)) + u"differs, hidden."_s;
    }
    UserTextReader reader(UserTextScope::Sentence);
    QByteArrayList lines = withoutUsers(text).toUtf8().split('\n');
    for (QByteArray &line : lines) {
        const std::vector<TextRange> &values = reader.read(line);
        for (auto range = values.rbegin(); range != values.rend(); ++range) {
            const QByteArrayView value = QByteArrayView(line).sliced(range->begin, range->end - range->begin);
            if (endOf(Word, value, 0) == value.size() && m_names.keeps(value))
                continue;
            line.replace(range->begin, value.size(), QByteArrayView("«hidden»"));
            ++m_places;
        }
    }
    return QString::fromUtf8(lines.join('\n'));
}

QString PeopleFilter::command(const QString &command)
{
    return withoutUsers(command);
}

QJsonValue PeopleFilter::json(const QJsonValue &value)
{
    for (const QString &address : serverAddressesIn(value))
        m_names.keep(address.toLatin1());
    const qint64 before = m_places;
    QJsonValue once = filtered(value, false); // learns the names
    if (std::exchange(m_places, before) == before)
        return once;
    return filtered(value, false);
}

QJsonValue PeopleFilter::filtered(const QJsonValue &value, bool isAdvice)
{
    if (value.isString())
        return isAdvice ? withoutUsers(value.toString()) : text(value.toString());
    if (value.isArray()) {
        QJsonArray items;
        for (const QJsonValue item : value.toArray())
            items.append(filtered(item, isAdvice));
        return items;
    }
    if (!value.isObject())
        return value;
    // Rollcall's own words, and those by which a stored problem is recognised again.
    static const QStringList Own = u"activities activity address cluster code command component databases event "
                                   u"findings host id kind level nodes plugin probes runBy "
                                   "result setting severity sources subject target targets type"_s.split(u' ');
    QJsonObject members = value.toObject();
    if (hasHiddenWord(members.value("command"_L1).toString())) {
        members.insert("command"_L1, QString());
        members.insert("commandHidden"_L1, true);
    }
    for (auto it = members.begin(); it != members.end(); ++it) {
        if (it.key() == "logUser"_L1 && it->isString())
            *it = m_names.keeps(it->toString().toUtf8()) ? it->toString() : u"«user»"_s;
        else if (it.key() == "session"_L1)
            *it = u"«user»"_s;
        else if (!Own.contains(it.key()) || (it.key() == "findings"_L1 && it->toArray().at(0).isObject()))
            *it = filtered(*it, isAdvice || it.key() == "advice"_L1);
    }
    return members;
}

QString PeopleFilter::withoutUsers(QString given)
{
    // See sessionSummary(). The pid identifies the session well enough.
    static const QRegularExpression SessionUser(
        uR"(([Ss]ession [1-9]\d* \()(?!(?:postgres|mmuser|mattermost|gitlab)[,)])[^,)]+)"_s);
    static const QRegularExpression SessionTitle(uR"(([Ss]ession [1-9]\d* \([^,)]*, )[^, )]+ [^,)]*(?=,))"_s);
    const QByteArray text = given.replace(SessionUser, u"\\1«user»"_s).replace(SessionTitle, u"\\1«user»"_s).toUtf8();
    std::vector<HiddenRange> found;
    SecretScan scan;
    scan.setNames(&m_names);
    scan.run(text, text.size(), true, found);
    std::erase_if(found, [](const HiddenRange &range) { return range.by != HiddenBy::Identity; });
    dropServers(text, TextSource::Other, m_names, found);
    sortAndJoin(found);
    QByteArray out;
    qsizetype at = 0;
    for (const HiddenRange &range : found) {
        const QByteArray value = text.sliced(range.begin, range.end - range.begin);
        if (m_hidden.at(value, 0).size != value.size()) {
            m_hidden.learn(range.kind, value);
            if (range.kind == Pseudonyms::Kind::User) // the advice may repeat it without saying what it is
                m_names.learn(range.kind, value);
        }
        out.append(text.sliced(at, range.begin - at));
        out.append(range.kind == Pseudonyms::Kind::User   ? "«user»"
                   : range.kind == Pseudonyms::Kind::Mail ? "«e-mail»"
                                                          : "«address»");
        at = range.end;
        ++m_places;
    }
    return QString::fromUtf8(out.append(text.sliced(at)));
}

bool PeopleFilter::hasHiddenWord(const QString &command) const
{
    const QByteArray text = command.toUtf8();
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (!is(charIn(text, at - 1), Word) && m_hidden.at(text, at).size > 0)
            return true;
    }
    return false;
}

} // namespace rollcall
