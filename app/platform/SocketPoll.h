// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <array>
#include <cstdint>
#include <vector>

namespace rollcall {

/// Keeps the HTTP client's sockets in one epoll set, whose descriptor is the only one that the Qt event loop watches.
///
/// Qt's dispatcher passes every QSocketNotifier to poll(2) on each turn of the loop. With a kept connection to each of
/// 10,000 hosts, that alone costs more than the exchanges. A socket stays registered after a request, so that the next
/// one on the same connection needs no system call to register it again.
class SocketPoll
{
public:
    static constexpr std::uint32_t Read = 1;
    static constexpr std::uint32_t Write = 2;
    static constexpr std::uint32_t Fault = 4;

    struct Event
    {
        int socket = -1;
        std::uint32_t what = 0; ///< a combination of Read, Write and Fault
        void *owner = nullptr;
    };

    /// Raises this process's file descriptor limit to the maximum. Each host keeps a connection, so the usual soft
    /// limit of 1,024 is too low for 1,000 hosts.
    static void raiseLimit();

    SocketPoll();
    ~SocketPoll();
    SocketPoll(const SocketPoll &) = delete;
    SocketPoll &operator=(const SocketPoll &) = delete;

    /// Readable when wait() has events. -1 if the system provided none.
    int descriptor() const { return m_descriptor; }

    /// Creates a socket that child processes do not inherit. Returns -1 and sets errno on failure.
    int open(int family, int type, int protocol);
    /// Closes a socket created by open().
    void close(int socket);
    /// Sets the events that `owner` wants for `socket`; 0 for none. Also works with sockets not created by open().
    void want(int socket, std::uint32_t what, void *owner);

    /// Fetches one batch of events without blocking. Level-triggered: unhandled events are reported again.
    int wait();
    const Event &event(int index) const { return m_events[static_cast<std::size_t>(index)]; }

private:
    struct Socket
    {
        std::uint32_t known = 0; ///< the events registered with the kernel
        std::uint32_t wanted = 0;
        bool isOwn = false; ///< created by open(); others may be closed unnoticed, so they never stay registered
        void *owner = nullptr;
    };
    Socket &at(int socket);
    void tell(int socket, Socket &entry, std::uint32_t what) const;

    static constexpr int Batch = 64;
    int m_descriptor = -1;
    std::vector<Socket> m_sockets; ///< indexed by descriptor, which the kernel keeps small
    std::array<Event, Batch> m_events;
};

} // namespace rollcall
