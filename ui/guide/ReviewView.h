// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/run/RunListing.h"
#include "ui/Prompts.h"
#include "ui/models/guide/GuideSheet.h"
#include "ui/theme/Theme.h"

#include <QWidget>

class QCheckBox;
class QLineEdit;
class QListWidget;
class QPushButton;
class QVBoxLayout;

namespace rollcall {

class GuideSheetView;
class Label;

/// What a go-ahead would cover, and what depends on the answer.
struct Review
{
    Prompts::Confirmation question;
    RunListing listing;
    GuideSection answers = {}; ///< of a plan; it may have no rows
    std::function<void()> approved = {};
    std::function<void()> exported = {};
};

/// The page on which a go-ahead is given: the steps at the left, and the scripts of the chosen one beside them.
class ReviewView final : public QWidget
{
    Q_OBJECT

public:
    ReviewView(const Theme &theme, Review review, QWidget *parent);

    const Review &review() const { return m_review; }
    QPushButton *runButton() const { return m_run; }

Q_SIGNALS:
    /// The receiver deletes this later, and calls the review's function.
    void answered(bool isApproved);
    void copyWanted(const QString &script);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    QWidget *makeSteps();
    void addQuestions(QVBoxLayout &layout);
    std::vector<GuideSection> remarks() const;
    void showChosen();
    void updateButton();

    const Theme &m_theme;
    Review m_review;
    GuideSheetView *m_answers;
    QListWidget *m_list;
    std::vector<const RunListing::Step *> m_steps; ///< by row of the list; null: the remarks, or a heading
    GuideSheetView *m_scripts;
    std::vector<QCheckBox *> m_ticks;
    QLineEdit *m_name;
    QPushButton *m_run;
};

} // namespace rollcall
