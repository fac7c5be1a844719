// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/guide/GuideSheet.h"
#include "ui/widgets/Label.h"
#include <QWidget>

class QVBoxLayout;

namespace rollcall {

class Fold;
class GuideRowView;

/// One section of a sheet. Neighbours can share a card, of which each paints its own part.
class GuideSectionView final : public QWidget
{
    Q_OBJECT

public:
    struct Place
    {
        Label::Role heading = Label::Role::Title;
        bool isOnCard = false;
        bool beginsCard = true;
        bool endsCard = true;
        int gap = 0; ///< above it
        bool operator==(const Place &) const = default;
    };

    GuideSectionView(const Theme &theme, GuideSection section, const Place &place, QWidget *parent);

    /// Whether setSection() can show it with the widgets that are there.
    bool fits(const GuideSection &section, const Place &place) const;
    /// The rows of a folded section get their widgets when it is opened.
    void setSection(const GuideSection &section);
    /// Null unless it can be folded.
    Fold *fold() const { return m_fold; }

Q_SIGNALS:
    void rowAdded(rollcall::GuideRowView *row);
    void actionWanted(const QString &action, const QString &section);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void addHead();
    void addRows();

    const Theme &m_theme;
    GuideSection m_section;
    Place m_place;
    QVBoxLayout *m_body;
    Fold *m_fold = nullptr;
    Label *m_heading = nullptr;
    Label *m_caption = nullptr;
    std::vector<GuideRowView *> m_rows;
};

} // namespace rollcall
