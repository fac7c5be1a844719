// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Program.h"

#include <gmock/gmock.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

struct Sources : testing::Test
{
    /// Runs a line of bash in which `$0` is the program.
    void expect(const char *line, int status, const char *printed = "")
    {
        Program shell;
        shell.launcher = {u"bash"_s, u"-c"_s, QString::fromUtf8(line)};
        shell.process.setWorkingDirectory(folder.path());
        shell.start({});
        EXPECT_EQ(shell.status(), status) << line;
        EXPECT_THAT((shell.out += shell.errors).toStdString(), testing::HasSubstr(printed)) << line;
    }

    QTemporaryDir folder;
};

TEST_F(Sources, PipesAreRead)
{
    expect(R"(printf 'goroutine profile: total 4\n4 @ 0x1\n#\t0x1\ta.B+0x1\n' | tee dump | "$0" goroutines -)", 0,
           "stdin: 4 goroutines");
    expect(R"("$0" goroutines --json <(gzip <dump) <(cat dump) | python3 -m json.tool)", 0, R"("name": "pipe2")");
    expect(R"(echo 2026-03-01 10:00:00 ERROR no disk | gzip | "$0" logs /dev/stdin)", 0, "error no disk");
    expect(R"(true | "$0" logs -)", 3, "stdin: it is empty");
    expect(R"("$0" logs - --follow)", 3, "cannot read a pipe");
}

TEST_F(Sources, AClusterFileMayComeThroughTheStandardInput)
{
    expect(R"(echo '{"nodes":[]}' | tee cluster | "$0" compare /dev/stdin)", 3, "schema: this key is required");
    expect(R"("$0" compare <(cat cluster))", 3, "schema: this key is required");
    expect(R"("$0" logs /dev/stdin <cluster)", 3, "schema: this key is required");
    expect(R"("$0" goroutines /dev/stdin <cluster)", 3, "schema: this key is required");
    expect(R"(echo 2026-03-01 10:00:00 ERROR no disk >log; "$0" logs /dev/stdin <log)", 0, "error no disk");
}

TEST_F(Sources, BareConfigurationsAreComparedAndABrokenOneIsNeverEqual)
{
    expect(
        R"(for n in 1 2 3; do mkdir web$n; echo '{"SqlSettings":{"MaxOpenConns":'$((n/3))}} >web$n/config.json; done)",
        0);
    expect(R"("$0" compare .)", 1, "MaxOpenConns");
    expect(R"("$0" compare web[23]/config.json)", 1, "web3  1");
    expect(R"("$0" compare web[12]/config.json)", 0, "Compared web1, web2");
    expect(R"(truncate -s 20 web3/config.json; "$0" compare .)", 3, "web3/config.json: line 1, column 17");
    expect(R"(echo '{"status_code":401}' >web3/config.json; "$0" compare */*)", 3, "no settings");
}

TEST_F(Sources, AClusterFileThatIsNotJsonIsToldSo)
{
    expect(R"(printf '# ours\nnodes:\n- url: x\n' >c.yaml; "$0" logs c.yaml)", 3, "must be JSON");
    expect(R"(printf '// ours\n{"nodes": []}' >c.json; "$0" goroutines c.json)", 3, "JSON has no comments");
}

} // namespace

} // namespace rollcall::test
