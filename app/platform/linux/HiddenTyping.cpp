// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/HiddenTyping.h"

#include "platform/Streams.h"

#include <termios.h>

namespace rollcall {

HiddenTyping::HiddenTyping()
{
    termios mode{};
    if (::tcgetattr(streams::In, &mode) != 0)
        return;
    m_before = std::make_unique<termios>(mode);
    mode.c_lflag = (mode.c_lflag & ~tcflag_t{ECHO}) | ECHONL;
    ::tcsetattr(streams::In, TCSAFLUSH, &mode);
}

HiddenTyping::~HiddenTyping()
{
    if (m_before) // half a password must not reach the shell
        ::tcsetattr(streams::In, TCSAFLUSH, m_before.get());
}

} // namespace rollcall
