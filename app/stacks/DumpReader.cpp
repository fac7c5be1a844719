// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "stacks/DumpReader.h"
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

using View = std::string_view;
constexpr std::size_t Nowhere = View::npos;
constexpr int MostCounted = 1'000'000'000; ///< a dump can claim any number

bool holds(View text, View part)
{
    return text.find(part) != Nowhere;
}

bool isDigit(char letter)
{
    return letter >= '0' && letter <= '9';
}

bool isBlank(char letter)
{
    return letter == ' ' || letter == '\t' || letter == '\r' || letter == '\n';
}

/// Empty if the mark is missing.
View after(View text, View mark)
{
    const std::size_t at = text.find(mark);
    return at == Nowhere ? View() : text.substr(at + mark.size());
}

View lastWord(View text)
{
    std::size_t from = text.size();
    while (from > 0 && !isBlank(text[from - 1]))
        --from;
    return text.substr(from);
}

/// The same where syslog may have escaped the tabs.
View lastField(View text)
{
    constexpr View SyslogTab = "#011";
    const View word = lastWord(text);
    const std::size_t tab = word.rfind(SyslogTab);
    return tab == Nowhere ? word : word.substr(tab + SyslogTab.size());
}

int leadingNumber(View text)
{
    int number = 0;
    for (std::size_t i = 0; i < std::min<std::size_t>(text.size(), 9) && isDigit(text[i]); ++i)
        number = number * 10 + (text[i] - '0');
    return number;
}

QString decoded(View text)
{
    return QString::fromUtf8(text.data(), qsizetype(text.size()));
}

// Frames are found without looking at the start of the line, where a log may have put anything.

/// `#  0x46aa6e  os/signal.loop+0x2e  signal.go:23`
View countedFrame(View line)
{
    const std::size_t end = line.find("+0x");
    if (end == Nowhere || line.find('#') > end)
        return {};
    return lastField(line.substr(0, end));
}

/// Where the arguments begin. A pager ends the lines that it cuts with `>`.
std::size_t argumentsIn(View line)
{
    return line.ends_with(')') || line.ends_with('>') || line.ends_with(")\"") ? line.rfind('(') : Nowhere;
}

/// `net.(*conn).Read(0xc000012345, {0x1, 0x2})`
View goroutineFrame(View line)
{
    const std::size_t end = line.ends_with('"') ? Nowhere : argumentsIn(line);
    return end == Nowhere || !holds(")0{._", line.substr(end + 1, 1)) ? View() : lastWord(line.substr(0, end));
}

/// `at java.base@17/java.lang.Thread.run(Thread.java:840)`. `Thread.dump_to_file` may leave out the first word.
View threadFrame(View line, View firstWord)
{
    const std::size_t end = argumentsIn(line);
    const View call = line.substr(0, end == Nowhere ? 0 : end);
    const View name = lastWord(call);
    if (!call.substr(0, call.size() - name.size()).ends_with(firstWord) || holds(name, "$$Lambda") ||
        holds(name, "/0x"))
        return {};
    return name.substr(name.find_last_of("/\"") + 1);
}

/// The file with its folder, and the line. The rest of the path tells only where the program was built.
View goSourceIn(View line)
{
    const std::size_t suffix = line.rfind(".go:");
    if (suffix == Nowhere)
        return {};
    const View path = lastField(line.substr(0, line.find_first_not_of("0123456789", suffix + 4)));
    const std::size_t file = path.rfind('/');
    return file == Nowhere || file == 0 ? path : path.substr(path.rfind('/', file - 1) + 1);
}

View javaSourceIn(View line)
{
    const View inside = line.substr(line.rfind('(') + 1);
    const View source = inside.substr(0, inside.find(')'));
    return holds(source, ":") ? source.substr(source.rfind('/') + 1) : View();
}

View threadStateIn(View text)
{
    for (const View state : {"RUNNABLE", "BLOCKED", "TIMED_WAITING", "WAITING"}) {
        if (holds(text, state))
            return state;
    }
    return {};
}

