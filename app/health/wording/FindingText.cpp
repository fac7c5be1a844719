// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/FindingText.h"

#include "health/model/Entry.h"
#include "health/model/EvidenceJson.h"

#include <QJsonArray>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype MostNames = 5;

/// Numbers that act as names and get no thousands separator.
bool isName(QStringView key)
{
    return key == u"status" || key == u"port";
}

} // namespace

FindingText::FindingText(const Phrases &phrases, const Finding &finding, const std::vector<TargetId> &nodes,
                         qsizetype longest)
    : m_phrases(phrases),
      m_finding(finding),
      m_evidence(evidenceJson(*finding.evidence)),
      m_nodes(nodes),
      m_longest(longest)
{}

bool FindingText::has(QStringView key) const
{
    const auto found = m_evidence.find(key);
    if (found == m_evidence.end())
        return false;
    const QJsonValue value = *found;
    switch (value.type()) {
    case QJsonValue::Null:
    case QJsonValue::Undefined:
        return false;
    case QJsonValue::Bool:
        return value.toBool();
    case QJsonValue::Double:
        return true;
    case QJsonValue::String:
        return !value.toString().isEmpty();
    case QJsonValue::Array:
        return !value.toArray().isEmpty();
    case QJsonValue::Object:
        return !value.toObject().isEmpty();
    }
    return false;
}

QString FindingText::word(QStringView key, qsizetype longest) const
{
    return Wording::plain(m_evidence.value(key).toString(), longest);
}

/// Formats a value of the evidence. The key's ending gives the unit: `…Ms`, `…Seconds`.
QString FindingText::value(QStringView key) const
{
    const QJsonValue value = m_evidence.value(key);
    if (value.isArray())
        return m_phrases.list(namesIn(value), MostNames);
    if (!value.isDouble())
        return value.isString() ? word(key) : u""_s;
    if (isName(key))
        return QString::number(value.toInteger());
    const double number = value.toDouble();
    if (key == u"ms" || key.endsWith(u"Ms"))
        return m_phrases.duration(Milliseconds(static_cast<qint64>(number)));
    if (key == u"timeToThreshold" || key.endsWith(u"Seconds"))
        return m_phrases.duration(Milliseconds(static_cast<qint64>(number * 1000)));
    return m_phrases.figure(number);
}

QString FindingText::say(const Text &text, int n, Arguments arguments) const
{
    QString words = m_phrases.text(text, n);
    if (const qsizetype cut = words.indexOf(u"{cut}"); cut >= 0)
        words.remove(cut, m_isShort ? words.size() : 5);
    return filled(words, [&](QStringView name) {
        for (const Argument &argument : arguments) {
            if (name == QLatin1StringView(argument.name))
                return argument.value.isNull() ? u""_s : argument.value;
        }
        if (name == u"nodes")
            return m_phrases.names(m_nodes, m_longest);
        return m_evidence.contains(name) ? value(name) : QString();
    });
}

QString Sentence::of(const FindingText &subject) const
{
    return m_choose ? m_choose(subject) : subject.say(m_text);
}

} // namespace rollcall
