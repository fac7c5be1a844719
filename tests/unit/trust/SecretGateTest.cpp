// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trust/SecretGate.h"

#include "gossip/MembershipQuery.h"
#include "probe/Session.h"
#include "support/FakeClock.h"
#include "support/PrintTo.h"
#include "trust/Agreements.h"

#include <gmock/gmock.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using testing::Contains;
using testing::IsEmpty;
using testing::Not;
using testing::SizeIs;

/// Gives each secret at once, and keeps what was asked for.
class OpenStore final : public SecretStore
{
public:
    void read(const QString &name, std::function<void(Result<Secret>)> done) override
    {
        reads.append(name);
        if (missing != name)
            done(Secret(valueOf(name)));
        else
            done(Error{u"secret.missing"_s, name + u" is not set"_s});
    }
    /// 32 bytes: a gossip key, too.
    static QByteArray valueOf(const QString &name) { return "s3cret-" + name.toLatin1().rightJustified(25, '-'); }
    QStringList reads;
    QString missing;
};

SecretReference variable(const QString &name)
{
    return {SecretReference::Kind::Environment, name};
}

/// Everything that a question holds, as bytes: looked through here by other means than the program's own.
template <class Request>
void spill(const Request &request, QByteArray &all)
{
    all += request.url.toEncoded() + '\n';
    for (const HttpHeader &header : request.headers)
        all += header.value + '\n';
    for (const auto &[name, secret] : request.secretHeaders)
        all += secret.reveal() + '\n' + QByteArray::fromBase64(secret.reveal().mid(6)) + '\n';
    if (request.tls)
        all += request.tls->clientKey.reveal() + '\n' + request.tls->clientCertificate.toUtf8() + '\n';
}

void spillHttp(const HttpRequest &request, QByteArray &all)
{
    spill(request, all);
    all += request.body + '\n';
    if (request.secretParameter)
        all += request.secretParameter->second.reveal() + '\n';
}

QByteArray contentOf(const ProbeSpec &spec)
{
    QByteArray all;
    if (spec.isHttp())
        spillHttp(spec.http(), all);
    else if (spec.isWebSocket())
        spill(*spec.webSocket().request, all);
    else if (const auto *query = dynamic_cast<gossip::MembershipQuery *>(spec.tcp().question.get()))
        for (const Secret &key : query->secrets())
            all += key.reveal() + '\n';
    for (const auto &other : spec.fallbacks)
        spillHttp(*other, all);
    if (spec.session)
        spillHttp(*spec.session->login(), all);
    return all;
}

class SecretGateTest : public testing::TestWithParam<QString>
{
protected:
    /// A cluster of the product with every secret that a file can name.
    ClusterFile fullFile()
    {
        ClusterFile file;
        file.name = u"production"_s;
        file.product = GetParam();
        file.publicUrl = QUrl(u"https://public.example.com"_s);
        file.token = variable(u"TOKEN"_s);
        file.login = Login{u"admin"_s, variable(u"PASSWORD"_s)};
        file.tls.clientCertificate = u"/etc/client.pem"_s;
        file.tls.clientKey = variable(u"CLIENT_KEY"_s);
        file.gossip = GossipSettings{.key = variable(u"GOSSIP"_s)};
        file.canary = Canary{.team = u"lab"_s, .channel = u"probe"_s};
        for (int i = 1; i <= 2; ++i) {
            Node node;
            node.name = u"app%1"_s.arg(i);
            node.url = QUrl(u"https://app%1.example.com"_s.arg(i));
            node.healthToken = variable(u"HEALTH"_s);
            file.nodes.push_back(node);
        }
        GenericProbe header;
        header.name = u"header"_s;
        header.node = u"app1"_s;
        header.headers.insert(u"X-Key"_s, HeaderValue{{}, variable(u"HEADER"_s)});
        GenericProbe elsewhere = header;
        elsewhere.name = u"elsewhere"_s;
        elsewhere.node.clear();
        elsewhere.url = QUrl(u"https://elsewhere.example.com"_s);
        GenericProbe post;
        post.name = u"post"_s;
        post.node = u"app1"_s;
        post.method = u"POST"_s;
        GenericProbe authorized;
        authorized.name = u"authorized"_s;
        authorized.node = u"app2"_s;
        authorized.port = 9999;
        authorized.auth = GenericProbe::Auth::Token;
        GenericProbe login = authorized;
        login.name = u"login"_s;
        login.auth = GenericProbe::Auth::Login;
        file.probes = {header, elsewhere, post, authorized, login};
        return file;
    }

