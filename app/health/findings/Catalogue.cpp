// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Entry.h"

namespace rollcall {

namespace {

std::span<const Entry> entriesOf(Family family)
{
    switch (family) {
    case Family::Computer:
        return computerEntries();
    case Family::Nodes:
        return nodeEntries();
    case Family::Components:
        return componentEntries();
    case Family::Membership:
        return membershipEntries();
    case Family::Gossip:
        return gossipEntries();
    case Family::Consistency:
        return consistencyEntries();
    case Family::Proxy:
        return proxyEntries();
    case Family::Certificates:
        return certificateEntries();
    case Family::Access:
        return accessEntries();
    case Family::Answers:
        return answerEntries();
    case Family::Load:
        return loadEntries();
    case Family::Delivery:
        return deliveryEntries();
    case Family::Database:
        return databaseEntries();
    case Family::Jobs:
        return jobEntries();
    case Family::Pods:
        return podEntries();
    case Family::Logs:
        return logEntries();
    case Family::Settings:
        return settingEntries();
    }
    Q_UNREACHABLE();
}

} // namespace

const Entry &entryOf(Code code)
{
    static const std::array<const Entry *, CodeCount> entries = [] {
        std::array<const Entry *, CodeCount> result{};
        for (const Family family : codeFamilies) {
            for (const Entry &entry : entriesOf(family))
                result[static_cast<std::size_t>(entry.code)] = &entry;
        }
        return result;
    }();
    return *entries[static_cast<std::size_t>(code)];
}

} // namespace rollcall
