// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// No text takes the redaction much longer than any other of its size.
#include "redaction/Redaction.h"
#include "redaction/RedactionStream.h"
#include "redaction/UserTextFilter.h"
#include "support/HostileTexts.h"

#include <ctime>
#include <gtest/gtest.h>

namespace rollcall {
namespace {

constexpr qsizetype Size = qsizetype(32) * 1024;

TEST(HostileText, TakesNoLongerThanItsSize)
{
    Redaction redaction;
    for (const char *secret : {"hunter2hunter2", "aaaaaaaaaaaaaaab", "eyJ-eyJ-eyJ-eyJ+", "admin", "a"})
        redaction.learn(Secret(secret));
    const auto costOfAByte = [&redaction](const QByteArray &text) {
        const std::clock_t begun = std::clock(); // of the processor: a busy machine does not change it much
        redaction.body(text);
        redaction.body("{\"a\":\"" + text);
        Pseudonyms pseudonyms;
        RedactionStream log(redaction, &pseudonyms, TextSource::ServerLog);
        log.take(text);
        log.finish();
        UserTextFilter filter(redaction, pseudonyms, UserTextScope::Log);
        filter.take(text);
        filter.finish();
        return static_cast<double>(std::clock() - begun) / static_cast<double>(text.size());
    };
    const QByteArray plain =
        test::filled(Size, "2026-11-20 10:00:01 a node said \"this\" to another one at http://10.0.0.1:8065\n");
    const double usual = costOfAByte(plain.repeated(4));
    std::vector<QByteArray> texts = test::hostileTexts(Size);
    texts.push_back(texts.front().repeated(16)); // some engines optimise what is short
    for (const QByteArray &text : texts) {
        // Ten times as long is the worst; what is quadratic takes hundreds of times as long.
        EXPECT_LT(costOfAByte(text) / usual, 50) << text.first(40).toStdString();
    }
}

} // namespace
} // namespace rollcall
