// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/ClusterHandle.h"
#include "ui/models/incidents/IncidentBands.h"
#include "ui/models/trends/TrendCharts.h"
#include "ui/models/trends/TrendForecast.h"

#include <QHash>
#include <QPointer>
#include <QSet>
#include <optional>

namespace rollcall {

/// A time range in UTC milliseconds since 1970.
struct TrendRange
{
    qint64 from = 0;
    qint64 to = 0;
    qint64 span() const { return to - from; }
    bool operator==(const TrendRange &) const = default;
};

/// The state of the trends page for one cluster: time range, visible nodes and charts, and the data. Reads the history
/// one chart at a time, so that the first one appears quickly, and discards outdated answers.
class TrendsModel final : public QObject
{
    Q_OBJECT

public:
    enum class Stage {
        NoCluster,
        NoStore,   ///< no history is kept; trouble() may say why
        Waiting,   ///< the history has not been read yet
        NoHistory, ///< nothing has been stored yet
        Data,
    };
    /// The selectable time spans in milliseconds, from 15 min to 2 years.
    static const std::vector<qint64> &spans();
    static QString spanText(qint64 span);

    /// `clusters` must outlive this object.
    explicit TrendsModel(OpenClusters &clusters, QObject *parent = nullptr);

    /// Reads only up to the first chart that has data, and only when the range has moved by a pixel.
    void setGlance(bool isGlance) { m_isGlance = isGlance; }
    /// For a glance: puts the charts first that tell most about a problem with this cause.
    void setSubject(std::optional<Code> cause, const ChartedActivities &activities = {});
    /// Shows the charts of the activities in place of those of the nodes.
    void setOfUsers(bool isOfUsers);
    bool hasActivities() const { return !m_activities.isEmpty(); }
    /// The first chart with data in the range; null if there is none.
    const TrendChart *firstWithData() const;
    /// Shows this chart in place of those that the user chose; empty: those again.
    void setOnlyChart(const QString &id);
    /// While nobody sees the charts, new samples are not read.
    void setHidden(bool isHidden);
    void setCluster(ClusterKey cluster);
    ClusterKey cluster() const { return m_cluster; }
    /// Call when the cluster has a new snapshot, whose nodes or threshold may have changed.
    void refresh();
    /// Call regularly: moves the range on while it follows the present.
    void tick();
    Stage stage() const;
    /// Until the charts were read once, missing lines and events say nothing.
    bool isAwaited() const { return stage() == Stage::Waiting || (stage() == Stage::Data && !m_wasRead); }
    QString trouble() const;

    /// The nodes and the proxy in file order, or the activities. The index determines the colour.
    const QStringList &targets() const { return m_isOfUsers ? m_activities : m_targets; }
    const QStringList &targetsOf(const TrendChart &chart) const { return chart.isOfUsers ? m_activities : m_targets; }
    bool isVisible(const QString &target) const;
    /// Those that have a problem now; empty unless the range follows the present.
    QStringList sickTargets() const;
    void toggle(const QString &target);
    /// Shows only this target. A second call shows all again.
    void isolate(const QString &target);
    const QString &isolated() const { return m_isolated; }
    void showAll();
    bool showsAll() const { return m_hidden.isEmpty() && m_isolated.isEmpty(); }

    const std::vector<TrendChart> &charts() const { return m_charts; }
    void setChartShown(const QString &id, bool isShown);

    const TrendRange &range() const { return m_range; }
    bool followsNow() const { return m_follows; }
    /// The selected time span; 0 after a zoom.
    qint64 span() const { return m_span; }
    /// Shows the last `span` milliseconds and follows the present. Clears the zoom history.
    void setSpan(qint64 span);
    /// Ignores ranges shorter than two seconds.
    void zoom(TrendRange range);
    /// Like zoom(), but without a way back.
    void fixRange(TrendRange range);
    /// Returns to the range before the last zoom. Returns false if there is none.
    bool zoomBack();
    bool canZoomBack() const { return !m_zooms.empty(); }
    /// Shows the hour around that time, with the crosshair on it.
    void showMoment(qint64 at);
    /// Halves the range around the crosshair, or around its middle.
    void zoomIn();
    /// Shifts the range by this many milliseconds, at most up to the present, which it then follows.
    void pan(qint64 by);
    /// The width of a chart in pixels, which determines the resolution of the data.
    void setColumns(int columns);

