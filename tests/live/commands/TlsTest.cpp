// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// `rollcall check` on a healthy node beside one behind a real nginx whose TLS is not right.
#include "Fixture.h"
#include "NginxFront.h"
#include "support/TestCertificates.h"

#include <QStringEncoder>

using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

class LiveTls : public testing::Test
{
protected:
    QString write(const QString &name, const QByteArray &bytes)
    {
        QFile file(m_folder.filePath(name));
        EXPECT_TRUE(file.open(QFile::WriteOnly | QFile::Truncate));
        file.write(bytes);
        return file.fileName();
    }
    /// app1 has this certificate. `more` goes into nginx's server.
    std::unique_ptr<NginxFront> front(const TestIdentity &identity, const QByteArray &more = {})
    {
        return std::make_unique<NginxFront>(
            "  server {\n    listen 127.0.0.1:@PORT@ ssl;\n    ssl_certificate @FOLDER@/app1.pem;\n"
            "    ssl_certificate_key @FOLDER@/app1.key;\n" +
                more + "    location / { proxy_pass " + m_healthy.url().toLatin1() + "; }\n  }\n",
            QMap<QString, QByteArray>{{u"app1.pem"_s, identity.certificate + identity.chain},
                                      {u"app1.key"_s, identity.key},
                                      {u"root.pem"_s, m_root.certificate()}});
    }
    void check(const NginxFront &app1, const QJsonObject &tls, int status)
    {
        const QJsonArray nodes{
            QJsonObject{{u"name"_s, u"app1"_s}, {u"url"_s, u"https://127.0.0.1:%1"_s.arg(app1.port)}, {u"tls"_s, tls}},
            QJsonObject{{u"name"_s, u"app2"_s}, {u"url"_s, m_healthy.url()}}};
        const QJsonObject file{{u"schema"_s, 1},      {u"name"_s, u"tls"_s}, {u"retryAfter"_s, u"300ms"_s},
                               {u"metrics"_s, false}, {u"gossip"_s, false},  {u"nodes"_s, nodes}};
        Program program({u"check"_s, u"--json"_s, u"--trust"_s,
                         write(u"cluster.json"_s, QJsonDocument(withPatience(file)).toJson())});
        EXPECT_EQ(program.status(), status) << program.errors.toStdString() << program.out.toStdString();
        report = program.json();
    }
    std::string verdict() const { return report["verdict"_L1].toString().toStdString(); }

    TestAuthority m_root;
    QTemporaryDir m_folder;
    Fixture m_healthy{u"127.0.0.1"_s,
                      {{"/api/v4/system/ping", u"ping-healthy"_s},
                       {"/api/v4/system/ping?get_server_status=true", u"ping-server-status-healthy"_s},
                       {"/api/v4/config/client", u"config-client-anonymous"_s},
                       {"/api/v4/license/client", u"license-client-anonymous"_s}}};
    QJsonObject report;
};

} // namespace

TEST_F(LiveTls, AMissingIntermediateIsNoReasonToPin)
{
    CertificateWish wish;
    wish.commonName = u"Example Issuing CA"_s;
    TestIdentity identity = m_root.intermediate(wish).issue();
    const QJsonObject tls{{u"caFile"_s, write(u"ca.pem"_s, m_root.certificate())}};
    check(*front(identity), tls, 0);

    identity.chain.clear();
    check(*front(identity), tls, 2);
    EXPECT_EQ(codes(report), QStringList{u"tls.untrusted"_s});
    EXPECT_EQ(verdict(),
              "app1 sends an incomplete certificate chain: the intermediate certificate Example Issuing CA is "
              "missing; app2 is healthy on 5.35.4.");
    EXPECT_FALSE(QJsonDocument(report).toJson().contains("sha256//"));
}

TEST_F(LiveTls, AClientCertificateThatIsWanted)
{
    const auto app1 = front(m_root.issue(), "    ssl_verify_client on; ssl_client_certificate @FOLDER@/root.pem;\n");
    QJsonObject tls{{u"caFile"_s, write(u"ca.pem"_s, m_root.certificate())}};
    check(*app1, tls, 2);
    EXPECT_EQ(codes(report), QStringList{u"tls.untrusted"_s});
    EXPECT_EQ(verdict(), "app1 requires a client certificate; app2 is healthy on 5.35.4.");

    const TestIdentity client = m_root.issue({.key = CertificateWish::Key::Ed25519});
    tls.insert(u"clientCertificate"_s, write(u"client.pem"_s, client.key + client.certificate));
    check(*app1, tls, 0);
}

TEST_F(LiveTls, PemFilesMayBeIndentedOrInUtf16)
{
    const auto app1 = front(m_root.issue(), "    ssl_verify_client on; ssl_client_certificate @FOLDER@/root.pem;\n");
    const auto utf16 = [](QByteArray pem) -> QByteArray {
        return QStringEncoder(QStringEncoder::Utf16LE,
                              QStringEncoder::Flag::WriteBom)(QString::fromLatin1(pem.replace("\n", "\r\n")));
    };
    const TestIdentity client = m_root.issue();
    const QString key = write(u"client.key"_s, utf16(client.key));
    QFile::setPermissions(key, QFile::ReadOwner);
    check(*app1,
          {{u"caFile"_s, write(u"ca.pem"_s, "ca: |\n  " + m_root.certificate().replace("\n", "\n  "))},
           {u"clientCertificate"_s, write(u"client.pem"_s, utf16(client.certificate))},
           {u"clientKey"_s, QJsonObject{{u"file"_s, key}}}},
          0);
}

TEST_F(LiveTls, AFileThatIsMissingHereIsNotTheNodesFault)
{
    const QString absent = m_folder.filePath(u"absent.pem"_s);
    check(*front(m_root.issue()), {{u"caFile"_s, absent}}, 3);
    EXPECT_EQ(codes(report), QStringList{u"self.path"_s});
    EXPECT_EQ(verdict(), "This computer cannot ask app1: the CA file " + absent.toStdString() +
                             " does not exist; app2 is healthy on 5.35.4.");
}

TEST_F(LiveTls, ASelfSignedCertificateSaysWhatToPin)
{
    const auto app1 = front(TestAuthority::selfSigned());
    check(*app1, {}, 2);
    EXPECT_EQ(verdict(), "The certificate of app1 is self-signed; app2 is healthy on 5.35.4.");
    const QJsonObject finding = report["findings"_L1].toArray().at(0).toObject();
    const QString pin = finding["evidence"_L1]["pin"_L1].toString();
    EXPECT_TRUE(finding["message"_L1].toString().endsWith(u"pin its key: "_s + pin));
    check(*app1, {{u"pin"_s, pin}}, 0);
}
