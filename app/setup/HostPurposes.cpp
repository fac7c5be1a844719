// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/HostPurposes.h"

#include "host/AccessLogCommands.h"
#include "trust/HostAgreement.h"

namespace rollcall {

std::vector<HostPurpose> HostPurpose::of(const ClusterFile &file)
{
    HostPurpose tails{tr("Read the ends of the logs, automatically")};
    HostPurpose inspection{tr("Look into a problem, automatically")};
    HostPurpose audit{tr("Check the host, for an audit, a guide or a bundle")};
    HostPurpose bundle{tr("Collect logs and details, for a bundle")};
    for (const HostMachine &machine : machinesWithSsh(file)) {
        for (const HostCommand &command : tailCommands(machine))
            tails.commands << command.shown;
        for (const HostCommand &command : inspectionCommands(machine))
            inspection.commands << command.shown;
        for (const HostCommand &command : hostCommands(machine))
            (command.isForAudit ? audit : bundle).commands << command.shown;
    }
    for (const HostCommand &command : accessLogCommands(file))
        tails.commands << command.shown;
    HostPurpose database{tr("Read the status of the database, automatically")};
    for (const HostMachine &machine : databaseMachines(file))
        database.commands << databaseCommand(machine, file.databaseName()).shown;
    std::vector<HostPurpose> all{tails, database, inspection, audit, bundle};
    for (HostPurpose &purpose : all)
        purpose.commands.removeDuplicates();
    return all;
}

} // namespace rollcall
