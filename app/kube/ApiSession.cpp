// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "kube/ApiSession.h"

#include "cluster/Pods.h"
#include "cluster/ProductProfile.h"
#include "kube/Contexts.h"
#include "kube/Selector.h"
#include "kube/Summary.h"
#include "net/BodyStream.h"
#include "net/Ssh.h"

#include <QJsonDocument>

namespace rollcall::kube {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

Error troubleIn(const HttpResult &result)
{
    if (!result.answered())
        return {u"unreachable"_s, failureName(result.failure)};
    const QString message = QJsonDocument::fromJson(result.body)[u"message"].toString();
    const QString said = complaintIn(message.isEmpty() ? result.body.left(4096) : message.toUtf8());
    if (result.status == 401 || result.body.contains("getting credentials"))
        return {u"login"_s, said};
    return {result.status == 403 ? u"forbidden"_s : result.status == 400 ? u"refused"_s : u"unreachable"_s, said};
}

QString podsPath(const QString &selector)
{
    return u"pods?labelSelector="_s + QString::fromLatin1(QUrl::toPercentEncoding(selector));
}

} // namespace

class ApiSession::Round final : public TcpConnect
{
public:
    Round(ApiSession &session, TcpRequest request, Finished finished)
        : m_session(session),
          m_request(std::move(request)),
          m_finished(std::move(finished)),
          m_end(session.m_clock.makeTimer([this] { deliver(); }))
    {
        m_result.sentAt = session.m_clock.now();
        m_result.sentUtc = session.m_clock.utc();
        m_end->startAt(m_result.sentAt + m_request.timeout);
        if (std::optional<Error> trouble = session.launch())
            finish(std::move(trouble));
        else
            proceed();
    }

    ~Round() override
    {
        if (m_session.m_waiting == this)
            m_session.m_waiting = nullptr;
    }

    void cancel() override
    {
        m_result.failure = NetFailure::Cancelled;
        finish({});
    }

    void proceed()
    {
        if (std::optional<Error> failure = m_session.m_kubectl->failure())
            finish(std::move(failure));
        else if (m_session.m_kubectl->socketPath().isEmpty())
            m_session.m_waiting = this;
        else
            askPods();
    }

private:
    enum class Need { Required, Wanted, UnlessForbidden, Optional };

    /// A part that cannot be read is passed on as an empty body, unless it is required.
    void get(const HttpRequest &request, const std::function<void(const QByteArray &)> &next, Need need = Need::Wanted)
    {
        const QString path = request.url.path();
        if (const Error *denial = need == Need::Required ? nullptr : m_session.denial(path)) {
            noteGap(*denial, need);
            return next({});
        }
        const auto take = [this, next, need, path](HttpResult &&result) {
            if (result.answered() && result.status == 200)
                return next(result.body);
            const Error trouble = troubleIn(result);
            if (need == Need::Required || !result.answered() || trouble.code == "login"_L1)
                return finish(trouble);
            m_session.noteDenial(path, result);
            noteGap(trouble, need);
            next({});
        };
        m_calls.push_back(m_session.m_http.start(std::make_shared<const HttpRequest>(request), take));
    }

    void noteGap(const Error &trouble, Need need)
    {
        if (!m_gap && (need == Need::Wanted || (need == Need::UnlessForbidden && trouble.code != "forbidden"_L1)))
            m_gap = trouble;
    }

    static QJsonArray itemsIn(const QByteArray &list) { return QJsonDocument::fromJson(list)[u"items"].toArray(); }

    void askPods()
    {
        const auto take = [this](const QByteArray &body) {
            const QJsonDocument list = QJsonDocument::fromJson(body);
            if (list[u"kind"] != "PodList"_L1)
                return finish(Error{u"unreachable"_s, u"the answer is not a list of pods"_s});
            m_objects.emplace().pods = list[u"items"].toArray();
            m_objects->readAt = m_session.m_clock.utc();
            m_session.m_answeredAt = m_session.m_clock.now();
            m_session.m_returnedAt = std::min(m_session.m_returnedAt, m_session.m_answeredAt);
            m_session.watchPods(list[u"metadata"][u"resourceVersion"].toString());
            askWorkloads();
        };
        get(m_session.request(podsPath(m_session.m_settings.selector)), take, Need::Required);
    }

