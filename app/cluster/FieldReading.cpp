// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/FieldReading.h"

#include "base/Duration.h"
#include "base/NearestWord.h"
#include "base/TypedText.h"
#include "cluster/FieldForms.h"
#include "cluster/FileText.h"

#include <QJsonArray>
#include <cmath>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int LongestShownKey = 40;

bool isPlainWord(const QString &key)
{
    const auto isWordLetter = [](QChar c) { return (c.unicode() < 128 && c.isLetterOrNumber()) || c == u'_'; };
    return !key.isEmpty() && key.size() <= LongestShownKey && std::all_of(key.begin(), key.end(), isWordLetter);
}

QString typeName(const QJsonValue &value)
{
    switch (value.type()) {
    case QJsonValue::Null:
        return u"null"_s;
    case QJsonValue::Bool:
        return value.toBool() ? u"true"_s : u"false"_s;
    case QJsonValue::Double:
        return FileText::tr("a number");
    case QJsonValue::String:
        return FileText::tr("text");
    case QJsonValue::Array:
        return FileText::tr("a list");
    case QJsonValue::Object:
        return FileText::tr("an object");
    case QJsonValue::Undefined:
        break;
    }
    return FileText::tr("nothing");
}

QString shownNumber(double number)
{
    return QString::number(number, 'g', 15);
}

/// Reads a value as the type of its member asks.
struct MemberReading
{
    FaultList &faults;
    const JsonAt &at;
    const FileKey::Format &format;

    auto as(QString *) const
    {
        return format.kind == FileKey::Kind::Choice ? readWord(faults, at, format.words)
                                                    : readText(faults, at, format.rule, FileText::tr(format.expected));
    }
    std::optional<bool> as(bool *) const
    {
        if (at.value.isBool())
            return at.value.toBool();
        faults.add(at, FileText::tr("expected true or false"));
        return std::nullopt;
    }
    auto as(int *) const { return readInteger(faults, at, int(format.least), int(format.most)); }
    auto as(double *) const { return readNumber(faults, at, format.least, format.most); }
    std::optional<std::chrono::milliseconds> as(std::chrono::milliseconds *) const
    {
        using std::chrono::milliseconds;
        if (format.words.contains(at.value.toString().trimmed(), Qt::CaseInsensitive)) // its word for zero
            return milliseconds::zero();
        return readDuration(faults, at, milliseconds(qint64(format.least)), milliseconds(qint64(format.most)));
    }
    auto as(SecretReference *) const { return readSecretReference(faults, at); }
    template <class T>
    auto as(std::optional<T> *) const
    {
        return as(static_cast<T *>(nullptr));
    }
};

} // namespace

QString memberPath(const QString &path, const QString &key)
{
    if (isPlainWord(key))
        return path.isEmpty() ? key : QString(path + u'.' + key);
    QString shown;
    for (const QChar c : key.left(LongestShownKey))
        shown += c.isPrint() && !c.isSurrogate() ? c : QChar(u'?');
    if (key.size() > LongestShownKey)
        shown += u"…"_s;
    return path + u"[\"" + shown + u"\"]";
}

QString itemPath(const QString &path, int index)
{
    return path + u'[' + QString::number(index) + u']';
}

void FaultList::add(const JsonAt &at, const QString &message)
{
    addAtOffset(m_positions.valueOffset(at.entry), at.path, message);
}

void FaultList::addAtKey(int entry, const QString &path, const QString &message)
{
    addAtOffset(m_positions.keyOffset(entry), path, message);
}

void FaultList::addAtOffset(qsizetype offset, const QString &path, const QString &message)
{
    if (m_faults.size() >= MaximumFaults) {
        ++m_more;
        return;
    }
    const auto place = JsonPositions::lineColumn(m_text, offset);
    m_faults.push_back({offset, FileFault{place.line, place.column, path, message}});
}

std::vector<FileFault> FaultList::sorted() const
{
    auto ordered = m_faults;
    std::stable_sort(ordered.begin(), ordered.end(), [](const auto &a, const auto &b) { return a.first < b.first; });
    std::vector<FileFault> faults;
    faults.reserve(ordered.size());
    for (auto &entry : ordered)
        faults.push_back(std::move(entry.second));
    return faults;
}

QString wrongType(const QJsonValue &value, const QString &expected)
{
    return FileText::tr("expected %1, found %2").arg(expected, typeName(value));
}

QString joinedWords(const QStringList &words)
{
    if (words.size() < 2)
        return words.join(QString());
    return FileText::tr("%1 or %2").arg(words.mid(0, words.size() - 1).join(u", "_s), words.last());
}

