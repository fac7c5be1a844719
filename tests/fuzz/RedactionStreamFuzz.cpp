// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "fuzz/Fuzzing.h"
#include "fuzz/Limit.h"
#include "redaction/Pseudonyms.h"
#include "redaction/Redaction.h"
#include "redaction/RedactionStream.h"
#include "redaction/TerminalSequences.h"
#include "redaction/UserTextFilter.h"

#include <QJsonDocument>

using namespace rollcall;
using namespace rollcall::fuzz;

namespace {

QByteArray redacted(const Redaction &redaction, Pseudonyms *pseudonyms, const QByteArray &text, qsizetype chunk)
{
    RedactionStream stream(redaction, pseudonyms, TextSource::ServerLog);
    processedBytes += static_cast<std::size_t>(text.size());
    QByteArray out;
    for (qsizetype at = 0; at < text.size(); at += chunk)
        out += stream.take(QByteArrayView(text).sliced(at, std::min(chunk, text.size() - at)));
    out += stream.finish();
    require((stream.counts().total() == 0) == (out == text) || withoutTerminalSequences(text) ||
            text.contains("«hidden:") || text.contains('*'));
    return out;
}

} // namespace

/// The first byte says how the rest is divided. A few inputs are repeated, so that there are several blocks.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    static const Redaction redaction = [] {
        Redaction made(QByteArray(32, 'k'));
        for (const char *secret : {"hunter2hunter2", "correct horse battery", "/+\"<&>=%41\\\\"})
            made.learn(Secret(secret));
        return made;
    }();
    if (size == 0)
        return 0;
    const QByteArray part(reinterpret_cast<const char *>(data + 1), static_cast<qsizetype>(size - 1));
    constexpr qsizetype SeveralBlocks = 600'000;
    // Mutations inherit the first byte. Without the checksum, long inputs would take all the time.
    const bool isLong = data[0] % 16 == 0 && qChecksum(part) % 64 == 0 && !part.isEmpty();
    const QByteArray text = isLong ? part.repeated(SeveralBlocks / part.size() + 1) : part;
    Pseudonyms pseudonyms;
    const QByteArray whole = redacted(redaction, &pseudonyms, text, text.size() + 1);
    require(!whole.contains("hunter2hunter2") && !whole.contains("correct horse battery"));
    require(redacted(redaction, &pseudonyms, text, isLong ? 4001 : 1 + data[0]) == whole);
    const QByteArray secrets = redacted(redaction, nullptr, part, part.size() + 1);
    require(!QJsonDocument::fromJson(part).isObject() || QJsonDocument::fromJson(secrets).isObject());
    const QJsonDocument json = QJsonDocument::fromJson(part);
    UserTextFilter filter(redaction, pseudonyms, data[0] % 4 == 1 ? UserTextScope::Quotations : UserTextScope::Log);
    QByteArray filtered = filter.take(json.isObject() ? json.toJson(QJsonDocument::Compact) : part);
    filtered += filter.finish();
    require(!json.isObject() || QJsonDocument::fromJson(filtered).isObject());
    return 0;
}
