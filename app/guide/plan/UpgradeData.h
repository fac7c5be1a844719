// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/Version.h"
#include "base/Result.h"

#include <QByteArray>
#include <QDateTime>
#include <QMap>
#include <QStringList>
#include <vector>

namespace rollcall {

/// Both ends belong to it.
struct VersionRange
{
    Version first;
    Version last;
    bool operator==(const VersionRange &) const = default;
};
using VersionRanges = std::vector<VersionRange>;

/// None at all means any version.
bool contains(const VersionRanges &ranges, const Version &version);

/// Whom something concerns: all clauses hold, and where `asks` is set, a person says yes to the rest of it.
struct Condition
{
    /// One of these facts has one of these values. For the names see ClusterFacts.
    struct Clause
    {
        QStringList facts;
        QStringList values;
        bool operator==(const Clause &) const = default;
    };
    QString text; ///< English, a few words: `PostgreSQL 13 or older`; empty: everybody
    std::vector<Clause> clauses = {};
    bool asks = false; ///< the cluster cannot answer all of it
    bool operator==(const Condition &) const = default;
};

/// A release of a product, by its first two numbers, with the newest patch of its line.
struct Release
{
    Version minor; ///< the patch is 0
    Version latest;
    bool isExtended = false; ///< supported for longer, and a stop on long ways
    QDate released = {};     ///< invalid: not known, as below
    QDate supportEnds = {};
    std::vector<Version> patchesWithMigrations = {};
    QMap<QString, QString> sha256 = {}; ///< of the download of `described`, by edition: `enterprise`, `team`
    std::optional<Version> described =
        {}; ///< the newest patch that the notes cover; absent: only the feed has the line
    bool operator==(const Release &) const = default;
};

/// What the vendor's changelog says of one patch.
struct PatchStatement
{
    enum class Severity { None, Low, Medium, High, Critical };
    /// Their names in the data and in JSON, in the same order.
    static const QStringList &severities();

    Version version;
    QDate released;
    Severity security = Severity::None; ///< of its worst security fix
    bool keepsSchema = false;           ///< false also where the changelog does not say
};

/// What an upgrade from one version to another changes or needs.
struct UpgradeNote
{
    QString id;      ///< the same change in several lines of releases has one id
    Version release; ///< the line that this note is about; the patch is 0
    Version since;   ///< first patch that has the change
    QString kind;    ///< `migration`, `requirement`, `setting`, `removed`, `behaviour`, `plugin`, `client`
    QString summary; ///< one English sentence
    Condition condition;
    VersionRanges from = {}; ///< concerns only steps that begin there
    VersionRanges to = {};   ///< concerns only steps that end there
    bool isRollingOnly = false;
    QStringList tables = {};
    QString lock = {};          ///< of the first of these tables; empty: not known
    QStringList alsoLocks = {}; ///< other tables with that lock
    QString duration = {};      ///< as measured by the vendor
    std::optional<bool> isRollingSafe = {};
    bool isIrreversible = false;
    QString before = {}; ///< what to do before the upgrade; empty: nothing
    QString after = {};
    QStringList settings = {};
    QString sameAs = {}; ///< id of the note whose change this one brings to another line
    QString title = {};  ///< a few words; the summary if the file has none
    QString beforeSql = {};
    QString afterSql = {};
    bool isDueWhileMixed = false;  ///< `before` is for the time in which two versions run
    bool altersDatabase = false;   ///< `before` does, so it waits for the backup
    bool isForLargeTables = false; ///< `before` is offered only if one of the tables is seen to be large
    QString sets = {};             ///< a value of the procedure that becomes `yes`, to add a step
    bool operator==(const UpgradeNote &) const = default;
};

/// Steps that do not work, or only with care.
struct UpgradeRule
{
    QString id; ///< `migration_number_clash`
    bool isRefusal = false;
    bool isRollingOnly = false;
    VersionRanges from;
    VersionRanges to;
    Condition condition = {};
    QString why;
    QString remedy;
    QString source;
    QString title = {};        ///< `why` if the file has none
    bool isDueAtStart = false; ///< the remedy is for the first start of the new version
    bool operator==(const UpgradeRule &) const = default;
};

/// Where the vendor's documents contradict each other.
struct Disagreement
{
    struct Saying
    {
        QString page;
        QString text;
        bool operator==(const Saying &) const = default;
    };
    QString id;
    QString about; ///< `since when PostgreSQL 14 is the minimum`
    VersionRanges from = {};
    VersionRanges to = {};
    bool isRollingOnly = false;
    std::vector<Saying> says = {};
    QString used = {}; ///< which reading the planner goes by
    bool operator==(const Disagreement &) const = default;
};

/// A release at which every upgrade that would pass it has to stop.
struct RequiredStop
{
    Version minor; ///< the patch is 0

