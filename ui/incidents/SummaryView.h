// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "report/period/PeriodInput.h"
#include "ui/theme/Theme.h"
#include "ui/widgets/ScrollArea.h"

#include <QGridLayout>

namespace rollcall {

class BarStripView;
class Label;
class TimeChart;
class WrapLayout;
struct PeriodSummary;

/// The summary of a period: availability, each activity day by day, the load, and what was not watched.
class SummaryView final : public ScrollArea
{
    Q_OBJECT

public:
    SummaryView(const Theme &theme, QWidget *parent);

    void setPeriod(const PeriodInput &period);
    QString title() const { return m_title; }

private:
    struct Row
    {
        Label *name;
        Label *value;
        BarStripView *bars = nullptr;
    };

    void showFigures(const PeriodSummary &summary);
    void showStrips(const PeriodSummary &summary);
    void showLoad(const PeriodSummary &summary);

    const Theme &m_theme;
    QString m_title;
    WrapLayout *m_figureRow;
    QGridLayout *m_grid;
    std::vector<Row> m_figures;
    std::vector<Row> m_strips;
    TimeChart *m_chart = nullptr; ///< made when there is load to show
    Label *m_caveats;
};

} // namespace rollcall
