// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>
#include <array>

namespace rollcall {

/// What is known about the fields of logs: resources/redaction/log-fields.json.
struct LogFields
{
    /// Compares names without their case and signs.
    class Names
    {
    public:
        Names(const QByteArrayList &names);
        bool contains(QByteArrayView name) const;

    private:
        std::array<QByteArrayList, 1024> m_byHash;
    };

    Names safe;
    Names safeParameters;
    Names withSpaces;
    QByteArrayList beforeFile;
    QByteArrayList beforeData;
};

const LogFields &logFields();

/// Whether a value says nothing about a person, whatever its field: a flag, a small number, a time, an id, or what
/// the redaction has put there.
bool isImpersonal(QByteArrayView value);

/// Whether it has the form of Mattermost's ids.
bool isMattermostId(QByteArrayView word);

} // namespace rollcall
