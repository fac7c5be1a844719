// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Page.h"
#include "ui/dialogs/RecordingDialog.h"
#include "ui/models/incidents/IncidentsModel.h"

class QComboBox;
class QPushButton;
class QBoxLayout;

namespace rollcall {

class Card;
class EmptyState;
class IncidentList;
class IncidentView;
class Label;
class SegmentedSwitch;
class ChangesPanel;
class ClusterHistory;
class IncidentSource;
class SummaryView;
struct ClusterPast;

/// The incidents and procedures of a cluster or recording beside the account of the selected one, or the history of its
/// state.
class IncidentsPage final : public Page
{
    Q_OBJECT

public:
    explicit IncidentsPage(const PageContext &context, QWidget *parent = nullptr);

    QString id() const override { return QStringLiteral("incidents"); }
    QString title() const override { return tr("Incidents"); }
    bool appliesTo(const ClusterState &) const override { return !m_clusters.isOneMoment(); }
    QString keywords() const override { return tr("what happened, alerts, outages, history, log, acknowledge"); }
    Badge badge(const std::vector<ClusterKey> &clusters) const override;
    void reveal(const Link &link) override;
    void showCluster(ClusterKey cluster) override;
    void entered() override;
    void tick() override;

    /// Scrolls to that incident and selects it, whether it is open or closed.
    void select(qint64 incident);
    /// The time range to export for the selection; absent if nothing is selected.
    std::optional<RecordingDialog::Around> aroundChosen() const;
    /// Shows a button that asks for a bundle around the selection.
    void offerBundles();

    void editMaintenance();

protected:
    void resizeEvent(QResizeEvent *) override { arrange(); }

private:
    QLayout *makeToolbar();
    void makeStory(const PageContext &context);
    QWidget *makeActions();
    ClusterHistory *history() const;
    /// Requests the data, which arrives asynchronously.
    void read();
    void showPast(const ClusterPast &past);
    void showSelected();
    void readSummary();
    /// Null if nothing is selected, or the state changes are listed.
    const IncidentsModel::Item *chosen() const;
    /// In milliseconds; 0: the open ones, negative: all.
    qint64 span() const;
    /// What the summary covers. Needs m_source.
    std::pair<qint64, qint64> period() const;
    QDateTime now() const;
    void acknowledge();
    void openSelected();
    void exportAs();

    void exportRecording();
    void saveReport();
    bool showsChanges() const;

    /// Puts list and story side by side, if there is room.
    void arrange();

    QMetaObject::Connection m_listening;
    QMetaObject::Connection m_listeningMaintenance;
    QMetaObject::Connection m_listeningChanges;
    QMetaObject::Connection m_listeningTroubles;
    QMetaObject::Connection m_awaitingMaintenance;
    IncidentsModel m_model;
    std::shared_ptr<const IncidentSource> m_source; ///< of what is listed; null until it has been read
    std::optional<QString> m_wanted; ///< the key of the row to select after the next reading; empty: the usual one
    bool m_isSummaryRead = false;
    bool m_offersBundles = false;
    Job m_readingSummary;
    bool m_wantsFocus = false; ///< focus the table as soon as it has content
    Job m_reading;

    QBoxLayout *m_halves = nullptr;
    QBoxLayout *m_head = nullptr; ///< of the story
    Label *m_headline = nullptr;
    Label *m_summary = nullptr;
    SegmentedSwitch *m_what = nullptr;
    QComboBox *m_span = nullptr;
    QPushButton *m_acknowledge = nullptr;
    QPushButton *m_maintenance = nullptr;
    QPushButton *m_export = nullptr;
    QPushButton *m_open = nullptr;
    QPushButton *m_record = nullptr;
    QPushButton *m_report = nullptr;
    QPushButton *m_log = nullptr;
    QPushButton *m_bundle = nullptr; ///< hidden where no bundles are made
    Card *m_list = nullptr;
    Card *m_story = nullptr;
    ChangesPanel *m_changes = nullptr;
    IncidentList *m_table = nullptr;
    EmptyState *m_empty = nullptr;
    IncidentView *m_details = nullptr;
    SummaryView *m_period = nullptr;
};

} // namespace rollcall
