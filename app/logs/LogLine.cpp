// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogLine.h"

#include "base/JsonReading.h"

#include <QDate>
#include <algorithm>
#include <array>
#include <cmath>
#include <limits>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype HeadLength = 200;

bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

/// Whether `text` at `from` looks like `shape`, where 0 stands for a digit, `-` for `-` or `/`, and a space for one of
/// the characters between date and time.
bool fits(QByteArrayView text, qsizetype from, QByteArrayView shape)
{
    if (from + shape.size() > text.size())
        return false;
    for (qsizetype i = 0; i < shape.size(); ++i) {
        const char c = text[from + i];
        const bool isFit = shape[i] == '0'   ? isDigit(c)
                           : shape[i] == '-' ? c == '-' || c == '/'
                           : shape[i] == ' ' ? c == ' ' || c == 'T' || c == '_'
                                             : c == shape[i];
        if (!isFit)
            return false;
    }
    return true;
}

int numberAt(QByteArrayView text, qsizetype from, qsizetype length)
{
    int number = 0;
    for (qsizetype i = from; i < from + length; ++i)
        number = number * 10 + (text[i] - '0');
    return number;
}

/// The offset from UTC in minutes that is written at `from`: ` +02:00`, `+0200`, `Z` or nothing.
int zoneAt(QByteArrayView text, qsizetype from)
{
    if (from < text.size() && text[from] == ' ')
        ++from;
    if (from >= text.size() || (text[from] != '+' && text[from] != '-'))
        return 0;
    const int sign = text[from] == '-' ? -1 : 1;
    if (fits(text, from + 1, "00:00"))
        return sign * (numberAt(text, from + 1, 2) * 60 + numberAt(text, from + 4, 2));
    return fits(text, from + 1, "0000") ? sign * (numberAt(text, from + 1, 2) * 60 + numberAt(text, from + 3, 2)) : 0;
}

bool startsWithZone(QByteArrayView text)
{
    if (text.startsWith(' '))
        text = text.sliced(1);
    return text.startsWith('Z') || text.startsWith("UTC") || fits(text, 0, "+00") || fits(text, 0, "-00");
}

/// The first date with a time in the text.
qint64 dateIn(QByteArrayView text, bool *hasZone = nullptr)
{
    constexpr QByteArrayView Shape = "0000-00-00 00:00:00";
    for (qsizetype from = 0; from + Shape.size() <= text.size(); ++from) {
        if (!isDigit(text[from]) || !fits(text, from, Shape))
            continue;
        const QDate date(numberAt(text, from, 4), numberAt(text, from + 5, 2), numberAt(text, from + 8, 2));
        if (!date.isValid())
            continue;
        const qint64 seconds =
            (numberAt(text, from + 11, 2) * 60 + numberAt(text, from + 14, 2)) * 60 + numberAt(text, from + 17, 2);
        qsizetype end = from + Shape.size();
        int fraction = 0;
        if (end < text.size() && (text[end] == '.' || text[end] == ',')) {
            int weight = 100;
            for (++end; end < text.size() && isDigit(text[end]); ++end, weight /= 10)
                fraction += (text[end] - '0') * weight;
        }
        if (hasZone != nullptr)
            *hasZone = startsWithZone(text.sliced(end));
        constexpr qint64 FirstDay = 2440588; // 1970-01-01
        return (date.toJulianDay() - FirstDay) * 86400000 + seconds * 1000 + fraction -
               qint64{zoneAt(text, end)} * 60000;
    }
    return 0;
}

/// Seconds since 1970 with a fraction, or milliseconds.
qint64 epochOf(double number)
{
    const double milliseconds = number > 1e11 ? number : number * 1000;
    return milliseconds > 0 && milliseconds < 1e14 ? static_cast<qint64>(std::floor(milliseconds)) : 0;
}

