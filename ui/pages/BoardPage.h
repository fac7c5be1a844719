// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/models/board/BoardModel.h"
#include "ui/tiles/TileLayout.h"

#include <QList>
#include <functional>

class QLineEdit;
class QPushButton;
class QSettings;

namespace rollcall {

class BoardArea;
class BoardView;
class EmptyBoard;

/// One cluster with its nodes, a chart and the side card, or all clusters with a strip for each.
class BoardPage final : public Page
{
    Q_OBJECT

public:
    BoardPage(const PageContext &context, QSettings &settings, QWidget *parent = nullptr);

    QString id() const override { return QStringLiteral("board"); }
    QString title() const override { return tr("Board"); }
    QString keywords() const override { return tr("overview, home, dashboard, nodes, what to do, do this now"); }
    void showCluster(ClusterKey cluster) override;
    ClusterKey cluster() const override;
    TargetId target() const override;
    void entered() override;
    void reveal(const Link &link) override;
    void tick() override;
    bool takeEscape() override;
    QWidget *filterField() override;
    void setWall(bool isWall) override;

    BoardModel &model() { return m_model; }
    BoardView &view() { return *m_view; }
    void setDensity(Density density);
    Density density() const;
    /// Shown while no cluster is open. Offers the built-in cluster only if `canTryBuiltIn`.
    EmptyBoard &emptyBoard() { return *m_empty; }

Q_SIGNALS:
    void densityChanged(rollcall::Density density);
    /// The user wants to see what the cluster's file would send.
    void agreementWanted(rollcall::ClusterKey cluster);

private:
    void refresh();

    BoardModel m_model;
    QSettings &m_settings;
    BoardView *m_view = nullptr;
    EmptyBoard *m_empty = nullptr;
    BoardArea *m_area = nullptr;
    QLineEdit *m_filter = nullptr;
    QWidget *m_board = nullptr;
    std::vector<ClusterKey> m_noticed; ///< the cluster of each notice
    bool m_isWall = false;
    Density m_densityBeforeWall = Density::Desk;
};

/// Replaces the board while no cluster is open.
class EmptyBoard final : public QWidget
{
    Q_OBJECT

public:
    explicit EmptyBoard(const Theme &theme, QWidget *parent = nullptr);
    void setBuiltInOffered(bool isOffered);

Q_SIGNALS:
    void builtInWanted();
    void openWanted();
    void newWanted(const QString &pasted);
    void fileDropped(const QString &path);

private:
    QPushButton *m_builtIn = nullptr;
};

} // namespace rollcall
