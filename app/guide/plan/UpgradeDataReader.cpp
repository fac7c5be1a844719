// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/JsonReading.h"
#include "guide/plan/UpgradeData.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// A value of the file and where it stands. Whoever reads it gets a value of the right type in any case; the first
/// wrong one is remembered and refuses the whole file.
class Field
{
public:
    Field(QJsonValue value, QString path, QString &fault)
        : m_value(std::move(value)), m_path(std::move(path)), m_fault(fault)
    {}

    Field at(QLatin1StringView key) const
    {
        return {m_value.toObject().value(key), m_path.isEmpty() ? QString(key) : QString(m_path + u'.' + key), m_fault};
    }
    bool isThere() const { return !m_value.isUndefined(); }
    void refuse(const QString &expected) const
    {
        if (m_fault.isEmpty())
            m_fault = (m_path.isEmpty() ? u"the file"_s : m_path) + u": expected "_s + expected;
    }

    /// What the file may leave out.
    QString text() const
    {
        constexpr qsizetype Longest = 2000;
        if (isThere() && (!m_value.isString() || m_value.toString().size() > Longest))
            refuse(u"text of at most %1 characters"_s.arg(Longest));
        return m_value.toString().left(Longest);
    }
    QString neededText() const
    {
        if (m_value.toString().isEmpty())
            refuse(u"text"_s);
        return text();
    }
    QString textOr(const QString &usual) const { return isThere() ? neededText() : usual; }
    bool flag() const { return optionalFlag().value_or(false); }
    std::optional<bool> optionalFlag() const
    {
        if (!isThere())
            return {};
        if (!m_value.isBool())
            refuse(u"true or false"_s);
        return m_value.toBool();
    }
    QDate date() const
    {
        const QDate date = QDate::fromString(m_value.toString(), Qt::ISODate);
        if (isThere() && !date.isValid())
            refuse(u"a date such as 2026-08-21"_s);
        return date;
    }
    Version version() const
    {
        const std::optional<Version> version = Version::parse(m_value.toString());
        if (!version)
            refuse(u"a version such as 10.11.2"_s);
        return version.value_or(Version());
    }
    Version minor() const
    {
        const std::optional<Version> version = Version::parse(QString(m_value.toString() + u".0"_s));
        if (!version)
            refuse(u"a release such as 10.11"_s);
        return version.value_or(Version());
    }
    /// Each row of a list; none where it is left out.
    template <class Value>
    std::vector<Value> rows(Value (*read)(const Field &)) const
    {
        constexpr qsizetype Most = 10000;
        std::vector<Value> values;
        const QJsonArray array = m_value.toArray();
        if (isThere() && (!m_value.isArray() || array.size() > Most))
            refuse(u"a list of at most %1 rows"_s.arg(Most));
        for (qsizetype i = 0; i < std::min(array.size(), Most) && m_fault.isEmpty(); ++i)
            values.push_back(read({array.at(i), m_path + u'[' + QString::number(i) + u']', m_fault}));
        return values;
    }
    QStringList texts() const
    {
        const std::vector<QString> values = rows<QString>([](const Field &row) { return row.neededText(); });
        return {values.begin(), values.end()};
    }
    QMap<QString, QString> map() const
    {
        if (isThere() && !m_value.isObject())
            refuse(u"an object"_s);
        QMap<QString, QString> values;
        const QJsonObject object = m_value.toObject();
        for (auto it = object.begin(); it != object.end(); ++it)
            values.insert(it.key(), Field(it.value(), m_path + u'.' + it.key().left(40), m_fault).neededText());
        return values;
    }
    /// One of the words; where it is left out, the first.
    qsizetype choice(const QStringList &words) const
    {
        const qsizetype index = isThere() ? words.indexOf(m_value.toString()) : 0;
        if (index < 0)
            refuse(words.join(u" or "_s));
        return std::max<qsizetype>(index, 0);
    }

private:
    QJsonValue m_value;
    QString m_path;
    QString &m_fault;
};

Version readMinor(const Field &row)
{
    return row.minor();
}

Version readVersion(const Field &row)
{
    return row.version();
}

VersionRange readRange(const Field &row)
{
    const std::vector<Version> ends = row.rows(readVersion);
    if (ends.size() != 2 || ends[1] < ends[0]) {
        row.refuse(u"the first and the last version"_s);
        return {};
    }
    return {ends[0], ends[1]};
}

