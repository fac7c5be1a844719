// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogLine.h"

#include "logs/ConsoleLines.h"
#include "logs/FlatJson.h"
#include "logs/LogBytes.h"
#include "logs/LogPattern.h"
#include "logs/LogPrefix.h"
#include "logs/LogRecords.h"
#include "logs/LogTime.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <cctype>
#include <simdjson.h>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace logbytes;

namespace {

using Level = LogLine::Level;
using Form = LogLine::Form;
constexpr qsizetype HeadLength = 200;

enum class Role { Other, Time, Level, Message, Error, Subject, Context, Status, Job, Request };

Role roleOf(std::string_view key)
{
    if (key.starts_with('_')) // GELF's additional fields
        key.remove_prefix(1);
    if (isAnyOf(key, "ts", "timestamp", "time", "@timestamp"))
        return Role::Time;
    if (isAnyOf(key, "level", "severity"))
        return Role::Level;
    if (isAnyOf(key, "msg", "message", "short_message"))
        return Role::Message;
    if (isAnyOf(key, "error", "err", "err_details", "details", "exception.class", "exception.message", "error_message",
                "err.detail"))
        return Role::Error;
    if (isAnyOf(key, "plugin_id", "database", "db", "db_host", "migration"))
        return Role::Subject;
    if (isAnyOf(key, "job_type", "worker", "worker_name", "workername"))
        return Role::Job;
    if (isAnyOf(key, "path", "err_where", "controller"))
        return Role::Request;
    if (isAnyOf(key, "caller", "dataSource"))
        return Role::Context;
    if (isAnyOf(key, "http_code", "status_code", "status", "http.response.status"))
        return Role::Status;
    return Role::Other;
}

Level syslogLevel(double number)
{
    return number > 7   ? Level::Unknown
           : number > 6 ? Level::Debug
           : number > 4 ? Level::Info
           : number > 3 ? Level::Warning
           : number > 2 ? Level::Error
                        : Level::Fatal;
}

class LineParser
{
public:
    LineParser(LogLine &line, QJsonObject *fields) : m_fields(fields), m_line(line) {}

    void parse(QByteArrayView text, qint64 latest)
    {
        if (!startsWithAny(text, "{\"")) {
            LogPrefix prefix = LogPrefix::of(text, latest);
            m_line.origin = std::move(prefix.origin);
            text = prefix.rest;
        }
        readBody(text);
        m_line.hasOwnTime = m_line.at != 0;
        m_line.at = m_line.hasOwnTime ? m_line.at : m_line.origin.at;
        if (const qsizetype id = m_line.message.endsWith(" sec") ? m_line.message.indexOf(" JID-") : -1; id > 0)
            m_line.job = m_line.message.left(std::min<qsizetype>(id, 100));
        // Sidekiq only warns of a failed job.
        if ((m_line.level == Level::Unknown && m_line.status >= 500) ||
            (m_line.level == Level::Warning && containsAny(m_line.message, ": fail: ")))
            m_line.level = Level::Error;
        if (m_line.message.isEmpty() && !m_line.error.isEmpty())
            m_line.message = std::exchange(m_line.error, {});
        else if (m_line.message.isEmpty() && m_line.status > 0)
            m_line.message = "HTTP " + QByteArray::number(m_line.status);
    }

private:
    void readBody(QByteArrayView body)
    {
        if (body.startsWith('{') && readCutJson(body)) {
            m_line.form = Form::Json;
            m_line.mayBeRecord =
                m_line.message.isEmpty()
                    ? m_line.status == 0 && m_line.error.isEmpty()
                    : m_line.context.isEmpty() && (m_line.level == Level::Unknown || m_isCollected ||
                                                   m_line.message == "record" || beginsLogEntry(m_line.message));
            if (m_isCollected)
                m_line.origin.inherit(originOfRecord(body));
            return;
        }
        if (startsWithAny(body, "time=", "ts=", "level=")) {
            m_line.form = Form::Text;
            return readPairs(body);
        }
        if (readAccessLine(body, m_line))
            return take("request", body);
        m_line.mayBeRecord = startsWithAny(body, "[{", "[\"");
        if (!readConsoleLine(body, m_line) && !startsWithAny(body, " ", "\t", "Caused by: ")) {
            body = readText(body);
            m_line.isGarbled = m_line.context.isEmpty() &&
                               containsAny(body, "msg\":", "msg\\\":", "msg\"\":", "\"caller\":", "\"level\":");
            readRubyMessage(body, m_line);
        }
        if (m_line.message.isEmpty())
            m_line.message = body.toByteArray();
    }

