// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Bench.h"
#include "base/ShellQuoting.h"
#include "support/FindingSamples.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

/// What bash says of a script that finds no program at all, so that nothing but the shell itself can do anything.
QString runAlone(const QString &folder, const QStringList &options, const QString &script)
{
    QProcess bash;
    bash.setWorkingDirectory(folder);
    QProcessEnvironment environment;
    environment.insert(u"PATH"_s, folder); // without one bash would look in the usual places
    bash.setProcessEnvironment(environment);
    bash.setProcessChannelMode(QProcess::MergedChannels);
    bash.start(u"/bin/bash"_s, options);
    bash.write(script.toUtf8());
    bash.closeWriteChannel();
    EXPECT_TRUE(bash.waitForFinished(-1));
    return QString::fromUtf8(bash.readAll());
}

std::vector<Step> stepsOf(const QString &product, const Finding &finding, ClusterFile file)
{
    file.product = product;
    return Wording().advice(file, finding);
}

const Step &firstOf(const std::vector<Step> &steps)
{
    return steps.at(0);
}

TEST(Advice, ASplitRestartsTheSmallerSide)
{
    Finding finding;
    finding.code = Code::ClusterSplit;
    finding.targets = {TargetId{0}, TargetId{1}, TargetId{2}};
    finding.evidence = Evidence{.links = {.islands = QList<QStringList>{{u"app1"_s, u"app2"_s}, {u"app3"_s}}}};
    const std::vector<Step> steps = stepsOf(u"mattermost"_s, finding, test::sampleFile());
    EXPECT_EQ(steps.front().host, u"app1"_s);
    EXPECT_EQ(steps.back().host, u"app3"_s);
}

TEST(Advice, FitsThePlaceOfAnUnreadableSecret)
{
    const auto adviceOn = [](const QString &kind, const QString &reason) {
        Finding finding;
        finding.code = Code::SecretUnreadable;
        finding.targets = {TargetId{0}};
        finding.evidence =
            Evidence{.subject = {.name = u"chat"_s}, .answer = {.kind = kind}, .said = {.reason = reason}};
        return firstOf(stepsOf(u"mattermost"_s, finding, test::sampleFile())).text;
    };
    EXPECT_EQ(adviceOn(u"env"_s, u"missing"_s), u"Set the variable chat before Rollcall starts."_s);
    EXPECT_EQ(adviceOn(u"keychain"_s, u"missing"_s), u"Enter the value of chat in the window, under File > Secrets."_s);
    EXPECT_TRUE(adviceOn(u"keychain"_s, u"locked"_s).startsWith(u"Check that the keychain is running and unlocked"));
}

TEST(Advice, NeverUpgradesTheNodeThatIsAhead)
{
    const auto adviceOn = [](const QString &odd) {
        Finding finding;
        finding.code = Code::VersionMismatch;
        finding.targets = {TargetId{0}};
        finding.evidence =
            Evidence{.compared = {.versions = Evidence::Compared::Groups{{odd, {u"app1"_s}},
                                                                         {u"10.9.0"_s, {u"app2"_s, u"app3"_s}}},
                                  .majority = std::optional(u"10.9.0"_s)}};
        const Step step = firstOf(stepsOf(u"mattermost"_s, finding, test::sampleFile()));
        return QString(step.text + step.results);
    };
    EXPECT_TRUE(adviceOn(u"10.8.0"_s).contains(u"upgrade app1"));
    EXPECT_TRUE(adviceOn(u"10.11.2"_s).contains(u"Finish it on the nodes that run the older version"));
}

TEST(Advice, EverySampleHasOneToThreeStepsWithNothingLeftOpen)
{
    // Braces that are meant: those of curl, docker, jq, awk and JSON.
    static const QRegularExpression gap(u"(?<![%{$.])\\{[A-Za-z]+\\}"_s);
    QString all;
    for (const auto &[product, finding] : test::findingSamples()) {
        const std::string code =
            codeName(finding.code).toStdString() + " " + test::bytes(evidenceJson(*finding.evidence)).toStdString();
        const std::vector<Step> steps = stepsOf(product, finding, test::sampleFile());
        EXPECT_TRUE(!steps.empty() && steps.size() <= 3) << code;
        for (const Step &step : steps) {
            EXPECT_TRUE(step.text.size() > 10 && step.text.size() < 400) << code << ": " << step.text.toStdString();
            for (const QString &text : {step.text, step.results, step.command, step.source})
                EXPECT_FALSE(text.contains(gap)) << code << ": " << text.toStdString();
            EXPECT_FALSE(step.results.contains(u'\n')) << code;
            all += step.command + u'\n';
        }
    }
    const QTemporaryDir folder;
    EXPECT_EQ(runAlone(folder.path(), {u"-n"_s}, all).toStdString(), "") << "each command is one for bash";
}

