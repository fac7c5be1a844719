// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Runs each fuzz target on its stored inputs, with no randomness and no build of its own.
#include "fuzz/replay/Targets.h"
#include "support/Places.h"

#include <QDir>
#include <QFile>
#include <gtest/gtest.h>
#include <iostream>
#include <vector>

namespace rollcall::fuzz {
namespace {

using Corpus = testing::TestWithParam<std::pair<const std::string, Target>>;
INSTANTIATE_TEST_SUITE_P(Stored, Corpus, testing::ValuesIn(targets().begin(), targets().end()),
                         [](const auto &each) { return each.param.first; });

TEST_P(Corpus, BreaksNoRuleOfItsTarget)
{
    const auto &[name, target] = GetParam();
    const QDir folder(test::sourcePath("tests/fuzz/corpus/") + QString::fromStdString(name));
    const QStringList inputs = folder.entryList(QDir::Files);
    EXPECT_FALSE(inputs.isEmpty());
    for (const QString &input : inputs) {
        std::cerr << input.toStdString() << '\n'; // a target aborts when a rule is broken
        QFile file(folder.filePath(input));
        ASSERT_TRUE(file.open(QFile::ReadOnly));
        const QByteArray content = file.readAll();
        const std::vector<std::uint8_t> bytes(content.begin(), content.end()); // no zero at the end hides an overrun
        EXPECT_EQ(target(bytes.data(), bytes.size()), 0);
    }
}

} // namespace
} // namespace rollcall::fuzz
