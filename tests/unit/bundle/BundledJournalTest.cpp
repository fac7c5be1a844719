// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/BundledJournal.h"

#include "bundle/Staging.h"
#include "support/Places.h"

#include <QFile>
#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;

QByteArray releasedJournal(const QString &name)
{
    QFile file(dataPath(u"released/0.5.0/stored/%1.journal"_s.arg(name)));
    EXPECT_TRUE(file.open(QFile::ReadOnly));
    return file.readAll();
}

TEST(BundledJournal, HasNoTraceOfTheUsersOwnCommand)
{
    for (const QString &name : {u"maintain"_s, u"maintain-rollback"_s}) {
        const QByteArray journal =
            releasedJournal(name).replace("sudo apt-get -y upgrade", R"(echo \"sesame\" | sudo -S true)") +
            R"({"event":"run","run":{"step":"node2.own-work","output":"+ echo sesame\n"}})"
            "\n"
            R"({"event":"run","run":{"step":"node2.reboot","output":"Err:2 https://apt.example/sesame/deb\n"}})"
            "\n"
            R"({"event":"run","run":{"step":"node2.own-work","output":"sesame, cut o)";
        EXPECT_THAT(bundledJournal(journal, Redaction()).toStdString(),
                    testing::AllOf(testing::Not(testing::ContainsRegex("sesame|\"hash\"|\"previous\"")),
                                   HasSubstr(R"("command":"«left out»")"), HasSubstr("Err:2 https://apt.example/"),
                                   HasSubstr("own-work")));
    }
    EXPECT_EQ(bundledJournal(releasedJournal(u"tarball"_s), Redaction()), releasedJournal(u"tarball"_s));
}

TEST(BundledJournal, NamesNobodyAndRepeatsNothingThatACommandQuoted)
{
    const QByteArray journal =
        R"({"event":"began","by":"quill@laptop","hash":"0123"})"
        "\n"
        R"({"event":"run","run":{"by":"quill@laptop","step":"restore","output":"tool: cannot parse \"sesame\"\n)"
        R"(DETAIL:  Failing row contains (1, sesame).\n"}})"
        "\n";
    for (const RedactionMode mode : {RedactionMode::People, RedactionMode::Identities}) {
        const QTemporaryDir folder;
        const auto staging = Staging::make(folder.path(), std::make_shared<Redaction>(), mode).value();
        BundleFile file;
        file.path = u"guide/restore.journal"_s;
        staging->add(file, bundledJournal(journal, staging->redaction(), staging->pseudonyms()));
        EXPECT_THAT(staging->read(file.path).value().toStdString(),
                    testing::AllOf(testing::Not(testing::ContainsRegex("quill|laptop|sesame|hash")),
                                   HasSubstr(R"("by":"user-1")"), HasSubstr("cannot parse")));
    }
}

} // namespace
} // namespace rollcall::test
