// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AlertPrivacy.h"

#include "diagnosis/KnownServers.h"
#include "redaction/PeopleFilter.h"
#include "redaction/ServerNames.h"

namespace rollcall {

QJsonObject withoutPeople(const QJsonObject &alert, const ClusterState &state)
{
    PeopleFilter filter(knownServers(state) + addressesOfServers(alert[u"problem"][u"likelyChange"]));
    return filter.json(alert).toObject();
}

} // namespace rollcall