std::optional<QString> readText(FaultList &faults, const JsonAt &at, TextRule rule, const QString &expected)
{
    if (!at.value.isString()) {
        faults.add(at, wrongType(at.value, expected));
        return {};
    }
    const QString text = at.value.toString();
    if (hasControlCharacter(text)) {
        const QString message = FileText::tr("expected %1, without line breaks or control characters").arg(expected);
        faults.add(at, namingOverlooked(message, text));
        return {};
    }
    if (!rule || rule(text))
        return text;
    if (QString typed = typedValue(text); rule(typed))
        return typed;
    faults.add(at, namingOverlooked(FileText::tr("expected %1").arg(expected), text));
    return {};
}

std::optional<QString> readWord(FaultList &faults, const JsonAt &at, const QStringList &words)
{
    const QString expected = joinedWords(words);
    if (!at.value.isString()) {
        faults.add(at, wrongType(at.value, expected));
        return {};
    }
    const QString text = at.value.toString();
    const QString typed = typedValue(text);
    for (const QString &word : words) {
        if (word.compare(typed, Qt::CaseInsensitive) == 0)
            return word;
    }
    faults.add(at, namingOverlooked(FileText::tr("expected %1").arg(expected), text));
    return {};
}

std::optional<int> readInteger(FaultList &faults, const JsonAt &at, int least, int most)
{
    const QString expected = FileText::tr("a whole number from %1 to %2").arg(least).arg(most);
    if (!at.value.isDouble()) {
        faults.add(at, wrongType(at.value, expected));
        return {};
    }
    const double number = at.value.toDouble();
    if (std::trunc(number) != number || number < least || number > most) {
        faults.add(at, FileText::tr("expected %1").arg(expected));
        return {};
    }
    return static_cast<int>(number);
}

std::optional<double> readNumber(FaultList &faults, const JsonAt &at, double least, double most)
{
    const bool isBounded = std::isfinite(least) && std::isfinite(most);
    const QString expected = isBounded
                                 ? FileText::tr("a number from %1 to %2").arg(shownNumber(least), shownNumber(most))
                                 : FileText::tr("a number");
    if (!at.value.isDouble()) {
        faults.add(at, wrongType(at.value, expected));
        return {};
    }
    const double number = at.value.toDouble();
    if (!std::isfinite(number) || number < least || number > most) {
        faults.add(at, FileText::tr("expected %1").arg(expected));
        return {};
    }
    return number;
}

std::optional<std::chrono::milliseconds> readDuration(FaultList &faults, const JsonAt &at,
                                                      std::chrono::milliseconds least, std::chrono::milliseconds most)
{
    if (!at.value.isString()) {
        faults.add(at, wrongType(at.value, FileText::tr("a duration such as \"15s\"")));
        return {};
    }
    const auto duration = parseDuration(at.value.toString());
    if (!duration) {
        faults.add(at, namingOverlooked(duration.error().message, typedValue(at.value.toString())));
        return {};
    }
    if (duration.value() < least || duration.value() > most) {
        faults.add(at,
                   FileText::tr("expected a duration from %1 to %2").arg(formatDuration(least), formatDuration(most)));
        return {};
    }
    return duration.value();
}

std::optional<SecretReference> readSecretReference(FaultList &faults, const JsonAt &at)
{
    const QString expected =
        FileText::tr("a secret reference: { \"keychain\": NAME }, { \"env\": VARIABLE } or { \"file\": PATH }");
    if (at.value.isString()) {
        faults.add(at, FileText::tr("expected %1; a text here would be a secret in the file").arg(expected));
        return {};
    }
    const ObjectReading object(faults, at, FileSection::SecretReference, expected);
    if (!object.isObject())
        return {};
    const QStringList &kinds = knownKeys(FileSection::SecretReference);
    const auto given = std::count_if(kinds.begin(), kinds.end(), [&object](const QString &kind) {
        return object.has(QLatin1StringView(kind.toLatin1()));
    });
    if (given != 1) {
        // A single unknown key has already been reported, with the nearest known key.
        if (given > 1 || at.value.toObject().isEmpty())
            faults.add(at, FileText::tr("expected exactly one of keychain, env or file"));
        return {};
    }
    if (const auto name = object.text("keychain"_L1, isName, FileText::tr("the name of a keychain entry")))
        return SecretReference{SecretReference::Kind::Keychain, *name};
    if (const auto name = object.text("env"_L1, isEnvironmentVariable,
                                      FileText::tr("the name of an environment variable (letters, digits and _)")))
        return SecretReference{SecretReference::Kind::Environment, *name};
    if (const auto name = object.text("file"_L1, isFilePath, FileText::tr("the path of a file")))
        return SecretReference{SecretReference::Kind::File, *name};
    return {};
}

