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
    for (const std::vector<RunListing::Section> *sections : {&listing.remarks, &listing.commands}) {
        for (const RunListing::Section &section : *sections)
            question.sections.push_back({section.heading, section.lines});
    }
    question.ticks = listing.questions;
    question.refuse = DialogPrompts::tr("Cancel");
    question.help = u"run-all-steps"_s;
}

} // namespace rollcall
