// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"
#include "trust/Agreement.h"

namespace rollcall {

/// Describes an agreement in words. Text from the cluster file is made safe to display. Hosts are always shown in full,
/// because their end matters. The amount of text is bounded.
class AgreementWording
{
public:
    explicit AgreementWording(const Wording &wording = Wording()) : m_language(wording.language()) {}

    /// `the file ~/.ssh/id_ed25519`
    QString thing(const Agreement &thing) const;
    /// `the file ~/token and the variable GOSSIP_KEY`
    QString things(const AgreementGroup &group) const;
    /// One line for each server, with any unusual route to it, and the previous value if that changed. With more than
    /// `longest` servers, those that differ only in a number are summed up.
    QStringList servers(const AgreementGroup &group, std::size_t longest = 20) const;

private:
    QString server(const WantedDestination &wanted) const;

    const Wording::Language m_language;
};

} // namespace rollcall
