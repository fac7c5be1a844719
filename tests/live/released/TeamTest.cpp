// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A recorder that a release set up, and what it shared with a window. See tests/data/released/README.md.
#include "Shape.h"
#include "StoredFixture.h"

#include "alerts/sharing/PlanDesk.h"
#include "alerts/sharing/SharedLines.h"
#include "cluster/ExtraSettings.h"
#include "live/commands/Program.h"
#include "platform/SavedFile.h"
#include "secrets/ServiceStores.h"
#include "setup/recorder/RecorderMachine.h"
#include "support/FakeHttp.h"
#include "trust/Agreements.h"
#include "trust/HostAgreement.h"
#include "trust/TrustPlan.h"

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

constexpr auto HookUrl = "http://127.0.0.1:9099/alerts";

/// The window of `admin`, and its recorder, which belongs to `ops`.
class Team : public StoredFixture
{
protected:
    Team()
    {
        files.moveHomes(u"team"_s);
        files.moveHomes(u"alone"_s);
    }
    void TearDown() override { qunsetenv("HOOK_URL"); }

    QString configOf(const QString &home, const QString &name) const
    {
        return files.filePath(home + u"/.config/rollcall/"_s + name);
    }
    ClusterFile clusterOf(const QString &home) const
    {
        const Result<ClusterFile> file = ClusterFile::load(configOf(home, u"clusters/chat.json"_s));
        EXPECT_TRUE(file.ok()) << file.error().message.toStdString();
        return file ? file.value() : ClusterFile();
    }
    PlanDesk deskOf(const QString &home) const
    {
        const QString data = files.filePath(home + u"/.local/share/rollcall/"_s);
        return {.alertFolder = data + u"alerts"_s, .workFolder = data + u"work"_s};
    }
    RecorderNote noteOf(const QString &home) const
    {
        return RecorderNote::load(configOf(home, u"recorder-61a99bd0ad3f95f5.json"_s)).value_or(RecorderNote());
    }
    /// The only file of the recorder with such a name.
    QJsonObject keptByRecorder(const QString &pattern) const
    {
        QDirIterator found(files.filePath(recorder), {pattern}, QDir::Files | QDir::Hidden,
                           QDirIterator::Subdirectories);
        return found.hasNext() ? stored(QDir(files.path()).relativeFilePath(found.next())) : QJsonObject();
    }
    /// What that side had said in the end.
    QJsonObject saidBy(const QString &side) const
    {
        const QByteArray text = files.read(u"share-%1.jsonl"_s.arg(side));
        SharedLines lines;
        EXPECT_EQ(lines.take(text), text.count('\n'));
        return lines.received();
    }
    static QByteArray secretIn(SecretStore &store, const QString &name)
    {
        std::optional<QByteArray> value;
        store.read(name, [&value](const Result<Secret> &read) {
            value = read ? read.value().reveal() : read.error().message.toUtf8();
        });
        EXPECT_TRUE(waitFor([&value] { return value.has_value(); }));
        return value.value_or(QByteArray());
    }
    /// When the lease was last renewed.
    QDateTime sharedAt() const
    {
        return QDateTime::fromSecsSinceEpoch(keptByRecorder(u"*.lease"_s).value(u"until").toInteger())
            .toUTC()
            .addSecs(-120);
    }

    const QString window = u"team/admin"_s;
    const QString recorder = u"team/ops"_s;
    const QString alone = u"alone/admin"_s; ///< records on its own computer
    FakeHttp http{clock, [](const HttpRequest &) { return FakeHttp::answer(500, "nothing is asked"); }};
};
INSTANTIATE_TEST_SUITE_P(Release, Team, testing::ValuesIn(releasesSince("0.5.0", "0.6.0")), releaseName);

TEST_P(Team, ALeaseCountsUntilItEnds)
{
    const ClusterFile file = clusterOf(recorder);
    const QString folder = deskOf(recorder).workFolder;
    const SharedWork told = SharedWork::told(file, folder, sharedAt().addSecs(119));
    ASSERT_EQ(told.work.works.size(), 1U);
    EXPECT_EQ(told.work.works.front().node, u"node1"_s);
    EXPECT_TRUE(told.work.isRolling);
    EXPECT_EQ(told.procedures.at(0)[u"by"].toString(), u"admin@desk"_s);
    QJsonObject lease = keptByRecorder(u"*.lease"_s);
    lease.remove(u"until");
    EXPECT_TRUE(holdsAllOf(told.toJson(), lease));

    EXPECT_TRUE(SharedWork::told(file, folder, sharedAt().addSecs(120)) == SharedWork());
    EXPECT_TRUE(SharedWork::told(file, folder, sharedAt(), saidBy(u"window"_s).value(u"origin").toString()) ==
                SharedWork())
        << "it still belongs to its window";
}

