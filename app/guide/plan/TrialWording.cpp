// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/TrialWording.h"

#include "health/wording/Phrases.h"
#include "trial/TrialReader.h"

#include <cmath>
#include <map>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

using TriedMigration = TrialResult::Migration;

QString trialTime(double seconds, const Phrases &phrases)
{
    return phrases.duration(Milliseconds(std::llround(seconds * 1000)));
}

QString numberedName(const TriedMigration &migration)
{
    return migration.version == 0 ? migration.name : u"%1 %2"_s.arg(QString::number(migration.version), migration.name);
}

PlanOutline::Line restoreLine(const TrialResult &trial, const Phrases &phrases)
{
    const Arguments backup{{"name", trial.dump}, {"date", trial.dumpedAt.toLocalTime().date().toString(Qt::ISODate)}};
    if (!trial.restored)
        return {
            phrases.say({QT_TRANSLATE_NOOP("Wording", "The backup {name}, last modified {date}, cannot be restored.")},
                        backup),
            {trial.failure},
            PlanOutline::Tone::Warning};
    const double gigabytes = static_cast<double>(trial.databaseBytes) / 1e9;
    return {phrases.say({QT_TRANSLATE_NOOP("Wording", "The backup {name}, last modified {date}, can be restored.")},
                        backup),
            {phrases.say({QT_TRANSLATE_NOOP("Wording", "{size} GB with about {posts} posts, in {time}.")},
                         {{"size", phrases.figure(gigabytes, gigabytes < 1 ? 2 : 1)},
                          {"posts", phrases.figure(static_cast<double>(trial.posts))},
                          {"time", trialTime(trial.restoreSeconds, phrases)}})},
            PlanOutline::Tone::Good};
}

std::vector<PlanOutline::Line> migrationLines(const TrialResult &trial, const Phrases &phrases)
{
    using Tone = PlanOutline::Tone;
    if (trial.verdict() == TrialResult::Verdict::Failed) {
        const auto failed = std::ranges::find(trial.migrations, false, &TriedMigration::ok);
        return {{failed == trial.migrations.end()
                     ? phrases.text({QT_TRANSLATE_NOOP("Wording", "The migrations failed.")})
                     : phrases.say({QT_TRANSLATE_NOOP("Wording", "Migration {name} failed.")},
                                   {{"name", numberedName(*failed)}}),
                 {trial.failure},
                 Tone::Warning}};
    }
    if (trial.migrations.empty())
        return {{phrases.text({QT_TRANSLATE_NOOP("Wording", "This release has no migrations that the backup lacks.")}),
                 {},
                 Tone::Good}};
    const Arguments time{{"time", trialTime(trial.migrationSeconds(), phrases)}};
    if (trial.reversible.value_or(false))
        return {
            {phrases.say({QT_TRANSLATE_NOOP(
                             "Wording", "The migrations ran in {time}, and undoing them gave back the same schema.")},
                         time),
             {},
             Tone::Good}};
    const PlanOutline::Line ran{
        phrases.say({QT_TRANSLATE_NOOP("Wording", "The migrations ran in {time}.")}, time), {}, Tone::Good};
    if (!trial.reversible)
        return {ran,
                {phrases.text({QT_TRANSLATE_NOOP(
                     "Wording", "Undoing them was not tried: releases before 8.0 have no command for it.")}),
                 {},
                 Tone::Unknown}};
    if (!trial.undoFailure.isEmpty())
        return {
            ran,
            {phrases.text({QT_TRANSLATE_NOOP("Wording", "Undoing them failed.")}), {trial.undoFailure}, Tone::Warning}};
    return {ran,
            {phrases.text({QT_TRANSLATE_NOOP("Wording", "Undoing them did not give back the same schema.")}),
             {phrases.say({QT_TRANSLATE_NOOP("Wording", "What differs: {names}.")},
                          {{"names", phrases.list(trial.differences)}})},
             Tone::Warning}};
}

