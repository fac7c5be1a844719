// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/ReleaseFeed.h"
#include "platform/SavedFile.h"
#include "support/OwnHome.h"
#include "support/PrintTo.h"
#include "support/VirtualCommand.h"

#include <QDir>
#include <QJsonArray>
#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

class Releases : public testing::Test
{
protected:
    Releases()
    {
        for (const QString &product : {u"mattermost"_s, u"gitlab"_s}) {
            const UpgradeData data = loadUpgradeData(product, {}).value().data;
            QJsonArray rows;
            for (Release line : data.lines()) {
                line.latest.patch += 100;
                rows.append(QJsonObject{{u"name"_s, line.minor.release()},
                                        {u"releaseDate"_s, u"2020-01-01"_s},
                                        {u"isLts"_s, false},
                                        {u"eolFrom"_s, QJsonValue()},
                                        {u"latest"_s, QJsonObject{{u"name"_s, line.latest.toString()}}}});
            }
            const QJsonObject feed{{u"schema_version"_s, u"1.2.0"_s},
                                   {u"generated_at"_s, QString(data.asOf.toString(Qt::ISODate) + u"T12:00:00Z"_s)},
                                   {u"result"_s, QJsonObject{{u"name"_s, product}, {u"releases"_s, rows}}}};
            EXPECT_TRUE(saveFile(mirror.filePath(product), QJsonDocument(feed).toJson()));
        }
    }

    /// The exit status, the listed product and the updated ones.
    std::string update(const QString &name, const QStringList &more = {})
    {
        VirtualCommand command(
            QStringList{u"releases"_s, u"--update"_s, u"--json"_s, u"--feed"_s, mirror.filePath(name)} + more);
        const int status = command.status();
        errors = command.errors;
        return u"%1 %2: %3"_s
            .arg(QString::number(status), command.json()[u"product"].toString(),
                 command.json()[u"updated"].toVariant().toStringList().join(u' '))
            .toStdString();
    }

    OwnHome home;
    QTemporaryDir mirror;
    QByteArray errors;
};

TEST_F(Releases, AnUpdateReadsGitLabsToo)
{
    EXPECT_EQ(update(u"mattermost"_s), "0 mattermost: mattermost");
    EXPECT_EQ(update(u"gitlab"_s), "0 gitlab: gitlab");
    EXPECT_EQ(update(u"{product}"_s), "0 mattermost: mattermost gitlab");
    EXPECT_EQ(update(u"{product}"_s, {u"--product"_s, u"GitLab"_s}), "0 gitlab: gitlab");
    EXPECT_EQ(update(u"mattermost"_s, {u"--product"_s, u"gitlab"_s}), "3 : ");

    const UpgradeData data = loadUpgradeData(u"gitlab"_s).value().data;
    const Release *line = data.release({19, 2, 0});
    EXPECT_EQ(line->latest.patch, line->described.value_or(Version()).patch + 100);

    ASSERT_TRUE(QFile::remove(mirror.filePath(u"gitlab"_s)));
    EXPECT_EQ(update(u"{product}"_s), "3 mattermost: mattermost");
    EXPECT_THAT(errors.toStdString(), testing::HasSubstr("GitLab's releases were not updated"));
}

TEST_F(Releases, OneFeedsFailureDoesNotStopTheOther)
{
    ASSERT_TRUE(QFile::remove(mirror.filePath(u"mattermost"_s)));
    EXPECT_EQ(update(u"{product}"_s), "3 gitlab: gitlab");
    EXPECT_THAT(errors.toStdString(), testing::HasSubstr("Mattermost's releases were not updated"));

    ASSERT_TRUE(QFile::remove(mirror.filePath(u"gitlab"_s)));
    EXPECT_EQ(update(u"{product}"_s), "3 : ");
    EXPECT_THAT(
        errors.toStdString(),
        testing::ContainsRegex("Mattermost's releases were not.*GitLab's releases were not.*nothing was changed"));
}

} // namespace
} // namespace rollcall::test