    Condition condition = {};
    QString source = {};
    bool operator==(const RequiredStop &) const = default;
};

/// From this release on, other software has to have these versions.
struct Minimum
{
    Version minor;
    QMap<QString, QString> needs; ///< `PostgreSQL` to `14`
    QString source = {};
    bool operator==(const Minimum &) const = default;
};

/// All that is known of one product's upgrades, and when it was true. Read from a file; see resources/upgrade.
struct UpgradeData
{
    static constexpr int Schema = 1;
    static constexpr int DaysUntilOld = 45;

    QString product;
    QDate asOf;       ///< of the notes
    QDateTime feedAt; ///< of the feed that updated the lines; invalid: none did
    QString source;
    std::vector<Release> releases;  ///< ascending; empty: the product has stops instead
    std::vector<Version> upcoming;  ///< announced on that date, ascending
    std::vector<Version> cancelled; ///< releases that never came out
    std::vector<PatchStatement> patchStatements;
    std::vector<RequiredStop> stops;
    std::vector<Release>
        patches; ///< instead of `releases`, where there are stops; without dates unless a feed has them
    std::vector<Version> lastMinors; ///< the last release of each major, where there are stops
    std::optional<Version> newest;   ///< the newest release on that date, where there are stops
    std::vector<Minimum> minimums;   ///< ascending
    std::vector<UpgradeRule> rules;
    std::vector<Disagreement> disagreements;
    std::vector<UpgradeNote> notes;
    std::vector<UpgradeNote> changelog;       ///< what the changelogs say and the upgrade notes do not
    std::optional<Version> notesCompleteFrom; ///< an upgrade from below may lack notes
    std::optional<Version> locksCompleteFrom; ///< one from below may run migrations that have no note
    QMap<QString, QString> downloads; ///< by edition, with `{version}`; and any `fingerprint` of a new signing key
    QMap<QString, QString> questions; ///< by Condition::text; "yes" means that the condition holds
    QStringList bundledPlugins;       ///< those that are upgraded together with the server

    /// `releases` or `patches`, whichever the product has.
    std::vector<Release> &lines() { return stops.empty() ? releases : patches; }
    const std::vector<Release> &lines() const { return stops.empty() ? releases : patches; }
    /// Null: not among the lines.
    const Release *release(const Version &version) const;
    /// Whether the versions are old, and this one's line was still getting patches then.
    bool mayLackPatches(const Version &version, const QDate &today) const;
    QDate versionsAsOf() const { return feedAt.isValid() ? feedAt.date() : asOf; }
    /// What a procedure has to know about the download of this version: `edition` as it stands in the file name, and
    /// `sha256`, which is known for the newest patch of a line. `edition`: `enterprise`, `team`; empty: not known.
    QMap<QString, QString> downloadValues(const Version &version, const QString &edition) const;
};

/// The whole text of such a file. The error names the key and what was expected there.
Result<UpgradeData> parseUpgradeData(const QByteArray &json);

struct LoadedUpgradeData
{
    UpgradeData data;
    QString complaint = {}; ///< one line on a file that was left out because it cannot be read; empty: none
};

/// Where a person can put newer data: `PRODUCT.json`.
QString upgradeDataFolder();

/// The built-in data, or the file in `folder` if it is of a later date, with the versions of the feed that is stored
/// there. Reads files, and waits for them patiently.
/// Error: `upgrade.no_data`, for products without any.
Result<LoadedUpgradeData> loadUpgradeData(const QString &product, const QString &folder = upgradeDataFolder());

} // namespace rollcall