TEST(Advice, CommandsAreShortAndAskForNothingThatIsKnown)
{
    static const QRegularExpression homework(
        uR"(\b(sed|jq|awk) | \| .* \| |curl .*/(metrics|api/v4/(config|license|users)))"_s);
    std::set<QString> commands;
    for (const auto &[product, finding] : test::findingSamples()) {
        for (const Step &step : stepsOf(product, finding, test::sampleFile()))
            commands.insert(step.command);
    }
    EXPECT_GT(commands.size(), 50U);
    for (const QString &command : commands) {
        EXPECT_LE(command.size(), 150) << qPrintable(command);
        EXPECT_FALSE(command.contains(homework)) << qPrintable(command);
    }
}

TEST(Advice, NamesFromElsewhereRunNothing)
{
    const QTemporaryDir folder;
    QString all;
    for (const QString &evil :
         {u"'; : >pwned; '"_s, u"\"; $(: >pwned); `: >pwned`; \""_s, u"a\n: >pwned"_s, u"\\'; : >pwned #"_s}) {
        ClusterFile file = test::sampleFile();
        for (Node &node : file.nodes) {
            node.connectTo = evil + u":80"_s;
            node.install = InstallSettings{{}, evil, evil};
        }
        file.nodes[0].name = evil;
        for (auto [product, finding] : test::findingSamples()) {
            // Every text that a node may have said.
            QJsonObject said = evidenceJson(*finding.evidence);
            for (auto entry = said.begin(); entry != said.end(); ++entry) {
                static const QStringList Choosing{u"kind"_s, u"shape"_s, u"lists"_s, u"source"_s, u"known"_s};
                if (entry->isString() && !Choosing.contains(entry.key()))
                    *entry = evil;
                else if (entry->isArray() && entry.key() == u"keys"_s && !entry->toArray().isEmpty())
                    *entry = QJsonArray{evil};
                else if (entry.key() == u"member"_s)
                    *entry = QJsonObject{{u"address"_s, evil}};
            }
            finding.evidence = evidenceFrom(said);
            for (const Step &step : stepsOf(product, finding, file)) {
                if (!step.command.isEmpty())
                    all += u"( "_s + step.command + u"\n) </dev/null >/dev/null 2>&1\n"_s;
            }
        }
    }
    EXPECT_EQ(runAlone(folder.path(), {u"-n"_s}, all).toStdString(), "");
    runAlone(folder.path(), {}, all + u": >reached\n"_s);
    EXPECT_TRUE(QFile::exists(folder.filePath(u"reached"_s))) << "the script ran to its end";
    EXPECT_FALSE(QFile::exists(folder.filePath(u"pwned"_s)));
}

TEST(Advice, GoesByTheKindOfFailure)
{
    const ClusterFile file = test::sampleFile();
    const auto commandOf = [&file](const QString &kind, std::vector<TargetId> nodes = {TargetId{1}}) -> QString {
        const Evidence evidence{.answer = {.kind = kind}};
        const auto steps =
            stepsOf(u"mattermost"_s, {Code::NodeUnreachable, Severity::Critical, nodes, evidence, {}}, file);
        return firstOf(steps).host + u"$ "_s + firstOf(steps).command;
    };
    EXPECT_TRUE(commandOf(u"refused"_s).startsWith(u"app2$ systemctl show mattermost -p "_s));
    EXPECT_TRUE(commandOf(u"timeout"_s).endsWith(u" http://10.0.0.2:8065/api/v4/system/ping"_s));
    EXPECT_EQ(commandOf(u"dns"_s), u"$ getent ahosts 10.0.0.2"_s);
    EXPECT_EQ(commandOf(u"timeout"_s, {TargetId{0}, TargetId{1}, TargetId{2}, TargetId{3}}),
              u"$ timeout 2 getent ahosts chat.example.com >/dev/null && "
              "{ timeout 5 bash -c '</dev/tcp/$0/$1' chat.example.com 443; echo $?; } || echo DNS problem"_s)
        << "all at once: the way there first";
}

