// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/OutputFilter.h"

#include "redaction/Redaction.h"

#include <gmock/gmock.h>

namespace rollcall {
namespace {

using testing::HasSubstr;
using testing::Not;

TEST(OutputFilter, HidesSecretsWhereverTheOutputIsSplit)
{
    Redaction redaction;
    redaction.learn(Secret("known-QQQQ-value"));
    const QByteArray output =
        "first é\r\nusing known-\x1b[31mQQQQ\x1b[0m-value\npostgres://mm:dsnQQQQ@db/mm\n"
        "-----BEGIN PRIVATE KEY-----\nMIIEvQIBADANBgkqhkiG9w0BAQQQQASCBKcwggSjAgEAAoIBAQC7VJTUt9Us8cKj\n"
        "MzEfYyjiWA4R4/M2bS1GB4t7NXp98C3SC6dVMvDuictGeurT8QQQQvZHtCSuYEvu\nQQQQ==\n-----END PRIVATE KEY-----\n"
        "\"Password\":\n  \"nextQQQQline\"\n\x1b]0;title\a last";
    for (qsizetype size = 1; size <= output.size(); size += 1 + size / 8) {
        OutputFilter filter([&redaction](const QString &text) { return redaction.text(text); });
        std::string shown;
        for (qsizetype at = 0; at < output.size(); at += size)
            shown += filter.take(output.mid(at, size)).toStdString();
        shown += filter.finish().toStdString();
        ASSERT_THAT(shown, AllOf(Not(HasSubstr("QQQQ")), Not(HasSubstr("\x1b")), testing::StartsWith("first é\nusing "),
                                 testing::EndsWith(" last\n")))
            << size;
    }
}

} // namespace
} // namespace rollcall
