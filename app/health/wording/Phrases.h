// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Text.h"
#include "health/wording/Wording.h"

namespace rollcall {

struct Argument
{
    const char *name;
    QString value;
};
using Arguments = std::initializer_list<Argument>;

/// Replaces each `{name}` with its value. `valueOf` returns a null string for unknown names, which are left as they
/// are. Inserted values are not scanned again: text from a node may contain braces.
template <class ValueOf>
QString filled(const QString &text, ValueOf valueOf)
{
    qsizetype open = text.indexOf(u'{');
    if (open < 0)
        return text;
    QString result;
    result.reserve(text.size() * 2);
    qsizetype from = 0;
    while (open >= 0) {
        const qsizetype close = text.indexOf(u'}', open);
        if (close < 0)
            break;
        const QString value = valueOf(QStringView(text).sliced(open + 1, close - open - 1));
        if (!value.isNull()) {
            result += QStringView(text).sliced(from, open - from);
            result += value;
            from = close + 1;
        }
        open = text.indexOf(u'{', value.isNull() ? open + 1 : from);
    }
    return result + QStringView(text).sliced(from);
}

/// Builds sentences in one language: translated texts, plurals, lists, names and figures.
class Phrases
{
public:
    Phrases(const Wording::Language &language, const ClusterFile *file) : m_language(language), m_file(file) {}

    /// The translated text with the plural for `n` (-1: none), without arguments filled in.
    QString text(const Text &text, int n = -1) const;
    QString say(const Text &text, int n, Arguments arguments) const;
    QString say(const Text &text, Arguments arguments) const { return say(text, -1, arguments); }

    /// `a, b and c`; beyond `longest` names: `a, b and 3 more`.
    QString list(const QStringList &names, qsizetype longest = 5) const;
    QString names(const std::vector<TargetId> &targets, qsizetype longest = 5) const;
    /// Formats every number in a sentence, except those that act as names: ports, HTTP statuses, versions.
    QString figure(double value, int decimals = 0) const;
    QString percent(double part) const;
    /// Spelled out from `two` to `ten`, digits above.
    QString number(int n) const;
    /// Rounded, in the largest unit that is still precise enough: `4.5 s`, `2 h`, `3 days`.
    QString duration(Milliseconds duration) const;
    /// Joins whole clauses.
    QString joined(const QStringList &clauses) const;
    /// With a capital letter, unless it begins with a name.
    QString capital(QString text) const;
    /// The clauses as a full sentence: joined, with capital() and a full stop.
    QString sentence(const QStringList &clauses) const;

    /// Names something that is only sent after a person agreed: `the file /etc/token`. `kind` is as in MissingSecret;
    /// `name` must be safe to display.
    QString thing(const QString &kind, const QString &name) const;

    const ClusterFile *file() const { return m_file; }

private:
    const Wording::Language &m_language;
    const ClusterFile *m_file;
};

/// The names in a JSON array of the evidence.
QStringList namesIn(const QJsonValue &array);

} // namespace rollcall
