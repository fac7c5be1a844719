// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/Phrases.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <algorithm>
#include <array>
#include <cmath>

namespace rollcall {

using namespace Qt::StringLiterals;

QString Phrases::text(const Text &text, int n) const
{
    QString translated = m_language.translate(text.one, n);
    if (!translated.isNull())
        return translated;
    return QString::fromUtf8(text.many && n != 1 && n >= 0 ? text.many : text.one);
}

QString Phrases::say(const Text &text, int n, Arguments arguments) const
{
    return filled(this->text(text, n), [arguments](QStringView name) {
        for (const Argument &argument : arguments) {
            if (name == QLatin1StringView(argument.name))
                return argument.value.isNull() ? u""_s : argument.value;
        }
        return QString();
    });
}

QString Phrases::list(const QStringList &names, qsizetype longest) const
{
    if (names.isEmpty())
        return u""_s;
    const qsizetype shown = names.size() > longest ? longest : names.size() - 1;
    QString first = names.front();
    for (qsizetype i = 1; i < shown; ++i)
        first = say({QT_TRANSLATE_NOOP("Wording", "{list}, {next}")}, {{"list", first}, {"next", names[i]}});
    if (names.size() == 1)
        return first;
    if (names.size() <= longest)
        return say({QT_TRANSLATE_NOOP("Wording", "{list} and {last}")}, {{"list", first}, {"last", names.back()}});
    const int more = static_cast<int>(names.size() - longest);
    return say({QT_TRANSLATE_N_NOOP("Wording", "{list} and {count} more")}, more,
               {{"list", first}, {"count", figure(more)}});
}

QString Phrases::names(const std::vector<TargetId> &targets, qsizetype longest) const
{
    QStringList result;
    for (const TargetId id : targets)
        result.append(m_file->isProxy(id) ? text({QT_TRANSLATE_NOOP("Wording", "the proxy")})
                                          : Wording::plain(m_file->targetName(id), 64));
    return list(result, longest);
}

QString Phrases::figure(double value, int decimals) const
{
    return m_language.figure(value, decimals);
}

QString Phrases::percent(double part) const
{
    const double value = part * 100;
    const bool hasTenths = (value < 10 || (value > 99 && value < 100)) && std::fmod(std::round(value * 10), 10) != 0;
    return say({QT_TRANSLATE_NOOP("Wording", "{number} %")}, {{"number", figure(value, hasTenths ? 1 : 0)}});
}

QString Phrases::number(int n) const
{
    static constexpr std::array<const char *, 11> words{"",
                                                        "",
                                                        QT_TRANSLATE_NOOP("Wording", "two"),
                                                        QT_TRANSLATE_NOOP("Wording", "three"),
                                                        QT_TRANSLATE_NOOP("Wording", "four"),
                                                        QT_TRANSLATE_NOOP("Wording", "five"),
                                                        QT_TRANSLATE_NOOP("Wording", "six"),
                                                        QT_TRANSLATE_NOOP("Wording", "seven"),
                                                        QT_TRANSLATE_NOOP("Wording", "eight"),
                                                        QT_TRANSLATE_NOOP("Wording", "nine"),
                                                        QT_TRANSLATE_NOOP("Wording", "ten")};
    return n >= 2 && n <= 10 ? text({words[static_cast<std::size_t>(n)]}) : figure(n);
}

QString Phrases::duration(Milliseconds duration) const
{
    const auto ms = static_cast<double>(duration.count());
    const auto in = [ms](double unit) { return std::round(ms / unit); };
    if (ms < 1000)
        return say({QT_TRANSLATE_NOOP("Wording", "{number} ms")}, {{"number", figure(ms)}});
    if (in(1000) < 120) {
        const double seconds = ms < 10000 ? in(100) / 10 : in(1000);
        return say({QT_TRANSLATE_NOOP("Wording", "{number} s")},
                   {{"number", figure(seconds, seconds == std::floor(seconds) ? 0 : 1)}});
    }
    if (in(60000) < 120)
        return say({QT_TRANSLATE_NOOP("Wording", "{number} min")}, {{"number", figure(in(60000))}});
    if (in(3600000) < 72)
        return say({QT_TRANSLATE_NOOP("Wording", "{number} h")}, {{"number", figure(in(3600000))}});
    const double days = in(86400000);
    return say({QT_TRANSLATE_N_NOOP("Wording", "{number} days")}, static_cast<int>(std::min(days, 1e9)),
               {{"number", figure(days)}});
}

QString Phrases::joined(const QStringList &clauses) const
{
    return clauses.join(text({QT_TRANSLATE_NOOP("Wording", "; ")}));
}

QString Phrases::capital(QString text) const
{
    const auto isFirst = [&text](const auto &named) {
        return text.startsWith(QStringView(named.name).left(1)) && text.startsWith(Wording::plain(named.name, 64));
    };
    const bool beginsWithName = m_file && (std::ranges::any_of(m_file->nodes, isFirst) ||
                                           std::ranges::any_of(m_file->database.servers, isFirst));
    if (!beginsWithName && !text.isEmpty())
        text[0] = text[0].toUpper();
    return text;
}

QString Phrases::sentence(const QStringList &clauses) const
{
    const QString text = capital(joined(clauses));
    if (text.endsWith(u'=')) // a key to be copied: a full stop would come along
        return text;
    return say({QT_TRANSLATE_NOOP("Wording", "{clauses}.")}, {{"clauses", text}});
}

QString Phrases::thing(const QString &kind, const QString &name) const
{
    struct Row
    {
        QLatin1StringView kind;
        const char *text;
    };
    static constexpr std::array<Row, 7> rows{{
        {"kubernetes"_L1, QT_TRANSLATE_NOOP("Wording", "your login of the kubectl context {name}")},
        {"file"_L1, QT_TRANSLATE_NOOP("Wording", "the file {name}")},
        {"env"_L1, QT_TRANSLATE_NOOP("Wording", "the variable {name}")},
        {"keychain"_L1, QT_TRANSLATE_NOOP("Wording", "the keychain entry {name}")},
        {"request"_L1, QT_TRANSLATE_NOOP("Wording", "the request {name}")},
        {"canary"_L1, QT_TRANSLATE_NOOP("Wording", "test messages for the channel {name}")},
        {"commands"_L1, QT_TRANSLATE_NOOP("Wording", "the read-only commands")},
    }};
    const auto row = std::find_if(rows.begin(), rows.end(), [&kind](const Row &each) { return each.kind == kind; });
    return row == rows.end() ? text({QT_TRANSLATE_NOOP("Wording", "a secret")}) : say({row->text}, {{"name", name}});
}

QStringList namesIn(const QJsonValue &array)
{
    QStringList names;
    for (const auto &name : array.toArray())
        names.append(name.toString());
    return names;
}

} // namespace rollcall
