// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/GuideWish.h"
#include "guide/procedure/WantedSettings.h"

#include "base/Duration.h"
#include "base/NearestWord.h"
#include "base/TypedText.h"
#include "guide/plan/CleanUp.h"
#include "guide/plan/PluginSearch.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using GuideSubject = ProcedureKind::Subject;

/// Whether a procedure takes these words after its name.
bool takes(const ProcedureKind &kind, const QStringList &subjects)
{
    if (kind.subject == GuideSubject::Keys)
        return !subjects.isEmpty();
    if (kind.subject == GuideSubject::KeptItems)
        return true;
    if (kind.subject == GuideSubject::NodeOrAll || kind.subject == GuideSubject::Plugin)
        return subjects.size() <= 1;
    return subjects.size() == (kind.needsName() || kind.isRestore() ? 1 : 0) &&
           (!kind.addsNode() || subjects.front().indexOf(u'=') > 0);
}

/// The options that say what the nodes are to become.
Result<void> readChange(const CommandArguments &arguments, GuideWish &wish)
{
    const QString to = typedValue(arguments.value(u"to"_s));
    if (wish.kind().isMaintenance()) {
        wish.ownVersion = to;
        wish.command = arguments.value(u"command"_s).trimmed();
        wish.reboots = arguments.isSet(u"reboot"_s);
        if (arguments.isSet(u"command"_s) && wish.command.isEmpty())
            return usageError(u"--command takes the command to run on each node"_s);
    } else if (wish.kind().isDatabaseUpgrade()) {
        wish.ownVersion = to;
        if (arguments.isSet(u"to"_s) && (to.toInt() < 10 || to.size() != 2))
            return usageError(u"--to takes a major version of PostgreSQL, such as 17"_s);
    } else {
        wish.to = Version::parse(to);
    }
    if (wish.kind().isUpgrade() && !arguments.isSet(u"to"_s) && wish.resume.isEmpty()) {
        wish.follows = false; // it only suggests a version
        return {};
    }
    if (wish.kind().isUpgrade() ? !wish.to : arguments.isSet(u"to"_s) && wish.ownVersion.isEmpty())
        return usageError(u"--to takes the version to upgrade to, with all three numbers, and only applies to upgrades "
                          "and maintain"_s);
    return {};
}

} // namespace