/// `#21 "name" virtual`, as `Thread.dump_to_file` begins a thread in text; or its id in JSON.
bool beginsListedThread(View line)
{
    const View id = lastWord(line.substr(0, line.find(" \"")));
    return (id.starts_with('#') && leadingNumber(id.substr(1)) > 0 && holds(line, " \"")) ||
           (holds(line, "\"tid\":") && !holds(line, ","));
}

} // namespace

void DumpReader::take(QByteArrayView piece)
{
    View text(piece.data(), std::size_t(piece.size()));
    while (!text.empty()) {
        const std::size_t end = text.find('\n');
        const View line = text.substr(0, std::min(end, LongestLine - m_rest.size()));
        if (end == Nowhere) {
            m_rest += line;
            return;
        }
        takeLine(m_rest.empty() ? line : View(m_rest += line));
        m_rest.clear();
        text.remove_prefix(end + 1);
    }
}

void DumpReader::takeLine(Line line)
{
    constexpr int MostStrayLines = 12;
    if (line.size() >= LongestLine)
        return;
    while (!line.empty() && isBlank(line.back()))
        line.remove_suffix(1);
    if (line.empty())
        return;
    const bool isGo = m_form == Form::Goroutine;
    m_isAfterCall = m_isAfterCall && (isGo || !(holds(line, ".go:") || line.ends_with('>')));
    if (isGo && m_lacksSource)
        takeSource(goSourceIn(line));
    if (isGo && holds(line, ".go:") && (line.starts_with('\t') || holds(line, " +0x"))) {
        if (m_frames == 0 && m_strayLines == 0 && !m_isAfterCall)
            --m_order;
        m_dump.isPartial |= !std::exchange(m_isAfterCall, false);
    } else if (takeFrame(line)) {
        m_strayLines = 0;
    } else if (isGo && holds(line, "created by ")) {
        m_order += m_frames > 0 ? 1 : 0;
        m_hasCreators = true;
        m_awaitsEnd = false;
        close();
        m_isAfterCall = true;
    } else if (!takeGoHeader(line) && !takeJavaLine(line)) {
        // A pager has cut a function's name, or PowerShell has printed only the start of an answer.
        if (line.starts_with("RawContent") ||
            (isInStack() && line.ends_with('>') && !holds(line, "<") && !std::exchange(m_isAfterCall, false)))
            m_dump.isPartial = true;
        // The first line of this stack is missing, as after `tail`.
        m_dump.isPartial |= !isInStack() && (line.starts_with("created by ") ||
                                             (m_dump.total == 0 && holds(line, ".go:") && holds(line, "+0x")));
        takeMarker(line);
        if (m_form != Form::None && ++m_strayLines > MostStrayLines)
            close();
    }
}

bool DumpReader::takeFrame(Line line)
{
    if (m_form == Form::None)
        return false;
    const View name = m_form == Form::Counted     ? countedFrame(line)
                      : m_form == Form::Goroutine ? goroutineFrame(line)
                                                  : threadFrame(line, m_form == Form::Listed ? "" : "at ");
    m_isAfterCall |= m_form == Form::Goroutine && !name.empty();
    if (!holds(name, "."))
        return false;
    if (m_dump.isJava && name.starts_with("java.lang.") && name.ends_with("Thread.run"))
        m_order += m_frames > 0 ? 1 : -1;
    if (m_form == Form::Deadlock) {
        if (m_dump.deadlockFunction.isEmpty() && !isStandardFunction(decoded(name), true))
            m_dump.deadlockFunction = decoded(name);
    } else if (name.starts_with("runtime.")) { // each form shows different ones
        if (name != "runtime.goexit")
            m_runtimeFrame = name;
    } else if (m_frames < MostFrames) {
        ++m_frames;
        m_stack.append(name).push_back('\n');
        m_lacksSource = true;
        if (m_form != Form::Goroutine)
            takeSource(m_dump.isJava ? javaSourceIn(line) : goSourceIn(line));
    }
    return true;
}

void DumpReader::takeSource(Line source)
{
    constexpr std::size_t Longest = 120;
    if (std::exchange(m_lacksSource, false))
        m_one.sources.append(source.substr(0, Longest)).push_back('\n');
}

