// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/AlertFiles.h"
#include "net/HttpClient.h"
#include "trust/Agreements.h"
#include "trust/SecretStores.h"

namespace rollcall {

/// What alerts are sent with. All of it must outlive its users.
struct AlertMeans
{
    Clock &clock;
    HttpClient &http;
    SecretStores secrets;
    const Agreements &agreements;
    /// For the queues, which all processes of this user share.
    QString folder = usualAlertFolder();
};

} // namespace rollcall
