// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "demo/Release.h"

#include <QJsonObject>
#include <QJsonValue>

namespace rollcall::demo {

/// What a node's configuration has that the recorded one has not: values by the name of the setting, `Section.Key`.
using Settings = std::map<QString, QJsonValue>;

/// How a node's gossip is configured.
struct GossipSettings
{
    bool isCompressed = true;
    bool isEncrypted = false;
};

/// Brings the recorded configuration of 5.35 to what that release has: settings that came, went or were renamed.
void modernise(QJsonObject &config, const Release &release, const GossipSettings &gossip);

/// The key that turns a plugin on or off.
QString pluginSwitch(const QString &plugin);
/// By its dotted key; undefined if there is none.
QJsonValue settingIn(const QJsonObject &config, const QString &key);

/// Reads the value as the type that the setting has in that configuration. `demo.unknown_setting`, `demo.bad_value`.
Result<QJsonValue> readSetting(const QJsonObject &config, const QString &key, const QString &value);

/// Another value than the setting has there, of its type. The errors are those of readSetting().
Result<QJsonValue> otherSetting(const QJsonObject &config, const QString &key);

/// Puts the settings into a configuration as the API shows it: secrets as 32 asterisks.
void apply(const Settings &settings, QJsonObject &config);

/// Those of the settings that clients are told, by the name that they have there, as text.
std::map<QString, QString> toldToClients(const Settings &settings);

/// For hashes: the same settings give the same bytes. Without ClusterSettings, as the hash of the configuration has it.
QByteArray written(const Settings &settings);

} // namespace rollcall::demo