/// `13 @ 0x48e36e`, or `goroutine 17 [chan receive, 5 minutes, locked to thread]:`
bool DumpReader::takeGoHeader(Line line)
{
    if (const View head = line.ends_with(':') ? after(line, "goroutine ") : View();
        holds(head, " [") && isDigit(head.front())) {
        if (head.front() == '0') { // a thread's own stack
            close();
            return true;
        }
        const bool isMain = head.starts_with("1 ");
        if (isMain)
            separateAppendedDump();
        open(Form::Goroutine, 1);
        m_hasMain = m_hasMain || isMain;
        m_hasCreators &= !m_awaitsEnd; // the goroutine before had none, so the last need not either
        m_awaitsEnd = m_hasCreators && !isMain;
        View notes = after(head, " [");
        notes = notes.substr(0, std::min(notes.find(']'), notes.find(" labels:")));
        m_one.state = notes.substr(0, notes.find(','));
        m_one.minutes = holds(notes, " minutes") ? leadingNumber(after(notes, ", ")) : 0;
        return true;
    }
    const std::size_t at = line.find(" @ 0x");
    const View count = at == Nowhere ? View() : lastWord(line.substr(0, at));
    // Go's other profiles look alike, but have more numbers or another first line.
    if (count.empty() || !std::ranges::all_of(count, isDigit) || m_announced < 0 ||
        (m_announced == 0 && count.size() != at))
        return false;
    open(Form::Counted, leadingNumber(count));
    m_one.state = m_isLeakProfile ? "leaked" : "";
    return true;
}

bool DumpReader::takeJavaLine(Line line)
{
    constexpr qsizetype MostNames = 20;
    // In reverse, frames stand outside any thread, and its state follows them.
    const bool wasAfterFrame = !isInStack() && std::exchange(m_isAfterLooseFrame, !threadFrame(line, "at ").empty());
    if (const View quoted = after(line, "\""); m_form == Form::Deadlock && quoted.ends_with("\":")) {
        const QString name = decoded(quoted.substr(0, quoted.size() - 2));
        if (m_dump.deadlocked.size() < MostNames && !m_dump.deadlocked.contains(name))
            m_dump.deadlocked.append(name);
        m_strayLines = 0;
    } else if (holds(quoted, " nid=") || holds(line, "JNI global ref")) {
        m_awaitsEnd &= !quoted.empty();
        close(); // the JVM's own threads have no state, and do not count
    } else if (holds(line, "Threads class SMR info")) {
        m_awaitsEnd = true;
    } else if (beginsListedThread(line)) {
        const bool isMain = quoted.starts_with("main\"");
        m_isNextNew |= isMain && m_hasMain;
        open(Form::Listed, 1);
        m_hasMain |= isMain;
        m_one.state = threadStateIn(after(quoted, "\""));
    } else if (m_form == Form::Listed && quoted.starts_with("state\":")) {
        m_one.state = threadStateIn(quoted);
    } else if (const View state = after(line, "java.lang.Thread.State: "); !state.empty()) {
        m_order += wasAfterFrame ? -1 : 0;
        if (m_form != Form::Thread || m_frames > 0 || m_strayLines > 0)
            open(Form::Thread, 1);
        m_one.state = state.substr(0, state.find(' '));
    } else if (const View jmxState = threadStateIn(after(quoted, " Id=")); !jmxState.empty()) {
        open(Form::Thread, 1);
        m_one.state = jmxState;
    } else if (holds(line, "Java-level deadlock")) {
        open(Form::Deadlock, 0);
    } else {
        return false;
    }
    return true;
}

/// Notices the first line of a dump.
void DumpReader::takeMarker(Line line)
{
    // With GOTRACEBACK=crash, each thread repeats the signal after this line.
    m_isSameCrash = m_isSameCrash || lastWord(line) == "-----";
    const View total = after(line, " profile: total ");
    if (total.empty() && !holds(line, "Full thread dump") && !holds(line, "panic: ") && !holds(line, "fatal error: ") &&
        (!holds(line, " sigcode=") || std::exchange(m_isSameCrash, false)))
        return;
    if (m_form == Form::Counted && m_frames == 0 && m_announced == 0)
        --m_order;
    close();
    m_isNextNew = true;
    m_isLeakProfile = holds(line, "goroutineleak");
    m_announced = total.empty() ? 0 : holds(line, "goroutine") ? leadingNumber(total) : -1;
}