    SecretGate &gate(const ClusterFile &file)
    {
        m_gate = std::make_unique<SecretGate>(std::make_shared<const ClusterFile>(file), &m_agreements,
                                              SecretStores{nullptr, &m_store, nullptr}, [] {});
        m_gate->start();
        return *m_gate;
    }
    std::vector<ProbeSpecPtr> allProbes(const ClusterFile &file)
    {
        std::vector<ProbeSpecPtr> all;
        for (int i = 0; i < file.targetCount(); ++i) {
            const auto probes = m_gate->probes(TargetId{i}, {});
            all.insert(all.end(), probes.begin(), probes.end());
        }
        return all;
    }
    static QStringList idsOf(const std::vector<ProbeSpecPtr> &probes)
    {
        QStringList ids;
        for (const ProbeSpecPtr &probe : probes)
            ids.append(probe->id);
        return ids;
    }

    OpenStore m_store;
    Agreements m_agreements;
    std::unique_ptr<SecretGate> m_gate;
};

TEST_P(SecretGateTest, WithoutAnAgreementNothingIsReadAndNothingSecretIsAsked)
{
    const ClusterFile file = fullFile();
    gate(file);
    const std::vector<ProbeSpecPtr> probes = allProbes(file);
    EXPECT_THAT(m_store.reads, IsEmpty());
    EXPECT_THAT(probes, Not(IsEmpty()));
    for (const ProbeSpecPtr &probe : probes) {
        const QByteArray content = contentOf(*probe);
        EXPECT_FALSE(content.contains("s3cret") || content.contains("client.pem")) << probe->id.toStdString();
        if (probe->isHttp())
            EXPECT_EQ(probe->http().method, probe->id.startsWith(u"migrations") ? "HEAD" : "GET")
                << probe->id.toStdString();
    }
    EXPECT_FALSE(m_gate->canaryMayRun() && GetParam() == u"mattermost"_s);
    for (int i = 0; i < file.targetCount(); ++i) {
        const Credentials credentials = m_gate->canaryCredentials(TargetId{i}, {});
        EXPECT_FALSE(credentials.token || credentials.password || credentials.gossipKey);
    }
    EXPECT_THAT(m_gate->awaited(), Not(IsEmpty()));
    EXPECT_THAT(m_gate->missing(TargetId{0}), Not(IsEmpty()));
}

TEST_P(SecretGateTest, WithAllAgreementsTheQuestionsAreThoseOfTheProduct)
{
    const ClusterFile file = fullFile();
    m_agreements.agreeForThisRun(agreementsFor(file));
    gate(file);
    const std::vector<ProbeSpecPtr> probes = allProbes(file);
    QByteArray all;
    for (const ProbeSpecPtr &probe : probes)
        all += contentOf(*probe);
    for (const QString &name : m_store.reads)
        EXPECT_TRUE(all.contains(OpenStore::valueOf(name))) << name.toStdString() << " was read for nothing";
    EXPECT_THAT(m_store.reads, Contains(u"HEADER"_s));
    EXPECT_THAT(idsOf(probes), Contains(u"probe:post"_s));
    EXPECT_TRUE(m_gate->canaryMayRun());
    EXPECT_THAT(m_gate->awaited(), IsEmpty());
    EXPECT_THAT(m_gate->missing(TargetId{0}), IsEmpty());
}

