// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "setup/ConnectionTest.h"

#include "base/PlainText.h"
#include "cluster/ContainerCommands.h"
#include "cluster/ProductProfile.h"
#include "net/SystemProxy.h"
#include "postgres/Access.h"
#include "probe/ProbeRun.h"
#include "products/PostgresStatus.h"
#include "products/Product.h"
#include "setup/AccessHelp.h"
#include "setup/Recognition.h"
#include "setup/RelatedServers.h"
#include "trust/AgreementWording.h"
#include "trust/Agreements.h"
#include "trust/HostAgreement.h"
#include "trust/SecretGate.h"
#include "watch/ContainerDatabase.h"

#include <QHostAddress>
#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

using TestStep = ConnectionReport::Step;
using Mark = ConnectionReport::Mark;

struct ConnectionTest::Private
{
    explicit Private(const SetupMeans &setup)
        : agreements(setup.agreements ? *setup.agreements : Agreements()),
          sockets(WebSocketClient::make(setup.clock)),
          means{setup.clock, setup.http, *sockets, {}, [] { return 0.0; }},
          wording(Wording(setup.language))
    {}

    Agreements agreements; ///< a copy, so that what is agreed for the test does not outlast it
    std::unique_ptr<WebSocketClient> sockets;
    ProbeRun::Means means;
    AgreementWording wording;
    std::shared_ptr<const ClusterFile> file;
    TargetId target;
    TargetSettings settings;
    std::vector<DatabaseServer> databases;
    QString asAdmin;
    std::optional<SshAccess> hosts;
    std::shared_ptr<TcpSession> inContainer; ///< null: the target is not read that way
    TestStep credential = TestStep::Token;
    QString proxy;
    bool lacksRoles = false;
    std::unique_ptr<SecretGate> gate;
    std::vector<ProbeSpecPtr> rights; ///< still to be asked
    ProbeSpecPtr hello;
    ProbeSpecPtr licence; ///< asked only if a right is missing
    QStringList readable;
    QStringList forbidden;
    QStringList unanswered;
    std::unique_ptr<ProbeRun> run;
};

ConnectionTest::ConnectionTest(const SetupMeans &means, const ClusterFile &file, TargetId target,
                               const JumpRoute &route, bool isAgreed)
    : d(std::make_unique<Private>(means))
{
    d->settings = file.settings(target);
    d->databases = file.database.servers;
    d->asAdmin = asDatabaseAdmin(databaseContainerOf(file, d->settings), true);
    if (d->settings.isReadInContainer()) {
        d->hosts.emplace(means.clock, agreedCommands(d->agreements),
                         SshAccess::Options{.program = means.sshProgram, .isAskedFor = true});
        d->inContainer = containerStatusSession(*d->hosts, means.clock, file, target);
    }
    if (d->settings.isDatabase || AccessHelp::of(d->settings.product).needsUser ||
        (d->settings.login && !d->settings.token))
        d->credential = TestStep::Password;
    // Other nodes' secrets are not even read, and nothing that could change something is run.
    ClusterFile alone = file;
    alone.probes.clear();
    alone.canary.reset();
    alone.kubernetes.reset();
    alone.database.servers.clear();
    d->target = target;
    if (d->settings.isProxy) {
        d->proxy = proxyFor(d->settings.url, file.httpProxy);
    } else {
        alone.nodes.clear();
        if (d->settings.isDatabase)
            alone.database.servers = {{d->settings.name, d->settings.url.host(), d->settings.url.port()}};
        else
            alone.nodes.emplace_back(file.nodes[target.index()]).gossip = GossipSettings{.enabled = false};
        alone.publicUrl.clear();
        d->target = TargetId{0};
        d->proxy = route.proxyTo(d->settings.url, file.httpProxy);
        m_report = route.failure();
    }
    if (m_report.hasFailed()) {
        QTimer::singleShot(0, this, &ConnectionTest::finish);
        return;
    }
    if (isAgreed)
        d->agreements.agreeForThisRun(agreementsFor(alone));
    d->file = std::make_shared<const ClusterFile>(std::move(alone));
    d->gate = std::make_unique<SecretGate>(d->file, &d->agreements, means.secrets, [this] { begin(); });
    d->gate->start();
    QTimer::singleShot(0, this, &ConnectionTest::begin);
}

ConnectionTest::~ConnectionTest() = default;

