// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/HostLock.h"

#include "base/ShellQuoting.h"

#include <QCryptographicHash>
#include <QFile>
#include <QRegularExpression>

namespace rollcall::hostLock {

using namespace Qt::StringLiterals;

namespace {

// Values of a rollback's request.
constexpr QLatin1StringView TokenKey("lockToken");
constexpr QLatin1StringView HostsKey("lockedHosts");

/// No part begins with a dot, and nothing needs quotes.
constexpr QLatin1StringView FolderForm(R"((?:/\w[\w.@+-]{0,100}){1,20})");

/// Without its comments, since it goes before every command.
QString script()
{
    static const QString text = [] {
        QFile file(u":/guide/rollout/host-lock.sh"_s);
        if (!file.open(QFile::ReadOnly))
            qFatal("the script of the host's lock is missing");
        static const QRegularExpression Comment(uR"(^ *(#.*)?\n)"_s, QRegularExpression::MultilineOption);
        return QString::fromUtf8(file.readAll()).remove(Comment);
    }();
    return text;
}

/// Ends with a line break. If the script fails, the shell that reads this ends with its status.
QString call(const QString &function, const RolloutState &state, const QString &host, const QString &owner = {})
{
    const ProcedurePlan &plan = *state.plan;
    QString text = (function == u"check" ? u"sh"_s : u"sudo sh"_s) + u" <<'ROLLCALL_LOCK' || exit\n"_s;
    for (const auto &[name, value] : {std::pair(u"folder"_s, folderOf(plan, host)),
                                      {u"token"_s, tokenOf(state)},
                                      {u"owner"_s, owner},
                                      {u"procedure"_s, plan.procedure},
                                      {u"step"_s, state.current() ? state.current()->title.english() : QString()}})
        text += name + u'=' + shellWord(value) + u'\n';
    return text + script() + function + u" </dev/null\nROLLCALL_LOCK\n"_s;
}

bool mayHaveLocked(const CommandRun &run)
{
    // Of the passwords that may be missing, only the database's is asked for after the lock is taken.
    const bool wasKeptOut = run.status == RunStatus::NeedsPassword && !run.output.contains(u"fe_sendauth");
    return !run.lockedHost.isEmpty() && run.status != RunStatus::NotStarted && !wasKeptOut &&
           !refusalIn(run.output, {});
}

} // namespace

bool isNeededBy(const QString &command)
{
    static const QRegularExpression Sudo(uR"((?<![\w./-])sudo\s)"_s);
    return command.contains(Sudo);
}

QString folderOf(const ProcedurePlan &plan, const QString &host)
{
    static const QRegularExpression Form(QRegularExpression::anchoredPattern(QString(FolderForm)));
    const QMap<QString, QString> &values = plan.request.values;
    const QString folder = values.value(host + u".stateFolder"_s, values.value(u"stateFolder"_s));
    return folder.size() <= 300 && folder.contains(Form) ? folder : u"/var/lib/rollcall"_s;
}

QString tokenOf(const RolloutState &state)
{
    if (QString inherited = state.plan->request.values.value(TokenKey); !inherited.isEmpty())
        return inherited;
    const QString start = u"%1 %2"_s.arg(QString::number(state.startedAt.toMSecsSinceEpoch()), state.people.value(0));
    return QString::fromLatin1(QCryptographicHash::hash(start.toUtf8(), QCryptographicHash::Sha256).left(12).toHex());
}

QString guarded(const RolloutState &state, const ProcedureCommand &command, const QString &owner)
{
    return isNeededBy(command.run) ? QString(call(u"take"_s, state, command.host, owner) + command.run) : command.run;
}

QString checked(const RolloutState &state, const ProcedureCommand &command)
{
    return isNeededBy(command.run) ? QString(call(u"check"_s, state, command.host) + command.run) : command.run;
}

std::optional<GuideText> refusalIn(const QString &output, const QString &host)
{
    static const QRegularExpression Refusal(
        uR"re(^Locked by (.*?) for (\S*), at the step "(.*)" since (.*)\. If that run has ended for good: )re"
        "(sudo rm %1/lock)$"_s.arg(FolderForm),
        QRegularExpression::MultilineOption);
    const QRegularExpressionMatch match = Refusal.match(output.right(2000));
    if (!match.hasMatch())
        return std::nullopt;
    const auto part = [&match](int number) { return Wording::plain(match.captured(number), 400); };
    return guideText(QT_TRANSLATE_NOOP("Wording", "{owner} is changing {host}, and was at the step “{step}” at {time}. "
                                                  "If that run has ended for good, release its lock there: {command}"),
                     {{u"owner"_s, part(1)},
                      {u"host"_s, host},
                      {u"step"_s, part(3)},
                      {u"time"_s, part(4)},
                      {u"command"_s, part(5)}});
}

QStringList hostsOf(const RolloutState &state)
{
    QStringList hosts = state.plan->request.values.value(HostsKey).split(u'\n', Qt::SkipEmptyParts);
    for (const CommandRun &run : state.runs) {
        if (mayHaveLocked(run))
            hosts << run.lockedHost;
    }
    hosts.removeDuplicates();
    return hosts;
}

void handOver(const RolloutState &state, ProcedureRequest &rollback)
{
    const QStringList hosts = hostsOf(state);
    if (hosts.isEmpty())
        return;
    rollback.values.insert(TokenKey, tokenOf(state));
    if (state.phase != RolloutPhase::Completed)
        rollback.values.insert(HostsKey, hosts.join(u'\n'));
}

QString unlocking(const RolloutState &state, const QString &host)
{
    // A start step is done once the server is healthy, even if its release was cut off halfway.
    const bool hasReleased = std::ranges::any_of(state.plan->steps, [](const ProcedureStep &step) {
        return std::ranges::any_of(step.commands, [](const auto &each) { return each.run.endsWith(u"/release"); });
    });
    return call(hasReleased || state.phase == RolloutPhase::Aborted ? u"abort"_s : u"unlock"_s, state, host);
}

QString unlockingByHand(const RolloutState &state, const QString &host)
{
    return (state.phase == RolloutPhase::Aborted ? u"test ! -e %1/release || sudo sh %1/release; sudo rm %1/lock"_s
                                                 : u"sudo rm %1/lock"_s)
        .arg(folderOf(*state.plan, host));
}

} // namespace rollcall::hostLock
