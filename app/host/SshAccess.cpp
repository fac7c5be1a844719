// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "host/SshAccess.h"

#include "host/SshCollection.h"

#include <algorithm>

namespace rollcall {

SshAccess::SshAccess(Clock &clock, IsAgreed isAgreed, Options options)
    : m_clock(clock), m_isAgreed(std::move(isAgreed)), m_options(std::move(options))
{}

SshAccess::SshAccess(Clock &clock, IsAgreed isAgreed) : SshAccess(clock, std::move(isAgreed), Options()) {}

std::unique_ptr<HostCollection> SshAccess::collect(const HostMachine &machine, const QStringList &names)
{
    std::vector<HostCommand> commands = hostCommands(machine);
    if (!names.isEmpty()) {
        std::ranges::copy(tailCommands(machine), std::back_inserter(commands));
        std::ranges::copy(inspectionCommands(machine), std::back_inserter(commands));
        std::erase_if(commands, [&names](const HostCommand &command) { return !names.contains(command.name); });
    }
    for (const HostCommand &former : formerCommands(machine)) {
        const auto present = std::ranges::find(commands, former.name, &HostCommand::name);
        if (present != commands.end() && !m_isAgreed(machine, *present) && m_isAgreed(machine, former))
            *present = former;
    }
    return std::make_unique<SshCollection>(*this, machine, std::move(commands));
}

void SshAccess::enter(SshCollection *collection)
{
    m_waiting.push_back(collection);
    launchWaiting();
}

void SshAccess::leave(SshCollection *collection)
{
    std::erase(m_waiting, collection);
    if (std::erase(m_connected, collection) > 0)
        launchWaiting();
}

void SshAccess::launchWaiting()
{
    const auto isFree = [this](const SshCollection *waiting) {
        const auto same = std::count_if(m_connected.begin(), m_connected.end(), [waiting](const SshCollection *other) {
            return other->machine().login == waiting->machine().login;
        });
        return same < m_options.mostOfOneMachine && m_connected.size() < static_cast<std::size_t>(m_options.most);
    };
    for (auto next = m_waiting.begin(); next != m_waiting.end();) {
        if (!isFree(*next)) {
            ++next;
            continue;
        }
        SshCollection *collection = *next;
        next = m_waiting.erase(next);
        m_connected.push_back(collection);
        collection->launch(); // only starts a process, so it does not come back here
    }
}

} // namespace rollcall
