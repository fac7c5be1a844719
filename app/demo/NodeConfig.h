// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/HttpServer.h"
#include "demo/Settings.h"
#include "demo/SharedState.h"

namespace rollcall::demo {

/// A node's configuration: its file, what is in force, and how the API shows it.
class NodeConfig
{
public:
    NodeConfig(DemoNode &node, SharedState &world) : m_node(node), m_world(world) {}

    /// Its file's configuration comes into force; only while it is up.
    void reload();
    /// In its configuration file.
    Result<void> changeSetting(const QString &key, const QString &value);
    /// The value of a setting, if somebody has changed it and the change is in force; else undefined.
    QJsonValue changedSetting(const QString &key) const;
    Settings settingsInForce() const;
    bool acceptsOrigin(const HttpQuestion &question) const;
    HttpAnswer configuration() const;
    HttpAnswer clientConfiguration(const HttpQuestion &question) const;
    QByteArray clientConfigHash() const;
    QByteArray configHash() const;
    bool isOverThreshold() const;
    bool runsPlugin(const QString &plugin) const;
    /// Whether the API may not change it, as is usual in a cluster.
    bool isReadOnly() const;
    /// Whether somebody has turned on the metrics port of the free server, which then has only profiles.
    bool isProfiled() const;
    /// At its start.
    void readFile();
    bool isFilePending() const { return m_inForce != configFile(); }

private:
    Settings configFile() const;
    /// As the API shows it, with the settings that are in force.
    QJsonObject configurationWith(const Settings &settings) const;
    QByteArray recordedConfiguration() const; ///< with its own names and addresses
    QByteArray atVersion(QByteArray body) const;

    DemoNode &m_node;
    SharedState &m_world;
    Settings m_file;
    Settings m_inForce;
    Settings m_atStart;
};

} // namespace rollcall::demo
