// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTextBrowser>

namespace rollcall {

/// Shows one help page. Adds what Qt's Markdown lacks: anchors for headings, wrapped commands, and spacing.
class HelpBrowser final : public QTextBrowser
{
public:
    explicit HelpBrowser(QWidget *parent = nullptr);

    /// A page's file name without `.md`.
    const QString &topic() const { return m_topic; }
    void setTopic(const QString &topic);

protected:
    void changeEvent(QEvent *event) override;

private:
    void typeset();

    QString m_topic; ///< source() is still the old one during sourceChanged()
};

} // namespace rollcall
