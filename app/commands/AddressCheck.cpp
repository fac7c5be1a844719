// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/AddressCheck.h"
#include "commands/CheckCommand.h"
#include "commands/SourceKind.h"
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace rollcall {

Result<CommandMaker> AddressCheck::readArguments(CommandArguments &arguments)
{
    Result<CommandMaker> check = CheckCommand::readArguments(arguments);
    const QString &given = arguments.invocation().file;
    if (!check ||
        !(given.startsWith(u"http://", Qt::CaseInsensitive) || given.startsWith(u"https://", Qt::CaseInsensitive) ||
          (isBareAddress(given) && (!QFileInfo::exists(given) || QFileInfo(given).isDir()))))
        return check;
    const std::optional<PastedNode> address = readPastedAddress(given);
    if (!address)
        return usageError(u"check takes an address such as https://chat.example.com or http://app1:8065"_s);
    return MakerOf<AddressCheck>::with({*address, std::move(check).value()});
}

AddressCheck::AddressCheck(Invocation invocation, Wish wish, Terminal terminal)
    : m_invocation(std::move(invocation)), m_wish(std::move(wish)), m_terminal(terminal)
{
    m_invocation.file.clear(); // the URL may contain a password
}

Result<void> AddressCheck::start()
{
    m_end.setSingleShot(true);
    connect(&m_end, &QTimer::timeout, this, &AddressCheck::check);
    m_end.start(3 * m_invocation.timeout.value_or(ClusterFile().timeout));
    m_discovery = std::make_unique<Discovery>(SetupMeans{.clock = m_clock, .http = *m_http});
    connect(m_discovery.get(), &Discovery::changed, this, [this] {
        if (!m_discovery->isBusy())
            m_end.start(0);
    });
    m_discovery->add({m_wish.address});
    return {};
}

void AddressCheck::interrupt()
{
    if (m_check)
        return m_check->interrupt();
    if (!std::exchange(m_discovery, nullptr))
        return;
    m_end.stop();
    complain(m_terminal.errors, u"interrupted while looking for the nodes"_s);
    Q_EMIT finished(ExitUnknown);
}

void AddressCheck::note(const QString &text)
{
    if (!m_invocation.isQuiet)
        complain(m_terminal.errors, text);
}

/// Setup leaves out servers that do not answer, but a check is there to report them.
ClusterFile AddressCheck::chooseServers()
{
    Discovery &found = *m_discovery;
    // If none of the named nodes answers, their addresses may just be unreachable from this computer.
    bool reachesNodes = false;
    for (int i = 1; i < found.count(); ++i)
        reachesNodes = reachesNodes || !found.at(i).node.product.isEmpty();
    for (int i = 0; i < found.count(); ++i) {
        const FoundServer &server = found.at(i);
        if (server.isChosen || server.isDuplicate)
            continue;
        if (i > 0 && server.doubt != FoundServer::Doubt::None)
            note(u"%1 is not checked: it may not belong to this cluster"_s.arg(server.node.name));
        else if (i > 0 && !reachesNodes)
            note(u"%1 is not checked: it does not answer from this computer"_s.arg(server.node.name));
        else
            found.choose(i, true);
    }
    if (found.file().nodes.empty()) {
        note(u"no node was reached behind this proxy, so it is checked as a single node"_s);
        found.setBalancer(0, false);
    }
    ClusterFile file = found.file();
    std::ranges::sort(file.nodes, {}, &Node::name);
    return file;
}

void AddressCheck::check()
{
    m_discovery->disconnect(this);
    m_invocation.discovered = std::make_shared<ClusterFile>(chooseServers());
    m_discovery.reset();
    m_check = m_wish.check(m_invocation, m_terminal);
    connect(m_check.get(), &Command::finished, this, &Command::finished);
    if (const Result<void> started = m_check->start(); !started) {
        complain(m_terminal.errors, started.error().message);
        Q_EMIT finished(ExitUnknown);
    }
}

} // namespace rollcall
