// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "products/ProxyStatistics.h"

#include "base/CsvRow.h"
#include "products/Common.h"
#include "products/ProbeBuilder.h"

#include <array>

namespace rollcall::proxy_statistics {

using namespace Qt::StringLiterals;

ProbeSpecPtr probe(const ClusterFile &file, const Credentials &credentials)
{
    const std::optional<Login> &login = file.proxy.login;
    if (file.proxy.statsUrl.isEmpty() || (login && !credentials.headers.contains(login->password)))
        return nullptr;
    probes::Target target{file.proxyId(), file.settings(file.proxyId()), credentials};
    target.settings.url = file.proxy.statsUrl;
    const probes::Question question = target.get({.id = ProbeId.data(), .phase = 0.5, .maxBody = 8 << 20});
    QUrl page = file.proxy.statsUrl.adjusted(QUrl::RemoveFragment);
    if (page.path().isEmpty())
        page.setPath(u"/"_s);
    const QString address = page.toString(QUrl::FullyEncoded);
    question.http->url = QUrl(address.contains(";csv"_L1) ? address : QString(address + u";csv"_s));
    if (login) {
        const QByteArray pair = login->user.toUtf8() + ':' + credentials.headers.at(login->password).reveal();
        question.http->secretHeaders.emplace_back("Authorization", Secret("Basic " + pair.toBase64()));
    }
    question.spec->endpoint = u"GET "_s + common::originText(address) + page.path();
    question.spec->isIndependent = true;
    return question.spec;
}

std::optional<BalancerFact> parse(const QByteArray &csv)
{
    if (!csv.startsWith("# pxname,svname,"))
        return std::nullopt;
    const QList<QByteArray> lines = csv.split('\n');
    const QList<QByteArray> columns = lines.front().trimmed().split(',');
    const qsizetype status = columns.indexOf("status");
    const qsizetype address = columns.indexOf("addr");
    const qsizetype weight = columns.indexOf("weight");
    if (status < 0)
        return std::nullopt;
    BalancerFact fact;
    for (const QByteArray &line : lines.sliced(1)) {
        const QByteArrayList cells = CsvRow().add(line.trimmed()).cells;
        const auto cell = [&cells](qsizetype column) { return QString::fromUtf8(cells.value(column).left(200)); };
        if (cells.size() > status && cells[1] != "FRONTEND" && cells[1] != "BACKEND")
            fact.servers.push_back({cell(0), cell(1), cell(address), cell(status), cell(weight) != "0"_L1});
    }
    return fact;
}

Observation read(const Answer &answer)
{
    Observation observation = common::begin(answer);
    Outcome &outcome = observation.outcome;
    ExpectationFact expectation;
    expectation.name = u"proxy.statsUrl"_s;
    expectation.isOfCluster = true;
    if (auto fact = outcome.answered() && outcome.status == 200 ? parse(answer.http()->body) : std::nullopt) {
        observation.facts.emplace_back(std::move(*fact));
    } else {
        expectation.level = ExpectationFact::Level::Warning;
        expectation.expected = u"HAProxy's statistics"_s;
        expectation.got = !outcome.isContact()    ? common::failureWords(outcome)
                          : outcome.status == 401 ? u"HTTP 401; check proxy.login"_s
                                                  : u"another page (HTTP %1)"_s.arg(outcome.status);
    }
    observation.facts.emplace_back(std::move(expectation));
    observation.certificate.reset(); // not the one that users see
    return observation;
}

QString softwareIn(const QByteArray &header)
{
    static constexpr std::array Known{"nginx"_L1, "Apache"_L1,        "Caddy"_L1,   "awselb"_L1,  "envoy"_L1,
                                      "BigIP"_L1, "Microsoft-IIS"_L1, "Traefik"_L1, "HAProxy"_L1, "lighttpd"_L1};
    for (const QLatin1StringView name : Known) {
        if (QLatin1StringView(header).startsWith(name, Qt::CaseInsensitive))
            return name;
    }
    return {};
}

} // namespace rollcall::proxy_statistics
