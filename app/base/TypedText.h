// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

// The one reader for text that people save or paste. Editors and shells on Windows add a byte order mark or write
// UTF-16; chats, wikis and word processors swap spaces and quotes for characters that look the same.

namespace rollcall {

/// The same characters in UTF-8, without a byte order mark. Only such a mark tells of another encoding. What cannot be
/// decoded is left as it is. For formats in which every character counts.
QByteArray asUtf8(const QByteArray &bytes);
/// Whether asUtf8() gives text; a line that begins with `#` may be in any encoding. If not, tell the user `NotUtf8`.
bool isReadableText(const QByteArray &bytes);
inline constexpr QLatin1StringView NotUtf8{"it is not UTF-8 text; if it is text, save it as UTF-8"};

/// Pasted text as if it had been typed: lines end in `\n`, every kind of space is a plain one, and invisible characters
/// are gone. Tabs, indentation and the number of lines stay.
QString typedText(QStringView pasted);
/// The same for the content of a file, as asUtf8() reads it. A byte that is not UTF-8 becomes U+FFFD.
QString typedFileText(const QByteArray &bytes);
/// typedText() without the white space around it, for a single value.
QString typedValue(QStringView pasted);

/// Names the first character of `text` that is easily overlooked or mistaken for an ASCII one, such as `a typographic
/// quote (U+201C)`. Empty if there is none.
QString overlookedCharacter(QStringView text);

/// `~` and `~/…` lead to the home folder, as in a shell. Any other path is returned as it is.
QString expandHome(const QString &path);

} // namespace rollcall