Result<GuideWish> GuideWish::read(const CommandArguments &arguments, const QStringList &words)
{
    QStringList procedures;
    std::ranges::transform(ProcedureKind::all(), std::back_inserter(procedures), &ProcedureKind::id);
    procedures << u"rollback"_s << u"abort"_s;
    const ProcedureKind &kind = ProcedureKind::of(words.value(0));
    GuideWish wish;
    wish.resume = expandHome(arguments.value(u"resume"_s));
    wish.journal = expandHome(arguments.value(u"journal"_s));
    wish.trial = expandHome(arguments.value(u"trial"_s));
    wish.allowsUnknownMajor = arguments.isSet(u"allow-unknown-major"_s);
    wish.hostOutputs = arguments.values(u"host-output"_s);
    wish.showsDetails = arguments.isSet(u"details"_s);
    const bool takesJournal = words.value(0) == "rollback"_L1 || words.value(0) == "abort"_L1;
    wish.runs = arguments.isSet(u"run"_s);
    if (wish.runs && words.value(0) == "abort"_L1)
        return usageError(u"--run does not apply to abort, which runs nothing"_s);
    wish.follows = takesJournal || wish.runs || arguments.isSet(u"follow"_s) || arguments.isSet(u"resume"_s);
    wish.confirmsManual = arguments.isSet(u"confirm-manual"_s);
    for (const QString &option : {u"resume"_s, u"journal"_s, u"trial"_s, u"host-output"_s}) {
        if (arguments.isSet(option) && arguments.value(option).isEmpty())
            return usageError(u"--"_s + option + u" takes the name of a file"_s);
    }
    for (const QString &option : {u"confirm-manual"_s, u"soak"_s, u"journal"_s}) {
        if (arguments.isSet(option) && !wish.follows)
            return usageError(u"--"_s + option + u" needs --follow"_s);
    }
    wish.scripts = expandHome(arguments.value(u"scripts"_s));
    if (arguments.isSet(u"scripts"_s) && (wish.scripts.isEmpty() || wish.follows))
        return usageError(u"--scripts takes a new folder, and only applies to a plan that is not followed"_s);
    if (arguments.isSet(u"soak"_s)) {
        const Result<Milliseconds> soak = parseDuration(arguments.value(u"soak"_s));
        if (!soak.ok() || soak.value() < Milliseconds(0) || soak.value() > std::chrono::hours(24))
            return usageError(u"--soak takes a duration up to 1d, such as 5m"_s);
        wish.soak = soak.value();
    }
    wish.isConfigInDatabase = arguments.isSet(u"config-in-database"_s);
    if (wish.isConfigInDatabase && !kind.isOfSettings() && !kind.disablesPlugin())
        return usageError(u"--config-in-database only applies to config-change, config-repair and disable-plugin"_s);
    wish.folder = arguments.value(u"folder"_s);
    if (arguments.isSet(u"folder"_s) && (!kind.isBackup() || !wish.resume.isEmpty() || !wish.folder.startsWith(u'/')))
        return usageError(u"--folder takes a full path on the host, and only applies to a backup that has not begun"_s);
    if (!wish.trial.isEmpty() && (!kind.isUpgrade() || !wish.resume.isEmpty()))
        return usageError(u"--trial only applies to an upgrade that has not begun"_s);
    if ((arguments.isSet(u"command"_s) || arguments.isSet(u"reboot"_s)) &&
        (!kind.isMaintenance() || !wish.resume.isEmpty()))
        return usageError(u"--command and --reboot only apply to maintain, before it has begun"_s);
    // The journal knows which procedure it is about.
    if (words.isEmpty() && !wish.resume.isEmpty())
        return wish;
    wish.procedure = words.value(0);
    wish.subjects = words.mid(1);
    if (!procedures.contains(wish.procedure))
        return usageError(u"guide takes one cluster file (or --demo) and then one of "_s + procedures.join(u", "_s) +
                          didYouMean(wish.procedure, procedures));
    if (takesJournal) {
        if (wish.subjects.size() != (wish.resume.isEmpty() ? 1 : 0))
            return usageError(wish.procedure + u" takes the JOURNAL of a procedure"_s);
        if (wish.resume.isEmpty())
            wish.resume = expandHome(wish.subjects.takeFirst());
    }
    if (!takes(kind, wish.subjects))
        return usageError(
            u"config-change takes the KEYs that change, add-node one NAME=URL, config-repair, remove-node, start, "
            "drain, undrain and database-failover one NAME, restore one BACKUP, clean-up any ITEMs, restart and "
            "maintain one NAME or none, disable-plugin one ID or none, and the other procedures nothing"_s);
    if (kind.isCleanUp() && wish.follows && wish.subjects.isEmpty() && wish.resume.isEmpty())
        return usageError(u"name the ITEMs to delete; without --run and --follow, clean-up lists them"_s);
    if (kind.disablesPlugin() && wish.follows && wish.subjects.isEmpty() && wish.resume.isEmpty())
        return usageError(u"name the plugin's ID; without --run and --follow, disable-plugin lists the candidates"_s);
    if (const Result<void> change = readChange(arguments, wish); !change)
        return change.error();
    if (kind.isRollingUpgrade())
        wish.strategy = kind.strategies.front();
    if (arguments.isSet(u"strategy"_s)) {
        wish.strategy = arguments.value(u"strategy"_s);
        if (kind.strategies.isEmpty())
            return usageError(u"--strategy only applies to upgrade, config-change and disable-plugin"_s);
        if (!kind.strategies.contains(wish.strategy))
            return usageError(u"--strategy takes one of "_s + kind.strategies.join(u", "_s) +
                              didYouMean(wish.strategy, kind.strategies));
    }
    return wish;
}

Result<GuideRequest> GuideWish::requestFor(const ClusterFile &file) const
{
    GuideRequest request;
    ProcedureRequest &choices = request.choices;
    choices.procedure = procedure;
    request.allowsUnknownMajor = allowsUnknownMajor;
    choices.isConfigInDatabase = isConfigInDatabase;
    choices.strategy = strategy;
    choices.to = to ? to->toString() : ownVersion;
    if (!command.isEmpty())
        choices.values.insert(u"command"_s, command);
    if (reboots)
        choices.values.insert(u"reboots"_s, u"yes"_s);
    if (!folder.isEmpty())
        choices.values.insert(u"backupFolder"_s, folder);
    if (kind().subject == GuideSubject::Backup)
        choices.values.insert(u"backup"_s, subjects.value(0));
    if (kind().subject == GuideSubject::KeptItems)
        choices.values.insert(CleanUp::ChosenKey, subjects.join(u' '));
    if (kind().subject == GuideSubject::Plugin)
        choices.values.insert(PluginKey, subjects.value(0));
    if (kind().subject == GuideSubject::Keys)
        wantedsettings::put(choices, subjects);
    if (kind().needsName())
        choices.node = subjects.value(0);
    if (kind().subject == GuideSubject::NodeOrAll && !subjects.isEmpty()) {
        choices.strategy = u"one"_s;
        choices.node = subjects.front();
    }
    if (kind().addsNode()) {
        choices.node = subjects.value(0).section(u'=', 0, 0);
        const bool isKnown = std::any_of(file.nodes.begin(), file.nodes.end(),
                                         [&choices](const Node &node) { return node.name == choices.node; });
        if (!isKnown) {
            Node node;
            node.name = choices.node;
            node.url = QUrl(subjects.value(0).section(u'=', 1), QUrl::StrictMode);
            if (!node.url.isValid() || node.url.host().isEmpty())
                return Error{u"usage"_s, u"add-node takes NAME=URL, such as app4=http://10.10.10.5:8065"_s};
            auto larger = std::make_shared<ClusterFile>(file);
            larger->nodes.push_back(node);
            request.file = std::move(larger);
        }
    }
    return request;
}

} // namespace rollcall
