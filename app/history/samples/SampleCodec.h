// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "history/samples/Series.h"

#include <QByteArray>
#include <span>
#include <vector>

namespace rollcall {

/// One raw value of a series; the series is known from the context. Time is UTC in milliseconds since 1970.
struct RawSample
{
    qint64 at = 0;
    double value = 0;
    bool operator==(const RawSample &) const = default;
};

/// A sample within a batch, with the number of its series in the file.
struct TailSample
{
    qint64 series = 0;
    RawSample sample = {};
    bool operator==(const TailSample &) const = default;
};

/// The storage format of samples. Times are stored as differences of differences. Decimals with up to six digits are
/// stored as integers, all other values keep their bits. Lossless except for rounding in the last bits of a mean.
/// Decoding accepts any bytes: it returns a value or an error (`history.damaged`), with bounded memory.
namespace samplecodec {

QByteArray encodeRaw(std::span<const RawSample> samples);
Result<std::vector<RawSample>> decodeRaw(QByteArrayView bytes);

/// Points of a coarser tier. The means are stored separately.
QByteArray encodeSpans(std::span<const SeriesPoint> points);
Result<std::vector<SeriesPoint>> decodeSpans(QByteArrayView bytes);

/// A chunk of spans in columns, for merging many spans into one value without building points. The buffers
/// are reused for the next chunk. Times and counts are as in SeriesPoint; of the other columns, only those
/// stated below are filled.
struct Spans
{
    /// After an error, the content is meaningless.
    Result<void> read(QByteArrayView bytes);
    std::size_t size() const { return at.size(); }
    SeriesPoint point(std::size_t i) const;
    /// The sum of all samples in span i, times `unit`.
    double total(std::size_t i) const;

    std::vector<qint64> at = {};
    std::vector<qint64> counts = {}; ///< at least 1
    std::vector<qint64> marks = {};  ///< 1: after a gap; 2: after a restart
    bool isWhole = false;            ///< `low` and `range` are filled, in 1/`unit`; else `minimum` and `maximum`
    bool hasSums = false;            ///< `sum` is filled: the total minus count times low; otherwise `mean`
    double unit = 1;
    std::vector<qint64> low = {};
    std::vector<qint64> range = {};
    std::vector<qint64> sum = {};
    std::vector<double> minimum = {};
    std::vector<double> maximum = {};
    std::vector<double> mean = {};
    QByteArray plain = {}; ///< unpacked bytes
    QByteArray means = {};
};

/// A batch for one target, small enough to be written often and folded soon.
QByteArray encodeTail(std::span<const TailSample> samples);
Result<std::vector<TailSample>> decodeTail(QByteArrayView bytes);

} // namespace samplecodec

} // namespace rollcall
