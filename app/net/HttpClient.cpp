// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/HttpClient.h"

#include "net/CurlExchange.h"
#include "net/Redirect.h"
#include "platform/SocketPoll.h"

#include <QElapsedTimer>
#include <QSocketNotifier>
#include <QTimer>
#include <deque>
#include <limits>
#include <unordered_map>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// libcurl scans the connection cache of a multi handle for each exchange. Measured at 10,000 hosts: 110 us per request
/// with 1,000 hosts per handle, 95 with 320, 57 with 64; with fewer, the handles' own tables cost more again.
constexpr int HostsPerMulti = 64;
constexpr int MostMultis = 256;
constexpr int MostKept = 3 * HostsPerMulti; ///< connections per multi handle; a node has two ports
/// How many idle handles are kept per expected target.
constexpr int HandlesPerTarget = 4;
constexpr int MostHandles = 12000;
/// How long one event may run before the window gets its turn. Starting requests comes first and has a tighter limit,
/// because a sweep over hundreds of nodes opens hundreds of connections at once.
constexpr qint64 StartBudget = 1'500'000; // nanoseconds
constexpr qint64 TurnBudget = 4'000'000;

constexpr qint64 Never = std::numeric_limits<qint64>::max();

void initCurlOnce()
{
    static const CURLcode done = curl_global_init(CURL_GLOBAL_DEFAULT);
    Q_UNUSED(done)
}

class CurlClient;

/// What the caller owns. The exchange itself belongs to the client, which reuses it.
class CurlCall final : public HttpCall
{
public:
    CurlCall(CurlClient &client, CurlExchange *exchange, HttpClient::Finished callback)
        : finished(std::move(callback)), m_client(client), m_exchange(exchange)
    {}
    ~CurlCall() override;
    void cancel() override;
    /// Detaches from the exchange, which has ended or is about to be destroyed with the client.
    void letGo() { m_exchange = nullptr; }
    void setExchange(CurlExchange *exchange) { m_exchange = exchange; }
    void stamp(const Clock &clock)
    {
        sentAt = clock.now();
        sentUtc = clock.utc();
    }
    /// Whether the wall clock was set, or this computer suspended, since stamp().
    bool hasClockJumped(const Clock &clock) const
    {
        return std::chrono::abs(Milliseconds(sentUtc.msecsTo(clock.utc())) - (clock.now() - sentAt)) > 500ms;
    }

    HttpClient::Finished finished;
    TimePoint sentAt;
    QDateTime sentUtc;
    int redirects = 0; ///< followed so far

private:
    CurlClient &m_client;
    CurlExchange *m_exchange;
};

/// One multi handle, which serves a share of the hosts.
struct CurlMulti
{
    CURLM *handle = nullptr;
    CurlClient *client = nullptr;
    qint64 due = Never; ///< when curl wants to be called, even without a socket event
    int running = 0;
    bool isTouched = false; ///< curl has worked on it, so transfers may have ended
    bool isRetired = false; ///< after closeConnections(): deleted once its last exchange ends
};

class CurlClient final : public HttpClient, public StreamingClient
{
public:
    CurlClient(Clock &clock, int expectedTargets);
    ~CurlClient() override;
    std::unique_ptr<HttpCall> start(std::shared_ptr<const HttpRequest> request, Finished finished) override
    {
        return start(std::move(request), {}, std::move(finished));
    }
    std::unique_ptr<HttpCall> start(std::shared_ptr<const HttpRequest>, BodySink sink, Finished finished) override;
    void expectTargets(int targets) override;
    void closeConnections() override;

    void drop(CurlExchange *exchange);
    void cancel(CurlExchange *exchange);

private:
    static int onSocket(CURL *, curl_socket_t socket, int what, void *multi, void *);
    static int onTimer(CURLM *, long wait, void *multi);

    std::unique_ptr<CurlMulti> makeMulti();
    void freeMulti(CurlMulti &multi);
    CurlMulti &multiFor(const CurlExchange &exchange);
    CurlExchange *take(std::shared_ptr<const HttpRequest> request);
    void recycle(CurlExchange *exchange);
    void evictOldest();
    void enqueue(CurlExchange *exchange);
    void leave(CurlExchange *exchange);