std::optional<std::vector<JsonAt>> readArray(FaultList &faults, const JsonAt &at, const QString &expected)
{
    if (!at.value.isArray()) {
        faults.add(at, wrongType(at.value, expected));
        return {};
    }
    const QJsonArray array = at.value.toArray();
    if (array.size() > MostItems) {
        faults.add(at, FileText::tr("expected at most %1 items, found %2").arg(MostItems).arg(array.size()));
        return {};
    }
    std::vector<JsonAt> items;
    int entry = faults.positions().firstChild(at.entry);
    for (int i = 0; i < array.size() && entry >= 0; ++i, entry = faults.positions().nextSibling(entry))
        items.push_back({array.at(i), entry, itemPath(at.path, i)});
    return items;
}

std::optional<std::vector<std::pair<QString, JsonAt>>> readMembers(FaultList &faults, const JsonAt &at,
                                                                   const QString &expected)
{
    if (!at.value.isObject()) {
        faults.add(at, wrongType(at.value, expected));
        return {};
    }
    const QJsonObject object = at.value.toObject();
    std::vector<std::pair<QString, JsonAt>> members;
    const JsonPositions &positions = faults.positions();
    for (int entry = positions.firstChild(at.entry); entry >= 0; entry = positions.nextSibling(entry)) {
        const QString key = positions.key(entry);
        members.push_back({key, {object.value(key), entry, memberPath(at.path, key)}});
    }
    return members;
}

ObjectReading::ObjectReading(FaultList &faults, const JsonAt &at, FileSection section, const QString &expected)
    : m_faults(faults), m_at(at), m_section(section)
{
    const auto members = readMembers(faults, at, expected);
    if (!members)
        return;
    m_isObject = true;
    for (const auto &[key, member] : *members) {
        if (knownKeys(section).contains(key))
            m_members.insert(key, member);
        else if (faults.isFull())
            faults.addAtKey(member.entry, {}, {}); // only counted
        else
            addUnknown(member.entry, key, section);
    }
    for (const QString &key : requiredKeys(section)) {
        if (!m_members.contains(key))
            faults.add({at.value, at.entry, memberPath(at.path, key)}, FileText::tr("this key is required"));
    }
}

void ObjectReading::addUnknown(int entry, const QString &key, FileSection section) const
{
    const QString nearest = nearestWord(key, knownKeys(section));
    const QString advice = nearest.isEmpty()
                               ? FileText::tr("unknown key; known here: %1").arg(knownKeys(section).join(u", "_s))
                               : FileText::tr("unknown key; the nearest known one is %1").arg(nearest);
    // In a secret reference, an unknown key may be the secret itself. It is only shown if it resembles a known key.
    const bool mayBeSecret = section == FileSection::SecretReference && nearest.isEmpty();
    m_faults.addAtKey(entry, mayBeSecret ? m_at.path : memberPath(m_at.path, key), namingOverlooked(advice, key));
}

const JsonAt *ObjectReading::find(QLatin1StringView key) const
{
    const auto found = m_members.constFind(QString(key));
    return found == m_members.constEnd() ? nullptr : &found.value();
}

void ObjectReading::fault(QLatin1StringView key, const QString &message) const
{
    if (const JsonAt *at = find(key))
        m_faults.add(*at, message);
}

void ObjectReading::readInto(const std::any &section) const
{
    for (const FileKey &key : keysOf(m_section)) {
        if (const JsonAt *at = key.member ? find(QLatin1StringView(key.name)) : nullptr) {
            const MemberReading reading{m_faults, *at, key.format};
            std::visit([&reading](auto *member) { assign(*member, reading.as(member)); }, key.member(section));
        }
    }
}

std::optional<QString> ObjectReading::text(QLatin1StringView key, TextRule rule, const QString &expected) const
{
    const JsonAt *at = find(key);
    return at ? readText(m_faults, *at, rule, expected) : std::nullopt;
}

std::optional<QString> ObjectReading::word(QLatin1StringView key, const QStringList &words) const
{
    const JsonAt *at = find(key);
    return at ? readWord(m_faults, *at, words) : std::nullopt;
}

std::optional<int> ObjectReading::integer(QLatin1StringView key, int least, int most) const
{
    const JsonAt *at = find(key);
    return at ? readInteger(m_faults, *at, least, most) : std::nullopt;
}

std::optional<double> ObjectReading::number(QLatin1StringView key, double least, double most) const
{
    const JsonAt *at = find(key);
    return at ? readNumber(m_faults, *at, least, most) : std::nullopt;
}

std::optional<SecretReference> ObjectReading::secret(QLatin1StringView key) const
{
    const JsonAt *at = find(key);
    return at ? readSecretReference(m_faults, *at) : std::nullopt;
}

} // namespace rollcall
