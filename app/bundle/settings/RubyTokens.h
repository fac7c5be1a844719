// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QString>
#include <vector>

namespace rollcall {

struct RubyToken
{
    enum class Kind {
        Sign,     ///< a name, number, operator or bracket
        Text,     ///< a string, symbol or label, without quotes and escapes
        Template, ///< a string with `#{…}`
        Code,     ///< a regular expression or a shell command
        Break,    ///< the end of a statement
    };
    Kind kind = Kind::Sign;
    QString text = {};
    int line = 0;
    std::size_t length = 1; ///< of a bracket or block: the number of tokens up to and including its end

    bool is(QStringView sign) const { return kind == Kind::Sign && text == sign; }
};

/// Without comments. `key:` becomes `'key' =>`, and `%w(…)` a list. Errors name a line, but never quote it.
Result<std::vector<RubyToken>> rubyTokens(const QString &text);

} // namespace rollcall