Condition::Clause readClause(const Field &row)
{
    Condition::Clause clause{row.at("fact"_L1).texts(), row.at("is"_L1).texts()};
    if (clause.facts.isEmpty() || clause.values.isEmpty())
        row.refuse(u"`fact` and `is`"_s);
    return clause;
}

Condition readCondition(const Field &row)
{
    const QString text = row.at("applies"_L1).text();
    return {text == "all"_L1 ? QString() : text, row.at("when"_L1).rows(readClause), row.at("asks"_L1).flag()};
}

bool isRollingOnly(const Field &row)
{
    return row.at("way"_L1).choice({u"any"_s, u"rolling"_s}) == 1;
}

Release readRelease(const Field &row)
{
    Release release{row.at("minor"_L1).minor(),      row.at("latest"_L1).version(),
                    row.at("extended"_L1).flag(),    row.at("released"_L1).date(),
                    row.at("supportEnds"_L1).date(), row.at("patchesWithMigrations"_L1).rows(readVersion),
                    row.at("sha256"_L1).map()};
    if (!release.latest.isSameRelease(release.minor))
        row.at("latest"_L1).refuse(u"a patch of "_s + release.minor.release());
    release.described = release.latest;
    return release;
}

PatchStatement readPatchStatement(const Field &row)
{
    return {row.at("version"_L1).version(), row.at("released"_L1).date(),
            static_cast<PatchStatement::Severity>(row.at("security"_L1).choice(PatchStatement::severities())),
            row.at("keepsSchema"_L1).flag()};
}

/// Notes on a stretch of versions have neither line nor patch.
UpgradeNote readNote(const Field &row)
{
    UpgradeNote note;
    note.id = row.at("id"_L1).neededText();
    note.from = row.at("from"_L1).rows(readRange);
    note.to = row.at("to"_L1).rows(readRange);
    if (row.at("since"_L1).isThere() || note.to.empty()) {
        note.release = row.at("version"_L1).minor();
        note.since = row.at("since"_L1).version();
        if (!note.since.isSameRelease(note.release))
            row.at("since"_L1).refuse(u"a patch of "_s + note.release.release());
    }
    note.kind = row.at("kind"_L1).neededText();
    note.summary = row.at("summary"_L1).neededText();
    note.condition = readCondition(row);
    note.isRollingOnly = isRollingOnly(row);
    note.tables = row.at("tables"_L1).texts();
    note.lock = row.at("lock"_L1).text();
    note.alsoLocks = row.at("alsoLocks"_L1).texts();
    note.duration = row.at("duration"_L1).text();
    note.isRollingSafe = row.at("rollingSafe"_L1).optionalFlag();
    note.isIrreversible = row.at("irreversible"_L1).flag();
    note.before = row.at("before"_L1).text();
    note.after = row.at("after"_L1).text();
    note.settings = row.at("settings"_L1).texts();
    note.sameAs = row.at("sameAs"_L1).text();
    note.title = row.at("title"_L1).textOr(note.summary);
    note.beforeSql = row.at("beforeSql"_L1).texts().join(u'\n');
    note.afterSql = row.at("afterSql"_L1).texts().join(u'\n');
    note.isDueWhileMixed = row.at("due"_L1).choice({u"before"_s, u"mixed"_s}) == 1;
    note.altersDatabase = row.at("altersDatabase"_L1).flag();
    note.sets = row.at("sets"_L1).text();
    note.isForLargeTables = row.at("forLargeTables"_L1).flag();
    return note;
}

UpgradeRule readRule(const Field &row)
{
    return {row.at("id"_L1).neededText(),
            row.at("effect"_L1).choice({u"warn"_s, u"refuse"_s}) == 1,
            isRollingOnly(row),
            row.at("from"_L1).rows(readRange),
            row.at("to"_L1).rows(readRange),
            readCondition(row),
            row.at("why"_L1).neededText(),
            row.at("do"_L1).neededText(),
            row.at("source"_L1).neededText(),
            row.at("title"_L1).textOr(row.at("why"_L1).text()),
            row.at("due"_L1).choice({u"before"_s, u"start"_s}) == 1};
}

Disagreement::Saying readSaying(const Field &row)
{
    return {row.at("page"_L1).neededText(), row.at("text"_L1).neededText()};
}

