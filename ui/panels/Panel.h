// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/widgets/Card.h"

class QAbstractButton;

namespace rollcall {

class ScrollArea;

/// A card of the board that sums up one subject of a cluster, and leads to its page.
class Panel : public Card
{
    Q_OBJECT
public:
    Panel(const PageContext &context, const QString &name, const QString &title, QWidget *parent);

    /// Updates the content. `cluster` must be open.
    virtual void refresh(ClusterKey cluster) = 0;

Q_SIGNALS:
    void wanted(const rollcall::Link &link);
    void announced(const QString &text);

protected:
    void paintEvent(QPaintEvent *event) override;
    /// Creates the area for its text: a tab stop, which a screen reader reads as a whole.
    ScrollArea *makeTextArea(const QString &accessibleName);
    /// Adds a button beside the title.
    QAbstractButton *addButton(const QString &text, const QString &name);
    /// Adds one that leads to a page.
    QAbstractButton *addLink(const QString &text, const QString &page);

    OpenClusters &m_clusters;
    const Theme &m_theme;
    QVBoxLayout *m_body;
};

} // namespace rollcall