    void list(bool isStateful, Need need, std::function<void()> next)
    {
        const auto take = [this, isStateful, next = std::move(next)](const QByteArray &body) {
            (isStateful ? m_objects->statefulSets : m_objects->deployments) = itemsIn(body);
            next();
        };
        get(m_session.request(isStateful ? u"statefulsets"_s : u"deployments"_s, u"apis/apps/v1"_s), take, need);
    }

    QJsonArray workloads() const { return workloadsOf(*m_objects, m_session.m_settings.selector); }

    void askWorkloads()
    {
        if (QStringList owners = ownersOf(m_objects->pods); !owners.isEmpty())
            m_session.m_owners = std::move(owners);
        m_objects->formerOwners = m_session.m_owners;
        const bool isStateful = m_session.m_owners.value(0).startsWith("statefulset/"_L1);
        list(isStateful, Need::Wanted, [this, isStateful] {
            // A job server is a Deployment, and without pods nothing tells the workload's kind.
            if (isStateful || workloads().isEmpty())
                list(!isStateful, Need::UnlessForbidden, [this] { askJobServer(); });
            else
                askJobServer();
        });
    }

    /// A Deployment does not count its pods that are shutting down.
    void askJobServer()
    {
        const QJsonValue spec = jobServerOf(*m_objects, m_session.m_settings).value(u"spec");
        if (spec[u"replicas"] != 0)
            return askOperator();
        get(m_session.request(podsPath(selectorOf(spec[u"selector"][u"matchLabels"].toObject()))),
            [this](const QByteArray &body) {
                m_objects->jobServerPods = itemsIn(body);
                askOperator();
            });
    }

    void askOperator()
    {
        const QString name = ownerOf(workloads().at(0), "Mattermost"_L1);
        if (name.isEmpty())
            return finish({});
        get(m_session.request(u"mattermosts/"_s + name, u"apis/installation.mattermost.com/v1beta1"_s),
            [this](const QByteArray &body) {
                m_objects->resource = QJsonDocument::fromJson(body).object();
                get(m_session.request(u"jobs?fieldSelector=metadata.name%3Dmattermost-update-check"_s,
                                      u"apis/batch/v1"_s),
                    std::bind_front(&Round::takeJob, this));
            });
    }

    void takeJob(const QByteArray &list)
    {
        m_objects->job = itemsIn(list).at(0).toObject();
        if (m_objects->job.isEmpty())
            return finish({});
        get(m_session.request(u"pods?labelSelector=job-name%3Dmattermost-update-check"_s), [this](
                                                                                               const QByteArray &body) {
            const auto madeAt = [](const QJsonValue &pod) { return pod[u"metadata"][u"creationTimestamp"].toString(); };
            for (const QJsonValue pod : itemsIn(body)) {
                if (madeAt(pod) >= madeAt(m_objects->jobPod))
                    m_objects->jobPod = pod.toObject();
            }
            const QString name = m_objects->jobPod.value(u"metadata")[u"name"].toString();
            const QString container = jobContainerOf(m_objects->jobPod);
            if (!isObjectName(name) || !isObjectName(container))
                return finish({});
            const auto takeLog = [this](const QByteArray &log) {
                m_objects->jobLog = QString::fromUtf8(log);
                finish({});
            };
            get(m_session.request(u"pods/%1/log?container=%2&tailLines=8"_s.arg(name, container)), takeLog,
                Need::Optional);
        });
    }

    void finish(std::optional<Error> trouble)
    {
        m_trouble = std::move(trouble ? trouble : m_gap);
        m_end->startAt(m_session.m_clock.now());
    }

    void deliver()
    {
        m_calls.clear();
        QJsonObject answer = m_objects ? summaryOf(*m_objects, m_session.m_settings) : QJsonObject();
        if (m_trouble) {
            answer.insert(u"trouble", m_trouble->code);
            answer.insert(u"message", m_trouble->message);
            m_session.m_needsLogin = m_trouble->code == "login"_L1;
            if (!m_objects)
                m_session.m_returnedAt = TimePoint::max();
        }
        if (m_session.m_recheck.wantsEarlyRound(answer, m_session.m_clock.now()))
            m_session.announce(1500ms);
        m_result.answer = QJsonDocument(answer).toJson(QJsonDocument::Compact);
        m_result.answerSize = m_result.answer.size();
        m_result.total =
            std::chrono::duration_cast<std::chrono::microseconds>(m_session.m_clock.now() - m_result.sentAt);
        if (const Finished finished = std::exchange(m_finished, nullptr))
            finished(std::exchange(m_result, {})); // the owner may destroy this object here
    }