    void turn();
    void startQueued();
    void driveSockets();
    void driveTimers();
    void drive(CurlMulti &multi, curl_socket_t socket, int what);
    void harvest();
    void freeRetired();
    void deliver();
    bool follow(CurlExchange *exchange);
    void arm();

    Clock &m_clock;
    QElapsedTimer m_elapsed;
    qint64 m_turnStarted = 0;
    SocketPoll m_sockets;
    TlsSetups m_setups;
    QSocketNotifier m_notifier;
    QTimer m_timer;
    qint64 m_armedFor = Never;
    std::size_t m_mostIdle = 0;

    std::vector<std::unique_ptr<CurlMulti>> m_multis;
    std::vector<std::unique_ptr<CurlMulti>> m_retired;
    std::vector<CurlMulti *> m_touched;
    std::vector<std::unique_ptr<CurlExchange>> m_active; ///< indexed by CurlExchange::slot
    std::deque<CurlExchange *> m_queue;                  ///< waiting to be handed to curl
    std::deque<CurlExchange *> m_done;                   ///< waiting to be delivered
    /// Idle handles by the request they are set up for, with their age in m_idleOrder.
    struct Idle
    {
        std::unique_ptr<CurlExchange> exchange;
        quint64 age = 0;
    };
    std::unordered_map<const HttpRequest *, Idle> m_idle;
    std::deque<std::pair<const HttpRequest *, quint64>> m_idleOrder; ///< oldest first; may contain outdated entries
    quint64 m_age = 0;
    /// Set to false on destruction, which may happen inside a callback.
    std::shared_ptr<bool> m_isAlive = std::make_shared<bool>(true);
};

CurlCall::~CurlCall()
{
    if (m_exchange)
        m_client.drop(m_exchange);
}

void CurlCall::cancel()
{
    if (m_exchange)
        m_client.cancel(m_exchange);
}

CurlClient::CurlClient(Clock &clock, int expectedTargets)
    : m_clock(clock), m_notifier(m_sockets.descriptor(), QSocketNotifier::Read)
{
    m_elapsed.start();
    CurlClient::expectTargets(expectedTargets);
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] {
        m_armedFor = Never;
        turn();
    });
    QObject::connect(&m_notifier, &QSocketNotifier::activated, &m_notifier, [this] { turn(); });
}

void CurlClient::expectTargets(int targets)
{
    const int expected = std::clamp(targets, 1, 1'000'000);
    const auto count = std::size_t(std::clamp((expected + HostsPerMulti - 1) / HostsPerMulti, 1, MostMultis));
    m_mostIdle = std::max(m_mostIdle, std::size_t(std::clamp(HandlesPerTarget * expected, 64, MostHandles)));
    while (m_multis.size() < count)
        m_multis.push_back(makeMulti());
}

CurlClient::~CurlClient()
{
    *m_isAlive = false;
    for (const auto &exchange : m_active) {
        if (exchange->call)
            static_cast<CurlCall *>(exchange->call)->letGo();
        if (exchange->state == CurlExchange::State::Running)
            curl_multi_remove_handle(static_cast<CurlMulti *>(exchange->multi)->handle, exchange->easy());
    }
    m_active.clear();
    m_idle.clear();
    for (const auto &multi : m_multis)
        freeMulti(*multi);
    for (const auto &multi : m_retired)
        freeMulti(*multi);
}

std::unique_ptr<CurlMulti> CurlClient::makeMulti()
{
    auto multi = std::make_unique<CurlMulti>();
    multi->handle = curl_multi_init();
    multi->client = this;
    const auto set = [&](CURLMoption option, auto value) { curl_multi_setopt(multi->handle, option, value); };
    set(CURLMOPT_SOCKETFUNCTION, &CurlClient::onSocket);
    set(CURLMOPT_SOCKETDATA, static_cast<void *>(multi.get()));
    set(CURLMOPT_TIMERFUNCTION, &CurlClient::onTimer);
    set(CURLMOPT_TIMERDATA, static_cast<void *>(multi.get()));
    set(CURLMOPT_MAXCONNECTS, long(MostKept));
    return multi;
}

void CurlClient::freeMulti(CurlMulti &multi)
{
    curl_multi_cleanup(multi.handle);
    multi.handle = nullptr;
}