TEST_P(Team, SilencesStayAndARemovedWindowDoesNotReturn)
{
    const QJsonObject before = keptByRecorder(u"silences.json"_s);
    MaintenanceWindow removed;
    removed.id = before[u"removed"][0].toString();
    removed.from = sharedAt();
    removed.to = sharedAt().addDays(1);
    ASSERT_FALSE(removed.id.isEmpty());

    PlanDesk desk = deskOf(recorder);
    desk.visit(clusterOf(recorder), {.maintenance = {removed}}, {}, sharedAt());
    const AlertSilences &silences = desk.silences.content;
    EXPECT_TRUE(holdsAllOf(silences.stored(), before));
    ASSERT_EQ(silences.maintenance.size(), 2U);
    EXPECT_FALSE(silences.maintenance.back().next(sharedAt()).has_value()) << "it was ended early";
    const MaintenanceWindow &kept = silences.maintenance.front();
    EXPECT_EQ(kept.reason, u"Kernel updates"_s);
    EXPECT_EQ(kept.notice, u"Back at 18:00"_s);
    EXPECT_EQ(kept.by, u"admin@desk"_s);
    EXPECT_TRUE(kept.holds(sharedAt(), u"node2"_s));
    EXPECT_FALSE(kept.holds(sharedAt(), u"node3"_s));
    ASSERT_EQ(silences.acknowledged.size(), 1U);
    EXPECT_EQ(silences.acknowledged.front().targets, QStringList{u"node3"_s});
    EXPECT_EQ(silences.acknowledgementOf(silences.acknowledged.front()).value_or(Acknowledgement()).reason,
              u"New disk"_s);
}

TEST_P(Team, TodaysRecorderAnswersItsWindow)
{
    const QTemporaryDir data;
    Program share({u"share"_s, configOf(recorder, u"clusters/chat.json"_s)}, {u"XDG_DATA_HOME="_s + data.path()});
    share.process.write(files.read(u"share-window.jsonl"_s));
    share.process.closeWriteChannel();
    ASSERT_EQ(share.status(), 0) << share.errors.toStdString();
    EXPECT_EQ(share.lines().value(0), files.read(u"share-recorder.jsonl"_s).split('\n').front());
    SharedLines lines;
    EXPECT_GE(lines.take(share.out), 2);
    const QJsonObject before = saidBy(u"recorder"_s);
    for (const QString &key : before.keys())
        EXPECT_EQ(lines.received().value(key).type(), before[key].type()) << key.toStdString();

    // At that time, and with nothing stored yet.
    PlanDesk desk{.alertFolder = data.filePath(u"alerts"_s), .workFolder = data.filePath(u"work"_s)};
    const ClusterFile file = clusterOf(recorder);
    const Result<QJsonObject> answer = desk.answerTo(saidBy(u"window"_s), file, sharedAt());
    ASSERT_TRUE(answer.ok()) << answer.error().message.toStdString();
    for (const QStringView key : {u"format", u"nodes", u"unsaved", u"silences", u"work"})
        EXPECT_TRUE(holdsAllOf(answer.value()[key], before[key])) << key.toString().toStdString();
    EXPECT_TRUE(
        holdsAllOf(SharedWork::told(file, desk.workFolder, sharedAt()).toJson(), saidBy(u"window"_s).value(u"work")));
}

TEST_P(Team, TodaysWindowTalksToItsRecorder)
{
    const QJsonObject answer = saidBy(u"recorder"_s);
    PlanDesk desk = deskOf(window);
    desk.visit(clusterOf(window), AlertSilences::from(answer[u"silences"].toObject()), answer, sharedAt());
    const QJsonObject before = saidBy(u"window"_s);
    for (const QString &key : before.keys())
        EXPECT_EQ(desk.message.value(key).type(), before[key].type()) << key.toStdString();
    for (const QStringView key : {u"marks", u"silences"})
        EXPECT_TRUE(holdsAllOf(desk.message.value(key), before[key])) << key.toString().toStdString();

    const Agreements agreements(configOf(window, u"agreements.json"_s));
    EXPECT_TRUE(agreements.covers(agreementOn(RecorderSettings{u"ops@monitor"_s, u"chat"_s})));
}

