// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Codes.h"

#include <QByteArrayList>
#include <QJsonObject>
#include <QStringList>
#include <optional>
#include <vector>

namespace rollcall {

/// A row of `resources/causes/`: phrases in a log, and what they mean. resources/README.md has the keys.
struct KnownCause
{
    struct Step
    {
        QByteArray advice;
        QByteArray command;
        QString product;    ///< or family; empty: any
        QStringList values; ///< from the log, which its texts name
        bool isForContainer = false;
    };

    QString id;
    QByteArrayList any;
    QByteArrayList with;
    QByteArray level;
    std::optional<Code> code;
    QString kind;
    QString detail;
    bool isHarmless = false;
    bool isEffect = false;
    bool isSurvived = false;
    bool isBlocking = false;
    bool isOfConnecting = false;
    bool isOfFeature = false; ///< it stands for a part; see LogFeature
    bool isLasting = false;
    bool isTaken = false;
    bool heals = false;
    QString severity;
    QStringList fields;
    QByteArray meaning;
    std::vector<Step> steps; ///< alternatives: the first that fits is shown
    QString source;
    QString example;

    /// The values that its steps name and the words of an entry hold. `address`: the one among these words.
    QJsonObject valuesIn(const QString &words, const QString &address) const;
};

/// The first that fits an entry counts, so causes stand before their effects.
const std::vector<KnownCause> &knownCauses();
/// A key of any file in `resources/causes/`.
QJsonValue causeData(QStringView key);
/// A list of phrases, or the name of one in `lists`.
QByteArrayList causePhrases(const QJsonValue &list);
/// The sentence in a server's words that tells an administrator what to do; empty if there is none.
QString adviceIn(const QString &words);
/// Null if there is none.
const KnownCause *knownCause(const QString &id);

} // namespace rollcall