TrialRow trialRowOf(const std::vector<TriedMigration> &migrations, const Phrases &phrases)
{
    TrialRow row;
    double blocked = 0;
    QStringList reads;
    QStringList writes;
    for (const TriedMigration &migration : migrations) {
        row.seconds += migration.seconds;
        blocked += migration.locks.empty() ? 0 : migration.seconds;
        for (const TrialResult::Lock &lock : migration.locks)
            (lock.blocksReads ? reads : writes) << lock.table;
    }
    reads.removeDuplicates();
    writes.removeDuplicates();
    writes.removeIf([&reads](const QString &table) { return reads.contains(table); });
    row.name = migrations.size() == 1 ? numberedName(migrations.front())
                                      : phrases.say({QT_TRANSLATE_NOOP("Wording", "{number} others")},
                                                    {{"number", QString::number(migrations.size())}});
    row.took = trialTime(row.seconds, phrases);
    row.isBlocking = !reads.isEmpty() || !writes.isEmpty();
    const char *blocks = QT_TRANSLATE_NOOP("Wording", "Reading and writing {reads}; writing {writes}");
    if (!migrations.back().ok)
        blocks = QT_TRANSLATE_NOOP("Wording", "Unknown: it failed");
    else if (!row.isBlocking)
        blocks = std::ranges::any_of(migrations, &TriedMigration::isSampled)
                     ? QT_TRANSLATE_NOOP("Wording", "No table lock seen")
                     : QT_TRANSLATE_NOOP("Wording", "No table");
    else if (reads.isEmpty() || writes.isEmpty())
        blocks = writes.isEmpty() ? QT_TRANSLATE_NOOP("Wording", "Reading and writing {reads}")
                                  : QT_TRANSLATE_NOOP("Wording", "Writing {writes}");
    row.blocks = phrases.say({blocks}, {{"reads", phrases.list(reads, 3)}, {"writes", phrases.list(writes, 3)}});
    if (row.isBlocking && blocked < row.seconds) {
        row.blocks = phrases.say({QT_TRANSLATE_NOOP("Wording", "Some tables, for {time} in all")},
                                 {{"time", trialTime(blocked, phrases)}});
        row.isBlocking = blocked > row.seconds / 2;
    }
    return row;
}

} // namespace

std::vector<PlanOutline::Line> trialLines(const TrialResult &trial, const Wording &wording)
{
    const Phrases phrases(wording.language(), nullptr);
    std::vector<PlanOutline::Line> lines{restoreLine(trial, phrases)};
    if (trial.restored)
        std::ranges::move(migrationLines(trial, phrases), std::back_inserter(lines));
    if (trial.restored && trial.posts == 0)
        lines.push_back(
            {phrases.text({QT_TRANSLATE_NOOP("Wording", "The backup holds no posts. Check that it is complete.")}),
             {},
             PlanOutline::Tone::Warning});
    if (trial.hasOtherPostgres())
        lines.push_back(
            {phrases.say({QT_TRANSLATE_NOOP("Wording",
                                            "The copy ran on PostgreSQL {here}, but the backup comes from {there}.")},
                         {{"here", trial.postgres}, {"there", trial.dumpPostgres}}),
             {},
             PlanOutline::Tone::Unknown});
    if (!trial.missingLocale.isEmpty() && trial.restored)
        lines.push_back(
            {phrases.say({QT_TRANSLATE_NOOP("Wording", "The locale {locale} was not installed for the copy, so your "
                                                       "server may take longer to build indexes.")},
                         {{"locale", trial.missingLocale}}),
             {},
             PlanOutline::Tone::Unknown});
    return lines;
}

