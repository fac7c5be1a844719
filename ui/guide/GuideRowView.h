// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/Script.h"
#include "ui/models/guide/GuideSheet.h"
#include "ui/theme/Theme.h"
#include <QWidget>

class QBoxLayout;
class QCheckBox;
class QLayoutItem;
class QVBoxLayout;

namespace rollcall {

class GuideMarkView;
class OutputBox;
class SegmentedSwitch;
class SheetLine;

/// One row of a sheet: a mark or tick box, texts, commands and controls.
class GuideRowView final : public QWidget
{
    Q_OBJECT

public:
    /// A property of the lines that a screen reader hears as a part of their row.
    static constexpr auto IsReadWithRow = "isReadWithRow";

    GuideRowView(const Theme &theme, const GuideRow &row, bool isCondition, QWidget *parent);

    /// The row without what setRow() can change.
    static GuideRow frameOf(GuideRow row);
    static QString fieldName(const QString &row);
    /// `row` must have the same frame as the first one.
    void setRow(const GuideRow &row);

Q_SIGNALS:
    void copyWanted(const QString &text);
    void answered(const QString &row, rollcall::GuideAnswer answer);
    void ticked(const QString &row, bool isTicked);
    void fieldChanged();
    void actionWanted(const QString &action, const QString &row);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void addLabel(const GuideRow &row, QBoxLayout &line);
    void addTexts(const GuideRow &row);
    void addScript(const QString &caption, const HostScript &script, const QString &copyName);
    void addControls(const GuideRow &row);
    void addCells(const GuideRow &row, QBoxLayout &line);
    void addBar(const GuideRow &row, QBoxLayout &line);
    void addAnswers(const GuideRow &row);

    const Theme &m_theme;
    bool m_isCondition;
    QVBoxLayout *m_column;
    GuideMarkView *m_mark = nullptr;
    QCheckBox *m_tick = nullptr;
    SheetLine *m_text = nullptr;
    QList<SheetLine *> m_details;
    QList<SheetLine *> m_cells;
    GuideRow::Bar m_bar;
    QLayoutItem *m_barRoom = nullptr;
    bool m_isWorse = false;
    bool m_isCurrent = false;
    SheetLine *m_label = nullptr;
    SheetLine *m_aside = nullptr;
    OutputBox *m_output = nullptr;
    SegmentedSwitch *m_answer = nullptr;
};

} // namespace rollcall
