// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "document/ReportWriter.h"

namespace rollcall {

/// Any text as part of one line of Markdown, in which it is neither markup nor a mention.
QString escapedMarkdown(const QString &text);

/// Markdown with tables, as GitHub, GitLab and Mattermost read it.
class MarkdownWriter final : public ReportWriter
{
public:
    void title(const QString &subject, const QString &headline) override;
    void heading(const QString &text) override;
    void paragraph(const Cell &text) override;
    void figures(const std::vector<Figure> &all) override;
    void list(const QStringList &items) override;
    void instructions(const std::vector<Instruction> &all, Order order) override;
    void table(const QStringList &head, const std::vector<Row> &rows) override;
    QString finished() const override;

private:
    QString escaped(const QString &text) const;

    QStringList m_blocks;
};

} // namespace rollcall
