// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/ClusterAlerts.h"
#include "alerts/Outbox.h"
#include "alerts/Receivers.h"
#include "cluster/ClusterDigest.h"
#include "cluster/ExtraSettings.h"
#include "platform/BackgroundTask.h"
#include "trust/ChannelAgreements.h"
#include "trust/HostAgreement.h"
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace rollcall {

using namespace std::chrono_literals;

namespace {

/// What stays the same when a channel's URL, server or severity changes.
QStringList slotOfChannel(const AlertChannel &channel, const ClusterFile &file)
{
    const auto isTwin = [&channel](const AlertChannel &other) { return channelLabel(other) == channelLabel(channel); };
    QStringList slot{channel.kind, channelPlace(channel)};
    if (std::ranges::count_if(file.extras->notify, isTwin) > 1)
        slot << channel.minSeverity << channel.server.toString();
    return slot;
}

} // namespace

/// One channel, or the heartbeat.
struct ClusterAlerts::Line
{
    AlertChannel channel;
    std::unique_ptr<ChannelSecrets> secrets; ///< while they are read
    std::optional<ChannelAccess> access;
    bool isOnCluster = false;
    std::unique_ptr<Outbox> outbox;
    std::unique_ptr<AlertCall> beat;
    TimePoint readAt; ///< of the secrets
    bool isOutdated = true;
    TimePoint dueAt; ///< of the next beat
    QString failure;
};

ClusterAlerts::ClusterAlerts(AlertMeans means, IncidentTracker &incidents, QString path, ClusterHistory *history,
                             Role role)
    : m_means(std::move(means)),
      m_incidents(incidents),
      m_path(std::move(path)),
      m_role(role),
      m_plans(m_means.clock, role == Role::Recorder ? nullptr : &m_means.agreements, m_means.folder),
      m_binding(m_plans, incidents, history),
      m_timer(m_means.clock.makeTimer([this] { turn(); }))
{
    m_plans.setClusterPath(m_path);
}

ClusterAlerts::~ClusterAlerts() = default;

QString ClusterAlerts::ownClusterWarning()
{
    return tr("This channel is on the cluster that it reports on, so it cannot report an outage. Add one elsewhere.");
}

bool ClusterAlerts::owesMessages() const
{
    return std::ranges::any_of(m_lines, [](const auto &line) { return line->outbox && line->outbox->owesMessages(); });
}

bool ClusterAlerts::hasSentOpenAlerts() const
{
    const auto isTold = [](const auto &line) { return line->outbox && line->outbox->hasAlertOfGuide(); };
    return (owesMessages() || std::ranges::any_of(m_lines, isTold)) &&
           std::ranges::none_of(m_lines, [](const auto &line) { return line->outbox && line->outbox->hasQueued(); });
}

void ClusterAlerts::take(const ClusterStatePtr &state)
{
    const ClusterStatePtr before = std::exchange(m_state, state);
    if (!before || (before->file != state->file && (!hasSameChannels(*before->file, *state->file) ||
                                                    clusterDigest(*before->file) != clusterDigest(*state->file))))
        refresh();
    if (!before || before->file != state->file)
        m_isPreferred = m_role == Role::Window && dependsOnSsh(*state->file);
    m_plans.look(state->file);
    if (m_means.clock.now() - m_surveyedAt >= 5s) // without channels there is no timer
        survey();
}

void ClusterAlerts::refresh()
{
    if (!m_state)
        return;
    m_folder = m_means.folder + u'/' + clusterDigest(*m_state->file);
    m_survey.edited.reset();
    std::vector<std::unique_ptr<Line>> former = std::exchange(m_lines, {});
    for (const AlertChannel &channel : channelsOf(*m_state->file)) {
        const auto same =
            std::ranges::find_if(former, [&channel](const auto &line) { return line && line->channel == channel; });
        Line &line = *m_lines.emplace_back(same == former.end() ? std::make_unique<Line>() : std::move(*same));
        line.channel = channel;
        line.isOutdated = true;
    }
    if (!m_lines.empty())
        m_timer->startAt(m_means.clock.now());
}

void ClusterAlerts::survey()
{
    using Answer = std::pair<AlertSurvey, QString>;
    if (std::exchange(m_isSurveying, true))
        return;
    m_surveyedAt = m_means.clock.now();
    runInBackground<Answer>(
        this,
        [next = m_survey, file = m_state->file, path = m_path, folder = m_lines.empty() ? QString() : m_folder,
         utc = m_means.clock.utc()]() mutable {
            if (!folder.isEmpty())
                next.refreshStep(*file, utc);
            next.refreshFile(path);
            return Answer(next, QFileInfo(path).isFile() ? QFileInfo(path).canonicalFilePath() : folder);
        },
        [this](Answer &&answer) {
            m_isSurveying = false;
            m_owner = answer.second;
            const bool isEdited = std::exchange(m_survey, answer.first).edited != answer.first.edited;
            if (isEdited && m_survey.edited && !hasSameChannels(*m_survey.edited, *m_state->file))
                Q_EMIT channelsEdited();
            collectTroubles();
        });
}

void ClusterAlerts::turn()
{
    if (m_lines.empty())
        return collectTroubles();
    const TimePoint now = m_means.clock.now();
    m_timer->startAt(now + 1s);
    if (now - m_surveyedAt >= QueueFile::VisitInterval)
        survey();
    if (m_owner.isEmpty() && now - m_surveyedAt > 10s) // the disk hangs
        m_owner = m_folder;
    m_plans.look(m_state->file);
    for (const std::unique_ptr<Line> &line : m_lines) {
        open(*line);
        if (line->outbox) {
            line->outbox->setPreferred(m_isPreferred);
            line->outbox->turn(m_state, m_incidents, m_plans.silences(), m_survey.step,
                               m_plans.senderOf(line->outbox->name()), m_survey.abandoned);
        } else if (line->access && m_beats) {
            beat(*line);
        }
    }
    collectTroubles();
}

/// Reads the secrets, and again while the channel fails: its URL or password may have been replaced.
void ClusterAlerts::open(Line &line)
{
    const TimePoint now = m_means.clock.now();
    const bool isFailing = line.outbox ? line.outbox->hasFailed() : !line.failure.isEmpty();
    // A keychain that refused is not asked again, because it would prompt each time.
    const bool hasKeychain =
        std::ranges::count(secretsOfChannel(line.channel), SecretReference::Kind::Keychain, &SecretReference::kind) > 0;
    const bool isDue = hasKeychain ? line.access && now - line.readAt >= 15min : now - line.readAt >= 10s;
    if (std::exchange(line.isOutdated, false) || (isFailing && isDue && !line.secrets)) {
        line.secrets = std::make_unique<ChannelSecrets>(m_means, *m_state->file, line.channel, [] {});
        line.readAt = now;
    }
    if (!line.secrets || m_owner.isEmpty() || (line.secrets->isPending() && now - line.readAt < 20s) ||
        (!m_plans.isLoaded() && now - line.readAt < 10s))
        return;
    const Result<ChannelAccess> access = line.secrets->access();
    if (!line.secrets->isPending())
        line.secrets.reset();
    if (!access) {
        if (access.error().code == "secret.untrusted"_L1) {
            line.outbox.reset();
            line.access.reset();
        }
        line.failure = access.error().message;
        return;
    }
    if (std::exchange(line.access, access.value()) != access.value()) {
        line.failure.clear();
        line.dueAt = now;
    }
    line.isOnCluster = line.access->isOn(*m_state->file);
    if (line.outbox) {
        line.outbox->moveTo(*line.access, m_folder);
    } else if (line.channel.kind != "heartbeat"_L1) {
        const QString trail = nameDigest(slotOfChannel(line.channel, *m_state->file) << m_owner);
        line.outbox =
            std::make_unique<Outbox>(m_means, *line.access, m_folder, u"%1/%2.trail"_s.arg(m_means.folder, trail));
    }
}

void ClusterAlerts::beat(Line &line)
{
    const TimePoint now = m_means.clock.now();
    const auto isFresh = [now](const TargetStatePtr &target) {
        const TargetSettings &settings = target->settings;
        return target->hasAnswered &&
               now - target->updatedAt <= 3 * settings.interval + settings.timeout + settings.retryAfter;
    };
    if (now < line.dueAt || (line.beat && line.beat->isRunning()) || m_state->isPaused || m_state->isFirstSweep ||
        m_state->isOffline || std::ranges::none_of(m_state->targets, isFresh))
        return;
    line.dueAt = now + m_state->file->extras->heartbeat->interval - 500ms; // the nearest turn
    line.beat = std::make_unique<AlertCall>(m_means, *line.access, QJsonObject(), [&line](const AlertReceipt &receipt) {
        line.failure = receipt.isAccepted ? QString() : receipt.answer;
    });
}

void ClusterAlerts::collectTroubles()
{
    const bool hasOther =
        std::ranges::any_of(m_lines, [](const auto &line) { return line->outbox && !line->isOnCluster; });
    QStringList troubles;
    for (const std::unique_ptr<Line> &line : m_lines) {
        if (const QString failure = line->outbox ? line->outbox->trouble() : line->failure; !failure.isEmpty())
            troubles << tr("The alert channel %1 is failing: %2").arg(channelLabel(line->channel), failure);
        // In the window this would stay on the board, so there it ends once the advice is followed.
        if (line->isOnCluster && !(hasOther && m_role == Role::Window))
            troubles << u"%1: %2"_s.arg(channelLabel(line->channel), ownClusterWarning());
        if (line->access && isPagerWithoutEnd(*line->access))
            troubles << tr("%1: Apprise cannot close incidents in PagerDuty. Add a PagerDuty channel instead.")
                            .arg(channelLabel(line->channel));
    }
    if (m_plans.isUnsaved() && !m_lines.empty())
        troubles << tr("%1 cannot be written, so alerts may ignore acknowledgements and maintenance windows.")
                        .arg(silencesIn(m_folder));
    if (m_plans.desk().silences.isUnreadable && !m_lines.empty())
        troubles << tr("%1 cannot be read, so alerts may ignore acknowledgements and maintenance windows.")
                        .arg(silencesIn(m_folder));
    if (m_survey.isFileBroken)
        troubles << tr("The cluster file has changed and cannot be read. Its earlier content still applies.");
    else if (m_survey.edited && !hasSameChannels(*m_survey.edited, *m_state->file))
        troubles << tr("The alert channels in the cluster file have changed. Restart Rollcall to use them.");
    if (std::exchange(m_troubles, troubles) != troubles)
        Q_EMIT troublesChanged();
}

} // namespace rollcall
