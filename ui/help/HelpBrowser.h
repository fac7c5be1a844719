// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTextBrowser>

namespace rollcall {

class Theme;

/// Shows one help page. Adds what Qt's Markdown lacks: anchors for headings, wrapped commands, spacing, and pictures
/// that fit.
class HelpBrowser final : public QTextBrowser
{
public:
    explicit HelpBrowser(const Theme &theme, QWidget *parent = nullptr);

    /// A page's file name without `.md`.
    const QString &topic() const { return m_topic; }
    /// Also takes a topic that is only a section; see ManualPlace.
    void setTopic(const QString &topic);

    QVariant loadResource(int type, const QUrl &name) override;

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void typeset();
    /// Limits the length of lines, and scales the pictures to it.
    void fitToWidth();

    const Theme &m_theme;
    QString m_topic; ///< source() is still the old one during sourceChanged()
};

} // namespace rollcall
