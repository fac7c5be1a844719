// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/ClusterHistory.h"
#include "history/recording/FlightRecorder.h"
#include "support/FakeClock.h"
#include "support/FakeHttp.h"
#include "support/FakeSockets.h"
#include "watch/Watch.h"

#include <memory>
#include <set>
#include <vector>

namespace rollcall::test {

/// Creates a real recording with the complete watch and recorder, from Mattermost nodes that give recorded answers.
/// Runs in virtual time; the nodes' answers can be changed in between.
class RecordingMaker
{
public:
    /// With History, `path` is a folder that also gets samples and incidents.
    enum class Keeps { Recording, History };
    /// With another `interval` than the usual one, it asks in batches, as the window does.
    RecordingMaker(const QString &path, int nodes, Keeps keeps = Keeps::Recording,
                   Milliseconds interval = ClusterFile().interval);
    ~RecordingMaker();

    /// Advances the time while recording.
    void run(std::chrono::milliseconds time);
    /// Advances the time without recording, as if the computer were switched off.
    void pause(std::chrono::milliseconds time);
    void breakDown(int node) { m_down.insert(hostOf(node)); }
    void mend(int node) { m_down.erase(hostOf(node)); }
    /// Waits until everything is written, and earlier questions to the stores are answered.
    void settle();
    /// Writes everything and closes the file.
    void finish();

    FakeClock &clock() { return m_clock; }
    /// Replaced by pause().
    ClusterHistory &history() { return *m_history; }
    QDateTime utc() const { return m_clock.utc(); }
    ClusterStatePtr state() const { return m_watch->state(); }
    /// All snapshots published by the watch so far.
    const std::vector<ClusterStatePtr> &seen() const { return m_seen; }
    bool keepsSeen = true;

private:
    static QString hostOf(int node);
    void start();
    FakeHttp::Reply reply(const HttpRequest &request);

    QString m_path;
    Keeps m_keeps;
    ClusterFile m_file;
    FakeClock m_clock;
    FakeHttp m_http;
    FakeSockets m_sockets;
    std::set<QString> m_down;
    std::map<QString, FakeHttp::Reply> m_replies;
    int m_asked = 0;
    std::vector<ClusterStatePtr> m_seen;
    std::unique_ptr<FlightRecorder> m_recorder;
    std::unique_ptr<ClusterHistory> m_history;
    std::unique_ptr<Watch> m_watch;
};

} // namespace rollcall::test