/// `debug=2` has no first line. It begins with the goroutine that writes it, and goroutine 1 follows.
void DumpReader::separateAppendedDump()
{
    close();
    if (!m_hasMain || m_isNextNew || m_writerStack.empty())
        return;
    std::string writer = std::exchange(m_writerStack, {});
    m_isNextNew = true;
    open(Form::Goroutine, 1);
    m_one.state = "running";
    m_one.minutes = 0;
    m_stack = std::move(writer);
}

void DumpReader::open(Form form, int count)
{
    close();
    m_dump.isPartial &= !m_isNextNew;
    if (std::exchange(m_isNextNew, false) && m_dump.total > 0) {
        const int earlier = std::min(m_dump.earlierDumps + 1, MostCounted);
        m_dump = {};
        m_dump.earlierDumps = earlier;
        m_tallies = decltype(m_tallies)();
        m_bytes = 0;
        m_hasMain = m_hasCreators = false;
    }
    m_form = form;
    m_dump.isJava = form >= Form::Thread;
    m_one.count = std::min(count, MostCounted - m_dump.total);
}

void DumpReader::close()
{
    constexpr std::size_t LongestState = 60;
    if (m_one.count > 0) {
        if (m_stack.empty())
            m_stack = m_runtimeFrame;
        if (holds(m_one.state, "leaked")) // apart from those with the same stack that can still wake up
            m_stack += '\n';
        if ((m_tallies.size() >= MostGroups || m_bytes >= MostStackBytes) && !m_tallies.contains(m_stack)) {
            m_stack.clear();
            m_one.sources.clear();
            m_dump.isPartial = true;
        }
        Tally &tally = m_tallies[m_stack];
        if (tally.count == 0) {
            m_bytes += m_stack.size() + m_one.sources.size();
            tally.sources = std::move(m_one.sources);
        }
        tally.count += m_one.count;
        tally.minutes = std::max(tally.minutes, m_one.minutes);
        tally.longWaiters += m_one.minutes >= 2 ? 1 : 0;
        if (m_one.state.size() > LongestState)
            m_one.state.clear();
        if (tally.lead == 0)
            tally.state = m_one.state;
        tally.lead += tally.state == m_one.state ? 1 : -1;
        m_dump.total += m_one.count;
        m_writerStack = m_one.state == "running" && m_stack.starts_with("runtime/pprof.") ? View(m_stack) : View();
    }
    m_form = Form::None;
    m_one = {};
    m_stack.clear();
    m_runtimeFrame.clear();
    m_frames = m_strayLines = 0;
    m_isAfterCall = m_lacksSource = false;
}

StackDump DumpReader::finish()
{
    const bool endsWithinStack = m_form != Form::None && !m_rest.empty();
    takeLine(m_rest);
    m_dump.isPartial |= endsWithinStack || m_awaitsEnd || m_isAfterCall;
    close();
    if (!m_isNextNew && m_dump.total > 0 && m_announced > m_dump.total) {
        m_tallies[{}].count += m_announced - m_dump.total;
        m_dump.total = m_announced;
        m_dump.isPartial = true;
    }
    for (const auto &[functions, tally] : m_tallies) {
        const QStringList stack = decoded(functions).replace("%2e"_L1, "."_L1).split(u'\n', Qt::SkipEmptyParts);
        const QString state = decoded(tally.state);
        m_dump.groups.push_back({tally.count, stack, productFunctionOf(stack, m_dump.isJava),
                                 &placeKindOf(stack, state, m_dump.isJava), state,
                                 tally.minutes < 0 ? std::nullopt : std::optional(tally.minutes), tally.longWaiters,
                                 decoded(tally.sources).split(u'\n').mid(0, stack.size())});
    }
    std::ranges::sort(m_dump.groups, [](const StackGroup &a, const StackGroup &b) {
        return a.count != b.count ? a.count > b.count : a.stack < b.stack;
    });
    return std::move(m_dump);
}

} // namespace rollcall
