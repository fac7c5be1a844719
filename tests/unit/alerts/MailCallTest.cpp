// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AlertCall.h"
#include "alerts/AlertText.h"
#include "cluster/ExtraSettings.h"
#include "support/FakeClock.h"
#include "support/FakeHttp.h"
#include "support/Settle.h"
#include "support/WaitFor.h"
#include <QTcpServer>
#include <QTcpSocket>
#include <gtest/gtest.h>

using namespace Qt::StringLiterals;

namespace rollcall::test {
namespace {

TEST(MailCall, DoesNotWaitForAServerThatFallsSilentAfterTheMessage)
{
    QTcpServer server;
    ASSERT_TRUE(server.listen(QHostAddress::LocalHost));
    FakeClock clock;
    FakeHttp http(clock, {});
    const Agreements agreements;
    const AlertChannel channel{.kind = u"email"_s,
                               .server = QUrl(u"smtp://127.0.0.1:%1/a.example"_s.arg(server.serverPort())),
                               .from = u"a@b"_s,
                               .to = {u"c@d"_s}};
    AlertReceipt receipt;
    auto call = std::make_unique<AlertCall>(AlertMeans{clock, http, {}, agreements}, ChannelAccess{channel, {}},
                                            testAlert(u"a"_s, clock.utc()),
                                            [&receipt](const AlertReceipt &given) { receipt = given; });
    ASSERT_TRUE(waitFor([&] { return server.hasPendingConnections(); }));
    QTcpSocket *client = server.nextPendingConnection();
    const auto answersWith = [client](const char *reply, const char *expected) {
        client->write(reply);
        QByteArray heard;
        return waitFor([&] { return heard.append(client->readAll()).contains(expected); });
    };
    ASSERT_TRUE(answersWith("220 a\r\n", "EHLO a.example") && answersWith("250 a\r\n", "MAIL") &&
                answersWith("250 a\r\n", "RCPT") && answersWith("250 a\r\n", "DATA") &&
                answersWith("354 a\r\n", "\r\n.\r\n"));
    settle();
    clock.advance(std::chrono::minutes(1));
    EXPECT_EQ(receipt.failure, AlertReceipt::Failure::Unconfirmed);
    call.reset();
    // Had this waited for libcurl, the connection would be gone by now.
    EXPECT_TRUE(answersWith("250 a\r\n", "QUIT"));
    EXPECT_EQ(client->state(), QAbstractSocket::ConnectedState);
    client->abort();
    settle();
}

} // namespace
} // namespace rollcall::test