    void takeLevel(QByteArrayView word)
    {
        m_line.level = LogLine::levelOf(word);
        // Go's loggers exit after these. Java and Ruby write FATAL, and go on.
        m_line.isFinal = isAnyOf(viewOf(word), "fatal", "panic");
    }

    /// Returns the message.
    QByteArrayView readText(QByteArrayView body)
    {
        qsizetype from = 0;
        m_line.at = logtime::dateIn(headOf(body, 80), &m_line.hasZone, &from);
        const qsizetype afterLevel = readLevel(headOf(body, from + 32));
        if (QByteArrayView rest = body.sliced(m_line.at == 0 ? 0 : from); readAfterThread(rest))
            return rest;
        if (m_line.at == 0) {
            m_line.isFinal = false;
            return body;
        }
        m_line.form = Form::Text;
        const qsizetype bracket = headOf(body, from + 9).indexOf(']', from);
        if (afterLevel == 0 && headOf(body, 20).count(':') < 2)
            return body;
        body = body.sliced(std::max({from, afterLevel, bracket}));
        while (startsWithAny(body, "]", " ", "\t", ":", "\""))
            body = body.sliced(1);
        if (const qsizetype end = placeIn(body, "} - "); body.startsWith('{') && end > 0) { // wso2carbon
            take("caller", body.sliced(1, end - 1));
            const QByteArrayView message = body.sliced(end + 4).trimmed();
            return message.endsWith(body.first(end + 1)) ? message.chopped(end + 1).trimmed() : message;
        }
        if (QByteArrayView rest = body;
            containsAny(takeWord(rest), ".go:")) { // Mattermost 5; a terminal expands its tabs
            take("caller", body.chopped(rest.size()).trimmed());
            const qsizetype json = rest.contains("\t{") ? rest.indexOf("\t{") : rest.indexOf(" {\"");
            return (json >= 0 && readCutJson(rest.sliced(json + 1)) ? rest.first(json) : rest).trimmed();
        }
        if (const qsizetype end = headOf(body, 20).indexOf(": ");
            end > 0 && body.first(end).contains('#') && isDigit(body.front())) {
            m_line.origin.program = "nginx";
            if (m_line.level == Level::Fatal)
                m_line.context = "nginx: [emerg]"; // as it prints the same line on a terminal
            return readNginx(body.sliced(end + 2));
        }
        qsizetype pairs = body.indexOf(" caller=");
        if (pairs < 0)
            pairs = body.startsWith("msg=") ? 0 : body.indexOf(" error=\"");
        if (pairs < 0)
            return body;
        readPairs(body.sliced(pairs));
        return body.first(pairs).trimmed();
    }

    /// WSO2's gateway logs: `[-] [thread] LEVEL Class message`.
    bool readAfterThread(QByteArrayView &text)
    {
        if (!startsWithAny(text, "[", " [") || !containsAny(headOf(text, 60), "] ["))
            return false;
        QByteArrayView rest = text.sliced(text.indexOf("] ", placeIn(text, "] [") + 1) + 1).trimmed();
        const Level level = LogLine::levelOf(takeWord(rest));
        if (level == Level::Unknown)
            return false;
        m_line.level = level;
        m_line.form = Form::Text;
        take("caller", takeWord(rest));
        text = rest.startsWith("- ") ? rest.sliced(2) : rest;
        return true;
    }

