// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AlertPrivacy.h"

#include "redaction/QuotedValues.h"
#include "redaction/SecretScan.h"

#include <QJsonArray>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Whether a text shows that this address is a server's: somebody called it, or it has the port of a service.
bool isServerAddress(QByteArrayView text, const HiddenRange &address)
{
    static const QRegularExpression Called(
        uR"((?i)(?:(?:dial|listen) (?:tcp|udp)[46]? |://|(?:connect\w*|resolves?) to /?|(?:server at|for host) "|upstream )\[?\z)"_s);
    static const QRegularExpression Service(
        uR"(\A\]?:(?:\d{2,3}|3306|[56]432|5672|6379|806[57]|807[45]|8080|8243|8280|[89]443|9000|9200)\b)"_s);
    return QString::fromLatin1(text.first(address.begin).last(std::min<qsizetype>(address.begin, 20)))
               .contains(Called) ||
           QString::fromLatin1(text.sliced(address.end, std::min<qsizetype>(text.size() - address.end, 8)))
               .contains(Service);
}

/// The setting whose values this line of evidence lists; empty if it is another text.
QString settingListedIn(const QString &text)
{
    static const QRegularExpression Listing(uR"(\A(\w+Settings\.[\w.]+): )"_s);
    return Listing.match(text).captured(1);
}

class PeopleFilter
{
public:
    explicit PeopleFilter(const ClusterState &state)
    {
        for (const char *account :
             {"git", "gitlab", "mattermost", "mmuser", "portus", "postgres", "rollcall", "wso2carbon"})
            m_names.keep(account);
        for (const TargetStatePtr &target : state.targets) {
            const TargetSettings &settings = target->settings;
            m_names.keep(settings.name.toUtf8());
            keepAddresses(QJsonArray{settings.url.host(), settings.connectTo, settings.ssh, target->facts.peerAddress,
                                     target->version.value_or(QString())},
                          true);
        }
        for (const Finding &finding : state.findings) {
            const Family family = codeFamilies[std::size_t(finding.code)];
            if (family == Family::Membership || family == Family::Gossip || family == Family::Proxy ||
                family == Family::Certificates || family == Family::Consistency)
                keepAddresses(finding.evidence, true);
        }
    }

    /// Keeps the addresses of servers wherever else they appear. `areServers`: all are, except in a quoted log.
    void keepAddresses(const QJsonValue &value, bool areServers)
    {
        for (const QJsonValue item : value.toArray())
            keepAddresses(item, areServers);
        const QJsonObject members = value.toObject();
        for (auto it = members.begin(); it != members.end(); ++it)
            keepAddresses(*it, areServers && it.key() != "log"_L1);
        const QByteArray text = value.toString().toUtf8();
        for (const HiddenRange &range : peopleIn(text)) {
            if (range.kind == Pseudonyms::Kind::Ip &&
                (areServers || isServerAddress(text, range) || !settingListedIn(value.toString()).isEmpty()))
                m_names.keep(text.sliced(range.begin, range.end - range.begin));
        }
    }

    QJsonValue filtered(const QJsonValue &value)
    {
        if (value.isString())
            return filteredText(value.toString());
        if (value.isArray()) {
            QJsonArray items;
            for (const QJsonValue item : value.toArray())
                items.append(filtered(item));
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
            if (it.key() == "session"_L1 || it.key() == "logUser"_L1)
                *it = u"«user»"_s;
            else if (!Own.contains(it.key()))
                *it = filtered(*it);
        }
        return members;
    }

private:
    std::vector<HiddenRange> peopleIn(const QByteArray &text) const
    {
        std::vector<HiddenRange> found;
        SecretScan scan;
        scan.setNames(&m_names);
        scan.run(text, text.size(), true, found);
        std::erase_if(found, [](const HiddenRange &range) {
            return range.by != HiddenBy::Identity || range.kind == Pseudonyms::Kind::Host;
        });
        sortAndJoin(found);
        return found;
    }

    bool hasHiddenWord(const QString &command) const
    {
        const QByteArray text = command.toUtf8();
        for (qsizetype at = 0; at < text.size(); ++at) {
            if (!is(charIn(text, at - 1), Word) && m_hidden.at(text, at).size > 0)
                return true;
        }
        return false;
    }

    QString filteredText(QString given)
    {
        std::vector<TextRange> values;
        QByteArray bytes = given.toUtf8();
        findListedLabels(bytes, values);
        if (!values.empty())
            return QString::fromUtf8(bytes.first(values.front().begin)) + u"differs, hidden."_s;
        findQuotedValues(bytes, values);
        joinRanges(values);
        for (auto value = values.rbegin(); value != values.rend(); ++value)
            bytes.replace(value->begin, value->end - value->begin, QByteArrayView("«hidden»"));
        given = QString::fromUtf8(bytes);
        // See sessionSummary(). The pid identifies the session well enough.
        static const QRegularExpression SessionUser(
            uR"(([Ss]ession [1-9]\d* \()(?!(?:postgres|mmuser|mattermost|gitlab)[,)])[^,)]+)"_s);
        const QByteArray text = given.replace(SessionUser, u"\\1«user»"_s).toUtf8();
        QByteArray out;
        qsizetype at = 0;
        for (const HiddenRange &range : peopleIn(text)) {
            const QByteArray value = text.sliced(range.begin, range.end - range.begin);
            m_hidden.learn(range.kind, value);
            if (range.kind == Pseudonyms::Kind::User) // the advice may repeat it without saying what it is
                m_names.learn(range.kind, value);
            out.append(text.sliced(at, range.begin - at));
            out.append(range.kind == Pseudonyms::Kind::User   ? "«user»"
                       : range.kind == Pseudonyms::Kind::Mail ? "«e-mail»"
                                                              : "«address»");
            at = range.end;
        }
        return QString::fromUtf8(out.append(text.sliced(at)));
    }

    LearntNames m_names;
    LearntNames m_hidden;
};

} // namespace

QJsonObject withoutPeople(const QJsonObject &alert, const ClusterState &state)
{
    PeopleFilter filter(state);
    filter.keepAddresses(alert, false);
    filter.keepAddresses(alert[u"problem"][u"likelyChange"], true);
    filter.filtered(alert); // learns the names
    return filter.filtered(alert).toObject();
}

} // namespace rollcall
