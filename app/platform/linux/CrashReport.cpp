// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/CrashReport.h"

#include "base/ProgramVersion.h"

#include <QFile>
#include <QStandardPaths>
#include <array>
#include <atomic>
#include <charconv>
#include <climits>
#include <csignal>
#include <cstdio>
#include <ctime>
#include <dlfcn.h>
#include <execinfo.h>
#include <fcntl.h>
#include <span>
#include <string_view>
#include <sys/stat.h>
#include <unistd.h>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

// The handler cannot allocate, and may run after static destructors.
std::array<char, PATH_MAX> g_path{};
std::array<char, 131072> g_stack{};
std::array<struct sigaction, NSIG> g_previous{};
std::atomic_flag g_isReported;
pid_t g_process = 0;

QString pathOf(QStringView name)
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + u"/rollcall/"_s + name;
}

void put(int file, std::string_view text)
{
    [[maybe_unused]] const ssize_t written = ::write(file, text.data(), text.size());
}

void put(int file, std::string_view prefix, qint64 number, int base = 10)
{
    std::array<char, 24> digits{};
    put(file, prefix);
    put(file, {digits.data(), std::to_chars(digits.begin(), digits.end(), number, base).ptr});
}

void putFrame(int file, const void *address)
{
    Dl_info place{};
    // An address outside all code may be data from an overwritten stack.
    if (::dladdr(address, &place) == 0 || !place.dli_fname)
        return put(file, "  ?\n");
    const std::string_view module = place.dli_fname;
    put(file, "  ");
    put(file, module.substr(module.rfind('/') + 1));
    put(file, "+0x", static_cast<const char *>(address) - static_cast<const char *>(place.dli_fbase), 16);
    put(file, " ");
    put(file, place.dli_sname ? place.dli_sname : "");
    put(file, "\n");
}

void writeReport(int signal)
{
    for (char &letter : g_path) {
        if (letter == '/') {
            letter = '\0';
            ::mkdir(g_path.data(), 0700);
            letter = '/';
        }
    }
    const int file = ::open(g_path.data(), O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600);
    if (file < 0)
        return;
    put(file, "Rollcall ");
    put(file, programVersion());
    put(file, "\nQt ");
    put(file, qVersion());
    put(file, "\nSignal ", signal);
    put(file, "\nUnix time ", std::time(nullptr));
    put(file, "\nStack:\n");
    std::array<void *, 64> frames{};
    for (const void *frame : std::span(frames).first(std::size_t(::backtrace(frames.data(), frames.size()))))
        putFrame(file, frame);
    ::close(file);
    put(STDERR_FILENO, "rollcall: crashed; the report is in ");
    put(STDERR_FILENO, g_path.data());
    put(STDERR_FILENO, "\n");
}

void onCrash(int signal, siginfo_t *cause, void *)
{
    if (::getpid() == g_process && !g_isReported.test_and_set()) {
        ::alarm(10); // dladdr() takes a lock that another thread may never release
        writeReport(signal);
        ::alarm(0);
    }
    // A real fault happens again on return, so a sanitizer or debugger sees the original place.
    ::sigaction(signal, &g_previous[std::size_t(signal)], nullptr);
    if (cause->si_code <= 0)
        ::raise(signal);
}

} // namespace

void CrashReport::install()
{
    qstrncpy(g_path.data(), QFile::encodeName(pathOf(u"crash.txt")).constData(), g_path.size());
    g_process = ::getpid();
    void *frame = nullptr;
    ::backtrace(&frame, 1); // the first call loads the unwinder

    stack_t stack{}; // for a stack overflow of the main thread
    if (::sigaltstack(nullptr, &stack) == 0 && (stack.ss_flags & SS_DISABLE) != 0) {
        stack = {.ss_sp = g_stack.data(), .ss_flags = 0, .ss_size = g_stack.size()};
        ::sigaltstack(&stack, nullptr);
    }
    struct sigaction action = {};
    action.sa_sigaction = onCrash;
    action.sa_flags = SA_SIGINFO | SA_ONSTACK;
    for (const int signal : {SIGSEGV, SIGABRT, SIGBUS, SIGFPE, SIGILL})
        ::sigaction(signal, &action, &g_previous[std::size_t(signal)]);
}

std::optional<CrashReport> CrashReport::takeUnseen()
{
    QFile seen(pathOf(u"crash-seen.txt"));
    if (std::rename(QFile::encodeName(pathOf(u"crash.txt")).constData(),
                    QFile::encodeName(seen.fileName()).constData()) != 0 ||
        !seen.open(QFile::ReadOnly))
        return std::nullopt;
    return CrashReport{seen.fileName(), QString::fromUtf8(seen.read(65536))};
}

} // namespace rollcall