void ConnectionTest::begin()
{
    if (d->run || m_isFinished || !d->gate->isComplete())
        return;
    std::shared_ptr<ProbeSpec> first;
    for (const ProbeSpecPtr &probe : d->gate->probes(d->target, d->proxy)) {
        if (probe->isPrimary && !probe->isThorough && !probe->isWebSocket() && !first)
            first = std::make_shared<ProbeSpec>(*probe);
        if (probe->isHttp() && (probe->session || !probe->http().secretHeaders.empty()) &&
            !AccessHelp::subjectOf(probe->id).isEmpty())
            d->rights.push_back(probe);
        if (probe->id == u"websocket.hello" && !QHostAddress(d->settings.name).isNull())
            d->hello = probe;
        if (probe->id == u"license.client")
            d->licence = probe;
    }
    if (!first) {
        reportMissingSecret();
        return finish();
    }
    if (first->isHttp()) {
        auto request = std::make_shared<HttpRequest>(first->http());
        request->freshConnection = true;
        d->settings.url = request->url;
        d->settings.connectTo = request->connectTo;
        first->request = std::shared_ptr<const HttpRequest>(request);
    } else {
        d->settings.url.setScheme(u"tcp"_s);
        d->settings.url.setPort(first->tcp().port);
        d->proxy = first->tcp().proxy;
        if (d->inContainer)
            std::get<TcpRequest>(first->request).session = d->inContainer;
    }
    d->run = std::make_unique<ProbeRun>();
    d->run->begin(d->means, first, [this](ProbeResult &&result, bool) {
        HttpResult answer;
        if (const auto *tcp = std::get_if<TcpResult>(&result)) {
            answer.failure = tcp->failure;
            answer.detail = tcp->detail;
            answer.body = tcp->answer;
            answer.peerAddress = tcp->peerAddress;
            answer.timings.nameLookup = tcp->total; // not measured separately
        } else {
            answer = std::get<HttpResult>(std::move(result));
        }
        reached(answer);
    });
}

void ConnectionTest::reached(const HttpResult &result)
{
    if (d->inContainer) {
        if (result.answered()) {
            m_report.add(TestStep::Ssh, tr("Reached the container of %1").arg(d->settings.install.service));
            reportDatabase(result.body);
        } else {
            m_report.fail(TestStep::Ssh, result.detail.isEmpty() ? tr("No answer") : plainText(result.detail, 400), {});
        }
        return finish();
    }
    m_report = ConnectionReport::of(d->settings, d->proxy, result);
    d->lacksRoles = licenceIn(result).lacksRoles;
    if (result.tlsFault.reason == TlsReason::ClientCertificateWanted && !d->gate->missing(d->target).empty())
        m_report.lines.pop_back(); // the cause is the key that was held back
    if (m_report.hasFailed() || reportMissingSecret())
        return finish();
    if (d->settings.isDatabase) {
        reportDatabase(result.body);
        return finish();
    }
    if (d->rights.empty()) {
        m_report.add(d->credential, tr("None was tested"), Mark::Skipped);
        return finish();
    }
    askNextRight();
    Q_EMIT changed();
}

bool ConnectionTest::reportMissingSecret()
{
    if (const std::vector<Agreement> awaited = d->gate->awaited(); !awaited.empty()) {
        const AgreementWording &wording = d->wording;
        m_report.fail(d->credential, tr("Not sent yet"),
                      tr("A secret is only sent to an address that you have agreed to."),
                      ConnectionReport::Remedy::SendSecret);
        for (const AgreementGroup &group : d->agreements.grouped(awaited)) {
            m_report.details.emplace_back(tr("Secret"), wording.things(group));
            m_report.details.emplace_back(tr("Goes to"), wording.servers(group).join(u'\n'));
        }
    } else if (!d->gate->problems().isEmpty()) {
        m_report.fail(d->credential, tr("The secret cannot be read"), plainText(d->gate->problems().first(), 400));
    }
    return m_report.hasFailed();
}

/// One at a time, so that a wrong password counts as one failed login.
void ConnectionTest::askNextRight()
{
    if (d->rights.empty() && d->licence && !d->lacksRoles && !d->forbidden.isEmpty()) {
        d->run = std::make_unique<ProbeRun>();
        return d->run->begin(d->means, std::exchange(d->licence, {}), [this](ProbeResult &&result, bool) {
            d->lacksRoles = licenceIn(std::get<HttpResult>(result)).lacksRoles;
            askNextRight();
        });
    }
    if (d->rights.empty())
        return d->hello ? askHostname() : reportRights();
    const ProbeSpecPtr probe = d->rights.front();
    d->rights.erase(d->rights.begin());
    d->run = std::make_unique<ProbeRun>();
    d->run->begin(d->means, probe, [this, probe](ProbeResult &&result, bool) {
        const HttpResult &answer = std::get<HttpResult>(result);
        if (isTls(answer.failure)) { // on another port than the first request
            d->settings.url = probe->http().url;
            d->settings.connectTo = probe->http().connectTo;
            return reached(answer);
        }
        if (answer.failure == NetFailure::BadRequest) {
            m_report.fail(d->credential, tr("Not sent"), plainText(answer.detail, 400));
            return finish();
        }
        if (answer.status == 401) {
            m_report.fail(d->credential, tr("The node rejects the credentials"),
                          d->credential == TestStep::Password
                              ? tr("Check the user and the password, and that the account is not locked.")
                              : tr("They may be mistyped, expired or revoked. Use the token itself, not its ID."));
            return finish();
        }
        const bool isRead = answer.answered() && answer.status == 200;
        if (answer.status != 404 && answer.status != 501) // older versions lack some endpoints
            (isRead                 ? d->readable
             : answer.status == 403 ? d->forbidden
                                    : d->unanswered) += AccessHelp::subjectOf(probe->id);
        askNextRight();
    });
}

