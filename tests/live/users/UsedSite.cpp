// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "UsedSite.h"

#include "alerts/AlertText.h"
#include "commands/WindowHistory.h"
#include "history/StoredHistory.h"
#include "platform/SavedFile.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall::test {
namespace {

QByteArray bytesIn(const QString &path)
{
    QFile file(path);
    return file.open(QFile::ReadOnly) ? file.readAll().trimmed() : QByteArray();
}

struct DelayedCall final : HttpCall
{
    std::unique_ptr<Timer> timer;
    std::unique_ptr<HttpCall> sent;

    void cancel() override
    {
        if (sent)
            sent->cancel();
    }
};

QString clockTime(qint64 at)
{
    return QDateTime::fromMSecsSinceEpoch(at).toUTC().toString(u"HH:mm:ss ");
}

} // namespace

UsedSite::UsedSite(Kind kind, unsigned seed, const std::function<void(QJsonObject &)> &edit, bool hasNoise)
    : VirtualDemo({}, {.nodes = kind == Small ? 1 : 3, .version = u"10.11.15"_s, .load = 0, .seed = seed})
{
    qputenv("HOME", m_folder.path().toUtf8());
    qputenv("USERS_HOOK", "http://127.0.0.1:9/alerts");
    QJsonObject file = QJsonDocument::fromJson(cluster.clusterFile()).object();
    m_publicUrl = QUrl(file.value(u"publicUrl").toString());
    users = std::make_unique<SimulatedUsers>(clock, m_publicUrl.toString(),
                                             bytesIn(file.value(u"token")[u"file"].toString()),
                                             kind == Quiet   ? 1
                                             : kind == Small ? 3
                                                             : 12,
                                             kind == Quiet ? 60s : 3s, seed);
    users->accessLog.setFileName(m_folder.filePath(u"access.log"_s));
    EXPECT_TRUE(users->accessLog.open(QFile::Append | QFile::Unbuffered));
    for (const QStringView key : {u"interval", u"timeout", u"retryAfter"})
        file.remove(key);
    file[u"notify"] = QJsonDocument::fromJson(R"([{"kind":"webhook","url":{"env":"USERS_HOOK"}}])").array();
    if (kind == Small) {
        QJsonObject node = file.value(u"nodes")[0].toObject();
        node[u"metrics"] = node[u"gossip"] = false;
        file[u"nodes"] = QJsonArray{node};
        file.remove(u"database");
    }
    if (edit)
        edit(file);
    EXPECT_TRUE(saveFile(path(), QJsonDocument(file).toJson()).ok());
    if (hasNoise)
        m_noise.emplace(seed, now());
    restartWatch();
    run(2min);
}

UsedSite::~UsedSite()
{
    if (testing::Test::HasFailure() && !qEnvironmentVariableIsSet("ROLLCALL_SEEDS"))
        std::cout << transcript();
    m_watch.reset();
    settle();
    qputenv("HOME", m_home);
}

std::unique_ptr<HttpCall> UsedSite::start(std::shared_ptr<const HttpRequest> request, Finished finished)
{
    const bool isAlert = request->url.path() == u"/alerts";
    const Answer answer = isAlert ? FakeHttp::answer(200, "ok") : intercept ? intercept(*request) : std::nullopt;
    if (!answer && m_noise && request->url.path() == u"/api/v4/logs") {
        const int most = request->url.query().section(u'=', -1).toInt();
        return http.start(std::move(request), [this, most, finished = std::move(finished)](HttpResult &&result) {
            if (result.status == 200)
                result.body = m_noise->mixedInto(result.body, most, now(), *users);
            finished(std::move(result));
        });
    }
    if (const Milliseconds delay = !answer && delayOf ? delayOf(*request) : 0ms; delay > 0ms) {
        auto call = std::make_unique<DelayedCall>();
        call->timer = clock.makeTimer([this, &sent = call->sent, request, delay, finished = std::move(finished)] {
            sent = http.start(request, [delay, finished](HttpResult &&result) {
                result.timings.total += delay;
                finished(std::move(result));
            });
        });
        call->timer->startAt(clock.now() + delay);
        return call;
    }
    if (!answer)
        return http.start(std::move(request), std::move(finished));
    if (isAlert)
        alerts << QJsonDocument::fromJson(request->body).object();
    m_reply = *answer;
    m_fake.requests.clear();
    return m_fake.start(std::move(request), std::move(finished));
}

void UsedSite::withAccessLog(QJsonObject &file)
{
    QJsonObject proxy = file.value(u"proxy").toObject();
    proxy[u"accessLog"] = QJsonObject{{u"file"_s, u"access.log"_s}};
    file[u"proxy"] = proxy;
}

void UsedSite::withCanary(QJsonObject &file)
{
    file[u"canary"] = QJsonObject{{u"team"_s, u"lab"_s}, {u"channel"_s, u"probe"_s}};
}

QJsonObject UsedSite::check()
{
    VirtualCommand command(*this, static_cast<HttpClient &>(*this), {u"check"_s, path(), u"--trust"_s, u"--json"_s});
    EXPECT_LT(command.status(), 3) << command.errors.toStdString();
    return command.json();
}