std::vector<TrialRow> trialRows(const TrialResult &trial, std::size_t most, const Wording &wording)
{
    const Phrases phrases(wording.language(), nullptr);
    std::vector<TriedMigration> shown = trial.migrations;
    if (shown.size() > most) {
        const double longest = std::ranges::max(shown, {}, &TriedMigration::seconds).seconds;
        // A second in which users wait matters as much as ten in which they do not.
        std::ranges::stable_sort(shown, std::greater(), [longest](const TriedMigration &each) {
            return std::tuple(!each.ok, each.seconds >= longest, each.seconds * (each.locks.empty() ? 1 : 10));
        });
        shown.resize(std::max<std::size_t>(most, 1) - 1);
    }
    std::vector<TrialRow> rows;
    std::vector<TriedMigration> others;
    for (const TriedMigration &migration : trial.migrations) {
        if (const auto found = std::ranges::find(shown, migration); found != shown.end()) {
            shown.erase(found);
            rows.push_back(trialRowOf({migration}, phrases));
        } else {
            others.push_back(migration);
        }
    }
    if (!others.empty())
        rows.push_back(trialRowOf(others, phrases));
    return rows;
}

QString trialLimits(const Wording &wording)
{
    return Phrases(wording.language(), nullptr)
        .text({QT_TRANSLATE_NOOP("Wording",
                                 "Your database server may be faster or slower, and a migration also waits for open "
                                 "transactions. Plugins, database privileges and the server's start were not tried.")});
}

QString trialProgressText(const TrialProgress &progress, const Wording &wording)
{
    static constexpr std::array Stages{
        QT_TRANSLATE_NOOP("Wording", "Preparing the copy"),     QT_TRANSLATE_NOOP("Wording", "Restoring the backup"),
        QT_TRANSLATE_NOOP("Wording", "Building indexes"),       QT_TRANSLATE_NOOP("Wording", "Running the migrations"),
        QT_TRANSLATE_NOOP("Wording", "Undoing the migrations"), QT_TRANSLATE_NOOP("Wording", "Removing the copy")};
    const QString stage =
        Phrases(wording.language(), nullptr).text({Stages.at(static_cast<std::size_t>(progress.stage))});
    return progress.subject.isEmpty() ? stage : u"%1 (%2)"_s.arg(stage, progress.subject);
}

