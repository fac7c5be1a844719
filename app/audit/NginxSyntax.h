// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QRegularExpression>
#include <QString>
#include <QStringList>
#include <vector>

namespace rollcall {

/// An nginx directive, with its block if it has one.
struct NginxDirective
{
    QString name;
    QStringList arguments;
    bool hasBlock = false;
    std::vector<NginxDirective> block;

    /// The first directive with this name in the block, or null.
    const NginxDirective *find(QLatin1StringView wanted) const;
};

/// A parsed nginx configuration with its includes expanded.
struct NginxFile
{
    std::vector<NginxDirective> directives;
    QString version;            ///< of nginx, if the text contains the output of `nginx -v`
    bool lacksIncludes = false; ///< some included files are missing from the text
};

/// Parses a single file or the output of `nginx -T`. Checks the syntax only, not which directives exist. The error is
/// in English and names the line.
Result<NginxFile> readNginx(const QString &text);

/// Compiles an untrusted pattern with a limit on matching effort. An invalid pattern matches nothing.
QRegularExpression boundedExpression(const QString &pattern, QRegularExpression::PatternOptions options = {});

} // namespace rollcall
