// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/guide/GuideWords.h"

#include "document/MarkdownWriter.h"
#include "guide/gates/GateWording.h"
#include "guide/plan/PlanPage.h"
#include "health/wording/Phrases.h"
#include "ui/models/Words.h"
#include "ui/models/guide/GuideDraft.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <array>

namespace rollcall::guide_words {

using namespace Qt::StringLiterals;

namespace {

// The translation context of all texts here. A struct, so that lupdate finds the calls.
struct GuideWords
{
    Q_DECLARE_TR_FUNCTIONS(GuideWords)
};

struct Name
{
    QLatin1StringView id;
    const char *text;
};

constexpr std::array Procedures{
    Name{"upgrade"_L1, QT_TRANSLATE_NOOP("GuideWords", "Rolling upgrade")},
    Name{"upgrade-with-downtime"_L1, QT_TRANSLATE_NOOP("GuideWords", "Upgrade with downtime")},
    Name{"upgrade-database"_L1, QT_TRANSLATE_NOOP("GuideWords", "Upgrade PostgreSQL")},
    Name{"backup"_L1, QT_TRANSLATE_NOOP("GuideWords", "Back up")},
    Name{"restore"_L1, QT_TRANSLATE_NOOP("GuideWords", "Restore a backup")},
    Name{"clean-up"_L1, QT_TRANSLATE_NOOP("GuideWords", "Clean up")},
    Name{"config-change"_L1, QT_TRANSLATE_NOOP("GuideWords", "Configuration change")},
    Name{"config-repair"_L1, QT_TRANSLATE_NOOP("GuideWords", "Configuration repair")},
    Name{"restart"_L1, QT_TRANSLATE_NOOP("GuideWords", "Restart")},
    Name{"start"_L1, QT_TRANSLATE_NOOP("GuideWords", "Start a node")},
    Name{"drain"_L1, QT_TRANSLATE_NOOP("GuideWords", "Take a node out of the proxy")},
    Name{"undrain"_L1, QT_TRANSLATE_NOOP("GuideWords", "Put a node back into the proxy")},
    Name{"disable-plugin"_L1, QT_TRANSLATE_NOOP("GuideWords", "Disable a plugin")},
    Name{"maintain"_L1, QT_TRANSLATE_NOOP("GuideWords", "Patch or reboot")},
    Name{"add-node"_L1, QT_TRANSLATE_NOOP("GuideWords", "Add a node")},
    Name{"database-failover"_L1, QT_TRANSLATE_NOOP("GuideWords", "Database failover")},
    Name{"remove-node"_L1, QT_TRANSLATE_NOOP("GuideWords", "Remove a node")},
    Name{"capture"_L1, QT_TRANSLATE_NOOP("GuideWords", "Capture a fault in the logs")},
    Name{"audit"_L1, QT_TRANSLATE_NOOP("GuideWords", "Check for high availability")},
};

constexpr std::array Strategies{
    Name{""_L1, QT_TRANSLATE_NOOP("GuideWords", "As the settings need it")},
    Name{"one-at-a-time"_L1, QT_TRANSLATE_NOOP("GuideWords", "One node at a time")},
    Name{"one"_L1, QT_TRANSLATE_NOOP("GuideWords", "Only one node")},
    Name{"all-but-one"_L1, QT_TRANSLATE_NOOP("GuideWords", "All but one together")},
    Name{"api"_L1, QT_TRANSLATE_NOOP("GuideWords", "Through the API")},
    Name{"console"_L1, QT_TRANSLATE_NOOP("GuideWords", "By hand, in the System Console")},
    Name{"file"_L1, QT_TRANSLATE_NOOP("GuideWords", "In the file, with a reload")},
    Name{"file-and-restart"_L1, QT_TRANSLATE_NOOP("GuideWords", "In the file, with a restart")},
    Name{"reload"_L1, QT_TRANSLATE_NOOP("GuideWords", "Reload")},
    Name{"reload-in-database"_L1, QT_TRANSLATE_NOOP("GuideWords", "Reload, configuration in the database")},
    Name{"restart"_L1, QT_TRANSLATE_NOOP("GuideWords", "All but one together, with downtime")},
    Name{"restart-in-database"_L1, QT_TRANSLATE_NOOP("GuideWords", "Restart, configuration in the database")},
    Name{"interruption"_L1, QT_TRANSLATE_NOOP("GuideWords", "Stop all nodes")},
    Name{"interruption-in-database"_L1,
         QT_TRANSLATE_NOOP("GuideWords", "Stop all nodes, configuration in the database")},
};

template <std::size_t Count>
QString named(const std::array<Name, Count> &names, const QString &id)
{
    for (const Name &name : names) {
        if (id == name.id)
            return GuideWords::tr(name.text);
    }
    return Wording::plain(id);
}

/// Longer than any run of the same mark in the command, so that the command cannot end its block.
QString fenceFor(const QString &command)
{
    QString fence = u"```"_s;
    while (command.contains(fence))
        fence += u'`';
    return fence;
}

QString stepsMarkdown(const ProcedurePlan &plan)
{
    QString markdown = u"\n## "_s + GuideWords::tr("Steps") + u"\n\n"_s;
    for (std::size_t i = 0; i < plan.steps.size(); ++i) {
        const ProcedureStep &step = plan.steps[i];
        markdown += u"- [ ] "_s + escapedMarkdown(QString::number(i + 1) + u". "_s + text(step.title)) + u'\n';
        GuideText title;
        for (const ProcedureCommand &command : step.commands) {
            if (!command.title.isEmpty() && std::exchange(title, command.title) != command.title)
                markdown += u"\n  "_s + escapedMarkdown(text(title)) + u'\n';
            const QString fence = fenceFor(command.run);
            const QString host = command.host.isEmpty() ? GuideWords::tr("On this computer:")
                                                        : GuideWords::tr("On %1:").arg(Wording::plain(command.host));
            markdown += u"\n  "_s + escapedMarkdown(host) + u"\n\n  "_s + fence + u"bash\n  "_s +
                        QString(command.run).replace(u'\n', u"\n  "_s) + u"\n  "_s + fence + u"\n\n"_s;
        }
    }
    return markdown;
}

QString checksMarkdown(const std::vector<Check> &checks)
{
    QString markdown;
    for (const Check &check : checks) {
        if (check.result == Check::Result::Pass)
            continue;
        const QString source = check.source.isEmpty() ? QString() : QString(u" ["_s + check.source + u']');
        markdown += u"- [ ] "_s + escapedMarkdown(Wording::plain(QString(check.message + source), 600)) + u'\n';
    }
    return markdown.isEmpty() ? QString()
                              : QString(u"\n## "_s + GuideWords::tr("Checks that did not pass") + u"\n\n"_s + markdown);
}

} // namespace

QString text(const GuideText &text)
{
    return text.in(words::wording().language());
}

QString procedure(const QString &id)
{
    return named(Procedures, id);
}

QString strategy(const QString &id)
{
    return named(Strategies, id);
}

QString inFileName(QString text)
{
    static const QRegularExpression others(u"[^\\w.-]+"_s, QRegularExpression::UseUnicodePropertiesOption);
    return text.replace(others, u"-"_s).left(60);
}

QString gate(const Gate &gate)
{
    return conditionText(gate, words::wording().language());
}

QString stepWord(const QString &name)
{
    static const QHash<QString, const char *> Words{{u"backup"_s, QT_TRANSLATE_NOOP("GuideWords", "Backup")},
                                                    {u"prepare"_s, QT_TRANSLATE_NOOP("GuideWords", "Download")},
                                                    {u"drain"_s, QT_TRANSLATE_NOOP("GuideWords", "Take out")},
                                                    {u"stop"_s, QT_TRANSLATE_NOOP("GuideWords", "Stop")},
                                                    {u"replace"_s, QT_TRANSLATE_NOOP("GuideWords", "Install")},
                                                    {u"start"_s, QT_TRANSLATE_NOOP("GuideWords", "Start")},
                                                    {u"undrain"_s, QT_TRANSLATE_NOOP("GuideWords", "Put back")},
                                                    {u"soak"_s, QT_TRANSLATE_NOOP("GuideWords", "Watch")},
                                                    {u"verify"_s, QT_TRANSLATE_NOOP("GuideWords", "Check")},
                                                    {u"tidy"_s, QT_TRANSLATE_NOOP("GuideWords", "Tidy up")}};
    static const QRegularExpression Variety(u"-(again|all|alone|running|back)$"_s);
    const char *word = Words.value(QString(name).remove(Variety));
    return word ? GuideWords::tr(word) : QString();
}

bool hasWarnings(const GuideDraft &draft)
{
    return draft.prepared()->plan.decision == Plan::Decision::Warn ||
           std::ranges::any_of(draft.checks(), [](const Check &check) { return check.result >= Check::Result::Warn; });
}

QString verdict(const GuideDraft &draft)
{
    const bool warns = hasWarnings(draft);
    const QString title = text(draft.steps()->title);
    if (draft.reason(PlanReason::Kind::NotNow))
        return GuideWords::tr("Not now: %1").arg(title);
    if (!warns && draft.decision() == Plan::Decision::Warn)
        return GuideWords::tr("Ready, as far as it could be checked: %1").arg(title);
    if (draft.isUpgrade())
        return (warns ? GuideWords::tr("Ready to upgrade to %1, with warnings")
                      : GuideWords::tr("Ready to upgrade to %1"))
            .arg(draft.steps()->to);
    return (warns ? GuideWords::tr("Ready, with warnings: %1") : GuideWords::tr("Ready: %1")).arg(title);
}

QString position(std::size_t step, std::size_t count)
{
    return GuideWords::tr("Step %1 of %2").arg(std::min(step + 1, count)).arg(count);
}

QString range(const TimeRange &range)
{
    const QString least = words::wording().duration(range.least);
    const QString most = words::wording().duration(range.most);
    return least == most ? least : GuideWords::tr("%1 to %2").arg(least, most);
}

QString markdown(const GuideDraft &draft)
{
    if (!draft.prepared())
        return {};
    const PlanOutline outline = draft.outline();
    const QString title = GuideWords::tr("%1: %2").arg(procedure(draft.request().procedure),
                                                       Wording::plain(draft.state()->file->name, 80));
    QString markdown = draft.isAudit()
                           ? QString(u"# "_s + escapedMarkdown(title) + u'\n')
                           : planPage(*draft.prepared(), outline, title, PlanForm::Markdown, words::wording());
    if (draft.reason(PlanReason::Kind::NothingToDo))
        return markdown;
    markdown += checksMarkdown(draft.isAudit() ? draft.checks() : outline.checks);
    if (draft.steps())
        markdown += stepsMarkdown(*draft.steps());
    return markdown;
}

} // namespace rollcall::guide_words
