// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/soak/CanaryTest.h"
#include "guide/soak/Figures.h"

#include <QSet>
#include <deque>

namespace rollcall::soak {

/// Who is compared with whom.
struct Sides
{
    QStringList changed = {};
    QStringList unchanged = {}; ///< empty: the time before stands in for them
    QString version = {};       ///< the new one; empty: the configuration changes
    bool hasMigrated = false;
    bool operator==(const Sides &) const = default;
};

struct Row
{
    enum class Kind { Activity, Plugins, Goroutines };
    Kind kind = Kind::Activity;
    const Activity *activity = nullptr;
    Level level = Level::TooFew;
    Attempts fresh = {}, usual = {}; ///< other kinds have their number in `worked`
    EvidencePtr evidence = {};       ///< of `upgrade.held`, if it is worse
    double workedSinceFix = 0;       ///< Checking
};

/// Compares the changed nodes with the others and with the time before, during one step.
class Comparison
{
public:
    /// `before` is from figuresBefore(). Readings count for as long as `window`.
    Comparison(QJsonObject before, Milliseconds window) : m_before(std::move(before)), m_window(window) {}

    /// Before the first observe(): the nodes' requests count from this state on.
    void countFrom(const ClusterState &state);
    /// `held` is what was found to be worse earlier. It stays so until it is seen to be good.
    void observe(const ClusterState &state, const Sides &sides, const EvidencePtr &held);

    const Sides &sides() const { return m_sides; }
    /// Whether the access log stands in for metrics. It compares all nodes together with the time before.
    bool isByAccessLog() const { return m_logged.has_value(); }
    /// Those that are worse come first.
    const std::vector<Row> &rows() const { return m_rows; }
    /// Null if nothing is clearly worse.
    EvidencePtr regression() const;
    /// Whether a little more time should decide.
    bool needsTime() const;
    enum class Soak { None, Running, Over };
    /// How far the step's soak time is.
    Soak soak() const { return m_soak; }
    void setSoak(Soak soak) { m_soak = soak; }
    const CanaryTest &test() const { return m_test; }
    /// Whether the canary should post now. One that cannot is not asked for ever.
    bool wantsTest() const;
    /// Whether the first readings, and the canary's result, have had their time to arrive.
    bool hasWaited() const { return m_hasWaited; }
    /// The time that the rows cover.
    Milliseconds span() const { return std::min(m_window, Milliseconds(qint64(1000 * age()))); }

private:
    struct Reading
    {
        TimePoint at;
        Figures figures;
    };
    using Readings = std::deque<Reading>;
    struct Node
    {
        Reading last;
        TimePoint firstReadAt; ///< of its process
    };

    bool read(const TargetState &target);
    bool readAccessLog(const ClusterState &state);
    double age() const { return std::chrono::duration<double>(m_now - m_begunAt.value_or(m_now)).count(); }
    std::size_t thirdOf(TimePoint at) const;
    Figures before(const QStringList &nodes) const;
    Sample sampleOf(const Readings &readings, int way) const;
    Row weigh(int way, const Sample &sample, const std::vector<Tally> &usual, bool isOfOld) const;
    /// Evidence that the changed nodes fail whatever users ask; null if they do not.
    EvidencePtr collapse(const Figures &ownPast, const Figures &recent) const;
    void compareActivities();
    void comparePlugins(const ClusterState &state, Figures unchanged);
    void compareGoroutines(const Figures &unchanged);

    QJsonObject m_before;
    Milliseconds m_window;
    Sides m_sides;
    EvidencePtr m_held;
    std::optional<TimePoint> m_begunAt; ///< the first reading of a changed node
    std::optional<TimePoint> m_firstLook;
    TimePoint m_now;
    std::map<QString, Node> m_nodes;
    Readings m_changed, m_unchanged; ///< the attempts that each round added
    std::optional<Reading> m_logged; ///< the last totals of the access log
    double m_share = 1;              ///< of its requests that go to the changed nodes; 0: it lacks the successes
    QSet<int> m_crowded;             ///< ways in which several of its clients have failed
    std::vector<Row> m_rows;
    Soak m_soak = Soak::None;
    CanaryTest m_test;
    bool m_hasWaited = false;
};

} // namespace rollcall::soak
