// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogTime.h"

#include "base/Utc.h"
#include "logs/LogBytes.h"

#include <QRegularExpression>
#include <algorithm>
#include <chrono>
#include <cmath>

namespace rollcall::logtime {

namespace {

using namespace logbytes;

/// Whether `text` at `from` looks like `shape`, where 0 stands for a digit, `-` for `-` or `/`, and a space for one of
/// the characters between date and time.
Q_ALWAYS_INLINE bool fits(QByteArrayView text, qsizetype from, QByteArrayView shape)
{
    if (from + shape.size() > text.size())
        return false;
#pragma GCC unroll 19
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

/// From 1; 0: unknown. The journal writes the abbreviations of its locale.
int monthOf(QByteArrayView word)
{
    static constexpr std::pair<std::string_view, int> names[]{
        {"jan", 1},  {"feb", 2},  {"mar", 3},  {"apr", 4},  {"may", 5}, {"jun", 6}, {"jul", 7},  {"aug", 8},
        {"sep", 9},  {"oct", 10}, {"nov", 11}, {"dec", 12}, {"ene", 1}, {"gen", 1}, {"fév", 2},  {"fev", 2},
        {"mär", 3},  {"mrt", 3},  {"avr", 4},  {"abr", 4},  {"mai", 5}, {"mag", 5}, {"mei", 5},  {"juin", 6},
        {"giu", 6},  {"juil", 7}, {"lug", 7},  {"aoû", 8},  {"ago", 8}, {"set", 9}, {"okt", 10}, {"ott", 10},
        {"out", 10}, {"dez", 12}, {"déc", 12}, {"dic", 12}};
    if (word.endsWith("月"))
        return word.chopped(3).toInt();
    for (const auto &[name, month] : names) {
        if (!word.isEmpty() && (word.front() | 0x20) == name.front() &&
            viewOf(word.sliced(1)).starts_with(name.substr(1)))
            return month;
    }
    return 0;
}

} // namespace

std::optional<int> zoneOf(QByteArrayView text)
{
    if (text.startsWith(' '))
        text = text.sliced(1);
    if (isAnyOf(viewOf(text), "Z"))
        return 0;
    if (startsWithAny(text, "+", "-") && fits(text, 1, "00")) {
        const int minutes = fits(text, 3, ":00")  ? numberAt(text, 4, 2)
                            : fits(text, 3, "00") ? numberAt(text, 3, 2)
                                                  : 0;
        return (text.front() == '-' ? -1 : 1) * (numberAt(text, 1, 2) * 60 + minutes);
    }
    // The abbreviations of the time zone database, apart from those in unclearZoneIn().
    // clang-format off
    static constexpr std::pair<std::string_view, int> names[]{
        {"ACDT", 630}, {"ACST", 570}, {"ADT", -180}, {"AEDT", 660}, {"AEST", 600}, {"AKDT", -480}, {"AKST", -540},
        {"AST", -240}, {"AWST", 480}, {"BST", 60}, {"CAT", 120}, {"CEST", 120}, {"CET", 60}, {"ChST", 600},
        {"EAT", 180}, {"EDT", -240}, {"EEST", 180}, {"EET", 120}, {"EST", -300}, {"GMT", 0}, {"HDT", -540},
        {"HKT", 480}, {"HST", -600}, {"IDT", 180}, {"JST", 540}, {"KST", 540}, {"MDT", -360}, {"MEST", 120},
        {"MET", 60}, {"MSK", 180}, {"MST", -420}, {"NDT", -150}, {"NST", -210}, {"NZDT", 780}, {"NZST", 720},
        {"PDT", -420}, {"PKT", 300}, {"SAST", 120}, {"SST", -660}, {"UTC", 0}, {"WAT", 60}, {"WEST", 60}, {"WET", 0},
        {"WIB", 420}, {"WIT", 540}, {"WITA", 480}, {"Z", 0}};
    // clang-format on
    static_assert(std::ranges::is_sorted(names));
    const std::string_view word(text.begin(), std::ranges::find_if_not(text, isLetter));
    const auto *name = std::ranges::lower_bound(names, word, {}, &std::pair<std::string_view, int>::first);
    return name != std::end(names) && name->first == word ? std::optional(name->second) : std::nullopt;
}

QString unclearZoneIn(QByteArrayView text)
{
    static const QRegularExpression zone(QStringLiteral(R"(\d:\d\d:\d\d(?:[.,]\d+)? ?(CDT|CST|IST|PST)\b)"));
    return zone.match(QString::fromLatin1(headOf(text, 300))).captured(1);
}

qint64 dateIn(QByteArrayView text, bool *hasZone, qsizetype *after)
{
    constexpr QByteArrayView Shape = "0000-00-00 00:00:00";
    for (qsizetype from = 0; from + Shape.size() <= text.size(); ++from) {
        if (!isDigit(text[from]) || !fits(text, from, Shape))
            continue;
        const auto date =
            std::chrono::year(numberAt(text, from, 4)) / numberAt(text, from + 5, 2) / numberAt(text, from + 8, 2);
        if (!date.ok() || int(date.year()) == 0)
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
        if (after != nullptr)
            *after = end;
        const std::optional<int> zone = zoneOf(text.sliced(end));
        if (hasZone != nullptr)
            *hasZone = zone || text[from + 10] == '_'; // runit writes UTC
        return qint64{std::chrono::sys_days(date).time_since_epoch().count()} * 86400000 + seconds * 1000 + fraction -
               qint64{zone.value_or(0)} * 60000;
    }
    return 0;
}

qint64 epochOf(double number)
{
    const double milliseconds = number > 1e17   ? number / 1e6
                                : number > 1e14 ? number / 1000
                                : number > 1e11 ? number
                                                : number * 1000;
    return milliseconds > 0 && milliseconds < 1e14 ? static_cast<qint64>(std::floor(milliseconds)) : 0;
}

bool startsWithDate(QByteArrayView text)
{
    return fits(text, 0, "0000-00-00 00:00:00");
}

qint64 syslogTime(QByteArrayView text, qint64 latest, qsizetype *after)
{
    const qsizetype space = headOf(text, 12).indexOf(' ', 1);
    const qsizetype digit = space + (fits(text, space + 1, "0 ") ? 1 : 2); // the last of the day
    if (space < 3 || !fits(text, digit, "0 00:00:00"))
        return 0;
    const int month = monthOf(text.first(space).trimmed());
    const int day = isDigit(text[digit - 1]) ? numberAt(text, digit - 1, 2) : numberAt(text, digit, 1);
    const QTime time(numberAt(text, digit + 2, 2), numberAt(text, digit + 5, 2), numberAt(text, digit + 8, 2));
    *after = digit + 10;
    const QDate last = QDateTime::fromMSecsSinceEpoch(latest, Utc).date().addDays(1);
    for (int year = last.year(); year > last.year() - 5; --year) {
        if (const QDate date(year, month, day); date.isValid() && date <= last)
            return QDateTime(date, time, Utc).toMSecsSinceEpoch();
    }
    return 0;
}

qint64 dayFirstTime(QByteArrayView text, bool *hasZone)
{
    if (!fits(text, 7, "0000") || !fits(text, 12, "00:00:00"))
        return 0;
    QByteArray date = text.sliced(7, 4).toByteArray();
    date.append('-').append(QByteArray::number(100 + monthOf(text.sliced(3, 3))).right(2)).append('-');
    return dateIn(date.append(text.first(2)).append(' ').append(headOf(text.sliced(12), 14)), hasZone);
}

QString asIso(const QString &cell)
{
    const QString day = cell.section(u' ', 0, 0);
    const QString hour = cell.section(u' ', 1).trimmed();
    const QDate date = QDate::fromString(day, day.contains(u'.') ? QStringView(u"d.M.yyyy") : u"yyyy-MM-dd");
    const QTime time = QTime::fromString(hour, hour.count(u':') > 1 ? QStringView(u"H:mm:ss") : u"H:mm");
    return date.isValid() && time.isValid() ? QString(date.toString(Qt::ISODate) + u' ' + time.toString()) : cell;
}

QDateTime utcOf(qint64 at)
{
    return at > 0 ? QDateTime::fromMSecsSinceEpoch(at, Utc) : QDateTime();
}

QString textOf(qint64 at)
{
    if (at <= 0 || at >= 253'402'300'800'000) // the year 10000
        return {};
    // QDateTime takes many times as long.
    const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(at / 86'400'000))};
    qint64 digits = int(date.year()) * 10'000 + unsigned(date.month()) * 100 + unsigned(date.day());
    digits = ((digits * 100 + at / 3'600'000 % 24) * 100 + at / 60'000 % 60) * 100'000 + at % 60'000;
    char text[] = "0000-00-00T00:00:00.000Z";
    for (auto c = std::rbegin(text); digits > 0; ++c)
        *c = *c == '0' ? char('0' + std::exchange(digits, digits / 10) % 10) : *c;
    return QString::fromLatin1(text);
}

} // namespace rollcall::logtime