LogLine::Level levelOf(QByteArrayView word)
{
    struct Row
    {
        QByteArrayView word;
        LogLine::Level level;
    };
    static constexpr std::array<Row, 12> rows{{{"trace", LogLine::Level::Debug},
                                               {"debug", LogLine::Level::Debug},
                                               {"info", LogLine::Level::Info},
                                               {"notice", LogLine::Level::Info},
                                               {"warn", LogLine::Level::Warning},
                                               {"warning", LogLine::Level::Warning},
                                               {"error", LogLine::Level::Error},
                                               {"err", LogLine::Level::Error},
                                               {"critical", LogLine::Level::Fatal},
                                               {"panic", LogLine::Level::Fatal},
                                               {"fatal", LogLine::Level::Fatal},
                                               {"emerg", LogLine::Level::Fatal}}};
    for (const Row &row : rows) {
        if (word.compare(row.word, Qt::CaseInsensitive) == 0)
            return row.level;
    }
    return LogLine::Level::Unknown;
}

/// The first word near the beginning that is a level.
LogLine::Level levelIn(QByteArrayView head)
{
    const auto isLetter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
    for (qsizetype from = 0; from < head.size(); ++from) {
        if (!isLetter(head[from]))
            continue;
        qsizetype end = from;
        while (end < head.size() && isLetter(head[end]))
            ++end;
        if (const LogLine::Level level = levelOf(head.sliced(from, end - from)); level != LogLine::Level::Unknown)
            return level;
        from = end;
    }
    return LogLine::Level::Unknown;
}

/// Where the JSON of a line begins, behind what others wrote before it; -1 if there is none.
qsizetype jsonStart(QByteArrayView line)
{
    const qsizetype brace = line.first(std::min(line.size(), HeadLength)).indexOf('{');
    return brace >= 0 && brace + 1 < line.size() && line[brace + 1] == '"' ? brace : -1;
}

} // namespace

qint64 LogLine::timeOf(QByteArrayView line, bool *hasZone)
{
    const QByteArrayView head = line.first(std::min(line.size(), HeadLength));
    constexpr QByteArrayView Seconds = R"("ts":)";
    if (const qsizetype key = head.indexOf(Seconds); key >= 0) {
        qsizetype end = key + Seconds.size();
        while (end < head.size() && (isDigit(head[end]) || head[end] == '.'))
            ++end;
        if (const qint64 at = epochOf(head.sliced(key + Seconds.size(), end - key - Seconds.size()).toDouble()))
            return at;
    }
    return dateIn(head, hasZone);
}

LogLine LogLine::read(QByteArrayView line)
{
    LogLine result;
    const qsizetype start = jsonStart(line);
    if (start >= 0) {
        const Result<QJsonValue> parsed = json::parse(line.sliced(start).trimmed().toByteArray());
        if (parsed.ok() && parsed.value().isObject()) {
            const QJsonObject fields = parsed.value().toObject();
            result.isJson = true;
            for (const QLatin1StringView key : {"ts"_L1, "timestamp"_L1, "time"_L1, "@timestamp"_L1}) {
                const QJsonValue value = fields.value(key);
                if (result.at == 0)
                    result.at = value.isDouble() ? epochOf(value.toDouble()) : dateIn(value.toString().toLatin1());
            }
            for (const QLatin1StringView key : {"level"_L1, "severity"_L1}) {
                if (result.level == Level::Unknown)
                    result.level = levelOf(fields.value(key).toString().toLatin1());
            }
            for (const QLatin1StringView key : {"msg"_L1, "message"_L1, "error"_L1, "err"_L1, "err_details"_L1,
                                                "details"_L1, "errorVerbose"_L1, "exception.message"_L1}) {
                const QJsonValue value = fields.value(key);
                if (value.isString())
                    result.text += value.toString().toUtf8() + '\n';
            }
            if (result.at == 0)
                result.at = timeOf(line.first(start)); // from the journal
            return result;
        }
    }
    const QByteArrayView head = line.first(std::min(line.size(), HeadLength));
    result.at = timeOf(head);
    result.level = levelIn(head.first(std::min(head.size(), qsizetype{100})));
    result.text = line.toByteArray();
    return result;
}

} // namespace rollcall
