// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

#include <functional>

namespace rollcall {

/// Visits every secret, and the path of every CA file and client certificate, which may be empty.
void visitReferences(ClusterFile &file, const std::function<void(SecretReference &)> &onSecret,
                     const std::function<void(QString &)> &onCertificate);

/// Makes the file's relative paths absolute, as seen from `folder` (`~/` from the home folder), and notes their
/// original spelling.
void resolvePaths(ClusterFile &file, const QString &folder);

} // namespace rollcall
