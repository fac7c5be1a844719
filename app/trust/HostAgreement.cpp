// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trust/HostAgreement.h"

#include "cluster/FieldForms.h"

#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

Agreement agreementOn(const HostMachine &machine)
{
    QStringList lines;
    for (const HostCommand &command : hostCommands(machine))
        lines.append(command.shown);
    Destination to{.scheme = u"ssh"_s, .jumpHost = machine.jumpHost};
    if (const auto login = readJumpHost(machine.login)) {
        to.host = login->destination.section(u'@', -1);
        to.port = login->port.toInt();
        to.user = login->destination.section(u'@', 0, -2);
    }
    return {Agreement::Kind::Commands, lines.join(u'\n'), std::move(to)};
}

std::vector<Agreement> hostAgreementsFor(const ClusterFile &file)
{
    std::vector<Agreement> agreements;
    std::set<Agreement> known;
    for (int i = 0; i < file.targetCount(); ++i) {
        const HostMachine machine = machineOf(file.settings(TargetId{i}), file.jumpHost);
        if (machine.login.isEmpty())
            continue;
        const auto [agreement, isNew] = known.insert(agreementOn(machine));
        if (isNew)
            agreements.push_back(*agreement);
    }
    return agreements;
}

} // namespace rollcall
