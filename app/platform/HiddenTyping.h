// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <memory>

struct termios;

namespace rollcall {

/// While it exists, the terminal on standard input does not show what is typed. It drops what was typed before.
class HiddenTyping final
{
public:
    HiddenTyping();
    ~HiddenTyping();
    HiddenTyping(const HiddenTyping &) = delete;
    HiddenTyping &operator=(const HiddenTyping &) = delete;

private:
    std::unique_ptr<termios> m_before;
};

} // namespace rollcall
