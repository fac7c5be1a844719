// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "trust/TrustPlan.h"

#include "support/PrintTo.h"

#include <gmock/gmock.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::Not;
using testing::UnorderedElementsAre;

SecretReference variable(const QString &name)
{
    return {SecretReference::Kind::Environment, name};
}

ClusterFile fileOf(const QString &product, const QString &url)
{
    ClusterFile file;
    file.name = u"production"_s;
    file.product = product;
    Node node;
    node.name = u"app1"_s;
    node.url = QUrl(url);
    file.nodes.push_back(node);
    return file;
}

/// `TOKEN > https://app1:443`
QStringList linesOf(const ClusterFile &file)
{
    QStringList lines;
    for (const Agreement &agreement : agreementsFor(file))
        lines.append(u"%1 > %2://%3:%4"_s.arg(agreement.name, agreement.to.scheme, agreement.to.host,
                                              QString::number(agreement.to.port)));
    return lines;
}

TEST(TrustPlan, AFileWithoutSecretsNeedsNothing)
{
    for (const QString &product : ClusterFile::products())
        EXPECT_THAT(linesOf(fileOf(product, u"https://app1.example.com"_s)), IsEmpty()) << product.toStdString();
}

TEST(TrustPlan, ATokenGoesWhereTheProductTakesIt)
{
    ClusterFile file = fileOf(u"mattermost"_s, u"https://App1.example.com"_s);
    file.token = variable(u"TOKEN"_s);
    EXPECT_THAT(linesOf(file), ElementsAre(u"TOKEN > https://app1.example.com:443"_s));
    file.product = u"gitlab"_s;
    EXPECT_THAT(linesOf(file), ElementsAre(u"TOKEN > https://app1.example.com:443"_s));
    file.product = u"generic"_s;
    EXPECT_THAT(linesOf(file), IsEmpty()) << "no question of it has a token";
}

TEST(TrustPlan, OtherPortsAreOtherDestinations)
{
    ClusterFile file = fileOf(u"wso2-mi"_s, u"http://mi1:9201"_s);
    file.login = Login{u"admin"_s, variable(u"PASSWORD"_s)};
    EXPECT_THAT(linesOf(file), ElementsAre(u"PASSWORD > https://mi1:9164"_s));
    file.nodes[0].portOffset = 20;
    EXPECT_THAT(linesOf(file), ElementsAre(u"PASSWORD > https://mi1:9174"_s));

    file = fileOf(u"mattermost"_s, u"http://app1:8065"_s);
    file.gossip = GossipSettings{.port = 9074, .key = variable(u"KEY"_s)};
    EXPECT_THAT(linesOf(file), ElementsAre(u"KEY > tcp://app1:9074"_s));
}

TEST(TrustPlan, EveryKindOfSecretIsInIt)
{
    ClusterFile file = fileOf(u"gitlab"_s, u"https://gl1"_s);
    file.nodes[0].healthToken = variable(u"HEALTH"_s);
    file.tls.clientCertificate = u"/etc/client.pem"_s;
    EXPECT_THAT(linesOf(file),
                UnorderedElementsAre(u"HEALTH > https://gl1:443"_s, u"/etc/client.pem > https://gl1:443"_s))
        << "a certificate's file may hold its key";
    file.tls.clientKey = variable(u"CLIENT_KEY"_s);
    EXPECT_THAT(linesOf(file), UnorderedElementsAre(u"HEALTH > https://gl1:443"_s, u"CLIENT_KEY > https://gl1:443"_s));

    GenericProbe probe;
    probe.name = u"queue"_s;
    probe.url = QUrl(u"http://queue:15672/api"_s);
    probe.carrier = TargetId{0}; // as the file's reader has it
    probe.headers.insert(u"X-Key"_s, HeaderValue{{}, variable(u"QUEUE"_s)});
    file.probes = {probe};
    EXPECT_THAT(linesOf(file), Contains(u"QUEUE > http://queue:15672"_s));
    file.probes[0].url.clear();
    file.probes[0].node = u"gl1"_s;
    file.nodes[0].name = u"gl1"_s;
    file.probes[0].port = 8443;
    EXPECT_THAT(linesOf(file), Contains(u"QUEUE > https://gl1:8443"_s));
}

TEST(TrustPlan, EitherOfTwoCredentialsMayBeTaken)
{
    ClusterFile file = fileOf(u"portus"_s, u"http://portus:3000"_s);
    file.token = variable(u"TOKEN"_s);
    file.login = Login{u"admin"_s, variable(u"PASSWORD"_s)};
    EXPECT_THAT(linesOf(file),
                UnorderedElementsAre(u"PASSWORD > http://portus:3000"_s, u"TOKEN > http://portus:3000"_s));
}

