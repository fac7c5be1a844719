// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/JsonReading.h"
#include "cluster/ProductProfile.h"
#include "products/Common.h"
#include "products/ProbeBuilder.h"

#include <QRegularExpression>
#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

// Portus, 2.3.0 to 2.4.3, and the head images of 2017. Based on its API and its health checks. The health check is slow
// by design: each call boots a whole Rails process to look for pending migrations, and occupies one of sixteen slots.
// 6.7 s were measured on a healthy server.

namespace rollcall {

namespace {

enum Topic { Ping = 1, Health, Version };

constexpr qsizetype LongestText = 256;
constexpr qsizetype MostComponents = 100;

QString messageOf(const HttpResult &http)
{
    const Result<QJsonValue> parsed = json::parse(http.body);
    if (!parsed.ok())
        return {};
    return json::text(parsed.value().toObject(), "message"_L1).value_or(QString()).simplified().left(LongestText);
}

/// Parses `{ "database": { "msg": "…", "success": true }, … }`. Components that are not configured are missing.
std::vector<Component> componentsOf(const QJsonObject &body)
{
    std::vector<Component> components;
    for (auto entry = body.begin(); entry != body.end() && std::ssize(components) < MostComponents; ++entry) {
        const QJsonObject row = entry->toObject();
        const std::optional<bool> success = json::boolean(row, "success"_L1);
        if (!success)
            continue;
        Component component;
        component.name = entry.key().left(LongestText);
        component.ok = *success;
        component.message = json::text(row, "msg"_L1).value_or(QString()).left(LongestText);
        // A fresh installation answers 503 until it is set up, although nothing is broken.
        component.isOptional = component.message == "no registry configured"_L1;
        components.push_back(std::move(component));
    }
    return components;
}

/// The version cannot be read without a token, but nodes with the same configuration list the same components.
SettingsFact settingsOf(const std::vector<Component> &components)
{
    QStringList names;
    for (const Component &component : components)
        names.append(component.name);
    SettingsFact settings;
    settings.values.insert(u"components"_s, common::asSetting(names)); // 2.3 and 2.4 use a different order
    return settings;
}

/// An exception ends all checks, and only its words tell which one raised it.
void blameByException(HealthFact &health)
{
    static const QRegularExpression database(
        u"Mysql2::|PG::|ActiveRecord::|MySQL server|Can't connect to (local )?server"_s);
    static const QRegularExpression ldap(uR"(Net::LDAP|connect\(2\) for \S+:(389|636)\b)"_s);
    const bool isDatabase = health.message.contains(database);
    if (isDatabase || health.message.contains(ldap))
        health.components.push_back({isDatabase ? u"database"_s : u"ldap"_s, false, health.message});
}

void readPing(const HttpResult &http, Observation &observation)
{
    // Only the status counts, because the body differs between releases and the documentation.
    Outcome &outcome = observation.outcome;
    if (http.status == 200) {
        HealthFact alive;
        alive.healthy = true;
        alive.isOnlyAlive = true;
        observation.facts.emplace_back(std::move(alive));
    } else if (http.status == 404) {
        common::complain(outcome, Outcome::Kind::Unexpected, u"HTTP 404: no health API (Portus before 2.3)"_s,
                         http.body);
    } else {
        common::complain(outcome, Outcome::Kind::Unexpected, u"HTTP %1"_s.arg(http.status), http.body);
    }
}

void readHealth(const HttpResult &http, Observation &observation)
{
    Outcome &outcome = observation.outcome;
    if (common::looksLikeHtml(http)) {
        // If the route does not exist, the answer is a web page, whatever its status.
        if (http.status == 404) {
            outcome.kind = Outcome::Kind::Absent;
            outcome.detail = u"no health API (Portus before 2.3)"_s;
        } else {
            common::complain(outcome, Outcome::Kind::Unexpected, u"HTTP %1: a web page"_s.arg(http.status), http.body);
        }
        return;
    }
    if (http.status == 404) {
        outcome.kind = Outcome::Kind::Absent;
        return;
    }
    const Result<QJsonValue> parsed = json::parse(http.body);
    if (!parsed.ok() || !parsed.value().isObject()) {
        const bool isBroken = http.status == 200 || http.status == 503;
        common::complain(outcome, isBroken ? Outcome::Kind::Malformed : Outcome::Kind::Unexpected,
                         !isBroken     ? u"HTTP %1"_s.arg(http.status)
                         : parsed.ok() ? u"not a JSON object"_s
                                       : parsed.error().message,
                         http.body);
        return;
    }
    HealthFact health;
    health.isDeep = true;
    health.components = componentsOf(parsed.value().toObject());
    const bool areAllWell = std::all_of(health.components.begin(), health.components.end(),
                                        [](const Component &component) { return component.ok; });
    health.healthy = http.status == 200 && areAllWell;
    if (health.components.empty()) {
        // 500 with a message: the check itself failed, as it does when the database is down.
        health.message = http.status >= 500 ? messageOf(http) : QString();
        if (health.message.isEmpty()) {
            common::complain(outcome, http.status == 200 ? Outcome::Kind::Malformed : Outcome::Kind::Unexpected,
                             u"HTTP %1: no component in it"_s.arg(http.status), http.body);
            return;
        }
        blameByException(health);
    } else {
        observation.facts.emplace_back(settingsOf(health.components));
        if (http.status != 200 && areAllWell)
            health.message = u"HTTP %1, though every component is well"_s.arg(http.status);
    }
    outcome.isFromNode = true;
    outcome.detail = health.message;
    observation.facts.emplace_back(std::move(health));
}

void readVersion(const HttpResult &http, Observation &observation)
{
    Outcome &outcome = observation.outcome;
    if (http.status == 401 || http.status == 403) {
        outcome.kind = http.status == 401 ? Outcome::Kind::Rejected : Outcome::Kind::Forbidden;
        outcome.detail = messageOf(http);
        return;
    }
    if (http.status == 404) {
        outcome.kind = Outcome::Kind::Absent;
        return;
    }
    const Result<QJsonValue> parsed = json::parse(http.body);
    const QJsonObject body = parsed.ok() ? parsed.value().toObject() : QJsonObject();
    IdentityFact identity;
    identity.version = json::someText(body, "version"_L1).value_or(QString()).left(LongestText);
    if (http.status != 200 || identity.version.isEmpty()) {
        common::complain(outcome, http.status == 200 ? Outcome::Kind::Malformed : Outcome::Kind::Unexpected,
                         u"HTTP %1: no version in it"_s.arg(http.status), http.body);
        return;
    }
    identity.currentVersion = identity.version;
    // null for a release; a development build gives its tag, or its branch and commit.
    const QJsonObject git = body.value("git"_L1).toObject();
    identity.build = json::text(git, "commit"_L1).value_or(json::text(git, "tag"_L1).value_or(QString()));
    identity.build.truncate(LongestText);
    if (!identity.build.isEmpty()) {
        SettingsFact settings;
        settings.values.insert(u"revision"_s, identity.build);
        observation.facts.emplace_back(std::move(settings));
    }
    observation.facts.emplace_back(std::move(identity));
}

class PortusProduct final : public Product
{
public:
    bool recognises(const HttpResult &answer, const QJsonObject &) const override
    {
        return answer.header("Access-Control-Allow-Headers").toLower().contains("portus-auth");
    }

private:
    std::vector<ProbeSpecPtr> ownProbes(const ClusterFile &file, TargetId id,
                                        const Credentials &credentials) const override
    {
        const probes::Target target{id, file.settings(id), credentials};
        const auto path = [&target](const QString &under) {
            return probes::below(target.settings.url, under, {}).path();
        };
        probes::Question ping = target.get({.id = "ping", .topic = Ping, .path = "/api/v1/_ping"});
        ping.spec->isPrimary = true;
        ping.addFallback(path(u"/_ping"_s)); // the documented path, which no release ever had
        if (target.settings.isProxy)
            return {ping.spec};
        probes::Question health =
            target.get({.id = "health",
                        .topic = Health,
                        .path = "/api/v1/health",
                        .atMostEvery = 1min,
                        .phase = 0.3,
                        .timeout = target.settings.timeout * profileOf(target.settings.product).healthTimeouts});
        health.spec->isSlowByNature = true;
        health.addFallback(path(u"/_health"_s));
        std::vector<ProbeSpecPtr> specs{ping.spec, health.spec};
        if (credentials.token || (target.settings.login && credentials.password)) {
            const probes::Question version = target.get(
                {.id = "version", .topic = Version, .path = "/api/version", .atMostEvery = 1min, .phase = 0.6});
            // If the file has both, the cluster's token may belong to another product. Passwords may contain a colon.
            const bool hasLogin = target.settings.login && credentials.password;
            authorize(*version.http, target.settings,
                      hasLogin ? pairOf(*target.settings.login, *credentials.password) : *credentials.token);
            specs.push_back(version.spec);
        }
        return specs;
    }

