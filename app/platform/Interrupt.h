// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

namespace rollcall {

/// Turns SIGINT, SIGTERM and SIGHUP into a signal of the event loop. Only one instance may exist at a
/// time, because signal handlers are global. Also ignores SIGPIPE from then on, so that write() reports an
/// error if the reader is gone.
class Interrupt final : public QObject
{
    Q_OBJECT

public:
    explicit Interrupt(QObject *parent = nullptr);
    ~Interrupt() override;

    /// Becomes and stays readable once a signal has arrived; for poll().
    int descriptor() const;
    bool isRaised() const;

Q_SIGNALS:
    /// Emitted once, from the event loop.
    void raised();
};

} // namespace rollcall
