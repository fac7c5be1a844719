// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/SourceKind.h"
#include "base/TypedText.h"
#include "bundle/archive/OpenedFiles.h"
#include "logs/LogLine.h"
#include "platform/NamedFile.h"
#include "setup/PastedNodes.h"
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace rollcall {

bool isClusterFile(const QStringList &paths)
{
    if (paths.size() != 1 || isPipe(paths.front()) || isBundleOrLog(paths.front()))
        return false;
    const Result<QByteArray> bytes = NamedFile::readPatiently(paths.front(), 8'000'000);
    // One with comments or in YAML counts too, so that its reader can say what is wrong.
    static const QRegularExpression comments(uR"(^(\s++|(//|#).*+|/\*(?s:.*?)\*/|---)*+)"_s);
    static const QRegularExpression yaml(uR"((?m)^(nodes:|kubernetes:|\[\[nodes))"_s);
    const QString text = bytes ? typedFileText(bytes.value()).remove(comments) : QString();
    // Log collectors also write a key "kubernetes", but no selector.
    const bool namesNodes =
        text.contains("\"nodes\""_L1) || (text.contains("\"kubernetes\""_L1) && text.contains("\"selector\""_L1));
    return (text.startsWith(u'{') ? namesNodes : text.left(4000).contains(yaml)) &&
           LogLine::timeOf(text.left(200).toUtf8()) == 0;
}

bool isBareAddress(const QString &word)
{
    static const QRegularExpression form(uR"(\A([\w.-]+:\d+|\[[[:xdigit:]:.]+\](:\d+)?)\z)"_s);
    return isIpAddress(word) || word.contains(form);
}

} // namespace rollcall