/// A single server has no member list that would name it.
void ConnectionTest::askHostname()
{
    d->run = std::make_unique<ProbeRun>();
    d->run->begin(d->means, d->hello, [this](ProbeResult &&result, bool) {
        Answer answer;
        answer.spec = d->hello;
        answer.result = std::move(result);
        const Observation observation = productNamed(d->settings.product)->read(answer);
        for (const Fact &fact : observation.facts) {
            if (const auto *own = std::get_if<HostnameFact>(&fact))
                m_hostname = own->name;
        }
        reportRights();
    });
}

void ConnectionTest::reportRights()
{
    if (d->readable.isEmpty() && d->forbidden.isEmpty())
        m_report.add(d->credential, tr("Neither accepted nor rejected"), Mark::Warning);
    else
        m_report.add(d->credential, tr("Accepted"));
    if (!d->readable.isEmpty())
        m_report.add(TestStep::Rights, tr("May read: %1").arg(d->readable.join(u", ")));
    if (!d->unanswered.isEmpty())
        m_report.add(TestStep::Rights, tr("No usable answer for: %1").arg(d->unanswered.join(u", ")), Mark::Warning);
    if (!d->forbidden.isEmpty()) {
        const AccessHelp help = AccessHelp::of(d->settings.product, d->lacksRoles, d->settings.install);
        m_report.fail(TestStep::Rights, tr("Not allowed, and will stay unknown: %1").arg(d->forbidden.join(u", ")),
                      help.grant);
        m_report.command = help.grantCommand;
    }
    finish();
}

void ConnectionTest::reportDatabase(const QByteArray &answer)
{
    const std::vector<Fact> facts = readPostgresStatus(answer);
    const DatabaseFact fact = facts.empty() ? DatabaseFact() : std::get<DatabaseFact>(facts.front());
    const QStringList &tables = profileOf(d->file->product).databaseTables;
    QStringList denied = fact.isReplica ? QStringList() : tables;
    denied.removeIf([&fact](const QString &table) { return fact.readable.contains(table); });
    if (fact.access == DatabaseFact::Access::NoRights)
        denied = QStringList{u"pg_monitor"_s};
    const QString advice =
        d->inContainer ? QString()
                       : tr("Rollcall needs a role like this one. Create it on the primary, in the database %1.")
                             .arg(d->file->databaseName());
    if (!fact.unread.isEmpty())
        m_report.add(TestStep::Rights, tr("No usable answer for: %1").arg(fact.unread.join(u", ")), Mark::Warning);
    if (fact.access == DatabaseFact::Access::NoLogin)
        m_report.fail(TestStep::Rights, tr("Without a login, only reachability is checked"), advice);
    else if (!fact.error.isEmpty())
        m_report.fail(TestStep::Rights, plainText(fact.error, 400), advice);
    else if (!denied.isEmpty())
        m_report.fail(TestStep::Rights, tr("Not allowed, and will stay unknown: %1").arg(denied.join(u", ")), advice);
    else
        m_report.add(TestStep::Rights,
                     tr("May read: %1").arg((QStringList{u"pg_monitor"_s} + fact.readable).join(u", ")));
    if (m_report.hasFailed() && !d->inContainer)
        m_report.command = postgres::roleCommand(d->settings.login ? d->settings.login->user : u"rollcall"_s,
                                                 d->file->databaseName(), tables, d->asAdmin);
    m_report.servers = relatedServers(fact, d->databases).join(u", ");
    if (m_report.servers.isEmpty())
        return;
    m_report.details.emplace_back(tr("Replicates with"), m_report.servers);
    m_report.remedy = ConnectionReport::Remedy::AddServers;
    if (!m_report.hasFailed())
        m_report.advice = tr("Add these servers, unless you list them under other names. Check their ports.");
}

void ConnectionTest::finish()
{
    m_isFinished = true;
    Q_EMIT changed();
}

} // namespace rollcall
