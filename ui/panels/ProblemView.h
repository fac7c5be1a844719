// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include <array>

namespace rollcall {

struct ProblemSheet;
class CardLinesView;
class Fold;
class StepList;

/// One problem, wherever the window shows one: why, what to do, and the rest folded. It does not scroll.
class ProblemView final : public QWidget
{
    Q_OBJECT

public:
    /// The names of its parts begin with `name`.
    ProblemView(const PageContext &context, const QString &name, QWidget *parent);

    /// `cluster` is invalid for opened files. `since`: when the problem began.
    void setSheet(ClusterKey cluster, const ProblemSheet &sheet, const QDateTime &since);
    void foldRest();
    void copy(const QString &command);
    /// The height that shows the whole first step.
    int heightOfFirstStep(int width) const;

Q_SIGNALS:
    void wanted(const rollcall::Link &link);
    void announced(const QString &text);

private:
    const OpenClusters &m_clusters;
    std::array<CardLinesView *, 6> m_leading{};
    StepList *m_steps;
    Fold *m_fold;
    CardLinesView *m_rest;
};

} // namespace rollcall