TEST(Advice, APortTestTellsASlowNameFromAFirewall)
{
    const auto commandFor = [](const QString &publicUrl) {
        ClusterFile file = test::sampleFile();
        file.publicUrl = QUrl(publicUrl);
        const std::vector<TargetId> all{TargetId{0}, TargetId{1}, TargetId{2}, TargetId{3}};
        const Finding silent{
            Code::NodeUnreachable, Severity::Critical, all, Evidence{.answer = {.kind = u"timeout"_s}}, {}};
        return firstOf(stepsOf(u"mattermost"_s, silent, file)).command;
    };
    const QTemporaryDir folder;
    const auto printedIfHanging = [&](const QString &program) {
        return runAlone(
            folder.path(), {},
            u"timeout() { [ $2 != %1 ] || return 124; }\n%2\n"_s.arg(program, commandFor(u"https://chat.example"_s)));
    };
    EXPECT_EQ(printedIfHanging(u"getent"_s), u"DNS problem\n"_s);
    EXPECT_EQ(printedIfHanging(u"bash"_s), u"124\n"_s);
    EXPECT_EQ(printedIfHanging(u"nothing"_s), u"0\n"_s);
    EXPECT_EQ(commandFor(u"http://192.0.2.1"_s), u"timeout 3 bash -c '</dev/tcp/$0/$1' 192.0.2.1 80; echo $?"_s);
}

TEST(Advice, ADatabaseThatOnlyOneNodeMissesIsAboutThatNode)
{
    const ClusterFile file = test::sampleFile();
    const Evidence evidence{.subject = {.component = u"database"_s}};
    const auto one =
        stepsOf(u"mattermost"_s, {Code::ComponentFailed, Severity::Critical, {TargetId{0}}, evidence, {}}, file);
    EXPECT_EQ(firstOf(one).host, u"app1"_s);
    EXPECT_TRUE(firstOf(one).text.startsWith(u"The other nodes reach the database"_s));
    const std::vector<TargetId> everyone{TargetId{0}, TargetId{1}, TargetId{2}, TargetId{3}};
    const auto all =
        stepsOf(u"mattermost"_s, {Code::ComponentFailed, Severity::Critical, everyone, evidence, {}}, file);
    EXPECT_EQ(firstOf(all).host, u"database"_s);
}

TEST(Advice, GoesByTheWayOfInstallation)
{
    ClusterFile file = test::sampleFile();
    file.nodes[0].install = InstallSettings{InstallSettings::Kind::Docker, {}, u"mm-1"_s};
    file.install = InstallSettings{{}, u"/srv/mm"_s, u"mm"_s};
    const auto commandsOf = [&file](Code code, int node, const Evidence &evidence) {
        QStringList commands;
        for (const Step &step :
             stepsOf(u"mattermost"_s, {code, Severity::Critical, {TargetId{node}}, evidence, {}}, file))
            commands << step.command;
        return commands;
    };
    const Evidence refused{.answer = {.kind = u"refused"_s}};
    EXPECT_EQ(commandsOf(Code::NodeUnreachable, 0, refused).back(),
              u"sudo docker logs --tail 500 mm-1 2>&1 &>app1.log"_s);
    EXPECT_EQ(commandsOf(Code::NodeUnreachable, 1, refused)[1],
              u"sudo journalctl -u mm -n 500 --no-pager -o cat &>app2.log"_s);
    EXPECT_EQ(commandsOf(Code::ConfigMismatch, 1, {}).back(),
              u"cd /srv/mm && sudo -u mattermost bin/mmctl --local config reload"_s);
    EXPECT_EQ(commandsOf(Code::ClusterAlone, 0, {}).back(), u"sudo docker restart -t 90 mm-1"_s);
}