void UsedSite::run(Milliseconds length)
{
    for (const TimePoint end = clock.now() + length; clock.now() < end;) {
        clock.advance(1s);
        for (int idle = 0; idle < 2;) {
            clock.advance(0ms);
            idle = QAbstractEventDispatcher::instance()->processEvents(QEventLoop::AllEvents) ? 0 : idle + 1;
        }
        settle();
    }
}

void UsedSite::runUntilCalm()
{
    run(90s);
    for (int i = 0; i < 60 && !openAlerts().isEmpty(); ++i)
        run(30s);
    run(20s);
}

void UsedSite::set(const QString &fault, bool isOn)
{
    m_events << clockTime(now()) + (isOn ? u"+ "_s : u"- "_s) + fault;
    const QString name = fault.section(u':', 0, 0);
    if (name == u"posts-refused") {
        if (users->atProxy.erase(u"post"_s); isOn)
            users->atProxy[u"post"_s] = 403;
        return;
    }
    for (const QString &node : fault.endsWith(u":all") ? cluster.nodeNames() : QStringList{fault.section(u':', 1)})
        EXPECT_TRUE((name == u"proxy-stops" ? cluster.runProxy(!isOn)
                     : isOn                 ? cluster.inject(name, node)
                                            : cluster.mend(name, node))
                        .ok());
}

void UsedSite::suffer(const QString &fault, Milliseconds length)
{
    set(fault, true);
    run(length);
    set(fault, false);
}

void UsedSite::restartWatch(bool keeps)
{
    m_events << clockTime(now()) + u"the watch starts"_s;
    m_watch.reset();
    settle();
    QStringList arguments{u"watch"_s,
                          path(),
                          u"--trust"_s,
                          u"--metrics"_s,
                          u"127.0.0.1:0"_s,
                          u"--page"_s,
                          m_folder.filePath(u"page.html"_s)};
    if (!keeps)
        arguments << u"--no-keep"_s;
    m_watch = std::make_unique<VirtualCommand>(*this, static_cast<HttpClient &>(*this), arguments);
    settle();
}

QList<QJsonObject> UsedSite::openAlerts() const
{
    QMap<QString, QJsonObject> open;
    for (const QJsonObject &alert : alerts) {
        const QString id = alert[u"problem"][u"id"].toString();
        open[id] = alert;
        if (alert[u"event"] == "resolved"_L1 && (!alert[u"unverified"].toBool() || alert[u"removed"].toBool()))
            open.remove(id);
    }
    return open.values();
}

QJsonObject UsedSite::summary()
{
    settle();
    VirtualCommand report({u"report"_s, path(), u"--period"_s, u"1d"_s, u"--json"_s});
    EXPECT_EQ(report.status(), 0) << report.errors.toStdString();
    return report.json();
}

QList<QJsonObject> UsedSite::incidents()
{
    QList<QJsonObject> all;
    for (const QJsonValue each : summary().value(u"incidents").toArray())
        all.prepend(each.toObject());
    return all;
}

std::vector<Incident> UsedSite::storedIncidents() const
{
    settle();
    return storedhistory::incidents(historyOf(path(), ClusterFile::load(path()).value()), 0, now(), 100).value();
}

UptimeTally UsedSite::tally(qint64 from, qint64 to) const
{
    const QString folder = historyOf(path(), ClusterFile::load(path()).value());
    return Availability(storedhistory::uptime(folder, from, to).value(), from, to).total();
}

QString UsedSite::page() const
{
    settle();
    static const QRegularExpression tags(uR"((\s*<[^>]*>\s*)+)"_s);
    return QString::fromUtf8(bytesIn(m_folder.filePath(u"page.html"_s)))
        .section(u"</style>"_s, -1)
        .replace(tags, u"|"_s);
}

QString UsedSite::metrics()
{
    m_watch->runUntil([] { return true; });
    const auto request = std::make_shared<HttpRequest>();
    request->url = QUrl(QString::fromUtf8(m_watch->errors).section(u"serving metrics at "_s, 1).section(u'\n', 0, 0));
    std::optional<QString> text;
    const auto call = http.start(request, [&text](HttpResult &&result) { text = QString::fromUtf8(result.body); });
    runUntil(
        10s, [&text] { return text.has_value(); }, 1ms);
    return text.value_or(QString());
}

std::string UsedSite::transcript()
{
    QStringList lines = m_events;
    for (const QJsonObject &alert : std::as_const(alerts))
        lines << clockTime(timeIn(alert[u"at"])) +
                     u"alert %1 %2 [%3] %4"_s.arg(alert[u"problem"][u"id"].toString().left(3), textOfAlert(alert).title,
                                                  alert[u"impact"][u"level"].toString(), alert[u"detail"].toString());
    for (const QJsonObject &each : incidents())
        lines << clockTime(timeIn(each[u"openedAt"])) + u"incident until %1%2: %3 (%4 failed)"_s
                                                            .arg(clockTime(timeIn(each[u"lastSeenAt"])),
                                                                 each[u"code"].toString(), each[u"title"].toString())
                                                            .arg(each[u"failedRequests"].toInt());
    lines.sort();
    const UptimeTally all = tally(now() - 86'400'000, now());
    lines << u"outage %1 s, degraded %2 s, unknown %3 s"_s.arg(all.outage / 1000)
                 .arg(all.degraded / 1000)
                 .arg(all.unclear / 1000);
    return lines.join(u'\n').toStdString() + '\n';
}

} // namespace rollcall::test