    /// The data of a target, for the first of the chart's metrics that it has; nullptr if there is none.
    const SeriesLine *line(const TrendChart &chart, const QString &target) const;
    /// The events within the range, oldest first.
    const std::vector<HistoryEvent> &events() const { return m_events; }
    std::vector<IncidentBand> incidents() const { return m_bands.within(m_range.from, std::min(m_range.to, utcNow())); }
    /// The data point for that time; nullopt in a gap.
    std::optional<SeriesPoint> pointAt(const TrendChart &chart, const QString &target, qint64 at) const;

    std::optional<qint64> crosshair() const { return m_crosshair; }
    void setCrosshair(std::optional<qint64> at);
    /// Moves it by this many pixels. If there is no crosshair yet, starts at the end of the range.
    void moveCrosshair(int columns);
    /// Moves the crosshair to the next (1) or previous (-1) event.
    std::optional<HistoryEvent> jump(int direction);
    /// All values at that time as text, for screen readers.
    QString readOut(qint64 at) const;

    /// The goroutine threshold of the cluster file, or else the lowest that a node has itself.
    std::optional<int> threshold() const;
    /// Of visible nodes; empty unless the range follows the present.
    std::vector<TrendForecast> forecasts() const;
    qint64 utcNow() const;

Q_SIGNALS:
    /// Data, range or visibility has changed.
    void changed();
    void chartsChanged();
    void targetsChanged();
    void rangeChanged();
    void crosshairChanged();

private:
    /// The range that ends now.
    TrendRange latest(qint64 span) const;
    void readCatalogue();
    void takeCatalogue(std::vector<SeriesInfo> &&catalogue);
    void chooseCharts();
    void grown();
    void read();
    void readNext();
    void setRange(TrendRange range);
    std::optional<QString> metricOf(const TrendChart &chart, const QString &target) const;

    OpenClusters &m_clusters;
    ClusterHandle m_cluster{m_clusters};
    QPointer<SeriesSource> m_source;
    QStringList m_targets;
    QStringList m_activities;
    ChartedActivities m_suffering;
    QSet<QString> m_hidden;
    QString m_isolated;
    std::vector<TrendChart> m_offered; ///< as the catalogue has them
    std::vector<TrendChart> m_charts;
    QStringList m_preferred;
    QString m_only;
    IncidentBands m_bands;
    QSet<QString> m_asked;                 ///< charts shown by the user that are hidden by default
    QSet<QString> m_put;                   ///< charts hidden by the user
    QSet<QPair<QString, QString>> m_known; ///< pairs of target and metric
    qint64 m_sourceSince = 0;
    qint64 m_catalogueAt = 0;
    bool m_hasCatalogue = false;
    TrendRange m_range;
    qint64 m_span = 0;
    bool m_follows = true;
    bool m_isFitted = true; ///< the range leaves out the time before the first sample, until the user chooses one
    qint64 m_firstSample = 0;
    struct Zoom
    {
        TrendRange range;
        qint64 span = 0;
        bool follows = false;
    };
    std::vector<Zoom> m_zooms;
    int m_columns = 800;
    QHash<QString, std::vector<SeriesLine>> m_lines; ///< data of the visible charts, keyed by chart
    std::vector<HistoryEvent> m_events;
    std::vector<TrendChart> m_due; ///< charts still to read since the last read(), in reverse order
    Job m_reading;
    Job m_readingCatalogue;
    bool m_wasRead = false;
    bool m_isStale = false;
    bool m_isGlance = false;
    bool m_isOfUsers = false;
    bool m_isHidden = false;
    std::optional<qint64> m_crosshair;
};

} // namespace rollcall
