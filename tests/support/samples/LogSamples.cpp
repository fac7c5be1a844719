// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/samples/SampleList.h"

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

/// Adds where and when it was logged.
Evidence inLog(Evidence evidence = {})
{
    evidence.file = u"nodes/app1/mattermost.log"_s;
    evidence.count = 3;
    evidence.logged.line = u"{odd}"_s;
    evidence.logged.first = QDateTime(QDate(2026, 12, 17), QTime(8, 0, 43, 869), Utc);
    evidence.logged.last = evidence.logged.first->addMSecs(4864);
    return evidence;
}

} // namespace

void addLogs(SampleList &all)
{
    all.add(Code::LogDatabaseUnreachable, {0}, {.count = 3});
    all.add(Code::LogDatabaseUnreachable, {0}, inLog({.answer = {.kind = u"refused"_s}}));
    all.add(Code::LogDatabaseUnreachable, {0}, inLog({.answer = {.kind = u"lost"_s}}));
    all.add(Code::LogDatabaseUnreachable, {0}, inLog({.answer = {.kind = u"dns"_s}}));
    all.add(Code::LogDatabaseUnreachable, {0}, inLog({.answer = {.kind = u"timeout"_s}}));
    all.add(Code::LogDatabaseUnreachable, {0, 1}, inLog({.answer = {.kind = u"lost"_s}}));
    all.add(Code::LogDatabaseRejected, {0}, inLog({.answer = {.kind = u"password"_s}}));
    all.add(Code::LogDatabaseRejected, {0}, inLog({.answer = {.kind = u"name"_s}}));
    all.add(Code::LogDatabaseRejected, {0}, inLog({.answer = {.kind = u"address"_s}}));
    all.add(Code::LogDatabaseReadOnly, {0}, inLog());
    all.add(Code::LogDatabasePoolExhausted, {0}, inLog());
    all.add(Code::LogDatabasePoolExhausted, {0}, {.answer = {.kind = u"pool"_s}, .details = {{"most", 100}}});
    all.add(Code::LogDatabasePoolExhausted, {0, 1}, {.answer = {.kind = u"pool"_s}, .details = {{"most", 100}}});
    all.add(Code::LogDatabaseTimeout, {0}, inLog());
    all.add(Code::LogMigrationFailed, {0}, inLog());
    all.add(Code::LogPortTaken, {0}, inLog());
    all.add(Code::LogOutOfMemory, {0}, inLog());
    all.add(Code::LogTooManyFiles, {0}, inLog());
    all.add(Code::LogDiskFull, {0}, inLog());
    all.add(Code::LogCrashed, {0}, inLog());
    all.add(Code::LogEndedSuddenly, {0}, inLog());
    all.add(Code::LogRestartLoop, {0}, inLog({.details = {{"starts", 4}, {"spanMs", 90000}}}));
    all.add(Code::LogRestartLoop, {0, 1}, inLog({.details = {{"starts", 4}, {"spanMs", 90000}}}));
    all.add(Code::LogFilestoreFailed, {0}, inLog());
    all.add(Code::LogFilestoreFailed, {0, 1}, inLog());
    all.add(Code::LogUdpBlocked, {0}, inLog());
    all.add(Code::LogUdpBlocked, {0, 1}, inLog());
    all.add(Code::LogPeerLost, {0}, inLog());
    all.add(Code::LogPeerLost, {0, 1}, inLog());
    all.add(Code::LogGossipDecryptFailed, {0}, inLog());
    all.add(Code::LogGossipDecryptFailed, {0, 1}, inLog());
    all.add(Code::LogGossipConflict, {0}, inLog());
    all.add(Code::LogGossipConflict, {0, 1}, inLog());
    all.add(Code::LogRateLimited, {0}, inLog());
    all.add(Code::LogRateLimited, {0, 1}, inLog());
    all.add(Code::LogGossipQueueFull, {0}, inLog());
    all.add(Code::LogMessageTooLarge, {0}, inLog());
    all.add(Code::LogConfigChanged, {0}, inLog());
    all.add(Code::LogClientsSlow, {0}, inLog());
    all.add(Code::LogPluginFailed, {0}, inLog());
    all.add(Code::LogSmtpFailed, {0}, inLog());
    all.add(Code::LogStartFailed, {0}, {.said = {.logged = u"{odd}"_s}});
    all.add(Code::LogStartFailed, {0}, {.said = {.logged = u"{odd}"_s, .innermost = u"{odd}"_s}, .isOver = true});
    all.add(Code::LogStartFailed, {0}, {.logged = {.program = u"Puma"_s}, .count = 3, .step = u"{odd}"_s});
    all.add(Code::LogStartFailed, {0}, {.count = 1, .step = u"{odd}"_s});
    all.add(Code::LogCrashed, {0},
            {.said = {.logged = u"{odd}"_s},
             .logged = {.versionBefore = u"9.11"_s, .versionAfter = u"10.5"_s},
             .details = {{"exited", true}}});
    all.add(Code::LogPluginFailed, {0},
            {.subject = {.plugin = u"notes"_s}, .said = {.logged = u"{odd}"_s}, .logged = {.warning = u"{odd}"_s}});
    all.add(Code::LogPortTaken, {0},
            {.said = {.logged = u"{odd}"_s}, .logged = {.known = u"port"_s, .port = u"8065"_s}});
    all.add(
        Code::LogKnownError, {0},
        {.said = {.logged = u"{odd}"_s}, .logged = {.known = u"unknown-host"_s}, .details = {{"logHost", u"db"_s}}});
    all.add(Code::LogRepeatedError, {0},
            {.said = {.logged = u"{odd}"_s, .reason = u"ldap-limit"_s},
             .logged = {.job = u"{odd}"_s, .settings = u"LdapSettings"_s},
             .count = 8});
    all.add(
        Code::LogRepeatedError, {0},
        {.said = {.logged = u"{odd}"_s}, .logged = {.feature = u"saml"_s}, .count = 1, .details = {{"atStarts", 3}}});
    all.add(Code::LogRepeatedError, {0},
            {.said = {.logged = u"{odd}"_s}, .logged = {.quietMs = 9000000}, .figures = {.attempts = 15}, .count = 12});
    all.add(Code::LogEndedSuddenly, {0}, {.logged = {.programs = u"Redis, Puma"_s}});
    all.add(Code::LogRepeatedError, {0, 1}, {.said = {.logged = u"{odd}"_s}, .count = 12});
    all.add(Code::LogRepeatedError, {0}, {.answer = {.status = 500}, .said = {.logged = u"{odd}"_s}, .count = 12});
    all.add(Code::LogKnownError, {0},
            {.said = {.logged = u"{odd}"_s, .innermost = u"{odd}"_s}, .logged = {.known = u"origin"_s}});
}

} // namespace rollcall::test
