// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "WrittenLogs.h"
#include "bundle/archive/OpenedFiles.h"
#include "logs/LogPattern.h"

#include <QProcess>
#include <QTemporaryDir>

namespace rollcall::test {

namespace {

using testing::ContainsRegex;
using testing::Not;

/// The first line, and each problem with its sentence, basis and steps.
std::string accountOf(const BundleJudgement &judgement)
{
    QStringList all{judgement.atEnd.text};
    for (const FileProblem &problem : judgement.problems) {
        all << severityName(problem.severity) << problem.story.sentence << problem.outline().reasons() << u"BASIS"_s
            << problem.json.value(u"basis").toString();
        for (const Step &step : problem.story.advice)
            all << u"STEP"_s << step.text;
    }
    return all.join(u' ').toStdString();
}

std::string accountOfFile(const QString &name, const QByteArray &text)
{
    MemoryContent content;
    content.add(name, text);
    return accountOf(judgeContent(content));
}

} // namespace

TEST(SaidOfFiles, IsOnlyWhatTheyShow)
{
    const QTemporaryDir folder;
    ASSERT_EQ(QProcess::execute(u"tar"_s, {u"xf"_s, dataPath(u"logs/statements.tar.xz"_s), u"-C"_s, folder.path()}), 0);
    const std::tuple<const char *, std::size_t, const char *, const char *> cases[]{
        {"members-lack-a-permission", 0, "^Cannot tell.*failed or were refused", "Working"},
        {"only-the-health-check-cannot-write", 1,
         "Requests succeeded meanwhile.*warning .*STEP .*table Systems on name", "critical|could not use"},
        {"resets-among-ordinary-lines", 1, "The cause is not known. BASIS none", "related|Worker|unary"},
        {"postgres-18-refuses-old-data", 1, "data in a format.*directory names.*STEP Another version wrote", "DNS"},
        {"duplicate-team-names", 1,
         "DETAIL: Key .name.=.lab-team.*BASIS logged STEP Several rows have .name.=.lab-team", "fix what"},
        {"table-lost-its-key", 1, "STATEMENT: INSERT INTO Systems.*STEP .*table Systems on name", "patch release"},
        {"two-data-sources", 1, "BASIS logged STEP .*SqlSettings.DataSource.*MM_CONFIG", "configuration holds"},
        {"uploads-on-no-volume", 2, "no named volume for /mattermost/data and /mattermost/config.*names no version",
         "password|service db"},
        {"redirect-loop.access.log", 1, "^Still failing.*critical", "nothing wrong"},
        {"static-missing.access.log", 1, "^Still failing.*/static/.* failed with 404.*BASIS none", "critical"},
        {"basic-auth.access.log", 1, "^Not working.*failed with 401.*BASIS none", "WebSocket|credentials"},
    };
    for (const auto &[name, problems, said, unsaid] : cases) {
        SCOPED_TRACE(name);
        const BundleJudgement judgement =
            judgeContent(*openFiles({folder.filePath(QString::fromLatin1(name))}).value());
        EXPECT_EQ(toJson(judgement).value(u"problems").toArray().size(), problems);
        EXPECT_THAT(accountOf(judgement), testing::AllOf(ContainsRegex(said), Not(ContainsRegex(unsaid))));
    }
}

TEST(SaidOfFiles, AnNginxSiteIsAuditedUnderAnyName)
{
    EXPECT_THAT(accountOfFile(u"site"_s, "server {\n location / {\n  proxy_pass http://127.0.0.1:8065;\n }\n}\n"),
                ContainsRegex("rejects uploads above 1 MiB"));
    EXPECT_THAT(accountOfFile(u"wiki"_s, "server {\n location / {\n  proxy_pass http://127.0.0.1:3000;\n }\n}\n"),
                Not(ContainsRegex("Mattermost")));
}

TEST(SaidOfFiles, ComposeKeepsDataOnAnyKindOfMount)
{
    const auto accountWith = [](const char *lines) {
        return accountOfFile(u"stack.yaml"_s, QByteArray("services:\n  db:\n    image: postgres:17\n") + lines);
    };
    for (const char *kept :
         {"    volumes: ['./db:/var/lib/postgresql/data:Z']\n", "    volumes: ['${DB:-db}:/var/lib/postgresql']\n",
          "    volumes:\n      - {type: volume, source: db, target: /var/lib/postgresql/data}\n",
          "    environment: [PGDATA=/srv/db]\n", "    volumes: ['db:/var/lib/postgresql/data:${MODE:-rw}']\n",
          "    command: sh /backup.sh\n", "    extends: {file: base.yaml, service: db}\n"})
        EXPECT_THAT(accountWith(kept), Not(ContainsRegex("warning"))) << kept;
    for (const char *lost :
         {"", "    volumes: [/var/lib/postgresql/data]\n", "    volumes: ['./old:/var/lib/postgresql/backups']\n"})
        EXPECT_THAT(accountWith(lost), ContainsRegex("no named volume for /var/lib/postgresql")) << lost;
    for (const char *broken : {"    volumes: [\n", "    volumes: 3\n    environment: text\n", "    volumes: {a: b}\n"})
        EXPECT_NO_THROW(accountWith(broken)) << broken;
}

TEST(SaidOfFiles, OutputThatEndsInAnAbortIsAFailure)
{
    for (const char *output :
         {"Dumping repositories ... done\nrake aborted!\nThe ledger is odd\nTasks: TOP => gitlab:backup:create\n",
          "pg_restore: connecting to database for restore\npg_restore: error: could not read from input file: end of "
          "file\n",
          "pg_restore: error: COPY failed for table \"users\"\nCONTEXT:  COPY users, line 3\npg_restore: warning: "
          "errors ignored on restore: 1\n"})
        EXPECT_THAT(accountOfFile(u"output.txt"_s, output), ContainsRegex("^Still failing.*ends with an error"))
            << output;
}

TEST(SaidOfFiles, AClientThatGivesUpKeepsTheHintThatItQuotes)
{
    EXPECT_THAT(accountOfFile(u"output.txt"_s,
                              "pg_dump: error: query failed: ERROR:  out of shared memory\n"
                              "HINT:  You might need to increase max_locks_per_transaction.\n"
                              "pg_dump: detail: Query was: LOCK TABLE public.posts IN ACCESS SHARE MODE\n"),
                ContainsRegex("out of shared memory.*increase max_locks_per_transaction"));
}

TEST(SaidOfFiles, OnlyAScriptThatWasServedCanBeMissing)
{
    const auto accountOfMissing = [](const char *script) {
        QByteArray log;
        for (int i = 0; i < 40; ++i) {
            const QByteArray start = "10.0.0." + QByteArray::number(i % 4) +
                                     " - - [03/Nov/2026:" + QTime(9, 0).addSecs(20 * i).toString().toLatin1() +
                                     " +0000] \"GET ";
            log += start + "/api/v4/channels/abc/posts HTTP/1.1\" 200 9\n";
            log += start + (i < 20 ? "/static/main.js" : script) + " HTTP/1.1\" " + (i < 20 ? "200" : "404") + " 9\n";
        }
        return accountOfFile(u"access.log"_s, log);
    };
    EXPECT_THAT(accountOfMissing("/static/main.js"), ContainsRegex("^Still failing"));
    EXPECT_THAT(accountOfMissing("/static/guessed.js"), ContainsRegex("^Working"));
}

TEST(SaidOfFiles, AStatementKeepsNoValueInAnyQuotation)
{
    EXPECT_EQ(withoutValues(uR"(UPDATE users SET a = E'bob\'s', b = 'it''s', c = $$x$$)"_s),
              u"UPDATE users SET a = '…', b = '…', c = '…'"_s);
}

TEST(SaidOfFiles, RedirectsOfStrangersAreNoOutage)
{
    QByteArray log = "10.0.1.1 - - [03/Nov/2026:09:00:00 +0000] \"GET /api/v4/channels/abc/posts HTTP/1.1\" 200 9\n";
    for (int i = 10; i < 50; ++i)
        log += "10.0.0." + QByteArray::number(i % 4) + " - - [03/Nov/2026:09:" + QByteArray::number(i) +
               ":00 +0000] \"GET /api/v4/channels/abc/posts HTTP/1.1\" 301 9\n";
    EXPECT_THAT(accountOfFile(u"access.log"_s, log), Not(ContainsRegex("warning|critical")));
}

} // namespace rollcall::test
