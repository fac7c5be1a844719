// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/run/ProcedureAction.h"

#include <QString>
#include <QStringList>
#include <optional>
#include <variant>
#include <vector>

namespace rollcall {

/// How something stands; shown as a shape and a colour.
enum class GuideMark {
    None,
    Good,
    Waiting, ///< not yet, and nothing is wrong
    Unknown,
    Warning,
    Bad,
};

enum class GuideAnswer { Yes, No, Unknown };

/// One entry of the guide page. All texts are shown as plain text.
struct GuideRow
{
    struct Action
    {
        QString id; ///< what is wanted: `confirm`
        QString text;
        QString toolTip = {};
        bool isLink = false;
        bool operator==(const Action &) const = default;
    };

    struct Bar
    {
        double share = 0; ///< of the full length
        bool isWarning = false;
        bool operator==(const Bar &) const = default;
    };

    QString id = {}; ///< of what it is about; unique on the page if the row has a tick box, a field or a button
    GuideMark mark = GuideMark::None;
    QString text = {};
    QStringList details = {};                    ///< subdued lines below the text
    std::vector<ProcedureCommand> commands = {}; ///< shown as one script for each host
    std::optional<bool> tick = {};               ///< absent: no tick box
    QString field = {};                          ///< hint in a field for pasted text; empty: no field
    std::vector<Action> actions = {};
    std::optional<QString> output = {};     ///< of commands, in a box that follows its end; absent: no box
    QString message = {};                   ///< to send to somebody, with a button that copies it
    std::optional<GuideAnswer> answer = {}; ///< absent: it is no such question
    QStringList cells = {};                 ///< further columns beside the text; without a text, their headings
    std::optional<Bar> bar = {};            ///< between the text and the cells
    bool isLarge = false;                   ///< such rows stand side by side
    QString label = {};                     ///< in a column before the text; above it in a large row
    QString aside = {};                     ///< subdued, at the right of a row with a label
    bool isCurrent = false;                 ///< tints a row with a label
    QString code = {};                      ///< a quotation or a diff, in the fixed font
    bool operator==(const GuideRow &) const = default;
};

struct GuideSection
{
    QString id = {};      ///< stable, so that it stays folded or open
    QString heading = {}; ///< empty: none, and it cannot be folded
    QString note = {};    ///< below the heading; empty: none
    std::vector<GuideRow> rows = {};
    bool isFolded = false;                      ///< at first
    bool isCondition = false;                   ///< belongs beside the step if there is room
    bool isJoined = false;                      ///< continues the card of the section before it
    QString caption = {};                       ///< at the right of the heading
    GuideMark alert = GuideMark::None;          ///< tints its card
    std::vector<GuideRow::Action> actions = {}; ///< links at the right of the heading
    bool foldsRest = false;                     ///< the sections after it are shown only while it is open
    bool operator==(const GuideSection &) const = default;
};

/// A line of the stepper: one stage, or the turns of several nodes that are all done or all to come.
struct StepperRow
{
    struct Step
    {
        GuideMark mark = GuideMark::Waiting;
        bool isCurrent = false;
        QString word; ///< may be empty
        QString title;
        bool operator==(const Step &) const = default;
    };
    QString label;
    std::vector<Step> steps = {};
    bool operator==(const StepperRow &) const = default;
};

/// What stands at the top of the page.
struct GuideSummary
{
    GuideMark mark = GuideMark::None;
    QString text = {};
    QString detail = {};
};

/// Something that can be done in the current step.
struct GuideAction
{
    /// What leaves the procedure as it is.
    enum class Other { Wait, Rehearse, Export };
    using What = std::variant<Other, ProcedureAction::Kind>;

    What what;
    QString subject; ///< a gate or a step
    QString text;
    bool mayLead = true; ///< false: its button is not filled, also if it comes first

    bool is(What other) const { return what == other; }
    bool operator==(const GuideAction &) const = default;
};

} // namespace rollcall
