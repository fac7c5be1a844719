// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Figures.h"
#include "diagnosis/EventDetector.h"
#include "health/model/ConfigDifference.h"
#include "history/StoredReadings.h"
#include "products/mattermost/Mattermost.h"
#include "support/Places.h"

#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QTemporaryDir>

// Fifty nodes with the same 800 settings, but for their own addresses: what a watch does with them, without the
// network.
namespace rollcall::bench {

using namespace Qt::StringLiterals;

namespace {

constexpr int ComparedNodes = 50;

ConfigFact configIn(const QByteArray &body)
{
    return std::get<ConfigFact>(mattermost::readConfig(body).facts.at(0));
}

/// A real server's, filled up.
std::vector<QByteArray> configurationBodies()
{
    QFile file(test::sourcePath("tests/data/mattermost/5.35.4/config-admin-node1.http"));
    const QByteArray answer = file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
    const QByteArray real = answer.mid(answer.indexOf("\r\n\r\n") + 4);
    QJsonObject config = QJsonDocument::fromJson(real).object(), more;
    for (qsizetype i = configIn(real).digests.size(); i < 800; ++i)
        more.insert(u"LaterSetting%1"_s.arg(i), i % 2 == 0 ? QJsonValue(i) : QJsonValue(u"value %1"_s.arg(i)));
    config.insert(u"LaterSettings", more);
    std::vector<QByteArray> bodies;
    for (int node = 0; node < ComparedNodes; ++node) {
        QJsonObject service = config[u"ServiceSettings"].toObject();
        service.insert(u"ListenAddress", u"10.0.0.%1:8065"_s.arg(node + 1));
        config.insert(u"ServiceSettings", service);
        bodies.push_back(QJsonDocument(config).toJson(QJsonDocument::Compact));
    }
    return bodies;
}

ClusterState stateAfterReading(const std::vector<QByteArray> &bodies, Milliseconds time)
{
    ClusterState state;
    state.file = std::make_shared<const ClusterFile>();
    state.at = TimePoint() + time;
    state.utc = QDateTime::fromMSecsSinceEpoch(1'800'000'000'000 + time.count());
    for (const QByteArray &body : bodies) {
        const auto node = std::make_shared<TargetState>();
        node->settings.name = u"10.0.0.%1"_s.arg(state.targets.size() + 1);
        node->facts.config = Known<ConfigFact>{.value = configIn(body), .at = state.at};
        state.targets.push_back(node);
    }
    return state;
}

} // namespace

std::vector<Figure> settingsFigures()
{
    const std::vector<QByteArray> bodies = configurationBodies();
    const QTemporaryDir folder;
    constexpr std::chrono::seconds Pause(30);
    constexpr int Rounds = 120, RoundsBetweenSaves = 20;
    EventDetector detector;
    std::size_t news = 0;
    const auto before = processorTime();
    for (int round = 1; round <= Rounds; ++round) {
        const ClusterState state = stateAfterReading(bodies, round * Pause);
        std::vector<NodeConfig> configs;
        configs.reserve(state.targets.size());
        for (const TargetStatePtr &node : state.targets)
            configs.push_back({&node->facts.config->value, {node->settings.name}});
        news += std::size_t(compareNodeConfigs(configs).keys.size()) + detector.take(state).size();
        if (round % RoundsBetweenSaves == 0)
            storedreadings::write(folder.path(), detector.readings(0));
    }
    const std::chrono::duration<double> spent = processorTime() - before;

    for (int day = 1; day <= 365; ++day) { // a new watch on each
        EventDetector next(storedreadings::read(folder.path()));
        news += next.take(stateAfterReading(bodies, std::chrono::days(day))).size();
        storedreadings::write(folder.path(), next.readings(0));
    }
    return {{u"settings of 50 nodes, read every 30 s: part of a core"_s, 100 * spent / (Rounds * Pause), u"%"_s, 1, {}},
            {u"a year of them without changes: events and differences"_s, double(news), {}, 0, {}},
            {u"a year of them without changes: on disk"_s,
             double(QFileInfo(folder.filePath(u"last-readings"_s)).size()) / 1e6,
             u"MB"_s,
             1,
             {}}};
}

} // namespace rollcall::bench