    ApiSession &m_session; ///< kept alive by the request
    TcpRequest m_request;
    Finished m_finished;
    std::unique_ptr<Timer> m_end;
    std::vector<std::unique_ptr<HttpCall>> m_calls;
    std::optional<Objects> m_objects;
    std::optional<Error> m_trouble = Error{u"unreachable"_s, u"timeout"_s};
    std::optional<Error> m_gap; ///< the first part that could not be read
    TcpResult m_result;
};

ApiSession::ApiSession(Clock &clock, HttpClient &http, const ClusterFile &file)
    : m_clock(clock),
      m_http(http),
      m_settings(*file.kubernetes),
      m_news(clock.makeTimer([this] {
          if (m_hasNews)
              m_hasNews();
      })),
      m_gateway(clock, {.space = m_settings.space,
                        .usesCookie = profileOf(file.product).takesTokenAsCookie,
                        .patience = file.timeout * 2 / 5,
                        .kubectlSocket = [this] { return m_kubectl ? m_kubectl->socketPath() : QByteArray(); },
                        .doubted =
                            [this] {
                                if (!m_needsLogin)
                                    announce(100ms);
                            }})
{
    m_settings.port = podUrl(file, u"pod"_s).port();
}

void ApiSession::allow(const QString &server)
{
    if (std::exchange(m_server, server) == server)
        return;
    m_kubectl.reset();
    announce(100ms);
}

std::optional<Error> ApiSession::launch()
{
    if (m_kubectl && !m_kubectl->failure() && !std::exchange(m_needsLogin, false))
        return {};
    m_kubectl.reset();
    const Result<Context> context = contextNamed(m_settings.context);
    if (!context)
        return Error{u"no-context"_s, context.error().message};
    if (context.value().server != m_server)
        return Error{u"not-agreed"_s, context.value().server};
    m_denials.clear();
    m_gateway.beginSession(context.value().hasProxy);
    m_kubectl = std::make_unique<KubectlProxy>(m_settings, [this] {
        if (m_waiting)
            std::exchange(m_waiting, nullptr)->proceed();
    });
    return {};
}

HttpRequest ApiSession::request(const QString &path, const QString &group) const
{
    HttpRequest made;
    made.url =
        QUrl(u"http://localhost:%1/%2/namespaces/%3/"_s.arg(Gateway::ApiPort).arg(group, m_settings.space) + path);
    made.proxy = m_gateway.url();
    made.timeout = 1min;
    made.maxBody = 64'000'000;
    return made;
}

const Error *ApiSession::denial(const QString &path)
{
    std::erase_if(m_denials, [this](const auto &entry) { return entry.second.second <= m_clock.now(); });
    const auto found = m_denials.find(path);
    return found == m_denials.end() ? nullptr : &found->second.first;
}

void ApiSession::noteDenial(const QString &path, const HttpResult &result)
{
    if (result.status == 403)
        m_denials.insert_or_assign(path, std::pair(troubleIn(result), m_clock.now() + Gateway::DenialPause));
}

/// What changed is not read here: any event leads to a new list, so that there is one way to the truth.
void ApiSession::watchPods(const QString &version)
{
    if (m_watch || !m_hasNews || denial(u"watch"_s))
        return;
    HttpRequest stream = request(podsPath(m_settings.selector) + u"&watch=1&timeoutSeconds=240&resourceVersion="_s +
                                 QString::number(version.toULongLong()));
    stream.timeout = 5min;
    const auto changed = [this](QByteArrayView) {
        announce(250ms);
        return true;
    };
    m_watch = startStream(m_http, std::make_shared<const HttpRequest>(stream), changed, [this](HttpResult &&result) {
        if (result.status == 200)
            announce(1s);
        noteDenial(u"watch"_s, result);
        m_watch.reset();
    });
}

void ApiSession::announce(Milliseconds delay)
{
    if (!m_news->isActive() || m_clock.now() + delay < m_newsAt)
        m_news->startAt(m_newsAt = m_clock.now() + delay);
}

std::unique_ptr<TcpConnect> ApiSession::exchange(Clock &, const TcpRequest &request, TcpConnect::Finished finished)
{
    return std::make_unique<Round>(*this, request, std::move(finished));
}

QString ApiSession::shellCommand(const TcpRequest &) const
{
    return shellLine({u"kubectl"_s, u"--context"_s, m_settings.context, u"-n"_s, m_settings.space, u"get"_s, u"pods"_s,
                      u"-l"_s, m_settings.selector});
}

} // namespace rollcall::kube
