// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/guide/GuideSectionView.h"
#include "ui/widgets/ScrollArea.h"
#include <QMap>

namespace rollcall {

/// Shows sections of the guide page below each other. Changed texts are replaced in place, so that focus, selections
/// and what was typed are kept.
class GuideSheetView final : public ScrollArea
{
    Q_OBJECT

public:
    enum class Look {
        Cards,   ///< a card for each section; the scroll bar always has its room beside them
        OneCard, ///< the sheet is the card, and the sections scroll inside it
        Bare,    ///< within another card
    };

    explicit GuideSheetView(const Theme &theme, QWidget *parent = nullptr);

    void setSections(std::vector<GuideSection> sections, Look look = Look::Cards);
    const std::vector<GuideSection> &sections() const { return m_sections; }
    /// What is in the field of this row.
    QString fieldText(const QString &row) const;
    void clearField(const QString &row);
    /// Makes it as high as its sections at its present width, but no higher than `most`.
    void fitHeight(int most);
    /// Scrolls back to the start, for other content.
    void toTop();
    /// It takes the room that is left, whatever it holds.
    QSize sizeHint() const override { return {m_theme.unit(20), m_theme.unit(12)}; }

Q_SIGNALS:
    void copyWanted(const QString &command);
    // These come from the event loop, so their handlers may replace the sections.
    void answered(const QString &row, rollcall::GuideAnswer answer);
    void fieldChanged();
    void ticked(const QString &row, bool isTicked);
    void actionWanted(const QString &action, const QString &row);

protected:
    bool event(QEvent *event) override;
    /// Up and Down move the focus from line to line, so that a screen reader reads them.
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    GuideSectionView::Place placeOf(std::size_t index) const;
    GuideSectionView *makeView(std::size_t index);
    void connectRow(GuideRowView *row);
    void showSections();
    void discard(const QList<GuideSectionView *> &views);
    void arrange();

    const Theme &m_theme;
    Look m_look = Look::Cards;
    QWidget *m_ring = nullptr;
    int m_mostHeight = 0; ///< 0: it takes the room that is left
    std::vector<GuideSection> m_sections;
    QList<GuideSectionView *> m_views;
    QMap<QString, bool> m_isOpen; ///< sections that the user has folded or opened
};

} // namespace rollcall