TEST(TrustPlan, RequestsThatMayChangeSomethingAreAgreedByThemselves)
{
    ClusterFile file = fileOf(u"generic"_s, u"http://app1"_s);
    GenericProbe probe;
    probe.name = u"restart"_s;
    probe.node = u"app1"_s;
    probe.method = u"POST"_s;
    probe.path = u"/restart?now=1"_s;
    probe.headers.insert(u"X-Confirm"_s, HeaderValue{u"yes"_s, {}});
    file.probes = {probe};
    EXPECT_THAT(linesOf(file), ElementsAre(u"POST /restart?now=1; X-Confirm: yes > http://app1:80"_s));
    file.probes[0].method = u"HEAD"_s;
    EXPECT_THAT(linesOf(file), IsEmpty());
    file.probes[0].method = u"GET"_s;
    EXPECT_THAT(linesOf(file), IsEmpty());
    file.probes[0].headers.insert(u"X-HTTP-Method-Override"_s, HeaderValue{u"DELETE"_s, {}});
    EXPECT_THAT(linesOf(file), Not(IsEmpty())) << "some servers obey the header";
}

TEST(TrustPlan, ACanaryIsAgreedForEachNodeAndTheProxy)
{
    ClusterFile file = fileOf(u"mattermost"_s, u"http://app1:8065"_s);
    file.publicUrl = QUrl(u"https://chat.example.com"_s);
    file.canary = Canary{.team = u"lab"_s, .channel = u"probe"_s};
    EXPECT_THAT(linesOf(file), IsEmpty()) << "it posts nothing without credentials";
    file.nodes[0].token = variable(u"TOKEN"_s);
    EXPECT_THAT(linesOf(file), UnorderedElementsAre(u"TOKEN > http://app1:8065"_s, u"lab/probe > http://app1:8065"_s,
                                                    u"TOKEN > https://chat.example.com:443"_s));
}

TEST(TrustPlan, TheWayThereIsPartOfADestination)
{
    ClusterFile file = fileOf(u"mattermost"_s, u"https://app1"_s);
    file.token = variable(u"TOKEN"_s);
    const std::vector<Agreement> before = agreementsFor(file);
    ASSERT_EQ(before.size(), 1U);
    const std::vector<std::function<void(ClusterFile &)>> changes{
        [](ClusterFile &f) { f.nodes[0].connectTo = u"6.6.6.6:443"_s; },
        [](ClusterFile &f) { f.httpProxy = u"http://6.6.6.6:3128"_s; },
        [](ClusterFile &f) { f.httpProxy = u"none"_s; },
        [](ClusterFile &f) { f.jumpHost = u"evil"_s; },
        [](ClusterFile &f) { f.tls.pin = u"sha256//AAAA"_s; },
        [](ClusterFile &f) { f.nodes[0].tls = TlsSettings{.pin = u"sha256//AAAA"_s}; },
        [](ClusterFile &f) { f.tls.caFile = u"/tmp/evil.pem"_s; },
        [](ClusterFile &f) { f.nodes[0].url.setPort(8443); },
        [](ClusterFile &f) { f.nodes[0].url.setScheme(u"http"_s); },
        [](ClusterFile &f) { f.token = variable(u"AWS_SECRET_ACCESS_KEY"_s); },
    };
    for (std::size_t i = 0; i < changes.size(); ++i) {
        ClusterFile changed = file;
        changes[i](changed);
        const std::vector<Agreement> after = agreementsFor(changed);
        ASSERT_EQ(after.size(), 1U) << i;
        EXPECT_NE(after, before) << i;
    }
    ClusterFile same = file;
    same.name = u"other"_s;
    same.interval *= 2;
    same.nodes[0].name = u"renamed"_s;
    EXPECT_EQ(agreementsFor(same), before);
}

TEST(TrustPlan, ABundleNeedsNoOtherAgreementsThanTheWatch)
{
    for (const QString &product : ClusterFile::products()) {
        for (const QString &url : {u"https://app1.example.com"_s, u"https://app1.example.com:9164"_s}) {
            ClusterFile file = fileOf(product, url);
            file.token = variable(u"TOKEN"_s);
            file.login = Login{u"admin"_s, variable(u"PASSWORD"_s)};
            TrustPlan plan(std::make_shared<const ClusterFile>(file));
            const std::size_t before = plan.agreements().size();
            plan.bundleNeeds(TargetId{0}, plan.secrets(TargetId{0}));
            EXPECT_EQ(plan.agreements().size(), before) << product.toStdString() << " " << url.toStdString();
        }
    }
}

} // namespace
} // namespace rollcall
