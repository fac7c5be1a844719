// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/ScriptFiles.h"

#include "cluster/Operations.h"
#include "guide/procedure/BookFiles.h"
#include "guide/procedure/Script.h"
#include "support/CommandBench.h"

#include <QRegularExpression>

namespace rollcall::test {
namespace {

using procedures::bookFolder;
using procedures::scriptCommand;

TEST(ScriptFiles, EachCanBeReadByAPerson)
{
    static const QRegularExpression Unfilled(uR"(^\s*\. |(?<![${])\{[a-z]\w*\})"_s);
    int scripts = 0;
    for (QDirIterator each(bookFolder(), {u"*.sh"_s}, QDir::Files, QDirIterator::Subdirectories); each.hasNext();) {
        const QString name = each.next().sliced(bookFolder().size() + 1);
        if (name.startsWith(u"lib/"))
            continue;
        SCOPED_TRACE(name.toStdString());
        for (const QString &place : {u"host"_s, u"compose"_s}) {
            const QString driver = place == u"host" ? u"mysql"_s : u"postgres"_s;
            const auto valueOf = [&](const QString &value) { return value == u"driver" ? driver : place; };
            const QStringList lines = scriptCommand(name, valueOf).split(u'\n');
            EXPECT_TRUE(lines.value(2).startsWith(u"# "));
            EXPECT_TRUE(lines.contains(u"set -eu"));
            for (const QString &line : lines)
                EXPECT_TRUE(line.size() < 100 && !line.contains(Unfilled)) << line.toStdString();
        }
        ++scripts;
    }
    EXPECT_GT(scripts, 40);
}

TEST(ScriptFiles, OnlyAPlainCommandStandsInAProcedure)
{
    static const QRegularExpression Run(uR"re("run": "((?:[^"\\]|\\.)*)")re"_s);
    QStringList commands;
    for (QDirIterator each(bookFolder(), {u"*.json"_s}, QDir::Files, QDirIterator::Subdirectories); each.hasNext();) {
        QFile file(each.next());
        ASSERT_TRUE(file.open(QFile::ReadOnly));
        for (const QRegularExpressionMatch &match : Run.globalMatch(QString::fromUtf8(file.readAll())))
            commands << match.captured(1);
    }
    for (const std::vector<Operations> *all : {&Operations::services(), &Operations::proxies()}) {
        for (const Operations &each : *all) {
            for (const auto &[name, lines] : each.changing)
                std::ranges::transform(lines, std::back_inserter(commands), &Operations::Line::run);
        }
    }
    EXPECT_GT(commands.size(), 50);
    for (QString command : std::as_const(commands)) {
        command.remove(QRegularExpression(u"'[^']*'"_s));
        // An editor needs the terminal, which a script does not have.
        EXPECT_TRUE(command.count(QRegularExpression(uR"( (&&|\|\|?) |; |\$\()"_s)) <= 1 ||
                    command.contains(u"sudoedit "))
            << qPrintable(command);
    }
}

TEST(ScriptFiles, ALongValueGoesOnInTheNextLines)
{
    const CommandBench bench;
    const QString folder = bench.path(u"it's a long name "_s.repeated(8) + u"x"_s.repeated(100));
    const QString command =
        scriptCommand(u"mattermost/backup/begin.sh"_s, [&folder](const QString &) { return QString(folder); });
    for (const QString &line : command.split(u'\n'))
        EXPECT_LT(line.size(), 100) << qPrintable(line);
    bench.run(command);
    EXPECT_TRUE(QFile::exists(folder + u".part"_s));
    EXPECT_FALSE(procedures::partsOf(command).rest.contains(u"xxx"));
}

TEST(ScriptFiles, AValueStaysText)
{
    const CommandBench bench;
    QString backup = bench.path(u"a '$(touch mark)' `touch mark` \"b\"\nROLLCALL\ntouch mark"_s);
    bench.run(scriptCommand(u"mattermost/backup/begin.sh"_s, [&backup](const QString &) { return backup; }));
    EXPECT_EQ(bench.content(u"mark"_s), "MISSING");
    EXPECT_EQ(QDir(bench.path({})).entryList({u"a '$(touch mark)'*.part"_s}).size(), 1);
}

TEST(ScriptFiles, OnlyThePinnedKeyVouchesForADownload)
{
    CommandBench bench;
    bench.program(u"wget"_s, "cp \"$ROOT/mirror/${2##*/}\" \"$(echo \"$4\" | sed 's,^-$,/dev/stdout,')\"\n");
    const QString fingerprint = bench.run(uR"(set -e; mkdir -m 700 .gnupg; cd mirror; echo program >release.tgz
        trap 'gpgconf --kill all' EXIT
        gpg --batch --passphrase '' --quick-generate-key vendor ed25519 2>/dev/null
        gpg --armor --export >pubkey.gpg; gpg --detach-sign release.tgz 2>/dev/null
        gpg --with-colons --fingerprint 2>/dev/null | awk -F: '/^fpr/ { printf "%s", $10; exit }')"_s);
    const auto remains = [&bench](const QByteArray &download, const QString &pinned) {
        bench.write(u"down/release.tgz"_s, download);
        const QMap<QString, QString> values{
            {u"downloadFolder"_s, bench.path(u"down"_s)}, {u"tar"_s, u"release.tgz"_s}, {u"fingerprint"_s, pinned}};
        const QString output = bench.run(scriptCommand(u"mattermost/upgrade/check-signature.sh"_s,
                                                       [&](const QString &name) { return values.value(name); }));
        return bench.content(u"down/release.tgz"_s) == download && !output.contains(u"could not be verified");
    };
    EXPECT_TRUE(remains("program\n", fingerprint));
    bench.m_mayFail = true;
    EXPECT_FALSE(remains("changed\n", fingerprint));
    EXPECT_FALSE(remains("program\n", QString(40, u'A'))) << "the site serves another key, and a signature by it";
}

TEST(ScriptFiles, PastedTogetherTheyStopAtTheFirstFailure)
{
    CommandBench bench;
    const auto begin = [&bench](const QString &folder) {
        return ProcedureCommand{u"a"_s, scriptCommand(u"mattermost/backup/begin.sh"_s,
                                                      [&](const QString &) { return bench.path(folder); })};
    };
    bench.m_mayFail = true;
    bench.run(
        scriptsOf(
            {begin(u"new"_s), {u"a"_s, u"touch one"_s}, begin(u"one/below a file"_s), {u"a"_s, u"touch two"_s}})[0]
            .run);
    EXPECT_EQ(bench.run(u"ls -d one two *.part 2>/dev/null"_s), u"new.part\none\n"_s);

    const QString whole = begin(u"cut"_s).run;
    bench.run(whole.first(whole.lastIndexOf(u'}')));
    EXPECT_FALSE(QFile::exists(bench.path(u"cut.part"_s))) << "a paste that is cut short runs nothing";
}

} // namespace
} // namespace rollcall::test