int CurlClient::onSocket(CURL *, curl_socket_t socket, int what, void *multi, void *)
{
    std::uint32_t wanted = 0;
    if (what == CURL_POLL_IN || what == CURL_POLL_INOUT)
        wanted |= SocketPoll::Read;
    if (what == CURL_POLL_OUT || what == CURL_POLL_INOUT)
        wanted |= SocketPoll::Write;
    static_cast<CurlMulti *>(multi)->client->m_sockets.want(socket, wanted, multi);
    return 0;
}

int CurlClient::onTimer(CURLM *, long wait, void *data)
{
    auto *multi = static_cast<CurlMulti *>(data);
    multi->due = wait < 0 ? Never : multi->client->m_elapsed.elapsed() + wait;
    return 0;
}

CurlMulti &CurlClient::multiFor(const CurlExchange &exchange)
{
    return *m_multis[exchange.place() % m_multis.size()];
}

std::unique_ptr<HttpCall> CurlClient::start(std::shared_ptr<const HttpRequest> request, BodySink sink,
                                            Finished finished)
{
    CurlExchange *exchange = take(std::move(request));
    exchange->setSink(std::move(sink));
    auto call = std::make_unique<CurlCall>(*this, exchange, std::move(finished));
    call->stamp(m_clock);
    exchange->call = call.get();
    exchange->checkRoute([this, exchange] { enqueue(exchange); });
    return call;
}

/// Returns a handle that is set up for this request, reusing the previous one if possible.
CurlExchange *CurlClient::take(std::shared_ptr<const HttpRequest> request)
{
    std::unique_ptr<CurlExchange> exchange;
    QString problem;
    if (const auto known = m_idle.find(request.get()); known != m_idle.end()) {
        exchange = std::move(known->second.exchange);
        m_idle.erase(known);
    } else {
        if (m_idle.size() >= m_mostIdle)
            evictOldest();
        exchange = std::make_unique<CurlExchange>(m_sockets, m_setups);
        problem = exchange->setUp(std::move(request));
    }
    exchange->begin();
    exchange->state = CurlExchange::State::Queued;
    if (!problem.isEmpty()) {
        exchange->refuse(problem);
        exchange->state = CurlExchange::State::Done;
    }
    exchange->slot = m_active.size();
    m_active.push_back(std::move(exchange));
    return m_active.back().get();
}

void CurlClient::enqueue(CurlExchange *exchange)
{
    (exchange->state == CurlExchange::State::Queued ? m_queue : m_done).push_back(exchange);
    arm();
}

/// Removes the exchange from curl and from the queues.
void CurlClient::leave(CurlExchange *exchange)
{
    switch (exchange->state) {
    case CurlExchange::State::Idle:
        break;
    case CurlExchange::State::Queued:
        exchange->hostCheck.reset();
        std::erase(m_queue, exchange);
        break;
    case CurlExchange::State::Running: {
        auto *multi = static_cast<CurlMulti *>(exchange->multi);
        curl_multi_remove_handle(multi->handle, exchange->easy());
        --multi->running;
        break;
    }
    case CurlExchange::State::Done:
        std::erase(m_done, exchange);
        break;
    }
    exchange->state = CurlExchange::State::Idle;
}

/// Removes the exchange from the active ones, and keeps it if the same request can run again.
void CurlClient::recycle(CurlExchange *exchange)
{
    std::unique_ptr<CurlExchange> owned = std::move(m_active[exchange->slot]);
    if (owned->slot + 1 != m_active.size()) {
        m_active[owned->slot] = std::move(m_active.back());
        m_active[owned->slot]->slot = owned->slot;
    }
    m_active.pop_back();
    owned->state = CurlExchange::State::Idle;
    owned->call = nullptr;
    if (owned->result().failure != NetFailure::None)
        return; // discarded, because curl's state after a failure could distort the next result
    if (owned->request().use_count() == 1)
        return; // no other owner: this request cannot run again
    const HttpRequest *request = owned->request().get();
    const auto [place, isNew] = m_idle.try_emplace(request);
    if (!isNew)
        return; // the same request ran twice at once: one handle is enough
    place->second = {std::move(owned), ++m_age};
    m_idleOrder.emplace_back(request, m_age);
    // Removing up to two entries for each one added keeps the list short. Drops those that were reused, have no other
    // owner left or exceed the limit.
    for (int i = 0; i < 2 && !m_idleOrder.empty(); ++i) {
        const auto &[oldest, age] = m_idleOrder.front();
        const auto found = m_idle.find(oldest);
        const bool isOutdated = found == m_idle.end() || found->second.age != age;
        if (!isOutdated && found->second.exchange->request().use_count() > 1 && m_idle.size() <= m_mostIdle)
            break;
        if (!isOutdated)
            m_idle.erase(found);
        m_idleOrder.pop_front();
    }
}

