// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/PodFollower.h"

#include "health/model/Workload.h"

namespace rollcall {

using namespace Qt::StringLiterals;

PodFollower::PodFollower(Clock &clock, HttpClient &http, const ClusterFile &file, std::function<void()> hasNews)
    : m_clock(clock),
      m_settings(*file.kubernetes),
      m_product(file.product),
      m_session(std::make_shared<kube::ApiSession>(clock, http, file))
{
    m_session->listen(std::move(hasNews));
}

PodFollower::~PodFollower()
{
    m_session->listen({}); // old probes may keep the session alive
    m_session->allow({});
}

PodFollower::Change PodFollower::take(const WorkloadFact &fact, const ClusterFile &file)
{
    const WorkloadFact former = std::exchange(m_fact, fact);
    Change change;
    if (!fact.isListed)
        return change;
    change.isFirst = !std::exchange(m_hasListed, true);
    QStringList names;
    QMap<QString, bool> readiness;
    for (const WorkloadFact::Pod &pod : fact.pods) {
        names.append(pod.name);
        readiness.insert(pod.name, pod.isReady && !pod.deleted.isValid());
        const auto before = std::ranges::find(former.pods, pod.name, &WorkloadFact::Pod::name);
        if (before == former.pods.end() || before->isReady != pod.isReady || before->address != pod.address)
            change.toAsk.append(pod.name);
    }
    if (readyPods(former) == 0 && !change.toAsk.isEmpty())
        change.toAsk.append(file.targetName(file.proxyId()));
    change.hasOtherPods = std::exchange(m_names, names) != names;
    m_session->gateway().setPods(std::move(readiness));
    if (change.hasOtherPods && !change.isFirst) {
        m_unsettledUntil = m_clock.utc().addMSecs((2 * file.interval + file.retryAfter).count());
        change.toAsk.append(file.targetName(file.workloadId())); // the new probes drop a list that is under way
    }
    planWorks(file);
    return change;
}

void PodFollower::planWorks(const ClusterFile &file)
{
    const QDateTime now = m_clock.utc();
    m_works.clear();
    for (const WorkloadFact::Pod &pod : m_fact.pods) {
        if (const QDateTime end = endOfTransition(pod, file); now < end)
            m_works.push_back({pod.name, end});
    }
    // Member lists take a while to follow.
    if (!m_works.empty() || (m_fact.isRolling && m_fact.stuck.isEmpty()))
        m_unsettledUntil = now.addMSecs((2 * file.interval + file.retryAfter).count());
    if (now < m_unsettledUntil)
        m_works.push_back({u"(pods)"_s, m_unsettledUntil});
}

void PodFollower::explain(Answer &answer) const
{
    const QUrl url = answer.spec->isHttp()        ? answer.spec->http().url
                     : answer.spec->isWebSocket() ? answer.spec->webSocket().request->url
                                                  : QUrl();
    const auto pod = std::ranges::find(m_fact.pods, url.host(), &WorkloadFact::Pod::name);
    if (auto *http = std::get_if<HttpResult>(&answer.result))
        http->peerAddress = pod == m_fact.pods.end() ? QString() : pod->address;
    const kube::Refusal silent{.detail = u"the Kubernetes API server does not answer"_s};
    const kube::Refusal *noted = refusal(url, answer.spec->isWebSocket());
    const kube::Refusal *stall = m_session->wasSilentSince(answer.at - answer.spec->timeout()) ? &silent
                                 : noted && noted->isStall                                     ? noted
                                                                                               : nullptr;
    std::visit(
        [&](auto &result) {
            const NetFailure failure = result.failure;
            const bool isCut = failure == NetFailure::Closed || failure == NetFailure::Reset ||
                               failure == NetFailure::ProxyFailed || failure == NetFailure::TlsFailed;
            if (const kube::Refusal *cause = isCut ? noted : failure == NetFailure::Timeout ? stall : nullptr) {
                result.failure = cause->failure;
                result.detail = cause->detail;
            }
        },
        answer.result);
}

void PodFollower::explain(Observation &observation, const TargetSettings &target) const
{
    const auto *socket = observation.facts.empty() ? nullptr : std::get_if<WebsocketFact>(&observation.facts.front());
    const bool isUnopened = socket && socket->isRefused && socket->status == 0;
    // Without a latency, the canary has only withdrawn an earlier result.
    const Outcome &outcome = observation.outcome;
    const bool isUnanswered =
        outcome.kind == Outcome::Kind::Failed && outcome.status == 0 && outcome.latency.count() > 0;
    const kube::Refusal *cause = isUnopened || isUnanswered ? refusal(target.url, isUnopened) : nullptr;
    if (!cause || cause->failure != NetFailure::ProxyFailed)
        return;
    observation.facts.clear();
    observation.outcome.kind = Outcome::Kind::Failed;
    observation.outcome.failure = cause->failure;
    observation.outcome.detail = cause->detail;
}

const kube::Refusal *PodFollower::refusal(const QUrl &url, bool isWebSocket) const
{
    // The gateway cannot look into TLS.
    return m_session->gateway().refusal(url.host(), url.port(), isWebSocket && url.scheme() != "https"_L1);
}

std::vector<CollectRequest> PodFollower::collection(const ClusterFile &file) const
{
    std::vector<CollectRequest> all;
    const auto add = [&](TargetId target, const QString &name, const QString &saved, const QString &path) {
        const auto spec = std::make_shared<ProbeSpec>();
        spec->id = name;
        spec->target = target;
        spec->endpoint = u"Kubernetes: GET "_s + path;
        spec->request = std::make_shared<const HttpRequest>(m_session->request(path));
        const bool isLog = file.isPod(target);
        all.push_back({{.target = target,
                        .name = name,
                        .path = saved,
                        .ways = {{spec->endpoint, isLog ? CollectOffer::Form::Log : CollectOffer::Form::Json}},
                        .scope = isLog ? CollectOffer::Scope::Node : CollectOffer::Scope::Cluster,
                        .origin = {}},
                       spec});
    };
    for (TargetId id{0}; file.isNode(id); ++id.value) {
        const auto pod = std::ranges::find(m_fact.pods, file.targetName(id), &WorkloadFact::Pod::name);
        if (pod == m_fact.pods.end())
            continue;
        const QString log =
            u"pods/%1/log?container=%2&timestamps=true&tailLines=20000"_s.arg(pod->name, pod->container);
        if (pod->restarts > 0)
            add(id, u"pod log before the restart"_s, u"logs/pod-previous.log"_s, log + u"&previous=true"_s);
        add(id, u"pod log"_s, u"logs/pod.log"_s, log);
    }
    add(file.workloadId(), u"events"_s, u"kubernetes/events.json"_s, u"events"_s);
    return all;
}

} // namespace rollcall
