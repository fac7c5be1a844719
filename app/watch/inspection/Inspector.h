// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

namespace rollcall {

/// Looks into the problems of a watch, whose child it is. In a single round it waits for lookOnce().
class Inspector : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    /// Looks into the present problems. If it returns true, looked() follows from the event loop.
    virtual bool lookOnce() = 0;
    /// During a single round, which leaves no time at its end if a node does not answer.
    virtual void lookAhead() {}

Q_SIGNALS:
    /// The watch has been told what was found.
    void looked();
};

} // namespace rollcall