    /// An application token belongs to a user, so the token may also be given as `user:token`.
    void authorize(HttpRequest &request, const TargetSettings &settings, const Secret &token) const override
    {
        const bool isWhole = token.reveal().contains(':') || !settings.login;
        request.secretHeaders.emplace_back("Portus-Auth", isWhole ? token : pairOf(*settings.login, token));
    }

    static Secret pairOf(const Login &login, const Secret &password)
    {
        return Secret(login.user.toUtf8() + ':' + password.reveal());
    }

    Observation readOwn(const Answer &answer) const override
    {
        Observation observation = common::begin(answer);
        const HttpResult *http = answer.http();
        if (http == nullptr || !observation.outcome.answered() ||
            common::readRateLimitOrRedirect(*http, observation.outcome))
            return observation;
        switch (static_cast<Topic>(answer.spec->topic)) {
        case Ping:
            readPing(*http, observation);
            if (const std::optional<ClockFact> clock = common::clockOf(*http))
                observation.facts.emplace_back(*clock);
            break;
        case Health:
            readHealth(*http, observation);
            break;
        case Version:
            readVersion(*http, observation);
            break;
        }
        return observation;
    }
};

} // namespace

const Product &portusProduct()
{
    static const PortusProduct product;
    return product;
}

} // namespace rollcall
