// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Entry.h"
#include "health/wording/FindingText.h"

#include <QCoreApplication>

// Findings about single settings that are unwise on a cluster. Whether nodes differ is in Consistency.cpp.

namespace rollcall {

namespace {

class SettingFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static constexpr StepText quieter[] = {
        {QT_TR_NOOP("Set LogSettings.FileLevel back to INFO once the search is over: such a log costs time and disk "
                    "space, and holds more about users."),
         nullptr,
         Where::Node,
         {docs::Environment, "Log settings"}},
    };
    static constexpr StepText untraced[] = {
        {QT_TR_NOOP("Set SqlSettings.Trace to false, and restart the node: every query is written to the log."),
         nullptr,
         Where::Node,
         {docs::Environment, "SQL statement logging"}},
    };
    static constexpr StepText production[] = {
        {QT_TR_NOOP("Set ServiceSettings.EnableDeveloper to false, and restart the node."),
         nullptr,
         Where::Node,
         {docs::Environment, "Developer settings"}},
    };
    static constexpr StepText shared[] = {
        {QT_TR_NOOP("See what that folder is.\nnfs or another network file system, the same on all nodes: all is well; "
                    "a local disk: use shared storage or S3, and copy the files there."),
         {"findmnt -no SOURCE,FSTYPE -T {installPath}/data", Does::Other, Look::Mount},
         Where::Node,
         {docs::Availability, "File storage configuration"}},
    };

    static constexpr StepText renew[] = {
        {QT_TR_NOOP("Renew the licence and upload it in the System Console."), nullptr, Where::Node},
    };

    static QString licence(const FindingText &s)
    {
        return s.say({s.has(u"expired") ? QT_TR_NOOP("the licence expired on {date}, and clustering needs one")
                                        : QT_TR_NOOP("the licence expires on {date}, and clustering needs one")});
    }

    static constexpr Entry entries[] = {
        fileEntry(Code::ConfigDebugLog, Severity::Warning, Rank::Effect,
                  {QT_TR_NOOP("the log file of {nodes} is set to {level}")}, QT_TR_NOOP("log level {level}"), quieter),
        fileEntry(Code::ConfigSqlTrace, Severity::Warning, Rank::Effect,
                  {QT_TR_N_NOOP("{nodes} writes every database query to its log"),
                   "{nodes} write every database query to their logs"},
                  QT_TR_NOOP("SQL tracing is on"), untraced),
        fileEntry(Code::ConfigDeveloperMode, Severity::Warning, Rank::Effect,
                  {QT_TR_N_NOOP("{nodes} runs in developer mode"), "{nodes} run in developer mode"},
                  QT_TR_NOOP("developer mode"), production),
        fileEntry(
            Code::ConfigLocalFiles, Severity::Warning, Rank::Effect,
            {QT_TR_N_NOOP(
                 "{nodes} stores files in a local folder ({folder}): unless it is shared, the other nodes miss "
                 "them"),
             "{nodes} store files in a local folder ({folder}): unless it is shared, each of them misses the others'"},
            QT_TR_NOOP("files in a local folder"), shared),
        {.code = Code::LicenseExpires,
         .severity = Severity::Warning,
         .scope = Scope::Cluster,
         .rank = Rank::Effect,
         .hold = Hold::None,
         .shownIn = ShownIn::Licence,
         .sentence = licence,
         .brief = QT_TR_NOOP("licence ends"),
         .advice = renew,
         .past = {QT_TR_NOOP("the licence needed renewing")}},
    };
    static_assert(isComplete(entries, Family::Settings));
};

} // namespace

std::span<const Entry> settingEntries()
{
    return SettingFindings::entries;
}

} // namespace rollcall
