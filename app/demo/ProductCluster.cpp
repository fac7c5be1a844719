// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/ProductCluster.h"
#include "platform/SavedFile.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <random>

namespace rollcall::demo {

using namespace Qt::StringLiterals;

Stage::Stage(Clock &time, unsigned seed, const Release &release, GossipMode gossipMode)
    : clock(time),
      random(seed),
      began(time.now()),
      mattermost(release),
      gossip(gossipMode),
      m_folder(QDir::tempPath() + u"/rollcall-demo-XXXXXX"_s)
{}

QByteArray Stage::newSecret()
{
    Random device(std::random_device{}());
    return newSecretId(device);
}

Result<void> Stage::keep(const QString &fileName, const QByteArray &secret) const
{
    if (!m_folder.isValid() || !savePrivateFile(pathOf(fileName), secret + "\n"))
        return Error{u"demo.no_folder"_s, u"cannot write the demonstration's secrets below "_s + QDir::tempPath()};
    return {};
}

const Identity &Stage::identity()
{
    if (!m_identity)
        m_identity = makeIdentity();
    return *m_identity;
}

QByteArray quoted(const QString &text)
{
    const QByteArray array = QJsonDocument(QJsonArray{text}).toJson(QJsonDocument::Compact);
    return array.mid(1, array.size() - 2);
}

QByteArray oneLine(const JsonMembers &members)
{
    QByteArray text;
    for (const auto &[key, value] : members)
        text += (text.isEmpty() ? "{ \"" : ", \"") + key + "\": " + value;
    return text + " }";
}

QByteArray fileReference(const QString &path)
{
    return "{ \"file\": " + quoted(path) + " }";
}

QByteArray loginOf(const QByteArray &user, const QString &path)
{
    return "{ \"user\": " + quoted(QString::fromLatin1(user)) + ", \"password\": " + fileReference(path) + " }";
}

} // namespace rollcall::demo
