// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/TypedSecrets.h"

#include "redaction/Redaction.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QRegularExpression spokenSecret(const QString &value)
{
    return QRegularExpression(
        u"\\b((?:pass(?:word|wort|wd|phrase|code)|kennwort|pwd|token|secret|geheimnis|api[ _-]?key|credentials?)"
        "(?:\\s+(?:for|of|to|on|f\u00fcr|von|auf)\\s+\\S{1,64})?\\s*(?:\\b(?:is|was|are|ist|war|lautet)\\b|[:=])\\s*)"
        "(?!\u00abhidden)"_s +
            value,
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::UseUnicodePropertiesOption);
}

/// Without the digests of the marks, which would differ each time.
QString hiddenIn(const QString &text, const QRegularExpression &spoken)
{
    static const QRegularExpression mark(u"«hidden:\\w{8}»"_s);
    return Redaction().text(text).replace(mark, u"«hidden»"_s).replace(spoken, u"\\1«hidden»"_s);
}

/// With masks for `$NAME`, `${NAME}` and `$(…)`.
QString withoutSubstitutions(QString command)
{
    // Nothing is filled in between single quotes, and `$(echo X)` only repeats what was typed.
    static const QRegularExpression filledIn(
        uR"('[^']*'(*SKIP)(*F)|\\.(*SKIP)(*F)|\$\((?!\s*(?:echo|printf)\b)[^()=']*\)|(?<![\w$])\$(?:\{\w+\}|[A-Z_]\w*))"_s);
    return command.replace(filledIn, u"****"_s);
}

} // namespace

QString withoutTypedSecrets(const QString &text)
{
    static const QRegularExpression spoken =
        spokenSecret(uR"((?!(?:being|expired|invalid|missing|wrong)[.,]?(?!\S))\S+)"_s);
    return hiddenIn(text, spoken);
}

QString noticeWithoutSecrets(const QString &text)
{
    static const QRegularExpression spoken = spokenSecret(uR"((?![\d.,]+%)(?=\S{0,64}[\d#$%&*+=@_])\S+)"_s);
    return hiddenIn(text, spoken);
}

bool mayHoldSecret(const QString &command)
{
    static const QRegularExpression likely(
        // A typed word is piped to a program that reads a password.
        uR"(\b(?:echo|printf)\s+(?!["']?(?:%s\S*\s+"?)?\*{4})[^|;&]+\|[^|;&]*(?:\bsudo\b[^|;&]*?\s-[a-z]*S|passwd\b|--stdin|-stdin\b))"
        uR"(|(?:\bsudo\b[^|;&]*?\s-[a-z]*S|passwd\b)[^|;&]*<<<\s*(?!["']?\*{4}))"
        uR"(|\b(?:mysql|mariadb)[\w-]*\s(?:[^|;&]*\s)?-p(?!["']?\*{4})\S)"
        uR"(|\b(?:pro|ua)\s+attach\s+[^\s"*-])"
        uR"(|\b(?:wso2update|sshpass|mmctl)[^;&|]*\s-p[\s="']*[^\s="'$*])"
        uR"(|(?i:\s--?[\w-]*(?:(?:activation|api|access|secret|license)-?key|pass(?:word|wd)?|pw|token|secret|regcode)[\s=]+["']?[^\s"'*/~.-]))"_s);
    const auto looksSecret = [](const QString &text) { return Redaction().text(text) != text; };
    const QString masked = withoutSubstitutions(command);
    return masked.contains(likely) || (looksSecret(command) && looksSecret(masked));
}

} // namespace rollcall
