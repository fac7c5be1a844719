// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

namespace rollcall {

class LastLetters;

/// Where a name appears. In plain text, `key=` and `salt:` often have nothing to do with secrets.
enum class NamePlace { Key, Text };

/// Whether a key, header or variable with that name contains a secret: `SmtpPassword`,
/// `api_key`, `Set-Cookie`, `TOKEN2`.
bool namesSecret(QByteArrayView name, NamePlace place = NamePlace::Key);

/// Whether any word in the text is such a name, as in `property name="password"`.
bool mentionsSecret(QByteArrayView text);

/// A name that ends in a lower-case letter needs one of these endings for namesSecret().
const LastLetters &endingsOfSecrets();

} // namespace rollcall
