// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/setup/page/SetupProgress.h"

namespace rollcall {

class Card;
class ClusterSecrets;
class Label;
class MissingSecretsCard;
class Notifications;
class ScrollArea;
class SetupRowView;

/// A row for each kind of access to a cluster, which is entered, tested and agreed in place.
class SetupPage final : public Page
{
    Q_OBJECT

public:
    /// Without `means` or `secrets`, nothing can be changed. `notifications` may be null.
    SetupPage(const PageContext &context, QSettings &settings, const SetupMeans *means, ClusterSecrets *secrets,
              Notifications *notifications);

    QString id() const override { return QStringLiteral("setup"); }
    QString title() const override { return tr("Setup"); }
    QString keywords() const override;
    /// The text of the header's button.
    Badge badge(const std::vector<ClusterKey> &clusters) const override;
    QStringList declined(ClusterKey cluster) const override;
    void showCluster(ClusterKey cluster) override;
    void entered() override;
    /// Link::search is the id of a row.
    void reveal(const Link &link) override;
    void tick() override;
    bool takeEscape() override;

Q_SIGNALS:
    void progressed();
    void newWanted();
    void agreementWanted(rollcall::ClusterKey cluster);

protected:
    /// Keeps the open row in sight as it grows.
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void build();
    void addRow(Card &card);
    bool isEditable() const;
    void showSecrets();
    void focusNext();
    void revealOpenRow();
    void open(SetupRowView &view, bool usesFound);
    QWidget *newForm(const SetupRow &row);
    void finish(const SetupRow &row);

    const SetupMeans *m_means;
    ClusterSecrets *m_secrets;
    Notifications *m_notifications;
    std::unique_ptr<SetupProgress> m_progress;
    ScrollArea *m_area = nullptr; ///< null until the page is first shown
    MissingSecretsCard *m_missing = nullptr;
    Label *m_intro = nullptr;
    QPushButton *m_new = nullptr;
    Card *m_away = nullptr;
    Label *m_gaps = nullptr;
    std::vector<SetupRowView *> m_rows; ///< by SetupRow::Kind
    SetupRowView *m_open = nullptr;
};

} // namespace rollcall
