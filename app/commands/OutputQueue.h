// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <memory>

namespace rollcall {

class Interrupt;

/// Writes to a descriptor on a thread of its own, so that a reader that does not read holds nobody up. A terminal can
/// block any write, and O_NONBLOCK would also apply to the shell that shares it. Thread-safe.
class OutputQueue
{
public:
    /// Beyond this many waiting bytes, the oldest writes are dropped.
    static constexpr qsizetype MostBytes = qsizetype{4} << 20;

    /// `notes`: the descriptor on which to say what was dropped.
    OutputQueue(int descriptor, int notes);
    /// Does not wait for what is left.
    ~OutputQueue();
    OutputQueue(const OutputQueue &) = delete;
    OutputQueue &operator=(const OutputQueue &) = delete;

    /// Waits for a moment if the reader has kept up so far, so that errors show at once and two streams stay in order.
    void add(const QByteArray &bytes);
    /// Waits until all is written, but only briefly after `interrupt`, which may be null. The rest then counts as lost.
    void flush(const Interrupt *interrupt);
    /// The errno of the write that failed, after which nothing is written; 0 if none did.
    int failure() const;
    /// Whether at least one write was completed.
    bool hasWritten() const;

private:
    struct Backlog;
    std::shared_ptr<Backlog> m_backlog; ///< shared with the thread, which may block until the program ends
};

} // namespace rollcall
