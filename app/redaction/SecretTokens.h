// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

namespace rollcall {

inline constexpr qsizetype ShortestToken = 13;

/// The position of a token at the start of a word or after a `_`, `-` or `.` in it; -1: none. Knows the formats of
/// GitLab, GitHub, AWS, Slack and others, and JSON web tokens.
qsizetype tokenIn(QByteArrayView word);

/// Whether a word after `Bearer` or `Basic` is a value, and not the next word of a sentence.
bool isCredential(QByteArrayView word);

/// If `word` and the path behind it (`rest`, starting with a slash) are the address of an incoming webhook, the
/// position in `rest` at which its secret part starts; otherwise -1. For Mattermost, Slack, Discord and Teams.
qsizetype hookSecretIn(QByteArrayView word, QByteArrayView rest);

} // namespace rollcall
