// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Finding.h"

#include <QByteArray>
#include <QString>
#include <memory>

namespace rollcall {

class Interrupt;
class OutputQueue;

/// Standard output or standard error. Without a queue, everything is written at once unless the reader is gone.
class Output
{
public:
    /// `interrupt`, if given, limits the wait for a reader that does not read: half a second after a
    /// signal, the rest is dropped.
    explicit Output(int descriptor, const Interrupt *interrupt = nullptr);

    /// From now on, write() leaves its bytes to the returned queue.
    std::shared_ptr<OutputQueue> startQueue();
    /// Waits until the queue, if any, is written.
    void flush();

    /// Returns false if the reader is gone. Without a queue, it blocks while the reader is slow.
    bool write(const QByteArray &bytes);
    bool write(const QString &text) { return write(text.toUtf8()); }
    /// Whether the reader of a pipe is gone. Writes nothing.
    bool hasLostReader();
    /// Why something was not written, as an errno; 0 if all was. Also 0 if the reader left after at least one whole
    /// write(): it had seen enough.
    int failure();
    bool isTerminal() const;
    /// Whether this is a terminal with colour support; false with NO_COLOR or a dumb terminal.
    bool hasColour() const { return m_hasColour; }
    /// The text in the colour of the state, if colours are supported.
    QString coloured(State state, const QString &text) const;
    /// The same in the colour of planned work.
    QString blue(const QString &text) const;

private:
    void lose(int reason);
    void askQueue();

    int m_descriptor;
    const Interrupt *m_interrupt;
    std::shared_ptr<OutputQueue> m_queue;
    bool m_hasColour = false;
    bool m_isLost = false;
    bool m_hasWritten = false;
    int m_failure = 0; ///< errno
};

} // namespace rollcall