QString trialRefusal(const Error &error, const Wording &wording)
{
    static const std::map<QString, const char *> texts{
        {u"trial.stopped"_s, QT_TRANSLATE_NOOP("Wording", "The trial was stopped, and its copy was removed.")},
        {u"trial.no_bubblewrap"_s,
         QT_TRANSLATE_NOOP("Wording", "A trial only runs in a sandbox. Install the package bubblewrap.")},
        {u"trial.no_sandbox"_s,
         QT_TRANSLATE_NOOP("Wording", "A trial only runs in a sandbox, and none could be made ({value}). Allow user "
                                      "namespaces for bubblewrap, or use another computer.")},
        {u"trial.restricted"_s,
         QT_TRANSLATE_NOOP("Wording",
                           "A trial only runs in a sandbox, and this computer denies one ({value}). On Ubuntu, "
                           "AppArmor does that until you load its profile for bubblewrap: {command}")},
        {u"trial.no_postgres"_s,
         QT_TRANSLATE_NOOP(
             "Wording",
             "A trial needs PostgreSQL's server programs. Install the package postgresql; its service need not run.")},
        {u"trial.no_initdb"_s,
         QT_TRANSLATE_NOOP("Wording",
                           "There is no initdb in {value}. Name the folder of PostgreSQL's server programs.")},
        {u"trial.old_postgres"_s,
         QT_TRANSLATE_NOOP("Wording", "The backup was made with PostgreSQL {value}, which is newer than the one here. "
                                      "Install the package postgresql-{value}.")},
        {u"trial.release_postgres"_s,
         QT_TRANSLATE_NOOP("Wording", "This release needs PostgreSQL {value} or later, on your database server too. To "
                                      "try it, install that here and name it with rollcall trial --postgres.")},
        {u"trial.extension"_s,
         QT_TRANSLATE_NOOP("Wording",
                           "The database needs PostgreSQL's extension {value}. Install it on this computer too.")},
        {u"trial.program"_s,
         QT_TRANSLATE_NOOP("Wording", "The backup is compressed. To read it, install the package {value}.")},
        {u"trial.mysql"_s, QT_TRANSLATE_NOOP("Wording", "This is a MySQL dump, and a trial needs PostgreSQL. Move to "
                                                        "PostgreSQL first, or try the upgrade on a staging server.")},
        {u"trial.dumpall"_s,
         QT_TRANSLATE_NOOP("Wording",
                           "This backup holds a whole server. Dump only Mattermost's database, with pg_dump.")},
        {u"trial.format"_s, QT_TRANSLATE_NOOP("Wording", "The backup is not a file or folder that pg_dump wrote. If it "
                                                         "is encrypted or inside an archive, unpack it first.")},
        {u"trial.not_mattermost"_s,
         QT_TRANSLATE_NOOP("Wording", "The backup can be restored, but holds no data of Mattermost 6.4 or later. Check "
                                      "which database was dumped.")},
        {u"trial.unreadable"_s, QT_TRANSLATE_NOOP("Wording", "The sandbox may not read the backup or the release, not "
                                                             "even for root. Run the trial as the files' owner.")},
        {u"trial.release"_s,
         QT_TRANSLATE_NOOP("Wording", "The release has no readable bin/mattermost ({value}). Give "
                                      "the vendor's tarball, its unpacked folder, or an image from docker save.")},
        {u"trial.image_cut"_s,
         QT_TRANSLATE_NOOP("Wording", "The image is incomplete or damaged. Pull it and save it again.")},
        {u"trial.image_empty"_s,
         QT_TRANSLATE_NOOP("Wording", "The image has no /mattermost/bin/mattermost. Check which image was saved.")},
        {u"trial.images"_s,
         QT_TRANSLATE_NOOP("Wording", "The file holds several images. Save only Mattermost's, with its tag.")},
        {u"trial.image_program"_s,
         QT_TRANSLATE_NOOP("Wording", "The image's layers are compressed. To read them, install the package {value}.")},
        {u"trial.architecture"_s,
         QT_TRANSLATE_NOOP(
             "Wording",
             "The release is built for another kind of computer. For the trial, download the one for linux-{value}.")},
        {u"trial.binary"_s,
         QT_TRANSLATE_NOOP("Wording", "The release's program did not run as expected ({value}). A trial needs "
                                      "Mattermost 6.5 or later, and a folder in which programs may run.")},
        {u"trial.disk"_s, QT_TRANSLATE_NOOP("Wording", "The copy would leave less than 1 GB free in {value}. Choose a "
                                                       "folder on a larger disk, or use another computer.")},
        {u"trial.fetch"_s, QT_TRANSLATE_NOOP("Wording", "Fetching failed on {value}")},
        {u"trial.password"_s,
         QT_TRANSLATE_NOOP("Wording", "{value} asks for a password, which Rollcall cannot enter. Run the command there "
                                      "yourself, save its output to a file, and choose that file here.")},
        {u"trial.unwritable"_s,
         QT_TRANSLATE_NOOP("Wording", "The file could not be saved ({value}). Choose another folder for the copy.")},
        {u"trial.killed"_s,
         QT_TRANSLATE_NOOP(
             "Wording",
             "A program of the trial was killed, perhaps for lack of memory. Try again, or use a larger computer.")},
        {u"trial.broken"_s,
         QT_TRANSLATE_NOOP("Wording", "PostgreSQL on this computer could not run the trial: {value}")},
    };
    static const QString loadProfile =
        u"sudo apt install apparmor-profiles && "
        "sudo cp /usr/share/apparmor/extra-profiles/bwrap-userns-restrict /etc/apparmor.d/ && "
        "sudo apparmor_parser -r /etc/apparmor.d/bwrap-userns-restrict"_s;
    const auto text = texts.find(error.code);
    if (text == texts.end())
        return error.message;
    return Phrases(wording.language(), nullptr)
        .say({text->second}, {{"value", error.message.isEmpty() ? u"?"_s : error.message}, {"command", loadProfile}});
}

} // namespace rollcall
