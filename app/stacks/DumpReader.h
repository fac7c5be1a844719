// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "stacks/StackDump.h"
#include <string>
#include <string_view>
#include <unordered_map>

namespace rollcall {

/// Reads Go's dumps (`debug=1`, `debug=2`, a crash) and Java's thread dumps, also cut off or among other lines. Of
/// several dumps, the last one counts. Accepts any bytes in any pieces, in linear time and bounded memory.
class DumpReader
{
public:
    static constexpr std::size_t MostGroups = 10'000;
    static constexpr std::size_t MostStackBytes = 16'000'000; ///< of all different stacks
    static constexpr int MostFrames = 128;
    static constexpr std::size_t LongestLine = 8192;

    using Line = std::string_view;

    void take(QByteArrayView piece);
    void takeLine(Line line);
    bool isInStack() const { return m_form != Form::None; }
    StackDump finish();
    /// After finish(): the lines came newest first, so the result means nothing.
    bool isReversed() const { return m_order < 0; }

private:
    enum class Form { None, Counted, Goroutine, Thread, Listed, Deadlock };
    struct Tally
    {
        int count = 0;
        int minutes = -1;
        int longWaiters = 0;
        std::string state;
        std::string sources; ///< one line for each function
        int lead = 0;        ///< of `state` in a majority vote
    };

    bool takeFrame(Line line);
    void takeSource(Line source);
    bool takeGoHeader(Line line);
    bool takeJavaLine(Line line);
    void takeMarker(Line line);
    void separateAppendedDump();
    void open(Form form, int count);
    void close();

    StackDump m_dump;
    std::unordered_map<std::string, Tally> m_tallies; ///< by functions, one in each line
    std::size_t m_bytes = 0;
    int m_announced = 0;      ///< by the first line of `debug=1`
    bool m_isNextNew = false; ///< the next stack begins another dump
    bool m_isSameCrash = false;
    bool m_hasMain = false;    ///< goroutine 1 was read
    std::string m_writerStack; ///< the last stack, if its goroutine was writing a dump
    bool m_isLeakProfile = false;
    bool m_isAfterLooseFrame = false;
    bool m_hasCreators = false;
    bool m_awaitsEnd = false; ///< of a stack or a dump whose last line is known
    qint64 m_order = 0;       ///< signs of the right order, less those of the reverse
    std::string m_rest;       ///< an unfinished line

    // The stack being read.
    Form m_form = Form::None;
    Tally m_one;
    std::string m_stack;
    std::string m_runtimeFrame; ///< stands for a stack that has no other
    int m_frames = 0;
    bool m_lacksSource = false; ///< the last line of `m_stack` has none yet
    bool m_isAfterCall = false; ///< Go prints its file next
    int m_strayLines = 0;
};

} // namespace rollcall
