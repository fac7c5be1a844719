// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/Output.h"

#include "commands/OutputQueue.h"
#include "platform/Interrupt.h"
#include "platform/Streams.h"

#include <algorithm>
#include <cerrno>

namespace rollcall {

using namespace Qt::StringLiterals;

Output::Output(int descriptor, const Interrupt *interrupt) : m_descriptor(descriptor), m_interrupt(interrupt)
{
    m_hasColour = isTerminal() && qEnvironmentVariableIsEmpty("NO_COLOR") && qgetenv("TERM") != QByteArrayView("dumb");
}

bool Output::isTerminal() const
{
    return streams::isTerminal(m_descriptor);
}

std::shared_ptr<OutputQueue> Output::startQueue()
{
    m_queue = std::make_shared<OutputQueue>(m_descriptor, streams::Errors);
    return m_queue;
}

void Output::flush()
{
    if (m_queue)
        m_queue->flush(m_interrupt);
}

void Output::askQueue()
{
    if (const int reason = m_queue ? m_queue->failure() : 0)
        lose(reason);
    m_hasWritten = m_hasWritten || (m_queue && m_queue->hasWritten());
}

bool Output::write(const QByteArray &bytes)
{
    if (m_queue) {
        m_queue->add(bytes);
        askQueue();
        return !m_isLost;
    }
    if (const int reason = m_isLost ? 0 : streams::writeAll(m_descriptor, bytes, m_interrupt))
        lose(reason);
    m_hasWritten = m_hasWritten || (!m_isLost && !bytes.isEmpty());
    return !m_isLost;
}

void Output::lose(int reason)
{
    m_isLost = true;
    m_failure = reason;
}

int Output::failure()
{
    askQueue();
    // Some file systems report a full disk only when a file is closed, and closing any copy of the descriptor counts.
    if (const int reason = m_hasWritten && !m_isLost ? streams::lateError(m_descriptor) : 0)
        lose(reason);
    return m_failure == EPIPE && m_hasWritten ? 0 : m_failure;
}

bool Output::hasLostReader()
{
    askQueue();
    if (streams::isReaderGone(m_descriptor))
        lose(EPIPE);
    return m_isLost;
}

QString Output::coloured(State state, const QString &text) const
{
    if (!m_hasColour)
        return text;
    const auto code = [state] {
        switch (state) {
        case State::Ok:
            return "32"_L1;
        case State::Unknown:
            return "90"_L1;
        case State::Warning:
            return "33"_L1;
        case State::Critical:
            return "1;31"_L1;
        }
        Q_UNREACHABLE();
    }();
    return u"\x1b["_s + code + u'm' + text + u"\x1b[0m"_s;
}

QString Output::blue(const QString &text) const
{
    return m_hasColour ? u"\x1b[94m"_s + text + u"\x1b[0m"_s : text;
}

} // namespace rollcall
