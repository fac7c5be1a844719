// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "unit/products/VendorBench.h"

#include <gmock/gmock.h>

namespace rollcall::test {

namespace {

struct MicroIntegratorAdvice : testing::Test
{
    VendorBench bench{R"({"schema":1,"name":"esb","product":"wso2-mi","login":{"user":"admin","password":{"env":"MI"}},
        "nodes":[{"name":"mi1","url":"http://mi1:9201"},{"name":"mi2","url":"http://mi2:9201"}]})"};

    MicroIntegratorAdvice()
    {
        bench.credentials.password = Secret("hush");
        for (const QString &path : {u"/healthz"_s, u"/liveness"_s, u"/management"_s, u"/management/login"_s})
            bench.replies[path] = VendorBench::recorded(u"wso2-mi/4.2.0/"_s + path.section(u'/', -1));
        bench.replies[u"/management/applications"_s] =
            VendorBench::recorded(u"wso2-mi/recorded/applications.healthy"_s);
        bench.open = {u":8290"_s};
    }
    FakeHttp::Reply withStockCertificate(FakeHttp::Reply reply) const
    {
        const auto certificate = std::make_shared<PeerCertificate>();
        certificate->subject = u"CN=localhost,OU=WSO2,O=WSO2,L=Mountain View,ST=CA,C=US"_s;
        certificate->notAfter = bench.utc().addYears(-1);
        certificate->pin = u"sha256//AAAA"_s;
        reply.result.certificate = certificate;
        return reply;
    }
    std::string said(Code code)
    {
        const Finding *finding = bench.round().find(code);
        if (!finding)
            return {};
        QString text = severityName(finding->severity) + u' ' + Wording().message(bench.file, *finding);
        for (const Step &step : Wording().advice(bench.file, *finding))
            text += u" %1 %2$ %3"_s.arg(step.text, step.host, step.command);
        return text.toStdString();
    }
};

TEST_F(MicroIntegratorAdvice, NamesTheMissingCAppAndWhoHasIt)
{
    bench.replies[u"mi2:9164/management/applications"_s] =
        VendorBench::recorded(u"wso2-mi/recorded/applications.capp-missing"_s);
    EXPECT_THAT(said(Code::SettingMismatch),
                testing::ContainsRegex("mi2 lacks Stock_1.0.0.car.*those on mi1.*mi2[$] ls"));
}

TEST_F(MicroIntegratorAdvice, OffersThePinAndAsksTheManagementPort)
{
    FakeHttp::Reply refusal = withStockCertificate(FakeHttp::failure(NetFailure::TlsUntrusted));
    refusal.result.tlsFault = {TlsReason::SelfSigned};
    bench.replies[u"/management/login"_s] = refusal;
    EXPECT_THAT(said(Code::TlsUntrusted), testing::ContainsRegex("tls.pin to sha256//AAAA.*-connect mi1:9164 "));
}

TEST_F(MicroIntegratorAdvice, TheExpiredStockCertificateIsReplacedInTheKeystore)
{
    FakeHttp::Reply &reply = bench.replies[u"/management/applications"_s];
    reply = withStockCertificate(reply);
    EXPECT_THAT(said(Code::TlsExpires),
                testing::MatchesRegex("warning .* expired .*; it is WSO2's stock .*keystore[^$]*[$] "));
}

} // namespace

} // namespace rollcall::test
