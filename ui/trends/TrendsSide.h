// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/TrendsModel.h"
#include "ui/theme/Theme.h"

#include <QWidget>

class QLabel;
class QListWidget;
class QToolButton;
class QVBoxLayout;

namespace rollcall {

/// The column beside the charts: a button for each node, and the events of the range.
class TrendsSide final : public QWidget
{
    Q_OBJECT

public:
    TrendsSide(TrendsModel &model, Theme &theme, QWidget *parent);

    void showNodes();
    void jump(int direction);
    /// Adds the buttons that were put off while the page was hidden.
    void completeNodes();
    void showContents();
    void restyle();

Q_SIGNALS:
    void announced(const QString &text);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void addNodes();
    void showEvents();

    TrendsModel &m_model;
    Theme &m_theme;
    std::vector<QToolButton *> m_nodes;
    QWidget *m_nodeBox = nullptr;
    QVBoxLayout *m_nodeColumn = nullptr;
    QLabel *m_nodesTitle = nullptr;
    QLabel *m_eventsTitle = nullptr;
    QListWidget *m_events = nullptr;
};

} // namespace rollcall
