// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Steps.h"

#include <QJsonArray>
#include <QJsonObject>
#include <vector>

namespace rollcall {

struct ConfigFact;

/// Steps, and when they apply. An empty condition always holds.
struct PartSteps
{
    QString product; ///< or family
    QStringList reasons;
    QString nodes; ///< that fail: `all` or `some`
    bool isHosted = false;
    QStringList values; ///< of the part, which the texts name
    std::vector<StepText> steps;

    static std::vector<PartSteps> from(const QJsonValue &rows);
};

/// A file of `resources/parts/`. resources/README.md has the keys.
struct PartKind
{
    struct Counter
    {
        QByteArray series;
        QByteArrayList labels;
        bool isFailure = false;
    };

    QString id;
    QString kind;
    QByteArray title;
    QByteArray noun;
    QByteArray brief;
    QByteArray lost;
    bool isOptional = false;
    bool isBackground = false;
    bool isEach = false;
    QString replaces;
    QString instance;
    QString gauge;
    QString test;
    QJsonArray settings;
    QJsonArray logs;
    QStringList needs, marks, components, codes, causes, jobs, places, probes, errors, handlers, checks;
    std::vector<Counter> counters;
    std::vector<PartSteps> steps;

    QString testProbe() const { return QStringLiteral("test.") + id; }
    /// The row of `settings` that turns it on; empty if none does.
    QJsonObject settingsIn(const ConfigFact *config) const;
    /// Host and port, or a folder; never a login, path or query of a URL. Empty if it is unknown.
    QString addressIn(const ConfigFact *config) const;
};

const std::vector<PartKind> &partKinds();
/// The first whose id, or else kind, is that; null if there is none.
const PartKind *partNamed(const QString &name);
/// The first that has the word in that list; null if there is none.
const PartKind *partWith(QStringList PartKind::*list, const QString &word);

} // namespace rollcall