Disagreement readDisagreement(const Field &row)
{
    return {row.at("id"_L1).neededText(),
            row.at("about"_L1).neededText(),
            row.at("from"_L1).rows(readRange),
            row.at("to"_L1).rows(readRange),
            isRollingOnly(row),
            row.at("says"_L1).rows(readSaying),
            row.at("used"_L1).neededText()};
}

RequiredStop readStop(const Field &row)
{
    RequiredStop stop;
    stop.minor = row.at("minor"_L1).minor();
    stop.condition = readCondition(row);
    stop.source = row.at("source"_L1).text();
    return stop;
}

/// Older files name them with the stops.
std::vector<Release> readPatches(const Field &root)
{
    const auto ofStop = [](const Field &row) {
        return row.at("atLeast"_L1).isThere() ? row.at("atLeast"_L1).version() : Version();
    };
    std::vector<Version> patches = root.at("patches"_L1).isThere() ? root.at("patches"_L1).rows(readVersion)
                                                                   : root.at("stops"_L1).rows<Version>(ofStop);
    std::erase(patches, Version());
    std::ranges::sort(patches);
    std::vector<Release> lines;
    lines.reserve(patches.size());
    for (const Version &patch : patches)
        lines.push_back({.minor = {patch.major, patch.minor, 0}, .latest = patch, .described = patch});
    return lines;
}

Minimum readMinimum(const Field &row)
{
    return {row.at("minor"_L1).minor(), row.at("needs"_L1).map(), row.at("source"_L1).text()};
}

template <class Row>
void sortByMinor(std::vector<Row> &rows)
{
    std::sort(rows.begin(), rows.end(), [](const Row &a, const Row &b) { return a.minor < b.minor; });
}

} // namespace

Result<UpgradeData> parseUpgradeData(const QByteArray &json)
{
    const Result<QJsonValue> parsed = json::parse(json);
    if (!parsed)
        return parsed.error();
    QString fault;
    const Field root(parsed.value(), {}, fault);
    if (!parsed.value().isObject())
        root.refuse(u"an object"_s);
    if (json::integer(parsed.value().toObject(), "schema"_L1) != UpgradeData::Schema)
        root.at("schema"_L1).refuse(QString::number(UpgradeData::Schema));

    UpgradeData data;
    data.product = root.at("product"_L1).neededText();
    data.asOf = root.at("asOf"_L1).date();
    if (!data.asOf.isValid())
        root.at("asOf"_L1).refuse(u"a date such as 2026-08-21"_s);
    data.source = root.at("source"_L1).neededText();
    data.releases = root.at("releases"_L1).rows(readRelease);
    data.upcoming = root.at("upcoming"_L1).rows<Version>([](const Field &row) { return row.at("minor"_L1).minor(); });
    data.cancelled = root.at("neverReleased"_L1).rows(readMinor);
    data.patchStatements = root.at("patchStatements"_L1).rows(readPatchStatement);
    data.stops = root.at("stops"_L1).rows(readStop);
    data.patches = readPatches(root);
    data.lastMinors = root.at("lastMinors"_L1).rows(readMinor);
    data.minimums = root.at("minimums"_L1).rows(readMinimum);
    data.rules = root.at("rules"_L1).rows(readRule);
    data.disagreements = root.at("disagreements"_L1).rows(readDisagreement);
    data.notes = root.at("notes"_L1).rows(readNote);
    data.changelog = root.at("changelog"_L1).rows(readNote);
    if (root.at("newest"_L1).isThere())
        data.newest = root.at("newest"_L1).minor();
    if (root.at("notesCompleteFrom"_L1).isThere())
        data.notesCompleteFrom = root.at("notesCompleteFrom"_L1).version();
    if (root.at("locksCompleteFrom"_L1).isThere())
        data.locksCompleteFrom = root.at("locksCompleteFrom"_L1).version();
    data.questions = root.at("questions"_L1).map();
    data.bundledPlugins = root.at("bundledPlugins"_L1).texts();
    data.downloads = root.at("downloads"_L1).map();
    if (data.releases.empty() == data.stops.empty())
        root.refuse(u"either `releases` or `stops`"_s);
    if (!fault.isEmpty())
        return Error{u"upgrade.malformed"_s, fault};
    sortByMinor(data.releases);
    sortByMinor(data.stops);
    sortByMinor(data.minimums);
    std::sort(data.upcoming.begin(), data.upcoming.end());
    std::sort(data.lastMinors.begin(), data.lastMinors.end());
    return data;
}

} // namespace rollcall
