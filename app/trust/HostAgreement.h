// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "host/SshAccess.h"
#include "trust/Agreements.h"

#include <vector>

namespace rollcall {

/// The nodes' machines to which the file allows ssh, then the proxy's.
std::vector<HostMachine> machinesWithSsh(const ClusterFile &file);

/// Whether a window may see more than a service beside it, which has no ssh agent and asks no recorder.
bool dependsOnSsh(const ClusterFile &file);

/// What a person agrees to before anything runs on this machine: exactly these commands, as this user, on this way.
/// A new or changed command asks again; the others stay agreed.
Agreement agreementOn(const HostMachine &machine);
/// The same for one command that a plan has filled in.
Agreement agreementOn(const HostMachine &machine, const HostCommand &command);

/// The shell command that asks a recorder for a time range.
QString recorderCommand(const RecorderSettings &recorder, const QString &from, const QString &to);
/// The same for its raw answers.
QString answersCommand(const RecorderSettings &recorder, const QString &from, const QString &to);
/// The one that exchanges planned work with it.
QString sharingCommand(const RecorderSettings &recorder);
/// All that a window runs there, or only `command`.
Agreement agreementOn(const RecorderSettings &recorder, const QString &command = {});

/// For SshAccess. `agreements` must outlive the result.
SshAccess::IsAgreed agreedCommands(const Agreements &agreements);

/// The agreements for all nodes to which the file allows ssh, without duplicates and in file order.
std::vector<Agreement> hostAgreementsFor(const ClusterFile &file);
/// The same, with only the commands that still wait for consent. Those that read the installation are only worth a
/// question of their own if `needsInstallation`.
std::vector<Agreement> awaitedHostAgreements(const ClusterFile &file, const Agreements &agreed,
                                             bool needsInstallation = false);
/// Only those for reading the installation.
std::vector<Agreement> installationAgreements(const ClusterFile &file);

} // namespace rollcall