    QByteArrayView readNginx(QByteArrayView body)
    {
        if (body.startsWith('*'))
            body = body.sliced(body.indexOf(' ') + 1);
        const qsizetype request = body.indexOf(", client: ");
        if (request < 0)
            return body;
        take("request", body.sliced(request + 2));
        if (const qsizetype upstream = body.lastIndexOf(", upstream: \"");
            upstream > 0 && !containsAny(body.sliced(upstream), "://unix:"))
            m_line.subject = headOf(body.sliced(upstream), 120).toByteArray().split('/').value(2);
        return body.first(request);
    }

    /// The first word that is a level. Returns where it ends; 0 if there is none.
    qsizetype readLevel(QByteArrayView head)
    {
        for (qsizetype from = 0, end = 0; from < head.size(); from = ++end) {
            while (end < head.size() &&
                   (isLetter(head[end]) || isDigit(head[end]) || !QByteArrayView(" \t[]:=\",|").contains(head[end])))
                ++end;
            const QByteArrayView word = head.sliced(from, end - from);
            const Level level = LogLine::levelOf(word);
            // In lower case after a space it is part of a sentence: "no error".
            if (level != Level::Unknown &&
                (from < 2 || head[from - 1] != ' ' || word.back() < 'a' || head[from - 2] < 'a')) {
                takeLevel(word);
                return end;
            }
        }
        return 0;
    }

    /// `key=value key="two words"`
    void readPairs(QByteArrayView text)
    {
        for (qsizetype sign = text.indexOf('='); sign >= 0; sign = text.indexOf('=')) {
            const QByteArrayView key = text.first(sign).trimmed();
            const bool isQuoted = text.sliced(sign + 1).startsWith('"');
            text = text.sliced(sign + (isQuoted ? 2 : 1));
            qsizetype end = 0;
            while (end < text.size() && !(isQuoted ? endsValue(text, end) : text[end] == ' '))
                ++end;
            take({key.data(), std::size_t(key.size())}, text.first(end).toByteArray().replace("\\\"", "\""));
            text = text.sliced(std::min(end + 1, text.size()));
        }
    }

    /// Mattermost does not escape the quotes inside a value, so the last one is known by the key that follows.
    static bool endsValue(QByteArrayView text, qsizetype at)
    {
        if (text[at] != '"')
            return false;
        const QByteArrayView next = headOf(text.sliced(at + 1), 40);
        const qsizetype sign = next.indexOf('=');
        return next.trimmed().isEmpty() ||
               (next.startsWith(' ') && sign > 0 && (next.first(sign).count(' ') == 1 || next.startsWith(" retrying")));
    }

    /// Text may follow an object, and a pager may have cut it off.
    bool readCutJson(QByteArrayView text)
    {
        if (readJson(text.first(text.lastIndexOf('}') + 1)) || readJson(text.toByteArray().append("\"}")))
            return true;
        const QByteArrayView whole = text.first(text.lastIndexOf("\",\"") + 1);
        return containsAny(whole, "\"msg\"", "\"message\"") && readJson(whole.toByteArray().append('}'));
    }

    void noteCollector(std::string_view key)
    {
        m_isCollected = m_isCollected || isAnyOf(key, "short_message", "@timestamp", "kubernetes");
    }

    /// True if it is the time or the level.
    bool takeNumber(Role role, double number)
    {
        const bool isTime = role == Role::Time && m_line.at == 0;
        if (role == Role::Status && number >= 100 && number < 600)
            m_line.status = int(number);
        else if (isTime)
            m_line.at = logtime::epochOf(number);
        else if (role == Role::Level)
            m_line.level = syslogLevel(number);
        return isTime || role == Role::Level;
    }

