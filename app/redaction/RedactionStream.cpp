// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/RedactionStream.h"

#include "redaction/BinaryFormat.h"
#include "redaction/Identities.h"
#include "redaction/JsonLayers.h"
#include "redaction/Redaction.h"
#include "redaction/ServerNames.h"
#include "redaction/TerminalSequences.h"

#include <QHashFunctions>
#include <algorithm>
#include <array>
#include <optional>

namespace rollcall {

namespace {

/// Text is redacted in blocks of this size, however it arrives, so that the result does not depend on the chunks.
constexpr qsizetype BlockSize = qsizetype{256} * 1024;
/// The end of a block is only looked at, and redacted with the next one: what begins before it is complete in it.
constexpr qsizetype Ahead = qsizetype{32} * 1024;

/// So much of the text before is kept, for what is decided by the text around it.
constexpr qsizetype Behind = 1024;

/// Where a block may end: after a line if there is one.
qsizetype endOfPart(QByteArrayView text, qsizetype from)
{
    const qsizetype end = text.size() - Ahead;
    const qsizetype line = text.first(end).lastIndexOf('\n');
    return line > from ? line + 1 : end;
}

/// Caches the marks and pseudonyms of one block. Logs repeat their values, and each costs a digest or a lock.
class Replacements
{
public:
    Replacements(const Redaction &redaction, Pseudonyms *pseudonyms) : m_redaction(redaction), m_pseudonyms(pseudonyms)
    {}

    /// The pseudonym of that kind, or without a kind the mark. The value must outlive this object.
    const QByteArray &of(QByteArrayView value, std::optional<Pseudonyms::Kind> kind = {})
    {
        Entry &entry = m_entries[qHash(value) % m_entries.size()];
        if (entry.replacement.isNull() || entry.value != value || entry.kind != kind)
            entry = {value, kind, kind ? m_pseudonyms->of(*kind, value) : m_redaction.mark(value)};
        return entry.replacement;
    }

private:
    struct Entry
    {
        QByteArrayView value;
        std::optional<Pseudonyms::Kind> kind;
        QByteArray replacement;
    };

    const Redaction &m_redaction;
    Pseudonyms *m_pseudonyms;
    std::array<Entry, 256> m_entries;
};

} // namespace

QString redactionModeName(RedactionMode mode)
{
    return QString::fromLatin1(mode == RedactionMode::Secrets  ? "secrets"
                               : mode == RedactionMode::People ? "people"
                                                               : "identities");
}

std::optional<RedactionMode> redactionModeNamed(const QString &name)
{
    for (const RedactionMode mode : {RedactionMode::Secrets, RedactionMode::People, RedactionMode::Identities}) {
        if (redactionModeName(mode) == name)
            return mode;
    }
    return std::nullopt;
}

struct RedactionStream::Private
{
    const Redaction &redaction;
    Pseudonyms *pseudonyms;
    RedactionCounts counts;
    TextSource source;
    SecretScan scan;
    QByteArray block;
    qsizetype done = 0;              ///< size of the part that was returned before
    qsizetype plainSize = 0;         ///< of the part that is free of terminal sequences
    std::optional<bool> isOfBytes;   ///< binary: only known secrets are hidden
    std::vector<HiddenRange> ranges; ///< of the current block; a member to reuse its memory

