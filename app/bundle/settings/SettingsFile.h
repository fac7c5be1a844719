// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/findings/LooseFiles.h"
#include "health/model/FileSettings.h"

class QIODevice;

namespace rollcall {

class Redaction;
struct HostMachine;
struct HostOutcome;

/// Keeps only values that are known to be harmless. The others become marks, which can be compared between files that
/// were read with the same `redaction`. Accepts any bytes.
FileSettings readSettingsFile(const SettingsFormat &format, const QByteArray &bytes, const Redaction &redaction);
/// The same for what became of SettingsCommand.
FileSettings readHostSettings(const HostMachine &machine, const HostOutcome &outcome, const QByteArray &output,
                              const Redaction &redaction);

/// A settings file or a scrape of metrics that somebody saved.
struct SavedSettings
{
    const SettingsFormat *format = nullptr; ///< null: it is neither
    QString version = {};                   ///< only of a scrape

    /// A log may quote settings, and the comments of a settings file may look like a log.
    static bool mayBe(const QString &path, LooseKind kind)
    {
        return kind == LooseKind::Other || path.endsWith(u".rb") || path.endsWith(u".toml");
    }
    /// By its name or its content. If it `isChosen` by a person, the ending is enough.
    static SavedSettings recognise(const QString &path, QIODevice &device, bool isChosen);
};

} // namespace rollcall