TEST(Advice, ForOtherProductsSaysNothingOfMattermost)
{
    static const QRegularExpression foreign(
        u"mattermost|psql|mmctl|X-Version-Id|api/v4/(?!metadata)|[a-z]Settings\\."_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression ofAnyProduct(u"^(node\\.(?!goroutines|websocket|missing|unexpected)|proxy\\.("
                                                 u"unreachable|error)|(component|probe|answer|auth|access|tls|clock|"
                                                 "version|metrics)\\.)"_s);
    for (const auto &[own, finding] : test::findingSamples()) {
        if (own == u"mattermost" && !codeName(finding.code).contains(ofAnyProduct))
            continue;
        for (const QString &product : {u"gitlab"_s, u"portus"_s, u"wso2-apim"_s, u"wso2-mi"_s, u"generic"_s}) {
            for (const Step &step : stepsOf(product, finding, test::sampleFile())) {
                const QString all = QStringList{step.text, step.results, step.command, step.source}.join(u' ');
                EXPECT_FALSE(all.contains(foreign))
                    << qPrintable(product + u' ' + codeName(finding.code) + u": "_s + all);
            }
        }
    }
}

TEST(Advice, InventsNoNameForAnUnknownService)
{
    const Finding down{
        Code::NodeUnreachable, Severity::Critical, {TargetId{0}}, Evidence{.answer = {.kind = u"refused"_s}}, {}};
    EXPECT_EQ(stepsOf(u"generic"_s, down, test::sampleFile()).back().command,
              u"sudo systemctl start --no-block SERVICE"_s);
}

TEST(Advice, TakesNoNodeOutIfTheFileStoreFailsForAll)
{
    ClusterFile file = test::sampleFile();
    file.nodes.resize(2);
    const LoggedFinding logged{.code = Code::LogFilestoreFailed,
                               .evidence = Evidence{.logged = {.known = u"file-store"_s}},
                               .node = u"app1"_s};
    Finding failed{Code::ComponentFailed,
                   Severity::Critical,
                   {TargetId{0}},
                   Evidence{.subject = {.component = u"filestore"_s}, .log = logged},
                   {}};
    EXPECT_TRUE(firstOf(stepsOf(u"mattermost"_s, failed, file)).text.startsWith(u"Take app1 out"));
    failed.targets.push_back(TargetId{1});
    EXPECT_TRUE(
        firstOf(stepsOf(u"mattermost"_s, failed, file)).text.startsWith(u"The file store fails for every node"));
}

TEST(Advice, NeedsNoShellOnTheDatabaseOfACloud)
{
    ClusterFile file = test::sampleFile();
    file.database.servers = {{u"db1"_s, u"10.0.1.1"_s}};
    int remote = 0;
    for (auto [product, finding] : test::findingSamples()) {
        if (familyOf(finding.code) != Family::Database)
            continue;
        finding.evidence.edit().part.manager = u"Amazon RDS"_s;
        finding.targets = {file.databaseId(0)};
        for (const Step &step : stepsOf(product, finding, file)) {
            EXPECT_FALSE(step.command.contains(u"sudo") || step.command.contains(u"df -P")) << qPrintable(step.command);
            remote += step.command.contains(u"-h 10.0.1.1 -p 5432 -U ADMIN") && step.host.isEmpty() ? 1 : 0;
        }
    }
    EXPECT_GT(remote, 8);
}

TEST(Advice, AOneNodeClusterIsAskedFromHere)
{
    ClusterFile file = test::sampleFile();
    file.nodes.resize(1);
    const auto steps = stepsOf(
        u"mattermost"_s,
        {Code::GossipUnreachable, Severity::Warning, {TargetId{0}}, Evidence{.answer = {.kind = u"refused"_s}}, {}},
        file);
    EXPECT_TRUE(firstOf(steps).host.isEmpty());
    EXPECT_TRUE(firstOf(steps).text.contains(u"from this computer"_s)) << firstOf(steps).text.toStdString();
}

TEST(ShellCommand, QuotesAWordForWhereItStands)
{
    const auto filled = [](const QString &command, const QString &value) {
        return filledCommand(command, [&value](QStringView name) { return name == u"x" ? value : QString(); });
    };
    EXPECT_EQ(filled(u"ls {x} {y} '{{.Names}}' %{http_code}"_s, u"/opt/a"_s),
              u"ls /opt/a {y} '{{.Names}}' %{http_code}"_s);
    EXPECT_EQ(filled(u"ls {x}"_s, u"'; rm -rf ~"_s), u"ls ''\\''; rm -rf ~'"_s);
    EXPECT_EQ(filled(u"a 'b{x}c'"_s, u"; d"_s), u"a 'b''; d''c'"_s);
    EXPECT_EQ(filled(u"a \"b{x}c\""_s, u"$(d)"_s), u"a \"b\"'$(d)'\"c\""_s);
    EXPECT_EQ(filled(u"a \"\\\"{x}\""_s, u"`d`"_s), u"a \"\\\"\"'`d`'\"\""_s);
    EXPECT_EQ(filled(u"a {x}"_s, u"{x}"_s), u"a '{x}'"_s) << "what was put in is not looked at again";
    EXPECT_EQ(shellWord(u"-rf"_s), u"./-rf"_s) << "no option";
    EXPECT_EQ(shellWord({}), u"''"_s);
    EXPECT_EQ(shellWord(u"a\nb"_s), u"'a<U+000A>b'"_s);
}

} // namespace
} // namespace rollcall
