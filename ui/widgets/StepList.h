// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"
#include "ui/Page.h"
#include "ui/theme/Theme.h"
#include "ui/widgets/Label.h"

#include <QWidget>

class QVBoxLayout;

namespace rollcall {

/// Instructions for a finding, step by step: what to do, the command, and what each result means.
class StepList final : public QWidget
{
    Q_OBJECT

public:
    explicit StepList(const PageContext &context, QWidget *parent = nullptr);
    /// `began`: when their problem did.
    void setSteps(ClusterKey cluster, const std::vector<Step> &steps, const QDateTime &began);
    /// The height that shows the whole first step.
    int heightOfFirst(int width) const;

Q_SIGNALS:
    void copyWanted(const QString &command);

private:
    Label *makeLabel(const QString &text, Label::Role role, const char *name = "");
    void addStep(const Step &step, std::size_t number);
    void addCommand(QVBoxLayout &layout, const Step &step, std::size_t number);
    void addSources();
    void addResults(QVBoxLayout &layout, const QString &results);
    void offerRun(QVBoxLayout &layout, const Step &step);

    PageContext m_context;
    const Theme &m_theme;
    ClusterHandle m_cluster{m_context.live};
    std::shared_ptr<const ClusterFile> m_file; ///< whose hosts may be asked; null: none
    QDateTime m_since;                         ///< of the finding, so that the output of an earlier one does not stay
    std::vector<Step> m_steps;
    QVBoxLayout *m_layout = nullptr;
};

} // namespace rollcall