    bool readJson(QByteArrayView text)
    {
        if (QVarLengthArray<FlatField, 32> fields; !m_fields && splitFlatJson(text, fields)) {
            for (const auto &[key, value, isNumber] : fields) {
                noteCollector(viewOf(key));
                if (!isNumber)
                    take(viewOf(key), value);
                else if (const Role role = roleOf(viewOf(key)); role != Role::Other)
                    takeNumber(role, double(value.toLongLong()));
            }
            return true;
        }
        thread_local simdjson::dom::parser parser;
        simdjson::dom::object object;
        simdjson::error_code error = parser.parse(text.data(), std::size_t(text.size())).get(object);
        if (error == simdjson::UTF8_ERROR)
            error = parser.parse(QString::fromUtf8(text).toStdString()).get(object);
        if (error != simdjson::SUCCESS)
            return false;
        for (const auto &[key, value] : object) {
            std::string_view string;
            double number = 0;
            noteCollector(key);
            if (value.get(string) == simdjson::SUCCESS) {
                take(key, {string.data(), qsizetype(string.size())});
                continue;
            }
            const Role role = value.get(number) == simdjson::SUCCESS ? roleOf(key) : Role::Other;
            if (!takeNumber(role, number) && m_fields)
                m_fields->insert(QString::fromUtf8(key.data(), qsizetype(key.size())),
                                 QJsonDocument::fromJson(QByteArray::fromStdString('[' + simdjson::minify(value) + ']'))
                                     .array()
                                     .at(0));
        }
        return true;
    }

    void take(std::string_view key, QByteArrayView value)
    {
        const auto append = [value](QByteArray &to) {
            if (to.isEmpty())
                to = value.toByteArray();
            else if (!value.isEmpty())
                to.append(": ").append(value);
        };
        switch (roleOf(key)) {
        case Role::Time:
            if (m_line.at == 0 || key == "timestamp") // rather than a collector's
                m_line.at = logtime::dateIn(value, &m_line.hasZone);
            return;
        case Role::Level:
            if (m_line.level == Level::Unknown)
                takeLevel(value);
            return;
        case Role::Message:
            // Beside Mattermost's own words, `message` is a user's post, which no finding may quote.
            if (key == "message" && (m_hasMsg || (m_line.form == Form::Text && !m_line.context.isEmpty())))
                break;
            if (key == "msg" && !std::exchange(m_hasMsg, true) && !m_line.message.isEmpty())
                take("message", std::exchange(m_line.message, {}));
            return append(m_line.message);
        case Role::Error:
            append(m_line.error);
            break;
        case Role::Request:
            if (m_line.level != Level::Info && (m_line.level != Level::Debug || key == "err_where")) {
                m_line.request.reserve(160);
                m_line.request.append(key).append('=').append(headOf(value, 200)).append('\n');
            }
            break;
        case Role::Job:
            if (m_line.job.isEmpty() || key == "job_type")
                m_line.job = headOf(value, 100).toByteArray();
            if (key == "job_type")
                break;
            [[fallthrough]];
        case Role::Subject:
            if (!m_line.isOfPlugin && !value.isEmpty()) {
                m_line.subject = headOf(value, 100).toByteArray();
                m_line.isOfPlugin = key.ends_with("plugin_id");
            }
            break;
        case Role::Context:
            append(m_line.context);
            break;
        case Role::Status:
            if (value.size() == 3 && value.front() >= '1' && value.front() <= '5')
                m_line.status = value.toInt();
            break;
        case Role::Other:
            if (key == "id" && m_line.context.startsWith("plugin/"))
                take("plugin_id", value);
            else if (key == "reason" && m_line.level >= Level::Warning && !m_line.context.isEmpty() &&
                     !value.contains(' '))
                m_line.context.append(" reason=").append(headOf(value, 60));
            break;
        }
        if (m_fields)
            m_fields->insert(QString::fromUtf8(key.data(), qsizetype(key.size())), QString::fromUtf8(value));
    }

    QJsonObject *m_fields;
    LogLine &m_line;
    bool m_hasMsg = false;
    bool m_isCollected = false; ///< a collector has added fields
};

} // namespace

qint64 LogLine::timeOf(QByteArrayView line, bool *hasZone)
{
    const QByteArrayView head = line.first(std::min(line.size(), HeadLength));
    constexpr QByteArrayView Seconds = R"("ts":)";
    if (const qsizetype key = startsWithAny(head, R"({"timestamp":")") ? -1 : head.indexOf(Seconds); key >= 0) {
        const QByteArrayView rest = head.sliced(key + Seconds.size());
        const QByteArrayView number(rest.begin(),
                                    std::ranges::find_if(rest, [](char c) { return !isDigit(c) && c != '.'; }));
        if (const qint64 at = logtime::epochOf(number.toDouble()))
            return at;
    }
    return logtime::dateIn(head, hasZone);
}