TEST_P(Team, ANoteSaysWhetherItsRecorderIsOutdated)
{
    const RecorderNote note = noteOf(window);
    EXPECT_EQ(note.place.login, u"ops@monitor"_s);
    EXPECT_EQ(note.place.name, u"chat"_s);
    EXPECT_EQ(note.place.page, files.filePath(recorder + u"/status.html"_s));
    EXPECT_TRUE(note.lingers);
    EXPECT_TRUE(noteOf(alone).place.isLocal());

    const std::unique_ptr<SecretStore> variables = makeEnvironmentStore();
    for (const QString &home : {window, alone}) {
        const Agreements agreements(configOf(home, u"agreements.json"_s));
        const SetupMeans means{clock, http, {.environment = variables.get()}, &agreements};
        for (const bool isSame : {true, false}) {
            qputenv("HOOK_URL", isSame ? HookUrl : "http://127.0.0.1:9099/other");
            const RecorderCopy copy(means, clusterOf(home), home == alone);
            ASSERT_TRUE(waitFor([&copy] { return copy.isFinished(); }));
            EXPECT_EQ(copy.fault(), QString());
            EXPECT_EQ(copy.digest() == noteOf(home).digest, isSame) << home.toStdString();
        }
    }
}

TEST_P(Team, ARecorderFindsItsSecrets)
{
    const ClusterFile file = clusterOf(recorder);
    ASSERT_EQ(file.extras->notify.size(), 1U);
    const QString path = file.extras->notify.front().url.value_or(SecretReference()).name;
    EXPECT_EQ(secretIn(*makeFileStore(), path), HookUrl);
    const Agreements agreements(configOf(recorder, u"agreements.json"_s));
    const std::vector<Agreement> needed = agreementsFor(file);
    EXPECT_FALSE(needed.empty());
    for (const Agreement &each : needed)
        EXPECT_TRUE(agreements.covers(each)) << each.name.toStdString();

    EXPECT_EQ(secretIn(*makeCopyStore(configOf(alone, u"recorders/chat/copies"_s), u"env"_s), u"HOOK_URL"_s), HookUrl);
}

TEST_P(Team, SetupRecognisesItsRecorderAndRemovesIt)
{
    // The recorder knows these by their checksums.
    const QString file = files.copy(recorder + u"/.config/rollcall/clusters/chat.json"_s);
    files.copy(recorder + u"/.config/rollcall/agreements.json"_s);
    const QString home = files.filePath(recorder);
    const auto script = [this](const QString &name, const QString &line) {
        QString path = files.filePath(name);
        EXPECT_TRUE(savePrivateFile(path, u"#!/bin/sh\n%1\n"_s.arg(line).toUtf8()).ok());
        EXPECT_TRUE(QFile::setPermissions(path, QFile::ReadOwner | QFile::ExeOwner));
        return path;
    };
    for (const QString &name : {u"systemctl"_s, u"loginctl"_s, u"rollcall"_s})
        script(name, u"exit 0"_s);
    SetupMeans means{clock, http};
    means.sshProgram = script(u"ssh"_s, u"exec env -i HOME='%1' PATH='%2:/usr/bin:/bin' sh"_s.arg(home, files.path()));
    RecorderMachine machine(means, noteOf(window).place, configOf(window, u"clusters/chat.json"_s));

    std::optional<RecorderSurvey> answer;
    machine.look([&answer](const Result<RecorderSurvey> &seen) { answer = seen ? seen.value() : RecorderSurvey(); });
    ASSERT_TRUE(waitUntil([&answer] { return answer.has_value(); }));
    const RecorderSurvey survey = answer.value_or(RecorderSurvey());
    EXPECT_EQ(survey.preparedFor, u"chat"_s);
    EXPECT_EQ(survey.file, file);
    EXPECT_EQ(survey.page, home + u"/status.html"_s);
    EXPECT_TRUE(survey.hasFile && !survey.isEdited);
    EXPECT_EQ(survey.replaced, QStringList());

    std::optional<QString> fault;
    machine.undo([&fault](const Result<bool> &done) { fault = done ? QString() : done.error().message; });
    ASSERT_TRUE(waitUntil([&fault] { return fault.has_value(); }));
    EXPECT_EQ(fault.value_or(QString()), QString());
    QDirIterator left(home + u"/.config"_s, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    EXPECT_FALSE(left.hasNext()) << left.next().toStdString();
}

} // namespace
} // namespace rollcall::test
