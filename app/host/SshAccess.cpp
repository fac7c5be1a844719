// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "host/SshAccess.h"

#include "host/SshCollection.h"

#include <algorithm>

namespace rollcall {

SshAccess::SshAccess(Clock &clock, IsAgreed isAgreed, Options options)
    : m_clock(clock), m_isAgreed(std::move(isAgreed)), m_options(std::move(options)), m_logins(SshLogins::of(clock))
{
    if (!m_isAgreed)
        m_isAgreed = [](const HostMachine &, const HostCommand &) { return false; };
}

SshAccess::SshAccess(Clock &clock, IsAgreed isAgreed) : SshAccess(clock, std::move(isAgreed), Options()) {}

std::unique_ptr<HostCollection> SshAccess::collect(const HostMachine &machine, const QStringList &names)
{
    std::vector<HostCommand> commands = hostCommands(machine);
    if (!names.isEmpty()) {
        std::ranges::copy(tailCommands(machine), std::back_inserter(commands));
        std::ranges::copy(inspectionCommands(machine), std::back_inserter(commands));
        std::erase_if(commands, [&names](const HostCommand &command) { return !names.contains(command.name); });
    }
    return prepare(machine, std::move(commands));
}

std::unique_ptr<HostCollection> SshAccess::collectFilled(const HostMachine &machine,
                                                         const std::vector<HostCommand> &commands)
{
    return prepare(machine, commands);
}

std::unique_ptr<SshCollection> SshAccess::prepare(const HostMachine &machine, std::vector<HostCommand> commands)
{
    m_routes.emplace(machine.login, machine.jumpHost);
    return std::make_unique<SshCollection>(
        m_clock,
        SshProcess::Options{.route = {.login = machine.login, .jumpHost = machine.jumpHost, .group = this},
                            .program = m_options.program,
                            .extraArguments = m_options.extraArguments},
        m_options.isAskedFor, m_isAgreed, machine, std::move(commands));
}

void SshAccess::retryLogins()
{
    for (const auto &[login, jumpHost] : m_routes)
        m_logins->endPause({.login = login, .jumpHost = jumpHost});
}

} // namespace rollcall
