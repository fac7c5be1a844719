// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/GoAheadDialog.h"

#include "guide/run/RunListing.h"
#include "ui/models/Words.h"

namespace rollcall {

using namespace Qt::StringLiterals;

void addGoAhead(Prompts::Confirmation &question, const RunScope &scope)
{
    const RunListing listing = RunListing::of(scope, words::wording().language());
    question.text = QString(question.text + u"\n\n"_s + listing.lead).trimmed();
    for (const std::vector<RunListing::Part> *parts : {&listing.remarks, &listing.commands}) {
        for (const RunListing::Part &part : *parts)
            question.sections.push_back({part.heading, part.lines});
    }
    question.ticks = listing.questions;
    question.refuse = DialogPrompts::tr("Cancel");
    question.help = u"run-all-steps"_s;
}

} // namespace rollcall
