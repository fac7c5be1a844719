// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QRegularExpression>

namespace rollcall {

/// A label without its access key, whether written as `&File` or, as in Japanese, `ファイル(&F)`.
inline QString withoutMnemonic(QString label)
{
    static const QRegularExpression Mnemonic(QStringLiteral(R"(\(&\w\)|&)"));
    return label.remove(Mnemonic);
}

} // namespace rollcall
