// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/LocalAddress.h"

#include <QByteArray>
#include <arpa/inet.h>
#include <array>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

namespace rollcall {

QString localAddressTowards(const QString &address)
{
    const QByteArray text = address.toLatin1();
    sockaddr_storage storage{};
    auto *const four = reinterpret_cast<sockaddr_in *>(&storage);
    auto *const six = reinterpret_cast<sockaddr_in6 *>(&storage);
    constexpr in_port_t AnyPort = 9;
    socklen_t size = 0;
    if (::inet_pton(AF_INET, text.constData(), &four->sin_addr) == 1) {
        four->sin_family = AF_INET;
        four->sin_port = htons(AnyPort);
        size = sizeof(sockaddr_in);
    } else if (::inet_pton(AF_INET6, text.constData(), &six->sin6_addr) == 1) {
        six->sin6_family = AF_INET6;
        six->sin6_port = htons(AnyPort);
        size = sizeof(sockaddr_in6);
    } else {
        return {};
    }
    const int socket = ::socket(storage.ss_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (socket < 0)
        return {};
    // Connecting a datagram socket only selects the route.
    auto *const plain = reinterpret_cast<sockaddr *>(&storage);
    const bool isKnown = ::connect(socket, plain, size) == 0 && ::getsockname(socket, plain, &size) == 0;
    ::close(socket);
    if (!isKnown)
        return {};
    const void *own = storage.ss_family == AF_INET ? static_cast<const void *>(&four->sin_addr) : &six->sin6_addr;
    std::array<char, INET6_ADDRSTRLEN> name{};
    return ::inet_ntop(storage.ss_family, own, name.data(), name.size()) ? QString::fromLatin1(name.data()) : QString();
}

} // namespace rollcall
