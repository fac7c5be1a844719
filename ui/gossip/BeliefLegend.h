// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/theme/Theme.h"

#include <QWidget>

namespace rollcall {

/// The legend of a belief matrix: each mark with its meaning, wrapped into as many lines as necessary.
class BeliefLegend final : public QWidget
{
    Q_OBJECT

public:
    explicit BeliefLegend(const Theme &theme, QWidget *parent = nullptr);
    /// Only gossip has marks for all beliefs, and only two sources can disagree.
    void setSources(bool hasGossip, bool hasBoth);
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    enum class Entry { Seen, Suspected, Dead, NotSeen, Left, Unknown, Differs };
    struct Place
    {
        Entry entry;
        QPoint at;
    };
    std::vector<Place> places(int width) const;
    QString word(Entry entry) const;
    int side() const;
    int lineHeight() const;

    const Theme &m_theme;
    std::vector<Entry> m_entries;
};

} // namespace rollcall