    QByteArray removeSequences(bool isLast);
    void redactBlock(bool isLast, QByteArray &out);
    void count(HiddenBy by);
};

/// Takes the end off the block that cannot be decided yet, and returns it.
QByteArray RedactionStream::Private::removeSequences(bool isLast)
{
    if (!isOfBytes)
        isOfBytes = binaryFormatOf(block) != BinaryFormat::None;
    if (*isOfBytes)
        return {};
    const QByteArrayView fresh = QByteArrayView(block).sliced(plainSize);
    qsizetype end = fresh.size();
    const std::optional<QByteArray> plain =
        isLast ? withoutTerminalSequences(fresh) : withoutTerminalSequences(fresh, end);
    QByteArray rest = fresh.sliced(end).toByteArray();
    block.truncate(plainSize + (plain ? 0 : end));
    if (plain)
        block += *plain;
    return rest;
}

void RedactionStream::Private::redactBlock(bool isLast, QByteArray &out)
{
    const QByteArrayView text = block;
    ranges.clear();
    const std::shared_ptr<const LearntNames> names = pseudonyms != nullptr ? pseudonyms->names() : nullptr;
    scan.setNames(names.get());
    const qsizetype limit = isLast ? text.size() : endOfPart(text, done);
    if (isOfBytes == true)
        scan.skipTo(limit);
    else
        scan.run(text, limit, isLast, ranges);
    const auto endOfFound = [this] {
        qsizetype last = scan.at();
        for (const HiddenRange &range : ranges)
            last = std::max(last, range.end);
        return last;
    };
    if (const qsizetype hidden = endOfFound(); hidden > scan.at()) // it may contain the name of the next secret
        scan.run(text, hidden, isLast, ranges);
    qsizetype end = isLast ? text.size() : endOfFound();
    for (HiddenRange known : redaction.findKnown(text.sliced(done))) {
        known.begin += done;
        known.end += done;
        if (known.begin >= end)
            break;
        end = std::max(end, known.end);
        ranges.push_back(known);
    }
    scan.skipTo(end);
    if (names && names->keepsServers())
        dropServers(text, source, *names, ranges);
    sortAndJoin(ranges);

    if (out.isEmpty())
        out.reserve(text.size());
    Replacements replacements(redaction, pseudonyms);
    qsizetype at = done;
    for (const HiddenRange &range : ranges) {
        if (range.end <= at)
            continue;
        const qsizetype begin = std::max(at, range.begin);
        out += text.sliced(at, begin - at);
        if (range.by == HiddenBy::Identity) {
            out += replacements.of(text.sliced(begin, range.end - begin), range.kind);
            count(range.by);
        } else if (!range.isRest) {
            out += range.quote;
            out += replacements.of(text.sliced(begin, range.end - begin));
            out += range.quote;
            count(range.by);
        }
        at = range.end;
    }
    out += text.sliced(at, end - at);

    const qsizetype old = std::max<qsizetype>(0, end - Behind);
    block.remove(0, old);
    scan.move(old);
    done = end - old;
}

void RedactionStream::Private::count(HiddenBy by)
{
    switch (by) {
    case HiddenBy::Known:
        ++counts.known;
        break;
    case HiddenBy::Name:
        ++counts.named;
        break;
    case HiddenBy::Pattern:
        ++counts.patterns;
        break;
    case HiddenBy::Identity:
        ++counts.identities;
        break;
    }
}

RedactionStream::RedactionStream(const Redaction &redaction, Pseudonyms *pseudonyms, TextSource source)
    : d(new Private{redaction, pseudonyms, {}, source, SecretScan(source), {}, 0, 0, {}, {}})
{}

RedactionStream::~RedactionStream() = default;

QByteArray RedactionStream::take(QByteArrayView chunk)
{
    QByteArray out;
    while (!chunk.isEmpty()) {
        const qsizetype size = std::min(chunk.size(), BlockSize - d->block.size());
        d->block += chunk.first(size);
        chunk = chunk.sliced(size);
        if (d->block.size() < BlockSize)
            break;
        const QByteArray rest = d->removeSequences(false);
        if (d->block.size() > BlockSize / 2)
            d->redactBlock(false, out);
        d->plainSize = d->block.size();
        d->block += rest;
    }
    return out;
}

QByteArray RedactionStream::finish()
{
    QByteArray out;
    d->removeSequences(true);
    const QByteArray original = d->block;
    const bool isWhole = d->done == 0; // only then is it known whether the text is JSON
    if (isWhole)
        d->block = withEscapedLineBreaks(original);
    d->redactBlock(true, out);
    return isWhole && d->counts.total() == 0 ? original : out;
}

const RedactionCounts &RedactionStream::counts() const
{
    return d->counts;
}

} // namespace rollcall
