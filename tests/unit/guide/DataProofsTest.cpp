// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/gates/Proof.h"

#include <gtest/gtest.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

/// `figures` has a space for each line break.
std::string verdictOn(ProofKind kind, const char *figures, const QString &expected = {})
{
    const ProofResult result = judgeProof(kind, QString::fromLatin1(figures).replace(u" "_s, u"\r\n"_s), expected, {});
    return (result.isGood ? "good: " : "bad: ") + result.evidence.english().toStdString();
}

TEST(DataProofs, ABackupIsComparedWithItsDatabase)
{
    const auto saved = [](const char *figures) { return verdictOn(ProofKind::SavedUploads, figures, u"yes"_s); };
    EXPECT_EQ(saved("named=35 stored=90 missing=0 newestMissing=0 lost=0"),
              "good: 35 of 35 uploads are in the backup.");
    EXPECT_TRUE(saved("named=35 stored=0 missing=35 newestMissing=1 lost=0").starts_with("bad: The newest upload"));
    EXPECT_TRUE(
        saved("named=35 stored=9 missing=31 newestMissing=0 lost=0").starts_with("good: Warning: only 4 of 35"));
    EXPECT_EQ(saved("named=35 stored=9 missing=2 newestMissing=0 lost=1"),
              "bad: Uploads that exist, but were left out: 1 of 35.");
    EXPECT_TRUE(saved("named=0 stored=0 missing=0 newestMissing=0 lost=0 superuser=off").ends_with("may log in."));
    EXPECT_EQ(verdictOn(ProofKind::SavedUploads, "", u"no"_s), "good: This backup has no uploads.");
}

TEST(DataProofs, ACensusAddsUpItsHostsAndSaysWhatWasNotChecked)
{
    const auto census = [](const char *figures) { return verdictOn(ProofKind::Census, figures); };
    EXPECT_EQ(census("places=5 sampled=9 gone=0 unchanged=1 places=5 sampled=9 gone=0 unchanged=1"),
              "good: The site's folders and files are in place (10), and so are 18 of 18 sampled uploads.");
    EXPECT_TRUE(census("places=5 changed=1 places=5 unchanged=1").starts_with("bad: The site's files are not"));
    EXPECT_TRUE(census("unchecked=1 places=5 unchanged=1").contains("were not checked"));
    EXPECT_TRUE(census("places=5 sampled=9 gone=2 unsure=2 unchanged=1").starts_with("good: Warning: only 7 of 9"));
    EXPECT_TRUE(census("places=5 sampled=0 unchanged=1").ends_with("No uploads were compared."));
    EXPECT_TRUE(census("places=5 sampled=9").starts_with("bad: This is not the whole"));
}

TEST(DataProofs, OnTwoHostsOnlyTheNewestDayIsCompared)
{
    const auto saved = [](const char *figures) { return verdictOn(ProofKind::SavedUploads, figures, u"yes"_s); };
    EXPECT_TRUE(saved("named=35 newestNamed=20270105 stored=90 newestStored=20270105").ends_with("were compared."));
    EXPECT_TRUE(saved("named=35 newestNamed=20270105 stored=90 newestStored=20261231").starts_with("bad"));
    EXPECT_TRUE(saved("named=35 newestNamed=20270105 stored=0 newestStored=").starts_with("bad"));
}

TEST(DataProofs, OutputThatIsCutShortProvesNothing)
{
    for (const char *figures : {"", "named=35", "named=35 stored=90 missing=0", "uploads=none", "named=$(id) stored=1"})
        EXPECT_TRUE(verdictOn(ProofKind::SavedUploads, figures, u"yes"_s).starts_with("bad: This is not the whole"));
    EXPECT_TRUE(verdictOn(ProofKind::Connection, "connections=3").starts_with("bad"));
    EXPECT_TRUE(verdictOn(ProofKind::DatabaseCopy, "tables=3 rows=9", u"17"_s).starts_with("bad"));
}

TEST(DataProofs, ARestoreMustNotBreakUploads)
{
    const char *empty = "named=35 stored=0 missing=35 newestMissing=1 lost=0";
    EXPECT_TRUE(verdictOn(ProofKind::StagedUploads, empty).starts_with("bad: The backup lacks the newest upload"));
    EXPECT_TRUE(verdictOn(ProofKind::StagedUploads, "named=35 uploads=none").ends_with("stay as they are."));
    EXPECT_TRUE(verdictOn(ProofKind::RestoredUploads, "named=66 stored=35 missing=31 newestMissing=1 lost=31")
                    .starts_with("bad"));
}

TEST(DataProofs, TheServerMustUseTheDatabaseThatWasChanged)
{
    EXPECT_TRUE(verdictOn(ProofKind::Connection, "changed=0 connections=8 written=yes").starts_with("good"));
    EXPECT_TRUE(verdictOn(ProofKind::Connection, "connections=0 written=yes").starts_with("bad: Mattermost is not"));
    EXPECT_TRUE(verdictOn(ProofKind::Connection, "changed=1 connections=8 written=yes").starts_with("bad: Files"));
    EXPECT_EQ(verdictOn(ProofKind::DatabaseCopy, "postgresql=13", u"17"_s),
              "bad: The database runs PostgreSQL 13, not 17.");
    EXPECT_TRUE(verdictOn(ProofKind::DatabaseCopy, "tables=80 rows=900 roles=2 extensions=3 postgresql=17", u"17"_s)
                    .starts_with("good: PostgreSQL 17 has the old server's rows (900), tables (80)"));
}

} // namespace
} // namespace rollcall::test
