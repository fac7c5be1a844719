// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/access/AccessParser.h"

#include "health/model/OwnMark.h"
#include "logs/LogBytes.h"
#include "logs/LogTime.h"

#include <charconv>

namespace rollcall {

namespace {

QByteArrayView accessTextBefore(QByteArrayView text, char mark)
{
    const qsizetype at = text.indexOf(mark);
    return at < 0 ? text : text.first(at);
}

QByteArrayView withoutLoggedPort(QByteArrayView address)
{
    const qsizetype colon = address.lastIndexOf(':');
    return colon < 0 || address.endsWith(']') ? address : address.first(colon);
}

double loggedNumber(QByteArrayView text)
{
    double number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number > 0 && number < 1e19 ? number : 0;
}

/// Without `Jan  2 10:00:00 host haproxy[7]: `, `proxy-1  | ` or Docker's time. Empty if there is none.
QByteArrayView afterAccessPrefix(QByteArrayView line)
{
    const QByteArrayView head = accessTextBefore(logbytes::headOf(line, 160), '"');
    for (const QByteArrayView mark : {"| ", ": "}) {
        if (const qsizetype at = head.indexOf(mark); at >= 0)
            return line.sliced(at + 2);
    }
    return logtime::startsWithDate(logbytes::takeWord(line)) ? line : QByteArrayView();
}

QByteArrayView loggedClient(const AccessFields &fields)
{
    // Other formats have a duration or a ratio where nginx's image has the forwarded address.
    const QByteArrayView forwarded = accessTextBefore(fields[AccessFields::Forwarded], ',');
    if (forwarded.count(':') > 1 || (forwarded.count('.') == 3 && !forwarded.contains(':')))
        return forwarded;
    const QByteArrayView client = fields[AccessFields::Client];
    return client.isEmpty() ? withoutLoggedPort(fields[AccessFields::ClientWithPort]) : client;
}

/// `ending` is HAProxy's termination state, or Apache's `%X`.
bool hasClientLeft(int status, QByteArrayView ending)
{
    return status == 499 || logbytes::startsWithAny(ending, "CR", "CQ", "CC", "CH", "cH") ||
           (status == 0 && ending.isEmpty()) || (status != 101 && ending.startsWith('X'));
}

} // namespace

AccessParser::AccessParser(Options options) : m_options(std::move(options))
{
    for (const QString &text : m_options.formats.mid(0, 16))
        std::ranges::move(AccessFormat::compile(text), std::back_inserter(m_formats));
    std::ranges::copy(AccessFormat::usual(), std::back_inserter(m_formats));
}

AccessParser::Line AccessParser::read(QByteArrayView line, AccessEntry &entry)
{
    if (line.endsWith('\r'))
        line.chop(1);
    for (int prefixes = 0; prefixes < 3 && !line.isEmpty(); ++prefixes, line = afterAccessPrefix(line)) {
        if (const Line result = readBare(line, entry); result != Line::Unknown)
            return result;
    }
    return Line::Unknown;
}

AccessParser::Line AccessParser::readBare(QByteArrayView line, AccessEntry &entry)
{
    for (const AccessFormat &format : m_formats) {
        if (const Line result = interpret(format.split(line), entry); result != Line::Unknown)
            return result;
    }
    return line.startsWith('{') ? interpret(AccessFormat::splitJson(line), entry) : Line::Unknown;
}

AccessParser::Line AccessParser::interpret(const AccessFields &fields, AccessEntry &entry)
{
    using F = AccessFields;
    const std::string_view status = logbytes::viewOf(fields[F::Status]);
    const bool isStatus =
        status == "-1" || status == "0" || (status.size() == 3 && std::ranges::all_of(status, logbytes::isDigit));
    // Caddy logs a failed request twice, once as an error.
    if (!isStatus || fields[F::Client].contains(' ') || fields[F::ClientWithPort].contains(' ') ||
        fields[F::Host].contains(' ') || (fields[F::Request].isNull() && fields[F::Path].isNull()) ||
        (!fields[F::Logger].isEmpty() && !fields[F::Logger].contains("access")))
        return Line::Unknown;
    const bool isStart = fields[F::Time].isEmpty();
    entry = {};
    entry.at = timeOf(fields[isStart ? F::Start : F::Time]);
    if (entry.at <= 0)
        return Line::Unknown;
    entry.seconds = std::min(1e8, std::max({loggedNumber(fields[F::Seconds]), loggedNumber(fields[F::Millis]) / 1e3,
                                            loggedNumber(fields[F::Micros]) / 1e6}));
    entry.at += isStart ? qRound64(entry.seconds * 1000) : 0;
    entry.status = int(loggedNumber(fields[F::Status]));
    entry.isGivenUp = hasClientLeft(entry.status, fields[F::Ending]);
    entry.client = loggedClient(fields);
    entry.agent = fields[F::Agent];

    QByteArrayView request = fields[F::Request];
    const bool isWhole = request.contains(' ');
    entry.method = isWhole ? logbytes::takeWord(request) : fields[F::Method];
    QByteArrayView target = isWhole ? logbytes::takeWord(request) : fields[F::Path];
    QByteArrayView host = fields[F::Host];
    if (logbytes::startsWithAny(target, "http://", "https://")) { // as HAProxy logs HTTP/2
        target = target.sliced(target.indexOf('/') + 2);
        host = accessTextBefore(target, '/');
        target = target.sliced(host.size());
    }
    if (!target.startsWith('/') || entry.method.isEmpty() || !std::ranges::all_of(entry.method, logbytes::isLetter))
        return Line::Skipped;
    entry.path = accessTextBefore(target, '?');
    entry.isOwn = isOwn(entry, target.sliced(entry.path.size()));
    return isOfSite(withoutLoggedPort(host), entry.isOwn) ? Line::Request : Line::Skipped;
}

qint64 AccessParser::timeOf(QByteArrayView text)
{
    if (text == QByteArrayView(m_timeText))
        return m_time;
    m_timeText.resize(0);
    m_timeText.append(text);
    m_hasZone = true;
    if (logtime::startsWithDate(text))
        return m_time = logtime::dateIn(text, &m_hasZone);
    const double number = loggedNumber(text);
    return m_time = number > 1e9 ? logtime::epochOf(number) : logtime::dayFirstTime(text, &m_hasZone);
}

bool AccessParser::isOwn(const AccessEntry &entry, QByteArrayView query) const
{
    if (!entry.agent.isEmpty())
        return logbytes::startsWithAny(entry.agent, "Rollcall/", "rollcall/");
    return query.endsWith(OwnMark) || std::ranges::any_of(m_options.probes, [&entry](const QByteArray &probe) {
               return probe.size() == entry.method.size() + 1 + entry.path.size() && probe.startsWith(entry.method) &&
                      probe.endsWith(entry.path);
           });
}

bool AccessParser::isOfSite(QByteArrayView host, bool isOwn)
{
    if (host.size() < 2 || m_options.host.isEmpty())
        return true;
    if (host.compare(m_options.host, Qt::CaseInsensitive) == 0)
        m_alias = m_options.host;
    else if (isOwn && m_alias.isEmpty()) // the log has the server's main name, or a balancer changes the host
        m_alias = host.toByteArray();
    return host.compare(m_alias, Qt::CaseInsensitive) == 0;
}

} // namespace rollcall