/// Takes away one agreement after the other: then nothing of it goes there any more, and all else does.
TEST_P(SecretGateTest, EachAgreementCountsForItsOwnDestinationAlone)
{
    const ClusterFile file = fullFile();
    const std::vector<Agreement> all = agreementsFor(file);
    ASSERT_THAT(all, Not(IsEmpty()));
    for (const Agreement &withheld : all) {
        std::vector<Agreement> others = all;
        std::erase(others, withheld);
        m_agreements = Agreements();
        m_agreements.agreeForThisRun(others);
        gate(file);
        for (const ProbeSpecPtr &probe : allProbes(file)) {
            if (!withheld.isSecret() || !probe->isHttp())
                continue;
            const QUrl &url = probe->http().url;
            if (url.host() == withheld.to.host && url.port(443) == withheld.to.port)
                EXPECT_FALSE(contentOf(*probe).contains(OpenStore::valueOf(withheld.name)))
                    << probe->id.toStdString() << ' ' << withheld.name.toStdString();
        }
        EXPECT_THAT(m_gate->awaited(), testing::ElementsAre(withheld));
    }
}

INSTANTIATE_TEST_SUITE_P(EveryProduct, SecretGateTest, testing::ValuesIn(ClusterFile::products()),
                         [](const auto &info) { return QString(info.param).remove(u'-').toStdString(); });

class OneProductGateTest : public SecretGateTest
{};
INSTANTIATE_TEST_SUITE_P(Mattermost, OneProductGateTest, testing::Values(u"mattermost"_s),
                         [](const auto &) { return "it"; });

TEST_P(OneProductGateTest, AQuestionThatCanDoWithoutASecretGoesWithoutIt)
{
    ClusterFile file = fullFile();
    file.canary.reset();
    file.probes.clear();
    file.tls = {};
    gate(file);
    const QStringList ids = idsOf(m_gate->probes(TargetId{0}, {}));
    EXPECT_THAT(ids, Contains(u"config.client"_s));
    EXPECT_THAT(ids, Not(Contains(u"cluster.status"_s)));
    const std::vector<MissingSecret> &missing = m_gate->missing(TargetId{0});
    ASSERT_THAT(missing, SizeIs(2));
    const auto token = std::find_if(missing.begin(), missing.end(), [](const auto &m) { return m.name == u"TOKEN"_s; });
    ASSERT_NE(token, missing.end());
    EXPECT_EQ(token->reason, MissingSecret::Reason::Untrusted);
    EXPECT_THAT(token->probes, Contains(u"cluster.status"_s));
    EXPECT_THAT(token->probes, Not(Contains(u"config.client"_s)));
}

TEST_P(OneProductGateTest, AnotherSecretDoesNotTakeThePlaceOfOneThatIsMissing)
{
    // With the password unreadable a Portus node would be asked with the token: that was agreed for elsewhere alone.
    ClusterFile file;
    file.name = u"registry"_s;
    file.product = u"portus"_s;
    file.token = variable(u"TOKEN"_s);
    file.login = Login{u"admin"_s, variable(u"PASSWORD"_s)};
    Node node;
    node.name = u"portus1"_s;
    node.url = QUrl(u"http://portus1:3000"_s);
    file.nodes = {node};
    GenericProbe probe;
    probe.name = u"other"_s;
    probe.node = u"portus1"_s;
    probe.port = 9999;
    probe.auth = GenericProbe::Auth::Token;
    file.probes = {probe};
    std::vector<Agreement> agreed = agreementsFor(file);
    std::erase_if(agreed, [](const Agreement &a) { return a.name == u"TOKEN"_s && a.to.port == 3000; });
    m_agreements.agreeForThisRun(agreed);
    m_store.missing = u"PASSWORD"_s;
    gate(file);
    const std::vector<ProbeSpecPtr> probes = m_gate->probes(TargetId{0}, {});
    EXPECT_THAT(idsOf(probes), Contains(u"probe:other"_s));
    EXPECT_THAT(idsOf(probes), Not(Contains(u"version"_s)));
    ASSERT_THAT(m_gate->missing(TargetId{0}), SizeIs(1));
    EXPECT_EQ(m_gate->missing(TargetId{0})[0].detail, u"missing"_s);
}

} // namespace
} // namespace rollcall
