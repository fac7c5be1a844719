// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "document/ReportWriter.h"

namespace rollcall {

/// Markdown with tables, as GitHub, GitLab and Mattermost read it. A chart becomes a table of sparklines, in English.
class MarkdownWriter final : public ReportWriter
{
public:
    void title(const QString &subject, const QString &headline) override;
    void heading(const QString &text) override;
    void paragraph(const Cell &text) override;
    void figures(const std::vector<Figure> &all) override;
    void list(const QStringList &items) override;
    void instructions(const std::vector<Instruction> &all) override;
    void table(const QStringList &head, const std::vector<Row> &rows) override;
    void chart(const LineChart &chart) override;
    void strips(const std::vector<BarStrip> &all) override;
    QString finished() const override;

private:
    QString escaped(const QString &text) const;

    QStringList m_blocks;
};

} // namespace rollcall
