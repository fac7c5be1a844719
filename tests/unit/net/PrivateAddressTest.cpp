// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/PrivateNetwork.h"

#include <gtest/gtest.h>

namespace rollcall {
namespace {

TEST(PrivateAddress, IncludesLoopbackLinkLocalAndVpns)
{
    for (const char *address : {"127.0.0.2", "10.255.0.1", "172.31.255.255", "192.168.1.1", "169.254.0.7", "100.64.0.1",
                                "100.127.255.254", "::1", "fd7a:115c::1", "fe80::1%lo", "::ffff:10.0.0.1"})
        EXPECT_TRUE(isPrivateAddress(QHostAddress(QString::fromLatin1(address)))) << address;
    for (const char *address : {"203.0.113.5", "172.32.0.1", "100.63.255.255", "100.128.0.1", "2001:db8::1",
                                "::ffff:203.0.113.5", "64:ff9b::a00:1", "app1", ""})
        EXPECT_FALSE(isPrivateAddress(QHostAddress(QString::fromLatin1(address)))) << address;
}

} // namespace
} // namespace rollcall
