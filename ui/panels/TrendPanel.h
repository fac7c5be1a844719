// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/TrendsModel.h"
#include "ui/models/UsersModel.h"
#include "ui/panels/Panel.h"

namespace rollcall {

struct Problem;
class SegmentedSwitch;
class TextTableView;
class TimeChart;

/// What users do, or up to an hour of the chart that tells most about a problem, among those that have data.
class TrendPanel final : public Panel
{
    Q_OBJECT
public:
    TrendPanel(const PageContext &context, QWidget *parent);

    /// The problem that it should tell about; null: all is well. Call before refresh().
    void setSubject(const Problem *problem);
    void refresh(ClusterKey cluster) override;
    /// How much it has to say: about the problem or a healthy cluster, only about users in general, or nothing.
    enum class Relevance { Telling, General, None };
    Relevance relevance() const;

Q_SIGNALS:
    void editWanted(rollcall::ClusterKey cluster);

private:
    enum View { Users, Chart };

    View suggestedView() const;
    bool tellsOfProblem() const;
    void showView();
    void showChart();
    void makeChart();
    void openRow(const QModelIndex &index);
    void openTrends(const QDateTime &from = {}, const QDateTime &to = {});

    Prompts &m_prompts;
    OpenClusters &m_live;
    TrendsModel m_model;
    UsersModel m_users;
    std::optional<View> m_chosen, m_ofProblem;
    std::optional<Code> m_cause;
    int m_worstRow = 0;

    SegmentedSwitch *m_views;
    Label *m_note;
    TextTableView *m_table = nullptr;
    TimeChart *m_chart = nullptr; ///< created with the first data, to keep the start quick
};

} // namespace rollcall
