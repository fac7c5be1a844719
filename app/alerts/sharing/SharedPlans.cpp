// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/sharing/SharedPlans.h"

#include "alerts/sharing/RecorderLink.h"
#include "base/PlainText.h"
#include "cluster/ClusterFile.h"
#include "platform/BackgroundTask.h"
#include "trust/HostAgreement.h"

using namespace std::chrono_literals;

namespace rollcall {

SharedPlans::SharedPlans(Clock &clock, const Agreements *agreements, QString alertFolder)
    : m_clock(clock), m_agreements(agreements), m_desk{std::move(alertFolder)}, m_timer(clock.makeTimer([this] {
          visit();
      }))
{}

SharedPlans::~SharedPlans() = default;

void SharedPlans::look(std::shared_ptr<const ClusterFile> file)
{
    const bool isFirst = !std::exchange(m_file, std::move(file));
    if (isFirst || (!m_isVisiting && m_clock.now() - m_visitedAt >= std::min<Milliseconds>(m_file->interval / 2, 2s)))
        visit();
}

void SharedPlans::add(const AlertSilences &news)
{
    if (!m_silences.merge(news, m_clock.utc()))
        return;
    m_news.merge(news, m_clock.utc());
    visit();
    Q_EMIT changed();
}

void SharedPlans::settle(std::function<void()> done)
{
    m_settled = std::move(done);
    visit();
}

void SharedPlans::retry()
{
    if (m_link)
        m_link->retry();
}

void SharedPlans::connectRecorder()
{
    const std::optional<RecorderSettings> &recorder = m_file->extras->recorder;
    if (m_link && m_link->recorder() == recorder)
        return;
    m_link.reset();
    m_served = {};
    if (!recorder || !m_agreements || !m_agreements->covers(agreementOn(*recorder, sharingCommand(*recorder))))
        return;
    m_link = std::make_unique<RecorderLink>(m_clock, *recorder);
    // Queued, because a visit may replace the link.
    connect(m_link.get(), &RecorderLink::changed, this, &SharedPlans::visit, Qt::QueuedConnection);
    connect(m_link.get(), &RecorderLink::changed, this, [this] {
        const QJsonObject &answer = m_link->answer();
        m_isOutdated = true;
        m_served = answer[u"channels"].toObject(m_served);
        m_news.merge(AlertSilences::fromPeer(answer[u"silences"].toObject(), *m_file), m_clock.utc());
    });
}

void SharedPlans::visit()
{
    m_isOutdated = m_isVisiting;
    if (!m_file || std::exchange(m_isVisiting, true))
        return;
    m_visitedAt = m_clock.now();
    connectRecorder();
    runInBackground<PlanDesk>(
        this,
        [desk = m_desk, file = m_file, news = std::exchange(m_news, {}),
         answer = m_link ? m_link->answer() : QJsonObject(), now = m_clock.utc()]() mutable {
            desk.visit(*file, news, answer, now);
            return desk;
        },
        [this](PlanDesk &&desk) { take(std::move(desk)); });
}

void SharedPlans::take(PlanDesk desk)
{
    AlertSilences all = desk.silences.content;
    if (m_news != AlertSilences())
        all.merge(m_news, m_clock.utc());
    const bool isNews = !m_isLoaded || all != m_silences || desk.others.procedures != m_desk.others.procedures ||
                        desk.silences.isUnsaved != isUnsaved();
    m_isVisiting = false;
    m_isLoaded = true;
    m_silences = std::move(all);
    m_desk = std::move(desk);
    if (m_link) {
        m_link->offer(m_desk.message);
        m_timer->startAt(m_clock.now() + 1s);
    }
    if (const QString shown = trouble() + muteness(); std::exchange(m_shown, shown) != shown || isNews)
        Q_EMIT changed();
    if (m_isOutdated)
        visit();
    else if (m_settled && !m_isVisiting && (!m_link || m_link->isCurrent() || !m_link->fault().isEmpty()))
        std::exchange(m_settled, {})();
}

OtherSender SharedPlans::senderOf(const QString &channel) const
{
    using enum OtherSender::Presence;
    if (m_link && isAwaited())
        return {Awaited};
    if (!m_link || !m_served.contains(channel))
        return {};
    return m_link->answer().isEmpty() ? OtherSender{Lost} : OtherSender{Serving, m_served[channel].toArray()};
}

bool SharedPlans::isAwaited() const
{
    return !m_link || (m_link->answer().isEmpty() && m_link->fault().isEmpty());
}

QString SharedPlans::trouble() const
{
    if (!m_agreements || !m_file || !m_file->extras->recorder)
        return {};
    const auto because = [this](const QString &reason) {
        return tr("Changes to maintenance, acknowledgements and guided steps do not reach the recorder %1. It may "
                  "still send alerts, or keep holding them back. %2")
            .arg(m_file->extras->recorder->ssh, reason);
    };
    if (!m_link)
        return because(tr("Give your consent on the board, or with rollcall trust."));
    if (m_link->answer().isEmpty())
        return because(isAwaited() ? tr("Connecting…") : m_link->fault());
    if (m_link->answer()[u"unsaved"].toBool())
        return because(tr("It cannot store them. Is its disk full?"));
    if (m_link->isSkewed())
        return because(tr("Its clock and this computer's differ. Correct the one that is wrong."));
    const QJsonArray known = m_link->answer()[u"nodes"].toArray();
    // A node that only this file has is one that the recorder does not watch.
    for (const QJsonValue name : m_file->kubernetes ? QJsonArray() : known) {
        if (std::ranges::count(m_file->nodes, name.toString(), &Node::name) == 0)
            return tr("The recorder %1 watches a node named %2, which is not in your cluster file. Work on that node "
                      "may still cause alerts.")
                .arg(m_link->recorder().ssh, plainText(name.toString()));
    }
    return {};
}

QString SharedPlans::muteness() const
{
    if (!m_link || !m_link->answer()[u"mute"].toBool())
        return {};
    return tr("The recorder %1 is not sending alerts: its service has stopped, or its channels fail.")
        .arg(m_link->recorder().ssh);
}

QStringList SharedPlans::procedures(const Wording::Language &language) const
{
    QStringList lines;
    for (const QJsonValue each : m_desk.others.procedures) {
        const auto text = [&](QStringView key) {
            return plainText(GuideText::fromJson(each[key].toObject()).in(language));
        };
        const QString by = plainText(each[u"by"].toString());
        lines
            << (text(u"step").isEmpty()
                    ? tr("%1 has begun a procedure on this cluster. Talk to them before you change anything.").arg(by)
                    : tr("%1 has begun “%2” on this cluster, and is at “%3”. Talk to them before you change anything.")
                          .arg(by, text(u"title"), text(u"step")));
    }
    return lines;
}

QStringList SharedPlans::warnings(const Wording::Language &language) const
{
    QStringList lines = procedures(language) << trouble();
    lines.removeAll(QString());
    return lines;
}

} // namespace rollcall
