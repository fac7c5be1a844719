// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/Diagnosis.h"
#include "ui/theme/Theme.h"
#include <QComboBox>

namespace rollcall {

class SegmentedSwitch;

/// Chooses among several problems: side by side if their names fit, otherwise from a list. Hidden with only one.
class ProblemChooser final : public QWidget
{
    Q_OBJECT

public:
    ProblemChooser(const Theme &theme, QWidget *parent);

    /// `room` is the width that it may take.
    void setProblems(const ClusterFile &file, const std::vector<Problem> &problems, int room);
    /// The one that the user chose, while it lasts; otherwise the worst.
    int current() const;
    void choose(int index);

Q_SIGNALS:
    void chosen();

private:
    bool fit(const QStringList &texts, int room) const;

    const Theme &m_theme;
    SegmentedSwitch *m_switch;
    QComboBox *m_list;

    QStringList m_keys;
    QString m_chosen;
};

} // namespace rollcall
