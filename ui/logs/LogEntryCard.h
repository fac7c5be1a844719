// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/logs/LogModels.h"
#include "ui/widgets/Card.h"
#include <QPushButton>
#include <QTextEdit>

namespace rollcall {

/// The selected entry in full: what it means and says, beside its fields.
class LogEntryCard final : public Card
{
    Q_OBJECT

public:
    LogEntryCard(const Theme &theme, QWidget *parent);

    void setDetails(LogDetails details);
    /// Below the text, after the earlier ones.
    QPushButton *addLink(const QString &text, const QString &name);

private:
    QTextEdit *makePane(const QString &name, const QString &accessibleName);
    QTextCharFormat format(Theme::Text text, bool isMuted = false) const;
    void writeText();
    void writeFields();

    const Theme &m_theme;
    LogDetails m_details;
    QTextEdit *m_text;
    QTextEdit *m_fields;
    QHBoxLayout *m_links;
};

} // namespace rollcall
