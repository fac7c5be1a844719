// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/MixedNodes.h"
#include "demo/ServedNode.h"

#include <array>
#include <cmath>

namespace rollcall::demo {

using namespace Qt::StringLiterals;

namespace {

constexpr FaultRow LostRepositories{"repositories-unavailable",
                                    QT_TRANSLATE_NOOP("Faults", "Repositories are unavailable"),
                                    QT_TRANSLATE_NOOP("Faults", "Praefect has no current copy of three repositories.")};
constexpr std::array ServiceNames{"sidekiq1", "praefect1", "gitaly1", "gitaly2"};

/// Its name is its role and a digit.
class GitLabServiceNode final : public ServedNode
{
public:
    GitLabServiceNode(Stage &stage, int number)
        : ServedNode(stage, QString::fromLatin1(ServiceNames.at(std::size_t(number))), number),
          m_role(name().chopped(1))
    {
        addPort(Listener, Kind::Http);
    }

    JsonMembers fileEntry() const override
    {
        JsonMembers entry{{"name", quoted(name())}, {"url", urlAt("http", Listener)}, {"role", quoted(m_role)}};
        if (m_role == u"sidekiq")
            entry.emplace_back("metrics", "{ \"port\": " + QByteArray::number(port(Listener)) + " }");
        return entry;
    }

    bool canHave(const QString &fault) const override
    {
        return fault != QLatin1StringView(LostRepositories.name) || m_role == u"praefect";
    }

protected:
    HttpAnswer answer(const HttpQuestion &question, int) override
    {
        const QByteArray body = m_role == u"sidekiq" ? ofSidekiq(question.path()) : ofGo(question);
        return madeAnswer(body.isEmpty() ? "404 Not Found" : "200 OK",
                          {{"Content-Type", body.startsWith('{') ? "application/json" : "text/plain"}}, body);
    }

private:
    static constexpr int Listener = 9236;

    QByteArray ofSidekiq(const QByteArray &path) const
    {
        if (path == "/metrics")
            return "gitlab_ruby_threads_running_threads " + goNumber(std::round(31 * breath(73))) +
                   "\nruby_process_start_time_seconds " + goNumber(startedAt()) + '\n';
        return path == "/readiness" ? R"({"status":"ok"})" : "";
    }

    QByteArray ofGo(const HttpQuestion &question) const
    {
        const int goroutines = int((m_role == u"gitaly" ? 82 : 52) * breath(47));
        if (question.path() == "/metrics")
            return "go_goroutines " + QByteArray::number(goroutines) + "\nprocess_resident_memory_bytes " +
                   goNumber(std::round(2e8 * breath(900))) + "\nprocess_start_time_seconds " + goNumber(startedAt()) +
                   '\n';
        if (question.path() == "/db_metrics" && m_role == u"praefect")
            return QByteArray("gitaly_praefect_unavailable_repositories{virtual_storage=\"default\"} ")
                .append(has(QLatin1StringView(LostRepositories.name)) ? "3\n" : "0\n");
        return question.path() == "/debug/pprof/goroutine" ? dump(goroutines, question.query("debug") == "2")
                                                           : QByteArray();
    }

    static QByteArray dump(int goroutines, bool isFull)
    {
        const QString function = u"google.golang.org/grpc/internal/transport.(*http2Server).keepalive"_s;
        const QString place = u"google.golang.org/grpc/internal/transport/http2_server.go:1168"_s;
        if (!isFull)
            return u"goroutine profile: total %1\n%1 @ 0x9d41a5\n#\t0x9d41a4\t%2+0x204\t%3\n\n"_s
                .arg(QString::number(goroutines), function, place)
                .toUtf8();
        QString text;
        for (int i = 1; i <= goroutines; ++i)
            text += u"goroutine %1 [select]:\n%2()\n\t%3 +0x205\n\n"_s.arg(QString::number(i), function, place);
        return text.toUtf8();
    }

    QString m_role;
};

DemoProduct gitlabServices()
{
    return {.name = "gitlab",
            .usualNodes = int(ServiceNames.size()),
            .faults =
                [] {
                    return std::vector{fault::NodeCrash, fault::NodeHang, fault::ClockSkew, LostRepositories};
                },
            .make =
                [](Stage &stage, int nodes) {
                    return servedScenery(stage, {}, servedNodes(nodes, [&](int i) {
                                             return std::make_unique<GitLabServiceNode>(stage, i);
                                         }));
                }};
}

} // namespace

DemoProduct gitlabRolesProduct()
{
    static constexpr int Services = ServiceNames.size();
    return {.name = "gitlab-roles",
            .usualNodes = 2 + Services,
            .faults =
                [] {
                    std::vector<FaultRow> rows = demoProductNamed(u"gitlab"_s)->faults();
                    rows.push_back(LostRepositories);
                    return rows;
                },
            .make =
                [](Stage &stage, int nodes) {
                    return mixedScenery(stage, {{*demoProductNamed(u"gitlab"_s), std::max(1, nodes - Services)},
                                                {gitlabServices(), Services}});
                }};
}

} // namespace rollcall::demo
