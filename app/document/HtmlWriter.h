// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "document/ReportWriter.h"

namespace rollcall {

/// One page that loads nothing, and runs nothing unless it expires: light or dark on screen, light on paper.
class HtmlWriter final : public ReportWriter
{
public:
    /// `language`: a tag such as `en`; empty if unknown.
    explicit HtmlWriter(QString language) : m_language(std::move(language)) {}

    void title(const QString &subject, const QString &headline) override;
    void heading(const QString &text) override;
    void paragraph(const Cell &text) override;
    void figures(const std::vector<Figure> &all) override;
    void list(const QStringList &items) override;
    void instructions(const std::vector<Instruction> &all, Order order) override;
    void table(const QStringList &head, const std::vector<Row> &rows) override;
    void chart(const LineChart &chart) override;
    void strips(const std::vector<BarStrip> &all) override;
    QString finished() const override;

    void beginCard(const Cell &title, const Row &details);
    void endCard();
    void code(const QString &text);
    /// Closed on screen until it is clicked.
    void foldedCode(const QString &summary, const QString &text);
    /// The only part that takes markup, which the caller must have escaped.
    void drawing(const QString &svg);

    /// Makes the page reload itself. From `utcMs` on, by the reader's clock, it is greyed and shows the warning here.
    void expire(qint64 utcMs, const QString &warning);

private:
    QString element(const QString &tag, const Cell &cell) const;

    QString m_language;
    QString m_title;
    QString m_body;
    bool m_expires = false;
};

} // namespace rollcall