void LogOrigin::inherit(const LogOrigin &outer)
{
    for (const auto text : {&LogOrigin::host, &LogOrigin::program, &LogOrigin::path}) {
        if ((this->*text).isEmpty())
            this->*text = outer.*text;
    }
    if (outer.at != 0 && (at == 0 || (isLocalTime && !outer.isLocalTime))) {
        at = outer.at;
        isLocalTime = outer.isLocalTime;
    }
    isContainer = isContainer || outer.isContainer;
    zone = zone ? zone : outer.zone;
}

LogLine LogLine::read(QByteArrayView entry, qint64 latest, QJsonObject *fields)
{
    const qsizetype end = placeIn(entry, "\n");
    LogLine line;
    LineParser(line, fields).parse(end < 0 ? entry : entry.first(end), latest);
    if (end < 0)
        return line;
    QByteArrayList trace = entry.sliced(end + 1).toByteArray().split('\n');
    for (QByteArray &each : trace) {
        LogLine next;
        LineParser(next, nullptr).parse(each, latest);
        line.addTraceLine(next);
        each = next.message;
    }
    line.hint = hintAmong(line, trace);
    if (fields)
        fields->insert(u"trace"_s, QString::fromUtf8(trace.join('\n')));
    return line;
}

void LogLine::addTraceLine(const LogLine &next)
{
    const QByteArrayView text = QByteArrayView(next.message).trimmed();
    if (next.form == Form::Detail) {
        if (text.startsWith("DETAIL:") && !containsAny(text, "Key (", "row contains", "Connection matched"))
            error = text.sliced(7).trimmed().toByteArray();
    } else if (startsWithAny(text, "Caused by: ")) {
        // The innermost exception often lacks the address that an outer one names.
        if (subject.isEmpty() && addressIn(text).isEmpty() && addressIn(message).isEmpty())
            subject = addressIn(error).toByteArray();
        error = text.sliced(11).toByteArray();
    } else if (error.isEmpty() && beginsWithException(text)) {
        error = text.toByteArray();
    } else if (form == Form::Crash && subject.isEmpty() && text.endsWith(')') && stacks <= 1 &&
               !startsWithAny(text, "runtime", "panic", "internal/", "sync.")) {
        const QByteArrayView function = text.first(std::max<qsizetype>(0, text.lastIndexOf('(')));
        if (!function.contains(' '))
            subject = headOf(function.sliced(function.lastIndexOf('/') + 1), 100).toByteArray();
    }
    stacks += startsWithAny(text, "goroutine ") ? 1 : 0;
}

LogLine::Level LogLine::levelOf(QByteArrayView word)
{
    static constexpr std::pair<QByteArrayView, Level> words[]{
        {"info", Level::Info},    {"notice", Level::Info},     {"debug", Level::Debug}, {"trace", Level::Debug},
        {"warn", Level::Warning}, {"warning", Level::Warning}, {"error", Level::Error}, {"err", Level::Error},
        {"severe", Level::Error}, {"crit", Level::Error},      {"alert", Level::Error}, {"critical", Level::Fatal},
        {"panic", Level::Fatal},  {"fatal", Level::Fatal},     {"emerg", Level::Fatal}, {"eror", Level::Error},
        {"note", Level::Info}};
    if (word == "CRIT") // an old Mattermost ends with it; nginx goes on after its `crit`
        return Level::Fatal;
    for (const auto &[name, level] : words) {
        if (std::ranges::equal(word, name, {}, [](char c) { return char(c | 0x20); }))
            return level;
    }
    return Level::Unknown;
}

QString LogLine::nameOf(Level level)
{
    static const QStringList names{{}, u"debug"_s, u"info"_s, u"warn"_s, u"error"_s, u"fatal"_s};
    return names.at(int(level));
}

} // namespace rollcall
