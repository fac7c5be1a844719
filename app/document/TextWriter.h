// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "document/ReportWriter.h"

namespace rollcall {

/// Breaks text between words into lines that are shorter than `width`. Each begins with `indent`, the first with `lead`
/// if there is one.
QString wrapped(const QString &text, const QString &indent, qsizetype width = 100, const QString &lead = {});

/// Plain text, for a terminal. What follows a heading is indented.
class TextWriter final : public ReportWriter
{
public:
    struct Options
    {
        qsizetype width = 100;
        QString afterHeading = {};
    };

    explicit TextWriter(Options options) : m_options(std::move(options)) {}

    void title(const QString &subject, const QString &headline) override;
    void heading(const QString &text) override;
    void paragraph(const Cell &text) override;
    void figures(const std::vector<Figure> &all) override;
    void list(const QStringList &items) override;
    void instructions(const std::vector<Instruction> &all, Order order) override;
    void table(const QStringList &head, const std::vector<Row> &rows) override;
    QString finished() const override { return m_text; }

private:
    void add(const QString &lead, const QString &text);

    Options m_options;
    QString m_indent;
    QString m_text;
};

} // namespace rollcall
