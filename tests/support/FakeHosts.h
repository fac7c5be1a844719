// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "host/HostAccess.h"

namespace rollcall::test {

/// Hosts that say what the test wants.
class FakeCollection final : public HostCollection
{
public:
    using Say = std::function<void(FakeCollection &, const HostCommand &)>;
    FakeCollection(HostMachine machine, std::vector<HostCommand> commands, Say say)
        : m_machine(std::move(machine)), m_commands(std::move(commands)), m_say(std::move(say))
    {}
    const HostMachine &machine() const override { return m_machine; }
    const std::vector<HostCommand> &commands() const override { return m_commands; }
    void usePassword(const QString &given) override { password = given; }
    void start() override
    {
        QMetaObject::invokeMethod(
            this,
            [this] {
                for (const HostCommand &command : m_commands)
                    m_say(*this, command);
                Q_EMIT finished();
            },
            Qt::QueuedConnection);
    }
    void cancel() override {}

    QString password;

private:
    HostMachine m_machine;
    std::vector<HostCommand> m_commands;
    Say m_say;
};

class FakeAccess final : public HostAccess
{
public:
    std::unique_ptr<HostCollection> collect(const HostMachine &machine, const QStringList &names) override
    {
        asked.append(machine.login);
        std::vector<HostCommand> commands = hostCommands(machine);
        std::erase_if(commands, [&names](const HostCommand &command) { return !names.contains(command.name); });
        return std::make_unique<FakeCollection>(machine, std::move(commands), say);
    }
    FakeCollection::Say say;
    QStringList asked;
};

} // namespace rollcall::test
