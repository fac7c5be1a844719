// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/HostAnswers.h"

#include <QProcess>
#include <gmock/gmock.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

TEST(ProxyCommand, PrintsTheConfigurationWithoutItsSecrets)
{
    const std::string needed = R"(  proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection "upgrade";
  proxy_pass http://backend; ssl_certificate_key /etc/ssl/a.key;
)";
    const std::string configuration = "server { listen 80; location / {\n" + needed + R"(
  proxy_set_header Authorization "Basic Zq=="; proxy_read_timeout 600s;
  proxy_set_header X-Api-Key "Zq;Zq";
  set $secret "Zq"; proxy_set_header Host "kept";
  secure_link_secret Zq;
  if ($http_x_token != "Zq Zq") { return 403; }
} location /a { proxy_pass http://me:Zq@other; } }
)";
    QProcess bash;
    bash.start(u"/bin/bash"_s, {u"-c"_s, u"sudo() { cat; }; "_s + proxyCommand()});
    bash.write(configuration.c_str());
    bash.closeWriteChannel();
    ASSERT_TRUE(bash.waitForFinished(-1));
    const QByteArray printed = bash.readAllStandardOutput();
    EXPECT_THAT(printed.toStdString(), testing::Not(testing::HasSubstr("Zq")));
    EXPECT_THAT(printed.toStdString(),
                testing::AllOf(testing::HasSubstr(needed), testing::HasSubstr("600s"), testing::HasSubstr("kept")));
    EXPECT_TRUE(NginxSite::read(QString::fromUtf8(printed)).ok()) << printed.toStdString();
}

} // namespace
} // namespace rollcall
