// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "secrets/TypedSecret.h"

#include "base/TypedText.h"
#include "secrets/SecretText.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Without what is copied along from a curl command, a header or a configuration file.
QStringView bareToken(QStringView text)
{
    static constexpr QStringView Quotes = u"\"'`‘’‚“”„«»";
    for (qsizetype before = -1; before != text.size();) {
        before = text.size();
        text = text.trimmed();
        if (text.size() >= 2 && Quotes.contains(text.front()) && Quotes.contains(text.back()))
            text = text.sliced(1).chopped(1);
        for (const QLatin1StringView prefix :
             {"Authorization:"_L1, "Private-Token:"_L1, "Token: "_L1, "export "_L1, "Bearer "_L1, "Bearer\t"_L1}) {
            if (text.startsWith(prefix, Qt::CaseInsensitive))
                text = text.sliced(prefix.size());
        }
        // A line of an environment file.
        const qsizetype equals = text.indexOf(u'=');
        if (equals > 0 && equals + 2 < text.size() && text.first(equals).endsWith(u"TOKEN"))
            text = text.sliced(equals + 1);
    }
    return text;
}

QByteArray withoutWrapping(const QByteArray &saved, SecretUse use)
{
    if (use == SecretUse::Token)
        return bareToken(typedFileText(saved)).toUtf8();
    QByteArray bytes = asUtf8(saved);
    if (use == SecretUse::Header)
        return bytes.isValidUtf8() ? QString::fromUtf8(bytes).trimmed().toUtf8() : bytes.trimmed();
    while (bytes.endsWith('\n') || bytes.endsWith('\r'))
        bytes.chop(1);
    return bytes;
}

} // namespace

Result<Secret> typedSecret(const Secret &saved, SecretUse use, const QString &place)
{
    if (use == SecretUse::Key)
        return saved;
    Secret secret(withoutWrapping(saved.reveal(), use));
    const QByteArray &bytes = secret.reveal();
    if (bytes.isEmpty())
        return Error{u"secret.empty"_s, SecretText::tr("%1 holds only white space or quotes").arg(place)};
    if (use == SecretUse::Password)
        return secret;
    if (bytes.contains('\n') || bytes.contains('\r'))
        return Error{u"secret.multiline"_s,
                     SecretText::tr("%1 has several lines; it must hold the secret alone").arg(place)};
    if (bytes.contains('\0'))
        return Error{u"secret.control_character"_s,
                     SecretText::tr("%1 is not UTF-8 text; save it as UTF-8").arg(place)};
    const auto isControl = [use](uchar c) { return use == SecretUse::Token && (c < 0x20 || c == 0x7f); };
    if (std::ranges::any_of(bytes, isControl))
        return Error{u"secret.control_character"_s,
                     SecretText::tr("%1 contains a control character; copy the secret again").arg(place)};
    if (use == SecretUse::Token && std::ranges::any_of(bytes, [](uchar c) { return c >= 0x80; })) {
        const QString character = overlookedCharacter(QString::fromUtf8(bytes));
        return Error{u"secret.non_ascii"_s,
                     SecretText::tr("%1 contains %2; copy the token again")
                         .arg(place, character.isEmpty() ? SecretText::tr("a character outside ASCII") : character)};
    }
    return secret;
}

} // namespace rollcall