void CurlClient::evictOldest()
{
    while (!m_idleOrder.empty()) {
        const auto [oldest, age] = m_idleOrder.front();
        m_idleOrder.pop_front();
        const auto found = m_idle.find(oldest);
        if (found == m_idle.end() || found->second.age != age)
            continue;
        m_idle.erase(found);
        return;
    }
}

void CurlClient::drop(CurlExchange *exchange)
{
    leave(exchange);
    exchange->fail(NetFailure::Cancelled, {}); // marked as failed, so that the interrupted handle is not reused
    recycle(exchange);
}

void CurlClient::cancel(CurlExchange *exchange)
{
    if (exchange->state == CurlExchange::State::Done)
        std::erase(m_done, exchange);
    else
        leave(exchange);
    exchange->fail(NetFailure::Cancelled, u"cancelled"_s);
    exchange->state = CurlExchange::State::Done;
    enqueue(exchange);
}

void CurlClient::closeConnections()
{
    // curl offers no way to close idle connections, so the multi handles are replaced. The old ones are deleted when
    // their last exchange ends.
    for (auto &multi : m_multis) {
        multi->isRetired = true;
        m_retired.push_back(std::exchange(multi, makeMulti()));
    }
    arm();
}

/// Runs on every event: does a limited amount of each kind of work, then returns to the event loop.
void CurlClient::turn()
{
    m_turnStarted = m_elapsed.nsecsElapsed();
    const std::shared_ptr<bool> isAlive = m_isAlive;
    startQueued();
    driveSockets();
    driveTimers();
    harvest();
    // The only step that runs callbacks. It keeps no references, because they may start or destroy calls, or even open
    // a modal dialog.
    deliver();
    if (!*isAlive)
        return;
    startQueued();
    freeRetired();
    arm();
}

void CurlClient::drive(CurlMulti &multi, curl_socket_t socket, int what)
{
    int running = 0;
    if (!multi.isTouched) {
        multi.isTouched = true;
        m_touched.push_back(&multi);
    }
    if (socket == CURL_SOCKET_TIMEOUT)
        multi.due = Never; // curl will set a new time if it needs one
    curl_multi_socket_action(multi.handle, socket, what, &running);
}

void CurlClient::startQueued()
{
    while (!m_queue.empty() && m_elapsed.nsecsElapsed() - m_turnStarted < StartBudget) {
        CurlExchange *exchange = m_queue.front();
        m_queue.pop_front();
        // curl's timings begin here. Time in the queue would make the server's clock look fast.
        if (auto *call = static_cast<CurlCall *>(exchange->call); call->redirects == 0)
            call->stamp(m_clock);
        CurlMulti &multi = multiFor(*exchange);
        exchange->multi = &multi;
        exchange->state = CurlExchange::State::Running;
        ++multi.running;
        curl_multi_add_handle(multi.handle, exchange->easy());
        drive(multi, CURL_SOCKET_TIMEOUT, 0);
    }
}

void CurlClient::driveSockets()
{
    const int ready = m_sockets.wait();
    for (int i = 0; i < ready; ++i) {
        const SocketPoll::Event &event = m_sockets.event(i);
        const int what = ((event.what & SocketPoll::Read) != 0 ? CURL_CSELECT_IN : 0) |
                         ((event.what & SocketPoll::Write) != 0 ? CURL_CSELECT_OUT : 0) |
                         ((event.what & SocketPoll::Fault) != 0 ? CURL_CSELECT_ERR : 0);
        drive(*static_cast<CurlMulti *>(event.owner), event.socket, what);
        // The remaining sockets are still ready, and are reported again next time.
        if (m_elapsed.nsecsElapsed() - m_turnStarted > TurnBudget)
            return;
    }
}

