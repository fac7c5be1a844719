// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/RunProofs.h"

#include "guide/gates/DataProofs.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/rollout/Statements.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// A part of the command whose output the proof is.
QLatin1StringView sourceOf(ProofKind proof)
{
    switch (proof) {
    case ProofKind::DatabaseBackup:
        return "pg_restore -l"_L1;
    case ProofKind::MysqlBackup:
        return "Dump completed"_L1;
    case ProofKind::ProxyConfig:
        return "nginx -t"_L1;
    case ProofKind::Checkpoint:
        return "pg_controldata"_L1;
    case ProofKind::Checksum:
        return "sha256sum -c"_L1;
    case ProofKind::InstalledVersion:
        return "mattermost version"_L1;
    case ProofKind::PostgresVersion:
        return "version"_L1;
    case ProofKind::BackupVersion:
        return "^(version|"_L1;
    case ProofKind::Losses:
        return "posts=%s"_L1;
    default:
        return ""_L1;
    }
}

/// Whether the command echoes a line that the proof expects.
bool echoesFor(const ProcedureCommand &command, const Gate &gate)
{
    return gate.proof == ProofKind::Output && std::ranges::any_of(gate.expected.split(u'\n'), [&](const QString &line) {
               return command.run.contains(u"echo '%1'"_s.arg(line));
           });
}

/// After a command that failed, a plain yes must not stand in for its output.
void rejectProofs(Rollout &rollout, const CommandRun &failed)
{
    const GuideText outcome = outcomeText(failed);
    if (failed.status != RunStatus::Exited || !rollout.state().current())
        return;
    for (const Gate &gate : rollout.state().current()->exit) {
        if (gate.kind == GateKind::Proved)
            std::ignore = rollout.proveByRun(gate.id, {false, outcome});
    }
}

/// Saves the pasting, if every command of the step ran here. Each host has to pass by its own output.
void proveByOutput(Rollout &rollout, const QDateTime &utc)
{
    if (!rollout.state().current())
        return;
    const ProcedureStep &step = *rollout.state().current();
    const auto done = successesOf(rollout.state());
    if (done.size() != step.commands.size())
        return;
    const bool isSilent = step.traits.has(PlanTrait::ExpectsSilence) &&
                          std::ranges::all_of(done, [](const auto &each) { return each.second->output.isEmpty(); });
    std::map<QString, QString> outputs; // by gate
    for (const Gate &gate : step.exit) {
        const bool isEchoed =
            std::ranges::any_of(step.commands, [&gate](const auto &each) { return echoesFor(each, gate); });
        const bool isOfAll = gate.kind == GateKind::Proved && isOfFigures(gate.proof);
        for (const auto &[index, run] : done) {
            if (isOfAll || (isEchoed && echoesFor(step.commands[index], gate)))
                outputs[gate.id] += run->output + u'\n';
            if (isOfAll || isEchoed || gate.kind != GateKind::Proved ||
                !step.commands[index].run.contains(sourceOf(gate.proof)))
                continue;
            outputs[gate.id] = run->output;
            if (!judgeProof(gate.proof, run->output, gate.expected, utc).isGood)
                break;
        }
    }
    for (const auto &[gate, output] : outputs)
        std::ignore = rollout.prove(gate, output);
    const GuideText succeeded{
        .text = QString::fromUtf8(QT_TRANSLATE_NOOP("Wording", "Every command of the step succeeded on its host."))};
    const GuideText silent{
        .text = QString::fromUtf8(QT_TRANSLATE_NOOP("Wording", "The commands of the step found nothing."))};
    for (const Gate &gate : step.exit) {
        if (gate.isProvenByRun || (isSilent && gate.kind == GateKind::Confirmed))
            std::ignore = rollout.proveByRun(gate.id, {true, gate.isProvenByRun ? succeeded : silent});
    }
}

} // namespace

std::map<std::size_t, const CommandRun *> successesOf(const RolloutState &state)
{
    std::map<std::size_t, const CommandRun *> found;
    for (const CommandRun &run : state.runs) {
        if (run.step != state.current()->id || run.formerCommand)
            continue;
        found.erase(found.lower_bound(run.command), found.end());
        if (run.hasSucceeded())
            found.emplace(run.command, &run);
    }
    return found;
}

std::vector<GuideText> provenResults(const RolloutState &state)
{
    using enum ProofKind;
    std::vector<GuideText> results;
    for (const ProofKind kind : {SavedUploads, RestoredUploads, DatabaseCopy, Connection}) {
        if (GuideText evidence = provenBy(state, kind); !evidence.isEmpty())
            results.push_back(std::move(evidence));
    }
    for (const ProcedureStep &step : state.plan->steps) { // each turn has a census of its own
        const auto gate = std::ranges::find(step.exit, Census, &Gate::proof);
        const auto said = gate == step.exit.end() ? state.statements.end() : state.statements.find(gate->id);
        if (said != state.statements.end() && said->second.proof)
            results.push_back(guideText(
                "{nodes}: {result}", {{u"nodes"_s, namesValue(step.nodes.isEmpty() ? state.plan->nodes : step.nodes)},
                                      {u"result"_s, said->second.proof->evidence.toJson()}}));
    }
    return results;
}

void judgeRuns(Rollout &rollout, const QDateTime &utc)
{
    const CommandRun &last = rollout.state().runs.back();
    last.hasSucceeded() ? proveByOutput(rollout, utc) : rejectProofs(rollout, last);
}

} // namespace rollcall
