// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/CommandOutput.h"

#include "redaction/QuotedValues.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

QString outputWithoutRows(const QString &output)
{
    static const QRegularExpression row(
        uR"((?:Failing row contains |\bKey \(.*?\)=|\bCOPY \S+, line \d+(?:, column \S+)?: |^LINE \d+: )(?=.))"_s);
    static const QRegularExpression endOfRow(uR"((?:\)(?: [a-z][^()]*)?\.|")$)"_s);
    static const QRegularExpression nextMessage(uR"(^(?:[A-Z]{4,}:  |pg_restore: |psql:|rollcall))"_s);
    QStringList lines = output.split(u'\n');
    bool isInRow = false; // a post may have several lines
    for (QString &line : lines) {
        const QRegularExpressionMatch lead = row.match(line);
        isInRow = isInRow && !line.contains(nextMessage);
        if (isInRow || lead.hasMatch()) {
            const qsizetype kept = isInRow ? 0 : lead.capturedEnd();
            isInRow = !line.contains(endOfRow) && !line.endsWith(u"«hidden»") && (isInRow || !line.startsWith(u"LINE"));
            if (!line.isEmpty())
                line = line.left(kept) + u"«hidden»"_s;
            continue;
        }
        QByteArray bytes = line.toUtf8();
        std::vector<TextRange> values;
        findQuotedValues(bytes, values);
        joinRanges(values);
        for (auto value = values.rbegin(); value != values.rend(); ++value)
            bytes.replace(value->begin, value->end - value->begin, QByteArrayView("«hidden»"));
        if (!values.empty())
            line = QString::fromUtf8(bytes);
    }
    return lines.join(u'\n');
}

QString outputForOthers(const QString &output)
{
    static const QRegularExpression quotation(
        uR"((?m)(?:\b(?:relation|table|index|column|constraint|type|view|function|schema|extension|role|database|)"
        uR"(collation|encoding|parameter|directive|service|unit|slot|at) \\?["'‘“][\w./@:-]+\\?["'’”])"
        uR"(|\\?["'‘“](?:/[\w./@+-]*|«hidden(?::\w{8})?»)\\?["'’”])(*SKIP)(*F))"
        uR"(|(?<![^\s(\[{])\\?["'`‘“].*)"_s);
    return outputWithoutRows(output).replace(quotation, u"«hidden»"_s);
}

} // namespace rollcall