void CurlClient::driveTimers()
{
    const auto driveDue = [this](CurlMulti &multi) {
        if (multi.due != Never && multi.due <= m_elapsed.elapsed())
            drive(multi, CURL_SOCKET_TIMEOUT, 0);
    };
    for (const auto &multi : m_multis)
        driveDue(*multi);
    for (const auto &multi : m_retired)
        driveDue(*multi);
}

/// Collects finished transfers from curl. Their results are queued, because callbacks may take long.
void CurlClient::harvest()
{
    for (CurlMulti *multi : m_touched) {
        multi->isTouched = false;
        int left = 0;
        while (const CURLMsg *message = curl_multi_info_read(multi->handle, &left)) {
            if (message->msg != CURLMSG_DONE)
                continue;
            const CURLcode code = message->data.result;
            char *data = nullptr;
            curl_easy_getinfo(message->easy_handle, CURLINFO_PRIVATE, &data);
            auto *exchange = reinterpret_cast<CurlExchange *>(data); // curl declares private data as char *
            curl_multi_remove_handle(multi->handle, exchange->easy());
            --multi->running;
            exchange->end(code);
            exchange->state = CurlExchange::State::Done;
            m_done.push_back(exchange);
        }
    }
    m_touched.clear();
}

/// Frees as many retired handles as time allows: closing thousands of connections would take too long for one event.
void CurlClient::freeRetired()
{
    for (std::size_t i = 0; i < m_retired.size() && m_elapsed.nsecsElapsed() - m_turnStarted < TurnBudget;) {
        if (m_retired[i]->running > 0) {
            ++i;
            continue;
        }
        freeMulti(*m_retired[i]);
        m_retired[i] = std::move(m_retired.back());
        m_retired.pop_back();
    }
}

void CurlClient::deliver()
{
    const std::shared_ptr<bool> isAlive = m_isAlive;
    while (!m_done.empty()) {
        CurlExchange *exchange = m_done.front();
        m_done.pop_front();
        exchange->state = CurlExchange::State::Idle;
        if (follow(exchange))
            continue;
        auto *call = static_cast<CurlCall *>(exchange->call);
        HttpResult result = exchange->takeResult();
        result.sentAt = call->sentAt;
        result.sentUtc = result.answered() && call->hasClockJumped(m_clock) ? QDateTime() : call->sentUtc;
        if (call->redirects > 0 || result.failure == NetFailure::Cancelled)
            result.timings.total = std::chrono::duration_cast<std::chrono::microseconds>(m_clock.now() - call->sentAt);
        // The exchange must not be used after this: the callback may restart it, or destroy its call or the client.
        call->letGo();
        recycle(exchange);
        const Finished finished = std::move(call->finished);
        finished(std::move(result));
        if (!*isAlive || m_elapsed.nsecsElapsed() - m_turnStarted > TurnBudget)
            return;
    }
}

/// Follows a redirect within the same origin, with a new exchange for the same call.
bool CurlClient::follow(CurlExchange *exchange)
{
    std::shared_ptr<const HttpRequest> request = redirectedRequest(*exchange->request(), exchange->result());
    if (!request)
        return false;
    auto *call = static_cast<CurlCall *>(exchange->call);
    ++call->redirects;
    recycle(exchange);
    CurlExchange *following = take(std::move(request));
    following->call = call;
    call->setExchange(following);
    following->checkRoute([this, following] { enqueue(following); });
    return true;
}

/// Starts the timer for the next turn: at once if work is queued, else when curl wants to be called. A timer that is
/// already set for an earlier time is kept, because each new exchange has a later deadline than the last.
void CurlClient::arm()
{
    qint64 due = Never;
    if (!m_queue.empty() || !m_done.empty()) {
        due = 0;
    } else {
        for (const auto &multi : m_multis)
            due = std::min(due, multi->due);
        for (const auto &multi : m_retired)
            due = std::min(due, multi->running > 0 ? multi->due : 0);
    }
    if (due == Never || due >= m_armedFor)
        return;
    m_armedFor = due;
    const qint64 now = due == 0 ? 0 : m_elapsed.elapsed();
    m_timer.start(Milliseconds(std::max<qint64>(due - now, 0)));
}

} // namespace

std::unique_ptr<HttpClient> HttpClient::make(Clock &clock, int expectedTargets)
{
    initCurlOnce();
    SocketPoll::raiseLimit();
    return std::make_unique<CurlClient>(clock, expectedTargets);
}

} // namespace rollcall
