// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "report/Account.h"
#include "report/IncidentCase.h"

namespace rollcall {

enum class ReportFormat { Html, Markdown };

/// By the file's extension; absent if that is neither.
std::optional<ReportFormat> reportFormatOf(const QString &path);

/// In English, like the stored evidence, with times in UTC. Text that looks like a secret is hidden.
QByteArray incidentReport(const IncidentCase &of, ReportFormat format);
/// English rows as a Markdown table, for tickets.
QByteArray accountTable(const QString &cluster, const std::vector<AccountRow> &rows);
/// The English account of a procedure, likewise.
QByteArray accountMarkdown(const QString &cluster, const Account &account);

} // namespace rollcall
