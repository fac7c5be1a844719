// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "live/commands/Program.h"
#include "live/faults/Faults.h"
#include "support/VirtualCommand.h"

#include <gmock/gmock.h>

namespace rollcall::test {

inline QJsonObject nodeNamed(const QJsonObject &report, const QString &name)
{
    for (const QJsonValue node : report["nodes"_L1].toArray()) {
        if (node["name"_L1] == name)
            return node.toObject();
    }
    return {};
}

inline QJsonObject findingOf(const QJsonObject &report, const QString &code)
{
    for (const QJsonValue finding : report["findings"_L1].toArray()) {
        if (finding["code"_L1] == code)
            return finding.toObject();
    }
    return {};
}

/// Runs `check` at the built-in limits. `fault` is on node2, unless it is the proxy's or the database's.
inline void expectCheckSays(const QString &fault, const CheckResult &expected)
{
    if (expected.status < 0)
        return;
    SCOPED_TRACE(fault.toStdString());
    VirtualDemo demo(fault, {.load = 30}); // so that the one second between its two readings has every activity
    VirtualCommand check(demo, {u"check"_s, u"--json"_s});
    QFile secret(QJsonDocument::fromJson(demo.cluster.clusterFile())[u"token"][u"file"].toString());
    ASSERT_TRUE(secret.open(QFile::ReadOnly));
    const QByteArray token = secret.readAll().trimmed();
    EXPECT_EQ(check.status(), expected.status);
    EXPECT_EQ(check.errors.toStdString(), "");
    const QJsonObject report = check.json();
    EXPECT_EQ(codes(report).join(u' ').toStdString(), expected.codes);
    EXPECT_THAT(report["verdict"_L1].toString().toStdString(), testing::HasSubstr(expected.inVerdict));
    EXPECT_EQ(report["cluster"_L1].toString().toStdString(), "demonstration");
    EXPECT_EQ(report["state"_L1].toString().toStdString(),
              (std::array{"ok", "warning", "critical"}[static_cast<std::size_t>(expected.status)]));
    EXPECT_FALSE(token.isEmpty());
    EXPECT_FALSE(check.out.contains(token));
    const bool isOfNode = fault.endsWith(u":node2"_s) || codes(report).contains(u"errors.high"_s);
    EXPECT_EQ(nodeNamed(report, u"node2"_s)["state"_L1].toString().toStdString(),
              fault == u"database-full" || fault == u"database-posts-locked" ? "warning"
              : isOfNode ? report["state"_L1].toString().toStdString()
                         : "ok");
    if (fault.startsWith(u"config-mismatch:"_s)) {
        EXPECT_EQ(findingOf(report, u"config.mismatch"_s)["evidence"_L1]["keys"_L1].toArray(),
                  (QJsonArray{u"EmailSettings.SMTPPassword"_s, u"EmailSettings.SMTPServer"_s,
                              u"SqlSettings.MaxIdleConns"_s}));
    }
    if (fault.startsWith(u"config-mismatch-masked"_s)) {
        EXPECT_TRUE(findingOf(report, u"config.mismatch"_s)["evidence"_L1]["maskedOnly"_L1].toBool());
    }
    if (fault.startsWith(u"node-crash"_s)) {
        EXPECT_EQ(findingOf(report, u"node.unreachable"_s)["evidence"_L1]["kind"_L1].toString().toStdString(),
                  "refused");
        EXPECT_EQ(findingOf(report, u"node.unreachable"_s)["evidence"_L1]["attempts"_L1].toInt(), 2);
    }
    if (fault.startsWith(u"node-hang"_s)) {
        EXPECT_EQ(findingOf(report, u"node.unreachable"_s)["evidence"_L1]["kind"_L1].toString().toStdString(),
                  "timeout");
    }
}

} // namespace rollcall::test
